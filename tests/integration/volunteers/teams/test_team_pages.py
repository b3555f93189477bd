"""The office's team pages."""

from typing import Any

from tests.integration.volunteers.browsing import browser_of, errors, form_to, form_with
from tests.integration.volunteers.conftest import House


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
