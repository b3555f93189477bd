"""Replicate volunteers and apply their changes to sign-ups.

A volunteer who is suspended or leaves is withdrawn from their shifts. Lifting a suspension, or
taking back a recorded death, restores the sign-ups. Leaving is final, even for someone who returns.

A profile's ``status`` is "active", "suspended" or "left". A recorded death is "left" with
``closed`` set to "deceased". A duplicate profile names the one that is kept in ``merged_into``.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.agreements.operations.requests import follow_profiles
from services.activities.core.courses.operations.lessons import join_added_lessons
from services.activities.core.profile_changes.operations.announcements import (
    announce_after_undone_death,
    has_missed_messages,
)
from services.activities.core.profile_changes.operations.deaths import void_check_ins_after_death
from services.activities.core.profile_changes.operations.former_staff import follow_roles
from services.activities.core.profile_changes.operations.merges import follow_merges
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import payloads, rules
from services.activities.core.sign_ups.domain.terminations import (
    LEAVING,
    SUSPENSION,
    Termination,
    is_restorable,
)
from services.activities.core.sign_ups.operations.eligibility import recheck_people
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.sign_ups.operations.restoration import restore_sign_ups
from services.activities.core.sign_ups.operations.series_notices import group_by_series
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.withdrawal import give_up, release

_CAUSES = {"suspended": SUSPENSION, "left": LEAVING}


def replicate_volunteers(states: Sequence[Mapping[str, Any]], *, context: Context) -> None:
    """Store the highest revision among VolunteerState payloads, which may be out of order.

    Side effects depend on the updated replica, not the event, so a stale suspension event cancels
    nothing. People whose merge is yet to be followed are left to ``replicate_merges``, so that no
    newcomer waits while a long history moves.
    """
    _store_states(states, context)
    # A new volunteer has no sign-ups to update. One who is known only by name may have, since this
    # service can create such a replica ahead of its first event.
    new_ids = {
        state["volunteer_id"]
        for state in states
        if state["revision"] == 1 and state.get("identified", True)
    }
    existing_ids = {state["volunteer_id"] for state in states} - new_ids
    unfollowed_ids = context.store.merges.find_unfollowed(existing_ids)
    _apply_profiles(existing_ids - unfollowed_ids, states, context)


def replicate_merges(states: Sequence[Mapping[str, Any]], *, context: Context) -> None:
    """Follow the merges in these payloads, before or after ``replicate_volunteers`` has them."""
    merged = [state for state in states if state.get("merge_targets") or state.get("merged_ids")]
    if merged:
        _store_states(merged, context)
        _follow_and_apply({state["volunteer_id"] for state in merged}, merged, context)


def follow_remaining_merges(*, context: Context) -> None:
    """Follow the merges whose events ``replicate_merges`` missed, as during an upgrade."""
    for volunteer_id in context.store.merges.list_unfollowed():
        _follow_and_apply({volunteer_id}, (), context)


def _follow_and_apply(ids: set[str], states: Sequence[Mapping[str, Any]], context: Context) -> None:
    """Move the sign-ups of merged profiles first, so that the rest applies to their new owner."""
    with context.store.merges.following(ids) as changed_ids:
        if changed_ids:
            holder_ids = follow_merges(changed_ids, context=context)
            _apply_profiles(changed_ids | holder_ids, states, context)


def _store_states(states: Sequence[Mapping[str, Any]], context: Context) -> None:
    left_off_names = context.store.left_off_names
    left_off_names.keep_choices(states)
    context.store.people.keep(states)
    # An erasure publishes her lists itself.
    unerased_ids = {state["volunteer_id"] for state in states if state.get("closed") != "erased"}
    left_off_names.publish(unerased_ids, context.clock())
    # The replica ignores a stale event, but a death must be remembered even if already undone.
    context.store.people.note_deaths(states)


def _apply_profiles(
    existing_ids: set[str], states: Sequence[Mapping[str, Any]], context: Context
) -> None:
    """Apply these people's replicas to their sign-ups, and to the activities that they lead."""
    people = _copy_to_sign_ups(existing_ids, context)
    active = {key for key, person in people.items() if person["status"] == "active"}
    # Somebody who lost a staff role stops being in charge of that organisation's activities.
    follow_roles(people.values(), context)
    context.store.activities.flag_inactive_in_charge(sorted(set(people) - active), sorted(active))
    # The replica stores no reason, so it is known only if this batch has the current revision.
    reasons = {(state["volunteer_id"], state["revision"]): state.get("reason") for state in states}
    expected_ids = context.store.sign_ups.find_with_unfinished_shifts(
        people.keys() - active, context.clock()
    )
    for key, person in people.items():
        if person.get("died_on"):
            context.store.transaction(partial(void_check_ins_after_death, person, context))
        if key in expected_ids and not person.get("merged_into"):
            reason = reasons.get((key, person["revision"]))
            is_deceased = person.get("closed") == "deceased"
            # The cause "death" keeps the sign-ups restorable, which LEAVING alone would not.
            termination = Termination(
                "withdrawn",
                _CAUSES[person["status"]],
                reason,
                cause="death" if is_deceased else None,
            )
            _withdraw_from_shifts(person, termination, context)
            if person["status"] == "left" and not is_deceased:
                context.store.transaction(partial(_give_up_shifts, key, context))
    restored_ids = _restore_sign_ups(people.values(), context)
    # A recorded death stops all messages. After its undoing, she is told of her coming shifts.
    for person in filter(has_missed_messages, people.values()):
        announce = partial(announce_after_undone_death, person["_id"], restored_ids, context)
        context.store.transaction(announce)
    # Recheck the activities' requirements, and then who must accept a service agreement.
    recheck_people(active, context=context)
    follow_profiles(existing_ids, context=context)


def _copy_to_sign_ups(ids: set[str], context: Context) -> Mapping[str, VolunteerReplica]:
    """Update these people's sign-ups, and return their replicas.

    A write may have undone another worker's newer state, so it repeats for those who have one.
    """
    people = context.store.people.get_many(ids)
    uncopied = people
    while context.store.sign_up_sync.sync_people(
        {key: payloads.fields_from_volunteer(person) for key, person in uncopied.items()}
    ):
        copied = people
        people = context.store.people.get_many(ids)
        uncopied = {
            key: person
            for key, person in people.items()
            if key not in copied or person["revision"] != copied[key]["revision"]
        }
    return people


def _withdraw_from_shifts(
    person: VolunteerReplica, termination: Termination, context: Context
) -> None:
    """Withdraw the volunteer from all unfinished shifts, checking them out if necessary."""

    def work(sign_up_ids: list[str], session: ClientSession) -> None:
        rows = context.store.sign_ups.list_by_ids(sign_up_ids, session)
        active_rows = [row for row in rows if row["status"] in rules.ACTIVE_STATUSES]
        release(
            active_rows,
            termination,
            TransactionContext(context.store, context.settings, context.clock(), session),
        )

    unfinished = context.store.sign_ups.list_unfinished(person["_id"], context.clock())
    # One transaction per weekly series or course lets one message cover all its dates.
    for sign_up_ids in group_by_series(unfinished, context.store):
        context.store.transaction(partial(work, sign_up_ids))


def _give_up_shifts(volunteer_id: str, context: Context, session: ClientSession) -> None:
    """Keep a volunteer who has left from getting back any sign-up that ended earlier."""
    transaction = TransactionContext(context.store, context.settings, context.clock(), session)
    rows = context.store.merged_sign_ups.list_for_people([volunteer_id], session)
    upcoming = [row for row in rows if row["end"] > transaction.now and is_restorable(row)]
    give_up(upcoming, LEAVING, transaction)


def _restore_sign_ups(people: Iterable[VolunteerReplica], context: Context) -> set[str]:
    """Restore active volunteers' sign-ups that their earlier status ended, and return their ids."""
    active = [person["_id"] for person in people if person["status"] == "active"]

    def work(sign_up_ids: list[str], session: ClientSession) -> list[str]:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        return restore_sign_ups(sign_up_ids, transaction)

    ended = context.store.sign_ups.list_ended_by_status(active, context.clock())
    restored_ids: set[str] = set()
    for sign_up_ids in group_by_series(ended, context.store):
        restored_ids.update(context.store.transaction(partial(work, sign_up_ids)))
    for activity_id in {row["activity_id"] for row in ended}:
        reschedule_sign_ups(activity_id, context=context)  # it may have changed meanwhile
        join_added_lessons(activity_id, context=context)
    return restored_ids
