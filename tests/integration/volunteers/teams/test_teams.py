"""Teams with leaders and members.

``change_membership(service, method, team, member, caller)`` lets the caller add (PUT) or remove
(DELETE) the member, and returns the HTTP status. ``create_team`` acts as the coordinator by
default.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "coordinator" (of the county 东区), "organiser" (张敏, of the town
东一镇), "volunteer" (王小芳, in the town 东一镇) and "stranger" (赵倩, a volunteer in another
county). The third argument of ``call`` is the account that sends the request.
"""

from services.volunteers.core.teams.domain import MAX_TEAMS
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.duplicates.merges_helpers import merge, undo, walk_in
from tests.integration.volunteers.teams.teams_helpers import added_events, create_team


def change_membership(
    service: VolunteersService, method: str, team: str, role: str, by: str
) -> int:
    path = f"/teams/{team}/members/{service.person(role)['_id']}"
    status: int = service.call(method, path, by).status_code
    return status


def test_new_team_has_its_leader_as_a_member(service: VolunteersService) -> None:
    leader = service.person("volunteer")["_id"]
    body = create_team(service, leader_ids=[leader, leader]).get_json()
    assert body["leader_ids"] == [leader]
    (event,) = service.events("teams")
    assert event["type"] == "volunteers.team_changed"
    assert (event["data"]["leader_ids"], event["data"]["revision"]) == ([leader], 1)
    person = service.person("volunteer")
    assert person["team_ids"] == [body["team_id"]]
    event_data = service.events(_id=leader)[-1]["data"]
    assert (event_data["change"], event_data["team_ids"]) == ("teams", [body["team_id"]])


def test_the_api_invents_no_founding_date(service: VolunteersService) -> None:
    create_team(service)
    (event,) = service.events("teams")
    assert event["data"]["founded_on"] == ""


def test_invalid_duplicate_or_unauthorised_team_is_refused(service: VolunteersService) -> None:
    assert (
        create_team(service, organisation_id=service.organisation_id("西一镇")).status_code == 403
    )
    assert create_team(service, by="organiser").status_code == 403
    nobody = create_team(service, leader_ids=["0" * 24])
    assert nobody.get_json()["type"] == "/problems/no-such-leader"
    outsider = create_team(service, leader_ids=[service.person("stranger")["_id"]])
    assert outsider.get_json()["type"] == "/problems/outsider"
    assert service.store.teams.collection.count_documents({}) == 0, "all or nothing"
    assert create_team(service).status_code == 201
    assert create_team(service).get_json()["type"] == "/problems/team-exists"


def test_organisers_and_leaders_add_members(service: VolunteersService) -> None:
    team = create_team(service).get_json()["team_id"]
    assert change_membership(service, "PUT", team, "volunteer", "organiser") == 204
    assert change_membership(service, "PUT", team, "volunteer", "organiser") == 204
    assert service.person("volunteer")["revision"] == 2, "the second time changed nothing"
    assert change_membership(service, "PUT", team, "organiser", "volunteer") == 403
    leaders = {"leader_ids": [service.person("volunteer")["_id"]]}
    path = f"/teams/{team}"
    assert service.call("PATCH", path, "coordinator", json=leaders).status_code == 200
    assert change_membership(service, "PUT", team, "organiser", "volunteer") == 204, (
        "she leads it now"
    )
    assert change_membership(service, "PUT", team, "stranger", "volunteer") == 409
    assert change_membership(service, "PUT", team, "stranger", "root") == 204
    listed = service.call("GET", f"/volunteers?team_id={team}", "root").get_json()
    assert {item["name"] for item in listed["items"]} == {"王小芳", "张敏", "赵倩"}


def test_members_can_leave_but_leaders_cannot(service: VolunteersService) -> None:
    leader = service.person("organiser")["_id"]
    team = create_team(service, leader_ids=[leader]).get_json()["team_id"]
    change_membership(service, "PUT", team, "volunteer", "organiser")
    assert change_membership(service, "DELETE", team, "volunteer", "volunteer") == 204
    assert service.person("volunteer")["team_ids"] == []
    assert change_membership(service, "DELETE", team, "organiser", "organiser") == 409, (
        "a leader stays"
    )
    assert change_membership(service, "DELETE", team, "organiser", "volunteer") == 403


def test_dissolved_team_cannot_change_and_frees_its_name(service: VolunteersService) -> None:
    team = create_team(service).get_json()["team_id"]
    path = f"/teams/{team}"
    assert service.call("PATCH", path, "coordinator", json={"name": "红衣队"}).status_code == 200
    assert service.call("PATCH", path, "coordinator", json={"name": "红衣队"}).status_code == 200
    dissolved = service.call("PATCH", path, "coordinator", json={"status": "dissolved"})
    assert dissolved.get_json()["status"] == "dissolved"
    assert [event["data"]["revision"] for event in service.events("teams")] == [1, 2, 3]
    assert service.call("PATCH", path, "coordinator", json={"name": "x"}).status_code == 409
    assert change_membership(service, "PUT", team, "volunteer", "organiser") == 409
    assert create_team(service, name="红衣队").status_code == 201


def test_team_list_is_paginated(service: VolunteersService) -> None:
    for number in range(5):
        create_team(service, name=f"第{number}队")
    first = service.call("GET", "/teams?limit=3", "volunteer").get_json()
    cursor = first["next_cursor"]
    rest = service.call("GET", f"/teams?limit=3&cursor={cursor}", "volunteer").get_json()
    names = [item["name"] for item in first["items"] + rest["items"]]
    assert names == [f"第{number}队" for number in range(5)]
    below = service.call(
        "GET", f"/teams?organisation_id={service.organisation_id('西区')}", "volunteer"
    )
    assert below.get_json()["items"] == []
    detail = service.call("GET", f"/teams/{first['items'][0]['team_id']}", "volunteer")
    assert detail.get_json()["name"] == "第0队"


def test_whoever_is_added_by_another_is_notified_once(service: VolunteersService) -> None:
    leader, member = (service.person(role)["_id"] for role in ("volunteer", "organiser"))
    team = create_team(service, leader_ids=[leader]).get_json()["team_id"]
    for _ in range(2):
        assert change_membership(service, "PUT", team, "organiser", "volunteer") == 204
    assert change_membership(service, "PUT", team, "coordinator", "coordinator") == 204
    assert [
        (data["volunteer_id"], data["team_name"], data["added_by_name"])
        for data in added_events(service)
    ] == [(leader, "巾帼队", "陈秀英"), (member, "巾帼队", "王小芳")]


def test_only_the_leader_herself_steps_down_and_leaves(service: VolunteersService) -> None:
    leader = service.person("volunteer")["_id"]
    team = create_team(service, leader_ids=[leader]).get_json()["team_id"]
    path = f"/teams/{team}/members/{leader}?step_down=true"
    assert service.call("DELETE", path, "organiser").status_code == 403
    for _ in range(2):
        assert service.call("DELETE", path, "volunteer").status_code == 204
    assert service.store.teams.get(team)["leader_ids"] == []
    assert service.person("volunteer")["team_ids"] == []


def set_status(service: VolunteersService, team: str, status: str):
    return service.call("PATCH", f"/teams/{team}", "coordinator", json={"status": status})


def join_most_teams(service: VolunteersService) -> list[str]:
    names = [f"服务{number}队" for number in range(MAX_TEAMS)]
    teams = [create_team(service, name=name).get_json()["team_id"] for name in names]
    for team in teams:
        assert change_membership(service, "PUT", team, "volunteer", "organiser") == 204
    return teams


def test_a_dissolved_team_does_not_count_until_it_is_restored(service: VolunteersService) -> None:
    first, second, *_ = join_most_teams(service)
    new = create_team(service).get_json()["team_id"]
    assert change_membership(service, "PUT", new, "volunteer", "organiser") == 409

    set_status(service, first, "dissolved")

    assert change_membership(service, "PUT", new, "volunteer", "organiser") == 204
    refusal = set_status(service, first, "active").get_json()
    assert refusal["type"] == "/problems/member-in-too-many-teams"
    assert service.person("volunteer")["number"] in refusal["detail"]
    change_membership(service, "DELETE", second, "volunteer", "organiser")
    assert set_status(service, first, "active").status_code == 200


def test_a_dissolved_team_and_its_leadership_stop_no_merge(service: VolunteersService) -> None:
    join_most_teams(service)
    duplicate = walk_in(service, "王小芳")
    team = create_team(service, leader_ids=[duplicate]).get_json()["team_id"]
    set_status(service, team, "dissolved")

    merged = merge(service, duplicate, service.person("volunteer")["_id"])

    assert merged.status_code == 200, merged.get_json()
    assert undo(service, duplicate).status_code == 200
    assert set_status(service, team, "active").get_json()["leader_ids"] == [duplicate]
