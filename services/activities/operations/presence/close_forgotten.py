"""Automatically check out and flag volunteers who forgot to check out."""

from services.activities.context import Context
from services.activities.domain.attendance import FORGOTTEN, auto_close_interval
from services.activities.operations.presence.check_out import build_check_out

BATCH_SIZE = 200
_MAX_BATCHES = 50  # at most 10,000 rows per run, so that the job releases its lease


def close_forgotten(*, context: Context, batch: int = BATCH_SIZE) -> int:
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
