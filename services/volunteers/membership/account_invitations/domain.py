"""The rules for whom an invitation may be sent to, its status, and its errors.

An invitation is "locked" after too many wrong PINs. It is "void" if its conditions no longer hold:
for example, the inviter lost her role, or another profile was merged into the invited one.
"""

from datetime import datetime
from typing import Literal

from services.volunteers.core.people.domain.opening import Obstacle, may_have_been_used
from services.volunteers.core.people.domain.volunteers import (
    AlreadyMerged,
    StandingUnfit,
    is_unclaimed,
)
from services.volunteers.core.records.domain.types import AccountInvitation, Volunteer
from shared.refusal import Conflict, Forbidden, Invalid, Refusal

PIN_LENGTH = 4
MAX_WRONG_PINS = 5
Status = Literal["none", "open", "used", "withdrawn", "expired", "locked", "void"]


class HasAccount(Conflict):
    zh = "此人已有账号，无需邀请。她忘记密码的，可在登录页重设，或由您当面开具登录码。"
    en = (
        "This volunteer has an account. If she has forgotten her password, she can reset it, "
        "or you can issue a sign-in code in person."
    )


class AdulthoodUnknown(Conflict):
    zh = "此人没有出生日期。请先确认她已成年，或补填出生日期，再发邀请。"
    en = "This volunteer's age is unknown. Confirm that she is an adult, or add her date of birth."


class CodeInPersonNeeded(Conflict):
    """Raised for a record that opens more than an ordinary adult's own shifts and hours."""

    zh = (
        "此人不能用链接邀请（未成年、担任队长等职务，或账号曾被使用过）。请当面核对证件，"
        "再为她开具登录码。"
    )
    en = (
        "A link cannot invite a minor, someone with duties such as leading a team, or someone "
        "whose account has been used before. Check her ID in person and issue a sign-in code."
    )


class AccountInvitationInvalid(Forbidden):
    """Raised alike for an unknown token and for any invitation that is not open."""

    zh = (
        "这个邀请链接不完整、已使用或已失效。如果您已设置密码，请直接登录；如果没有，"
        "请立即告诉邀请您的妇联干部。"
    )
    en = (
        "This link is incomplete, used or no longer valid. If you have set your password, sign in. "
        "If not, tell the coordinator who invited you at once."
    )


class PinWrong(Invalid):
    zh = "口令不正确，还可以试{left}次。请向邀请您的妇联干部核对。"
    en = "That PIN is incorrect. Tries left: {left}. Ask the coordinator who invited you."


class AccountConfirmed(Conflict):
    """Raised when withdrawing a used invitation would lock out a volunteer who was confirmed."""

    zh = (
        "妇联干部已当面核对过她的身份，邀请不能再撤回。如账号被他人使用，请为她开具登录码，"
        "重设密码。"
    )
    en = (
        "A coordinator has checked this volunteer's ID, so the invitation cannot be withdrawn. "
        "If somebody else uses her account, issue a sign-in code so that she can set a new "
        "password."
    )


def find_refusal(person: Volunteer, obstacles: set[Obstacle]) -> Refusal | None:
    """Return the error for inviting a person whose record has these obstacles, if there is one."""
    if person.get("merged_into"):
        return AlreadyMerged(number=person["number"])
    if "inactive" in obstacles:
        return StandingUnfit()
    if person["password_hash"]:
        return HasAccount()
    if not is_unclaimed(person) or obstacles - {"age_unknown"}:
        return CodeInPersonNeeded()
    return AdulthoodUnknown() if obstacles else None


def get_status(
    person: Volunteer, inviter: Volunteer, now: datetime, *, wrong_pins: int, is_invitable: bool
) -> Status:
    """Return the status of the person's invitation, which ``inviter`` issued."""
    invitation = person["invitation"]
    if invitation["withdrawn_at"]:
        return "withdrawn"
    if invitation["used_at"]:
        return "used"
    if invitation["expires_at"] <= now:
        return "expired"
    if wrong_pins >= MAX_WRONG_PINS:
        return "locked"
    is_valid = _is_same_record(person, invitation) and _has_authority(inviter, person, invitation)
    return "open" if is_valid and is_invitable else "void"


def _is_same_record(person: Volunteer, invitation: AccountInvitation) -> bool:
    """Return whether the record's generation and merge history are as when it was invited."""
    return (
        person.get("generation", 0) == invitation["generation"]
        and len(person.get("merge_history", ())) == invitation["merge_steps"]
    )


def _has_authority(inviter: Volunteer, person: Volunteer, invitation: AccountInvitation) -> bool:
    """Return whether the inviter still has her account, and her role over the person.

    Organisations are compared by id, because the paths in grants follow a move only later.

    The role must be a coordinator's or administrator's, and date from before the invitation. Losing
    and regaining it therefore does not revive the link.
    """
    return inviter.get("generation", 0) <= invitation["inviter_generation"] and any(
        grant["role"] != "organiser"
        and grant["at"] <= invitation["at"]
        and f"/{grant['organisation_id']}/" in person["organisation_path"]
        for grant in inviter["grants"]
    )


def can_withdraw(person: Volunteer) -> bool:
    """Return whether the invitation is unused, or nobody has confirmed the account it opened.

    A used invitation also stays if the profile was merged away, or if its history shows that it may
    have had another password.
    """
    invitation = person.get("invitation")
    if not invitation or invitation["withdrawn_at"]:
        return False
    if not invitation["used_at"]:
        return True
    is_provisional = person.get("provisional_by") is not None
    return is_provisional and not (may_have_been_used(person) or person.get("merged_into"))
