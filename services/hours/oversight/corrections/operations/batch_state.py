"""Store a batch, keep it true to its lines, and publish its state for the roster."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.domain.requests import decider_fields
from shared.contracts.envelope import format_instant
from shared.contracts.hours_batches import BackEntryBatchChanged
from shared.storage.outbox import outbox_entry

SOLE_DECISION = "back_entry_batch"


def add_batch(
    batch: Batch, lines: Sequence[Submission], context: Context, session: ClientSession
) -> Batch:
    """Store a new batch with its lines, publish its state and return it."""
    context.store.batches.add(batch, session)
    context.store.back_entries.add_many(lines, session)
    return refresh_batch(batch["_id"], context, session)


def refresh_batch(
    batch_id: str, context: Context, session: ClientSession, changes: Batch | None = None
) -> Batch:
    """Store and return the batch with ``changes``, after its lines were written."""
    store = context.store
    batch = store.batches.get(batch_id, session)
    lines = store.back_entries.list_for_batch(batch_id, session)
    state: Batch = {"status": batch["status"], **(changes or {}), "revision": batch["revision"] + 1}
    if batches.has_only_moves(batch):
        state["waiting"] = batches.find_waiting_moves(batch | state)
    else:
        # A correction loses the lines of a reversed batch, and its others stand.
        standing = [line for line in lines if batches.status_of(line) == "approved"]
        state["status"] = batches.derive_status(
            (batches.is_correction(batch) and standing) or lines
        )
        state["waiting"] = batches.find_waiting(lines)
    data = {
        "batch_id": batch_id,
        "status": state["status"],
        "lines": [
            {
                # The roster knows a line that was approved as a request by the request's id.
                "back_entry_id": line.get("correction_id", line["_id"]),
                "attendance_id": line["_id"],
                "status": batches.status_of(line),
                **(decider_fields(line["decision"]) if line["decision"] else {}),
            }
            for line in lines
        ],
        "revision": state["revision"],
    }
    if reversal := (batch | state)["reversal"]:
        data["reason"] = reversal["reason"]
    if lines and not batches.is_from_sheet(lines[0]):
        data["single_entry"] = {
            "shift_id": lines[0]["shift_id"],
            "organisation_id": batch["organisation_id"],
            "filed_by": batch["filed_by"],
            "filed_at": format_instant(batch["filed_at"]),
        }
    event = outbox_entry(BackEntryBatchChanged, batch_id, data, at=context.clock())
    store.batches.save(batch_id, state, event, session)
    return batch | state
