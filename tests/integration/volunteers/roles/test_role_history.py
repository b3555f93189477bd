"""The history of roles is only added to, and whoever is above sees what a role was used for."""

from typing import Any

from tests.integration.volunteers.conftest import House
from tests.integration.volunteers.roles.test_grants import give, take


def history(house: House, of: str) -> list[tuple[str, str, str | None]]:
    told = house.call("GET", f"/volunteers/{house.who(of)['_id']}", "root").get_json()
    return [(one["step"], one["role"], one["by"]) for one in told["role_history"]]


def uses(house: House, of: str, by: str) -> Any:
    return house.call("GET", f"/grants/{house.who(of)['_id']}/uses", by)


def test_who_gave_and_who_took_stays(house: House) -> None:
    giver, taker = house.who("coordinator")["_id"], house.who("administrator")["_id"]
    assert history(house, "organiser") == [("given", "organiser", None)]
    give(house, "coordinator", "volunteer", "organiser", "东一镇")
    take(house, "administrator", "volunteer", "organiser", "东一镇")
    first = [("given", "organiser", giver), ("taken", "organiser", taker)]
    assert history(house, "volunteer") == first
    give(house, "administrator", "volunteer", "coordinator", "东一镇")
    path = f"/volunteers/{house.who('volunteer')['_id']}/leave"
    assert house.call("POST", path, "administrator", json={}).status_code == 200
    again = [("given", "coordinator", taker), ("taken", "coordinator", taker)]
    assert history(house, "volunteer") == first + again


def test_a_role_from_before_the_history_is_in_it_once_it_is_taken(house: House) -> None:
    take(house, "coordinator", "organiser", "organiser", "东一镇")
    steps = [("given", "organiser", None), ("taken", "organiser", house.who("coordinator")["_id"])]
    assert history(house, "organiser") == steps


def test_whom_a_coordinator_looked_at_is_seen_by_who_could_dismiss_her(house: House) -> None:
    her = house.who("volunteer")["_id"]
    house.call("GET", f"/volunteers/{her}", "coordinator")
    [seen] = uses(house, "coordinator", "administrator").get_json()["items"]
    assert (seen["what"], seen["whom"]) == ("details", [{"volunteer_id": her, "name": "王小芳"}])
    assert uses(house, "administrator", "coordinator").status_code == 403
    assert uses(house, "coordinator", "coordinator").status_code == 200, "her own"


def test_who_is_outside_one_s_scope_is_only_counted(house: House) -> None:
    give(house, "root", "coordinator", "coordinator", "西区")
    house.call("GET", f"/volunteers/{house.who('stranger')['_id']}", "coordinator")
    take(house, "root", "coordinator", "coordinator", "西区")
    [seen] = uses(house, "coordinator", "administrator").get_json()["items"]
    assert (seen["whom"], seen["others"]) == ([], 1)
