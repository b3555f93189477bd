"""List the waiting batches for the warning about incomplete figures."""

from datetime import datetime

from services.hours.context import Context
from services.hours.reporting.outstanding.store import WaitingBatch, list_waiting
from shared.office.back_entry_links import BATCHES_URL
from shared.office.outstanding.backlogs import BacklogReader, Pending
from shared.security.auth import Identity


def build_reader(context: Context) -> BacklogReader:
    def list_pending(by: Identity, path: str, start: datetime, end: datetime) -> list[Pending]:
        batches = list_waiting(context.store.database, [path], start, end)
        return [_as_pending(batch, by) for batch in batches]

    return BacklogReader(list_pending, context.store.replicas, context.zone)


def _as_pending(batch: WaitingBatch, by: Identity) -> Pending:
    path = batch["organisation_path"]
    href = f"{BATCHES_URL}/{batch['_id']}"
    can_approve = by.reaches("coordinator", path) and batch["filed_by"] != by.volunteer_id
    return Pending(batch["_id"], path, batch["minutes"], href, can_approve, batch["is_correction"])
