"""Move sign-ups and course results from a duplicate volunteer profile to the one that is kept.

Undoing the merge moves them back. A shift moves in one transaction, which past shifts share, and a
rerun finishes the rest.

A merge's ``chain`` lists the profiles that the origin is merged into, nearest first. If A is merged
into B and B into C, A's chain is (B, C) and its holder is C. After an undo the chain is empty, and
A is its own holder. ``holders`` are all the profiles that may still have some of its data.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import datetime
from functools import partial
from itertools import product

from services.activities.context import Context
from services.activities.core.courses.operations.results import record_course_results
from services.activities.core.profile_changes import domain as profile_changes_domain
from services.activities.core.profile_changes.operations.sign_up_moves import Move, move_sign_ups
from services.activities.core.programme.domain.lifecycle import is_over
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from shared.ids import id_from
from shared.messaging.turns import Turns
from shared.replicas.merges import Merge

_PAST_SHIFTS_AT_ONCE = 200
MOVE_TURNS = Turns()
"""Shared with the handler of credits, to which a merge's journals bring the same sign-ups."""

_ListSignUps = Callable[[Merge], Iterable[SignUp]]


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> set[str]:
    """Move the data of merges that involve these profiles; return the ids that have or had it.

    Raises Hold (retry later).
    """
    store = context.store
    return _follow(
        store.merges.involving(volunteer_ids),
        lambda merge: store.merged_sign_ups.list_for_people(merge.holders),
        context,
    )


def move_late_sign_ups(shift_ids: Mapping[str, Collection[str]], *, context: Context) -> None:
    """Move the sign-ups that were written for a duplicate after its merge.

    ``shift_ids`` maps profiles to the shifts just written for them. No other shift is read.
    """
    store = context.store

    def list_at_shifts(merge: Merge) -> Iterable[SignUp]:
        pairs = product(shift_ids[merge.origin], merge.holders)
        return store.sign_ups.get_many(id_from(*pair) for pair in pairs).values()

    _follow(store.merges.of_duplicates(shift_ids), list_at_shifts, context)


def _follow(merges: Collection[Merge], list_sign_ups: _ListSignUps, context: Context) -> set[str]:
    """Move the origins' parts of the listed sign-ups; return the ids of the merges' profiles."""
    store = context.store
    # The events of a chain's profiles arrive in any order. ``align`` makes their chains agree.
    sign_ups = {
        merge: [
            row for row in list_sign_ups(merge) if merge.origin in profile_changes_domain.split(row)
        ]
        for merge in map(store.merges.align, merges)
    }
    moves: dict[tuple[str, str], list[Move]] = defaultdict(list)
    for merge, rows in sign_ups.items():
        for row in _filter_misplaced(rows, merge, context):
            move = Move(row["_id"], row["shift_id"], merge.origin, row["end"])
            moves[move.shift_id, merge.holder].append(move)
    for batch in _group_into_transactions(moves.values(), context.clock()):
        with MOVE_TURNS.take():
            store.transaction(partial(move_sign_ups, batch, context))
    for merge, rows in sign_ups.items():
        _update_activities(rows, merge, context)
    for merge in merges:
        # This moves the documents of other collections, which only need a new owner.
        store.merges.move_rows(merge)
    return {key for merge in sign_ups for key in merge.holders}


def _group_into_transactions(shifts: Collection[list[Move]], now: datetime) -> Iterator[list[Move]]:
    """Let past shifts share transactions. A coming one is alone, as others may be signing up."""
    past = [moves for moves in shifts if moves[0].end <= now]
    for first in range(0, len(past), _PAST_SHIFTS_AT_ONCE):
        yield [move for moves in past[first : first + _PAST_SHIFTS_AT_ONCE] for move in moves]
    yield from (moves for moves in shifts if moves[0].end > now)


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
