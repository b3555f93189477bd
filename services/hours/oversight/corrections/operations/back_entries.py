"""Submit, approve and reject back-entries.

The approver is a second person who has reviewed the proof. Approval credits the minutes.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import entry_number, unreversed_stints
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.core.ledger.domain.stints import group_stints
from services.hours.core.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.core.replicas.domain import NoSuchVolunteer
from services.hours.oversight.corrections.domain.back_entries import (
    Presence,
    attendance_fields,
    build_back_entry_stint,
    must_be_past_service,
    must_be_within_shift,
    must_not_exceed_shift,
)
from services.hours.oversight.corrections.domain.batches import earns_credit
from services.hours.oversight.corrections.domain.records import Step, Submission
from services.hours.oversight.corrections.domain.refusals import (
    BackEntryOff,
    NoSuchShift,
    NotTakenPlace,
    ProofMissing,
)
from services.hours.oversight.corrections.operations.batch_state import follow_line
from services.hours.oversight.corrections.operations.conditions import (
    back_entry_conditions,
    must_await_review,
    must_be_uninvolved,
    rules_for_shift,
    volunteer_conditions,
)
from services.hours.oversight.corrections.operations.corrected_credits import reverse_corrected
from services.hours.store import Store
from shared.conditions import require
from shared.context import request_id
from shared.contracts.hours_people import BackEntryDeclined
from shared.ids import command_id
from shared.json_types import JsonDict
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import command_id_field, is_retry


def file_back_entry(
    presence: Presence, reason: str, *, by: Identity, context: Context
) -> Submission:
    """Create and return the back-entry, or return the existing one for the same attendance.

    Raises NoSuchShift, OutOfScope, OwnHours (the hours are the caller's), NoSuchVolunteer,
    BackEntryOff (disabled by the rules) and the errors of corrections/domain/back_entries.py.
    """
    activity, waiver = _authorise_filing(presence, by, context)

    def find_existing(session: ClientSession) -> Submission | None:
        return find_duplicate_or_release(presence.key, store=context.store, session=session)

    if existing := context.store.transaction(find_existing):
        return existing
    record = attendance_fields(activity, presence)
    now = context.clock()
    rules = rules_for_shift(record, context)
    if not rules.back_entry_allowed:
        raise BackEntryOff
    must_be_past_service(activity, presence.shift_id, now)
    must_be_within_shift(record, rules, now=now, zone=context.zone)
    must_not_exceed_shift(record)
    require(volunteer_conditions(record, context))
    key = command_id()
    entry: Submission = {
        "_id": key,
        **record,
        "reason": reason,
        "filed_by": by.volunteer_id,
        "filed_number": by.number,
        "filed_at": now,
        "status": "filed",
        "standing": presence.key,
        "proof": None,
        "decision": None,
        **cast(Submission, command_id_field()),
        **decide_alone(waiver, "back_entry", key),
    }
    return context.store.back_entries.add(entry)


def _authorise_filing(
    presence: Presence, by: Identity, context: Context
) -> tuple[Document, Waiver | None]:
    """Return the shift's activity. Raises NoSuchShift, OutOfScope, OwnHours, NoSuchVolunteer."""
    store = context.store
    waiver = None
    activity = store.replicas.activity_for_shift(presence.shift_id)
    if activity is None:
        raise NoSuchShift(field="shift_id")
    by.must_reach("organiser", store.replicas.path_of(activity))
    if presence.volunteer_id == by.volunteer_id:
        waiver = waive(
            OwnHours(field="volunteer_id"), by, store.replicas.path_of(activity), context
        )
    if store.replicas.person(presence.volunteer_id) is None:
        raise NoSuchVolunteer(field="volunteer_id")
    return activity, waiver


def approve_back_entry(
    key: str, proof_sha256: str | None = None, *, by: Identity, context: Context
) -> Submission:
    """Approve and return the back-entry, writing status, journals and events in one transaction.

    ``proof_sha256`` is the hash of the file the approver reviewed.

    Raises NoSuchBackEntry, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    Settled (already decided or withdrawn), ProofMissing, Changed (the proof was replaced) and the
    errors of ``back_entry_conditions``.
    """
    entries = context.store.back_entries

    def write(session: ClientSession) -> Submission:
        entry = entries.get(key, session)
        by.must_reach("coordinator", context.store.replicas.path_of(entry))
        waiver = must_be_uninvolved(by, entry, entry["filed_by"], context)
        if is_retry(entry):
            return entry
        must_await_review(entry, "filed", context)
        require(back_entry_conditions(entry, context, session))
        _must_have_reviewed_proof(entry, proof_sha256)
        at = context.clock()
        decision: Step = {
            "by": by.volunteer_id,
            "number": by.number,
            "reason": None,
            "at": at,
            **decide_alone(waiver, "back_entry", key, session),
        }
        approved: Submission = {"status": "approved", "decision": decision}
        saved = entries.save(key, approved, session)
        apply_approved([saved], context=context, session=session, at=at)
        follow_line(saved, context, session)
        return saved

    return context.store.transaction(write)


def _must_have_reviewed_proof(entry: Submission, proof_sha256: str | None) -> None:
    if entry["proof"] is None:
        raise ProofMissing
    if proof_sha256 not in (None, entry["proof"]["sha256"]):
        raise Changed


def apply_approved(
    entries: Sequence[Submission], *, context: Context, session: ClientSession, at: datetime
) -> None:
    """Reverse what the newly approved back-entries correct, and credit them."""
    replaced = reverse_corrected(entries, context=context, session=session, at=at)
    earning = [*filter(earns_credit, entries)]
    credit_back_entries(earning, context=context, session=session, at=at, event_fields=replaced)


def credit_back_entries(
    entries: Sequence[Submission],
    *,
    context: Context,
    session: ClientSession,
    at: datetime,
    next_entries: Mapping[str, int] | None = None,
    event_fields: Mapping[str, JsonDict] | None = None,
) -> None:
    """Credit approved back-entries in the open transaction; overlapping time counts once.

    ``next_entries`` has the next sequence number of each one that already has journals. Raises
    NotTakenPlace.
    """
    if not entries:
        return
    store = context.store
    for activity_id in {entry["activity_id"] for entry in entries}:
        if store.replicas.lock_void_reason(activity_id, session) is not None:
            raise NotTakenPlace
    # A merge that arrives now must either fail the caller's checks or find these credits.
    store.replicas.lock_people({entry["volunteer_id"] for entry in entries}, session)
    days = DailyLimits(store.rules.book(), context.zone)
    stints = [build_back_entry_stint(entry, days.source, context.zone) for entry in entries]
    credited = group_stints(unreversed_stints(store.journals.near(stints, session)))
    allocations = allocate_all(group_stints(stints), credited, days, store=store, session=session)
    posted = [
        Entry(person, allocation, next_entries or {}, request_id.get(), event_fields=event_fields)
        for person, allocation in allocations.items()
    ]
    post_journals(posted, context=context, session=session, at=at)


def decline_back_entry(key: str, reason: str, *, by: Identity, context: Context) -> Submission:
    """Reject and return the back-entry and notify the submitter, who may submit it again.

    Raises NoSuchBackEntry, OutOfScope, OwnHours (the hours are the caller's), NeedsSecondPerson,
    Settled (already decided or withdrawn).
    """
    entries = context.store.back_entries

    def write(session: ClientSession) -> Submission:
        entry = entries.get(key, session)
        by.must_reach("coordinator", context.store.replicas.path_of(entry))
        waiver = must_be_uninvolved(by, entry, entry["filed_by"], context, follows_merges=False)
        if is_retry(entry):
            return entry
        must_await_review(entry, "filed", context)
        at = context.clock()
        decision: Step = {
            "by": by.volunteer_id,
            "number": by.number,
            "reason": reason,
            "at": at,
            **decide_alone(waiver, "back_entry", key, session),
        }
        changes: Submission = {"status": "declined", "decision": decision}
        event = declined_event(entry, reason, at, context.store)
        saved = entries.save(key, changes, session, events=[event], allow_resubmission=True)
        follow_line(saved, context, session)
        return saved

    return context.store.transaction(write)


def declined_event(
    entry: Submission, reason: str, at: datetime, store: Store, *, count: int = 0
) -> OutboxEntry:
    """Build the message to the submitter. In a batch, ``entry`` is the first of ``count``."""
    person = store.replicas.person(entry["volunteer_id"]) or {}
    data = {
        "volunteer_id": entry["filed_by"],
        "back_entry_id": entry["_id"],
        "activity_id": entry["activity_id"],
        "activity_title": entry["activity_title"],
        "check_in_at": entry["check_in_at"].isoformat(),
        "check_out_at": entry["check_out_at"].isoformat(),
        "number": person.get("number", "—"),
        "reason": reason,
    }
    if count:
        data["line_count"] = count
    return outbox_entry(BackEntryDeclined, entry["_id"], data, at=at)


def find_duplicate_or_release(
    unique_key: str, *, store: Store, session: ClientSession
) -> Submission | None:
    """Return the pending or credited back-entry with this uniqueness key, if any.

    If its credit was reversed, release the key so that another back-entry can use it.
    """
    existing = store.back_entries.find_by_unique_key(unique_key, session)
    if existing is None or existing["status"] != "approved":
        return existing
    if existing.get("voided"):  # keep the key in case the activity is restored
        return None
    chain = store.journals.chains([existing["_id"]], session)
    if max(chain, key=entry_number)["kind"] == "credit":
        return existing
    store.back_entries.allow_resubmission(existing["_id"], session)
    return None
