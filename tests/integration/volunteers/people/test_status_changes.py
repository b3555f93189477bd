"""Suspending, leaving and returning.

``change_status(service, action, account, caller)`` lets the caller change the account's status. A
profile's ``standings`` is the history of its status.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇), "volunteer" (王小芳, in the town 东一镇, phone 13900000004) and
"stranger" (a volunteer in another county). The third argument of ``call`` is the account that sends
the request.
"""

from typing import Any

from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD


def change_status(service: VolunteersService, name: str, role: str, by: str, **body: Any) -> Any:
    return service.call("POST", f"/volunteers/{service.person(role)['_id']}/{name}", by, json=body)


def test_suspended_volunteer_keeps_access_to_her_profile_but_not_her_roles(
    service: VolunteersService,
) -> None:
    response = change_status(service, "suspend", "organiser", "coordinator", reason="投诉调查")
    assert (response.status_code, response.get_json()["status"]) == (200, "suspended")
    event = service.events(_id=service.person("organiser")["_id"])[-1]
    assert (event["data"]["change"], event["data"]["status"]) == ("suspended", "suspended")
    assert service.call("GET", "/volunteers/me", "organiser").status_code == 200
    assert service.call("DELETE", "/grants/x/organiser/y", "organiser").status_code == 403
    reinstated = change_status(service, "return", "organiser", "coordinator")
    assert [entry["step"] for entry in reinstated.get_json()["standings"]] == [
        "suspended",
        "returned",
    ]
    assert reinstated.get_json()["roles"][0]["role"] == "organiser"


def test_a_suspension_ends_her_sessions(service: VolunteersService) -> None:
    body = {"phone": "13900000004", "password": PASSWORD}
    token = service.call("POST", "/sessions", json=body).get_json()["refresh_token"]
    change_status(service, "suspend", "volunteer", "coordinator", reason="账号被盗")
    again = service.call("POST", "/sessions/refresh", json={"refresh_token": token})
    assert again.status_code == 401


def test_suspension_needs_a_reason(service: VolunteersService) -> None:
    response = change_status(service, "suspend", "volunteer", "coordinator")
    assert response.get_json()["errors"][0]["field"] == "reason"


def test_leaving_ends_sessions_roles_and_teams_but_keeps_the_record(
    service: VolunteersService,
) -> None:
    team = service.call(
        "POST",
        "/teams",
        "coordinator",
        json={
            "name": "巾帼队",
            "organisation_id": service.organisation_id("东一镇"),
            "leader_ids": [service.person("volunteer")["_id"]],
        },
    ).get_json()
    assert (
        change_status(service, "leave", "volunteer", "volunteer", reason="搬家").status_code == 200
    )
    person = service.person("volunteer")
    assert (person["status"], person["name"]) == ("left", "王小芳")
    assert person["team_ids"] == person["grants"] == []
    assert service.store.teams.get(team["team_id"])["leader_ids"] == []
    assert service.events("teams")[-1]["data"]["leader_ids"] == []
    assert service.events(_id=person["_id"])[-1]["data"]["change"] == "left"
    body = {"phone": "13900000004", "password": PASSWORD}
    assert service.call("POST", "/sessions", json=body).status_code == 401
    assert service.store.sessions.collection.count_documents({"volunteer_id": person["_id"]}) == 0
    assert change_status(service, "leave", "volunteer", "coordinator").status_code == 409
    assert change_status(service, "return", "volunteer", "coordinator").status_code == 200


def test_volunteer_who_left_cannot_register_again(service: VolunteersService) -> None:
    change_status(service, "leave", "volunteer", "volunteer")
    number = service.identity_numbers["volunteer"]
    assert service.register(number=number).status_code == 409


def test_status_cannot_be_changed_by_a_lower_rank_or_another_county(
    service: VolunteersService,
) -> None:
    for role in ("administrator", "root", "stranger"):
        assert change_status(service, "suspend", role, "coordinator", reason="x").status_code == 403
    assert change_status(service, "leave", "volunteer", "organiser").status_code == 403


def test_a_suspended_coordinator_suspends_nobody_with_her_old_token(
    service: VolunteersService,
) -> None:
    headers = service.signed_in("coordinator")
    change_status(service, "suspend", "coordinator", "administrator", reason="x")
    path = f"/volunteers/{service.person('organiser')['_id']}/suspend"
    assert service.call("POST", path, headers=headers, json={"reason": "y"}).status_code == 401


def test_last_administrator_cannot_leave_or_be_suspended(service: VolunteersService) -> None:
    response = change_status(service, "leave", "root", "root")
    assert (response.status_code, response.get_json()["type"]) == (
        409,
        "/problems/last-administrator",
    )
    body = {
        "volunteer_id": service.person("administrator")["_id"],
        "role": "administrator",
        "organisation_id": service.organisation_id("试点市"),
    }
    assert service.call("POST", "/grants", "root", json=body).status_code == 201
    assert change_status(service, "leave", "root", "root").status_code == 200
    assert (
        change_status(service, "suspend", "administrator", "administrator", reason="x").status_code
        == 409
    )
