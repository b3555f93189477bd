"""The office pages for finding volunteers and editing their profiles.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "administrator" (of the county 东区), "coordinator" (of the county 东区), "organiser" (张敏,
of the town 东一镇), "volunteer" (王小芳, in the town 东一镇, phone 13900000004) and "stranger"
(赵倩, a volunteer in another county).
"""

from datetime import timedelta

import pytest

from tests.integration.volunteers.accounts.sign_in_pages_helpers import submit_sign_in
from tests.integration.volunteers.browsing import (
    browser_as,
    field_errors,
    form_posting_to,
    form_with,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card

OFFICE_PAGES = ("/office/people", "/office/teams", "/office/organisations", "/office/grants")


@pytest.mark.parametrize("url", [*OFFICE_PAGES, "/office/people/enter", "/office/people/import"])
def test_the_office_is_closed_to_volunteers(shared_service: VolunteersService, url: str) -> None:
    response = browser_as(shared_service, "volunteer").get(url, expect_errors=True)
    assert response.status_int == 403
    assert "您无权查看" in response.text
    assert browser_as(shared_service, None).get(url).status_int == 303


def test_directory_opens_with_people_and_logs_the_list(service: VolunteersService) -> None:
    imported = {"$set": {"service": {"minutes": 60, "last": "2024"}}}  # dated by year only
    service.store.people.collection.update_one({"name": "王小芳"}, imported)
    page = browser_as(service, "coordinator").get("/office/people")
    [row] = [row for row in page.html.select("tbody tr") if "王小芳" in row.text]
    assert row.select("td")[-1].text == "2024"
    assert "查看了包含您的名单" in browser_as(service, "volunteer").get("/me/accesses").text
    counts = page.click("各组织志愿者人数")
    *parts, total = (int(row.td.text) for row in counts.html.select("tbody tr"))
    assert sum(parts) == total == 4
    assert "共4人" in counts.click("东区", href="organisation_id=[0-9a-f]+$").text


def test_a_chip_removes_only_its_own_filter(shared_service: VolunteersService) -> None:
    page = browser_as(shared_service, "coordinator").get("/office/people?q=wxf&status=left")
    assert "没有找到符合条件的志愿者" in page.text
    assert "共1人" in page.click("状态：", index=0).text


@pytest.mark.parametrize(
    "query", ["小芳", "wxf", "wangxiaofang", "0004", "13900000004", "１３９０００００００４"]
)
def test_search_box_finds_by_name_pinyin_and_phone(
    shared_service: VolunteersService, query: str
) -> None:
    form = form_with(browser_as(shared_service, "coordinator").get("/office/people"), "q")
    form["q"] = query
    page = form.submit()
    assert "王小芳" in page.text
    assert "139****0004" in page.text
    assert "+8613900000004" not in page.text
    assert form_with(page, "q")["q"].value == query


def test_a_volunteer_number_finds_its_holder_alone(shared_service: VolunteersService) -> None:
    browser = browser_as(shared_service, "coordinator")
    page = browser.get("/office/people", {"q": shared_service.person("organiser")["number"]})
    assert "张敏" in page.text
    assert "共1人" in page.text


def test_people_of_another_county_are_not_found(shared_service: VolunteersService) -> None:
    page = browser_as(shared_service, "coordinator").get("/office/people", {"q": "赵倩"})
    assert "没有找到符合条件的志愿者" in page.text


def test_long_list_is_paginated_and_each_page_is_logged(service: VolunteersService) -> None:
    for number in range(55):
        service.register("东一镇", name=f"李{'甲乙丙丁戊己庚辛壬癸'[number % 10]}")
    browser = browser_as(service, "coordinator")
    page = browser.get("/office/people?all=1&sort=newest")
    assert "共59人" in page.text
    next_page = page.click("下一页")
    assert next_page.text.count("/office/people/") > 5
    assert "回到第一页" in next_page.text
    logged_reads = service.store.accesses.collection.count_documents({"what": "list"})
    assert logged_reads == 2


@pytest.mark.parametrize("query", ["status=dead", "sort=x", "team_id=1", "cursor=zz&all=1"])
def test_invalid_query_parameter_gets_422(shared_service: VolunteersService, query: str) -> None:
    browser = browser_as(shared_service, "coordinator")
    response = browser.get(f"/office/people?{query}", expect_errors=True)
    assert response.status_int == 422


def test_profile_page_shows_details_fragments_and_actions(
    shared_service: VolunteersService,
) -> None:
    person = shared_service.person("volunteer")
    page = browser_as(shared_service, "coordinator").get(f"/office/people/{person['_id']}")
    for text in ("王小芳", person["number"], "试点市 › 东区 › 东一镇", "居民身份证"):
        assert text in page.text
    for tab, fragment in (
        ("overview", "/hours/parts/people/%s?tab=overview"),
        ("shifts", "/activities/parts/people/%s"),
        ("hours", "/hours/parts/people/%s?tab=hours"),
        ("honours", "/hours/parts/people/%s?tab=honours"),
    ):
        directive = f'<!--# include virtual="{fragment % person["_id"]}" -->'
        assert directive in page.click(href=f"tab={tab}").text
    assert shared_service.identity_numbers["volunteer"] not in page.text
    number = person["number"]
    for link in (
        f"/organise/held?shift_id=&number={number}",
        f"/office/records/honours/new?volunteer_id={number}",
        f"/office/hours/freezes/new?volunteer_id={number}",
    ):
        assert page.html.find("a", href=link), link


def test_opening_the_tabs_of_a_record_is_logged_as_one_visit(service: VolunteersService) -> None:
    url = f"/office/people/{service.person('volunteer')['_id']}"
    browser = browser_as(service, "coordinator")

    def visits() -> int:
        return service.store.accesses.collection.count_documents({"what": "details"})

    for tab in ("history", "account", "unknown"):
        browser.get(f"{url}?tab={tab}")
    assert visits() == 1
    browser_as(service, "administrator").get(f"{url}?tab=history")
    assert visits() == 2
    service.clock.now += timedelta(minutes=11)
    browser.get(f"{url}?tab=history")
    assert visits() == 3


def test_profile_in_another_county_is_forbidden(shared_service: VolunteersService) -> None:
    stranger = shared_service.person("stranger")["_id"]
    browser = browser_as(shared_service, "coordinator")
    for suffix in ("", "?tab=history", "/change", "/document"):
        response = browser.get(f"/office/people/{stranger}{suffix}", expect_errors=True)
        assert response.status_int == 403
        assert "赵倩" not in response.text


def test_coordinator_corrects_a_profile(service: VolunteersService) -> None:
    person = service.person("volunteer")["_id"]
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get(f"/office/people/{person}/change"), "name")
    assert form["name"].value == "王小芳"
    form["name"], form["sex"] = "王晓芳", "male"
    invalid = form.submit(expect_errors=True)
    assert set(field_errors(invalid)) == {"sex"}
    form = form_with(invalid, "name")
    assert form["name"].value == "王晓芳"
    form["sex"], form["qualifications"] = "female", "急救员证"
    assert "资料已修改" in form.submit().follow().text
    assert service.store.people.get(person)["name"] == "王晓芳"
    assert service.store.people.get(person)["qualifications"] == ["急救员证"]


def test_a_profile_in_a_closed_organisation_stays_there_when_corrected(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")
    home = {"_id": person["organisation_id"]}
    service.store.organisations.collection.update_one(home, {"$set": {"status": "closed"}})
    page = browser_as(service, "coordinator").get(f"/office/people/{person['_id']}/change")
    assert page.html.select_one("#f-organisation_id [selected]").text == "东一镇"
    form = form_with(page, "name")
    form["name"] = "王晓芳"
    form.submit(status=303)
    saved = service.store.people.get(person["_id"])
    assert (saved["name"], saved["organisation_id"]) == ("王晓芳", home["_id"])


def test_identity_number_is_replaced_without_being_displayed(service: VolunteersService) -> None:
    person = service.person("volunteer")["_id"]
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get(f"/office/people/{person}/document"), "identity.number")
    other = card(birth="19790201")
    form["identity.number"] = other
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 422
    assert other not in invalid.text
    form = form_with(invalid, "identity.number")
    assert form["identity.number"].value == ""
    form["identity.number"] = card(birth="19800201")
    assert "证件已更正" in form.submit().follow().text


def test_coordinator_suspends_reinstates_and_removes_a_volunteer(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")["_id"]
    browser = browser_as(service, "coordinator")
    url = f"/office/people/{person}"
    form = form_posting_to(browser.get(f"{url}?tab=account"), f"{url}/suspend")
    form["reason"] = ""
    invalid = form.submit(expect_errors=True)
    assert invalid.status_int == 422
    form = form_posting_to(invalid, f"{url}/suspend")
    form["reason"] = "长" * 501
    form = form_posting_to(form.submit(status=422), f"{url}/suspend")
    assert form["reason"].value == "长" * 501
    form["reason"] = "查实代打卡"
    page = form.submit().follow()
    assert "已停用" in page.text
    assert "查实代打卡" in page.text
    page = form_posting_to(page, f"{url}/return").submit().follow()
    form = form_posting_to(page, f"{url}/leave")
    form["reason"] = "迁居外地"
    page = form.submit().follow()
    assert service.store.people.get(person)["status"] == "left"
    assert "/sign-in-code" not in page.text


def test_sign_in_code_is_shown_once_and_works(service: VolunteersService) -> None:
    person = service.person("volunteer")
    url = f"/office/people/{person['_id']}"
    browser = browser_as(service, "coordinator")
    page = form_posting_to(browser.get(f"{url}?tab=account"), f"{url}/sign-in-code").submit()
    code = page.text.split("<code>")[1][:10]
    assert page.headers["Cache-Control"] == "no-store"
    assert code not in browser.get(f"{url}?tab=account").text
    new = "另一把好伞 for sunshine"
    body = {"number": person["number"], "code": code, "new_password": new}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204
    assert submit_sign_in(service, person["phone"], new)[1].status_int == 303


def test_issuing_a_code_for_a_higher_rank_is_refused_with_the_reason(
    service: VolunteersService,
) -> None:
    person = service.person("administrator")["_id"]
    browser = browser_as(service, "coordinator")
    url = f"/office/people/{person}"
    page = browser.get(f"{url}?tab=account")
    assert f"{url}/sign-in-code" not in page.text
    csrf = page.html.select_one("meta[name=csrf]")["content"]
    refused = browser.post(f"{url}/sign-in-code", {"csrf": csrf}, expect_errors=True)
    assert refused.status_int == 403
    assert "对方担任的角色不归您管理" in refused.text
    assert "<code>" not in refused.text


def test_unverified_volunteers_are_flagged_and_can_be_filtered(service: VolunteersService) -> None:
    person = service.person("volunteer")["_id"]
    kind = {"$set": {"identity.kind": "unverified"}}
    service.store.people.collection.update_one({"_id": person}, kind)
    browser = browser_as(service, "coordinator")
    assert "王小芳" in browser.get("/office/people/id-numbers").text
    page = browser.get("/office/people?unverified=true")
    assert "共1人" in page.text
    assert "王小芳" in page.text
    assert "尚未核验证件" in browser.get(f"/office/people/{person}").text
