"""Move sign-ups between merged profiles in one transaction, with bulk reads and writes.

Parts move from the *source* sign-up to the *target*, the holder's sign-up for the same shift, which
may not exist yet. Both are then rebuilt from their parts, and a source without any is deleted.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from functools import cache, partial
from itertools import zip_longest
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.profile_changes import domain as profile_changes_domain
from services.activities.core.profile_changes.domain import Parts
from services.activities.core.profile_changes.operations.announcements import announce_status
from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import (
    originals,
    payloads,
    questions,
    rules,
    terminations,
)
from services.activities.core.sign_ups.domain.arrivals import has_uncounted
from services.activities.core.sign_ups.domain.intervals import (
    close_interval_early,
    with_closed_interval,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next, return_to_waitlist
from services.activities.core.sign_ups.operations.withdrawal import list_party
from services.activities.core.sign_ups.store.changes import Change, blank_sign_up
from shared.ids import id_from
from shared.language.stored_texts import MERGED
from shared.replicas.merges import Merge

_LockMerge = Callable[[str], Merge]
"""Return an origin's merge, which stays current until the transaction commits."""


class Move(NamedTuple):
    """A sign-up in which the part of the profile ``origin`` is not with its holder."""

    sign_up_id: str
    shift_id: str
    origin: str
    end: datetime


class _Transfer(NamedTuple):
    """The two sign-ups of a move, as they were read and as they will be."""

    source: SignUp
    target: SignUp | None
    remaining: SignUp | None  # replaces the source
    moved: SignUp  # replaces the target
    merges: list[Merge]  # of the parts that move
    parts: Parts  # of ``moved``
    activity: Activity

    @property
    def before(self) -> list[SignUp]:
        return [self.source, self.target] if self.target else [self.source]

    @property
    def after(self) -> list[SignUp]:
        return [self.remaining, self.moved] if self.remaining else [self.moved]


def move_sign_ups(moves: Sequence[Move], context: Context, session: ClientSession) -> None:
    """Move each origin's part to its holder, then announce each resulting status once."""
    store = context.store
    transaction = TransactionContext(store, context.settings, context.clock(), session)
    lock_merge = cache(partial(_lock_merge, transaction=transaction))
    statuses = {
        row["_id"]: row["status"]
        for independent in _split_into_rounds(moves)
        for row in _move_round(independent, lock_merge, transaction)
    }
    for key, status in statuses.items():
        row = store.sign_ups.get(key, session)
        if row and row["status"] == status:  # a promotion has its own message
            activity = store.activities.require(row["activity_id"], session)
            announce_status(row, activity, transaction, profiles_changed=True)


def _lock_merge(origin: str, transaction: TransactionContext) -> Merge:
    merges = transaction.store.merges
    return merges.align(merges.lock(origin, transaction.session), transaction.session)


def _split_into_rounds(moves: Iterable[Move]) -> Iterator[list[Move]]:
    """Yield at most one move of each shift at a time, as the next must read what it has written."""
    by_shift: defaultdict[str, list[Move]] = defaultdict(list)
    for move in moves:
        by_shift[move.shift_id].append(move)
    for candidates in zip_longest(*by_shift.values()):
        yield [move for move in candidates if move]


def _move_round(
    moves: Sequence[Move], lock_merge: _LockMerge, transaction: TransactionContext
) -> list[SignUp]:
    """Make moves that are all at different shifts, and return the sign-ups to announce."""
    store = transaction.store
    session = transaction.session
    holder_ids = {move: lock_merge(move.origin).holder for move in moves}
    target_ids = {move: id_from(move.shift_id, holder_ids[move]) for move in moves}
    source_ids = [move.sign_up_id for move in moves]
    rows = store.sign_ups.get_many([*source_ids, *target_ids.values()], session)
    people = store.people.get_many({*holder_ids.values(), *_list_owners(rows.values())}, session)
    activities = store.activities.get_many({row["activity_id"] for row in rows.values()}, session)
    transfers = []
    for move in moves:
        source = rows.get(move.sign_up_id)
        # If the holder is not replicated yet, its own event resumes the merge.
        if not source or holder_ids[move] not in people:
            continue
        target = rows.get(target_ids[move])
        activity = activities[source["activity_id"]]
        if transfer := _plan(move, source, target, activity, people, lock_merge, transaction):
            transfers.append(transfer)
    if not transfers:
        return []

    _save(transfers, people, transaction)
    restored_children = _move_children(transfers, transaction)
    changed_activities = {transfer.activity["_id"]: transfer.activity for transfer in transfers}
    store.sign_up_sync.recount([*changed_activities.values()], session)
    return [
        row
        for transfer in transfers
        for row in _review_places(transfer, restored_children[transfer.source["_id"]], transaction)
    ]


def _list_owners(rows: Iterable[SignUp]) -> list[str]:
    return [row["volunteer_id"] for row in rows]


def _plan(
    move: Move,
    source: SignUp,
    target: SignUp | None,
    activity: Activity,
    people: Mapping[str, VolunteerReplica],
    lock_merge: _LockMerge,
    transaction: TransactionContext,
) -> _Transfer | None:
    """Work out the two sign-ups after a move. Return None if the part has moved, or must stay."""
    holder = lock_merge(move.origin).holder
    staying = profile_changes_domain.split(source)
    if source["volunteer_id"] == holder or move.origin not in staying:
        return None
    # Parts that go to the same profile go together, so that nobody is told of a state in between.
    merges = [merge for merge in map(lock_merge, sorted(staying)) if merge.holder == holder]
    parts = profile_changes_domain.split(target) if target else {}
    for merge in merges:
        part = staying.pop(merge.origin)
        part = profile_changes_domain.leave_behind(part, _profile_ids(merge), transaction.now)
        part = _check_out_if_both_in(part, target, transaction.now)
        if merge.origin in parts:  # a late back-entry made a second row for the origin
            part = profile_changes_domain.join(parts[merge.origin], part)
        parts[merge.origin] = part
    # One sign-up cannot hold attendance of two types, such as service and training, so both stay.
    if not profile_changes_domain.can_combine(parts):
        return None
    remaining = None
    if staying:
        remaining = _rebuild(staying, people[source["volunteer_id"]], activity, transaction)
    moved = _rebuild(parts, people[holder], activity, transaction)
    return _Transfer(source, target, remaining, moved, merges, parts, activity)


def _check_out_if_both_in(part: SignUp, target: SignUp | None, now: datetime) -> SignUp:
    """Close the part's check-in if the target is checked in too: a sign-up can have only one."""
    if target and target["open"] and (interval := close_interval_early(part, now, MERGED)):
        return with_closed_interval(part, interval)
    return part


def _profile_ids(merge: Merge) -> tuple[str, ...]:
    return merge.origin, *merge.chain


def _rebuild(
    parts: Parts, person: VolunteerReplica, activity: Activity, transaction: TransactionContext
) -> SignUp:
    """Combine the parts into this person's sign-up."""
    now = transaction.now
    current = {
        origin: profile_changes_domain.follow_shift(part, activity, now)
        for origin, part in parts.items()
    }
    nearby = _list_near_wait(current, person["_id"], transaction)
    current = profile_changes_domain.count_arrivals(current, now, nearby)
    row = profile_changes_domain.combine(current, person["_id"])
    row |= payloads.fields_from_volunteer(person)
    row["_id"] = id_from(row["shift_id"], person["_id"])
    return row


def _list_near_wait(parts: Parts, holder: str, transaction: TransactionContext) -> list[SignUp]:
    """Return the profiles' sign-ups around the time of this shift, if one waits at its door."""
    waiting = next(filter(has_uncounted, parts.values()), None)
    if waiting is None:
        return []
    sign_ups = transaction.store.sign_ups
    return sign_ups.list_around([holder, *parts], waiting["start"], waiting["end"])


def _save(
    transfers: Sequence[_Transfer],
    people: Mapping[str, VolunteerReplica],
    transaction: TransactionContext,
) -> None:
    """Write the rebuilt sign-ups, delete the emptied ones, and update their people's busy times."""
    now = transaction.now
    changes = []
    emptied = []
    busy = {key: person["busy"] for key, person in people.items()}
    for transfer in transfers:
        source = transfer.source
        moved = transfer.moved
        if transfer.remaining:
            changes.append(Change(source, transfer.remaining, now))
        else:
            emptied.append(source)
        target = transfer.target or blank_sign_up(moved["_id"], people[moved["volunteer_id"]])
        # Given the source, the attendance is published as moved and not as new.
        changes.append(Change(target, moved, now, source=source))
        for row in transfer.before:
            busy[row["volunteer_id"]] = rules.remove_busy_time(busy[row["volunteer_id"]], row)
        for row in transfer.after:
            if row["status"] == "accepted" and row["end"] > now:
                busy[row["volunteer_id"]] = rules.add_busy_time(busy[row["volunteer_id"]], row, now)
    transaction.store.merged_sign_ups.replace(changes, emptied, now, transaction.session)
    transaction.store.people.set_busy_many(busy, transaction.session)


def _move_children(
    transfers: Sequence[_Transfer], transaction: TransactionContext
) -> defaultdict[str, list[SignUp]]:
    """Hand the origins' children to the holders; return those that are restored, by source id."""
    store = transaction.store
    session = transaction.session
    by_source_id = {transfer.source["_id"]: transfer for transfer in transfers}
    sources = [transfer.source for transfer in transfers]
    changes = []
    restored: defaultdict[str, list[SignUp]] = defaultdict(list)
    for child in store.families.list_ever_in_care(sources, session):
        source_id = id_from(child["shift_id"], required(child["guardian_id"]))
        fields = _follow_guardian(child, by_source_id[source_id], transaction)
        if not fields:
            continue
        changes.append(Change(child, fields, transaction.now))
        if "status" in fields:
            restored[source_id].append(child | fields)
        if fields.get("status") == "accepted":
            person = store.people.require(child["volunteer_id"], session)
            busy = rules.add_busy_time(person["busy"], child, transaction.now)
            store.people.set_busy(person["_id"], busy, session)
    store.sign_ups.save_in_transaction(changes, session)
    return restored


def _follow_guardian(
    child: SignUp, transfer: _Transfer, transaction: TransactionContext
) -> SignUpChanges:
    """Return the changes to a child's sign-up, with a ``status`` only if it is restored.

    While a guardian is merged, her child's ``guardian_id`` is the holder and ``guardian_origin``
    her own profile. Suppose that A, who brings a child, is merged into B, and B withdraws, which
    ends the child's sign-up too. Undoing the merge restores A's place, and with it the child's.
    """
    previous_id = transfer.source["volunteer_id"]
    origin = child.get("guardian_origin") or previous_id
    merge = next((merge for merge in transfer.merges if merge.origin == origin), None)
    # Skip a child who had withdrawn before the merge, or who came with another profile.
    ended_before = child["status"] == "withdrawn" and not child.get("guardian_origin")
    if ended_before or merge is None:
        return {}
    fields: SignUpChanges = {
        "guardian_id": merge.holder,
        "guardian_origin": origin if merge.chain else None,
    }
    # After an undo, the child must not keep the answers and contact that the other person gave.
    if child.get("answered_by") == previous_id and previous_id not in _profile_ids(merge):
        fields |= {**questions.get_responses(transfer.parts[origin]), "answered_by": origin}
    is_guardian_restored = (
        transfer.source["status"] not in rules.ACTIVE_STATUSES
        and previous_id not in merge.chain
        and transfer.moved["status"] in rules.ACTIVE_STATUSES
        and transfer.moved["start"] > transaction.now
    )
    if is_guardian_restored and _can_come_back(child, transaction):
        fields |= {**terminations.restored_fields(child), "bound_at": transaction.now}
    return fields


def _can_come_back(child: SignUp, transaction: TransactionContext) -> bool:
    """Return whether the child's sign-up ended with her guardian's, and she is still free."""
    person = transaction.store.people.require(child["volunteer_id"], transaction.session)
    return (
        child["status"] in ("withdrawn", "cancelled")
        and terminations.ended_by(child) in (terminations.FAMILY, "organiser")
        and child["reason"] != terminations.MOVED_REASON
        and person["status"] == "active"
        and not rules.find_clash(person["busy"], child)
    )


def _review_places(
    transfer: _Transfer, restored_children: Iterable[SignUp], transaction: TransactionContext
) -> list[SignUp]:
    """Fit a shift that is not over to its places, and return the sign-ups to announce."""
    source, target, remaining, moved, _, parts, activity = transfer
    # A combined sign-up shows the place of its best part, so that place goes where the part goes.
    has_moved_best = originals.best_origin(source) in parts
    changed: list[SignUp] = []
    if remaining:
        had_place = source["status"] == "accepted" and not has_moved_best
        changed += _review_status(remaining, [], activity, transaction, had_place=had_place)
    brought_place = source["status"] == "accepted" and has_moved_best
    had_place = brought_place or (target is not None and target["status"] == "accepted")
    # A combined sign-up's messages reach only one of its people, so a separation notifies both.
    announced = [] if remaining else transfer.before
    changed += _review_status(moved, announced, activity, transaction, had_place=had_place)
    for child in restored_children:
        changed += _review_status(child, [], activity, transaction, had_place=False)
    for row in transfer.before:
        if row["end"] > transaction.now:  # combining two sign-ups may have freed a place
            promote_next(records.counter_id(row["shift_id"], row["role_id"]), transaction)
    return changed


def _review_status(
    written: SignUp,
    before: Sequence[SignUp],
    activity: Activity,
    transaction: TransactionContext,
    *,
    had_place: bool,
) -> list[SignUp]:
    """Return the sign-up to announce, unless the messages about ``before`` are still true.

    The list has that one sign-up, or is empty. Unless the volunteer ``had_place`` before the move,
    an accepted sign-up in an overfull role is waitlisted here, which sends its own message.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    if written["end"] <= now:
        return []
    row = required(store.sign_ups.get(written["_id"], session))
    if row["status"] != written["status"] or row.get("voided"):
        return []
    if not had_place and _waitlist_if_overfull(row, activity, transaction):
        return []
    if before and not any(
        old["status"] != row["status"] or originals.has_changed(old) for old in before
    ):
        return []
    return [row]


def _waitlist_if_overfull(row: SignUp, activity: Activity, transaction: TransactionContext) -> bool:
    """Waitlist an accepted sign-up with its family if the role is overfull; return True if so."""
    store = transaction.store
    session = transaction.session
    if row["status"] != "accepted" or row["start"] <= transaction.now:
        return False
    counter = store.places.get(records.counter_id(row["shift_id"], row["role_id"]), session)
    if not counter or counter["taken"] <= counter["places"]:
        return False
    family = [
        member for member in list_party(row, store, session) if member["status"] == "accepted"
    ]
    if any(member["open"] or member["intervals"] for member in family):
        return False
    for member in family:
        return_to_waitlist(member, activity, transaction)
    return True
