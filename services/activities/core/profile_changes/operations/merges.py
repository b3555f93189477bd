"""Move sign-ups and course results from a duplicate volunteer profile to the one that is kept.

Undoing the merge moves them back. A shift moves in one transaction, and a rerun finishes the rest.

A merge's ``chain`` lists the profiles that the origin is merged into, nearest first. If A is merged
into B and B into C, A's chain is (B, C) and its holder is C. After an undo the chain is empty, and
A is its own holder. ``holders`` are all the profiles that may still have some of its data.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from datetime import datetime
from functools import cache, partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.courses.operations.results import record_course_results
from services.activities.core.profile_changes import domain as profile_changes_domain
from services.activities.core.profile_changes.operations.announcements import announce_status
from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.lifecycle import is_over
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.domain.role_credits import TRAINING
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
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next, return_to_waitlist
from services.activities.core.sign_ups.operations.withdrawal import list_party
from services.activities.core.sign_ups.store.changes import Change, blank_sign_up
from shared.ids import id_from
from shared.language.stored_texts import MERGED
from shared.replicas.merges import Merge

_PAST_SHIFTS_AT_ONCE = 25


class _Move(NamedTuple):
    sign_up_id: str
    origin: str
    end: datetime


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> set[str]:
    """Move the data of merges that involve these profiles; return the ids that have or had it.

    Raises Hold (retry later).
    """
    store = context.store
    involved = store.merges.involving(volunteer_ids)
    # The events of a chain's profiles arrive in any order. ``align`` makes their chains agree.
    sign_ups = {
        merge: _list_sign_ups(merge, context) for merge in map(store.merges.align, involved)
    }
    moves: dict[tuple[str, str], list[_Move]] = defaultdict(list)
    for merge, rows in sign_ups.items():
        for row in _filter_misplaced(rows, merge, context):
            moves[row["shift_id"], merge.holder].append(_Move(row["_id"], merge.origin, row["end"]))
    for shifts in _group_into_transactions(moves.values(), context.clock()):
        store.transaction(partial(_move_shifts, shifts, context))
    for merge, rows in sign_ups.items():
        _update_activities(rows, merge, context)
    for merge in involved:
        # This moves the documents of other collections, which only need a new owner.
        store.merges.move_rows(merge)
    return {key for merge in sign_ups for key in merge.holders}


def _group_into_transactions(
    shifts: Collection[list[_Move]], now: datetime
) -> Iterator[list[list[_Move]]]:
    """Let past shifts share transactions. A coming one is alone, as others may be signing up."""
    past = [moves for moves in shifts if moves[0].end <= now]
    for first in range(0, len(past), _PAST_SHIFTS_AT_ONCE):
        yield past[first : first + _PAST_SHIFTS_AT_ONCE]
    yield from ([moves] for moves in shifts if moves[0].end > now)


def _list_sign_ups(merge: Merge, context: Context) -> list[SignUp]:
    rows = context.store.merged_sign_ups.list_for_people(merge.holders)
    return [row for row in rows if merge.origin in profile_changes_domain.split(row)]


def _filter_misplaced(rows: list[SignUp], merge: Merge, context: Context) -> list[SignUp]:
    # The lessons of a revoked pass stay behind: they would earn the holder a new pass.
    # ``earned`` has her course results. After an undo (no chain), everything moves back.
    results = context.store.people.require(merge.origin).get("earned", ()) if merge.chain else ()
    revoked = {result["activity_id"] for result in results if result.get("revoked")}
    return [
        row
        for row in rows
        if row["volunteer_id"] != merge.holder and row["activity_id"] not in revoked
    ]


def _update_activities(rows: list[SignUp], merge: Merge, context: Context) -> None:
    """Recompute the results of finished courses, and bring restored sign-ups up to date."""
    store = context.store
    course_ids = {row["activity_id"] for row in rows if row.get("gives") == TRAINING}
    ended_ids = {row["activity_id"] for row in rows if row["status"] not in rules.ACTIVE_STATUSES}
    for activity in store.activities.get_many(course_ids | ended_ids).values():
        if activity["_id"] in course_ids and is_over(activity, context.clock()):
            record_course_results(activity, merge.holders, context=context)
        if activity["_id"] in ended_ids and required(activity["ends_at"]) > context.clock():
            # A restored sign-up has missed the edits that were made while it was ended.
            reschedule_sign_ups(activity["_id"], context=context)


def _lock_merge(origin: str, context: Context, session: ClientSession) -> Merge:
    return context.store.merges.align(context.store.merges.lock(origin, session), session)


def _move_shifts(shifts: list[list[_Move]], context: Context, session: ClientSession) -> None:
    transaction = TransactionContext(context.store, context.settings, context.clock(), session)
    lock_merge = cache(partial(_lock_merge, context=context, session=session))
    for moves in shifts:
        _move_together(moves, lock_merge, transaction)


def _move_together(
    moves: list[_Move], lock_merge: Callable[[str], Merge], transaction: TransactionContext
) -> None:
    """Move sign-ups of one shift, then announce each resulting status once."""
    store = transaction.store
    session = transaction.session
    statuses = {
        row["_id"]: row["status"]
        for move in moves
        for row in _move_sign_up(move, lock_merge, transaction)
    }
    for key, status in statuses.items():
        row = store.sign_ups.get(key, session)
        if row and row["status"] == status:  # a promotion has its own message
            activity = store.activities.require(row["activity_id"], session)
            announce_status(row, activity, transaction, profiles_changed=True)


def _move_sign_up(
    move: _Move, lock_merge: Callable[[str], Merge], transaction: TransactionContext
) -> list[SignUp]:
    """Move the origin's part of a sign-up to its holder; return the sign-ups to announce.

    Parts move from the ``source`` sign-up to the
    ``target``, the holder's sign-up for the same shift, which may not exist yet. Both are then
    rebuilt from their parts, and a source without any is deleted.
    """
    store = transaction.store
    session = transaction.session
    key, origin, _ = move
    holder = lock_merge(origin).holder
    source = store.sign_ups.get(key, session)
    # If the holder is not replicated yet, its own event resumes the merge.
    if not source or source["volunteer_id"] == holder or not store.people.get(holder, session):
        return []
    staying = profile_changes_domain.split(source)
    if origin not in staying:
        return []
    # Parts that go to the same profile go together, so that nobody is told of a state in between.
    merges = [lock_merge(other) for other in sorted(staying)]
    moving = {merge: staying.pop(merge.origin) for merge in merges if merge.holder == holder}
    target = store.sign_ups.get(id_from(source["shift_id"], holder), session)
    parts = profile_changes_domain.split(target) if target else {}
    for merge, old_part in moving.items():
        part = profile_changes_domain.leave_behind(old_part, _profile_ids(merge), transaction.now)
        part = _check_out_if_both_in(part, target, transaction.now)
        if merge.origin in parts:  # a late back-entry made a second row for the origin
            part = profile_changes_domain.join(parts[merge.origin], part)
        parts[merge.origin] = part
    # One sign-up cannot hold attendance of two types, such as service and training, so both stay.
    if not profile_changes_domain.can_combine(parts):
        return []
    activity = store.activities.require(source["activity_id"], session)
    remaining = _replace(source, staying, source["volunteer_id"], None, activity, transaction)
    moved = required(_replace(target, parts, holder, source, activity, transaction))
    if not remaining:
        store.merged_sign_ups.delete(source, moved["_id"], transaction.now, session)
    restored_children = [
        child
        for merge in moving
        for child in _move_children(source, moved, merge, parts[merge.origin], transaction)
    ]
    store.sign_up_sync.recount([activity], session)

    # A combined sign-up shows the place of its best part, so that place goes where the part goes.
    has_moved_best = originals.best_origin(source) in parts
    changed: list[SignUp] = []
    if remaining:
        had_place = source["status"] == "accepted" and not has_moved_best
        changed += _review_status(remaining, [], activity, transaction, had_place=had_place)
    before = [source, target] if target else [source]
    brought_place = source["status"] == "accepted" and has_moved_best
    had_place = brought_place or (target is not None and target["status"] == "accepted")
    # A combined sign-up's messages reach only one of its people, so a separation notifies both.
    changed += _review_status(
        moved, [] if remaining else before, activity, transaction, had_place=had_place
    )
    for child in restored_children:
        changed += _review_status(child, [], activity, transaction, had_place=False)
    for row in before:  # combining two sign-ups may have freed a place
        promote_next(records.counter_id(row["shift_id"], row["role_id"]), transaction)
    return changed


def _check_out_if_both_in(part: SignUp, target: SignUp | None, now: datetime) -> SignUp:
    """Close the part's check-in if the target is checked in too: a sign-up can have only one."""
    if target and target["open"] and (interval := close_interval_early(part, now, MERGED)):
        return with_closed_interval(part, interval)
    return part


def _profile_ids(merge: Merge) -> tuple[str, ...]:
    return merge.origin, *merge.chain


def _move_children(
    source: SignUp, moved: SignUp, merge: Merge, part: SignUp, transaction: TransactionContext
) -> list[SignUp]:
    """Hand the origin's children to the holder; return those whose sign-ups come back with it.

    While a guardian is merged, her child's ``guardian_id`` is the holder and ``guardian_origin``
    her own profile. Suppose that A, who brings a child, is merged into B, and B withdraws, which
    ends the child's sign-up too. Undoing the merge restores A's place, and with it the child's.
    """
    store = transaction.store
    session = transaction.session
    previous_id = source["volunteer_id"]
    is_restored = (
        source["status"] not in rules.ACTIVE_STATUSES
        and previous_id not in merge.chain
        and moved["status"] in rules.ACTIVE_STATUSES
        and moved["start"] > transaction.now
    )
    restored = []
    for child in store.families.list_children(source, session, live=False):
        # Skip a child who had withdrawn before the merge, or who came with another profile.
        ended_before = child["status"] == "withdrawn" and not child.get("guardian_origin")
        if ended_before or (child.get("guardian_origin") or previous_id) != merge.origin:
            continue
        fields: SignUpChanges = {
            "guardian_id": merge.holder,
            "guardian_origin": merge.origin if merge.chain else None,
        }
        # After an undo, the child must not keep the answers and contact that the other person gave.
        if child.get("answered_by") == previous_id and previous_id not in _profile_ids(merge):
            fields |= {**questions.get_responses(part), "answered_by": merge.origin}
        person = store.people.require(child["volunteer_id"], session)
        comes_back = (
            is_restored
            and child["status"] in ("withdrawn", "cancelled")
            and terminations.ended_by(child) in (terminations.FAMILY, "organiser")
            and child["reason"] != terminations.MOVED_REASON
            and person["status"] == "active"
            and not rules.find_clash(person["busy"], child)
        )
        if comes_back:
            fields |= {**terminations.restored_fields(child), "bound_at": transaction.now}
            restored.append(child | fields)
            if fields["status"] == "accepted":
                busy = rules.add_busy_time(person["busy"], child, transaction.now)
                store.people.set_busy(person["_id"], busy, session)
        store.sign_ups.apply(Change(child, fields, transaction.now), session)
    return restored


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


def _list_near_wait(
    parts: profile_changes_domain.Parts, holder: str, transaction: TransactionContext
) -> list[SignUp]:
    """Return the profiles' sign-ups around the time of this shift, if one waits at its door."""
    waiting = next(filter(has_uncounted, parts.values()), None)
    if waiting is None:
        return []
    sign_ups = transaction.store.sign_ups
    return sign_ups.list_around([holder, *parts], waiting["start"], waiting["end"])


def _replace(
    old: SignUp | None,
    parts: profile_changes_domain.Parts,
    volunteer_id: str,
    source: SignUp | None,
    activity: Activity,
    transaction: TransactionContext,
) -> SignUp | None:
    """Replace a person's sign-up with the combination of any ``parts``; update their busy times.

    ``source`` is the sign-up that parts came from, so that their attendance is published as moved
    and not as new. Without parts, None is returned and the caller deletes ``old``.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    person = store.people.require(volunteer_id, session)
    busy = person["busy"]
    row = None
    if old:
        busy = rules.remove_busy_time(busy, old)
    if parts:
        current = {
            origin: profile_changes_domain.follow_shift(part, activity, now)
            for origin, part in parts.items()
        }
        current = profile_changes_domain.count_arrivals(
            current, now, _list_near_wait(current, volunteer_id, transaction)
        )
        row = profile_changes_domain.combine(current, volunteer_id)
        row |= payloads.fields_from_volunteer(person)
        row["_id"] = id_from(row["shift_id"], volunteer_id)
        before = old or blank_sign_up(row["_id"], person)
        store.merged_sign_ups.put(Change(before, row, now, source=source), session)
        if row["status"] == "accepted" and row["end"] > now:
            busy = rules.add_busy_time(busy, row, now)
    store.people.set_busy(volunteer_id, busy, session)
    return row
