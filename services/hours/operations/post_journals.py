"""Post allocations to the hours ledger: write journals, update accounts and publish events.

A journal is one hours ledger entry: a credit of minutes or its reversal. A posting is the credit or
reversal that one attendance needs; an allocation is all the postings for one volunteer.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, tzinfo

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.allocation import Allocation, Posting
from services.hours.domain.amendments.evidence import back_minutes_of
from services.hours.domain.journal_types import Journal, OptionalFields
from services.hours.domain.journals import (
    entry_number,
    journals_for_posting,
    reversal_reason,
    volunteer_account,
)
from services.hours.domain.stars import has_custom_star_rules, new_stars
from services.hours.operations.tell import (
    hours_corrected_event,
    hours_credited_event,
    star_reached_event,
)
from services.hours.store import Store
from services.hours.store.accounts import Change
from shared.contracts.envelope import Event
from shared.storage.mongo import Document


@dataclass(slots=True)
class Entry:
    """One volunteer's allocation, with the details needed to post it."""

    volunteer_id: str
    allocation: Allocation
    next_entries: Mapping[str, int]
    """The next journal sequence number by attendance id; 0 if absent."""
    request_id: str
    reason: str | None = None
    """The coordinator's reason for a manual reversal."""
    extra_fields: Mapping[str, OptionalFields] | None = None
    """Further fields by journal id, with which a merge marks its journals."""


def post_journals(
    entries: Sequence[Entry], *, context: Context, session: ClientSession, at: datetime
) -> list[Journal]:
    """Write and return the journals in the open transaction (three round trips)."""
    journals: list[Journal] = []
    events: list[Event] = []
    for entry in entries:
        for posting in entry.allocation.postings:
            written, event = _build_posting(entry, posting, context.zone, at)
            journals += written
            events.append(event)
    if not journals:
        return []
    changes = _sum_by_account(entries, journals)
    people = [volunteer_account(entry.volunteer_id) for entry in entries]
    accounts = context.store.accounts.get_many(people, session)
    today = at.astimezone(context.zone).date()
    volunteer_ids = [entry.volunteer_id for entry in entries]
    thresholds = star_thresholds(
        volunteer_ids, context.settings.stars, today, context.store, session
    )
    events += _star_events(entries, changes, accounts, thresholds, at)
    block = context.store.journals.append(journals, accounts, events, at, session)
    context.store.accounts.add(changes, block, session)
    return journals


def _build_posting(
    entry: Entry, posting: Posting, zone: tzinfo, at: datetime
) -> tuple[list[Journal], Event]:
    """Build one posting's journals and the event that notifies the volunteer."""
    reason = entry.reason if posting.requested and entry.reason else reversal_reason(posting)
    written = journals_for_posting(
        posting, entry.next_entries.get(posting.attendance_id, 0), reason, at
    )
    if entry.extra_fields:
        written = [{**journal, **entry.extra_fields[journal["_id"]]} for journal in written]
    last = written[-1]
    if posting.credited and not entry_number(last):
        return written, hours_credited_event(last, zone, entry.request_id)
    before = posting.reversed.count.minutes if posting.reversed else 0
    return written, hours_corrected_event(last, before, reason, zone, entry.request_id)


def _sum_by_account(entries: Sequence[Entry], journals: Sequence[Journal]) -> dict[str, Change]:
    """Sum journal lines and attendance counts into one change per account."""
    changes: defaultdict[str, Change] = defaultdict(Change)
    for journal in journals:
        for line in journal["lines"]:
            change = changes[line["account"]]
            change.minutes += line["minutes"]
            change.back_minutes += back_minutes_of(journal, line["minutes"])
            change.journals += 1
    for entry in entries:
        for session, delta in entry.allocation.attendance_deltas.items():
            changes[session.account].attendances += delta
            changes[volunteer_account(entry.volunteer_id)].attendances += delta
    return changes


def star_thresholds(
    people: Sequence[str],
    defaults: Sequence[int],
    today: date,
    store: Store,
    session: ClientSession,
) -> dict[str, Sequence[int]]:
    """Return each volunteer's star thresholds in minutes; empty if stars need an application.

    Queries the database only if star rules have been customised.
    """
    book = store.rules.book()
    if not has_custom_star_rules(book):
        return dict.fromkeys(people, defaults)
    replicas = store.copies.people(people, session)
    paths = {
        person_id: replicas.get(person_id, {}).get("organisation_path", "/") for person_id in people
    }
    rules = {person_id: book.rules_for(path, today) for person_id, path in paths.items()}
    return {
        person_id: () if own_rules.stars_on_application else own_rules.stars
        for person_id, own_rules in rules.items()
    }


def _star_events(
    entries: Sequence[Entry],
    changes: Mapping[str, Change],
    accounts: Mapping[str, Document],
    thresholds: Mapping[str, Sequence[int]],
    at: datetime,
) -> list[Event]:
    """Build an event for each star reached for the first time, and record it in ``changes``."""
    events = []
    for entry in entries:
        key = volunteer_account(entry.volunteer_id)
        change = changes.get(key)
        if change is None or change.minutes <= 0:
            continue
        account = accounts.get(key, {})
        minutes = account.get("minutes", 0) + change.minutes
        for star in new_stars(minutes, account.get("star", 0), thresholds[entry.volunteer_id]):
            change.star = star
            events.append(
                star_reached_event(entry.volunteer_id, star, minutes, at, entry.request_id)
            )
    return events
