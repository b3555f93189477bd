"""The evidence that an account is in its owner's hands, and what each kind of evidence opens.

Every step that could have put an account into other hands leaves an entry in ``unconfirmed``, until
a coordinator who took no part in it confirms the owner in person:

reset     the password was set with a code sent by SMS or email       no powers
claim     a listed record was claimed with a code sent by SMS         no powers
shared    an account in use by code was given a power                 no powers
handover  one coordinator accepted a claim or merged a profile in     no powers, no spending
merge     the same, where the account's own powers stay open          no spending
factor    staff removed the second factor (security baseline)         no powers
phone     staff changed the phone number                              its codes are provisional
identity  staff changed the ID number                                 it proves nothing
age       staff changed an adult's birth date to a minor's            no guardians
opened    an upgrade closed a record that a reset had opened          no code opens it

``provisional_by`` names the member of staff who could have set the account's password.

If an unconfirmed password is replaced, the owner may know only the earlier one. The account then
gets a *check number*, which only the present password shows, and which a confirmation must quote.

In the table, powers are permissions over other people's data, and spending is that of time credits.
For example, an organiser who resets her password by SMS can sign in, but cannot use her role until
that step is cleared. ``reached_by`` records who typed the phone ("sms") and the email address, with
None for the owner.
"""

import hashlib
import secrets
from collections.abc import Collection
from datetime import date, datetime
from typing import Final

from services.volunteers.core.records.domain.types import (
    UnconfirmedStep,
    Volunteer,
    VolunteerChanges,
)
from shared.time.births import age_range
from shared.time.dates import ADULT_AGE

# The steps marked "no powers" and "no spending" in the table above.
CLOSING_POWERS: Final = ("reset", "claim", "shared", "handover", "factor")
_CLOSING_SPENDING: Final = ("handover", "merge")
_EVIDENCE_FIELDS: Final = ("phone", "identity")


def list_steps(person: Volunteer) -> list[UnconfirmedStep]:
    return person.get("unconfirmed", [])


def has_step(person: Volunteer, *names: str) -> bool:
    return any(step["step"] in names for step in list_steps(person))


def is_handed_over(person: Volunteer) -> bool:
    """Return whether the account holds hours that only one coordinator says are its owner's."""
    return has_step(person, *_CLOSING_SPENDING)


def needs_confirmation(person: Volunteer) -> bool:
    return bool(list_participants(person))


def has_unconfirmed_password(person: Volunteer) -> bool:
    is_unconfirmed = person.get("provisional_by") is not None or has_step(person, *CLOSING_POWERS)
    return is_unconfirmed and person["password_hash"] is not None


def has_unexamined_password(person: Volunteer) -> bool:
    """Return whether the account has a password that is neither confirmed nor waiting for that."""
    is_waiting = has_unconfirmed_password(person) and not is_cleared_by_second_factor(person)
    is_examined = is_waiting or person.get("has_confirmed_password")
    return person["password_hash"] is not None and not is_examined


def new_check_number() -> str:
    return f"{secrets.randbelow(10**6):06}"


def get_check_number(person: Volunteer) -> str | None:
    """Return the number that a confirmation must quote, if it needs one."""
    return person.get("check_number") if has_unconfirmed_password(person) else None


def get_version(person: Volunteer) -> str:
    """Return a value that changes with every further step or reset. It covers no secret."""
    steps = [(step["step"], step["by"], int(step["at"].timestamp())) for step in list_steps(person)]
    state = (steps, person.get("provisional_by"), get_check_number(person) is not None)
    return hashlib.sha256(repr(state).encode()).hexdigest()[:16]


def add_step(
    person: Volunteer, name: str, by: str | None, at: datetime, record_id: str | None = None
) -> VolunteerChanges:
    """Return the update that adds a step. A repeated step keeps the time of its first occurrence.

    ``by`` is the member of staff who took it or typed the number that it relied on, and
    ``record_id`` the claimed or merged profile.
    """
    step = UnconfirmedStep(step=name, by=by, record_id=record_id, since=at, at=at)
    others = []
    for earlier in list_steps(person):
        if (earlier["step"], earlier["by"], earlier["record_id"]) == (name, by, record_id):
            step["since"] = earlier["since"]
        else:
            others.append(earlier)
    return {"unconfirmed": [*others, step]}


def remove_steps(
    person: Volunteer, names: Collection[str] = (), record_id: str | None = None
) -> VolunteerChanges:
    """Return the update, if any, that removes the steps with these names or about this profile."""
    remaining = [
        step
        for step in list_steps(person)
        if step["step"] not in names and not (record_id and step["record_id"] == record_id)
    ]
    return {"unconfirmed": remaining} if remaining != list_steps(person) else {}


def note_edits(
    person: Volunteer, changes: VolunteerChanges, by: str, at: datetime, today: date
) -> VolunteerChanges:
    """Return the update that records who changed the phone, ID number or age.

    A number that the owner enters with her password replaces one that staff typed.
    """
    names = [name for name in _EVIDENCE_FIELDS if name in changes]
    updates = remove_steps(person, names)
    if by != person["_id"]:
        for name in names:
            updates |= add_step({**person, **updates}, name, by, at)
    if "phone" in changes:
        updates["phone_proved_at"] = None
    if "birth_date" in changes:
        updates |= _note_age_change({**person, **updates}, changes["birth_date"], by, at, today)
    return updates


def _note_age_change(
    person: Volunteer, born: str, by: str, at: datetime, today: date
) -> VolunteerChanges:
    """Return the update that keeps one coordinator from putting an adult under a guardian."""
    if not age_range(born, today).may_be_under(ADULT_AGE):
        return remove_steps(person, ["age"])
    if age_range(person["birth_date"], today).may_be_under(ADULT_AGE):
        return {}
    changes = add_step(person, "age", by, at)
    if person.get("guardian_links"):  # left from their childhood
        changes["guardian_links"] = []
    return changes


def get_editor(person: Volunteer, name: str) -> str | None:
    """Return the member of staff who changed the "phone" or "identity", until that is confirmed.

    Without a recorded step, that is whoever last entered the phone.
    """
    if step := next((step for step in list_steps(person) if step["step"] == name), None):
        return step["by"]
    editor = person.get("reached_by", {}).get("sms") if name == "phone" else None
    # A number that was entered with the profile, or by its owner, is no change by staff.
    return None if editor in (person["_id"], person.get("created_by")) else editor


def is_cleared_by_second_factor(person: Volunteer) -> bool:
    """Return whether the second factor is older than the resets, so that it proves the owner."""
    enabled_at = (person.get("second_factor") or {"since": None})["since"]
    resets = [step["since"] for step in list_steps(person) if step["step"] == "reset"]
    return bool(enabled_at and resets and enabled_at <= min(resets))


def list_participants(person: Volunteer) -> set[str | None]:
    """Return who took the unconfirmed steps. None stands for the holder of the phone."""
    participants = {step["by"] for step in list_steps(person)}
    # None is dropped only on the right, where it means "nobody". A step's None stays, so that a
    # reset by code still needs confirmation.
    return participants | ({person.get("provisional_by"), get_editor(person, "phone")} - {None})


def confirmation_changes(person: Volunteer, excepting: str | None = None) -> VolunteerChanges:
    """Return the update that confirms all steps but those taken by ``excepting``."""
    own = [step for step in list_steps(person) if excepting and step["by"] == excepting]
    changes: VolunteerChanges = {"unconfirmed": own}
    if not excepting or person.get("provisional_by") != excepting:
        changes["provisional_by"] = None
    if get_editor(person, "phone") not in (None, excepting):
        changes |= own_phone_changes(person)
    if not has_unconfirmed_password({**person, **changes}):
        changes["check_number"] = None
        if has_unconfirmed_password(person):
            changes["has_confirmed_password"] = True
    return changes


def own_phone_changes(person: Volunteer) -> VolunteerChanges:
    """Return the update after which the phone counts as the owner's, whoever typed it."""
    return {
        "reached_by": {
            # This is only a default: without a record, the profile's creator typed the email
            # address.
            "email": person.get("created_by"),
            **person.get("reached_by", {}),
            "sms": None,
        }
    }
