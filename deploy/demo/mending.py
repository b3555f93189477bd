"""Demo steps after the last shift: automatic check-outs, corrections and reversals."""

from datetime import datetime

from deploy.demo.banking import lines_of
from deploy.demo.filling import roster
from deploy.demo.presence import minutes
from deploy.demo.spending import superseded
from deploy.demo.stage import Plain, Stage, Staged
from deploy.demo.waiting import PATIENT_SECONDS, wait_for

_MOST_CORRECTED, _MOST_VOIDED, _MOST_REVERSED = 20, 3, 3


def close_season(stage: Stage) -> None:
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
            seconds=PATIENT_SECONDS,
        )
        advance(1)


def _nothing_open(stage: Stage) -> bool:
    rows = stage.databases.activities["sign_ups"]
    now = stage.clock.now()
    late = {"closes_at": {"$lt": now}}
    left = rows.count_documents({"open.at": {"$exists": True}, **late}, limit=1)
    absent = {"status": "accepted", "first_in_at": None, **late}
    return not left and not rows.count_documents(absent, limit=1)


def put_right(stage: Stage) -> None:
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
    wrong = forgotten[:_MOST_CORRECTED]
    stage.phases.all("更正 correct", wrong, lambda args: _correct(stage, *args))
    stage.phases.all("作废 void", wrong[:_MOST_VOIDED], lambda args: _void(stage, *args))


def _correct(stage: Stage, staged: Staged, row: Plain, attendance: Plain) -> None:
    """Move a check-out half an hour earlier, sending the request twice to test idempotency."""
    check_out = datetime.fromisoformat(attendance["check_out_at"]) - minutes(30)
    check_in = datetime.fromisoformat(attendance["check_in_at"])
    body = {"reason": "本人说明提前离场", "check_out_at": max(check_out, check_in).isoformat()}
    path = f"/api/v1/attendances/{attendance['attendance_id']}/correct"
    token = staged.organiser.token
    first = stage.client.must("POST", path, body, token=token, key=path)
    stage.log.compare(path, first, stage.client.must("POST", path, body, token=token))
    stage.log.corrected += 1


def _void(stage: Stage, staged: Staged, row: Plain, attendance: Plain) -> None:
    body = {"reason": "经核实未参加", "void": True}
    path = f"/api/v1/attendances/{attendance['attendance_id']}/correct"
    stage.client.must("POST", path, body, token=staged.organiser.token, key=f"void {path}")
    stage.log.voided += 1


def reverse_some(stage: Stage) -> None:
    """Have the coordinator reverse a few credits, which invalidates certificates based on them."""
    wrong: list[tuple[str, Plain]] = []
    for actor in (actor for actor in stage.actors if actor not in stage.organisers):
        wrong += [(actor.volunteer_id, entry) for entry in lines_of(stage, actor)[:1]]
        if len(wrong) >= _MOST_REVERSED:
            break

    def reverse(credit: tuple[str, Plain]) -> None:
        volunteer_id, entry = credit
        path = f"/api/v1/journals/{entry['journal_id']}/reverse"
        body, token = {"reason": "重复登记的活动"}, stage.coordinator
        first = stage.client.must("POST", path, body, token=token, key=path)
        again = stage.client.must("POST", path, body, token=token, key=path)
        stage.log.compare(path, first, again)
        stage.log.taken_back.add(entry["attendance_id"])
        superseded(stage, volunteer_id)

    stage.phases.all("冲销 reverse", wrong[:_MOST_REVERSED], reverse)
