"""Applications as tasks that are decided in place, and the cards beside Today's list."""

import re
from functools import partial
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

import pytest

from services.activities.store.areas import find_users
from services.activities.workspace.turnout.operations import count_turnout
from shared.contracts.activities_usage import ActivitiesUsageChanged
from shared.office import task_pages
from shared.office.today import WEEK_SLOT
from shared.pages.gathering import contribute
from shared.replicas.usage import publish_usage
from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.samples import COUNTY, PATHS, shift_fields, shift_id_of
from tests.support.database_commands import count_examined, count_queries
from tests.support.gathering import list_task_titles, open_tasks, read_card


def publish_with_applicants(service, people, **fields):
    shifts = [shift_fields(service, places=20)]
    activity = service.publish_activity(mode="organiser_chooses", shifts=shifts, **fields)
    for person in service.put_volunteers(people):
        assert service.sign_up(shift_id_of(activity), person).status_code == 201
    count_turnout([activity["activity_id"]], context=service.context)
    return activity


def open_forms(browser):
    """Return the first task's forms by verdict."""
    forms = open_tasks(browser, "activities").forms
    return {forms[index]["verdict"].value: forms[index] for index in (0, 1)}


def colleague(service):
    person = service.put_volunteer(name="周敏")
    return browser_for(service, person, [("organiser", PATHS[COUNTY])])


@pytest.mark.parametrize(
    ("first", "second", "status", "outcome"),
    [("accept", "decline", "accepted", "已通过"), ("decline", "accept", "declined", "未通过")],
)
def test_the_second_organiser_changes_nothing_and_learns_who_decided(
    service, first, second, status, outcome
):
    publish_with_applicants(service, 1)
    early, late = open_forms(colleague(service)), open_forms(organiser_browser(service))
    assert early[first].submit().location == "/office?all=1"
    page = late[second].submit().follow()
    now = service.clock().astimezone(ZoneInfo("Asia/Shanghai"))
    time = f"{now.year}年{now.month}月{now.day}日 {now:%H:%M}"
    assert f"周敏已于{time} 处理，结果：{outcome}" in page.html.select_one(".alert-warning").text
    assert [row["status"] for row in service.sign_ups()] == [status]
    assert not list_task_titles(organiser_browser(service), "activities")


def test_a_long_queue_ends_in_one_line_for_the_rest(service):
    publish_with_applicants(service, 12, title="义诊")
    items = service.request("GET", "/today/activities", by=service.organiser_headers()).json[
        "items"
    ]
    assert [task["more"] for task in items] == [0] * 10 + [2]
    assert all("申请参加“义诊”" in task["title"] for task in items[:10])
    assert items[-1]["title"] == "报名申请：另有 2 项"


def test_a_short_shift_offers_to_invite_on_the_schedule(service):
    activity = publish_with_applicants(service, 0)
    card = read_card(organiser_browser(service), "activities", "short_shifts")
    assert card.select_one(".meter").text.strip() == "0/20人，缺20人"
    assert service.store.replicas.organisation(activity["organisation_id"])["name"] in card.text
    assert card.select_one("a.btn")["href"].endswith(f"&shift={shift_id_of(activity)}#shift")


def open_today(service, **others):
    """Play nginx's part, with only this service running."""
    browser = organiser_browser(service)
    page = browser.get("/office").text
    [path] = re.findall(r'/activities/parts/[^"]+', page)
    body = {"page": re.search(r"&page=([^&]+)", page)[1], "activities": browser.get(path).text}
    body |= others
    return browser.request(
        "http://kindhours.test/parts/gathered/tasks",
        body=urlencode(body).encode(),
        content_type="application/x-www-form-urlencoded",
    ).html


def test_one_request_brings_the_tasks_and_the_cards(service):
    publish_with_applicants(service, 1, title="<b>义诊</b>")
    page = open_today(service)
    assert "申请参加“<b>义诊</b>”" in page.select_one("#tasks .item-title").text
    assert page.select_one(".panel #short-shifts .item-title").text == "<b>义诊</b>"


def test_a_broken_card_does_not_hide_the_tasks(service):
    publish_with_applicants(service, 1)
    service.store.database.places.update_many({}, {"$set": {"taken": "damaged"}})
    page = open_today(service)
    assert page.select("#tasks .item")
    assert not page.select("#short-shifts")


def test_more_applications_and_shifts_cost_no_more_queries(service):
    load = partial(organiser_browser(service).get, "/activities/parts/tasks?cards=1")
    publish_with_applicants(service, 1)
    few = count_queries(service.store.database, load)
    for _ in range(4):
        publish_with_applicants(service, 3)
    assert count_queries(service.store.database, load) <= few <= 10


def test_on_now_starts_with_the_callers_own_shift_even_outside_her_offices(service):
    leader = service.put_volunteer()
    own = {"title": "义诊", "person_in_charge_id": leader}
    for fields in (own, {"title": "巡河"}):
        service.publish_activity(shifts=[shift_fields(service, hours=0.1)], **fields)
    for path, titles in ((PATHS[COUNTY], ["义诊", "巡河"]), (f"/{'e' * 24}/", ["义诊"])):
        card = read_card(
            browser_for(service, leader, [("organiser", path)]), "activities", "on_now"
        )
        assert [title.text for title in card.select(".item-title")] == titles


def test_one_activitys_applications_are_one_row_in_which_each_is_decided(service):
    activity = publish_with_applicants(service, 12, title="义诊")
    publish_with_applicants(service, 1)
    browser = organiser_browser(service)
    page = open_tasks(browser, "activities").html
    assert len(page.select("[id^=task-]")) == 2
    assert page.select_one("summary .item-title").text == "12人申请参加“义诊”"
    assert not page.select(".task-group > details[open]")

    back = open_forms(browser)["accept"].submit().location
    assert back == f"/office?all=1&open={activity['activity_id']}"
    state = re.search(r"gathered/tasks\?lang=zh&page=([^&]+)", browser.get(back).text)[1]
    body = {"page": state, "activities": browser.get("/activities/parts/tasks").text}
    page = browser.request(
        "http://kindhours.test/parts/gathered/tasks",
        body=urlencode(body).encode(),
        content_type="application/x-www-form-urlencoded",
    ).html
    assert page.select_one("details[open] .item-title").text == "11人申请参加“义诊”"


def test_lists_show_the_numbers_of_namesakes_only(service):
    activity = publish_with_applicants(service, 0)
    for name in ("王芳", "王芳", "李梅"):
        service.sign_up(shift_id_of(activity), service.put_volunteer(name=name))
    browser, key = organiser_browser(service), activity["activity_id"]
    paths = (f"/organise/{key}?tab=people", f"/office/rosters?activity_id={key}")
    for page in (open_tasks(browser, "activities"), *map(browser.get, paths)):
        text = page.html.text
        assert [row["name"] for row in service.sign_ups() if row["number"] in text] == ["王芳"] * 2


def test_a_shift_has_the_same_total_everywhere(service):
    shift = shift_fields(service, places=8)
    shift["roles"][0]["minimum"] = 6
    activity = service.publish_activity(shifts=[shift])
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    browser, key = organiser_browser(service), activity["activity_id"]
    count_turnout([key], context=service.context)
    card = read_card(browser, "activities", "short_shifts")
    assert "1/8人" in card.text
    schedule = card.select_one("a.btn")["href"].partition("&")[0]
    for path in (schedule, "/organise", f"/organise/{key}", f"/activities/{key}"):
        assert "1/8人" in browser.get(path).text, path


def test_a_slow_card_does_not_hold_up_the_tasks(service, monkeypatch):
    publish_with_applicants(service, 1)
    monkeypatch.setattr(task_pages, "_CARD_SECONDS", 0)
    page = open_today(service)
    assert page.select("#tasks .item")
    assert not page.select("#short-shifts")
    assert page.select_one("#late-shifts .late a")["href"] == "/office"


def test_only_the_listed_short_shifts_are_read(service):
    load = partial(read_card, organiser_browser(service), "activities", "short_shifts")
    examined = []
    for _ in range(2):
        for _ in range(5):
            publish_with_applicants(service, 0)
        assert len(load().select(".meter")) == 4
        examined.append(count_examined(service.store.database, load).documents)
    assert examined[0] == examined[1]


def test_the_weeks_figure_joins_those_of_the_registers_service(service):
    figures = {"tasks": [], "cards": {"figures": f"<p>hours</p>{WEEK_SLOT}"}}
    page = open_today(service, registers=contribute(figures).data)
    assert "本周满员率" in page.select_one(".today-figures").text
    assert not page.select(".today-figures .late")
    waiting = open_today(service).select(".today-figures .stat:has(.late) .stat-label")
    assert [label.text for label in waiting] == ["服务时长", "参与志愿者"]


def test_an_office_that_mostly_publishes_keeps_that_as_its_main_button(service):
    def read_main_button():
        database = service.store.database
        users = find_users(database, service.clock())
        publish_usage(database, users, ActivitiesUsageChanged, service.clock())
        return organiser_browser(service).get("/office").html.select_one("#main-button")["href"]

    assert read_main_button() == "/organise/held"
    publish_with_applicants(service, 0)
    assert read_main_button() == "/organise/new"
