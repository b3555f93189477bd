"""Teams, the organisation tree and roles on pages."""

from typing import Any

import pytest

from services.volunteers.reorganisation.operations import follow_moves
from tests.integration.volunteers.conftest import House
from tests.integration.volunteers.pages.walking import browser_of, errors, form_to, form_with


def team_of(house: House, browser: Any) -> str:
    """The address of a new team of the town."""
    form = form_with(browser.get("/office/teams/new"), "name")
    form["name"], form["organisation_id"] = "法律援助队", house.org("东一镇")
    answer = form.submit()
    return str(answer.headers["Location"])


def test_a_team_is_founded_and_filled(house: House) -> None:
    browser = browser_of(house, "coordinator")
    assert "新建第一支服务队" in browser.get("/office/teams").text
    address = team_of(house, browser)
    form = form_with(browser.get(address), "who")
    form["who"] = "小芳"
    page = form.submit(status=422)  # part of a name is offered, not taken
    page = form_with(page, "volunteer_id").submit().follow()
    assert "王小芳" in page.text
    page = form_to(page, f"{address}/leaders").submit().follow()
    assert "取消队长" in page.text
    team = house.store.teams.get(address.rsplit("/", 1)[1])
    assert team["leader_ids"] == [house.who("volunteer")["_id"]]
    page = form_to(page, f"{address}/leaders").submit().follow()
    page = form_to(page, f"{address}/remove").submit().follow()
    assert "还没有成员" in page.text
    assert "法律援助队" in browser.get("/office/teams").text


def test_who_of_one_name_is_chosen_from_a_list(house: House) -> None:
    house.register("东一镇", name="王小芳", phone="13812345555")
    browser = browser_of(house, "coordinator")
    address = team_of(house, browser)
    form = form_with(browser.get(address), "who")
    form["who"] = "王小芳"
    page = form.submit(expect_errors=True)
    assert page.status_int == 422
    assert "有多位志愿者符合" in page.text
    assert form_with(page, "who")["who"].value == "王小芳"
    chosen = next(
        one
        for one in page.forms.values()
        if one.action == f"{address}/add" and "volunteer_id" in one.fields
    )
    assert "王小芳" in chosen.submit().follow().text


def test_nobody_of_a_name_is_told(house: House) -> None:
    browser = browser_of(house, "coordinator")
    address = team_of(house, browser)
    form = form_with(browser.get(address), "who")
    form["who"] = "赵倩"
    page = form.submit(expect_errors=True)
    assert set(errors(page)) == {"who"}


def test_a_team_is_renamed_and_dissolved(house: House) -> None:
    browser = browser_of(house, "coordinator")
    address = team_of(house, browser)
    form = form_with(browser.get(f"{address}/rename"), "name")
    form["name"] = ""
    wrong = form.submit(expect_errors=True)
    assert wrong.status_int == 422
    form = form_with(wrong, "name")
    form["name"] = "<b>法律</b>队"
    page = form.submit().follow()
    assert "&lt;b&gt;法律&lt;/b&gt;队" in page.text
    assert "<b>法律" not in page.text
    page = form_to(page, f"{address}/dissolve").submit().follow()
    assert "服务队已解散" in page.text
    page = browser.get("/office/teams?status=dissolved").click(href=address)
    assert "已解散" in page.text
    form_to(page, f"{address}/restore").submit().follow()
    assert address in browser.get("/office/teams").text


def test_a_team_name_that_is_taken_stands_beside_the_field(house: House) -> None:
    browser = browser_of(house, "coordinator")
    team_of(house, browser)
    form = form_with(browser.get("/office/teams/new"), "name")
    form["name"], form["organisation_id"] = "法律援助队", house.org("东一镇")
    wrong = form.submit(expect_errors=True)
    assert wrong.status_int == 409
    assert errors(wrong) == {"name": "该组织已有同名服务队。"}


def test_the_tree_is_walked_and_grows(house: House) -> None:
    browser = browser_of(house, "administrator")
    page = browser.get("/office/organisations").click("东区").click("东一镇")
    assert "东一村" in page.text
    form = form_with(page.click("添加下级组织"), "level")
    assert {value for value, *_ in form["level"].options} == {"village", "grid", "unit"}
    form["name"], form["level"], form["code"] = "东二村", "village", "12"
    wrong = form.submit(expect_errors=True)
    assert set(errors(wrong)) == {"code"}
    form = form_with(wrong, "level")
    assert form["name"].value == "东二村"
    form["code"] = ""
    assert "东二村" in form.submit().follow().text


def test_an_organisation_is_renamed_moved_closed_and_opened(house: House) -> None:
    browser = browser_of(house, "root")
    address = f"/office/organisations/{house.org('东一镇')}"
    form = form_with(browser.get(f"{address}/rename"), "name")
    assert form["code"].value == "330106001"
    form["name"] = "东一街道"
    assert "东一街道" in form.submit().follow().text
    form = form_with(browser.get(f"{address}/move"), "organisation_id")
    form["organisation_id"] = house.org("东一村")
    wrong = form.submit(expect_errors=True)
    assert "下级之下" in errors(wrong)["organisation_id"]
    form = form_with(wrong, "organisation_id")
    form["organisation_id"] = house.org("西区")
    page = form.submit().follow()
    assert "西区" in page.text
    follow_moves(context=house.context)
    assert house.org("西区") in house.who("volunteer")["organisation_path"]
    page = form_to(page, f"{address}/close").submit().follow()
    assert "已停用" in page.text
    form_to(page, f"{address}/open").submit()
    assert house.store.organisations.get(house.org("东一镇"))["status"] == "active"


def test_a_coordinator_sees_the_tree_and_changes_nothing(town_hall: House) -> None:
    browser = browser_of(town_hall, "coordinator")
    address = f"/office/organisations/{town_hall.org('东一镇')}"
    assert "添加下级组织" not in browser.get(address).text
    for step in ("add", "rename", "move"):
        assert browser.get(f"{address}/{step}", expect_errors=True).status_int == 403


def test_an_organisation_is_found_by_its_name(town_hall: House) -> None:
    browser = browser_of(town_hall, "coordinator")
    page = browser.get("/office/organisations", {"q": "东一"})
    assert "试点市 › 东区 › 东一镇 › 东一村" in page.text
    assert "未找到结果" in browser.get("/office/organisations", {"q": "西一"}).text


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


def test_a_tree_is_typed_as_a_list_and_shown_as_a_tree(house: House) -> None:
    browser = browser_of(house, "administrator")
    form = form_with(browser.get(f"/office/organisations/{house.org('东区')}/list"), "rows")
    form["rows"] = "东一镇\n  东二村\n东三镇\n  东三村，330106003200\n  东三小学，单位"
    assert "已添加 4 个" in form.submit().follow().text, "东一镇 is there already"
    page = browser.get("/office/organisations")
    assert "d2" in page.html.find("a", string="东三小学").parent["class"]
    form["rows"] = "东四镇\n  东四村\n    东四网格\n      太深"
    wrong = form.submit(expect_errors=True)
    assert set(errors(wrong)) == {"rows"}
    assert "东四镇" not in browser.get("/office/organisations").text, "all or none"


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


def test_one_box_finds_people_and_units(house: House) -> None:
    browser = browser_of(house, "coordinator")
    assert "王小芳" in browser.get("/volunteers/parts/search", {"q": "小芳"}).text
    assert "东一镇" in browser.get("/volunteers/parts/search", {"q": "东一"}).text
    assert browser.get("/volunteers/parts/search").text == ""


def test_the_access_audit_states_the_retention_period(house: House) -> None:
    browser = browser_of(house, "administrator")
    url = f"/office/grants/{house.who('coordinator')['_id']}/uses"
    assert f"近{house.own.accesses_days}天没有访问记录" in browser.get(url).text
    house.call("GET", f"/volunteers/{house.who('volunteer')['_id']}", "coordinator")
    assert f"保留{house.own.accesses_days}天" in browser.get(url).text
