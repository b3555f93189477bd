"""Pages that show a volunteer's balance, statement and entries.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
OTHER is another user, and ``None`` an anonymous visitor. ``site.credit_attendance()`` credits
VOLUNTEER with 148 minutes on 3 May 2026 and returns the ledger entry's id. The pages show that as
2小时28分. Today is 4 May 2026. A back-entry records hours afterwards for a volunteer who did not
check in.
"""

from typing import Any

import pytest
from flask import Flask

from services.hours.core.ledger.views import restate_durations
from shared.language.stored_texts import ENDING_UNDONE
from tests.integration.hours.access_matrix.callers import OTHER
from tests.integration.hours.volunteer_site import COORDINATOR, VolunteerSite


def last_month(page: Any) -> list[str]:
    return list(page.html.select("#months tbody tr")[-1].stripped_strings)


def test_empty_statement_explains_how_to_earn_hours(site: VolunteerSite) -> None:
    page = site.open().get("/hours")
    assert "参加活动并签到" in page.text
    assert page.html.select_one("a[href='/activities'].btn")


def test_statement_shows_balance_months_star_and_entries(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    page = site.open().get("/hours")
    assert page.html.select_one(".duration").text == "2小时28分"
    assert "再服务 97小时32分 即可达到一星级" in page.text
    assert page.html.select_one(".meter rect")["width"] == "2.5%"
    assert "公示至" in page.text
    assert "09:02–11:47" in page.html.select_one("#lines .item").text  # not the shift's times
    assert [column.text for column in page.html.select("#months svg text")] == ["2.5"]
    assert last_month(page) == ["2026年5月", "2小时28分"]
    assert "09:02 签到、11:47 签退，计 2小时28分" in page.click(href=f"/hours/{line}").text


@pytest.mark.parametrize(
    ("language", "published", "shown"),
    [
        ("zh", "冲销 90 分钟：多记了 90 分钟", "冲销 1小时30分：多记了 90 分钟"),
        ("zh", "计 90 分钟；由 363144344982 补录，881852838515 批准", "计 1小时30分；经批准补录"),
        ("en", "480 minutes credited; 20 more are over", "8 h credited; 20 min more are over"),
    ],
)
def test_an_explanation_is_restated_in_hours_except_for_its_reason(
    language: str, published: str, shown: str
) -> None:
    with Flask(__name__).test_request_context(headers={"Accept-Language": language}):
        assert restate_durations(published) == shown


def test_monthly_chart_pages_back_by_year_and_ignores_invalid_months(site: VolunteerSite) -> None:
    site.credit_attendance()
    browser = site.open()
    page = browser.get("/hours").click(href=r"until=")
    assert "2024年6月 至 2025年5月" in page.text
    for wrong in ("2999-01", "x", "2026-13", "0000-00", "²026-01"):
        assert "2025年6月 至 2026年5月" in browser.get("/hours", params={"until": wrong}).text


def test_an_entry_without_minutes_says_why(site: VolunteerSite) -> None:
    site.credit_attendance()
    site.credit_attendance(revision=2, void=True, reason=ENDING_UNDONE)
    assert (
        "此考勤已作废：已撤销结束活动" in site.open().get("/hours").html.select_one("#lines").text
    )


def test_back_entries_are_labelled(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    by = {"checked_in_by": "back_entry"}
    site.service.database["journals"].update_one({"_id": line}, {"$set": by})
    page = site.open().get("/hours")
    assert "补录" in page.html.select_one("#lines .item").text
    assert "其中补录" in page.html.select_one("#months thead").text
    assert last_month(page) == ["2026年5月", "2小时28分", "2小时28分"]


def test_entry_page_shows_its_credits_and_reversals(site: VolunteerSite) -> None:
    site.credit_attendance()
    site.credit_attendance("09:02", "10:00", revision=2, reason="签退时间有误")
    browser = site.open()
    page = browser.get("/hours").click(href=r"-002$")
    assert page.html.select_one(".duration").text == "58分钟"
    steps = [element.text for element in page.html.select("#calculation .amount")]
    assert steps == ["+2小时28分", "-2小时28分", "+58分钟"]
    assert "签退时间有误" in page.text
    assert "核查编号" in page.text
    assert "扫码" in page.text
    assert page.click("申请更正").request.path == "/my/corrections/new"


def test_entry_page_shows_an_objection_without_the_objector(
    site: VolunteerSite, api: Any, bearer: Any
) -> None:
    line = site.credit_attendance()
    body = {"journal_id": line, "reason": "那天没见到她"}
    assert api.post("/api/v1/objections", json=body, headers=bearer(OTHER)).status_code == 201
    page = site.open().get(f"/hours/{line}")
    assert "那天没见到她" in page.text
    assert "有异议，待处理" in page.text
    assert OTHER not in page.text


def test_statement_is_paginated(site: VolunteerSite) -> None:
    site.credit_days(25)
    page = site.open().get("/hours")
    assert len(page.html.select("#lines .item")) == 20
    assert len(page.html.select("#lines details:not([open]) .item")) == 17
    more = page.click("下一页")
    assert len(more.html.select("#lines .item")) == 5
    assert not more.html.select("#months")
    assert more.click("回到第一页").html.select("#months")
    assert site.open().get("/hours?cursor=x", status=422)


def test_only_the_owner_and_coordinators_open_an_entry(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    site.open(OTHER).get(f"/hours/{line}", status=403)
    assert "申请更正" not in site.open(OTHER, COORDINATOR).get(f"/hours/{line}").text
    for nothing in ("x", "x-000", line[:-3] + "999", f"{'f' * 24}-000"):
        site.open().get(f"/hours/{nothing}", status=404)


def test_anonymous_visitor_is_redirected_to_sign_in(site: VolunteerSite) -> None:
    response = site.open(None).get("/hours", status=303)
    assert response.headers["Location"] == "/sign-in?next=/hours"


def test_user_text_is_escaped(site: VolunteerSite) -> None:
    line = site.credit_attendance(
        activity_title="<script>alert(1)</script>{{ 7*7 }}", role="<b>x</b>{{ 7*7 }}"
    )
    for path in ("/hours", f"/hours/{line}"):
        text = site.open().get(path).text
        assert "<script>alert" not in text
        assert "<b>x" not in text
        assert "{{ 7*7 }}" in text


def test_statement_is_available_in_english(site: VolunteerSite) -> None:
    line = site.credit_attendance()
    page = site.open(language="en").get("/hours", headers={"Accept-Language": "en"})
    assert "97 h 32 min more for a 1-star rating" in page.text
    assert "Statement" in page.text
    text = site.open(language="en").get(f"/hours/{line}", headers={"Accept-Language": "en"}).text
    assert "How these hours were calculated" in text


def test_reversed_credit_does_not_await_public_notice(site: VolunteerSite) -> None:
    site.credit_attendance()
    site.credit_attendance("09:02", "10:00", revision=2, reason="签退时间有误")
    badges = [badge.text.strip() for badge in site.open().get("/hours").html.select("main .badge")]
    assert [badge for badge in badges if "公示" in badge] == ["公示至5月8日"]
    assert badges.count("已冲销") == 1
