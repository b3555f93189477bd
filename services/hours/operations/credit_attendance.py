"""Credit hours from ``attendance_recorded`` and ``visit_hours_decided`` events.

Idempotent: journals store each attendance's revision, so duplicates and older revisions are
ignored.

A claim is one attendance's time, submitted for crediting. A journal is one hours ledger entry: a
credit of minutes or its reversal. A posting is the credit or reversal that one attendance needs; an
allocation is all the postings for one volunteer.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.claim_conflicts import (
    interacting_claims,
    newer_claims,
    next_entry_numbers,
)
from services.hours.domain.claims import Claim, Impossible, build_claim
from services.hours.domain.daily_limits import DailyLimits
from services.hours.domain.findings.credit_rows import extract_device_trace
from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import unreversed_claims
from services.hours.domain.merges import with_current_holders
from services.hours.domain.visits import visit_attendance
from services.hours.operations.allocate_all import allocate_all
from services.hours.operations.post_journals import Entry, post_journals
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.contracts.registers_visits import VisitHoursDecided
from shared.messaging.outcomes import Done, Outcome, Poison
from shared.storage.mongo import Document

_DONE = Done()


def credit_attendance(events: Sequence[Event], *, context: Context) -> list[Outcome]:
    """Credit a batch of attendances in one transaction, then store any device data.

    Takes five round trips, up to three more if claims interact with earlier ones, and two more if a
    day is over its limit. Learners and other participants earn no hours; whether a role earns hours
    never changes.
    """
    days = DailyLimits(context.store.rules.book(), context.zone)
    outcomes: list[Outcome] = []
    newest: dict[str, Claim] = {}
    requests: dict[str, str] = {}
    traces: list[Document] = []
    for event in events:
        data = event["data"]
        if event.get("type") == VisitHoursDecided.type:  # a held attendance has no type
            data = visit_attendance(data)
        if data.get("gives", "service") != "service":
            outcomes.append(_DONE)
            continue
        try:
            claim = build_claim(data, days.source, days.zone)
        except Impossible as error:
            outcomes.append(Poison(str(error)))
            continue
        outcomes.append(_DONE)
        if trace := extract_device_trace(data):
            traces.append(trace)
        previous = newest.get(claim.attendance_id)
        if previous is None or claim.revision > previous.revision:
            newest[claim.attendance_id] = claim
            requests[claim.volunteer_id] = event["requestid"]

    def write(session: ClientSession) -> None:
        at = context.clock()
        entries = _allocate(list(newest.values()), requests, days, context.store, session)
        post_journals(entries, context=context, session=session, at=at)

    if newest:
        context.store.transaction(write)
    context.store.traces.save(traces)
    return outcomes


def _allocate(
    claims: Sequence[Claim],
    requests: Mapping[str, str],
    days: DailyLimits,
    store: Store,
    session: ClientSession,
) -> list[Entry]:
    """Compute each volunteer's postings from the new claims and the existing credits."""
    summaries = store.journals.nearby_summaries(claims, session)
    fresh = with_current_holders(newer_claims(claims, summaries), summaries)
    interacting = interacting_claims(fresh, summaries, days)
    journals = _load_affected_journals(interacting, store, session) if interacting else []
    if journals and (moved := with_current_holders(fresh, journals)) != fresh:
        fresh, journals = moved, _load_affected_journals(moved, store, session)
    credited: defaultdict[str, dict[str, Claim]] = defaultdict(dict)
    for active in unreversed_claims(journals):
        credited[active.volunteer_id][active.attendance_id] = active
    changes: defaultdict[str, dict[str, Claim | None]] = defaultdict(dict)
    for claim in newer_claims(fresh, journals):
        changes[claim.volunteer_id][claim.attendance_id] = claim
    next_entries = next_entry_numbers(journals)
    allocations = allocate_all(changes, credited, days, store=store, session=session)
    return [
        Entry(person, allocation, next_entries, requests.get(person, ""))
        for person, allocation in allocations.items()
    ]


def _load_affected_journals(
    claims: Sequence[Claim], store: Store, session: ClientSession
) -> Iterable[Journal]:
    """Load every journal that the claims may affect.

    A correction can move an attendance by days, so journals near its old time are included.
    """
    journals = {journal["_id"]: journal for journal in store.journals.near(claims, session)}
    attendance_ids = {journal["attendance_id"] for journal in journals.values()}
    if corrected := {claim.attendance_id for claim in claims} & attendance_ids:
        journals |= {
            journal["_id"]: journal for journal in store.journals.chains(corrected, session)
        }
        old_claims = [
            claim
            for claim in unreversed_claims(journals.values())
            if claim.attendance_id in corrected
        ]
        if old_claims:
            journals |= {
                journal["_id"]: journal for journal in store.journals.near(old_claims, session)
            }
    return journals.values()
