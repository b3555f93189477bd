"""Confirm that a password set with a sign-in code belongs to the volunteer.

This two-person rule prevents account takeover: one coordinator issues the code and another checks
the volunteer's identity in person. Until then the account is provisional.
"""

from services.volunteers.context import Context
from services.volunteers.domain import roles
from services.volunteers.domain.records import Volunteer
from services.volunteers.store.records import retry_on_conflict
from shared.auth import Identity
from shared.refusal import Conflict, Forbidden
from shared.storage.repeats import is_retry


class IssuerVouches(Forbidden):
    """Raised when the code's issuer also tries to confirm the account."""

    zh = "登录码是您开具的，须由另一位管理员当面确认。"
    en = (
        "You issued this code, so another coordinator must confirm the volunteer's identity "
        "in person."
    )


class VouchesForHerself(Forbidden):
    """Raised when a coordinator tries to confirm their own account."""

    zh = "不能为自己确认，请由另一位管理员办理。"
    en = "You cannot confirm your own identity. Ask another coordinator."


class NothingToVouch(Conflict):
    """Raised when the account is not provisional."""

    zh = "这位志愿者的密码无须确认，或已由他人确认。"
    en = "This volunteer's password does not need confirming, or has already been confirmed."


def vouch_for_password(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Clear the provisional flag and log who did so. Takes effect with the next token.

    Raises OutOfScope, RanksAbove, VouchesForHerself, IssuerVouches, NothingToVouch.
    """

    def work() -> Volunteer:
        person = context.store.people.get(volunteer_id)
        actor.must_reach("coordinator", person["organisation_path"])
        if actor.volunteer_id == volunteer_id:
            raise VouchesForHerself()
        if is_retry(person):
            return person
        roles.check_rank(context.store.people.get_actor(actor.volunteer_id), person)
        issuer = person.get("provisional_by")
        if issuer is None:
            raise NothingToVouch()
        if issuer == actor.volunteer_id:
            raise IssuerVouches()
        return context.store.people.change_silently(person, {"provisional_by": None})

    person = retry_on_conflict(work)
    context.store.accesses.record(actor.volunteer_id, [volunteer_id], "vouched", context.clock())
    return person
