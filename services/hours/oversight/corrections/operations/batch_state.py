"""Keep a batch true to its lines, and publish its state for the roster."""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.domain.requests import decider_fields
from shared.contracts.hours_batches import BackEntryBatchChanged
from shared.storage.outbox import outbox_entry

SOLE_DECISION = "back_entry_batch"


def refresh_batch(
    batch_id: str, context: Context, session: ClientSession, changes: Batch | None = None
) -> Batch:
    """Store and return the batch with ``changes``, after its lines were written."""
    store = context.store
    batch = store.batches.get(batch_id, session)
    lines = store.batch_lines.load(batch_id, session)
    state: Batch = {"status": batch["status"], **(changes or {}), "revision": batch["revision"] + 1}
    if batches.has_only_moves(batch):
        state["waiting"] = batches.find_waiting_moves(batch | state)
    else:
        state["status"] = batches.derive_status(lines)
        state["waiting"] = batches.find_waiting(lines)
    data = {
        "batch_id": batch_id,
        "status": state["status"],
        "lines": [
            {
                "back_entry_id": line["_id"],
                "attendance_id": batches.attendance_id_of(line),
                "status": batches.status_of(line),
                **(decider_fields(line["decision"]) if line["decision"] else {}),
            }
            for line in lines
        ],
        "revision": state["revision"],
    }
    if reversal := (batch | state)["reversal"]:
        data["reason"] = reversal["reason"]
    event = outbox_entry(BackEntryBatchChanged, batch_id, data, at=context.clock())
    store.batches.save(batch_id, state, event, session)
    # While the batch is a task, it stands for its submitter's own lines too.
    request_ids = [line["_id"] for line in lines if batches.is_request(line)]
    store.corrections.update_many(request_ids, {"is_folded": bool(state["waiting"])}, session)
    return batch | state


def follow_line(line: Submission, context: Context, session: ClientSession) -> None:
    """Refresh the batch, if there is one, of a submission that was decided by itself."""
    if batch_id := line.get("batch_id"):
        refresh_batch(batch_id, context, session)
