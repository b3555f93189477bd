"""The stored form of an invitation, its status and its errors."""

from datetime import datetime, timedelta
from typing import Literal, NotRequired, TypedDict

from services.volunteers.people.domain import roles
from services.volunteers.records.domain.types import Organisation, Volunteer
from shared.refusal import Conflict, Forbidden, Invalid

VALIDITY = timedelta(days=7)
Status = Literal["open", "used", "revoked", "expired", "void"]


class Invitation(TypedDict):
    _id: str
    token_hash: str
    role: str
    organisation_id: str
    by: str
    at: datetime
    expires_at: datetime
    used_by: str | None
    revoked_by: str | None
    ended_at: datetime | None  # when it was used or revoked
    generation: NotRequired[int]  # of the inviter's account


class InvitationInvalid(Forbidden):
    """Raised for an unknown token and for any invitation that is not open."""

    zh = "此邀请不完整、已使用、已过期或已失效。请向邀请人索取新的链接。"
    en = "This invitation is incomplete, used, expired or no longer valid. Ask for a new link."


class InvitationUsed(Conflict):
    zh = "此邀请已被使用。如需收回权限，请在“权限管理”中撤销角色。"
    en = "This invitation has been used. Remove the role under Roles and permissions instead."


class OwnInvitation(Forbidden):
    zh = "这是您自己发出的邀请，请发给同事，由同事本人打开。"
    en = "This is your own invitation. Send it to your colleague to open."


class InvitersPhone(Invalid):
    zh, en = "这是邀请人的手机号，请填写您本人的。", "This is the inviter's phone. Enter your own."


class IdentityNumberNeeded(Invalid):
    """Raised when a new second person could not be told from the inviter."""

    zh = "请填写身份证号。使用其他证件的，请先注册为志愿者，再打开此邀请。"
    en = "Enter your ID number. With another document, register first and then open this link."


def status_of(
    invitation: Invitation, inviter: Volunteer, organisation: Organisation, now: datetime
) -> Status:
    """Return the status. A role that the inviter lost and regained revives nothing."""
    if invitation["used_by"]:
        return "used"
    if invitation["revoked_by"]:
        return "revoked"
    if invitation["expires_at"] <= now:
        return "expired"
    issued_at = invitation["at"]
    grants = [grant for grant in inviter["grants"] if grant["at"] <= issued_at]
    is_valid = (
        organisation["status"] == inviter["status"] == "active"
        and not inviter.get("provisional_by")
        and all(step["at"] <= issued_at for step in inviter["standings"])
        and invitation.get("generation", 0) >= inviter.get("generation", 0)
        and roles.can_grant(grants, invitation["role"], organisation["path"])
    )
    return "open" if is_valid else "void"
