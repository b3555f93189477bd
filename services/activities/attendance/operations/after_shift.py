"""Once check-out has closed, check out and flag those who forgot, and mark the no-shows."""

from services.activities.attendance.operations.check_out import build_check_out
from services.activities.context import Context
from services.activities.sign_ups.domain.intervals import FORGOTTEN, auto_close_interval
from services.activities.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import NoShowMarked

FORGOTTEN_BATCH_SIZE = 200
_MAX_BATCHES = 50  # at most 10,000 rows per run, so that the job releases its lease

NO_SHOW_BATCH_SIZE = 200


def close_forgotten_check_ins(*, context: Context, batch: int = FORGOTTEN_BATCH_SIZE) -> int:
    """Close every interval whose check-out window has passed and return the count.

    Each write is conditional on the open interval, so retries, other workers and concurrent
    check-outs cannot close it twice.
    """
    now, closed_count = context.clock(), 0
    for _ in range(_MAX_BATCHES):
        rows = context.store.attendance.list_forgotten_check_outs(now, batch)
        if not rows:
            break
        context.store.attendance.write(
            [build_check_out(row, auto_close_interval(row), now, FORGOTTEN) for row in rows]
        )
        closed_count += len(rows)
    return closed_count


def mark_no_shows(*, context: Context, batch: int = NO_SHOW_BATCH_SIZE) -> int:
    """Mark the no-shows, publish an event for each and return the count."""
    now, marked = context.clock(), 0
    for _ in range(_MAX_BATCHES):
        rows = context.store.attendance.list_no_shows(now, batch)
        changed = context.store.sign_ups.save_many(
            Change(row, {"status": "no_show"}, now, Notice(NoShowMarked)) for row in rows
        )
        marked += changed
        if not changed:
            break
    return marked
