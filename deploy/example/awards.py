"""Create the example's award rounds: one with a winner, and one under way."""

from deploy.example import county
from deploy.example.api_client import ExampleClient
from shared.json_types import JsonDict

_WORKPLACES = {"title": "巾帼文明岗", "nominee_type": "workplace", "approval": "示例批文1号"}
_PEOPLE = {"title": "最美巾帼志愿者", "nominee_type": "person", "min_age": 18}


def publish_first_notice(cast: ExampleClient) -> None:
    """Put a workplace on notice before the simulated months."""
    nominee = {"name": "青禾镇卫生院护理组", "deeds": "每月为独居老人上门量血压、送药。"}
    _publish(cast, nominee | {"award_id": _open_round(cast, _WORKPLACES, -86)})


def complete_awards(cast: ExampleClient) -> None:
    """Award the workplace, and open a round with one notice and one nomination to review."""
    [workplace] = cast.get("nominations", "coordinator")["items"]
    cast.send(f"nominations/{workplace['nomination_id']}/award", {}, "coordinator")
    scope = {"award_id": _open_round(cast, _PEOPLE, -10)}
    nominee = {
        "name": "孟春兰",
        "birth_date": "1966-04-12",
        "deeds": "十年来为留守儿童免费辅导功课。",
    }
    _publish(cast, scope | nominee)
    nominee = {
        "volunteer_id": cast.people["沈玉兰"].volunteer_id,
        "deeds": "常年参加助老和环保志愿服务。",
    }
    cast.send("nominations", scope | nominee, "沈玉兰")


def _open_round(cast: ExampleClient, rules: JsonDict, first_day: int) -> str:
    body = {
        "organisation_id": cast.units[county.COUNTY],
        "level": "county",
        "places": 3,
        "starts": f"{cast.at(first_day, 0):%Y-%m-%d}",
        "nominate_by": f"{cast.at(first_day + 45, 0):%Y-%m-%d}",
    }
    return str(cast.send("awards", body | rules, "coordinator")["award_id"])


def _publish(cast: ExampleClient, nominee: JsonDict) -> None:
    body = nominee | {"organisation_id": cast.units[county.TOWN]}
    path = f"nominations/{cast.send('nominations', body, 'organiser')['nomination_id']}"
    for step, values in (
        ("review", {"opinion": "情况属实，同意推荐。"}),
        ("vet", {"confirmed": True, "evidence": "征求意见表"}),
        ("record_consent", {"confirmed": True, "evidence": "公示同意书"}),
        ("publish", {}),
    ):
        cast.send(f"{path}/{step}", values, "coordinator")
