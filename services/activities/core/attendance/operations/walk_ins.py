"""Find the sign-up for each entry of a roll call, and sign up those who came without one.

A search for a walk-in is recorded in the access log, and in those of the people found.
"""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import (
    NoSuchVolunteer,
    RollCallEntry,
    VolunteerOutOfScope,
)
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import (
    get_managed_activity_by_shift,
)
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
)
from services.activities.core.sign_ups.operations.sign_up import sign_up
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
    for index in walk_ins:
        row = rows.get(str(resolved[index]))
        volunteer_id = volunteer_ids[index]
        if volunteer_id and (row is None or row["status"] not in _NO_SIGN_UP_NEEDED):
            try:
                _sign_up_walk_in(shift_id, calls[index], volunteer_id, by, context)
            except rules.AlreadySignedUp:  # promoted or added by a concurrent request
                continue
            except Refusal as error:
                resolved[index] = error.word_for_staff()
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


def _sign_up_walk_in(
    shift_id: str, call: RollCallEntry, volunteer_id: str, by: Identity, context: Context
) -> None:
    """Sign a walk-in up. Raises OwnAttendance and the refusals of sign_up."""
    check_not_own_attendance(by.volunteer_id, volunteer_id)
    if by.key:
        person = context.store.people.get(volunteer_id)
        if person is None or by.is_outside_key(person["organisation_path"]):
            raise VolunteerOutOfScope(field="number" if call.number else "volunteer_id")
    message = SignUpRequest(
        shift_id=shift_id,
        volunteer_id=volunteer_id,
        role_id=call.role_id,
        organiser=by,
        walk_in=True,
        over_places=call.over_places,
        came_at=call.came_at,
    )
    try:
        sign_up(message, context=context)
    except rules.TimesOverlap:  # the caller learns that the volunteer is not free
        activity = get_managed_activity_by_shift(shift_id, by, context.store)
        log_search(shift_id, "", [volunteer_id], activity, by, context)
        raise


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
