"""Errors for unknown or inactive volunteers and organisations, and the rule for former staff."""

from collections.abc import Mapping
from typing import Any

from shared.refusal import Forbidden, NotFound


class NotActive(Forbidden):
    """Raised when a suspended or former volunteer's hours would be spent, donated, transferred or
    certified, all of which are irreversible.
    """

    zh = "该账号已停用或已退出，不能使用时间币，也不能开具证明。请联系妇联干部。"
    en = "This account is not active, so it cannot use time credits or create certificates."


class NoSuchVolunteer(NotFound):
    zh = "未找到该志愿者。"
    en = "Volunteer not found."


class NoSuchOrganisation(NotFound):
    zh = "未找到该组织。"
    en = "Organisation not found."


def has_lost_role_over(person: Mapping[str, Any], activity: Mapping[str, Any]) -> bool:
    """Return whether a role of the person was removed, and none that is left covers the activity.

    She can then neither close it nor check its corrections, although it still names her. A role
    that she keeps in another village does not help.
    """
    hosts_and_above = activity["organisation_path"].split("/")
    has_role = any(role["organisation_id"] in hosts_and_above for role in person.get("roles", ()))
    return bool(person.get("ended_roles")) and not has_role
