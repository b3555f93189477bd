"""The office's team pages."""

from typing import Any

from services.volunteers.core.teams.views import load_leader_names, serialise_team
from tests.integration.volunteers.browsing import (
    browser_as,
    field_errors,
    form_posting_to,
    form_with,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.duplicates.merges_helpers import merge, undo, walk_in
from tests.integration.volunteers.teams.teams_helpers import added_events


def create_team(service: VolunteersService, browser: Any) -> str:
    """Create a team in the town and return its URL."""
    form = form_with(browser.get("/office/teams/new"), "name")
    form["name"], form["organisation_id"] = "法律援助队", service.organisation_id("东一镇")
    response = form.submit()
    return str(response.headers["Location"])


def test_coordinator_creates_a_team_and_manages_its_members(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    [button] = browser.get("/office/teams").html.select("main a[href='/office/teams/new']")
    assert button.text == "新建第一支服务队"
    new_team = form_with(browser.get("/office/teams/new"), "name")
    assert new_team["organisation_id"].value == service.organisation_id("东区")
    url = create_team(service, browser)
    form = form_with(browser.get(url), "who")
    form["who"] = "小芳"
    page = form.submit(status=422)  # a partial match needs confirming
    form = form_with(page, "who")
    form["who"] = service.person("volunteer")["number"]
    page = form.submit().follow()
    assert "王小芳" in page.text
    page = form_posting_to(page, f"{url}/leaders").submit().follow()
    assert "取消队长" in page.text
    assert "王小芳" in browser.get("/office/teams").html.tbody.text
    listed = [serialise_team(service.store.teams.get(url.rsplit("/", 1)[1]))]
    assert load_leader_names(listed, ["/elsewhere/"], service.store) == {}
    team = service.store.teams.get(url.rsplit("/", 1)[1])
    assert team["leader_ids"] == [service.person("volunteer")["_id"]]
    page = form_posting_to(page, f"{url}/leaders").submit().follow()
    page = form_posting_to(page, f"{url}/remove").submit().follow()
    assert "还没有成员" in page.text
    assert "王小芳" in page.forms["undo"].submit().follow().text
    cells = browser.get("/office/teams").html.select("tbody th, tbody td")
    assert [cell.text.strip() for cell in cells] == ["法律援助队", "东一镇", "暂无队长", "1人", "–"]


def test_namesakes_are_offered_in_a_list(service: VolunteersService) -> None:
    service.register("东一镇", name="王小芳", phone="13812345555")
    browser = browser_as(service, "coordinator")
    url = create_team(service, browser)
    form = form_with(browser.get(url), "who")
    form["who"] = "王小芳"
    page = form.submit(expect_errors=True)
    assert page.status_int == 422
    number = service.person("volunteer")["number"]
    assert f"王小芳 {number}" in page.html.select_one("#e-who").text
    assert form_with(page, "who")["who"].value == "王小芳"
    chosen = form_with(page, "who")
    chosen["who"] = number
    assert "王小芳" in chosen.submit().follow().text


def test_a_member_added_by_a_duplicates_number_is_the_duplicate_after_an_undo(
    service: VolunteersService,
) -> None:
    duplicate, survivor = walk_in(service, "王小方"), service.person("volunteer")["_id"]
    merge(service, duplicate, survivor)
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get(create_team(service, browser)), "who")
    form["who"] = service.store.people.get(duplicate)["number"]
    assert "王小芳" in form.submit().follow().text
    [added] = added_events(service)
    assert (added["volunteer_id"], added["merged_from"]) == (survivor, duplicate)
    undo(service, duplicate)
    assert [len(service.store.people.get(key)["team_ids"]) for key in (duplicate, survivor)] == [
        1,
        0,
    ]


def test_name_without_a_match_shows_a_field_error(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    url = create_team(service, browser)
    form = form_with(browser.get(url), "who")
    form["who"] = "赵倩"
    page = form.submit(expect_errors=True)
    assert set(field_errors(page)) == {"who"}


def test_a_team_is_renamed_and_dissolved(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    url = create_team(service, browser)
    form = form_with(browser.get(f"{url}/rename"), "name")
    form["name"] = ""
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 422
    form = form_with(invalid, "name")
    form["name"] = "<b>法律</b>队"
    page = form.submit().follow()
    assert "&lt;b&gt;法律&lt;/b&gt;队" in page.text
    assert "<b>法律" not in page.text
    question = page.click(href=f"{url}/dissolve")
    assert f"/activities/parts/team-dissolution/{url.rpartition('/')[2]}" in question.text
    page = question.forms["confirm"].submit().follow()
    browser.get(f"{url}/dissolve", status=409)
    assert "服务队已解散" in page.text
    page = browser.get("/office/teams?status=dissolved").click(href=url)
    assert "已解散" in page.text
    form_posting_to(page, f"{url}/restore").submit().follow()
    assert url in browser.get("/office/teams").text


def test_duplicate_team_name_shows_a_field_error(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    create_team(service, browser)
    form = form_with(browser.get("/office/teams/new"), "name")
    form["name"], form["organisation_id"] = "法律援助队", service.organisation_id("东一镇")
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 409
    assert field_errors(invalid) == {"name": "该组织已有同名服务队。"}


def test_a_member_sees_her_team_and_leaves_it(service: VolunteersService) -> None:
    office = browser_as(service, "coordinator")
    form = form_with(office.get(create_team(service, office)), "who")
    form["who"] = "王小芳"
    form.submit()
    page = browser_as(service, "volunteer").get("/me").click(href="^/me/teams$")
    assert "法律援助队" in page.text
    assert "您尚未加入服务队" in form_with(page, "team_id").submit().follow().text
    assert service.person("volunteer")["team_ids"] == []


def test_a_teams_founding_day_is_entered_afterwards(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    url = create_team(service, browser)
    form = form_with(browser.get(f"{url}/rename"), "name")
    form["founded_on"] = "2019-03-08"
    form.submit().follow()
    form = form_with(browser.get(f"{url}/rename"), "name")
    assert form["founded_on"].value == "2019-03-08"
    form["name"] = "巾帼普法队"
    form.submit().follow()
    team = service.store.teams.get(url.rsplit("/", 1)[1])
    assert (team["name"], team["founded_on"]) == ("巾帼普法队", "2019-03-08")


def test_a_teams_founding_cannot_move_past_a_members_first_year(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    url = create_team(service, browser)
    form = form_with(browser.get(url), "who")
    form["who"] = service.person("volunteer")["number"]
    form["since"] = "2024-02-01"
    form.submit().follow()
    form = form_with(browser.get(f"{url}/rename"), "name")
    form["founded_on"] = "2025-01-02"
    assert "2024年2月1日" in form.submit(status=409).text
    form["founded_on"] = "2024-03-08"
    form.submit().follow()
