"""Once check-out has closed, check out and flag those who forgot, and mark the no-shows."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.attendance.operations.check_out import build_check_out
from services.activities.core.attendance.store.updates import CheckOutUpdate
from services.activities.core.sign_ups.domain.arrivals import was_recorded_on_site
from services.activities.core.sign_ups.domain.intervals import FORGOTTEN, close_lapsed
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import NoShowMarked

FORGOTTEN_BATCH_SIZE = 200
_MAX_BATCHES = 50  # at most 10,000 rows per run, so that the job releases its lease

NO_SHOW_BATCH_SIZE = 200


def close_forgotten_check_ins(*, context: Context, batch: int = FORGOTTEN_BATCH_SIZE) -> int:
    """Close every interval whose check-out window has passed and return the count.

    Each write is conditional on the open interval, so retries, other workers and concurrent
    check-outs cannot close it twice.
    """
    now = context.clock()
    closed_count = 0
    late = timedelta(minutes=context.settings.check_out_closes_minutes)
    for _ in range(_MAX_BATCHES):
        rows = context.store.attendance.list_forgotten_check_outs(now, late, batch)
        if not rows:
            break
        by_person: dict[str, list[SignUp]] = {row["volunteer_id"]: [] for row in rows}
        for other in context.store.sign_ups.list_around(list(by_person), rows[0]["end"], now):
            by_person[other["volunteer_id"]].append(other)
        context.store.attendance.write(
            [build_lapse(row, by_person[row["volunteer_id"]], now) for row in rows]
        )
        closed_count += len(rows)
    return closed_count


def build_lapse(row: SignUp, others: Iterable[SignUp], now: datetime) -> CheckOutUpdate:
    """Build the automatic check-out. ``others`` are the volunteer's sign-ups around that time.

    The roster flags it as forgotten, unless the volunteer went on to her next shift.
    """
    interval = close_lapsed(row, others)
    marks = [FORGOTTEN] if interval["checked_out_by"] == "system" else []
    return build_check_out(row, interval, now, *marks)


def mark_no_shows(*, context: Context, batch: int = NO_SHOW_BATCH_SIZE) -> int:
    """Mark the no-shows, publish an event for each and return the count.

    If nobody checked in or was ticked at a shift, its people may have signed a paper sheet. They
    are not absent, but wait for the office to confirm the shift.
    """
    attendance = context.store.attendance
    now = context.clock()
    marked = 0
    attendance.end_waits(batch)
    for _ in range(_MAX_BATCHES):
        rows = attendance.list_no_shows(now, batch)
        if not rows:
            break
        recorded_ids = attendance.find_recorded_shifts({row["shift_id"] for row in rows})
        # Staff who void a check-in record an absence.
        absent = [
            row for row in rows if row["shift_id"] in recorded_ids or was_recorded_on_site(row)
        ]
        absent_ids = {row["_id"] for row in absent}
        waiting = attendance.flag_unrecorded([row for row in rows if row["_id"] not in absent_ids])
        fields: SignUp = {"status": "no_show", "is_absence_inferred": True}
        changed = context.store.sign_ups.save_many(
            Change(row, fields, now, Notice(NoShowMarked)) for row in absent
        )
        marked += changed
        if not (changed or waiting):
            break
    return marked
