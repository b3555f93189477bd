"""The pages that grant, revoke and audit roles.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "administrator" (of the county 东区), "coordinator" (of the county 东区), "organiser" (of
the town 东一镇) and "volunteer" (王小芳, in the town 东一镇). The third argument of ``call`` is the
account that sends the request.
"""

import pytest

from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.conftest import VolunteersService


def test_coordinator_grants_and_revokes_a_role(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    number = service.person("volunteer")["number"]
    form = form_with(browser.get(f"/office/grants/new?number={number}"), "number")
    assert form["number"].value == number
    assert [value for value, *_ in form["role"].options] == ["organiser"]
    form["organisation_id"] = service.organisation_id("东一镇")
    page = form.submit().follow()
    assert "已授予 王小芳 活动负责人角色" in page.text
    [grant] = service.person("volunteer")["grants"]
    assert (grant["role"], grant["organisation_id"]) == (
        "organiser",
        service.organisation_id("东一镇"),
    )
    revoke_form = next(
        form
        for form in page.forms.values()
        if form.action == "/office/grants/withdraw"
        and form["volunteer_id"].value == service.person("volunteer")["_id"]
    )
    assert "结对和协办暂停" in page.text
    assert "角色已撤销。任职期间的结对和协办暂停" in revoke_form.submit().follow().text
    assert service.person("volunteer")["grants"] == []


@pytest.mark.parametrize(
    ("as_", "role", "target", "message"),
    [
        ("coordinator", "organiser", "coordinator", "不能给自己授予角色"),
        ("administrator", "administrator", "nobody", "没有找到"),
    ],
)
def test_refused_grant_shows_the_reason(
    shared_service: VolunteersService, as_: str, role: str, target: str, message: str
) -> None:
    browser = browser_as(shared_service, as_)
    number = "100000000000" if target == "nobody" else shared_service.person(target)["number"]
    form = form_with(browser.get("/office/grants/new"), "number")
    form["number"], form["role"] = number, role
    form["organisation_id"] = shared_service.organisation_id("东一镇")
    refused = form.submit(expect_errors=True)
    assert refused.status_int in (403, 422)
    assert message in refused.text


def test_organiser_resigns_her_own_role(service: VolunteersService) -> None:
    browser = browser_as(service, "organiser")
    form = form_posting_to(browser.get("/me"), "/office/grants/withdraw")
    response = form.submit()
    assert response.headers["Location"] == "/me"
    assert service.person("organiser")["grants"] == []


def test_role_is_granted_by_choosing_among_namesakes(service: VolunteersService) -> None:
    service.register("东一镇", name="王小芳", phone="13812345555")
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get("/office/grants/new"), "number")
    form["number"], form["organisation_id"] = "王小芳", service.organisation_id("东一镇")
    several = form.submit(expect_errors=True)
    number = service.person("volunteer")["number"]
    assert f"王小芳 {number}" in several.html.select_one("#e-number").text
    form = form_with(several, "number")
    form["number"] = number
    form["organisation_id"] = service.organisation_id("东一镇")
    assert "已授予 王小芳" in form.submit().follow().text


def test_the_access_audit_states_the_retention_period(service: VolunteersService) -> None:
    browser = browser_as(service, "administrator")
    url = f"/office/grants/{service.person('coordinator')['_id']}/uses"
    assert f"近{service.settings.accesses_days}天没有查看或修改" in browser.get(url).text
    service.call("GET", f"/volunteers/{service.person('volunteer')['_id']}", "coordinator")
    assert f"近{service.settings.accesses_days}天查看或修改过哪些" in browser.get(url).text


def test_the_access_audit_is_linked_only_for_those_who_may_open_it(
    service: VolunteersService,
) -> None:
    person_id = service.person("coordinator")["_id"]
    page_url, audit_url = f"/office/people/{person_id}?tab=account", f"/{person_id}/uses"
    assert audit_url in browser_as(service, "administrator").get(page_url).text
    colleague = service.person("volunteer")
    [own_role] = service.person("coordinator")["grants"]
    body = {"role": "coordinator", "organisation_id": own_role["organisation_id"]}
    service.call(
        "POST", "/grants", "administrator", json={**body, "volunteer_id": colleague["_id"]}
    )
    page = browser_as(service, "coordinator").get(f"/office/people/{colleague['_id']}?tab=account")
    assert "妇联干部" in page.html.main.text
    assert "/uses" not in page.text


def test_hand_over_is_offered_only_for_the_roles_below_the_readers(
    service: VolunteersService,
) -> None:
    colleague_id = service.person("volunteer")["_id"]
    [own_role] = service.person("administrator")["grants"]
    body = {"role": "administrator", "organisation_id": own_role["organisation_id"]}
    service.call("POST", "/grants", "root", json={**body, "volunteer_id": colleague_id})
    link = f"/office/grants/hand-over?volunteer_id={colleague_id}"
    assert link in browser_as(service, "root").get("/office/grants").text
    assert link not in browser_as(service, "administrator").get("/office/grants").text
