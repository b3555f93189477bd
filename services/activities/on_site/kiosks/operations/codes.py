"""Show, replace and end a kiosk code, for its owner or a coordinator, whose access is logged.

A code is stored with her account's generation, and ends once that has been raised.
"""

from typing import TypedDict

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.on_site.kiosks.domain import NoCodeForInactive, new_kiosk_code
from shared.security.auth import Identity, OutOfScope
from shared.storage.repeats import is_retry


class CodeView(TypedDict):
    """A person's kiosk code, which is None until one is issued."""

    volunteer_id: str
    name: str
    code: str | None
    has_ended: bool


def get_code(volunteer_id: str, by: Identity, *, context: Context) -> CodeView:
    """Return the person's code. Raises OutOfScope, NoCodeForInactive."""
    person = _get_owner(volunteer_id, by, context)
    generation = _get_generation(volunteer_id, by, context)
    state = context.store.kiosk_codes.get_state(
        volunteer_id, generation, context.settings.code_keys
    )
    if state.digits:
        _log_access("kiosk_code", person, by, context)
    return _serialise(person, state.digits, has_ended=state.has_ended)


def issue_code(volunteer_id: str, by: Identity, *, context: Context) -> CodeView:
    """Issue a code, which ends the previous one. Raises OutOfScope, NoCodeForInactive."""
    person = _get_owner(volunteer_id, by, context)
    codes = context.store.kiosk_codes
    keys = context.settings.code_keys
    generation = _get_generation(volunteer_id, by, context)

    def issue(session: ClientSession) -> str | None:
        if (stored := codes.get(volunteer_id, session)) and is_retry(stored):
            return codes.get_digits(volunteer_id, keys, session)
        code = new_kiosk_code()
        while codes.find_owner(code, keys, session):
            code = new_kiosk_code()
        codes.replace(volunteer_id, code, generation, keys[0], context.clock(), session)
        _log_access("new_kiosk_code", person, by, context, session)
        return code

    return _serialise(person, context.store.transaction(issue))


def end_own_code(by: Identity, *, context: Context) -> None:
    """End the caller's code without issuing another. Idempotent."""
    context.store.kiosk_codes.delete(by.volunteer_id)


def reencrypt_codes(*, context: Context) -> None:
    """Move the codes to the new key while a rotation still keeps the previous one."""
    context.store.kiosk_codes.reencrypt(context.settings.code_keys)


def _get_owner(volunteer_id: str, by: Identity, context: Context) -> VolunteerReplica:
    person = context.store.people.get(volunteer_id)
    if person is None:
        raise OutOfScope
    if volunteer_id != by.volunteer_id:
        by.must_reach("coordinator", person["organisation_path"])
    if person["status"] != "active" or person.get("merged_into"):
        raise NoCodeForInactive
    return person


def _get_generation(volunteer_id: str, by: Identity, context: Context) -> int:
    generations = context.store.generations
    is_own = volunteer_id == by.volunteer_id
    return generations.get_for_caller(by) if is_own else generations.get(volunteer_id)


def _log_access(
    form: str,
    person: VolunteerReplica,
    by: Identity,
    context: Context,
    session: ClientSession | None = None,
) -> None:
    if person["_id"] == by.volunteer_id:
        return
    details = {
        "number": by.number,
        "scope": person["organisation_path"],
        "filter": {"code_of": person["number"]},
        "form": form,
        "rows": 1,
        "whole_phones": 0,
    }
    context.store.access_log.append(by.volunteer_id, context.clock(), details, session)


def _serialise(person: VolunteerReplica, code: str | None, *, has_ended: bool = False) -> CodeView:
    return {
        "volunteer_id": person["_id"],
        "name": person["name"],
        "code": code,
        "has_ended": has_ended,
    }
