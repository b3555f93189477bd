"""Allocate several volunteers' stints and post the result to the ledger.

Callers use two functions in one transaction. ``allocate_all`` works out which credits to add and
reverse, allowing for approved extra hours. ``post_journals`` then writes the journals, adds them to
the balances and stores their events in the outbox. It also recounts the imported rows that they
may overlap.

For example, a credit of two hours is one journal with two lines: +120 on ``volunteer:<id>`` and
-120 on ``issued:<organisation id>:2026-05``. Its event is ``hours_credited``.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import date, datetime, tzinfo
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.account_types import Account
from services.hours.core.ledger.domain.allocation import Allocation, Posting, Stints, allocate
from services.hours.core.ledger.domain.daily_limits import (
    DailyLimits,
    LongDay,
    build_approval_request,
)
from services.hours.core.ledger.domain.journal_types import Journal, OptionalFields
from services.hours.core.ledger.domain.journals import (
    back_minutes_of,
    entry_number,
    journals_for_posting,
    reversal_reason,
    volunteer_account,
)
from services.hours.core.ledger.domain.merges import is_removed, origin_of
from services.hours.core.ledger.domain.stints import Stint
from services.hours.core.ledger.operations.events import (
    group_import_postings,
    hours_corrected_event,
    hours_credited_event,
    import_event,
    star_reached_event,
)
from services.hours.core.ledger.operations.imported_overlaps import recount_imports
from services.hours.core.ledger.store.accounts import Change, add_imported
from services.hours.core.rules.domain.book import RuleBook
from services.hours.core.rules.domain.stars import has_custom_star_rules, new_stars
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.json_types import JsonDict
from shared.storage.outbox import pack_events

Changes = Mapping[str, Mapping[str, Stint | None]]
"""Stints by volunteer id and attendance id; None removes a stint."""

_LARGE_BATCH = 100  # journals; for fewer, starting a thread is not worth its cost


def allocate_all(
    changes: Changes,
    credited: Mapping[str, Stints],
    days: DailyLimits,
    *,
    store: Store,
    session: ClientSession,
    recount_ids: Collection[str] = (),
) -> dict[str, Allocation]:
    """Return each volunteer's allocation; ``recount_ids`` lists attendances to recount unchanged.

    If a day is over its limit, one query loads its approvals and another records the held minutes.
    """
    allocations = plan_allocations(
        changes, credited, days, store=store, session=session, recount_ids=recount_ids
    )
    if any(allocation.long_days for allocation in allocations.values()):
        store.approvals.save_days(
            [
                build_approval_request(person, day, its, days)
                for person, allocation in allocations.items()
                for day, its in allocation.long_days.items()
                if day in _changed_days(allocation, days)
            ],
            session,
        )
    return allocations


def plan_allocations(
    changes: Changes,
    credited: Mapping[str, Stints],
    days: DailyLimits,
    *,
    store: Store,
    session: ClientSession,
    recount_ids: Collection[str] = (),
) -> dict[str, Allocation]:
    """Return what ``allocate_all`` does, but record nothing."""
    allocations = {
        person: allocate(own_changes, credited.get(person, {}), days, recount_ids)
        for person, own_changes in changes.items()
    }
    over_limit = {
        person: allocation.long_days
        for person, allocation in allocations.items()
        if allocation.long_days
    }
    if not over_limit:
        return allocations
    # The first pass used the ordinary limits. Repeat it for those who were approved a higher one.
    for person, limits in _approved_limits(over_limit, store, session).items():
        own_limits = replace(days, approved=limits)
        allocations[person] = allocate(
            changes[person], credited.get(person, {}), own_limits, recount_ids
        )
    return allocations


def _approved_limits(
    over_limit: Mapping[str, Mapping[date, LongDay]], store: Store, session: ClientSession
) -> dict[str, dict[date, int]]:
    """Return the highest limit approved for each day, also under records merged since."""
    # ``record_id`` is a profile under which the day may have been approved: the volunteer's own, or
    # a duplicate that earned one of its stints. The query takes (profile id, day).
    sources = {
        (person, record_id, day)
        for person, long_days in over_limit.items()
        for day, long_day in long_days.items()
        for record_id in (person, *(origin_of(stint.record) for stint, _ in long_day.stints))
    }
    approved = store.approvals.approved_limits([source[1:] for source in sources], session)
    limits: dict[str, dict[date, int]] = {}
    for person, record_id, day in sources:
        if limit := approved.get(record_id, {}).get(day):
            own = limits.setdefault(person, {})
            own[day] = max(limit, own.get(day, 0))
    return limits


def _changed_days(allocation: Allocation, days: DailyLimits) -> set[date]:
    stints = [
        stint for posting in allocation.postings for stint in (posting.credited, posting.reversed)
    ]
    return {days.day_of(stint) for stint in stints if stint}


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
    requests: Mapping[str, str] | None = None
    """Request ids by attendance id, which take precedence over ``request_id``."""
    event_fields: Mapping[str, JsonDict] | None = None
    """Further fields of the events by attendance id, with which a correction pairs them."""


def post_journals(
    entries: Sequence[Entry],
    *,
    context: Context,
    session: ClientSession,
    at: datetime,
    book: RuleBook | None = None,
) -> list[Journal]:
    """Write and return the journals in the open transaction (three round trips).

    Up to two more reads are needed if a volunteer has imported hours. A caller that has
    the rules passes them as ``book``, which saves checking their version again.
    """
    store = context.store
    zone = context.zone
    postings = [
        (entry, posting, _build_posting(entry, posting, at))
        for entry in entries
        for posting in entry.allocation.postings
    ]
    journals = [journal for _, _, written in postings for journal in written]
    if not journals:
        return []
    changes = _sum_by_account(entries, journals)
    people = [entry.volunteer_id for entry in entries]
    accounts = store.accounts.get_many(list(changes), session)
    beside_imports = [
        journal
        for journal in journals
        if _has_imports(accounts.get(journal["lines"][0]["account"], {}))
    ]
    recounted = recount_imports(beside_imports, (), store, session, at, zone).caused
    add_imported(changes, recounted)
    today = at.astimezone(zone).date()
    thresholds = star_thresholds(people, context.settings.stars, today, store, session, book)
    # This also writes new stars into ``changes``, so it must precede the accounts' update.
    stars = _star_events(entries, changes, accounts, thresholds, at)
    # ``batch.block`` links these journals into the ledger's hash chain.
    batch = store.journals.encode([*journals, *recounted], accounts, at)
    update_accounts = partial(store.accounts.add, changes, accounts, batch.block, session)
    with _meanwhile(update_accounts, in_thread=len(journals) >= _LARGE_BATCH):
        events = [_build_event(entry, post, written[-1], zone) for entry, post, written in postings]
        imports = group_import_postings(recounted, entries[0].request_id, is_summarised=True)
        events += [import_event(posting, {}, at) for posting in imports]
        outbox = pack_events(events + stars)
    store.journals.append(batch, outbox, session)
    if removals := [written[-1] for _, _, written in postings if is_removed(written[-1])]:
        store.journals.after_removal([row["attendance_id"] for row in removals], session)
    return journals


def _has_imports(account: Account) -> bool:
    """Return whether an imported row counts, or may count once an attendance is reversed."""
    return bool(account.get("imported_minutes") or account.get("timed_imports"))


@contextmanager
def _meanwhile(write: Callable[[], None], *, in_thread: bool) -> Iterator[None]:
    """Let MongoDB work on ``write`` during the block, which must not use the same session.

    However the block ends, the write has finished by then. Its errors propagate.
    """
    if not in_thread:
        write()
        yield
        return
    with ThreadPoolExecutor(1) as executor:
        pending = executor.submit(write)
        yield
        pending.result()


def _build_posting(entry: Entry, posting: Posting, at: datetime) -> list[Journal]:
    """Build one posting's journals."""
    next_entry = entry.next_entries.get(posting.attendance_id, 0)
    written = journals_for_posting(posting, next_entry, _reason(entry, posting), at)
    if entry.extra_fields:
        return [{**journal, **entry.extra_fields[journal["_id"]]} for journal in written]
    return written


def _build_event(entry: Entry, posting: Posting, last: Journal, zone: tzinfo) -> Event:
    """Build the event that notifies the volunteer, from the posting's last journal."""
    request = (entry.requests or {}).get(posting.attendance_id, entry.request_id)
    if posting.credited and not entry_number(last):  # number 0 is the attendance's first journal
        event = hours_credited_event(last, zone, request)
    else:
        before = posting.reversed.count.minutes if posting.reversed else 0
        event = hours_corrected_event(last, before, _reason(entry, posting), zone, request)
    if entry.event_fields:
        event["data"].update(entry.event_fields.get(posting.attendance_id, {}))
    return event


def _reason(entry: Entry, posting: Posting) -> str:
    return entry.reason if posting.requested and entry.reason else reversal_reason(posting)


def _sum_by_account(
    entries: Sequence[Entry], journals: Sequence[Journal]
) -> defaultdict[str, Change]:
    """Sum journal lines and attendance counts into one change per account."""
    changes: defaultdict[str, Change] = defaultdict(Change)
    for journal in journals:
        for line in journal["lines"]:
            change = changes[line["account"]]
            change.minutes += line["minutes"]
            change.back_minutes += back_minutes_of(journal, line["minutes"])
            change.journals += 1
    for entry in entries:
        # This ``session`` is one shift on one day, and its ``account`` is the organisation's.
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
    book: RuleBook | None = None,
) -> dict[str, Sequence[int]]:
    """Return each volunteer's star thresholds in minutes; empty if stars need an application.

    Queries the database only if star rules have been customised.
    """
    book = book or store.rules.book()
    if not has_custom_star_rules(book):
        return dict.fromkeys(people, defaults)
    replicas = store.replicas.people(people, session)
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
    accounts: Mapping[str, Account],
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
