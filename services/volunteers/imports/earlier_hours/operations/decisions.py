"""Approve, reject or reverse an import. The job in crediting.py then carries the decision out.

An import goes from "pending" through "approving" to "approved", and perhaps on through "reversing"
to "reversed". The approver's own rows stay pending for a colleague, unless she may decide alone.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    Decision,
    HoursImport,
    ImportDecided,
    ImportNotCredited,
    ImportNotSubmitted,
    LaterImportDepends,
    NothingToApprove,
    OwnImport,
    OwnImportedHours,
    Status,
    can_reverse,
)
from services.volunteers.imports.earlier_hours.operations.approval_conditions import (
    import_conditions,
)
from services.volunteers.imports.earlier_hours.operations.dependencies import name_import
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.earlier_hours.operations.repeated_rows import find_dependent_import
from services.volunteers.imports.earlier_hours.operations.reversal_impact import measure_reversal
from shared.conditions import require
from shared.decisions import with_decision
from shared.impacts.domain import ANY_IMPACT, Consent
from shared.imports import jobs
from shared.parsing.identity_numbers import redact
from shared.refusal import NotFound, Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, find_wait_end, waive
from shared.storage.repeats import is_retry

_OUTCOMES = {
    "approve": ("已通过", "Approved"),
    "reject": ("已驳回", "Rejected"),
    "reverse": ("已撤销", "Reversed"),
}


def get_import(
    import_id: str, by: Identity, *, context: Context, session: ClientSession | None = None
) -> HoursImport:
    """Return a completely submitted import.

    Raises NotFound, OutOfScope, ImportNotSubmitted, NothingToApprove.
    """
    store = context.store
    try:
        job = jobs.get(store.database, HoursImporter.name, import_id)
    except NotFound:  # jobs expire
        job = None
    record = store.earlier_hours.find(import_id, session)
    if not (known := record or job):
        raise NotFound
    by.must_reach("coordinator", store.organisations.get(known["organisation_id"])["path"])
    if job and (job["dry_run"] or job["state"] != "done"):
        raise ImportNotSubmitted
    if record is None:
        raise NothingToApprove
    return record


def authorise_approval(record: HoursImport, by: Identity, context: Context) -> Waiver | None:
    """Check that the caller can approve. Raises OwnImport, OwnImportedHours, ImportDecided."""
    repository = context.store.earlier_hours
    own = repository.record_ids([by.volunteer_id]).get(by.volunteer_id, [by.volunteer_id])
    path = context.store.organisations.get(record["organisation_id"])["path"]
    # Two groups are enough to tell none, one and several apart.
    others = repository.with_status(record["_id"], "pending", own, 2)
    waiver = None
    if set(own) & set(record["submitters"]):
        # A colleague cannot approve if the only rows left are that colleague's.
        pending = repository.with_status(record["_id"], "pending", [], 2)
        subjects = [others[0]["volunteer_id"]] if len(others) == len(pending) == 1 else []
        includes_own = repository.has_pending_rows(record["_id"], own)
        if includes_own and others and find_wait_end(by, path, context):
            includes_own = False  # her rows wait after a colleague has gone, and the others do not
        waiver = waive(
            OwnImport(), by, path, context, for_others=not includes_own, excluding=subjects
        )
    if record["status"] != "pending":
        raise _already_decided(record, context)
    # None is an ordinary approval. If only the caller's own rows are left, she needs a waiver too:
    # ``waive`` raises the given error if a colleague could decide.
    return waiver if waiver or others else waive(OwnImportedHours(), by, path, context)


class ApprovalOffer(NamedTuple):
    """The caller's way to approve an import: alone, as its second person, or not at all."""

    is_alone: bool
    obstacle: Refusal | None
    needs_reason: bool = False


def offer_approval(record: HoursImport, by: Identity, context: Context) -> ApprovalOffer:
    try:
        waiver = authorise_approval(record, by, context)
    except Refusal as obstacle:
        return ApprovalOffer(False, obstacle)
    if waiver is None:
        return ApprovalOffer(False, None)
    return ApprovalOffer(True, None, waiver.needs_reason)


def _already_decided(record: HoursImport, context: Context) -> ImportDecided:
    if not record["decisions"]:
        return ImportDecided()
    last = record["decisions"][-1]
    person = context.store.people.find(last["by"])
    outcome = _OUTCOMES[last["action"]]
    return with_decision(ImportDecided(), person, outcome, last["at"], context.zone)


def approve_import(
    import_id: str,
    by: Identity,
    *,
    context: Context,
    time_credits: bool = False,
    without_balances: bool = False,
) -> HoursImport:
    """Approve all rows but the caller's own, or all of them if the caller decides alone.

    Raises OwnImport, OwnImportedHours, ImportDecided and the errors of ``import_conditions``.
    """

    def check(record: HoursImport, session: ClientSession) -> Status:
        waiver = authorise_approval(record, by, context)
        require(import_conditions(record, context))
        decision["decided_alone"] = bool(decide_alone(waiver, "earlier_hours", import_id, session))
        if waiver and not waiver.needs_reason:
            decision["leaves_own_rows"] = True
        return "approving"

    decision = Decision(
        action="approve",
        by=by.volunteer_id,
        at=context.clock(),
        reason=None,
        time_credits=time_credits,
    )
    if without_balances:
        decision["without_balances"] = True
    return _decide(import_id, decision, check, by, context)


def reject_import(import_id: str, reason: str, by: Identity, *, context: Context) -> HoursImport:
    """Discard the rows that await approval. The submitter may too. Raises ImportDecided."""

    def check(record: HoursImport, _: ClientSession) -> Status:
        if record["status"] != "pending":
            raise _already_decided(record, context)
        # After a partial approval, only the rest is rejected. The credited hours stay.
        return "approved" if record["credited_people"] else "rejected"

    decision = Decision(
        action="reject", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def reverse_import(
    import_id: str, reason: str, by: Identity, consent: Consent = ANY_IMPACT, *, context: Context
) -> HoursImport:
    """Reverse what the import credited. The rows that a later import repeats pass to that one.

    Raises ImportNotCredited, LaterImportDepends, ImpactNotConfirmed.
    """

    def check(record: HoursImport, session: ClientSession) -> Status:
        if not can_reverse(record):
            raise ImportNotCredited
        if later := find_dependent_import(import_id, context.store.earlier_hours, session):
            raise name_import(LaterImportDepends, later, record, context.zone)
        consent.check(partial(measure_reversal, record, context, session))
        return "reversing"

    decision = Decision(
        action="reverse", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def _decide(
    import_id: str,
    decision: Decision,
    check: Callable[[HoursImport, ClientSession], Status],
    by: Identity,
    context: Context,
) -> HoursImport:
    """Save a decision. ``check`` refuses it or returns the import's new status."""
    repository = context.store.earlier_hours

    def write(session: ClientSession) -> HoursImport:
        record = get_import(import_id, by, context=context, session=session)
        if is_retry(record):
            return record
        repository.decide(import_id, check(record, session), decision, session)
        if decision["action"] != "approve":
            repository.delete_pending(import_id, session)
        return repository.find(import_id, session) or record

    return context.store.transaction(write)
