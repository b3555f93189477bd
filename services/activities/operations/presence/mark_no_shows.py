"""Mark accepted volunteers who never checked in as no-shows, once check-out has closed."""

from datetime import datetime

from services.activities.context import Context
from services.activities.domain.payloads import sign_up_data
from services.activities.domain.records import SignUp
from services.activities.store.sign_ups import Change
from shared.contracts.activities_sign_ups import NoShowMarked
from shared.storage.outbox import outbox_entry

BATCH_SIZE = 200
_MAX_BATCHES = 50  # at most 10,000 rows per run, so that the job releases its lease


def mark_no_shows(*, context: Context, batch: int = BATCH_SIZE) -> int:
    """Mark the no-shows, publish an event for each and return the count."""
    now, marked = context.clock(), 0
    for _ in range(_MAX_BATCHES):
        rows = context.store.attendance.list_no_shows(now, batch)
        changed = context.store.sign_ups.save_many(_no_show_change(row, now) for row in rows)
        marked += changed
        if not changed:
            break
    return marked


def _no_show_change(row: SignUp, now: datetime) -> Change:
    after = row | {"status": "no_show", "revision": row["revision"] + 1}
    event = outbox_entry(NoShowMarked, row["_id"], sign_up_data(after), at=now)
    return Change(row, {"status": "no_show"}, [event])
