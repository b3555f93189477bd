"""Credit volunteers with past hours from an approved spreadsheet, or reverse that import.

Each spreadsheet row becomes a journal: one entry in the hours ledger. Journal ids derive from the
import, the volunteer and the row, so a duplicate event changes nothing. If a reversal arrives
before its approval, both the credit and the reversal are written.

An event's data (``decision``) has one volunteer's ``rows`` of one import. The import slows down
while people are using the system.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from functools import partial
from operator import itemgetter
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import find_own_approvals
from services.hours.core.ledger.domain.imported import (
    IMPORT,
    ImportedJournal,
    build_import,
    build_import_reversal,
    find_supplementary_keys,
    import_approvers,
    imported_attendances,
    imported_minutes,
    journals_for_import_moves,
)
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.operations.posting import star_thresholds
from services.hours.core.ledger.store.accounts import Change
from services.hours.core.rules.domain.stars import star_for_minutes
from services.hours.core.time_credits.operations.carried import post_balances
from services.hours.core.time_credits.operations.posting import (
    earning_journals,
    post_time_credits,
    reversal_journals,
)
from shared.context import request_id
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Event, new_event
from shared.contracts.hours_imports import EarlierHoursCredited, EarlierHoursReversed
from shared.ids import id_from, new_id
from shared.storage.outbox import pack_events
from shared.storage.pacing import Pace

_ROWS_PER_TRANSACTION = 500  # check-outs are credited in between
_IDLE_FACTOR = 4  # for transactions while nobody else is working
POSTING_SHARE = 0.2
"""The share of the worker's time that posting may take while other people are working."""


class ImportPosting(NamedTuple):
    """One volunteer's credits, or reversals, from one import. They are published as one event."""

    journals: list[ImportedJournal]
    source: str
    request_id: str


def post_earlier_hours(events: Sequence[Event], pace: Pace, *, context: Context) -> None:
    """Write the ledger entries for approved or reversed imports, atomically for each event."""
    for batch in _split(events, pace):
        with pace.batch(sum(len(event["data"]["rows"]) for event in batch)):
            context.store.transaction(partial(_apply_decisions, batch, context))


def move_imported_hours(
    volunteer_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Transfer imported hours from a duplicate profile to the one it was merged into.

    If the merge was undone, transfer them back. ``volunteer_ids`` lists every profile that may have
    these hours now. Safe to rerun.
    """
    store = context.store
    at = context.clock()
    active = store.imported.unreversed(volunteer_ids, session)
    origins = set(map(origin_of, active))
    people = store.replicas.people(origins, session)
    # For each profile that rows were imported for: those that it is merged into, the kept one last.
    chains = {key: people.get(key, {}).get("merge_chain", ()) for key in origins}
    groups: defaultdict[tuple[str, ...], list[ImportedJournal]] = defaultdict(list)
    own_approvals = find_own_approvals(import_approvers(active), store, session)
    for journal in journals_for_import_moves(active, chains, own_approvals, at):
        key = (journal["kind"], journal["import_id"], origin_of(journal), journal["volunteer_id"])
        groups[key].append(journal)
    if groups:
        postings = [
            ImportPosting(rows, rows[0]["source"], request_id.get()) for rows in groups.values()
        ]
        _write(postings, context, session, at)


def entry_id_of(decision: Mapping[str, Any], row: Mapping[str, Any]) -> str:
    """Return the id prefix that all ledger entries for one spreadsheet row share."""
    return id_from(decision["import_id"], decision["volunteer_id"], row["key"])


def _split(events: Sequence[Event], pace: Pace) -> Iterator[Sequence[Event]]:
    """Group events into batches small enough for one transaction."""
    start = rows = limit = 0
    for end, event in enumerate(events, 1):
        # Choose the size afresh at each batch's first event.
        if end == start + 1:
            limit = _ROWS_PER_TRANSACTION * (1 if pace.is_giving_way() else _IDLE_FACTOR)
        rows += len(event["data"]["rows"])
        if rows >= limit or end == len(events):
            yield events[start:end]
            start = end
            rows = 0


def _apply_decisions(events: Sequence[Event], context: Context, session: ClientSession) -> None:
    """Credit the rows that are not in the ledger yet, and reverse those of reversed imports."""
    at = context.clock()
    postings = []
    # Each row's latest journal. The loop updates it, as a batch may hold both an approval and its
    # reversal.
    last = context.store.imported.last_of(
        (entry_id_of(event["data"], row) for event in events for row in event["data"]["rows"]),
        session,
    )
    for event in events:
        decision = event["data"]
        credited = []
        reversals = []
        # Honorary rows with the day and activity of an ordinary row add minutes but no attendance.
        supplementary_keys = find_supplementary_keys(decision["rows"])
        for row in decision["rows"]:
            entry_id = entry_id_of(decision, row)
            if entry_id not in last:
                last[entry_id] = build_import(entry_id, decision, row, at)
                if row["key"] in supplementary_keys:
                    last[entry_id]["supplementary"] = True
                credited.append(last[entry_id])
            # Only the event of a reversed import has a reason.
            if decision["reason"] is not None and last[entry_id]["kind"] == IMPORT:
                last[entry_id] = build_import_reversal(last[entry_id], decision["reason"], at)
                reversals.append(last[entry_id])
        postings += [
            ImportPosting(journals, decision["source"], event["requestid"])
            for journals in (credited, reversals)
            if journals
        ]
    if postings:
        _write(postings, context, session, at)
    # An import may also bring a balance of time credits from an earlier time bank.
    post_balances(events, context, session, at)


def _write(
    postings: Sequence[ImportPosting], context: Context, session: ClientSession, at: datetime
) -> None:
    """Append the journals with their events, and update balances and star ratings."""
    store = context.store
    journals = [journal for posting in postings for journal in posting.journals]
    changes: defaultdict[str, Change] = defaultdict(Change)
    for journal in journals:
        for line in journal["lines"]:
            change = changes[line["account"]]
            change.minutes += line["minutes"]
            change.imported_minutes += line["minutes"]
            change.attendances += imported_attendances(journal)
            change.journals += 1
    people = list({journal["volunteer_id"] for journal in journals})
    accounts = store.accounts.get_many(list(changes), session)
    thresholds = star_thresholds(people, context.settings.stars, context.today, store, session)
    new_stars: dict[str, int] = {}
    # The thresholds are empty where stars are awarded only on application.
    for person in filter(thresholds.get, people):
        account = accounts.get(volunteer_account(person), {})
        change = changes[volunteer_account(person)]
        announced = account.get("star", 0)
        reached = star_for_minutes(account.get("minutes", 0) + change.minutes, thresholds[person])
        if change.minutes > 0 and reached > announced:
            change.star = new_stars[person] = reached
        elif change.minutes < 0 and reached < announced:
            change.star = reached  # so that it is announced when it is really earned
    events = [_build_event(posting, new_stars, at) for posting in postings]
    batch = store.journals.encode(journals, accounts, at)
    store.accounts.add(changes, accounts, batch.block, session)
    store.journals.append(batch, pack_events(events), session)
    _post_time_credits(journals, context, session, at)


def _post_time_credits(
    journals: Sequence[ImportedJournal], context: Context, session: ClientSession, at: datetime
) -> None:
    """Award or reclaim the time credits that imported hours earn.

    Hours that only move between merged profiles do not earn them a second time.
    """
    # ``earning_id`` names the credit for which time credits are paid. Take the last journal for
    # each: a reversal reclaims them, that credit itself earns them, and a moved credit does
    # neither.
    earning = sorted((row for row in journals if "earning_id" in row), key=itemgetter("_id"))
    last = list({row["earning_id"]: row for row in earning}.items())
    for start in range(0, len(last), _ROWS_PER_TRANSACTION):
        batch = last[start : start + _ROWS_PER_TRANSACTION]
        reasons = {key: row["reason"] for key, row in batch if row["kind"] != IMPORT}
        amounts = [(row, imported_minutes(row)) for key, row in batch if key == row["_id"]]
        changes = reversal_journals(reasons, context, at, session)
        changes += earning_journals(amounts, context, at, session)
        post_time_credits(changes, store=context.store, session=session, at=at)


def _build_event(posting: ImportPosting, new_stars: Mapping[str, int], at: datetime) -> Event:
    """Build the event that announces the hours credited or reversed, and any new star rating."""
    first = posting.journals[0]
    person = first["volunteer_id"]
    data: dict[str, object] = {
        "import_id": first["import_id"],
        "volunteer_id": person,
        "organisation_id": first["organisation_id"],
        "organisation_path": first["organisation_path"],
        "source": posting.source,
        "minutes": abs(sum(map(imported_minutes, posting.journals))),
        "entries": [_build_entry(journal) for journal in posting.journals],
    }
    # Only a profile merge sets this. It lists the profiles whose certificates stay valid.
    if "merged_ids" in first:
        data["merged_ids"] = first["merged_ids"]
    if first["kind"] == IMPORT:
        contract = CONTRACTS[EarlierHoursCredited.type]
        data["star"] = new_stars.get(person)
    else:
        contract = CONTRACTS[EarlierHoursReversed.type]
        data["reason"] = first["reason"]
    return new_event(
        contract, person, data, event_id=new_id(), at=at, request_id=posting.request_id
    )


def _build_entry(journal: ImportedJournal) -> dict[str, object]:
    entry: dict[str, object] = {
        "journal_id": journal["_id"],
        "date": journal["date"],
        "title": journal["title"],
        # The minutes that the row counts from now on, which are 0 after a reversal.
        "minutes": max(0, imported_minutes(journal)),
    }
    if journal.get("supplementary"):
        entry["supplementary"] = True
    return entry
