"""Which roles a sender may hand over, and the status of a hand-over."""

from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.staff.staff_invitations.domain import HandOver, Invitation, status_of
from shared.refusal import Conflict, Forbidden, Invalid

OFFICE_URL = "/office/grants/hand-over"
SUCCESSOR_URL = "/me/hand-over"
LINK_URL = "/register/successor"
NEW_OFFICE_URL = "/session/renew?next=/office"
"""Opens the office with the roles that have just passed, which her open session lacks."""

Status = Literal["open", "accepted", "completed", "declined", "withdrawn", "expired", "void"]
"""An "open" hand-over awaits the successor, and an "accepted" one an approver."""
PENDING = ("open", "accepted")
_ONE_DEPARTURE = timedelta(days=1)


class NothingToHandOver(Forbidden):
    zh = "对方没有可由您交接的角色。在任的同级同事，须由她本人或上级办理交接。"
    en = (
        "This person has no role that you could hand over. A serving colleague of your own rank "
        "hands over her work herself, or a superior does."
    )


class OfficeClosed(NothingToHandOver):
    """Raised when the only roles are in closed organisations. It keeps the problem type."""

    problem_type = NothingToHandOver.problem_type
    zh = "{name}已合并或停用，它的角色不能交接。请系统管理员为接手人分配现单位的角色。"
    en = (
        "{name} has been merged or closed, so its roles cannot be handed over. Ask an "
        "administrator to give the successor a role in the organisation that does its work now."
    )


class HandOverPending(Conflict):
    zh = "已有一次交接在等待确认。如要更改，请先撤回。"
    en = "A hand-over is already waiting. Withdraw it first to change it."


class HandOverClosed(Conflict):
    zh = "这次交接已完成、撤回、过期或失效。如仍需交接，请对方重新发起。"
    en = "This hand-over is completed, withdrawn, expired or void. Ask for a new one if needed."


class NotYetAccepted(Conflict):
    zh = "接手人还没有确认接手，请等她确认后再同意。"
    en = "The successor has not accepted yet. Approve the hand-over once she has."


class NotTheSuccessor(Forbidden):
    zh = "这次交接不是交给您的。"
    en = "This hand-over is not addressed to you."


class OwnSuccessor(Invalid):
    zh = "接手人不能是交出人，也不能是您本人。"
    en = "The successor can be neither the person who leaves nor you."


class SuccessorHasNoAccount(Invalid):
    zh = "她已在名册中，但还不能用密码登录。请先打开她的档案，邀请她开通账号。"
    en = "She is listed, but has no password yet. Open her profile and invite her to set one."


class RolesMustPass(Invalid):
    zh = "接手人还不是本单位的妇联干部，请把角色一并交接。"
    en = "The successor is not yet a coordinator here. Hand over the roles too."


class Office(NamedTuple):
    """A role in an organisation."""

    role: str
    organisation: Organisation


class WorkHandover(NamedTuple):
    """A hand-over with the present state of everybody and everything that it names."""

    invitation: Invitation
    sender: Volunteer
    predecessor: Volunteer
    successor: Volunteer | None
    offices: list[Office]
    """The roles that define its scope, the highest first. They pass if "roles" is a part."""

    @property
    def id(self) -> str:
        return self.invitation["_id"]

    @property
    def terms(self) -> HandOver:
        return self.invitation["hand_over"]

    @property
    def passing_offices(self) -> list[Office]:
        return self.offices if "roles" in self.terms["parts"] else []

    def list_new_offices(self, successor: Volunteer | None) -> list[Office]:
        """Return the passing roles that the successor does not have yet."""
        grants = successor["grants"] if successor else []
        held = {(grant["role"], grant["organisation_id"]) for grant in grants}
        return [
            row for row in self.passing_offices if (row.role, row.organisation["_id"]) not in held
        ]

    def is_managed_by(self, person: Volunteer) -> bool:
        """Return whether the person sent it, or could grant and remove all its roles."""
        return person["_id"] == self.sender["_id"] or can_grant_all(person, self.offices)

    def status(self, now: datetime) -> Status:
        invitation = self.invitation
        status = status_of(invitation, self.sender, self.offices[0].organisation, now)
        if status == "used":
            return "completed"
        if status == "revoked":
            is_declined = invitation["revoked_by"] == self.terms["successor_id"]
            return "declined" if is_declined else "withdrawn"
        if status == "expired":
            return "expired"
        if status == "void" or not self._is_still_possible():
            return "void"
        return "accepted" if self.terms["accepted_at"] else "open"

    def _is_still_possible(self) -> bool:
        """Return whether the sender could send it today, and the successor was never away."""
        sent_at = self.invitation["at"]
        successor = self.successor
        if successor and successor["status"] != "active":
            return False
        if successor and any(step["at"] > sent_at for step in successor["standings"]):
            return False
        return all(
            office.organisation["status"] == "active"
            and can_hand_over(self.sender, self.predecessor, office)
            for office in self.offices
        )


def can_grant_all(person: Volunteer, offices: list[Office]) -> bool:
    return all(
        roles.can_grant(person["grants"], role, organisation["path"])
        for role, organisation in offices
    )


def list_last_roles(person: Volunteer) -> list[tuple[str, str]]:
    """Return her roles with their organisations' ids or, if she has none, those that she lost last.

    Roles that were removed within a day of each other count as one departure.
    """
    if person["grants"]:
        return [(grant["role"], grant["organisation_id"]) for grant in person["grants"]]
    losses = [step for step in roles.history(person) if step["step"] == "taken"]
    latest = [step for step in losses if losses[-1]["at"] - step["at"] <= _ONE_DEPARTURE]
    return [*dict.fromkeys((step["role"], step["organisation_id"]) for step in latest)]


def can_hand_over(sender: Volunteer, predecessor: Volunteer, office: Office) -> bool:
    """Return whether the sender may hand over the predecessor's work in one role.

    A coordinator hands over her own work. Anybody else must be able to grant the role, and must
    rank above the predecessor there while she serves. For example, one of a town's two
    administrators cannot give away the other's work, but the county's administrator can.
    """
    path = office.organisation["path"]
    if (office.role, office.organisation["_id"]) not in list_last_roles(predecessor):
        return False
    if sender["_id"] == predecessor["_id"]:
        return roles.can_grant(sender["grants"], "organiser", path)
    if not roles.can_grant(sender["grants"], office.role, path):
        return False
    serving = predecessor["grants"] if predecessor["status"] == "active" else []
    covering = (grant for grant in serving if path.startswith(grant["organisation_path"]))
    return all(roles.ranks_above(sender, grant) for grant in covering)
