"""Rules for team membership and leadership."""

from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any, Final

from services.volunteers.core.records.domain.types import Team, Volunteer
from shared.refusal import Conflict, Invalid

MAX_LEADERS = 10
MAX_TEAMS = 20
FindDissolved = Callable[[Iterable[str]], Collection[str]]
"""A query for those of some team ids whose teams are dissolved."""


class TeamDissolved(Conflict):
    zh = "该服务队已解散。"
    en = "This team has been dissolved."


class TeamExists(Conflict):
    zh = "该组织已有同名服务队。"
    en = "This organisation already has a team with this name."


class MemberBeforeFounding(Conflict):
    zh = "有队员从{since:date}起就在本队，早于成立的年份。请核对成立日期，或先修改队员的入队日期。"
    en = (
        "A member has belonged since {since:date}, before that founding year. Check the date, or "
        "first change the members' dates."
    )


class NotActive(Conflict):
    zh = "{name}的志愿者状态不是“正常”，不能加入服务队或担任队长。"
    en = "{name} is not an active volunteer and cannot join or lead a team."


class Outsider(Conflict):
    zh = "该志愿者属于您管理范围以外的组织，您不能把她加入本队。"
    en = (
        "This volunteer belongs to an organisation that you do not manage, so you cannot add "
        "her to this team."
    )


class AlreadyMember(Conflict):
    zh = "{name}已是本队队员。要修改入队日期，请点击她名下的“修改日期”。"
    en = "{name} is already a member. To change her first day, choose Dates below her name."


class LeaderStays(Conflict):
    zh = "队长不能直接退出或被移出本队，请先取消其队长职务。"
    en = "A leader cannot leave the team or be removed. Remove her as leader first."


class TooManyLeaders(Invalid):
    zh = "队长最多{most}人。"
    en = "A team can have up to {most} leaders."


class TooManyTeams(Conflict):
    zh = "一名志愿者最多加入{most}支服务队。"
    en = "A volunteer can join up to {most} teams."


class MemberInTooManyTeams(Conflict):
    zh = "队员{number}已加入另外{most}支服务队，本队暂不能恢复。请先让她退出其中一支。"
    en = (
        "Member {number} is in {most} other teams, the most allowed. She must leave one before "
        "this team can be restored."
    )


def exceeds_limit(team_ids: Collection[str], find_dissolved: FindDissolved) -> bool:
    """Return whether these are too many teams for one volunteer.

    A dissolved team stays in her record, so that it can be restored, but does not count.
    """
    if len(team_ids) <= MAX_TEAMS:
        return False
    return len(team_ids) - len(find_dissolved(team_ids)) > MAX_TEAMS


def check_leaders(leader_ids: Sequence[str]) -> list[str]:
    """Return the leader IDs in order, without duplicates. Raises TooManyLeaders."""
    unique = list(dict.fromkeys(leader_ids))
    if len(unique) > MAX_LEADERS:
        raise TooManyLeaders(field="leader_ids", most=MAX_LEADERS)
    return unique


def check_belongs(team: Team, person: Volunteer, in_charge: bool) -> None:
    """Raise Outsider if the volunteer is outside the team's organisation subtree.

    The check is skipped if the caller manages both (``in_charge``).
    """
    if not in_charge and not person["organisation_path"].startswith(team["organisation_path"]):
        raise Outsider()


def join(team: Team, person: Volunteer, find_dissolved: FindDissolved) -> list[str]:
    """Return the team IDs after joining. Raises TeamDissolved, NotActive, TooManyTeams."""
    if team["status"] != "active":
        raise TeamDissolved()
    if person["status"] != "active":
        raise NotActive(name=person["name"])
    teams: list[str] = [*dict.fromkeys([*person["team_ids"], team["_id"]])]
    if exceeds_limit(teams, find_dissolved):
        raise TooManyTeams(most=MAX_TEAMS)
    return teams


def leave(team: Team, person: Volunteer) -> list[str]:
    """Return the team IDs after leaving. Raises LeaderStays."""
    if team["status"] == "active" and person["_id"] in team["leader_ids"]:
        raise LeaderStays()
    return [team_id for team_id in person["team_ids"] if team_id != team["_id"]]


def event_payload(team: Team) -> dict[str, Any]:
    """Build the payload of the team_changed event."""
    keys: Final = (
        "name",
        "organisation_id",
        "organisation_path",
        "leader_ids",
        "status",
        "revision",
    )
    dates: dict[str, Any] = {
        key: team.get(key) for key in ("founded_on", "dissolved_on") if key in team
    }
    return {"team_id": team["_id"], **{key: team[key] for key in keys}, **dates}
