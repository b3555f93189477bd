"""The day's page without JavaScript: ticks, "everyone is here", search and the polled list.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` (李000, 李001 and so on)
signed up, and the clock at its start. ``scenario.row(n)`` is volunteer n's stored sign-up.
"""

from typing import Any

import pytest

from tests.integration.activities.attendance.on_site_pages_helpers import onsite_path, staff_browser
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow


def tap(page: Any, sign_up_id: str, label: str) -> Any:
    """Submit the button with this label on a volunteer's row."""
    button = page.html.select_one(f"#p-{sign_up_id} button[aria-label^='{label}:']")
    command = button.find_parent("form").find("input", attrs={"name": "command"})["value"]
    forms = (form for form in page.forms.values() if "command" in form.fields)
    return next(form for form in forms if form["command"].value == command).submit(status="*")


def test_organiser_can_undo_a_check_in_and_a_check_out(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    sign_up_id, browser = scenario.sign_up_ids[0], staff_browser(service)
    page = tap(browser.get(onsite_path(scenario)), sign_up_id, "签到").follow()
    assert "已签到" in main_text(page)
    assert page.html.select_one(".office-menu [aria-current]")["href"] == "/organise"
    assert not browser.get(f"{onsite_path(scenario)}/screen").html.select(".office-frame")
    assert scenario.row()["open"]["by"] == "roll_call"
    page = tap(page, sign_up_id, "撤销").follow()
    assert scenario.row()["open"] is None
    assert (scenario.row().get("first_in_at"), set(scenario.row()["pairs"].values())) == (None, {0})
    page = tap(page, sign_up_id, "签到").follow()
    came = scenario.row()["open"]["at"]
    assert scenario.row()["first_in_at"] == came, "the volunteer is not counted as absent"
    scenario.advance(minutes=60)
    page = tap(browser.get(onsite_path(scenario)), sign_up_id, "签退").follow()
    page = tap(page, sign_up_id, "撤销").follow()
    assert scenario.row()["open"]["at"] == came
    scenario.advance(minutes=5)
    tap(browser.get(onsite_path(scenario)), sign_up_id, "签退").follow()
    events = [event["data"] for event in scenario.attendance_events()]
    assert [(payload["revision"], payload["void"]) for payload in events] == [
        (1, False),
        (2, True),
        (1, False),
    ]
    counted = [interval for interval in scenario.row()["intervals"] if not interval["void"]]
    assert [interval["check_in_at"] for interval in counted] == [came]
    assert scenario.row(1)["open"] is None


def test_undoing_both_taps_leaves_no_arrival(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    page = staff_browser(service).get(onsite_path(scenario))
    for label in ("签到", "签退", "撤销", "撤销"):
        page = tap(page, scenario.sign_up_ids[0], label).follow()
    assert scenario.row()["open"] is None
    assert scenario.row().get("first_in_at") is None
    scenario.advance(minutes=1)
    assert service.store.on_site.counts(scenario.row()["shift_id"])["left"] == 0


def test_undo_is_limited_to_the_organisers_own_recent_taps(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    scenario.check_in(scenario.people[0])
    page = staff_browser(service).get(onsite_path(scenario))
    assert "撤销" not in str(page.html.find(id=f"p-{scenario.sign_up_ids[0]}"))
    page = tap(page, scenario.sign_up_ids[1], "签到").follow()
    scenario.advance(minutes=11)
    late = tap(page, scenario.sign_up_ids[1], "撤销")
    assert late.status_int == 409
    assert "10分钟内" in main_text(late)
    assert scenario.row(1)["open"]


def test_refused_tick_shows_the_reason_on_the_row(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    page = staff_browser(service).get(onsite_path(scenario))
    scenario.advance(hours=-2)
    refused = tap(page, scenario.sign_up_ids[0], "签到")
    assert refused.status_int == 409
    assert "签到将于" in refused.html.find(id=f"p-{scenario.sign_up_ids[0]}").get_text()


def test_nobody_confirms_her_own_attendance(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    browser = browser_for(service, scenario.people[0], [("organiser", PATHS[COUNTY])])
    page = browser.get(onsite_path(scenario))
    assert not page.html.select(f"#p-{scenario.sign_up_ids[0]} button")
    form = form_posting_to(page, "/roll")
    form["sign_up_id"].force_value(scenario.sign_up_ids[0])
    form.submit(status=403)
    assert "不含您本人" in main_text(form_posting_to(page, "/everyone").submit().follow())
    assert [bool(scenario.row(number)["open"]) for number in range(2)] == [False, True]


def test_everyone_is_here_and_its_undo_leave_earlier_arrivals_alone(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=4)
    scenario.check_in(scenario.people[0])
    scenario.check_in(scenario.people[1])
    scenario.advance(minutes=5)
    scenario.check_out(scenario.people[1])
    page = staff_browser(service).get(onsite_path(scenario))
    assert "全部 4 未到 2" in " ".join(main_text(page).split())
    page = form_posting_to(page, "/everyone").submit().follow()
    assert "已为2人签到" in main_text(page)
    assert [bool(scenario.row(n)["open"]) for n in range(4)] == [True, False, True, True]
    assert "已撤销2人" in main_text(page.forms["undo"].submit().follow())
    assert [bool(scenario.row(n)["open"]) for n in range(4)] == [True, False, False, False]


def test_everyone_is_here_is_refused_for_a_crowd(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    row = scenario.row() | {"outbox": []}
    copies = [row | {"_id": f"{n:024x}", "volunteer_id": f"{n:024x}"} for n in range(500)]
    service.store.sign_ups.rows.insert_many(copies)
    page = staff_browser(service).get(onsite_path(scenario))
    assert "超过500人" in main_text(form_posting_to(page, "/everyone").submit(status=409))
    assert not any(row["open"] for row in service.sign_ups())


def test_poll_sends_and_logs_the_list_only_when_it_has_changed(service: ActivitiesService) -> None:
    scenario, browser = ShiftScenario(service, people=3), staff_browser(service)
    known = {"known": browser.get(onsite_path(scenario)).html.find(id="day")["data-version"]}
    assert "html" not in browser.get(onsite_path(scenario, "/list"), known).json
    assert service.store.database["looks"].count_documents({}) == 1
    scenario.check_in(scenario.people[0])
    changed = browser.get(onsite_path(scenario, "/list"), known).json
    assert (changed["counts"]["absent"], "扫码签到" in changed["html"]) == (2, True)
    assert service.store.database["looks"].count_documents({}) == 2
    absent = browser.get(onsite_path(scenario), {"show": "absent"})
    assert len(absent.html.select(".day-row")) == 2


def test_list_is_searched_by_name_pinyin_or_phone(service: ActivitiesService) -> None:
    scenario, browser = ShiftScenario(service, people=3), staff_browser(service)
    expected = {"李001": 1, "李": 3, "lichun": 3, "8000": 3, "9999": 0, "KH": 0, "<script>": 0}
    for query, count in expected.items():
        page = browser.get(onsite_path(scenario), {"q": query})
        assert len(page.html.select(".day-row")) == count, query
        assert "<script>" not in page.html.find("main").decode()
    box = page.forms["box"]
    box["text"] = "李001"
    assert len(box.submit().follow().html.select(".day-row")) == 1


def test_waitlisted_volunteer_is_ticked_after_confirming_the_excess(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1)
    scenario.advance(days=-2)
    sign_up_id = service.sign_up(scenario.shift_id, service.put_volunteer()).json["sign_up_id"]
    scenario.advance(days=2)
    full = tap(staff_browser(service).get(onsite_path(scenario)), sign_up_id, "签到")
    assert full.status_int == 409
    assert tap(full, sign_up_id, "超员登记并签到").status_int == 303
    row = service.get_sign_up(sign_up_id)
    assert (row["open"]["by"], "over_places" in row["marks"]) == ("walk_in", True)


def test_pair_is_marked_and_its_badge_opens_the_check(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    claim = {"$set": {"claimant_ids": [scenario.people[1]]}}
    service.store.people.rows.update_one({"_id": service.put_volunteer()}, claim)
    page = staff_browser(service).get(onsite_path(scenario))
    marked = [row["id"] for row in page.html.select(".day-row") if "同一人吗" in row.text]
    assert marked == [f"p-{scenario.sign_up_ids[1]}"]
    assert scenario.people[1] in tap(page, scenario.sign_up_ids[1], "核对").location
