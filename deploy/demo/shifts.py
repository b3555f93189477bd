"""Demo steps that run each shift from check-in to check-out."""

import time
from datetime import datetime

from deploy.demo.attendance import Attendee, ShiftSimulation, minutes, prepare_shift
from deploy.demo.programme import LAUNCH
from deploy.demo.state import DemoActivity, DemoState
from shared.json_types import JsonDict

IN, OUT, LAUNCH_IN, LAUNCH_OUT = (
    "签到 check in",
    "签退 check out",
    "启动仪式签到 launch, in",
    "启动仪式签退 launch, out",
)
_ROLL_IN, _ROLL_OUT = "点名到场 roll call, in", "点名离场 roll call, out"


def run_shifts(stage: DemoState) -> None:
    """Run all shifts in chronological order, skipping cancelled activities."""
    shifts = [
        (shift, staged)
        for staged in stage.activities
        if not staged.cancelled
        for shift in staged.shifts
    ]
    for shift, staged in sorted(shifts, key=_start_time):
        _run_shift(stage, staged, shift)


def _start_time(held: tuple[JsonDict, DemoActivity]) -> datetime:
    return datetime.fromisoformat(held[0]["start"])


def _run_shift(stage: DemoState, staged: DemoActivity, shift: JsonDict) -> None:
    stage.clock.move_to(datetime.fromisoformat(shift["start"]) - minutes(30))
    simulation = prepare_shift(stage, staged, shift)
    present = [attendee for attendee in simulation.attendees if not attendee.absent]
    if staged.planned.special in ("roll", "camp"):
        _run_with_roll_call(simulation, present)
    elif staged.planned.special == LAUNCH:
        _run_launch_event(simulation, present)
    else:
        _run_with_codes(simulation, present)


def _run_with_roll_call(simulation: ShiftSimulation, present: list[Attendee]) -> None:
    simulation.roll_call(_ROLL_IN, "in", present)
    simulation.wait_until(simulation.end)
    simulation.roll_call(
        _ROLL_OUT, "out", [attendee for attendee in present if not attendee.forgets]
    )


def _run_launch_event(simulation: ShiftSimulation, present: list[Attendee]) -> None:
    """Check in everyone at the launch event at once, and record the check-ins per second."""
    stage = simulation.stage
    simulation.board.show()
    started = time.monotonic()
    simulation.check_in(LAUNCH_IN, present)
    seconds = time.monotonic() - started
    stage.log.check_ins_per_second = round(len(present) / seconds, 1) if present else 0.0
    simulation.wait_until(simulation.end + minutes(2))
    simulation.check_out(LAUNCH_OUT, [attendee for attendee in present if not attendee.forgets])


def _run_with_codes(simulation: ShiftSimulation, present: list[Attendee]) -> None:
    pairs = simulation.staged.planned.special == "pairs"
    simulation.check_in(IN, [attendee for attendee in present if not attendee.late])
    simulation.wait_until(simulation.start + minutes(20))
    simulation.check_in(IN, [attendee for attendee in present if attendee.late])
    if pairs:  # out for lunch and in again
        noon = simulation.start + (simulation.end - simulation.start) / 2
        simulation.wait_until(noon)
        simulation.check_out(OUT, present)
        simulation.wait_until(noon + minutes(50))
        simulation.check_in(IN, present)
    staying = [attendee for attendee in present if not attendee.forgets]
    simulation.wait_until(simulation.end - minutes(25))
    simulation.check_out(OUT, [attendee for attendee in staying if attendee.early])
    simulation.wait_until(simulation.end + minutes(3))
    simulation.check_out(OUT, [attendee for attendee in staying if not attendee.early])
