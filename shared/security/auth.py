"""Roles, the caller's identity and permission checks.

A *grant* is a role in one subtree: a coordinator of "/county/town/" also *reaches*
"/county/town/village/". A *power* is any permission to see or change another person's data, such as
a role or leading a team, and its *holder* is the person who has it. A session *opens* powers if
they may be used in it. After signing in by SMS code, for example, a coordinator's are closed.
The *security baseline* is an optional set of stricter rules for staff sessions.
"""

from dataclasses import dataclass, field, replace
from typing import Literal

from shared.refusal import Forbidden

ROLES = ("volunteer", "organiser", "coordinator", "administrator")
ALONE_REASON = "alone_reason"
"""The field of any command's body or form that asks to decide without a second person."""

Proof = Literal["password", "phone", "staff"]
"""The evidence behind a session.

password  a secret that nobody but the owner could have set; only this proof opens powers
phone     an SMS code, WeChat, or a password that was set with a code sent by SMS or email
staff     one member of staff handed the account over, and no second person has confirmed that
"""

Rank = Literal["volunteer", "staff", "administrator"]
"""The class of a session under the security baseline, whether or not its powers are open."""
Restriction = Literal["second_factor", "network"]
"""The reason for which the security baseline closes a session's powers."""

ROLE_NAMES_ZH = {
    "volunteer": "志愿者",
    "organiser": "活动负责人",
    "coordinator": "妇联干部",
    "administrator": "系统管理员",
}


def name_with_key(name: str, key_name: str | None) -> str:
    """Return an actor's name or number for display, with the API key that acted for them."""
    return f"{name} (API: {key_name})" if key_name else name


class RoleMissing(Forbidden):
    """Raised when the caller does not hold the required role in any organisation."""

    zh = "此操作需要“{called}”权限。"
    en = "You need the {role} role to do this."

    def __init__(self, *, role: str) -> None:
        super().__init__(role=role, called=ROLE_NAMES_ZH[role])


class OutOfScope(Forbidden):
    """Raised when the caller holds the role, but not for this organisation."""

    zh = "您无权处理该组织的事务。"
    en = "You do not have permission for this organisation."


class NotVouched(Forbidden):
    """Raised when a password set with an issued code has not been confirmed by a second person.

    Until then, the caller could be the coordinator who issued the code.
    """

    zh = (
        "您的密码或手机号是经妇联干部办理设置的。请另一位妇联干部当面确认是您本人，之后才能办理此事；"
        "报名、签到、签退和查看不受影响。如已确认，请退出后重新登录。"
    )
    en = (
        "A coordinator helped to set your password or phone number. Ask another coordinator "
        "to confirm your identity in person. Until then you can only sign up, check in "
        "and out, and view pages. If it has been confirmed, sign out and in again."
    )


class PasswordSignInNeeded(Forbidden):
    """Raised when a limited session attempts something that needs the password."""

    zh = "办理此事需要用密码登录，请在菜单中点“用密码登录”。"
    en = "To do this, choose “Sign in with password” in the menu."


class ConfirmationNeeded(Forbidden):
    """Raised when a recovered or handed-over account attempts more than its evidence allows."""

    zh = (
        "办理此事前，请先找妇联干部当面确认是您本人（妇联干部须找系统管理员）。"
        "如已确认，请退出后重新登录。"
    )
    en = (
        "Before you can do this, ask a coordinator to confirm your identity in person "
        "(coordinators ask an administrator). If it has been confirmed, sign out and in again."
    )


class SecondFactorNeeded(Forbidden):
    """Raised when the security baseline is on and a member of staff has no second factor."""

    zh = "本单位要求工作人员使用两步验证，请先在“我的资料”中开启。"
    en = "This office requires two-step verification for staff. Turn it on in “My profile” first."


class OutsideAdminNetworks(Forbidden):
    """Raised when an administrator's request comes from outside ``ADMIN_NETWORKS``."""

    zh = "系统管理员只能在单位指定的网络中办理此事。请连接单位网络，或联系运维人员。"
    en = (
        "Administrators can do this only from the office's approved networks. "
        "Connect to one, or ask whoever runs the server."
    )


@dataclass(frozen=True, slots=True)
class Grant:
    """A role within the subtree of one organisation; ``/`` is the whole tree."""

    role: str
    organisation_path: str


@dataclass(frozen=True, slots=True)
class ActingKey:
    """The API key with which a program acts in its creator's name."""

    key_id: str
    name: str
    organisation_id: str
    permissions: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Identity:
    """A person who is signed in. A higher role includes the lower ones."""

    volunteer_id: str
    number: str  # the volunteer number
    grants: tuple[Grant, ...] = ()
    language: str = "zh"
    provisional: bool = False
    """Staff helped to set the password or phone, as yet unconfirmed: no roles, few commands."""
    session_id: str = field(default="", compare=False)
    since: int = field(default=0, compare=False)
    """The token's issue time in Unix seconds. A revocation with a later time applies to it."""
    name: str = field(default="", compare=False, repr=False)
    """Display name for the page header. Empty if the token has none."""
    child_ids: tuple[str, ...] = field(default=(), compare=False, repr=False)
    """The children whom a coordinator linked to this person. Guardians are never part of events."""
    limited: bool = False
    """Signed in without a password: no powers and no changes to the account."""
    alone_reason: str | None = field(default=None, compare=False, repr=False)
    """The current request's ``ALONE_REASON``, as sent. It is never part of a token."""
    key: ActingKey | None = None
    """Set if a program is calling. The person is then the key's creator, with the key's grant."""
    proof: Proof = "password"
    generation: int = field(default=0, compare=False)
    """The account's generation when the token was issued: see shared/security/generations.py."""
    rank: Rank | None = field(default=None, compare=False)
    """None unless the token was issued under the security baseline."""
    active_at: int = field(default=0, compare=False)
    """The last recorded action in Unix seconds, if the session has an idle limit."""
    restriction: Restriction | None = None
    home_branch_id: str = field(default="", compare=False)
    """The branch, such as a county, whose site a person without roles sees. It grants no access."""

    @property
    def opens_powers(self) -> bool:
        """Whether the session may use anything that opens or changes another person's data."""
        return self.proof == "password" and not (
            self.limited or self.provisional or self.restriction
        )

    @property
    def closed_powers(self) -> Forbidden | None:
        """The error that says how to open powers, or None if they are open."""
        if self.opens_powers:
            return None
        if self.limited:
            return PasswordSignInNeeded()
        if self.restriction:
            return OutsideAdminNetworks() if self.restriction == "network" else SecondFactorNeeded()
        return NotVouched() if self.provisional else ConfirmationNeeded()

    @property
    def holder_id(self) -> str | None:
        """The id to compare with a power's holder, such as a team's leader. A key has none."""
        return self.own_id if self.opens_powers else None

    @property
    def own_id(self) -> str | None:
        """The id whose own records the caller may use. A key has none."""
        return None if self.key else self.volunteer_id

    @property
    def key_name(self) -> str | None:
        return self.key.name if self.key else None

    def restrict(self, restriction: Restriction) -> "Identity":
        """Return this identity without its powers."""
        return replace(self, restriction=restriction, grants=(), child_ids=())

    def holds(self, *holder_ids: str | None) -> bool:
        """Return whether the caller is one of a power's holders, and may use it in this session."""
        return self.holder_id is not None and self.holder_id in holder_ids

    def is_outside_key(self, path: str) -> bool:
        """Return whether a key is calling, and ``path`` lies outside its organisation."""
        return self.key is not None and not self.reaches("organiser", path)

    def require_password_sign_in(self) -> None:
        """Raise PasswordSignInNeeded in a limited session."""
        if self.limited:
            raise PasswordSignInNeeded

    def require_powers(self) -> None:
        """Raise the error that says how to open powers, whether or not the person has any."""
        if refusal := self.closed_powers:
            raise refusal

    def has(self, role: str) -> bool:
        """Return whether the person has ``role`` anywhere. Everyone signed in is a volunteer."""
        return role == "volunteer" or bool(self.paths(role))

    def paths(self, role: str) -> list[str]:
        """Return the paths of the subtrees in which the person has ``role`` or a higher one."""
        rank = ROLES.index(role)
        return [
            grant.organisation_path
            for grant in self.grants
            if grant.role in ROLES and ROLES.index(grant.role) >= rank
        ]

    def reaches(self, role: str, path: str) -> bool:
        """Return whether the person has ``role`` for the organisation at ``path``."""
        return any(path.startswith(scope) for scope in self.paths(role))

    def must_reach(self, role: str, path: str) -> None:
        """Require ``role`` for the organisation at ``path``.

        Raises OutOfScope, or the errors of ``require_powers`` if the session opens no powers.
        """
        if not self.reaches(role, path):
            self.require_powers()
            raise OutOfScope


def is_root_administrator(caller: Identity) -> bool:
    """Return whether the caller is an administrator of the root organisation (path /<id>/)."""
    return any("/" not in path.strip("/") for path in caller.paths("administrator"))
