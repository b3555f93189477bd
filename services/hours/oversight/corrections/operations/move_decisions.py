"""Decide a correction that has no lines, because it lengthens a shift at which nobody is recorded.

It credits nothing. Once it is approved, the activities service gives the shift its new times.
"""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain.records import Batch, Step
from services.hours.oversight.corrections.domain.refusals import NeedsSecondPerson, NotTakenPlace
from services.hours.oversight.corrections.operations.batch_state import SOLE_DECISION, refresh_batch
from services.hours.oversight.corrections.operations.conditions import must_await_review
from shared.contracts.hours_people import BackEntryDeclined
from shared.refusal import Refusal
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.outbox import outbox_entry


def can_decide_moves(batch: Batch, by: Identity, context: Context) -> bool:
    """Return whether the batch waits, and the caller may decide it."""
    try:
        _authorise(batch, by, context)
    except Refusal:
        return False
    return True


def approve_moves(batch: Batch, by: Identity, context: Context, session: ClientSession) -> Batch:
    """Approve and return the batch. Raises NotTakenPlace, and as ``_authorise`` does."""
    step = _record_decision(batch, None, by, context, session)
    if context.store.replicas.lock_void_reason(batch["activity_id"], session) is not None:
        raise NotTakenPlace
    return refresh_batch(batch["_id"], context, session, {"status": "approved", "decision": step})


def decline_moves(
    batch: Batch, reason: str, by: Identity, context: Context, session: ClientSession
) -> Batch:
    """Reject and return the batch, and tell its submitter. Raises as ``_authorise`` does."""
    step = _record_decision(batch, reason, by, context, session)
    move = batch["moved_shifts"][0]
    data = {
        "volunteer_id": batch["filed_by"],
        "back_entry_id": batch["_id"],
        "activity_id": batch["activity_id"],
        "activity_title": batch["title"],
        "has_only_moves": True,
        "check_in_at": move["start"].isoformat(),
        "check_out_at": move["end"].isoformat(),
        "number": "—",  # nobody's hours were claimed
        "reason": reason,
    }
    message = outbox_entry(BackEntryDeclined, batch["_id"], data, at=step["at"])
    changes: Batch = {"status": "declined", "decision": step}
    context.store.batches.save(batch["_id"], changes, message, session)
    return refresh_batch(batch["_id"], context, session)


def _record_decision(
    batch: Batch, reason: str | None, by: Identity, context: Context, session: ClientSession
) -> Step:
    """Return the caller's decision, and log it if she decides alone."""
    alone = decide_alone(_authorise(batch, by, context), SOLE_DECISION, batch["_id"], session)
    now = context.clock()
    return {"by": by.volunteer_id, "number": by.number, "reason": reason, "at": now, **alone}


def _authorise(batch: Batch, by: Identity, context: Context) -> Waiver | None:
    """Return a waiver if the caller submitted the batch, and has no colleague left to decide it.

    Raises OutOfScope, Settled, NeedsSecondPerson.
    """
    replicas = context.store.replicas
    path = replicas.path_of(batch)
    by.must_reach("coordinator", path)
    must_await_review(batch, "filed", context)
    if kept_profile(replicas, batch["filed_by"])["_id"] != by.volunteer_id:
        return None
    must_wait = batch.get("benefits_submitter", False)
    return waive(NeedsSecondPerson(), by, path, context, for_others=True, must_wait=must_wait)
