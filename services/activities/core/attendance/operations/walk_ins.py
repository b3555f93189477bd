"""Find the sign-up for each entry of a roll call, and sign up those who came without one.

A search for a walk-in is recorded in the access log, and in those of the people found.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import (
    NoSuchVolunteer,
    RollCallEntry,
    VolunteerOutOfScope,
)
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.operations import (
    get_managed_activity_by_shift,
    organiser_attribution,
)
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
)
from services.activities.core.sign_ups.operations.sign_up import sign_up_walk_ins
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.operations.whereabouts import log_look_up
from services.activities.store import Store
from shared.ids import id_from
from shared.parsing.identity_numbers import redact
from shared.refusal import Refusal
from shared.security.auth import Identity

# A walk-in with one of these statuses is not signed up again. She has a place, or the check-in
# rules will say that the shift is over or cancelled.
_NO_SIGN_UP_NEEDED = ("accepted", "no_show", "cancelled")


def resolve_roll_call(
    shift_id: str, calls: Sequence[RollCallEntry], by: Identity, *, context: Context
) -> list[str | Refusal]:
    """Return a sign-up id or an error for each entry, after signing up the walk-ins."""
    numbers = [call.number for call in calls if call.number]
    ids_by_number = _find_by_number(numbers, shift_id, by, context.store) if numbers else {}
    resolved: list[str | Refusal] = []
    volunteer_ids = [call.volunteer_id or ids_by_number.get(call.number or "") for call in calls]
    for call, volunteer_id in zip(calls, volunteer_ids, strict=True):
        if call.sign_up_id:
            resolved.append(call.sign_up_id)
        elif volunteer_id:
            resolved.append(id_from(shift_id, volunteer_id))
        elif by.key:  # an API key gets the same error for an unknown number as for an outsider
            resolved.append(VolunteerOutOfScope(field="number"))
        else:
            resolved.append(NoSuchVolunteer(field="number", number=call.number))
    walk_ins = [index for index, call in enumerate(calls) if call.walk_in and call.action == "in"]
    if not walk_ins:
        return resolved
    # An entry that is already an error gives a text that matches no sign-up. It has no volunteer id
    # either, so the loop skips it.
    walk_in_ids = [str(resolved[index]) for index in walk_ins]
    rows = context.store.attendance.get_many_in_shift(shift_id, walk_in_ids)
    requests = {}
    for index in walk_ins:
        row = rows.get(str(resolved[index]))
        volunteer_id = volunteer_ids[index]
        if volunteer_id and (row is None or row["status"] not in _NO_SIGN_UP_NEEDED):
            requests[index] = replace(calls[index], volunteer_id=volunteer_id)
    if requests:
        for index, refusal in _sign_up_walk_ins(shift_id, requests, by, context).items():
            resolved[index] = refusal.word_for_staff()
    return resolved


def _find_by_number(
    numbers: Sequence[str], shift_id: str, by: Identity, store: Store
) -> dict[str, str]:
    """Map numbers to volunteer ids. An API key finds only people in its scope or on the roster."""
    ids = store.attendance.volunteer_ids_by_number(numbers)
    if not by.key:
        return ids
    visible = set(store.sign_ups.volunteer_ids_for_shift(shift_id))
    people = store.people.get_many(list(ids.values())).values()
    visible |= {row["_id"] for row in people if not by.is_outside_key(row["organisation_path"])}
    return {number: person_id for number, person_id in ids.items() if person_id in visible}


def _sign_up_walk_ins(
    shift_id: str, calls: Mapping[int, RollCallEntry], by: Identity, context: Context
) -> dict[int, Refusal]:
    """Sign up the entries, which have a ``volunteer_id``, and return refusals by position."""
    refusals = _check_walk_ins(calls, by, context.store)
    attribution = organiser_attribution(by.volunteer_id, context.store, by.key_name)
    messages = {
        index: SignUpRequest(
            shift_id=shift_id,
            volunteer_id=required(call.volunteer_id),
            role_id=call.role_id,
            organiser=by,
            walk_in=True,
            over_places=call.over_places,
            came_at=call.came_at,
            attribution=attribution,
        )
        for index, call in calls.items()
        if index not in refusals
    }
    outcomes = sign_up_walk_ins([*messages.values()], context=context)
    busy_ids = []
    for index, outcome in zip(messages, outcomes, strict=True):
        if isinstance(outcome, rules.AlreadySignedUp):  # promoted or added by a concurrent request
            continue
        if isinstance(outcome, rules.TimesOverlap):
            busy_ids.append(messages[index].volunteer_id)
        if isinstance(outcome, Refusal):
            refusals[index] = outcome
        elif isinstance(outcome, Exception):
            raise outcome
    if busy_ids:  # the caller learns that these volunteers are not free
        activity = get_managed_activity_by_shift(shift_id, by, context.store)
        log_search(shift_id, "", busy_ids, activity, by, context)
    return refusals


def _check_walk_ins(
    calls: Mapping[int, RollCallEntry], by: Identity, store: Store
) -> dict[int, Refusal]:
    """Return a refusal for the caller's own entry, and for those outside her API key's scope."""
    ids = {index: required(call.volunteer_id) for index, call in calls.items()}
    people = store.people.get_many(ids.values()) if by.key else {}
    refusals: dict[int, Refusal] = {}
    for index, volunteer_id in ids.items():
        person = people.get(volunteer_id)
        try:
            check_not_own_attendance(by.volunteer_id, volunteer_id)
            if by.key and (person is None or by.is_outside_key(person["organisation_path"])):
                raise VolunteerOutOfScope(field="number" if calls[index].number else "volunteer_id")
        except Refusal as refusal:
            refusals[index] = refusal
    return refusals


def log_search(
    shift_id: str,
    query: str,
    volunteer_ids: Sequence[str],
    activity: Activity,
    identity: Identity,
    context: Context,
) -> None:
    """Log a search for people to add to a shift. Call this before returning the results."""
    filters = {"shift_id": shift_id, "text": redact(query)}
    log_look_up(volunteer_ids, "walk_in", filters, activity, identity, context)
