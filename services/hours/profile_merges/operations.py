"""Move hours, time credits and records from a duplicate volunteer profile to the one that is kept.

Undoing the merge moves them back. The *origin* is the duplicate. The *holder* is the profile that
should have its data now: the kept one, or after an undo the duplicate again. Each step reads the
stored state and is safe to rerun.

If A is merged into B and B into C, A's *chain* is [B, C] and its holder is C. After an undo the
chain is empty. A *witness* is a member of staff who recorded an attendance. If a merge shows that
she is its volunteer, the credit is *withheld*: reversed, and given to no profile.

``merge.holders``, in the plural, lists every profile that may still have some of the origin's data,
including the origin. A *journal* is a ledger entry, and a *claim* is an attendance's time. *Time
credits* are a currency that hours earn, kept in *wallets*.
"""

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Mapping
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.earlier_hours.operations import move_imported_hours
from services.hours.held_hours.operations import find_requiring_hosts
from services.hours.ledger.domain import merges
from services.hours.ledger.domain.daily_limits import DailyLimits
from services.hours.ledger.domain.journal_types import Journal
from services.hours.ledger.domain.journals import claim_from_journal, unreversed_claims
from services.hours.ledger.domain.time_claims import TimeClaim, group_claims
from services.hours.ledger.domain.witnesses import is_own_witness, witness_ids
from services.hours.ledger.operations.posting import Changes, Entry, allocate_all, post_journals
from services.hours.time_credits.domain.journals import (
    MERGE,
    build_time_credit_journal,
    volunteer_wallet,
)
from services.hours.time_credits.operations import follow_merged_balances, post_time_credits
from shared.context import request_id
from shared.ids import new_id
from shared.language.stored_texts import MERGED, UNMERGED
from shared.people.profiles import merged_profile_ids
from shared.replicas.identity_rule import hold_reason
from shared.replicas.merges import Merge

BATCH_SIZE = 200

Moves = Iterable[tuple[Journal, str | None]]
"""Each attendance's last journal with the id of its new holder, or None to withhold the credit."""


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> None:
    """Move the data of any merges, or undone merges, that involve these profiles."""
    for merge in context.store.merges.involving(volunteer_ids):
        _follow(merge, context)


def move_leftovers(*, context: Context) -> int:
    """Move what duplicates still have: late records, and balances that were frozen.

    Return the number of such profiles.
    """
    store = context.store
    if not (merged := store.merges.merged_ids()):
        return 0
    wallets = store.wallets.get_many(map(volunteer_wallet, merged))
    funded = {key for key in merged if wallets.get(volunteer_wallet(key), {}).get("minutes")}
    leftovers = funded | store.merges.with_rows(merged)
    follow_merges(leftovers, context=context)
    return len(leftovers)


def _follow(merge: Merge, context: Context) -> None:
    """Move one duplicate's attendance hours, imported hours, wallet balance and other records."""
    store = context.store
    place_credits({merge.origin, *_list_witnessed_origins(merge, context)}, context=context)
    store.transaction(partial(_move_imported, merge.origin, context))
    store.transaction(partial(_move_wallet, merge.origin, context))
    store.merges.move_rows(merge)


def _list_witnessed_origins(merge: Merge, context: Context) -> set[str]:
    """Return those of the holders' profiles whose hours the duplicate recorded or approved."""
    holders = context.store.copies.people(merge.holders).values()
    profile_ids = {key for person in holders for key in merged_profile_ids(person)}
    journals = context.store.journals.list_witnessed_by(merge.origin, profile_ids)
    return set(map(merges.origin_of, journals))


def place_credits(origins: Iterable[str], *, context: Context) -> None:
    """Give the credits that these profiles earned to their holders, or withhold them."""
    for origin in sorted(origins):
        while context.store.transaction(partial(_move_credits, origin, context)):
            pass


def _move_credits(origin: str, context: Context, session: ClientSession) -> bool:
    """Move one batch of attendance hours, reapplying overlap rules and daily limits.

    Return whether any moved.
    """
    store = context.store
    merge = store.merges.lock(origin, session)
    journals = store.journals.list_for_volunteers(merge.holders, session)
    origins = set(map(merges.origin_of, journals))
    witnesses = {key for journal in journals for key in witness_ids(journal)}
    people = store.copies.people({merge.holder, *origins, *witnesses}, session)
    if merge.holder not in people:  # the holder's own event resumes the merge
        return False
    kept = people[merge.holder]
    hosts_requiring_id: Container[str] = ()
    if not kept.get("identified", True):
        hosts_requiring_id = find_requiring_hosts(journals, context)

    def is_held(last: Journal) -> bool:
        """Check whether the credit must wait for the holder's confirmation or ID number."""
        # Switching the ID rule on takes back no credit that a listed person already has.
        has_credit = last["kind"] == "credit" and last["volunteer_id"] == merge.holder
        is_id_required = last["organisation_id"] in hosts_requiring_id and not has_credit
        return hold_reason(kept, is_id_required=is_id_required) is not None

    moves = merges.plan_moves(journals, origin, merge.chain, is_held=is_held, people=people)
    moves = moves[:BATCH_SIZE]
    if not moves:
        return False

    _hold_withheld(moves, people, is_held, context, session)
    changes = _build_changes(moves)
    credited = group_claims(unreversed_claims(journals))
    days = DailyLimits(store.rules.book(), context.zone)
    allocations = allocate_all(changes, credited, days, store=store, session=session)

    last = merges.last_journals(journals)
    # Mark the new journals as a merge's, so that certificates, public notices and time credits do
    # not take the move for a correction.
    fields = merges.merge_fields(
        [posting for allocation in allocations.values() for posting in allocation.postings],
        last,
        {key: [key, *people.get(key, {}).get("merge_chain", ())] for key in origins},
    )
    next_entries = {key: merges.next_credit_entry(journal) for key, journal in last.items()}
    # The kept profile, which has no chain, loses what her duplicate recorded for her.
    is_merging = merge.chain or any(is_own_witness(journal, people) for journal, _ in moves)
    reason = MERGED if is_merging else UNMERGED
    entries = [
        Entry(person, allocation, next_entries, request_id.get(), reason, fields)
        for person, allocation in allocations.items()
    ]
    post_journals(entries, context=context, session=session, at=context.clock())
    return True


def _hold_withheld(
    moves: Moves,
    people: Mapping[str, Mapping[str, Any]],
    is_held: Callable[[Journal], bool],
    context: Context,
    session: ClientSession,
) -> None:
    """Return attendances that get no holder to the held hours, to be credited again later."""
    held_hours = context.store.unidentified
    for journal, holder in moves:
        if holder:
            continue
        is_back_entry = "evidence" in journal
        if not is_back_entry and is_own_witness(journal, people):
            held_hours.hold_again(merges.attendance_data(journal), session, is_own_witness=True)
        elif is_held(journal):
            held_hours.hold_again(merges.attendance_data(journal), session)


def _build_changes(moves: Moves) -> Changes:
    """Remove each claim from the profile that has its credit, and add it to its new holder."""
    changes: defaultdict[str, dict[str, TimeClaim | None]] = defaultdict(dict)
    for journal, holder in moves:
        key = journal["attendance_id"]
        if journal["kind"] == "credit":
            changes[journal["volunteer_id"]][key] = None
        if holder:
            changes[holder][key] = merges.reassign(claim_from_journal(journal), holder)
    return changes


def _move_imported(origin: str, context: Context, session: ClientSession) -> None:
    holders = context.store.merges.lock(origin, session).holders
    move_imported_hours(holders, context, session)
    follow_merged_balances(holders, context, session)


def _move_wallet(origin: str, context: Context, session: ClientSession) -> None:
    """Transfer the duplicate's time credits. A frozen wallet waits until it is unfrozen.

    A line names its wallet in ``purse``, and a merge's journal names in ``refers`` the wallet whose
    balance it moved. Say that A's 60 minutes went to B. A rerun takes back 60 and transfers 60, so
    it posts nothing. After an undo it only takes them back.
    """
    store = context.store
    at = context.clock()
    merge = store.merges.lock(origin, session)
    name = volunteer_wallet(origin)
    target = volunteer_wallet(merge.holder)
    wallet = store.wallets.find(name, session)
    own_minutes = wallet["minutes"]
    lines: defaultdict[str, int] = defaultdict(int)
    # Work out the duplicate's balance as if nothing had been merged, and take back its earlier
    # transfers. Then transfer that balance again, so a rerun adds up to no change.
    for journal in store.time_credit_journals.merges_of(
        map(volunteer_wallet, merge.holders), session
    ):
        for line in journal["lines"]:
            if line["purse"] == name:
                own_minutes -= line["minutes"]
            if journal["refers"] == name:
                lines[line["purse"]] -= line["minutes"]
    is_carried = bool(merge.chain) and not wallet.get("frozen")
    if is_carried:
        lines[name] -= own_minutes
        lines[target] += own_minutes
    # Later changes to the duplicate's wallet, such as a refund, are passed on to this target.
    store.wallets.forward(name, target if is_carried else None, session)
    if any(lines.values()):
        journal = build_time_credit_journal(f"{MERGE}:{new_id()}", MERGE, lines, at=at, refers=name)
        post_time_credits([journal], store=store, session=session, at=at)
