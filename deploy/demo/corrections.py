"""Demo steps after the last shift: automatic check-outs, corrections and reversals."""

from datetime import datetime

from deploy.demo.attendance import minutes
from deploy.demo.hour_adjustments import list_credits
from deploy.demo.rewards_and_certificates import count_superseded
from deploy.demo.sign_ups import roster
from deploy.demo.state import DemoActivity, DemoState
from deploy.demo.waiting import LONG_TIMEOUT_SECONDS, wait_for
from shared.json_types import JsonDict

_MAX_CORRECTED, _MAX_VOIDED, _MAX_REVERSED = 20, 3, 3


def close_season(stage: DemoState) -> None:
    """Advance the clock past the last shift and wait for automatic check-outs and no-shows."""
    last = max(
        datetime.fromisoformat(shift["end"])
        for activity in stage.activities
        for shift in activity.shifts
    )
    stage.clock.move_to(last + minutes(90))
    with stage.phases.phase("自动签退 automatic check-out", 1) as advance:
        wait_for(
            lambda: _nothing_open(stage),
            "forgotten check-outs and no-shows",
            seconds=LONG_TIMEOUT_SECONDS,
        )
        advance(1)


def _nothing_open(stage: DemoState) -> bool:
    rows = stage.databases.activities["sign_ups"]
    now = stage.clock.now()
    late = {"closes_at": {"$lt": now}}
    left = rows.count_documents({"open.at": {"$exists": True}, **late}, limit=1)
    absent = {"status": "accepted", "first_in_at": None, **late}
    return not left and not rows.count_documents(absent, limit=1)


def correct_attendances(stage: DemoState) -> None:
    """Have organisers correct automatic check-outs and void a few attendances."""
    forgotten = [
        (staged, row, attendance)
        for staged in stage.activities
        if not staged.cancelled
        for shift in staged.shifts
        for row in roster(stage, staged, shift["shift_id"], "accepted")
        for attendance in row["attendances"]
        if attendance["checked_out_by"] == "system"
    ]
    wrong = forgotten[:_MAX_CORRECTED]
    stage.phases.all("更正 correct", wrong, lambda args: _correct(stage, *args))
    stage.phases.all("作废 void", wrong[:_MAX_VOIDED], lambda args: _void(stage, *args))


def _correct(stage: DemoState, staged: DemoActivity, row: JsonDict, attendance: JsonDict) -> None:
    """Move a check-out half an hour earlier, sending the request twice to test idempotency."""
    check_out = datetime.fromisoformat(attendance["check_out_at"]) - minutes(30)
    check_in = datetime.fromisoformat(attendance["check_in_at"])
    body = {"reason": "本人说明提前离场", "check_out_at": max(check_out, check_in).isoformat()}
    path = f"/api/v1/attendances/{attendance['attendance_id']}/correct"
    token = staged.organiser.token
    first = stage.client.send_ok("POST", path, body, token=token, key=path)
    stage.log.compare(path, first, stage.client.send_ok("POST", path, body, token=token))
    stage.log.corrected += 1


def _void(stage: DemoState, staged: DemoActivity, row: JsonDict, attendance: JsonDict) -> None:
    body = {"reason": "经核实未参加", "void": True}
    path = f"/api/v1/attendances/{attendance['attendance_id']}/correct"
    stage.client.send_ok("POST", path, body, token=staged.organiser.token, key=f"void {path}")
    stage.log.voided += 1


def reverse_credits(stage: DemoState) -> None:
    """Have the coordinator reverse a few credits, which invalidates certificates based on them."""
    wrong: list[tuple[str, JsonDict]] = []
    for actor in (actor for actor in stage.actors if actor not in stage.organisers):
        wrong += [(actor.volunteer_id, entry) for entry in list_credits(stage, actor)[:1]]
        if len(wrong) >= _MAX_REVERSED:
            break

    def reverse(credit: tuple[str, JsonDict]) -> None:
        volunteer_id, entry = credit
        path = f"/api/v1/journals/{entry['journal_id']}/reverse"
        body, token = {"reason": "重复登记的活动"}, stage.coordinator
        first = stage.client.send_ok("POST", path, body, token=token, key=path)
        again = stage.client.send_ok("POST", path, body, token=token, key=path)
        stage.log.compare(path, first, again)
        stage.log.taken_back.add(entry["attendance_id"])
        count_superseded(stage, volunteer_id)

    stage.phases.all("冲销 reverse", wrong[:_MAX_REVERSED], reverse)
