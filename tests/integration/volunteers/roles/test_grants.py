"""Roles within subtrees: who gives them, who takes them, and that tokens follow."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from services.volunteers.people.domain.roles import LastAdministrator
from services.volunteers.roles.operations import RoleAssignment, revoke_role
from services.volunteers.store.format import STEPS
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.conftest import House
from tests.migrations import carried


def give(house: House, by: str, to: str, role: str, where: str) -> Any:
    sent = {
        "volunteer_id": house.who(to)["_id"],
        "role": role,
        "organisation_id": house.org(where),
    }
    return house.call("POST", "/grants", by, json=sent)


def take(house: House, by: str, from_: str, role: str, where: str) -> int:
    path = f"/grants/{house.who(from_)['_id']}/{role}/{house.org(where)}"
    status: int = house.call("DELETE", path, by).status_code
    return status


@pytest.mark.parametrize(
    ("by", "role", "where", "status"),
    [
        ("coordinator", "organiser", "东一镇", 201),
        ("coordinator", "organiser", "西一镇", 403),
        ("coordinator", "organiser", "试点市", 403),
        ("coordinator", "coordinator", "东一镇", 403),
        ("coordinator", "administrator", "东一镇", 403),
        ("organiser", "organiser", "东一镇", 403),
        ("administrator", "administrator", "东一镇", 201),
        ("administrator", "coordinator", "西一镇", 403),
        ("root", "administrator", "西区", 201),
    ],
)
def test_who_gives_what_where(
    town_hall: House, by: str, role: str, where: str, status: int
) -> None:
    assert give(town_hall, by, "stranger", role, where).status_code == status


def test_roles_are_published_on_each_change_and_by_the_migration(house, make_database):
    def published_roles(person):
        events = unpack_events(person["outbox"])
        return [event["data"]["roles"] for event in events if "roles" in event["data"]]

    people, key = house.store.people.collection, house.who("stranger")["_id"]
    role = {"role": "coordinator", "organisation_id": house.org("东一镇")}
    give(house, "root", "stranger", "coordinator", "东一镇")
    before = {"people": [people.find_one(key, {"outbox": 0})]}
    take(house, "root", "stranger", "coordinator", "东一镇")
    assert published_roles(people.find_one(key))[-2:] == [[role], []]
    [migrated] = carried(make_database("volunteers"), STEPS[0], before)["people"]
    assert published_roles(migrated) == [[role]]


def test_nobody_gives_to_herself(house: House) -> None:
    for role in ("root", "administrator", "coordinator"):
        answer = give(house, role, role, "organiser", "东一镇")
        assert answer.get_json()["type"] == "/problems/own-role"


def test_the_next_token_has_the_role(house: House) -> None:
    assert house.call("GET", "/volunteers", "volunteer").status_code == 403
    answer = give(house, "root", "volunteer", "coordinator", "东一镇")
    assert [one["role"] for one in answer.get_json()["roles"]] == ["coordinator"]
    listed = house.call("GET", "/volunteers", "volunteer").get_json()
    assert {item["name"] for item in listed["items"]} == {"王小芳", "张敏"}
    assert take(house, "administrator", "volunteer", "coordinator", "东一镇") == 204
    assert house.call("GET", "/volunteers", "volunteer").status_code == 403


def test_given_twice_it_stands_once(house: House) -> None:
    for _ in range(2):
        assert give(house, "root", "volunteer", "organiser", "东一镇").status_code == 201
    assert len(house.who("volunteer")["grants"]) == 1


def test_a_role_taken_back_gives_nothing_more(house: House) -> None:
    headers = house.signed_in("coordinator")
    assert take(house, "administrator", "coordinator", "coordinator", "东区") == 204
    sent = {
        "volunteer_id": house.who("volunteer")["_id"],
        "role": "organiser",
        "organisation_id": house.org("东一镇"),
    }
    assert house.call("POST", "/grants", headers=headers, json=sent).status_code == 401
    assert house.call("POST", "/grants", "coordinator", json=sent).status_code == 403


def test_taking_back(house: House) -> None:
    assert take(house, "coordinator", "administrator", "administrator", "东区") == 403
    assert take(house, "organiser", "coordinator", "coordinator", "东区") == 403
    assert take(house, "coordinator", "volunteer", "organiser", "东一镇") == 204, "never had it"
    assert take(house, "organiser", "organiser", "organiser", "东一镇") == 204, "her own"
    assert house.who("organiser")["grants"] == []
    assert take(house, "root", "root", "administrator", "试点市") == 409


def test_two_last_administrators_cannot_remove_each_other(house: House) -> None:
    give(house, "root", "administrator", "administrator", "试点市")
    people = [house.who("root"), house.who("administrator")]
    path = house.founded.organisations["试点市"]["path"]

    def remove(pair: tuple[Any, Any]) -> str:
        actor = Identity(pair[0]["_id"], "", (Grant("administrator", path),))
        taking = RoleAssignment(
            volunteer_id=pair[1]["_id"],
            role="administrator",
            organisation_id=house.org("试点市"),
        )
        try:
            revoke_role(taking, actor=actor, context=house.context)
        except LastAdministrator:
            return "last"
        except Exception as no:
            return type(no).__name__
        return "done"

    with ThreadPoolExecutor(2) as pool:
        pairs = [(people[0], people[1]), (people[1], people[0])]
        found = sorted(pool.map(remove, pairs))
    assert found[0] != "done"
    assert found.count("done") <= 1
    left = house.store.people.collection.count_documents(
        {"grants": {"$elemMatch": {"role": "administrator", "organisation_path": path}}}
    )
    assert left == 1


def test_suspended_people_get_no_role(house: House) -> None:
    house.call(
        "POST",
        f"/volunteers/{house.who('volunteer')['_id']}/suspend",
        "coordinator",
        json={"reason": "x"},
    )
    assert give(house, "root", "volunteer", "organiser", "东一镇").status_code == 409


def test_the_list_stays_within_the_scope(house: House) -> None:
    mine = house.call("GET", "/grants", "coordinator").get_json()["items"]
    assert {item["name"] for item in mine} == {"周兰", "陈秀英", "张敏"}
    town = house.call("GET", f"/grants?organisation_id={house.org('东一镇')}", "coordinator")
    assert [item["name"] for item in town.get_json()["items"]] == ["张敏"]
    west = house.call("GET", f"/grants?organisation_id={house.org('西区')}", "coordinator")
    assert west.status_code == 403
    pages, cursor = [], ""
    while cursor is not None:
        more = f"&cursor={cursor}" if cursor else ""
        page = house.call("GET", f"/grants?limit=1{more}", "root").get_json()
        pages.append(page["items"])
        cursor = page["next_cursor"]
    assert [len(page) for page in pages] == [1, 1, 1, 1]


def test_granting_a_role_does_not_reveal_an_outsiders_name(house):
    outsider = house.register(name="欧阳雯", organisation="西一镇").json
    body = {
        "volunteer_id": outsider["volunteer_id"],
        "role": "organiser",
        "organisation_id": house.org("东一镇"),
    }
    assert (
        house.call("POST", "/grants", "coordinator", json=body).json["name"] == outsider["number"]
    )
    assert "欧阳雯" not in str(house.call("GET", "/grants", "coordinator").json)
    assert "欧阳雯" in str(house.call("GET", "/grants", "root").json)
