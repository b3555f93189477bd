"""Adding, renaming, moving and closing organisations, and the effect on their members.

``add`` and ``change`` act as "root" unless ``by`` names another account. An organisation's path
lists the ids from the top of the tree down to it. ``follow_moves`` is the worker's job that updates
the paths stored in other records, and returns how many it changed.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇), "volunteer" (in the town 东一镇) and "stranger" (a volunteer in
another county). The third argument of ``call`` is the account that sends the request. The city
试点市 has the counties 东区 and 西区. 东区 contains the town 东一镇 with its village 东一村; 西区
contains the town 西一镇.
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

from services.volunteers.membership.reorganisation.operations import follow_moves
from tests.integration.volunteers.conftest import VolunteersService


def add(service: VolunteersService, by: str = "root", **overrides: Any) -> Any:
    body = {
        "name": "机关",
        "level": "unit",
        "parent_id": service.organisation_id("东区"),
        **overrides,
    }
    return service.call("POST", "/organisations", by, json=body)


def change(service: VolunteersService, name_in_tree: str, by: str = "root", **fields: Any) -> Any:
    return service.call(
        "PATCH", f"/organisations/{service.organisation_id(name_in_tree)}", by, json=fields
    )


def path(service: VolunteersService, name: str) -> str:
    value: str = service.store.organisations.get(service.organisation_id(name))["path"]
    return value


def test_new_organisation_is_stored_and_published(service: VolunteersService) -> None:
    response = add(service, name="妇联机关", level="unit")
    body = response.get_json()
    assert response.status_code == 201
    assert body["path"] == path(service, "东区") + body["organisation_id"] + "/"
    (event,) = service.events("organisations", _id=body["organisation_id"])
    assert event["type"] == "volunteers.organisation_changed"
    assert event["data"] == {
        "former_parents": [],
        "successor_id": None,
        "organisation_id": body["organisation_id"],
        "name": "妇联机关",
        "level": "unit",
        "code": None,
        "parent_id": service.organisation_id("东区"),
        "path": body["path"],
        "status": "active",
        "revision": 1,
    }


def test_invalid_duplicate_or_unauthorised_organisation_is_refused(
    service: VolunteersService,
) -> None:
    assert add(service, level="city").get_json()["type"] == "/problems/level-misplaced"
    assert add(service, level="town", code="330106").get_json()["type"] == "/problems/code-unknown"
    assert add(service, parent_id="0" * 24).get_json()["errors"][0]["field"] == "parent_id"
    assert (
        add(service, by="administrator", parent_id=service.organisation_id("西区")).status_code
        == 403
    )
    assert add(service, by="coordinator").status_code == 403
    assert add(service).status_code == 201
    assert add(service).get_json()["type"] == "/problems/organisation-exists"
    taken = add(service, name="另一镇", level="town", code="330106001")
    assert taken.get_json()["type"] == "/problems/organisation-exists"


def test_retried_request_adds_one_organisation(service: VolunteersService) -> None:
    body = {"name": "妇联机关", "level": "unit", "parent_id": service.organisation_id("东区")}
    headers = {"Idempotency-Key": "add-1"}
    first = service.call("POST", "/organisations", "root", json=body, headers=headers)
    service.store.database["idempotency"].delete_many(
        {}
    )  # as if the process died before responding
    again = service.call("POST", "/organisations", "root", json=body, headers=headers)
    assert first.get_json() == again.get_json()


def test_the_public_reads_the_tree(service: VolunteersService) -> None:
    listed = service.call("GET", "/organisations?limit=3").get_json()
    rest = service.call(
        "GET", f"/organisations?limit=200&cursor={listed['next_cursor']}"
    ).get_json()
    paths = [item["path"] for item in listed["items"] + rest["items"]]
    assert paths == sorted(paths)
    assert len(paths) == len(set(paths)) == 6
    under = service.call(
        "GET", f"/organisations?under={service.organisation_id('东区')}"
    ).get_json()["items"]
    assert [item["name"] for item in under] == ["东区", "东一镇", "东一村"]
    children = service.call(
        "GET", f"/organisations?parent_id={service.organisation_id('试点市')}"
    ).get_json()
    assert {item["name"] for item in children["items"]} == {"东区", "西区"}
    by_code = service.call("GET", "/organisations?code=330105001").get_json()["items"]
    assert [item["name"] for item in by_code] == ["西一镇"]
    assert (
        service.call("GET", f"/organisations/{service.organisation_id('东区')}").get_json()["code"]
        == "330106"
    )
    assert service.call("GET", "/organisations/nothing").status_code == 404


def test_renaming_publishes_a_new_revision(service: VolunteersService) -> None:
    assert change(service, "东一镇", name="东山镇").get_json()["name"] == "东山镇"
    event = service.events("organisations", _id=service.organisation_id("东一镇"))[-1]
    assert (event["data"]["name"], event["data"]["revision"]) == ("东山镇", 2)


def test_moving_a_town_updates_its_villages_members_teams_and_roles(
    service: VolunteersService,
) -> None:
    team = {"name": "巾帼队", "organisation_id": service.organisation_id("东一镇")}
    team_id = service.call("POST", "/teams", "root", json=team).get_json()["team_id"]
    response = change(service, "东一镇", parent_id=service.organisation_id("西区"))
    assert response.status_code == 200
    west = path(service, "西区")
    assert (
        path(service, "东一村")
        == f"{west}{service.organisation_id('东一镇')}/{service.organisation_id('东一村')}/"
    )
    for name in ("东一镇", "东一村"):
        event = service.events("organisations", _id=service.organisation_id(name))[-1]
        assert (event["data"]["path"], event["data"]["revision"]) == (path(service, name), 2)
    assert follow_moves(context=service.context) >= 3
    person = service.person("volunteer")
    assert person["organisation_path"] == path(service, "东一镇")
    event_data = service.events(_id=person["_id"])[-1]["data"]
    assert (event_data["organisation_path"], event_data["revision"]) == (path(service, "东一镇"), 2)
    assert service.store.teams.get(team_id)["organisation_path"] == path(service, "东一镇")
    (grant,) = service.person("organiser")["grants"]
    assert grant["organisation_path"] == path(service, "东一镇")
    assert follow_moves(context=service.context) == 0
    old_scope_read = service.call("GET", f"/volunteers/{person['_id']}", "coordinator")
    assert old_scope_read.status_code == 403, "the volunteer has left this coordinator's scope"


def test_moving_back_restores_the_paths(service: VolunteersService) -> None:
    before = path(service, "东一镇")
    for parent in ("西区", "东区"):
        assert (
            change(service, "东一镇", parent_id=service.organisation_id(parent)).status_code == 200
        )
        follow_moves(context=service.context)
    assert service.person("volunteer")["organisation_path"] == before == path(service, "东一镇")
    assert follow_moves(context=service.context) == 0


def test_registration_that_races_with_a_move_gets_the_new_path(service: VolunteersService) -> None:
    old = path(service, "东一镇")
    change(service, "东一镇", parent_id=service.organisation_id("西区"))
    follow_moves(context=service.context)
    late = service.person("stranger")
    stale = {"organisation_id": service.organisation_id("东一镇"), "organisation_path": old}
    service.store.people.change(late, stale, told="details", at=service.clock())
    service.clock.advance(minutes=4)
    assert follow_moves(context=service.context) == 1
    assert service.person("stranger")["organisation_path"] == path(service, "东一镇")
    service.clock.advance(minutes=2)
    follow_moves(context=service.context)
    assert service.store.organisations.get(service.organisation_id("东一镇"))["moved_from"] == []


def test_invalid_or_unauthorised_move_is_refused(service: VolunteersService) -> None:
    under = change(service, "东区", parent_id=service.organisation_id("东一镇"))
    assert under.get_json()["type"] == "/problems/moved-under-itself"
    invalid = change(service, "东区", parent_id=service.organisation_id("西区"))
    assert invalid.get_json()["type"] == "/problems/level-misplaced"
    foreign = change(
        service, "东一镇", by="administrator", parent_id=service.organisation_id("西区")
    )
    assert foreign.status_code == 403


def test_concurrent_moves_cannot_create_a_cycle(service: VolunteersService) -> None:
    units = [add(service, name=name).get_json()["organisation_id"] for name in ("甲", "乙")]
    headers = service.signed_in("root")

    def move(pair: tuple[str, str]) -> int:
        client = service.app.test_client()
        body = {"parent_id": pair[1]}
        url = f"/api/v1/organisations/{pair[0]}"
        return client.patch(url, json=body, headers=headers).status_code

    with ThreadPoolExecutor(2) as pool:
        statuses = sorted(pool.map(move, [(units[0], units[1]), (units[1], units[0])]))
    assert statuses == [200, 422]


def test_closing_affects_the_subtree_but_reopening_only_one_organisation(
    service: VolunteersService,
) -> None:
    assert change(service, "东区", status="closed").status_code == 200
    for name in ("东区", "东一镇", "东一村"):
        assert (
            service.events("organisations", _id=service.organisation_id(name))[-1]["data"]["status"]
            == "closed"
        )
    early = change(service, "东一镇", status="active")
    assert early.get_json()["type"] == "/problems/parent-closed"
    assert change(service, "东区", status="active").status_code == 200
    assert service.store.organisations.get(service.organisation_id("东一镇"))["status"] == "closed"
    assert service.call("GET", "/organisations?q=东").get_json()["items"][0]["name"] == "东区"
    closed = service.call("GET", "/organisations?status=closed").get_json()["items"]
    assert [item["name"] for item in closed] == ["东一镇", "东一村"]


def test_unchanged_values_create_no_revision(service: VolunteersService) -> None:
    assert change(service, "东区", name="东区", status="active").status_code == 200
    assert service.store.organisations.get(service.organisation_id("东区"))["revision"] == 1
