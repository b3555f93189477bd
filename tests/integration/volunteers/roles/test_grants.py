"""Granting and revoking roles within a subtree, and the effect on tokens.

``grant_role_as`` and ``revoke_role_as`` take (service, acting account, target account, role,
organisation). The first returns the response, the second its status.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市), "administrator" (周兰, of the county 东区),
"coordinator" (陈秀英, of the county 东区), "organiser" (张敏, of the town 东一镇), "volunteer"
(王小芳, in the town 东一镇) and "stranger" (a volunteer in another county). The third argument of
``call`` is the account that sends the request. The city 试点市 has the counties 东区 and 西区. 东区
contains the town 东一镇 with its village 东一村; 西区 contains the town 西一镇.
"""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC
from typing import Any

import pytest

from services.notifications.messages.domain.builders import build_message
from services.volunteers.core.people.domain.roles import LastAdministrator
from services.volunteers.core.roles.operations import RoleAssignment, revoke_role
from services.volunteers.store.format import STEPS
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.roles.grants_helpers import grant_role_as, revoke_role_as
from tests.support.migrations import check_migration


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
def test_grant_depends_on_the_granters_role_and_scope(
    shared_service: VolunteersService, by: str, role: str, where: str, status: int
) -> None:
    assert grant_role_as(shared_service, by, "stranger", role, where).status_code == status


def test_roles_are_published_on_each_change_and_by_the_migration(service, make_database):
    def published_roles(person):
        events = unpack_events(person["outbox"])
        return [event["data"]["roles"] for event in events if "roles" in event["data"]]

    people, key = service.store.people.collection, service.person("stranger")["_id"]
    role = {"role": "coordinator", "organisation_id": service.organisation_id("东一镇")}
    grant_role_as(service, "root", "stranger", "coordinator", "东一镇")
    before = {"people": [people.find_one(key, {"outbox": 0})]}
    revoke_role_as(service, "root", "stranger", "coordinator", "东一镇")
    assert published_roles(people.find_one(key))[-2:] == [[role], []]
    [migrated] = check_migration(make_database("volunteers"), STEPS[0], before)["people"]
    assert published_roles(migrated) == [[role]]


def test_migration_publishes_the_roles_that_ended_before_it(service, make_database):
    grant_role_as(service, "root", "stranger", "organiser", "东一镇")
    revoke_role_as(service, "root", "stranger", "organiser", "东一镇")
    stored = service.store.people.collection.find_one(
        service.person("stranger")["_id"], {"outbox": 0}
    )
    step = next(step for step in STEPS if step.version == 12)
    [migrated] = check_migration(make_database("volunteers"), step, {"people": [stored]})["people"]
    [event] = unpack_events(migrated["outbox"])
    assert [role["id"] for role in event["data"]["ended_roles"]] == [
        service.organisation_id("东一镇")
    ]


def test_the_holder_is_told_once_unless_she_gave_up_the_role(service: VolunteersService) -> None:
    for by in ("stranger", "root"):
        grant_role_as(service, "root", "stranger", "organiser", "东一镇")
        assert revoke_role_as(service, by, "stranger", "organiser", "东一镇") == 204
    assert revoke_role_as(service, "root", "stranger", "organiser", "东一镇") == 204
    [event] = (row for row in service.events() if row["type"] == "volunteers.role_removed")
    message = build_message(event, UTC)
    assert message.volunteer_id == service.person("stranger")["_id"]
    assert message.texts["zh"].body.startswith("您在东一镇的活动负责人角色已撤销。")
    assert "结对和协办暂停" in message.texts["zh"].body
    assert message.texts["en"].body.startswith("Your role as organiser at 东一镇 was removed.")


def test_nobody_can_grant_a_role_to_herself(service: VolunteersService) -> None:
    for role in ("root", "administrator", "coordinator"):
        response = grant_role_as(service, role, role, "organiser", "东一镇")
        assert response.get_json()["type"] == "/problems/own-role"


def test_the_next_token_has_the_role(service: VolunteersService) -> None:
    assert service.call("GET", "/volunteers", "volunteer").status_code == 403
    response = grant_role_as(service, "root", "volunteer", "coordinator", "东一镇")
    assert [grant["role"] for grant in response.get_json()["roles"]] == ["coordinator"]
    listed = service.call("GET", "/volunteers", "volunteer").get_json()
    assert {item["name"] for item in listed["items"]} == {"王小芳", "张敏"}
    assert revoke_role_as(service, "administrator", "volunteer", "coordinator", "东一镇") == 204
    assert service.call("GET", "/volunteers", "volunteer").status_code == 403


def test_role_granted_twice_is_stored_once(service: VolunteersService) -> None:
    for _ in range(2):
        assert grant_role_as(service, "root", "volunteer", "organiser", "东一镇").status_code == 201
    assert len(service.person("volunteer")["grants"]) == 1


def test_revoked_coordinator_cannot_grant_roles(service: VolunteersService) -> None:
    headers = service.signed_in("coordinator")
    assert revoke_role_as(service, "administrator", "coordinator", "coordinator", "东区") == 204
    body = {
        "volunteer_id": service.person("volunteer")["_id"],
        "role": "organiser",
        "organisation_id": service.organisation_id("东一镇"),
    }
    assert service.call("POST", "/grants", headers=headers, json=body).status_code == 401
    assert service.call("POST", "/grants", "coordinator", json=body).status_code == 403


def test_revoking_depends_on_rank_and_spares_the_last_administrator(
    service: VolunteersService,
) -> None:
    assert revoke_role_as(service, "coordinator", "administrator", "administrator", "东区") == 403
    assert revoke_role_as(service, "organiser", "coordinator", "coordinator", "东区") == 403
    assert revoke_role_as(service, "coordinator", "volunteer", "organiser", "东一镇") == 204, (
        "never had it"
    )
    assert revoke_role_as(service, "organiser", "organiser", "organiser", "东一镇") == 204, (
        "her own"
    )
    assert service.person("organiser")["grants"] == []
    assert revoke_role_as(service, "root", "root", "administrator", "试点市") == 409


def test_two_last_administrators_cannot_remove_each_other(service: VolunteersService) -> None:
    grant_role_as(service, "root", "administrator", "administrator", "试点市")
    people = [service.person("root"), service.person("administrator")]
    path = service.bootstrap.organisations["试点市"]["path"]

    def remove(pair: tuple[Any, Any]) -> str:
        actor = Identity(pair[0]["_id"], "", (Grant("administrator", path),))
        assignment = RoleAssignment(
            volunteer_id=pair[1]["_id"],
            role="administrator",
            organisation_id=service.organisation_id("试点市"),
        )
        try:
            revoke_role(assignment, actor=actor, context=service.context)
        except LastAdministrator:
            return "last"
        except Exception as error:
            return type(error).__name__
        return "done"

    with ThreadPoolExecutor(2) as pool:
        pairs = [(people[0], people[1]), (people[1], people[0])]
        outcomes = sorted(pool.map(remove, pairs))
    assert outcomes[0] != "done"
    assert outcomes.count("done") <= 1
    remaining = service.store.people.collection.count_documents(
        {"grants": {"$elemMatch": {"role": "administrator", "organisation_path": path}}}
    )
    assert remaining == 1


def test_suspended_people_get_no_role(service: VolunteersService) -> None:
    service.call(
        "POST",
        f"/volunteers/{service.person('volunteer')['_id']}/suspend",
        "coordinator",
        json={"reason": "x"},
    )
    assert grant_role_as(service, "root", "volunteer", "organiser", "东一镇").status_code == 409


def test_list_of_role_holders_stays_within_the_callers_scope(service: VolunteersService) -> None:
    holders = service.call("GET", "/grants", "coordinator").get_json()["items"]
    assert {item["name"] for item in holders} == {"周兰", "陈秀英", "张敏"}
    town = service.call(
        "GET", f"/grants?organisation_id={service.organisation_id('东一镇')}", "coordinator"
    )
    assert [item["name"] for item in town.get_json()["items"]] == ["张敏"]
    west = service.call(
        "GET", f"/grants?organisation_id={service.organisation_id('西区')}", "coordinator"
    )
    assert west.status_code == 403
    pages, cursor = [], ""
    while cursor is not None:
        query = f"&cursor={cursor}" if cursor else ""
        page = service.call("GET", f"/grants?limit=1{query}", "root").get_json()
        pages.append(page["items"])
        cursor = page["next_cursor"]
    assert [len(page) for page in pages] == [1, 1, 1, 1]


def test_granting_a_role_does_not_reveal_an_outsiders_name(service):
    outsider = service.register(name="欧阳雯", organisation="西一镇").json
    body = {
        "volunteer_id": outsider["volunteer_id"],
        "role": "organiser",
        "organisation_id": service.organisation_id("东一镇"),
    }
    assert (
        service.call("POST", "/grants", "coordinator", json=body).json["name"] == outsider["number"]
    )
    assert "欧阳雯" not in str(service.call("GET", "/grants", "coordinator").json)
    assert "欧阳雯" in str(service.call("GET", "/grants", "root").json)
