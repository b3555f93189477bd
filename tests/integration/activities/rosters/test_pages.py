"""The roster page: filters, saved views, export, phone masking and the access log.

``full_activity`` has 8 accepted and 2 waitlisted volunteers. The ``looks`` collection is the access
log: an entry has the reader (``by``), the format (``form``), and the numbers of ``rows`` and of
unmasked phones (``whole_phones``). A view is a saved set of filters. TOWN lies within COUNTY, and
OTHER is unrelated.
"""

from typing import Any

import pytest

from services.activities.core.rosters import views as rosters_views
from shared.storage.mongo import Document
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow

COORDINATOR = [("coordinator", PATHS[COUNTY])]


@pytest.fixture
def browser(service: ActivitiesService, full_activity: Document) -> Any:
    """A coordinator of the county; there are 8 accepted and 2 waiting."""
    return browser_for(service, ORGANISER, COORDINATOR)


def names(page: Any) -> list[str]:
    return [cell.text.strip() for cell in page.html.select("tbody .person")]


def test_page_opens_on_this_weeks_people_and_sorting_keeps_the_week(
    service: ActivitiesService, browser: Any
) -> None:
    later = service.publish_activity(shifts=[shift_fields(service, hours=49 + 7 * 24)])
    service.sign_up(shift_id_of(later), service.put_volunteer(name="周下周"))
    service.clock.advance(hours=48)
    browser = browser_for(service, ORGANISER, COORDINATOR)
    page = browser.get("/office/rosters")
    assert len(names(page)) == 10
    [log_entry] = service.store.database["looks"].find()
    assert log_entry["rows"] == 10
    assert len(names(page.click("姓名"))) == 10
    assert names(page.click("下周")) == ["周下周"]
    assert len(names(browser.get("/office/rosters?show=1"))) == 11


def test_search_shows_all_rows_with_counts_and_is_logged(
    service: ActivitiesService, browser: Any
) -> None:
    page = browser.get("/office/rosters?show=1")
    assert len(names(page)) == 10
    assert "共 10 人次：已通过 8、候补 2" in main_text(page)
    assert "13800138000" in page.text
    [log_entry] = service.store.database["looks"].find()
    assert (log_entry["form"], log_entry["rows"], log_entry["whole_phones"]) == ("page", 10, 10)


def test_filters_apply_and_stay_in_the_form(browser: Any, full_activity: Document) -> None:
    form = browser.get("/office/rosters?show=1").forms[0]
    form["activity_id"] = full_activity["activity_id"]
    form.set("status", True, index=2)
    form["sort"] = "-start"
    page = form.submit()
    assert len(names(page)) == 2
    assert page.forms[0]["activity_id"].value == full_activity["activity_id"]
    assert page.forms[0]["shift_id"].options[1][0] == shift_id_of(full_activity)
    assert page.forms[0]["sort"].value == "-start"
    page.forms[0]["q"] = "没有的人"
    assert "没有符合条件的人" in page.forms[0].submit().text


def test_activity_choices_are_those_nearest_to_now(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Distant activities do not displace near ones; an organisation filter narrows the choices."""
    for hours in (500, 400, 50, 300):
        fields = [shift_fields(service, hours=hours)]
        service.publish_activity(title=f"{hours} 小时后", organisation_id=COUNTY, shifts=fields)
    service.publish_activity(
        title="镇里的", organisation_id=TOWN, shifts=[shift_fields(service, hours=600)]
    )
    monkeypatch.setattr(rosters_views, "MAX_CHOICES", 4)
    browser = browser_for(service, ORGANISER, COORDINATOR)

    def list_offered_activities(query: str) -> list[str]:
        form = browser.get(f"/office/rosters{query}").forms[0]
        return [label.split(" · ")[0] for _, _, label in form["activity_id"].options][1:]

    assert list_offered_activities("") == ["300 小时后", "50 小时后"]
    assert list_offered_activities(f"?organisation_id={TOWN}") == ["镇里的"]


def test_date_filter_is_local_and_includes_the_last_day(
    service: ActivitiesService, browser: Any
) -> None:
    day = f"{service.from_now(hours=49):%Y-%m-%d}"
    assert len(names(browser.get(f"/office/rosters?from={day}&to={day}"))) == 10
    before = f"{service.from_now(hours=24):%Y-%m-%d}"
    assert "没有符合条件的人" in browser.get(f"/office/rosters?to={before}").text


def test_invalid_filter_shows_a_field_error(service: ActivitiesService, browser: Any) -> None:
    page = browser.get("/office/rosters", params={"from": "gestern"}, status=422)
    assert page.html.find(id="e-from").text == "日期无效，请按 2026-05-04 的格式填写。"
    page = browser.get("/office/rosters", params={"phone_tail": "x", "q": "李"}, status=422)
    assert page.html.find(id="e-phone_tail").text == "请输入电话号码的最后2到11位数字。"
    assert page.forms[0]["q"].value == "李"
    assert service.store.database["looks"].count_documents({}) == 0


def test_roster_is_paged(service: ActivitiesService, browser: Any) -> None:
    people = service.put_volunteers(60)
    activity = service.publish_activity(shifts=[shift_fields(service, places=60, hours=200)])
    for person in people:
        assert service.sign_up(shift_id_of(activity), person).status_code == 201
    page = browser.get(f"/office/rosters?activity_id={activity['activity_id']}")
    assert len(names(page)) == 50
    second = page.click("下一页")
    assert len(names(second)) == 10
    assert not set(names(page)) & set(names(second))
    assert len(names(second.click("回到第一页"))) == 50


def test_export_has_the_same_rows_and_is_logged(service: ActivitiesService, browser: Any) -> None:
    page = browser.get("/office/rosters?status=waitlisted")
    sheet = page.click("导出 CSV")
    assert sheet.content_type == "text/csv"
    assert len(sheet.body.decode("utf-8-sig").splitlines()) == 3
    book = page.click("导出 Excel")
    assert book.body.startswith(b"PK")
    forms = [log_entry["form"] for log_entry in service.store.database["looks"].find()]
    assert sorted(forms) == ["csv", "page", "xlsx"]
    noted = main_text(page.click("访问记录"))
    assert "导出 Excel" in noted
    assert "在线查看" in noted


def test_unknown_export_format_shows_an_error(browser: Any, service: ActivitiesService) -> None:
    page = browser.get("/office/rosters/export.xml?status=accepted", status=422)
    assert "导出失败" in page.text


def test_coordinator_saves_opens_and_deletes_a_private_view(
    service: ActivitiesService, browser: Any
) -> None:
    page = browser.get("/office/rosters?status=accepted&status=waitlisted&sort=-start")
    save = form_posting_to(page, "/office/rosters/views")
    save["name"] = "<b>常用</b>"
    page = save.submit().follow()
    assert "查询已保存。" in page.text
    assert "&lt;b&gt;常用&lt;/b&gt;" in page.text
    opened = page.click("常用")
    assert len(names(opened)) == 10
    assert opened.forms[0]["sort"].value == "-start"
    other = browser_for(service, "0b" * 12, COORDINATOR).get("/office/rosters")
    assert "常用" not in other.text
    page = form_posting_to(opened, "/delete").submit().follow()
    assert "我保存的查询" not in page.text
    assert len(names(page.forms["undo"].submit().follow().click("常用"))) == 10


def test_saved_views_need_a_name_and_are_limited_in_number(
    service: ActivitiesService, browser: Any
) -> None:
    save = form_posting_to(browser.get("/office/rosters?status=accepted"), "/office/rosters/views")
    page = save.submit(status=422)
    assert page.html.find(id="e-name")
    form = form_posting_to(page, "/office/rosters/views")
    assert form["status"].value == "accepted"
    for number in range(30):
        service.store.roster_views.save(ORGANISER, f"v{number}", {})
    form["name"] = "one more"
    page = form.submit(status=409)
    assert "最多保存30个" in page.text
    form["name"] = "v3"
    assert form.submit().status_code == 303


def test_access_and_masking_depend_on_the_users_role(
    service: ActivitiesService, full_activity: Document
) -> None:
    stranger = browser_for(service, "0c" * 12)
    assert "您无权处理" in stranger.get("/office/rosters?show=1", status=403).text
    team, leader = "7e" * 12, "0d" * 12
    service.put_team(team, leader_ids=[leader])
    service.put_volunteer(
        full_activity["person_in_charge"]["volunteer_id"], team_ids=[team], revision=9
    )
    member = service.sign_ups()[0]["volunteer_id"]
    service.put_volunteer(member, name="李某", team_ids=[team], revision=9)
    team_url = f"/office/rosters?team_id={team}"
    assert names(browser_for(service, leader).get(team_url)) == [], "a coming shift is private"
    service.clock.advance(days=30)
    page = browser_for(service, leader).get(team_url)
    assert names(page) == ["李某"]
    assert "138****8000" in page.text
    assert "13800138000" not in page.text
    assert browser_for(service, leader).get("/office/rosters").forms[0]["team_id"].value == team
    elsewhere = browser_for(service, "0e" * 12, [("coordinator", PATHS[OTHER])])
    wrong = elsewhere.get(f"/office/rosters?organisation_id={TOWN}", status=403)
    assert "李" not in main_text(wrong)
    assert elsewhere.get("/office/rosters/looks").status_code == 200
    assert "您无权查看" in stranger.get("/office/rosters/looks", status=403).text


def test_root_administrator_must_choose_an_organisation(
    service: ActivitiesService, full_activity: Document
) -> None:
    everywhere = browser_for(service, "0f" * 12, [("administrator", "/")])
    page = everywhere.get("/office/rosters?show=1", status=422)
    assert page.html.select("#trouble a[href='#f-organisation_id']")
    form = page.forms[0]
    form["organisation_id"] = COUNTY
    assert len(names(form.submit())) == 10
    assert everywhere.get("/office/rosters").forms[0]["organisation_id"].value == COUNTY


def test_page_is_available_in_english(service: ActivitiesService, full_activity: Document) -> None:
    page = browser_for(service, ORGANISER, COORDINATOR, "en").get(
        "/office/rosters?status=waitlisted"
    )
    assert "2 sign-ups: waitlisted 2" in main_text(page)
    assert "not checked in" not in main_text(page), "she has no place to check in for"


def test_an_empty_week_offers_publishing_and_next_week(browser: Any) -> None:
    links = browser.get("/office/rosters").html.select(".empty a")
    assert links[0]["href"] == "/organise/new"
    assert "from=2026-11-23&to=2026-11-29" in links[1]["href"]


def test_saved_view_follows_a_merger_if_its_owner_reaches_the_successor(
    service: ActivitiesService,
) -> None:
    service.store.roster_views.save(ORGANISER, "Ours", {"organisation_id": TOWN})
    service.put_organisation(TOWN, status="closed", successor_id=COUNTY, revision=9)
    for key in (COUNTY, TOWN):
        browser = browser_for(service, ORGANISER, [("coordinator", PATHS[key])])
        assert browser.get("/office/rosters").click("Ours").request.GET["organisation_id"] == key


def test_access_log_names_the_activity_and_filters_for_full_phones(
    service: ActivitiesService, browser: Any, full_activity: Document
) -> None:
    url = f"/office/rosters?shift_id={shift_id_of(full_activity)}&sort=start"
    assert len(browser.get(url).html.select(".roster-shift")) == 1
    browser.get(f"{url}&q=nobody")
    log = browser.get("/office/rosters/looks")
    assert [cell.text for cell in log.html.select("tbody th")] == [full_activity["title"]] * 2
    assert len(log.click(href="only_unmasked").html.select("tbody th")) == 1
    assert not service.store.activities.find_titles([shift_id_of(full_activity)], [PATHS[OTHER]])


def test_the_filter_offers_no_shift_of_another_organisations_activity(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity(
        shifts=[shift_fields(service), shift_fields(service, hours=99)]
    )
    path = f"/office/rosters?activity_id={activity['activity_id']}"
    assert shift_id_of(activity) in browser_for(service, ORGANISER, COORDINATOR).get(path).text
    outsider = browser_for(service, "e" * 24, [("organiser", PATHS[OTHER])])
    assert shift_id_of(activity) not in outsider.get(path, status="*").text
