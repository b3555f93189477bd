"""The pages that grant, revoke and audit roles."""

import pytest

from tests.integration.volunteers.browsing import browser_of, form_to, form_with
from tests.integration.volunteers.conftest import House


def test_a_role_is_given_and_taken_back(house: House) -> None:
    browser = browser_of(house, "coordinator")
    number = house.who("volunteer")["number"]
    form = form_with(browser.get(f"/office/grants/new?number={number}"), "number")
    assert form["number"].value == number
    assert [value for value, *_ in form["role"].options] == ["organiser"]
    form["organisation_id"] = house.org("东一镇")
    page = form.submit().follow()
    assert "已授予 王小芳" in page.text
    [given] = house.who("volunteer")["grants"]
    assert (given["role"], given["organisation_id"]) == ("organiser", house.org("东一镇"))
    taking = next(
        one
        for one in page.forms.values()
        if one.action == "/office/grants/withdraw"
        and one["volunteer_id"].value == house.who("volunteer")["_id"]
    )
    assert "角色已撤销" in taking.submit().follow().text
    assert house.who("volunteer")["grants"] == []


@pytest.mark.parametrize(
    ("as_", "role", "whom", "says"),
    [
        ("coordinator", "organiser", "coordinator", "不能给自己授予角色"),
        ("administrator", "administrator", "nobody", "没有找到"),
    ],
)
def test_what_is_refused_is_said(
    town_hall: House, as_: str, role: str, whom: str, says: str
) -> None:
    browser = browser_of(town_hall, as_)
    number = "100000000000" if whom == "nobody" else town_hall.who(whom)["number"]
    form = form_with(browser.get("/office/grants/new"), "number")
    form["number"], form["role"] = number, role
    form["organisation_id"] = town_hall.org("东一镇")
    refused = form.submit(expect_errors=True)
    assert refused.status_int in (403, 422)
    assert says in refused.text


def test_an_organiser_lays_down_her_own_role(house: House) -> None:
    browser = browser_of(house, "organiser")
    form = form_to(browser.get("/me"), "/office/grants/withdraw")
    answer = form.submit()
    assert answer.headers["Location"] == "/me"
    assert house.who("organiser")["grants"] == []


def test_a_role_is_given_by_name(house: House) -> None:
    house.register("东一镇", name="王小芳", phone="13812345555")
    browser = browser_of(house, "coordinator")
    form = form_with(browser.get("/office/grants/new"), "number")
    form["number"], form["organisation_id"] = "王小芳", house.org("东一镇")
    several = form.submit(expect_errors=True)
    assert "有多位志愿者符合" in several.text
    number = house.who("volunteer")["number"]
    page = browser.get(several.html.find("a", href=lambda to: to and to.endswith(number))["href"])
    form = form_with(page, "number")
    form["organisation_id"] = house.org("东一镇")
    assert "已授予 王小芳" in form.submit().follow().text


def test_the_access_audit_states_the_retention_period(house: House) -> None:
    browser = browser_of(house, "administrator")
    url = f"/office/grants/{house.who('coordinator')['_id']}/uses"
    assert f"近{house.own.accesses_days}天没有访问记录" in browser.get(url).text
    house.call("GET", f"/volunteers/{house.who('volunteer')['_id']}", "coordinator")
    assert f"保留{house.own.accesses_days}天" in browser.get(url).text
