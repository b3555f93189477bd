"""The rule for when a listed record may become an account without a coordinator seeing its owner.

A listed record was entered or imported by staff, and has no password. Relatives share phones, so a
code or a link may open only the record of an ordinary adult, which nobody has used before. Any
other record needs a coordinator, who issues a sign-in code in person or decides a claim.

For example, the office lists a girl of 14 with her family's phone. Her record has the obstacle
"child", so she cannot be invited, and a reset or a claim sends no code to that phone.

A phone number alone names no listed record. Signing in by SMS and resetting by phone number
therefore open none, and WeChat can be linked only from an open account.
"""

from collections.abc import Sequence
from datetime import date
from typing import Final, Literal, NamedTuple

from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.volunteers import has_age_on_record
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from shared.time.births import age_range
from shared.time.dates import ADULT_AGE

Way = Literal["invitation", "claim", "reset"]
Obstacle = Literal["inactive", "child", "age_unknown", "powers", "used", "phone_in_doubt"]
"""A reason to keep a record closed.

"phone_in_doubt" means that staff changed the phone without a second person's confirmation, or that
the wrong person has got in before, and may hold that phone.
"""

_OVERCOME_BY: Final[dict[Way, set[Obstacle]]] = {
    "invitation": {"phone_in_doubt"},  # the coordinator chooses where the link goes
    "claim": {"age_unknown"},  # the claimant gives her birth date, which must be an adult's
    "reset": set(),
}


class RecordFacts(NamedTuple):
    """The facts about a listed record that are stored outside it."""

    merged: Sequence[Volunteer]  # the profiles that were merged into it
    has_powers: bool
    logged_actions: set[str]  # those of LOGGED_ACTIONS that its access log has


LOGGED_ACTIONS: Final = ("claim_undone", "invitation_used")


def list_obstacles(record: Volunteer, facts: RecordFacts, way: Way, today: date) -> set[Obstacle]:
    """Return the reasons why this way must not open the record. Without any, it may."""
    # The record shows the shifts and hours of every profile that was merged into it.
    profiles = [record, *facts.merged]
    was_account = any(profile["password_hash"] for profile in facts.merged)
    was_claimed = "claim_undone" in facts.logged_actions
    # A record that is listed again after its invitation was used had that invitation withdrawn.
    was_withdrawn = "invitation_used" in facts.logged_actions
    has_new_phone = evidence.get_editor(record, "phone") is not None
    applies: dict[Obstacle, bool] = {
        "inactive": record["status"] != "active",
        "child": any(may_be_child(profile, today) for profile in profiles),
        "age_unknown": not (has_age_on_record(record) or record.get("adult")),
        "powers": facts.has_powers or has_held_role(record),
        "used": was_account or was_claimed or may_have_been_used(record),
        "phone_in_doubt": has_new_phone or was_withdrawn or evidence.has_step(record, "opened"),
    }
    return {obstacle for obstacle in applies if applies[obstacle]} - _OVERCOME_BY[way]


def may_be_child(person: Volunteer, today: date) -> bool:
    """Return whether the birth date may be a minor's, or the profile has or had a guardian."""
    born = person["birth_date"]
    if born and age_range(born, today).may_be_under(ADULT_AGE):
        return True
    # Only a child whom a guardian brought has a ``stated_age``.
    return bool(person["guardian"] or person.get("guardian_links") or person.get("stated_age"))


def has_held_role(person: Volunteer) -> bool:
    return bool(person["grants"] or person.get("role_history"))


def may_have_been_used(record: Volunteer) -> bool:
    """Return whether a password may have been deleted, as by leaving, or a merge was undone."""
    steps = (*record["standings"], *record.get("merge_history", ()))
    was_reset = record.get("had_own_password", False)
    return was_reset or any(step["step"] in ("left", "undone") for step in steps)


def closing_changes(account: Volunteer) -> VolunteerChanges:
    """Return the update that makes an account a listed record again, with no way in."""
    return {
        **evidence.remove_steps(account, ["reset"]),
        "password_hash": None,
        "provisional_by": None,
        "check_number": None,
        "phone_proved_at": None,
        "set_aside": None,
        "second_factor": None,
    }
