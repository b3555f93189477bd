"""The public pages: home page, filtered list, monthly calendar and activity details.

It is Saturday 2026-11-21, 09:00. ``browser_for(service)`` is an anonymous visitor; further
arguments sign in a volunteer, with roles. The sample activities belong to TOWN, within COUNTY.
``shift_fields(service, 60, 14)`` is a shift that starts in 60 hours and lasts 14, with one place.
"""

from datetime import datetime
from urllib.parse import quote

import pytest

from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    PATHS,
    TOWN,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario
from tests.support.samples import sample

SAFE = "=&%"


def titles(page: object) -> list[str]:
    """Return the last letter of each card's title."""
    headings = page.html.select(".picture-card .item-title")  # type: ignore[attr-defined]
    return [element.get_text().strip()[-1] for element in headings]


@pytest.fixture
def seeded(service: ActivitiesService) -> ActivitiesService:
    """Three activities. A: today, full. B: tomorrow, another kind and address. C: two shifts."""
    a = service.publish_activity(title="重阳节敬老 A", shifts=[shift_fields(service, 4)])
    service.sign_up(shift_id_of(a), service.put_volunteer())
    service.publish_activity(
        title="义诊 B", kind="健康", address="西溪湿地", shifts=[shift_fields(service, 25)]
    )
    shifts = [shift_fields(service, 6 * 24), shift_fields(service, 9 * 24)]
    service.publish_activity(title="讲座 C", shifts=shifts)
    return service


@pytest.mark.parametrize(
    ("query", "expected"),
    sample(
        [
            ("", "BCA"),
            ("q=敬老", "A"),
            ("q=jinglao", "A"),
            ("q=YIZHEN", "B"),
            ("q=jz", "C"),
            ("q=湿地", "B"),
            ("q=.*", ""),
            ("kind=健康", "B"),
            ("free=1", "BC"),
            ("when=today", "A"),
            ("when=week", "BA"),
            ("when=next", "C"),
            ("when=2026-11-22", "B"),
            ("when=2026-11-30", "C"),
            ("when=2026-11-29", ""),
            ("when=nonsense", "BCA"),
            (f"district={TOWN}", "BCA"),
            (f"district={COUNTY}", "BCA"),
            ("district=" + "c2" * 12, ""),
            ("district=%24ne", "BCA"),
            ("kind=" + "x" * 500, ""),
        ],
        "filters",
    ),
)
def test_filters_select_the_matching_activities(
    seeded: ActivitiesService, query: str, expected: str
) -> None:
    assert (
        "".join(titles(browser_for(seeded).get(f"/activities?{quote(query, safe=SAFE)}")))
        == expected
    )


def test_near_me_filters_by_the_volunteers_town(seeded: ActivitiesService) -> None:
    here = seeded.put_volunteer()
    elsewhere = seeded.put_volunteer(organisation_path="/" + "c2" * 12 + "/")
    assert titles(browser_for(seeded, here).get("/activities?near=1")) == ["B", "C", "A"]
    nothing = browser_for(seeded, elsewhere).get("/activities?near=1")
    assert titles(nothing) == []
    assert "没有符合条件的活动" in main_text(nothing)


def test_filters_stay_in_the_form_and_can_be_cleared(seeded: ActivitiesService) -> None:
    query = quote("q=义诊&kind=健康&free=1&when=2026-11-22", safe=SAFE)
    page = browser_for(seeded).get(f"/activities?{query}")
    form = page.forms[0]
    assert (form["q"].value, form["kind"].value, form["free"].value) == ("义诊", "健康", "1")
    assert form["when"].value == "2026-11-22"
    assert page.html.find("a", href="/activities", string="清除条件")


def test_list_pages_keep_the_filters(service: ActivitiesService) -> None:
    for number in range(23):
        shift = shift_fields(service, 30 + number)
        service.publish_activity(title=f"活动{chr(97 + number)}", shifts=[shift])
    browser = browser_for(service)
    page = browser.get(f"/activities?kind={quote('敬老')}")
    following = page.click("下一页")
    seen = titles(page) + titles(following)
    assert "".join(seen) == "abcdefghijklmnopqrstuvw"
    assert following.html.find("a", string="下一页") is None
    assert len(titles(following.click("回到第一页"))) == 12
    assert browser.get("/activities?cursor=xx", status=422).html.find("h1")


def test_home_page_lists_free_places_by_date_and_then_full_activities(
    seeded: ActivitiesService,
) -> None:
    page = browser_for(seeded).get("/")
    assert titles(page) == ["B", "C", "A"]
    assert "已满，可候补" in main_text(page)
    assert "11月22日 周日 10:00" in main_text(page)
    assert main_text(page).count("还有 1 个名额") == 2
    assert "另有 1 场" in main_text(page)
    assert '<!--# include virtual="/hours/parts/public" -->' in page.text
    assert page.html.find(id="next") is None


def test_empty_home_page_suggests_a_next_step(service: ActivitiesService) -> None:
    guest, signed_in = (
        browser_for(service).get("/"),
        browser_for(service, service.put_volunteer()).get("/"),
    )
    assert "现在没有安排活动" in main_text(guest)
    assert guest.html.select_one(".empty a")["href"] == "/register"
    assert "现在没有安排活动" in main_text(signed_in)
    browser = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])]).get("/")
    assert browser.html.select_one(".empty a")["href"] == "/organise/new"
    assert "目前没有即将开始的活动" in main_text(browser_for(service).get("/activities"))
    assert "这个月没有活动" in main_text(browser_for(service).get("/calendar"))


def test_volunteer_sees_what_she_can_join_first_and_why_she_cannot_join_the_rest(
    service: ActivitiesService,
) -> None:
    def publish(title: str, hours: int, **fields: object) -> str:
        shifts = [shift_fields(service, hours)]
        return shift_id_of(service.publish_activity(title=title, shifts=shifts, **fields))

    volunteer_id = service.put_volunteer()
    publish("closed A", 20, closes_at=service.from_now(hours=1).isoformat())
    publish("needs first aid B", 24, qualifications=["急救证"])
    service.sign_up(publish("booked C", 28), volunteer_id)
    publish("at the same time D", 29)
    service.sign_up(publish("full E", 32), service.put_volunteer())
    publish("open F", 36)
    service.clock.advance(hours=2)
    browser = browser_for(service, volunteer_id, language="en")
    page = browser.get("/activities")
    assert titles(page) == list("FECDBA")
    assert [badge.get_text() for badge in page.html.select(".picture-card .badge")] == [
        "1 place left",
        "Full, waitlist open",
        "You have signed up",
        "Clashes with your shift",
        "You are not eligible",
        "Sign-up closed",
    ]
    assert titles(browser.get("/")) == list("FEDB")
    assert titles(browser_for(service).get("/activities?free=1")) == list("BDF")


def test_home_page_says_when_no_activity_is_open(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    service.clock.now = datetime.fromisoformat(activity["shifts"][0]["start"])
    assert "没有其他可报名的活动" in main_text(browser_for(service).get("/"))


def test_the_top_card_leads_from_sign_up_to_the_hours(service: ActivitiesService) -> None:
    """The volunteer leaves early, so check-in is still possible when she has checked out."""
    scenario = ShiftScenario(service, 0, places=1)  # Monday, 10:00 to 12:00
    volunteer_id = service.put_volunteer()

    def main_button() -> tuple[str, str]:
        button = browser_for(service, volunteer_id).get("/").html.select_one("#next .btn")
        return button.get_text().strip(), button["href"]

    assert main_button() == ("去报名", f"/activities/{scenario.activity_id}")
    sign_up_id = service.sign_up(scenario.shift_id, volunteer_id).json["sign_up_id"]
    assert main_button() == ("查看报名", f"/my/shifts/{sign_up_id}")
    scenario.advance(hours=47)
    assert main_button() == (
        "查看路线",
        f"https://uri.amap.com/search?keyword={quote('文化广场1号')}",
    )
    scenario.advance(hours=2)
    assert main_button() == ("去签到", "/c")
    scenario.check_in(volunteer_id)
    assert main_button() == ("去签退", "/c")
    scenario.advance(hours=1)
    scenario.check_out(volunteer_id)
    assert main_button() == ("查看我的时长", "/hours")
    assert "–11:00" in browser_for(service, volunteer_id).get("/").html.find(id="next").text
    for path in ("/my/shifts", f"/my/shifts/{sign_up_id}", f"/activities/{scenario.activity_id}"):
        assert not browser_for(service, volunteer_id).get(path).html.select("main a[href='/c']")
    scenario.advance(days=1)
    assert browser_for(service, volunteer_id).get("/").html.find(id="next") is None


def test_only_an_accepted_volunteer_can_ring_the_organisers_own_phone(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, 1)
    service.put_volunteer(volunteer_id=ORGANISER, phone="+8613800138000")
    path, link = f"/activities/{scenario.activity_id}", "main a[href='tel:+8613800138000']"
    assert browser_for(service, scenario.people[0]).get(path).html.select(link)
    assert "13800138000" not in browser_for(service, service.put_volunteer()).get(path).text


def test_calendar_has_a_table_and_a_list(seeded: ActivitiesService) -> None:
    page = browser_for(seeded).get("/calendar?month=2026-11")
    table = page.html.find("table")
    assert table.find("th").get_text() == "周一"
    days = {
        cell.find(class_="day-number").get_text(): [a.get_text() for a in cell.find_all("a")]
        for cell in table.find_all("td")
        if cell.find(class_="day-number")
    }
    assert len(days) == 30
    assert days["21"] == ["13:00 重阳节敬老 A"]
    assert (days["22"], days["27"]) == (["10:00 义诊 B"], ["09:00 讲座 C"])
    listed = page.html.select(".d-md-none h2")
    assert [" ".join(element.get_text().split()) for element in listed] == [
        "11月21日 周六 · 今天",
        "11月22日 周日",
        "11月27日 周五",
        "11月30日 周一",
    ]
    december = page.click("下个月")
    assert "2026年12月" in main_text(december)
    assert "这个月没有活动" in main_text(december)


def test_list_and_calendar_link_to_each_other(seeded: ActivitiesService) -> None:
    listed = browser_for(seeded).get("/activities")
    month = listed.click("按月查看")
    assert titles(month.click("按列表查看")) == titles(listed)


def test_overnight_card_shows_both_dates(service: ActivitiesService) -> None:
    service.publish_activity(shifts=[shift_fields(service, 60, 14)])
    page = browser_for(service).get("/activities")
    assert "11月23日 周一 21:00–次日11:00" in main_text(page)


def test_crowded_calendar_day_links_to_its_list(service: ActivitiesService) -> None:
    for number in range(6):
        service.publish_activity(
            title=f"活动{number}", shifts=[shift_fields(service, 49 + number / 4)]
        )
    page = browser_for(service, language="en").get("/calendar")
    more = page.html.find("table").find("a", string="3 more")
    assert more["href"] == "/activities?when=2026-11-23"
    assert len(titles(browser_for(service).get(more["href"]))) == 6


@pytest.mark.parametrize("month", ["", "x", "2026-13", "0001-01", "9999-12", "2026-11-01"])
def test_invalid_month_shows_the_current_month(service: ActivitiesService, month: str) -> None:
    assert "2026年11月" in main_text(browser_for(service).get(f"/calendar?month={month}"))


def test_details_page_shows_risks_requirements_and_location(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        bodily_risk=True,
        insurance="人保财险，保单 PICC-2026-081",
        bring="手套",
        point={"latitude": 30.25, "longitude": 120.16},
        minimum_age=18,
        closes_at=service.from_now(hours=40).isoformat(),
    )
    page = browser_for(service).get(f"/activities/{activity['activity_id']}")
    for text in ("有人身危险", "PICC-2026-081", "手套", "满 18 岁", "24小时", "报名截止"):
        assert text in main_text(page)
    # Amap takes the longitude first, in GCJ-02.
    marker = page.html.find("a", string="地图")["href"]
    assert marker.startswith("https://uri.amap.com/marker?position=120.1646")
    assert page.html.find("h1").get_text() == activity["title"]


def test_draft_is_visible_only_to_its_organisers(service: ActivitiesService) -> None:
    draft = service.create_draft()
    path = f"/activities/{draft['activity_id']}"
    browser_for(service).get(path, status=404)
    organiser = browser_for(service, "0b" * 12, [("organiser", f"/{COUNTY}/")])
    assert "这是草稿" in main_text(organiser.get(path))


def test_cancelled_activity_shows_the_reason_and_no_sign_up_form(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity()
    service.post_action(activity, "cancel", {"reason": "台风预警"})
    page = browser_for(service, service.put_volunteer()).get(
        f"/activities/{activity['activity_id']}"
    )
    assert "活动已取消。 台风预警" in main_text(page)
    assert "/sign-up" not in page.text


def test_a_full_calendar_links_to_the_days_that_it_cannot_list(service, monkeypatch) -> None:
    for hours in (24, 48, 49, 72):
        service.publish_activity(title=f"after {hours}", shifts=[shift_fields(service, hours)])
    assert browser_for(service).get("/calendar").html.find(id="unlisted") is None
    monkeypatch.setattr("services.activities.core.browsing.views.month._MAX_PER_MONTH", 2)
    page = browser_for(service).get("/calendar")
    assert ("after 24" in page.text, "after 48" in page.text) == (True, False)
    links = [link["href"] for link in page.html.select("#unlisted a")]
    assert links == [f"/activities?when=2026-11-{day}" for day in range(23, 31)]


def test_an_activity_shows_its_shifts_before_its_conditions(service: ActivitiesService) -> None:
    activity_id = service.publish_activity()["activity_id"]
    text = main_text(browser_for(service, language="en").get(f"/activities/{activity_id}"))
    assert text.index("Risks:") < text.index("Shifts and sign-up") < text.index("Cancellations")


def test_a_sign_up_offers_to_tell_a_friend_and_folds_the_child(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    mei = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), mei).json["sign_up_id"]
    browser = browser_for(service, mei, language="en")
    page = browser.get(f"/my/shifts/{sign_up_id}")
    assert "Share this activity" in page.click(href="/poster$")
    assert page.html.select("details#children-along:not([open]) form")
    service.request("POST", f"/sign-ups/{sign_up_id}/children-along", {"count": 1}, by=mei)
    assert browser.get(f"/my/shifts/{sign_up_id}").html.select("details#children-along[open]")
    service.post_action(activity, "cancel", {"reason": "下雨"})
    assert not browser.get(f"/my/shifts/{sign_up_id}").html.select("a[href$='/poster']")


def test_the_side_menu_gives_no_page_of_the_top_menu_another_name(
    service: ActivitiesService,
) -> None:
    page = browser_for(service, service.put_volunteer()).get("/my/code").html
    top = {link["href"]: link.text.strip() for link in page.select("header.top a")}
    side = {link["href"]: link.text.strip() for link in page.select(".own-menu a")}
    del top["/hours"]  # Me, the tab that holds the side menu's pages
    assert side
    assert all(top.get(href, label) == label for href, label in side.items())
