"""One list names the powers that a profile holds in any service.

``service`` is the volunteers service (see conftest.py). "organiser" has a role in the town 东一镇,
and "volunteer" and "stranger" have none.
"""

import pytest

from services.volunteers.core.people.operations import has_powers, list_powers
from tests.integration.volunteers.browsing import browser_as
from tests.integration.volunteers.people.guardians_helpers import link, register_child
from tests.integration.volunteers.teams.teams_helpers import create_team


def kinds_of(service, account):
    return [power["kind"] for power in list_powers(service.person(account), service.store)]


def test_roles_teams_and_guardian_links_are_powers_while_in_force(service):
    ids = {name: service.person(name)["_id"] for name in ("organiser", "volunteer", "stranger")}
    assert not has_powers(service.person("volunteer"), service.store)
    team = create_team(service, leader_ids=[ids["volunteer"]]).json["team_id"]
    link(service, register_child(service), ids["volunteer"])
    assert kinds_of(service, "organiser") == ["role"]
    assert kinds_of(service, "volunteer") == ["guardian", "team_leader"]
    assert service.store.powers.filter_holders(ids.values()) == {ids["organiser"], ids["volunteer"]}
    service.call("PATCH", f"/teams/{team}", "coordinator", json={"status": "dissolved"})
    assert kinds_of(service, "volunteer") == ["guardian"]


def list_tasks(service, kind):
    tasks = service.call("GET", "/today/volunteers", "coordinator").json["items"]
    return [task["subject_id"] for task in tasks if task["kind"] == kind]


def test_removing_a_role_leads_to_what_the_person_still_holds(service):
    organiser = service.person("organiser")["_id"]
    team = create_team(service, leader_ids=[organiser]).json["team_id"]
    page = browser_as(service, "coordinator", "en").get("/office/grants")
    [form] = [
        form
        for form in page.forms.values()
        if form.action == "/office/grants/withdraw" and form["volunteer_id"].value == organiser
    ]
    page = form.submit().follow()
    assert "Team leader" in page.text
    assert f'href="/office/teams/{team}"' in page.text
    [power] = service.call("GET", f"/grants/{organiser}/powers", "coordinator").json["items"]
    assert (power["kind"], power["organisation"]) == ("team_leader", "东一镇")


@pytest.mark.parametrize(
    ("language", "names"),
    [("zh", ["活动负责人", "妇联干部"]), ("en", ["Organiser", "Coordinator"])],
)
def test_powers_name_each_role_and_lead_to_that_persons_roles(service, language, names):
    person = service.person("organiser")
    place = person["grants"][0]["organisation_id"]
    grant = {"volunteer_id": person["_id"], "role": "coordinator", "organisation_id": place}
    assert service.call("POST", "/grants", "root", json=grant).status_code < 300
    browser, own = browser_as(service, "root", language), f"volunteer_id={person['_id']}"
    page = browser.get(f"/office/grants/{person['_id']}/powers")
    page.mustcontain(*names, no=["工作角色", "Staff role"])
    assert page.text.count(f'href="/office/grants?{own}"') == 2
    assert len(service.call("GET", f"/grants?{own}", "root").json["items"]) == 1
    assert service.person("coordinator")["name"] not in browser.get(f"/office/grants?{own}").text
    for query in (own, f"organisation_id={place}"):
        forms = browser.get(f"/office/grants?{query}").forms.values()
        form = next(
            form
            for form in forms
            if "role" in form.fields and form["volunteer_id"].value == person["_id"]
        )
        assert form.submit().location == f"/office/grants?{query}"
    assert service.person("organiser")["grants"] == []


def test_team_that_loses_its_last_leader_is_a_task_until_it_has_one(service):
    leaders = [service.person("volunteer")["_id"]]
    create_team(service, name="从无队长")
    team = create_team(service, leader_ids=leaders).json["team_id"]
    for leader_ids, expected in (([], [team]), (leaders, [])):
        service.call("PATCH", f"/teams/{team}", "coordinator", json={"leader_ids": leader_ids})
        assert list_tasks(service, "team_leader") == expected


def test_guardian_link_stays_with_a_merged_profile_until_it_is_made_again(service):
    child = register_child(service)
    mother, kept = (service.register().json["volunteer_id"] for _ in range(2))
    link(service, child, mother)
    body = {"into": kept, "documents_checked": True, "phone_checked": True, "reason": "同一人"}
    assert service.call("POST", f"/volunteers/{mother}/merge", "root", json=body).status_code == 200
    assert service.store.powers.filter_holders([mother, kept]) == {mother}
    assert list_tasks(service, "merged_guardian") == [child]
    link(service, child, kept)
    assert list_tasks(service, "merged_guardian") == []
