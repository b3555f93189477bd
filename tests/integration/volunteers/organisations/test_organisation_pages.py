"""The pages that browse, search, edit and paste the organisation tree.

An outline is an indented list of organisations. ``follow_moves`` is the worker's job that updates
the members of a moved organisation.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市), "administrator" (of the county 东区),
"coordinator" (of the county 东区) and "volunteer" (王小芳, in the town 东一镇). The city 试点市 has
the counties 东区 and 西区. 东区 contains the town 东一镇 with its village 东一村; 西区 contains the
town 西一镇.
"""

from services.volunteers.membership.reorganisation.operations import follow_moves
from tests.integration.volunteers.browsing import (
    browser_as,
    field_errors,
    form_posting_to,
    form_with,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.gathering import search


def test_administrator_browses_the_tree_and_adds_a_village(service: VolunteersService) -> None:
    browser = browser_as(service, "administrator")
    page = (
        browser.get("/office/organisations")
        .click("东区", href="/office/organisations/")
        .click("东一镇")
    )
    assert "东一村" in page.text
    form = form_with(page.click("添加下级组织"), "level")
    assert {value for value, *_ in form["level"].options} == {"village", "grid", "unit"}
    form["name"], form["level"], form["code"] = "东二村", "village", "12"
    invalid = form.submit(expect_errors=True)
    assert set(field_errors(invalid)) == {"code"}
    form = form_with(invalid, "level")
    assert form["name"].value == "东二村"
    form["code"] = ""
    assert "东二村" in form.submit().follow().text


def test_an_organisation_is_renamed_moved_closed_and_opened(service: VolunteersService) -> None:
    browser = browser_as(service, "root")
    url = f"/office/organisations/{service.organisation_id('东一镇')}"
    form = form_with(browser.get(f"{url}/rename"), "name")
    assert form["code"].value == "330106001"
    form["name"] = "东一街道"
    assert "东一街道" in form.submit().follow().text
    form = form_with(browser.get(f"{url}/move"), "organisation_id")
    form["organisation_id"] = service.organisation_id("东一村")
    invalid = form.submit(expect_errors=True)
    assert "下级之下" in field_errors(invalid)["organisation_id"]
    form = form_with(invalid, "organisation_id")
    form["organisation_id"] = service.organisation_id("西区")
    page = form.submit().follow()
    assert "西区" in page.text
    follow_moves(context=service.context)
    assert service.organisation_id("西区") in service.person("volunteer")["organisation_path"]
    page = form_posting_to(page, f"{url}/close").submit().follow()
    assert "已停用" in page.text
    form_posting_to(page, f"{url}/open").submit()
    assert service.store.organisations.get(service.organisation_id("东一镇"))["status"] == "active"


def test_a_coordinator_sees_the_tree_and_changes_nothing(shared_service: VolunteersService) -> None:
    browser = browser_as(shared_service, "coordinator")
    url = f"/office/organisations/{shared_service.organisation_id('东一镇')}"
    assert "添加下级组织" not in browser.get(url).text
    for step in ("add", "rename", "move"):
        assert browser.get(f"{url}/{step}", expect_errors=True).status_int == 403


def test_an_organisation_is_found_by_its_name(shared_service: VolunteersService) -> None:
    browser = browser_as(shared_service, "coordinator")
    page = browser.get("/office/organisations", {"q": "东一"})
    assert "试点市 › 东区 › 东一镇 › 东一村" in page.text
    assert "未找到结果" in browser.get("/office/organisations", {"q": "西一"}).text


def test_pasted_outline_is_added_whole_or_not_at_all(service: VolunteersService) -> None:
    browser = browser_as(service, "administrator")
    form = form_with(
        browser.get(f"/office/organisations/{service.organisation_id('东区')}/list"), "rows"
    )
    form["rows"] = "东一镇\n  东二村\n东三镇\n  东三村，330106003200\n  东三小学，单位"
    assert "已添加 4 个" in form.submit().follow().text, "东一镇 is there already"
    page = browser.get("/office/organisations")
    assert "d2" in page.html.find("a", string="东三小学").parent["class"]
    form["rows"] = "东四镇\n  东四村\n    东四网格\n      太深"
    invalid = form.submit(expect_errors=True)
    assert set(field_errors(invalid)) == {"rows"}
    assert "东四镇" not in browser.get("/office/organisations").text, "all or none"


def test_search_fragment_finds_volunteers_and_organisations(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    assert "王小芳" in str(search(browser, "volunteers", "小芳"))
    assert "东一镇" in str(search(browser, "volunteers", "东一"))
    assert search(browser, "volunteers", "") == []


def test_lost_indents_and_conflicting_codes_are_refused(service: VolunteersService):
    page = browser_as(service, "administrator").get(
        f"/office/organisations/{service.organisation_id('东区')}/list"
    )
    form = form_with(page, "rows")
    for text in ("东四镇\n东四村", "东四镇，330106004\n东四镇，330106005"):
        form["rows"] = text
        assert "第2行" in form.submit(status=422).text
    form["rows"] = "　　东四镇\r\n　　东五镇"
    assert "已添加 2 个" in form.submit().follow().text
