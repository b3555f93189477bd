"""Resolve an offline check-in or check-out (a tap) to a sign-up, creating one for a walk-in."""

from datetime import datetime

from services.activities.context import Context
from services.activities.domain.check_in_rules import NotSignedUp
from services.activities.domain.key_rotation import read_with_any_key
from services.activities.domain.personal_codes import PersonalCodeNotOurs, PersonalCodes
from services.activities.domain.roll import RollCallEntry
from services.activities.domain.taps import Tap
from services.activities.operations.presence.offline_check_out import SyncContext, tap_command_id
from services.activities.operations.presence.resolve_roll_call import resolve_roll_call
from services.activities.settings import ActivitySettings
from shared.auth import Identity
from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Refusal


def resolve_tap(
    tap: Tap, at: datetime, sync: SyncContext, by: Identity, *, context: Context
) -> str:
    """Return the tap's sign-up id. A personal code must be valid at the server time ``at``.

    Raises PersonalCodeNotOurs, PersonalCodeOver, NotSignedUp, NoSuchVolunteer and, for a walk-in,
    the errors of sign_up.
    """
    volunteer_id = (
        _read_personal_code(tap.code, at, context.settings) if tap.code else tap.volunteer_id
    )
    sign_up_id = id_from(sync.shift_id, volunteer_id) if volunteer_id else tap.sign_up_id
    if tap.sign_up_id and tap.sign_up_id != sign_up_id:
        raise PersonalCodeNotOurs(field="code")  # valid, but another volunteer's
    if sign_up_id and not tap.walk_in:
        return sign_up_id
    if tap.sign_up_id and volunteer_id is None:
        volunteer_id = _get_volunteer_id(tap.sign_up_id, sync)
    call = _to_roll_call_entry(tap, volunteer_id, at)
    token = command_key.set(id_from("walk_in", tap_command_id(tap, sync)))
    try:
        resolved = resolve_roll_call(sync.shift_id, [call], by, context=context)[0]
    finally:
        command_key.reset(token)
    if isinstance(resolved, Refusal):
        raise resolved
    return resolved


def _read_personal_code(code: str, at: datetime, settings: ActivitySettings) -> str:
    """Return the code's volunteer id. Raises PersonalCodeNotOurs, PersonalCodeOver."""
    return read_with_any_key(
        settings.code_keys, lambda key: PersonalCodes(key, settings.zone).read(code, at)
    )


def _get_volunteer_id(sign_up_id: str, sync: SyncContext) -> str:
    """Raises NotSignedUp."""
    row = sync.store.sign_ups.get(sign_up_id)
    if row is None or row["shift_id"] != sync.shift_id:
        raise NotSignedUp()
    return str(row["volunteer_id"])


def _to_roll_call_entry(tap: Tap, volunteer_id: str | None, at: datetime) -> RollCallEntry:
    return RollCallEntry(
        tap.action,
        volunteer_id=volunteer_id,
        number=None if volunteer_id else tap.number,
        walk_in=tap.walk_in,
        role_id=tap.role_id,
        over_places=tap.over_places,
        came_at=at,
    )
