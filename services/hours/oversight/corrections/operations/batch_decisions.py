"""Approve, reject, withdraw or reverse a batch of back-entered hours. Each is one transaction.

An approval credits every line that the approver may decide and that nothing blocks. The other
lines go on waiting. For example, the approver's own line waits for a colleague, and a line whose
volunteer needs an ID number waits for that.

A batch may span several villages. If one of them has since moved to another town, the first town's
coordinator can no longer approve, reject or reverse its lines.

To strike a line is to reject it while approving the rest. A coordinator who decides her own hours
alone gives one reason for the whole batch.

``refresh_batch`` derives the batch's status from its lines, so it comes last.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import close_findings
from services.hours.core.ledger.domain.merges import is_withheld, last_journals
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.core.ledger.operations.falls import measure_falls
from services.hours.core.ledger.operations.reversal import reverse_credits
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Batch, Step, Submission
from services.hours.oversight.corrections.domain.refusals import (
    CorrectAgain,
    NothingToReverse,
    NotInBatch,
    Settled,
    StrikeReasonMissing,
)
from services.hours.oversight.corrections.domain.submissions import must_be_submitter
from services.hours.oversight.corrections.operations.back_entries import (
    apply_approved,
)
from services.hours.oversight.corrections.operations.batch_review import BatchReview, OpenLine
from services.hours.oversight.corrections.operations.batch_state import SOLE_DECISION, refresh_batch
from services.hours.oversight.corrections.operations.conditions import must_await_review
from services.hours.oversight.corrections.operations.later_corrections import (
    Reversal,
    list_later_corrections,
    measure_reversal,
)
from services.hours.oversight.corrections.operations.move_decisions import (
    approve_moves,
    decline_moves,
)
from services.hours.store import Store
from shared.conditions import require
from shared.contracts.hours_people import BackEntryDeclined
from shared.json_types import JsonDict
from shared.refusal import Changed
from shared.security.auth import Identity, OutOfScope
from shared.sole_decisions.waivers import Waiver, decide_alone, strictest, waive
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class Approval:
    """The lines to strike with the reason for that, and the proof that the approver has seen."""

    struck_ids: Collection[str] = ()
    reason: str = ""
    proof_sha256: str | None = None


def approve_batch(key: str, approval: Approval, *, by: Identity, context: Context) -> Batch:
    """Approve and return the batch.

    Raises NoSuchBackEntry, OutOfScope, Settled, Changed (a photo was added), NotInBatch,
    StrikeReasonMissing and, if no line can be decided, the reason for the first.
    """

    def write(session: ClientSession) -> Batch:
        batch = _get_as_coordinator(key, by, context, session)
        if is_retry(batch):
            return batch
        if approval.proof_sha256 not in (None, batches.proof_digest(batch)):
            raise Changed
        lines = context.store.back_entries.list_for_batch(key, session)
        if not {*approval.struck_ids} <= {line["_id"] for line in lines}:
            raise NotInBatch(field="strike")
        if batches.has_only_moves(batch):
            return approve_moves(batch, by, context, session)
        return approve_lines(batch, lines, approval, by, context, session)

    return context.store.transaction(write)


def approve_lines(
    batch: Batch,
    lines: Sequence[Submission],
    approval: Approval,
    by: Identity,
    context: Context,
    session: ClientSession,
) -> Batch:
    """Approve these lines of the batch in the open transaction. Raises as ``approve_batch``."""
    waiting = _review(batch, lines, by, context, session)
    kept = [row for row in waiting if row.line["_id"] not in approval.struck_ids]
    struck = _select_struck(waiting, approval)
    approved = [row for row in kept if row.is_approvable]
    if not approved and not struck:
        # The caller can decide nothing, so report what blocks the first line.
        _raise_obstacle((kept or waiting)[0])
    struck, approved = _leave_out_own_lines(struck, approved, by)

    step: Step = {"by": by.volunteer_id, "number": by.number, "reason": None, "at": context.clock()}
    # Deciding alone is recorded once for the batch, however many of its lines need a waiver.
    waiver = strictest(*(row.waiver for row in (*approved, *struck)))
    alone = decide_alone(waiver, SOLE_DECISION, batch["_id"], session)
    struck_lines = [row.line for row in struck]
    _record_rejection(struck_lines, step | {"reason": approval.reason}, context.store, session)
    _record_approval(approved, step, context, session)
    first_decision = batch["decision"] or {**step, **alone}
    return refresh_batch(batch["_id"], context, session, {"decision": first_decision})


def _select_struck(waiting: Sequence[OpenLine], approval: Approval) -> list[OpenLine]:
    """Return the struck lines that the caller may decide. Raises StrikeReasonMissing."""
    struck = [row for row in waiting if row.line["_id"] in approval.struck_ids and not row.denial]
    if struck and not approval.reason:
        raise StrikeReasonMissing(field="reason")
    return struck


def _review(
    batch: Batch,
    lines: Sequence[Submission],
    by: Identity,
    context: Context,
    session: ClientSession,
) -> list[OpenLine]:
    """Return the waiting lines in the caller's scope.

    Raises OutOfScope, or Settled (naming whoever was first) if no line waits.
    """
    filed = [line for line in lines if batches.status_of(line) == "filed"]
    waiting = BatchReview(by, context, session).list_open(_select_in_scope(filed, by, context))
    if not waiting:
        # This raises the more helpful error, with the reviewer's name, if the batch was decided.
        must_await_review(batch, "filed", context)
        raise Settled
    return waiting


def _select_in_scope(
    lines: Sequence[Submission], by: Identity, context: Context
) -> list[Submission]:
    """Return the lines whose host the caller coordinates today.

    Raises OutOfScope if there are lines, and she coordinates none of their hosts.
    """
    one_line_by_host = {line["organisation_id"]: line for line in lines}
    host_ids = {
        host_id
        for host_id, line in one_line_by_host.items()
        if by.reaches("coordinator", context.store.replicas.path_of(line))
    }
    if lines and not host_ids:
        raise OutOfScope
    return [line for line in lines if line["organisation_id"] in host_ids]


def _raise_obstacle(row: OpenLine) -> None:
    if row.denial:
        raise row.denial
    require(row.unmet)
    raise Settled


def _leave_out_own_lines(
    struck: list[OpenLine], approved: list[OpenLine], by: Identity
) -> tuple[list[OpenLine], list[OpenLine]]:
    """Drop the caller's own lines, unless she gave a reason for deciding them alone.

    If every line is her own, all are kept, so that the caller is asked for that reason.
    """
    if by.alone_reason or all(row.needs_reason for row in (*struck, *approved)):
        return struck, approved
    return (
        [row for row in struck if not row.needs_reason],
        [row for row in approved if not row.needs_reason],
    )


def _with_reason(by: Identity, reason: str) -> Identity:
    """Let the reason for a rejection or reversal also be the reason for deciding it alone."""
    return replace(by, alone_reason=by.alone_reason or reason)


def _record_approval(
    rows: Sequence[OpenLine], step: Step, context: Context, session: ClientSession
) -> None:
    entries = []
    # Two bulk writes, because only the lines that needed a waiver get ``decided_alone``.
    for is_alone in (False, True):
        decision: Step = {**step, "decided_alone": True} if is_alone else step
        changes: Submission = {"status": "approved", "decision": decision}
        group = [row.line for row in rows if bool(row.waiver) == is_alone]
        context.store.back_entries.update_many([line["_id"] for line in group], changes, session)
        entries += [line | changes for line in group]
    apply_approved(entries, context=context, session=session, at=step["at"])


def _record_rejection(
    lines: Sequence[Submission], step: Step, store: Store, session: ClientSession
) -> None:
    """Reject the lines, and send their submitter one message about all of them."""
    if not lines:
        return
    changes: Submission = {"status": "declined", "decision": step}
    ids = [line["_id"] for line in lines]
    store.back_entries.update_many(ids, changes, session, allow_resubmission=True)
    first = lines[0]
    person = store.replicas.person(first["volunteer_id"]) or {}
    data: JsonDict = {
        "volunteer_id": first["filed_by"],
        "back_entry_id": first["_id"],
        "activity_id": first["activity_id"],
        "activity_title": first["activity_title"],
        "check_in_at": first["check_in_at"].isoformat(),
        "check_out_at": first["check_out_at"].isoformat(),
        "number": person.get("number", "—"),
        "reason": step["reason"],
    }
    if batches.is_from_sheet(first):
        data["line_count"] = len(lines)
    event = outbox_entry(BackEntryDeclined, first["_id"], data, at=step["at"])
    # The first line is written again only to put the event in its outbox.
    store.back_entries.save(first["_id"], changes, session, events=[event])


def decline_batch(key: str, reason: str, *, by: Identity, context: Context) -> Batch:
    """Reject the waiting lines that the caller may decide, and return the batch.

    Rejecting grants nothing, so the caller's own line and the submitter's go with the others.
    Raises NoSuchBackEntry, OutOfScope, Settled, OwnHours, NeedsSecondPerson.
    """

    def write(session: ClientSession) -> Batch:
        batch = _get_as_coordinator(key, by, context, session)
        if is_retry(batch):
            return batch
        if batches.has_only_moves(batch):
            return decline_moves(batch, reason, _with_reason(by, reason), context, session)
        lines = context.store.back_entries.list_for_batch(key, session)
        return decline_lines(batch, lines, reason, by, context, session)

    return context.store.transaction(write)


def decline_lines(
    batch: Batch,
    lines: Sequence[Submission],
    reason: str,
    by: Identity,
    context: Context,
    session: ClientSession,
) -> Batch:
    """Reject these lines of the batch in the open transaction. Raises as ``decline_batch``."""
    by = _with_reason(by, reason)
    waiting = _review(batch, lines, by, context, session)
    if all(row.denial for row in waiting):
        _raise_obstacle(waiting[0])
    now = context.clock()
    step: Step = {"by": by.volunteer_id, "number": by.number, "reason": reason, "at": now}
    if all(row.denial or row.waiver for row in waiting):
        waiver = strictest(*(row.waiver for row in waiting))
        step = {**step, **decide_alone(waiver, SOLE_DECISION, batch["_id"], session)}
    # Once the caller may decide any line, all the waiting ones in her scope are rejected.
    _record_rejection([row.line for row in waiting], step, context.store, session)
    return refresh_batch(batch["_id"], context, session, {"decision": batch["decision"] or step})


def withdraw_batch(key: str, *, by: Identity, context: Context) -> Batch:
    """Withdraw the waiting lines and return the batch. Idempotent.

    Raises NoSuchBackEntry, NotTheSubmitter, Settled.
    """
    store = context.store

    def write(session: ClientSession) -> Batch:
        batch = store.batches.get(key, session)
        must_be_submitter(by.volunteer_id, batch)
        if batch["status"] == "withdrawn" or is_retry(batch):
            return batch
        if batches.has_only_moves(batch) and batch["status"] == "filed":
            return refresh_batch(key, context, session, {"status": "withdrawn"})
        if not withdraw_waiting(store.back_entries.list_for_batch(key, session), store, session):
            raise Settled
        return refresh_batch(key, context, session)

    return store.transaction(write)


def withdraw_waiting(lines: Sequence[Submission], store: Store, session: ClientSession) -> bool:
    """Withdraw those of the lines that wait, and return whether there were any."""
    ids = [line["_id"] for line in lines if batches.status_of(line) == "filed"]
    store.back_entries.update_many(ids, {"status": "withdrawn"}, session, allow_resubmission=True)
    return bool(ids)


def reverse_batch(
    key: str, reason: str, *, by: Identity, context: Context, shown_fall: int | None = None
) -> Batch:
    """Reverse the batch's credits and their corrections, withdraw what waits, and return it.

    Nobody reverses her own hours unless she is an office of one, so the caller's own line stays
    until a colleague reverses the batch too. Raises NoSuchBackEntry, OutOfScope, NothingToReverse,
    OwnHours, CorrectAgain, and Changed if totals would fall by more than ``shown_fall``.
    """
    by = _with_reason(by, reason)
    store = context.store

    def write(session: ClientSession) -> Batch:
        batch = _get_as_coordinator(key, by, context, session)
        if is_retry(batch):
            return batch
        lines = store.back_entries.list_for_batch(key, session)
        approved, waiver = _select_reversible(batch, lines, by, context)
        now = context.clock()
        step: Step = {"by": by.volunteer_id, "number": by.number, "reason": reason, "at": now}
        step = {**step, **decide_alone(waiver, SOLE_DECISION, key, session)}
        corrections = list_later_corrections(approved, store, session)
        attendance_ids = [
            line["_id"] for line in (*approved, *corrections) if line["status"] == "approved"
        ]
        last = last_journals(store.journals.chains(attendance_ids, session))
        active = [journal for journal in last.values() if journal["kind"] == "credit"]
        if shown_fall is not None:
            fall = measure_falls(active, (), context, session).total()
            if fall > shown_fall:
                raise Changed
        reverse_credits(session, active, reason, context=context, at=now)
        close_findings(filter(is_withheld, last.values()), store, session)
        # Clear ``voided``, or restoring a voided activity would credit these lines again.
        changes: Submission = {"is_reversed": True, "voided": False}
        store.back_entries.update_many(attendance_ids, changes, session, allow_resubmission=True)
        withdraw_waiting([*_select_in_scope(lines, by, context), *corrections], store, session)
        for other_id in {line["batch_id"] for line in corrections if "batch_id" in line}:
            refresh_batch(other_id, context, session)
        return refresh_batch(key, context, session, {"reversal": batch["reversal"] or step})

    return store.transaction(write)


def preview_reversal(
    batch: Batch, lines: Sequence[Submission], *, by: Identity, context: Context
) -> Reversal | None:
    """Return what ``reverse_batch`` would take, or None if it would refuse."""
    if not by.reaches("coordinator", context.store.replicas.path_of(batch)):
        return None
    try:
        approved, _ = _select_reversible(batch, lines, by, context)
    except (CorrectAgain, NothingToReverse, OutOfScope, OwnHours):
        return None
    return measure_reversal(approved, context)


def _select_reversible(
    batch: Batch, lines: Sequence[Submission], by: Identity, context: Context
) -> tuple[list[Submission], Waiver | None]:
    """Return the approved lines that the caller may reverse, and the waiver for her own."""
    # Reversing a correction would leave its volunteers with neither their old hours nor the new.
    if batches.is_correction(batch):
        raise CorrectAgain
    approved = [line for line in lines if batches.status_of(line) == "approved"]
    if not approved:
        raise NothingToReverse
    approved = _select_in_scope(approved, by, context)
    others = [line for line in approved if line["volunteer_id"] != by.volunteer_id]
    if len(others) == len(approved):
        return approved, None
    try:
        path = context.store.replicas.path_of(batch)
        return approved, waive(OwnHours(), by, path, context, must_wait=False)
    except OwnHours:
        if not others:
            raise
        return others, None


def _get_as_coordinator(key: str, by: Identity, context: Context, session: ClientSession) -> Batch:
    batch = context.store.batches.get(key, session)
    by.must_reach("coordinator", context.store.replicas.path_of(batch))
    return batch
