"""Resolve roll-call entries to sign-up ids, signing up walk-ins where needed."""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.domain import sign_up_rules
from services.activities.domain.attendance import check_not_own_attendance
from services.activities.domain.roll import NoSuchVolunteer, RollCallEntry
from services.activities.operations.sign_ups.sign_up import SignUpRequest, sign_up
from shared.auth import Identity
from shared.ids import id_from
from shared.refusal import Refusal

_NO_SIGN_UP_NEEDED = ("accepted", "no_show", "cancelled")


def resolve_roll_call(
    shift_id: str, calls: Sequence[RollCallEntry], by: Identity, *, context: Context
) -> list[str | Refusal]:
    """Return a sign-up id or an error for each entry."""
    numbers = [call.number for call in calls if call.number]
    ids_by_number = context.store.attendance.volunteer_ids_by_number(numbers) if numbers else {}
    resolved: list[str | Refusal] = []
    for call in calls:
        volunteer_id = call.volunteer_id or ids_by_number.get(call.number or "")
        if call.sign_up_id:
            resolved.append(call.sign_up_id)
        elif volunteer_id:
            resolved.append(id_from(shift_id, volunteer_id))
        else:
            resolved.append(NoSuchVolunteer(field="number", number=call.number))
    walk_ins = [index for index, call in enumerate(calls) if call.walk_in and call.action == "in"]
    rows = (
        context.store.attendance.get_many_in_shift(
            shift_id, (str(resolved[index]) for index in walk_ins)
        )
        if walk_ins
        else {}
    )
    for index in walk_ins:
        row = rows.get(str(resolved[index]))
        volunteer_id = calls[index].volunteer_id or ids_by_number.get(calls[index].number or "")
        if volunteer_id and (row is None or row["status"] not in _NO_SIGN_UP_NEEDED):
            try:
                _sign_up_walk_in(shift_id, calls[index], volunteer_id, by, context)
            except sign_up_rules.AlreadySignedUp:  # promoted or added by a concurrent request
                continue
            except Refusal as error:
                resolved[index] = error
    return resolved


def _sign_up_walk_in(
    shift_id: str, call: RollCallEntry, volunteer_id: str, by: Identity, context: Context
) -> None:
    """Sign a walk-in up. Raises OwnAttendance and the refusals of sign_up."""
    check_not_own_attendance(by.volunteer_id, volunteer_id)
    message = SignUpRequest(
        shift_id=shift_id,
        volunteer_id=volunteer_id,
        role_id=call.role_id,
        signed_up_by=by.volunteer_id,
        walk_in=True,
        over_places=call.over_places,
        came_at=call.came_at,
    )
    sign_up(message, context=context)
