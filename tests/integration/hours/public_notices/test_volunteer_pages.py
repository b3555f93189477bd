"""Pages on which members read the public notice and object.

New hours are on public notice for some working days, during which members of the organisation
may object. An objection holds the credit: it cannot become final until staff decide.
``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
VOLUNTEER is 王秀英, and OTHER a fellow member. ``site.credit_attendance()`` credits VOLUNTEER with
148 minutes on 3 May 2026 and returns the ledger entry's id.
"""

import pytest

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import person
from tests.integration.hours.volunteer_site import VolunteerSite
from tests.support.left_off import left_off_list


def test_pages_say_when_there_are_no_notices_or_objections(site: VolunteerSite) -> None:
    page = site.open().get("/notice")
    assert "暂无公示中的时长" in page.text
    assert "您没有提出过异议" in page.click("我提出的异议").text


def test_members_objection_holds_the_credit(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    page = site.open(OTHER).get("/notice")
    assert "王秀英" in page.text
    form = page.click(href=f"/notice/{line}").forms[0]
    form["reason"] = "那天她没有来"
    result_page = form.submit().follow()
    assert "异议已提交" in result_page.text
    assert "那天她没有来" in result_page.text
    assert "有异议，待处理" in site.open(OTHER).get("/notice").text
    assert OTHER not in site.open().get(f"/hours/{line}").text


def test_own_entry_links_to_the_statement_and_cannot_be_objected_to(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    browser = site.open()
    assert browser.get("/notice").html.select_one(f"a[href='/hours/{line}']")
    form = browser.get(f"/notice/{line}").forms[0]
    form["reason"] = "是我自己的"
    assert "申请更正" in form.submit(status=403).text


def test_too_short_reason_is_refused_and_stays_in_the_form(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    form = site.open(OTHER).get(f"/notice/{line}").forms[0]
    form["reason"] = "啊"
    page = form.submit(status=422)
    assert page.html.select_one("#e-reason")
    assert page.forms[0]["reason"].value.strip() == "啊"


def test_entry_outside_public_notice_cannot_be_objected_to(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    unknown = site.open(OTHER).get("/notice/nothing-000", status=409)
    assert "不在公示期内" in unknown.html.select_one("main").text
    form = site.open(OTHER).get(f"/notice/{line}").forms[0]
    form["reason"] = "那天她没有来"
    site.service.database["notices"].delete_many({})
    assert "不在公示期内" in form.submit(status=409).html.select_one("main").text
    assert list(site.service.database["objections"].find()) == []


def test_member_of_another_organisation_cannot_see_the_notice(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    elsewhere = {"$set": {"organisation_path": f"/{'9' * 24}/", "organisation_id": "9" * 24}}
    site.service.database["people"].update_one({"_id": OTHER}, elsewhere)
    site.open(OTHER).get(f"/notice?organisation_id={TOWN}", status=403)
    site.open(OTHER).get(f"/notice/{line}", status=403)
    assert "王秀英" not in site.open(OTHER).get("/notice").text


def test_notice_is_paginated(site: VolunteerSite) -> None:
    site.credit_days(22)
    page = site.open(VOLUNTEER).get("/notice")
    assert len(page.html.select("#lines .item")) == 20
    assert len(page.click("下一页").html.select("#lines .item")) == 2


@pytest.mark.parametrize("reason", ["left off", "minor"])
def test_notice_follows_the_rule_for_shared_names(site: VolunteerSite, bearer, reason: str) -> None:
    line = site.credit_attendance()
    if reason == "minor":
        child = person(VOLUNTEER, PATH, birth_date="2015-01-01", revision=9)
        site.service.replicate(VolunteerRegistered, child)
    else:
        site.service.store.left_off_names.keep([left_off_list(VOLUNTEER)])
    number = site.service.store.replicas.person(VOLUNTEER)["number"]
    for path in ("/notice", f"/notice/{line}"):
        text = site.open(OTHER).get(path).html.main.text
        assert "志愿者" in text
        assert "王秀英" not in text
        assert number not in text
    assert VOLUNTEER not in site.open(None).get("/api/v1/notices", headers=bearer(OTHER)).text
    assert site.open().get("/notice").html.select_one(f"a[href='/hours/{line}']")
