"""Pages for stars, honours, record transfers, a volunteer's account and public totals.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
OTHER is another user, and ``None`` an anonymous visitor. ``site.credit_attendance()`` credits
VOLUNTEER with 148 minutes on 3 May 2026 and returns the ledger entry's id. The pages show that as
2小时28分. ``honoured`` is the same site after VOLUNTEER received an honour. A star is a rating that
a volunteer reaches by hours served. A record transfer changes which organisation certifies the
volunteer's hours.
"""

from datetime import timedelta
from typing import Any

import pytest

from tests.integration.hours.access_matrix.callers import (
    COUNTY,
    ELSEWHERE,
    OTHER,
    PATH,
    TOWN,
    VOLUNTEER,
)
from tests.integration.hours.rewards.shop import set_rules
from tests.integration.hours.time_credits.wallets import NUMBERS
from tests.integration.hours.volunteer_site import COORDINATOR, VolunteerSite

HONOUR = {
    "volunteer_id": VOLUNTEER,
    "title": "年度优秀志愿者",
    "date": "2026-05-01",
    "unit": "湖镇妇联",
}


@pytest.fixture
def honoured(site: VolunteerSite, api: Any, bearer: Any) -> VolunteerSite:
    created = api.post("/api/v1/honours", json=HONOUR, headers=bearer(OTHER, COORDINATOR))
    assert created.status_code == 201
    return site


def test_stars_page_shows_the_hours_each_star_needs(site: VolunteerSite) -> None:
    site.credit_attendance()
    page = site.open().get("/stars")
    assert len(page.html.select("#ratings .item")) == 5
    assert "97小时32分" in page.text
    assert not page.html.select("main form")


def test_volunteer_applies_for_a_star_when_the_rules_require_it(site: VolunteerSite) -> None:
    set_rules(site.service, stars=[60, 600], stars_on_application=True)
    site.credit_attendance()
    assert "申请一星级" in site.open().get("/hours").text
    page = site.open().get("/stars")
    form = next(form for form in page.forms.values() if form.action == "/stars/apply")
    result_page = form.submit().follow()
    assert "申请已提交" in result_page.text
    assert "待处理" in result_page.text


def test_application_is_refused_when_stars_are_automatic(site: VolunteerSite) -> None:
    browser = site.open()
    csrf_token = browser.get("/stars").html.select_one("meta[name=csrf]")["content"]
    page = browser.post("/stars/apply", {"csrf": csrf_token}, status=409)
    assert "无需申请" in page.html.select_one("[role=alert]").text


def test_honours_page_lists_honours_trainings_and_evaluations(honoured: VolunteerSite) -> None:
    page = honoured.open().get("/honours")
    assert "年度优秀志愿者" in page.text
    headings = [heading.text for heading in page.html.select("main h2")]
    assert headings == ["荣誉"]
    only = honoured.open().get("/honours?kind=trainings")
    assert "年度优秀志愿者" not in only.text
    empty = honoured.open(OTHER).get("/honours")
    assert "年度优秀志愿者" not in empty.text
    assert [link["href"] for link in empty.html.select("main .empty a")] == ["/activities"]


def test_transfer_search_ignores_a_stray_space(site: VolunteerSite) -> None:
    site.credit_attendance()
    find = site.open().get("/hours/transfer").forms[0]
    for typed in ("湖 镇", "湖\u3000镇"):
        find["q"] = typed
        choices = find.submit().html.select("[name=to_organisation_id]")
        assert [choice["value"] for choice in choices] == [TOWN]


def test_volunteer_requests_and_withdraws_a_record_transfer(site: VolunteerSite) -> None:
    empty = site.open().get("/hours").click(href="/hours/transfer")
    assert "暂无可转移的" in empty.text
    site.credit_attendance()
    find = site.open().get("/hours/transfer").forms[0]
    find["q"] = "没有"
    assert "没有名称含“没有”的组织" in find.submit().text
    find["q"] = "县"
    form = find.submit().forms[1]
    form["from_organisation_id"], form["to_organisation_id"] = TOWN, COUNTY
    result_page = form.submit().follow()
    assert "湖镇 → 县" in result_page.text
    again = find.submit().forms
    form = next(form for form in again.values() if "from_organisation_id" in form.fields)
    form["from_organisation_id"], form["to_organisation_id"] = TOWN, COUNTY
    assert "请等待答复" in form.submit(status=409).text
    back = next(form for form in result_page.forms.values() if "withdraw" in form.action)
    assert "已撤回" in back.submit().follow().text


def test_only_a_coordinator_in_scope_reads_a_volunteers_account(
    honoured: VolunteerSite,
) -> None:
    honoured.credit_attendance()
    part, book = f"/hours/parts/people/{VOLUNTEER}", f"/hours/people/{VOLUNTEER}"
    browser = honoured.open(OTHER, COORDINATOR)
    piece = browser.get(part).text
    assert "2小时28分" in piece
    assert "年度优秀志愿者" in piece
    assert "<html" not in piece
    assert "敬老院陪伴" in browser.get(book).text
    for grants in ([], [("coordinator", f"/{ELSEWHERE}/")], [("organiser", PATH)]):
        stranger = honoured.open(OTHER, grants)
        assert stranger.get(part).text == ""
        stranger.get(book, status=403)
    assert honoured.open(None).get(part).text == ""
    browser.get(f"/hours/people/{'9' * 24}", status=404)


def test_each_tab_of_a_volunteers_record_gets_only_its_own_cards(honoured: VolunteerSite) -> None:
    honoured.credit_attendance()
    browser = honoured.open(OTHER, COORDINATOR)
    overview, hours, honours = (
        browser.get(f"/hours/parts/people/{VOLUNTEER}", {"tab": tab})
        for tab in ("overview", "hours", "honours")
    )
    figures = [figure.text.strip() for figure in overview.html.select(".stat-value")]
    assert figures == ["2小时28分", "2小时28分", "1"]  # in all, this year, attendances
    assert "距一星级还差 97小时32分" in overview.text
    assert "同比增加2小时28分" in overview.text
    assert len(overview.html.select(".chart rect")) == 1
    for page in (overview, hours):
        [entry] = page.html.select("a[href^='/office/hours/lines/']")
        assert entry.text == "敬老院陪伴"
    assert ["<h2>累计</h2>" in page.text for page in (overview, hours)] == [False, True]
    assert ["年度优秀志愿者" in page.text for page in (hours, honours)] == [False, True]


def test_public_page_shows_totals_without_personal_data(honoured: VolunteerSite) -> None:
    honoured.credit_attendance()
    for path in ("/public", "/hours/parts/public"):
        text = honoured.open(None).get(path).text
        assert "2小时28分" in text
        assert "年度优秀志愿者" in text
        for secret in ("王秀英", VOLUNTEER, *NUMBERS.values()):
            assert secret not in text
    page = honoured.open(None).get("/public")
    figures = [element.text.strip() for element in page.html.select(".stat-value")]
    # Hours and attendances this month, then volunteers and teams.
    assert figures == ["2小时28分", "1", "3", "1"]
    assert [column.text for column in page.html.select("#months svg text")] == ["2.5"]
    team = honoured.service.database["teams"].find_one() or {}
    [listed] = page.html.select("#teams li")
    assert listed.text.strip().startswith(team["name"])


def test_public_page_says_when_there_are_no_teams(site: VolunteerSite) -> None:
    site.service.database["teams"].delete_many({})
    site.service.clock.advance(hours=1)
    assert "还没有服务队" in site.open(None).get("/public").text


def test_public_figures_are_cached_for_a_minute(site: VolunteerSite) -> None:
    browser = site.open(None)
    assert "0分钟" in browser.get("/hours/parts/public").text
    site.credit_attendance()
    assert "2小时28分" not in browser.get("/hours/parts/public").text
    site.service.clock.advance(minutes=1)
    assert "2小时28分" in browser.get("/hours/parts/public").text


@pytest.mark.parametrize(
    "path",
    ["/stars", "/honours", "/hours/transfer", "/public", "/shop", "/notice", "/my/certificates"],
)
def test_page_has_an_english_heading(honoured: VolunteerSite, path: str) -> None:
    honoured.credit_attendance()
    page = honoured.open(language="en").get(f"{path}?lang=en")
    assert page.html.html["lang"] == "en"
    written = "".join(char for char in page.html.select_one("h1").text if char > "\u4e00")
    assert written == ""


def test_the_home_page_shows_last_month_until_this_one_has_hours(site):
    site.credit_attendance()
    site.service.clock.now = (site.service.clock.now.replace(day=28) + timedelta(days=4)).replace(
        day=1
    )
    figure = site.open(None).get("/hours/parts/public").html.select_one(".stat")
    assert figure.text.split() == ["上月服务时长", "2小时28分"]
