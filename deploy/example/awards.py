"""Create the example's award rounds: one with a winner, and one under way."""

from deploy.example import county, programme
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict

_WORKPLACES = {"title": "巾帼文明岗", "nominee_type": "workplace", "approval": "示例批文1号"}
_PEOPLE = {"title": "最美巾帼志愿者", "nominee_type": "person", "min_age": 18}


def publish_first_notice(example: ExampleCounty) -> None:
    """Put a workplace on notice at the start of the programme."""
    nominee = {"name": "青禾镇卫生院护理组", "deeds": "每月为独居老人上门量血压、送药。"}
    award_id = _open_round(example, _WORKPLACES, programme.FIRST_DAY)
    _publish(example, nominee | {"award_id": award_id})


def complete_awards(example: ExampleCounty) -> None:
    """Award the workplace, and open a round with one notice and one nomination to review."""
    [workplace] = example.coordinator.get("nominations")["items"]
    example.coordinator.post(f"nominations/{workplace['nomination_id']}/award", {})
    scope = {"award_id": _open_round(example, _PEOPLE, -10)}
    nominee = {
        "name": "孟春兰",
        "birth_date": "1966-04-12",
        "deeds": "十年来为留守儿童免费辅导功课。",
    }
    _publish(example, scope | nominee)
    nominee = {
        "volunteer_id": example.users["沈玉兰"].volunteer_id,
        "deeds": "常年参加助老和环保志愿服务。",
    }
    example.users["沈玉兰"].post("nominations", scope | nominee)


def _open_round(example: ExampleCounty, rules: JsonDict, first_day: int) -> str:
    body = {
        "organisation_id": example.county_id,
        "level": "county",
        "places": 3,
        "starts": f"{example.at(first_day):%Y-%m-%d}",
        "nominate_by": f"{example.at(first_day + 45):%Y-%m-%d}",
    }
    return str(example.coordinator.post("awards", body | rules)["award_id"])


def _publish(example: ExampleCounty, nominee: JsonDict) -> None:
    body = nominee | {"organisation_id": example.organisations[county.TOWN]}
    path = f"nominations/{example.organiser.post('nominations', body)['nomination_id']}"
    for step, values in (
        ("review", {"opinion": "情况属实，同意推荐。"}),
        ("vet", {"confirmed": True, "evidence": "征求意见表"}),
        ("record_consent", {"confirmed": True, "evidence": "公示同意书"}),
        ("publish", {}),
    ):
        example.coordinator.post(f"{path}/{step}", values)
