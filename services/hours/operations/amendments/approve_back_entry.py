"""Approve a back-entry, as a second person who has reviewed its proof, and credit its minutes.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.evidence import build_back_entry_claim
from services.hours.domain.amendments.guards import must_be_open, must_be_second_person
from services.hours.domain.amendments.refusals import BackEntryOff, NotTakenPlace, ProofMissing
from services.hours.domain.daily_limits import DailyLimits
from services.hours.domain.journals import unreversed_claims
from services.hours.operations.allocate_all import Changes, allocate_all
from services.hours.operations.amendments.file_back_entry import rules_for_shift
from services.hours.operations.post_journals import Entry, post_journals
from shared.auth import Identity
from shared.context import request_id
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def approve_back_entry(
    key: str, proof_sha256: str | None = None, *, by: Identity, context: Context
) -> Document:
    """Approve and return the back-entry, writing status, journals and events in one transaction.

    ``proof_sha256`` is the hash of the file the approver reviewed.

    Raises NoSuchBackEntry, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    Settled (already decided or withdrawn), BackEntryOff (disabled by the rules), ProofMissing,
    Changed (the proof was replaced).
    """
    entries = context.store.back_entries

    def write(session: ClientSession) -> Document:
        entry = entries.get(key, session)
        by.must_reach("coordinator", context.store.copies.path_of(entry))
        must_be_second_person(by.volunteer_id, entry, entry["filed_by"])
        if is_retry(entry):
            return entry
        _must_be_approvable(entry, proof_sha256, context)
        at = context.clock()
        decision = {"by": by.volunteer_id, "number": by.number, "reason": None, "at": at}
        approved = {"status": "approved", "decision": decision}
        saved = entries.save(key, approved, session)
        credit_back_entry(saved, context=context, session=session, at=at)
        return saved

    return context.store.transaction(write)


def _must_be_approvable(entry: Document, proof_sha256: str | None, context: Context) -> None:
    """Check that the entry is pending, allowed by the rules and still has the reviewed proof."""
    must_be_open(entry, "filed")
    if not rules_for_shift(entry, context).back_entry_allowed:
        raise BackEntryOff
    if entry["proof"] is None:
        raise ProofMissing
    if proof_sha256 not in (None, entry["proof"]["sha256"]):
        raise Changed


def credit_back_entry(
    entry: Document, *, context: Context, session: ClientSession, at: datetime, place: int = 0
) -> None:
    """Credit an approved back-entry in the open transaction; overlapping time counts once.

    ``place`` is the next sequence number in its journal chain. Raises NotTakenPlace.
    """
    if context.store.copies.lock_void_reason(entry["activity_id"], session) is not None:
        raise NotTakenPlace
    days = DailyLimits(context.store.rules.book(), context.zone)
    claim = build_back_entry_claim(entry, days.source, context.zone)
    person = claim.volunteer_id
    near = unreversed_claims(context.store.journals.near([claim], session))
    own_claims = {other.attendance_id: other for other in near if other.volunteer_id == person}
    new: Changes = {person: {claim.attendance_id: claim}}
    allocations = allocate_all(
        new, {person: own_claims}, days, store=context.store, session=session
    )
    posted = [Entry(person, allocations[person], {claim.attendance_id: place}, request_id.get())]
    post_journals(posted, context=context, session=session, at=at)
