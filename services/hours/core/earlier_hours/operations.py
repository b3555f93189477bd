"""Credit volunteers with past hours from an approved spreadsheet, or reverse that import.

Each spreadsheet row becomes a journal: one entry in the hours ledger. Journal ids derive from the
import, the volunteer and the row, so a duplicate event changes nothing. If a reversal arrives
before its approval, both the credit and the reversal are written.

An event's data (``decision``) has one volunteer's ``rows`` of one import. The import slows down
while people are using the system.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from operator import itemgetter
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import find_own_approvals
from services.hours.core.ledger.domain.account_types import Account
from services.hours.core.ledger.domain.imported import (
    IMPORT,
    Answer,
    ImportedJournal,
    build_import,
    build_import_reversal,
    build_successor,
    entry_id_of_journal,
    find_supplementary_keys,
    held_minutes,
    import_approvers,
    imported_minutes,
    journals_for_import_moves,
    with_answers,
)
from services.hours.core.ledger.domain.imported_days import build_answers, day_of_row, group_by_day
from services.hours.core.ledger.domain.imported_overlaps import build_recount, list_counting
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.operations.events import (
    ImportPosting,
    group_import_postings,
    import_event,
)
from services.hours.core.ledger.operations.imported_overlaps import (
    keep_certificates,
    recount_imports,
)
from services.hours.core.ledger.operations.posting import star_thresholds
from services.hours.core.ledger.store.accounts import Change, add_imported
from services.hours.core.rules.domain.stars import star_for_minutes
from services.hours.core.time_credits.operations.carried import post_balances
from services.hours.core.time_credits.operations.posting import (
    earning_journals,
    post_time_credits,
    reversal_journals,
)
from shared.context import request_id
from shared.contracts.envelope import Event
from shared.hour_counting import imported_entry_id, is_full_date
from shared.language.stored_texts import OVERLAP_REASON
from shared.storage.outbox import pack_events
from shared.storage.pacing import Pace

_ROWS_PER_TRANSACTION = 500  # check-outs are credited in between
_IDLE_FACTOR = 4  # for transactions while nobody else is working
POSTING_SHARE = 0.2
"""The share of the worker's time that posting may take while other people are working."""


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
    at = context.clock()
    moves = _plan_moves(
        context.store.imported.unreversed(volunteer_ids, session), context, session, at
    )
    if postings := group_import_postings(moves, request_id.get()):
        _write(postings, context, session, at)


def plan_reversal(
    rows: Sequence[ImportedJournal], context: Context, session: ClientSession
) -> list[ImportedJournal]:
    """Return the unwritten reversals of these credits, and the repeats that count instead.

    A repeat is an equal row of a merged profile, which has counted 0 minutes so far.
    """
    at = context.clock()
    ids = {row["_id"] for row in rows}
    active = context.store.imported.unreversed({row["volunteer_id"] for row in rows}, session)
    staying = [row for row in active if row["_id"] not in ids]
    reversals = [build_import_reversal(row, "", at) for row in rows]
    return [*reversals, *_plan_moves(staying, context, session, at)]


def _plan_moves(
    active: Sequence[ImportedJournal], context: Context, session: ClientSession, at: datetime
) -> Iterator[ImportedJournal]:
    store = context.store
    origins = set(map(origin_of, active))
    people = store.replicas.people(origins, session)
    # For each profile that rows were imported for: those that it is merged into, the kept one last.
    chains = {key: people.get(key, {}).get("merge_chain", ()) for key in origins}
    own_approvals = find_own_approvals(import_approvers(active), store, session)
    return journals_for_import_moves(active, chains, own_approvals, at)


def answer_doubtful_rows(
    shift_ids: Mapping[str, Sequence[str]],
    context: Context,
    session: ClientSession,
    *,
    is_same: bool,
) -> None:
    """Record whether untimed rows repeat the service in these shifts, given by entry id.

    This ends the hold for those shifts, or replaces the earlier answer about them.
    """
    at = context.clock()
    last = context.store.imported.last_of(shift_ids, session)
    rows = [row for row in last.values() if row["kind"] == IMPORT]
    recorded = group_by_day(list_attendances_beside(rows, context, session), context.zone)
    journals = []
    for row in rows:
        own_ids = shift_ids[entry_id_of_journal(row)]
        replaced = [answer for answer in row.get("answers", ()) if answer["shift_id"] in own_ids]
        answers = build_answers(
            own_ids,
            recorded.get(day_of_row(row), ()),
            is_same=is_same,
            is_from_upload=any(answer["is_from_upload"] for answer in replaced),
        )
        if "overlap" in row:
            reversal, successor = build_recount(row, 0, at)  # writing deducts what remains
        else:
            reversal = build_import_reversal(row, OVERLAP_REASON, at)
            successor = build_successor(row, reversal)
        pair = [reversal, with_answers(successor, answers)]
        # She loses minutes only if they counted twice, by an earlier answer or in release 0.8.
        may_lose = is_same and (replaced or not held_minutes(row))
        journals += pair if may_lose else keep_certificates(pair)
    if journals:
        _write(group_import_postings(journals, request_id.get()), context, session, at)


def list_attendances_beside(
    rows: Sequence[ImportedJournal], context: Context, session: ClientSession | None = None
) -> list[Journal]:
    """Return the credits of the rows' volunteers from the first row's day to the last one's."""
    days = [row["date"] for row in rows if row["date"] and is_full_date(row["date"])]
    if not days:
        return []
    first, last = (
        datetime.fromisoformat(day).replace(tzinfo=context.zone) for day in (min(days), max(days))
    )
    last += timedelta(days=1)
    people = {row["volunteer_id"] for row in rows}
    return list_counting(context.store.journals.list_between(people, first, last, session))


def entry_id_of(decision: Mapping[str, Any], row: Mapping[str, Any]) -> str:
    return imported_entry_id(decision["import_id"], decision["volunteer_id"], row["key"])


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
        answers = _read_answers(decision["rows"], context, session)
        for row in decision["rows"]:
            entry_id = entry_id_of(decision, row)
            if entry_id not in last:
                last[entry_id] = build_import(entry_id, decision, row, at, context.zone)
                if row["key"] in answers:
                    last[entry_id] = with_answers(last[entry_id], answers[row["key"]])
                if row["key"] in supplementary_keys:
                    last[entry_id]["supplementary"] = True
                credited.append(last[entry_id])
            # Only the event of a reversed import has a reason.
            if decision["reason"] is not None and last[entry_id]["kind"] == IMPORT:
                last[entry_id] = build_import_reversal(last[entry_id], decision["reason"], at)
                reversals.append(last[entry_id])
        postings += [*_build_postings(credited, event), *_build_postings(reversals, event)]
    if postings:
        _write(postings, context, session, at)
    # An import may also bring a balance of time credits from an earlier time bank.
    post_balances(events, context, session, at)


def _build_postings(journals: Sequence[ImportedJournal], event: Event) -> Iterator[ImportPosting]:
    """Set apart the rows that only pass from one import to another, of which she is not told."""
    passed_keys = set(event["data"].get("passed_keys", ()))
    for is_passed in (False, True):
        if rows := [row for row in journals if (row["key"] in passed_keys) == is_passed]:
            yield ImportPosting(rows, event["data"]["source"], event["requestid"], is_passed)


def _read_answers(
    rows: Sequence[Mapping[str, Any]], context: Context, session: ClientSession
) -> dict[str, list[Answer]]:
    """Return the answers that the upload was given, by the key of their row."""
    answered = [row for row in rows if row.get("attendance_ids")]
    if not answered:
        return {}
    ids = {key for row in answered for key in row["attendance_ids"]}
    # A correction may have replaced an attendance since the upload, so take its last credit.
    journals = sorted(context.store.journals.chains(ids, session), key=itemgetter("_id"))
    credits_ = {item["attendance_id"]: item for item in journals if item["kind"] == "credit"}
    answers = {}
    for row in answered:
        compared = [credits_[key] for key in row["attendance_ids"] if key in credits_]
        shift_ids = (credit["shift_id"] for credit in compared)
        is_same = not row["is_other_service"]
        answers[row["key"]] = build_answers(
            shift_ids, compared, is_same=is_same, is_from_upload=True
        )
    return answers


def _write(
    postings: Sequence[ImportPosting], context: Context, session: ClientSession, at: datetime
) -> None:
    """Append the journals with their events, and update balances and star ratings."""
    store = context.store
    lines = (line for item in postings for journal in item.journals for line in journal["lines"])
    accounts = store.accounts.get_many(list({line["account"] for line in lines}), session)
    postings = _deduct_overlaps(postings, accounts, context, session, at)
    journals = [journal for posting in postings for journal in posting.journals]
    changes: defaultdict[str, Change] = defaultdict(Change)
    add_imported(changes, journals)
    people = list({journal["volunteer_id"] for journal in journals})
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
    events = [import_event(posting, new_stars, at) for posting in postings]
    batch = store.journals.encode(journals, accounts, at)
    store.accounts.add(changes, accounts, batch.block, session)
    store.journals.append(batch, pack_events(events), session)
    _post_time_credits(journals, context, session, at)


def _deduct_overlaps(
    postings: Sequence[ImportPosting],
    accounts: Mapping[str, Account],
    context: Context,
    session: ClientSession,
    at: datetime,
) -> list[ImportPosting]:
    """Return the postings less their overlaps, and those for the other rows that they affect."""
    journals = [journal for posting in postings for journal in posting.journals]
    # Reversals free no minutes for somebody who never had a row with times or an overlap.
    people = {
        journal["volunteer_id"]
        for journal in journals
        if journal["kind"] == IMPORT
        or accounts.get(journal["lines"][0]["account"], {}).get("timed_imports")
    }
    compared = [journal for journal in journals if journal["volunteer_id"] in people]
    recount = recount_imports((), compared, context.store, session, at, context.zone)
    posted = {journal["_id"]: journal for journal in recount.posted}
    return [
        *(
            item._replace(journals=[posted.get(row["_id"], row) for row in item.journals])
            for item in postings
        ),
        *group_import_postings(recount.caused, postings[0].request_id, is_summarised=True),
    ]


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


def settle_recounted_earnings(
    journal_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Make time credits follow these journals of recounted rows that earn them. Safe in any order.

    The posting of an attendance recounts such rows, but leaves their time credits to this.
    """
    store = context.store
    at = context.clock()
    journals = store.imported.find_many(journal_ids, session)
    last = store.imported.last_of(set(map(entry_id_of_journal, journals)), session)
    standing = {row["earning_id"] for row in last.values() if row["kind"] == IMPORT}
    reasons = {
        row["earning_id"]: row["reason"]
        for row in journals
        if row["kind"] != IMPORT and row["earning_id"] not in standing
    }
    amounts = [(row, imported_minutes(row)) for row in journals if row["_id"] in standing]
    post_time_credits(
        reversal_journals(reasons, context, at, session), store=store, session=session, at=at
    )
    earnings = earning_journals(amounts, context, at, session)
    post_time_credits(earnings, store=store, session=session, at=at)
