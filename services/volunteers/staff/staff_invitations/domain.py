"""The stored form of an invitation, its status and its errors.

An invitation is revoked by hand, but becomes void by itself: for example when the inviter loses her
role, is suspended or signs out everywhere, or when the organisation closes.
"""

from datetime import datetime, timedelta
from typing import Literal, NotRequired, TypedDict

from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Organisation, RoleGrant, Volunteer
from shared.refusal import Conflict, Forbidden, Invalid

VALIDITY = timedelta(days=7)
Status = Literal["open", "used", "revoked", "expired", "void"]


class HandedRole(TypedDict):
    role: str
    organisation_id: str


class HandOver(TypedDict):
    """The terms of an invitation to take over a cadre's work; see the feature work_handovers."""

    predecessor_id: str
    successor_id: str | None  # None until somebody uses the link
    parts: list[str]
    roles: list[HandedRole]
    accepted_at: datetime | None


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
    is_void: NotRequired[bool]  # keeps it void if the cause ends, as when an office reopens
    hand_over: NotRequired[HandOver]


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
    zh = "这是邀请人的手机号，请填写您本人的。"
    en = "This is the inviter's phone. Enter your own."


def status_of(
    invitation: Invitation, inviter: Volunteer, organisation: Organisation, now: datetime
) -> Status:
    """Return the status. An invitation that was void once stays void."""
    if invitation["used_by"]:
        return "used"
    if invitation["revoked_by"]:
        return "revoked"
    if invitation["expires_at"] <= now:
        return "expired"
    issued_at = invitation["at"]
    grants: list[RoleGrant] = [  # by id, because the paths in grants follow a move only later
        {**grant, "organisation_path": organisation["path"]}
        for grant in inviter["grants"]
        if grant["at"] <= issued_at and f"/{grant['organisation_id']}/" in organisation["path"]
    ]
    # A coordinator may offer her own work although she cannot grant its role: an approver will.
    is_own_work = "hand_over" in invitation and (
        invitation["hand_over"]["predecessor_id"] == inviter["_id"]
    )
    role = "organiser" if is_own_work else invitation["role"]
    is_valid = (
        not invitation.get("is_void")
        and organisation["status"] == inviter["status"] == "active"
        and not inviter.get("provisional_by")
        # No status change since: a suspension voids it even after reinstatement.
        and all(step["at"] <= issued_at for step in inviter["standings"])
        and invitation.get("generation", 0) >= inviter.get("generation", 0)
        and roles.can_grant(grants, role, organisation["path"])
    )
    return "open" if is_valid else "void"
