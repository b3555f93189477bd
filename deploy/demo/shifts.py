"""Demo steps that run each shift, with check-ins by QR code, digits, location or roll call."""

import threading
import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from random import Random

from deploy.county import actions
from deploy.county.users import User
from deploy.demo.programme import LAUNCH, POINT
from deploy.demo.state import DemoActivity, DemoCounty, Volunteer
from shared.json_types import JsonDict

_IN = "签到 check in"
_OUT = "签退 check out"
_LAUNCH_IN = "启动仪式签到 launch, in"
_LAUNCH_OUT = "启动仪式签退 launch, out"
_ROLL_IN = "点名到场 roll call, in"
_ROLL_OUT = "点名离场 roll call, out"
_BATCH_SIZE = 200  # rows per roll-call request
_MAX_SCANS = 4
_MINUTE = timedelta(minutes=1)


class CodeBoard:
    """The organiser's screen, which caches the check-in code until it rotates."""

    def __init__(self, organiser: User, shift_id: str) -> None:
        self._organiser = organiser
        self._path = f"shifts/{shift_id}/code"
        self._lock = threading.Lock()
        self._code: JsonDict = {}
        self._until = 0.0

    def show(self) -> JsonDict:
        """Return the current code: {url, digits, …}."""
        with self._lock:
            if time.monotonic() >= self._until:
                self._code = self._organiser.get(self._path)
                at, next_at = (
                    datetime.fromisoformat(self._code[name]) for name in ("at", "next_at")
                )
                self._until = time.monotonic() + (next_at - at).total_seconds()
            return self._code

    def invalidate(self) -> None:
        """Discard the cached code."""
        with self._lock:
            self._until = 0.0


@dataclass(frozen=True, slots=True)
class Attendee:
    """One volunteer's simulated behaviour at one shift."""

    volunteer: Volunteer
    sign_up_id: str
    method: str
    late: bool
    absent: bool
    forgets: bool  # never checks out
    early: bool  # leaves early
    twice: bool  # sends duplicate requests


class ShiftSimulation:
    """A simulated shift in progress, with the accepted volunteers who are ``present``."""

    def __init__(self, county: DemoCounty, activity: DemoActivity, shift: JsonDict) -> None:
        self.county = county
        self.activity = activity
        self.shift = shift
        self.start, self.end = actions.times_of(shift)
        self.board = CodeBoard(activity.organiser, shift["shift_id"])
        attendees = map(self._make_attendee, activity.roster(shift, "accepted"))
        self.present = [attendee for attendee in attendees if not attendee.absent]
        self.checking_out = [attendee for attendee in self.present if not attendee.forgets]

    def advance_to(self, moment: datetime) -> None:
        """Advance the clock and refresh the code."""
        self.county.clock.move_to(moment)
        self.board.invalidate()

    def check_in(self, name: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers in concurrently; some submit twice."""
        taps = [attendee for attendee in attendees for _ in range(1 + attendee.twice)]
        self.county.random.shuffle(taps)
        ids = self.county.phases.map(name, taps, self._send_check_in)
        first: dict[str, str] = {}
        for attendee, attendance_id in zip(taps, ids, strict=True):
            first_id = first.setdefault(attendee.sign_up_id, attendance_id)
            if attendee.twice:
                self.county.log.compare(f"check-in {attendee.sign_up_id}", first_id, attendance_id)

    def check_out(self, name: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers out; a duplicate must get the same response."""
        self.county.phases.map(name, attendees, self._send_check_out)

    def roll_call(self, name: str, action: str, attendees: Sequence[Attendee]) -> None:
        """Check the volunteers in or out by roll call, sending each request twice."""
        rolls = [attendees[at : at + _BATCH_SIZE] for at in range(0, len(attendees), _BATCH_SIZE)]
        send = partial(actions.roll_call, self.activity.organiser, self.shift, action)
        log = self.county.log

        def call(roll: Sequence[Attendee]) -> None:
            ids = [attendee.sign_up_id for attendee in roll]
            for first, again in zip(send(ids), send(ids, keyed=False), strict=True):
                log.compare("roll call", first, again)
                (log.record_check_in if action == "in" else log.record_check_out)(first)

        self.county.phases.map(name, rolls, call)

    def _send_check_in(self, attendee: Attendee) -> str:
        attendance = self._submit("check-ins", attendee)
        self.county.log.record_check_in(attendance["attendance_id"])
        return str(attendance["attendance_id"])

    def _send_check_out(self, attendee: Attendee) -> None:
        attendance = self._submit("check-outs", attendee)
        self.county.log.record_check_out(attendance["attendance_id"])
        if attendee.twice:
            again = self._submit("check-outs", attendee)
            self.county.log.compare(f"check-out {attendee.sign_up_id}", attendance, again)

    def _submit(self, path: str, attendee: Attendee) -> JsonDict:
        """Submit a check-in or check-out, rescanning if the code has rotated meanwhile."""
        for _ in range(_MAX_SCANS):
            response = attendee.volunteer.send("POST", path, self._proof(attendee), keyed=False)
            if response.problem not in ("code-expired", "wrong-digits"):
                break
            self.board.invalidate()
        return response.checked(f"{path} at {self.activity.script.title}")

    def _proof(self, attendee: Attendee) -> JsonDict:
        if attendee.method == "location":
            rng = Random(attendee.sign_up_id)
            near = [degrees + rng.uniform(-0.001, 0.001) for degrees in POINT]
            where = {"latitude": near[0], "longitude": near[1], "accuracy": rng.randint(8, 60)}
            return {"shift_id": self.shift["shift_id"], **where}
        code = self.board.show()
        if attendee.method == "digits":
            return {"shift_id": self.shift["shift_id"], "digits": code["digits"]}
        return {"token": code["url"]}

    def _make_attendee(self, row: JsonDict) -> Attendee:
        """Choose a behaviour that is deterministic for the volunteer and activity."""
        volunteer = self.county.by_id[row["volunteer_id"]]
        scenario = self.activity.script.scenario
        rng = Random(f"{self.activity.script.title} {volunteer.person.index}")
        method = "digits" if rng.random() < 0.12 else "qr"
        if scenario == "location" and rng.random() < 0.6:
            method = "location"
        steady = scenario == "camp"
        return Attendee(
            volunteer,
            row["sign_up_id"],
            method,
            late=scenario != LAUNCH and rng.random() < 0.15,
            absent=not steady and rng.random() < 0.04,
            forgets=not steady and rng.random() < 0.03,
            early=scenario != LAUNCH and rng.random() < 0.10,
            twice=rng.random() < 0.05,
        )


def run_shifts(county: DemoCounty) -> None:
    """Run all shifts in chronological order, skipping cancelled activities."""
    shifts = [(shift, activity) for activity in county.held_activities for shift in activity.shifts]
    for shift, activity in sorted(shifts, key=lambda pair: actions.times_of(pair[0])[0]):
        county.clock.move_to(actions.times_of(shift)[0] - 30 * _MINUTE)
        simulation = ShiftSimulation(county, activity, shift)
        if activity.script.scenario in ("roll", "camp"):
            _run_with_roll_call(simulation)
        elif activity.script.scenario == LAUNCH:
            _run_launch_event(simulation)
        else:
            _run_with_codes(simulation)


def _run_with_roll_call(simulation: ShiftSimulation) -> None:
    simulation.roll_call(_ROLL_IN, "in", simulation.present)
    simulation.advance_to(simulation.end)
    simulation.roll_call(_ROLL_OUT, "out", simulation.checking_out)


def _run_launch_event(simulation: ShiftSimulation) -> None:
    """Check in everyone at the launch event at once, and record the check-ins per second."""
    simulation.board.show()
    started = time.monotonic()
    simulation.check_in(_LAUNCH_IN, simulation.present)
    seconds = time.monotonic() - started
    simulation.county.log.check_ins_per_second = round(len(simulation.present) / seconds, 1)
    simulation.advance_to(simulation.end + 2 * _MINUTE)
    simulation.check_out(_LAUNCH_OUT, simulation.checking_out)


def _run_with_codes(simulation: ShiftSimulation) -> None:
    present = simulation.present
    leaving = simulation.checking_out
    simulation.check_in(_IN, [attendee for attendee in present if not attendee.late])
    simulation.advance_to(simulation.start + 20 * _MINUTE)
    simulation.check_in(_IN, [attendee for attendee in present if attendee.late])
    if simulation.activity.script.scenario == "pairs":  # out for lunch and in again
        noon = simulation.start + (simulation.end - simulation.start) / 2
        simulation.advance_to(noon)
        simulation.check_out(_OUT, present)
        simulation.advance_to(noon + 50 * _MINUTE)
        simulation.check_in(_IN, present)
    simulation.advance_to(simulation.end - 25 * _MINUTE)
    simulation.check_out(_OUT, [attendee for attendee in leaving if attendee.early])
    simulation.advance_to(simulation.end + 3 * _MINUTE)
    simulation.check_out(_OUT, [attendee for attendee in leaving if not attendee.early])
