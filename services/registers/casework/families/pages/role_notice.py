"""The notice for an administrator, who reads no care record without the coordinator's role."""

from typing import TypedDict

from services.registers.context import Context
from shared.sole_decisions.own_role import OWN_ROLE_URL, can_take_own_role, find_path_without_role
from shared.web import current


class RoleNotice(TypedDict):
    """The variables of ``families/administrator.html``."""

    lacks_role: bool
    own_role_url: str  # empty unless she may take the role herself


def build_role_notice(context: Context) -> RoleNotice:
    by = current()
    return {
        "lacks_role": find_path_without_role(by) is not None,
        "own_role_url": OWN_ROLE_URL if can_take_own_role(by, context) else "",
    }
