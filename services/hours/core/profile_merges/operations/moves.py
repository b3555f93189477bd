"""Move hours, time credits and records from a duplicate volunteer profile to the one that is kept.

Undoing the merge moves them back. Each step reads the stored state and is safe to rerun.

If A is merged into B and B into C, the origin A has the chain [B, C] and the holder C. After an
undo the chain is empty. If a merge shows that only she vouches for some minutes, they are withheld
until a colleague confirms them. That rule (ledger/domain/witnesses.py) can take hours from
the kept profile as well as from the duplicate.

``merge.holders``, in the plural, lists every profile that may still have some of the origin's data,
including the origin.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.earlier_hours.operations import move_imported_hours
from services.hours.core.extra_hours.operations import find_outdated_limits, review_approved_limits
from services.hours.core.ledger.domain import merges
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.imported import IMPORTED_KINDS
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import stint_from_journal, unreversed_stints
from services.hours.core.ledger.domain.stints import Stint, group_stints, rebuild_stint
from services.hours.core.ledger.domain.witnesses import (
    People,
    check_attendance,
)
from services.hours.core.ledger.operations.posting import (
    Changes,
    Entry,
    allocate_all,
    post_journals,
)
from services.hours.core.profile_merges.operations.assignments import plan_moves
from services.hours.core.profile_merges.operations.own_approvals import (
    update_findings,
    update_import_findings,
)
from services.hours.core.time_credits.domain.journals import (
    MERGE,
    build_time_credit_journal,
    volunteer_wallet,
)
from services.hours.core.time_credits.operations.carried import follow_merged_balances
from services.hours.core.time_credits.operations.posting import post_time_credits
from shared.context import request_id
from shared.ids import new_id
from shared.language.stored_texts import MERGED, RELEASED, UNMERGED
from shared.people.profiles import merged_profile_ids
from shared.replicas.merges import Merge

BATCH_SIZE = 200
_MERGES_CHECKED_PER_RUN = 500

Moves = Iterable[merges.Assignment]


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> None:
    """Move the data of any merges, or undone merges, that involve these profiles.

    It reads all their journals. After ordinary work, call ``follow_new_journals`` instead.
    """
    if followed := context.store.merges.involving(volunteer_ids):
        _follow(followed, _assign_hours, context)
        origins = [merge.origin for merge in followed]
        context.store.replicas.set_merges_checked(origins, is_checked=True)


def follow_imports(volunteer_ids: Iterable[str], *, context: Context) -> None:
    """Apply these profiles' merges to their imported hours and balances, which have changed."""
    _follow(context.store.merges.involving(volunteer_ids), _assign_imported, context)


def _follow(
    followed: Sequence[Merge], assign: Callable[[Sequence[str], Context], None], context: Context
) -> None:
    """Assign the hours of the merges' profiles, then move their time credits and records."""
    # Several duplicates of one woman connect the same profiles, which are placed once.
    for profile_ids in sorted({_list_connected_ids(merge, context) for merge in followed}):
        assign(profile_ids, context)
    for merge in followed:
        context.store.transaction(partial(_move_wallet, merge.origin, context))
        context.store.merges.move_rows(merge)


def follow_new_journals(journals: Iterable[Journal], *, context: Context) -> None:
    """Follow a merge again only if one of these journals, or their summaries, goes against it.

    A credit may be late for a duplicate, or be one that only she vouches for. Each is judged as it
    was written, so a rerun finishes an interrupted move.
    """
    store = context.store
    written = [journal for journal in journals if "merged_ids" not in journal]
    involved = store.merges.involving(set(map(merges.origin_of, written)))
    if not involved:
        return
    holder_ids = {key: key for merge in involved for key in merge.holders}
    holder_ids |= {merge.origin: merge.holder for merge in involved}
    concerned = [journal for journal in written if merges.origin_of(journal) in holder_ids]
    credit_ids = [journal["_id"] for journal in concerned if journal["kind"] == "credit"]
    profile_ids = sorted(_add_merged_ids(holder_ids, context))

    def find_origins(session: ClientSession) -> set[str]:
        credits_ = store.journals.list_by_ids(credit_ids, session)
        moves = plan_moves(credits_, holder_ids, context, session).moves
        misplaced = {merges.origin_of(move.last) for move in moves}
        return misplaced | find_outdated_limits(profile_ids, context, session)

    follow_merges(store.transaction(find_origins), context=context)
    imported = (journal for journal in concerned if journal["kind"] in IMPORTED_KINDS)
    follow_imports(set(map(merges.origin_of, imported)), context=context)


def move_leftovers(*, context: Context) -> int:
    """Move what duplicates still have: late records, and balances that were frozen.

    Also follow each unchecked merge once more, which may have missed some of her own hours.
    Return the number of such profiles.
    """
    store = context.store
    if not (merged := store.merges.merged_ids()):
        return 0
    wallets = store.wallets.get_many(map(volunteer_wallet, merged))
    funded = {key for key in merged if wallets.get(volunteer_wallet(key), {}).get("minutes")}
    leftovers = funded | store.merges.with_rows(merged)
    leftovers.update(store.replicas.list_unchecked_merges(_MERGES_CHECKED_PER_RUN))
    follow_merges(leftovers, context=context)
    return len(leftovers)


def _list_connected_ids(merge: Merge, context: Context) -> tuple[str, ...]:
    """Return the profiles whose hours a merge or its undo may change, and any that may have them.

    If A and B are both merged into C, then A's merge can show that she approved B's hours.
    """
    ids = _add_merged_ids(merge.holders, context)
    for person in context.store.replicas.people(ids).values():
        ids.update(person.get("merge_targets", ()))
    return tuple(sorted(ids))


def _add_merged_ids(profile_ids: Collection[str], context: Context) -> set[str]:
    """Return these profiles, and all that are merged with one of them now."""
    people = context.store.replicas.people(profile_ids).values()
    return set(profile_ids).union(*map(merged_profile_ids, people))


def _assign_hours(profile_ids: Sequence[str], context: Context) -> None:
    """Give every kind of hours to its holder, or hold it where a colleague will see it."""
    assign_credits(profile_ids, context=context)
    for step in (_move_imported, review_approved_limits, update_findings):
        context.store.transaction(partial(step, profile_ids, context))


def _assign_imported(profile_ids: Sequence[str], context: Context) -> None:
    for step in (_move_imported, update_import_findings):
        context.store.transaction(partial(step, profile_ids, context))


def assign_credits(origins: Iterable[str], *, context: Context) -> None:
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
    lasts = [last for last in merges.list_movable(journals) if merges.origin_of(last) == origin]
    plan = plan_moves(lasts, {origin: merge.holder}, context, session)
    moves = plan.moves[:BATCH_SIZE]
    if not moves:
        return False

    origins = set(map(merges.origin_of, journals))
    people = {**plan.people, **store.replicas.people(origins - plan.people.keys(), session)}
    _hold_withheld(moves, people, context, session)
    days = DailyLimits(store.rules.book(), context.zone)
    changes = _build_changes(moves, days)
    credited = group_stints(unreversed_stints(journals))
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
    # The kept profile, which has no chain, loses what her duplicate recorded or approved for her.
    is_own_withheld = plan.has_own_approval or any(
        check_attendance(move.last, people) for move in moves
    )
    if all(map(_is_release, moves)):
        reason = RELEASED
    elif merge.chain or is_own_withheld:
        reason = MERGED
    else:
        reason = UNMERGED
    entries = [
        Entry(person, allocation, next_entries, request_id.get(), reason, fields)
        for person, allocation in allocations.items()
    ]
    post_journals(entries, context=context, session=session, at=context.clock())
    return True


def _is_release(move: merges.Assignment) -> bool:
    return merges.is_withheld(move.last) or ("vouched" in move.last and move.vouched is None)


def _hold_withheld(moves: Moves, people: People, context: Context, session: ClientSession) -> None:
    """Return the attendances that are not credited in full to the held hours."""
    for journal, holder_id, vouched in moves:
        # A back-entry gets a finding instead, in ``update_findings``.
        if (holder_id is None or vouched) and "evidence" not in journal:
            context.store.held_attendances.hold_again(
                merges.attendance_data(journal),
                session,
                is_own_witness=check_attendance(journal, people) is not None,
                vouched=vouched,
            )


def _build_changes(moves: Moves, days: DailyLimits) -> Changes:
    """Remove each stint from the profile that has its credit, and add it to its new holder."""
    changes: defaultdict[str, dict[str, Stint | None]] = defaultdict(dict)
    for journal, holder_id, vouched in moves:
        key = journal["attendance_id"]
        if journal["kind"] == "credit":
            changes[journal["volunteer_id"]][key] = None
        if holder_id is None:
            continue
        stint = merges.reassign(stint_from_journal(journal), holder_id)
        if vouched != journal.get("vouched"):
            stint.record.pop("vouched", None)
            if vouched:
                stint.record["vouched"] = vouched
            stint = rebuild_stint(stint, days.source, days.zone)
        changes[holder_id][key] = stint
    return changes


def _move_imported(profile_ids: Sequence[str], context: Context, session: ClientSession) -> None:
    context.store.replicas.lock_people(profile_ids, session)
    move_imported_hours(profile_ids, context, session)
    follow_merged_balances(profile_ids, context, session)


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
