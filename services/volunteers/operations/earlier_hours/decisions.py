"""Approve, reject or reverse a spreadsheet import of past hours.

Each decision is one transaction. A background job then sends it to the hours service.
"""

from collections.abc import Callable

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.earlier_hours.records import (
    Decision,
    HoursImport,
    ImportDecided,
    ImportNotCredited,
    ImportNotSubmitted,
    NothingToApprove,
    OwnImport,
    OwnImportedHours,
    Status,
)
from services.volunteers.operations.earlier_hours.importer import HoursImporter
from shared.auth import Identity
from shared.identity_numbers import redact
from shared.imports import jobs
from shared.refusal import NotFound, Refusal
from shared.storage.repeats import is_retry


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


def approval_obstacle(record: HoursImport, by: Identity, context: Context) -> Refusal | None:
    """Return the reason why the caller cannot approve the import, if there is one."""
    repository = context.store.earlier_hours
    own = repository.record_ids([by.volunteer_id]).get(by.volunteer_id, [by.volunteer_id])
    if set(own) & set(record["submitters"]):
        return OwnImport()
    if record["status"] != "pending":
        return ImportDecided()
    return None if repository.with_status(record["_id"], "pending", own, 1) else OwnImportedHours()


def approve_import(
    import_id: str, by: Identity, *, context: Context, time_credits: bool = False
) -> HoursImport:
    """Approve all rows but the caller's own. Raises OwnImport, OwnImportedHours, ImportDecided."""

    def check(record: HoursImport) -> Status:
        if obstacle := approval_obstacle(record, by, context):
            raise obstacle
        return "approving"

    decision = Decision(
        action="approve",
        by=by.volunteer_id,
        at=context.clock(),
        reason=None,
        time_credits=time_credits,
    )
    return _decide(import_id, decision, check, by, context)


def reject_import(import_id: str, reason: str, by: Identity, *, context: Context) -> HoursImport:
    """Discard the rows that await approval. The submitter may too. Raises ImportDecided."""

    def check(record: HoursImport) -> Status:
        if record["status"] != "pending":
            raise ImportDecided
        return "approved" if record["credited_people"] else "rejected"

    decision = Decision(
        action="reject", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def can_reverse(record: HoursImport) -> bool:
    status = record["status"]
    return status == "approving" or (status != "reversing" and record["credited_people"] > 0)


def reverse_import(import_id: str, reason: str, by: Identity, *, context: Context) -> HoursImport:
    """Reverse everything that the import credited. Raises ImportNotCredited."""

    def check(record: HoursImport) -> Status:
        if not can_reverse(record):
            raise ImportNotCredited
        return "reversing"

    decision = Decision(
        action="reverse", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def _decide(
    import_id: str,
    decision: Decision,
    check: Callable[[HoursImport], Status],
    by: Identity,
    context: Context,
) -> HoursImport:
    """Save a decision. ``check`` refuses it or returns the import's new status."""
    repository = context.store.earlier_hours

    def write(session: ClientSession) -> HoursImport:
        record = get_import(import_id, by, context=context, session=session)
        if is_retry(record):
            return record
        repository.decide(import_id, check(record), decision, session)
        if decision["action"] != "approve":
            repository.delete_pending(import_id, session)
        return repository.find(import_id, session) or record

    return context.store.transaction(write)
