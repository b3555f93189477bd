"""The page that ends an activity, and afterwards shows each person's hours."""

import io
from typing import Any

import pytest
from PIL import Image

from services.activities.core.attendance.operations.after_shift import close_forgotten_check_ins
from shared.contracts.hours import CountingRulesChanged
from shared.office.listed_people import CONFIRM_URL, HOLD_LABELS
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

_RULES = {"grace_before": 15, "grace_after": 0, "step": 1, "rounding": "down", "day_limit": 480}
_RULES |= {"minimum_share": 0, "break_after": 360, "break_minutes": 0, "travel_minutes": 0}


@pytest.fixture
def day(service: ActivitiesService) -> ShiftScenario:
    """Return a shift of 10:00–12:00 at 11:40. Two came at the start, and the third is absent."""
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    scenario.check_in(scenario.people[1])
    scenario.advance(minutes=100)
    return scenario


def open_page(day: ShiftScenario, role: str = "organiser", user: str = OTHER_ORGANISER) -> Any:
    browser = browser_for(day.service, user, [(role, PATHS[COUNTY])])
    return browser.get(f"/organise/{day.activity_id}/close?shift={day.shift_id}")


def end(page: Any, **options: Any) -> Any:
    return page.forms["end-form"].submit("do", value="end", **options)


def total(page: Any) -> str:
    return " ".join(page.html.find(id="total").get_text(" ").split())


def test_one_tap_credits_what_was_shown_and_can_be_undone(day: ShiftScenario) -> None:
    page, colleagues = open_page(day), open_page(day, user="e1" * 12)
    assert "比计划早20分" in main_text(page)
    assert "2人 · 3小时20分 1人未到" in total(page)
    day.advance(minutes=5)
    ended = end(page).follow()
    assert "2人 · 3小时20分" in total(ended)
    assert "已结项" in main_text(end(colleagues, status=409))
    undone = form_posting_to(open_page(day), "/end/undo").submit().follow()
    assert "2人 · 3小时30分" in total(undone)
    assert "没有保留" not in undone.text


def test_photos_and_the_summary_are_saved_with_the_ending_or_later(day: ShiftScenario) -> None:
    page, photo = open_page(day), io.BytesIO()
    Image.new("RGB", (8, 6)).save(photo, "PNG")
    form = page.forms["end-form"]
    form["guests"], form["summary"] = "45人", "理发四十五人。"
    form["photo"] = [("a.png", photo.getvalue()), ("b.png", b"%PDF")]
    ended = end(page).follow()
    assert "有照片未能添加" in ended.text
    activity = day.service.store.activities.require(day.activity_id)
    assert (activity["results"]["guests"], activity["summary"]) == (45, "理发四十五人。")
    later = ended.click("照片、总结和成果")
    assert len(later.html.select(".photos img")) == 1
    form = form_posting_to(later, "/close")
    form["summary"] = "大家很满意。"
    assert "已保存" in form.submit("do", value="count").follow().text


def test_typed_times_are_checked_and_previewed(day: ShiftScenario) -> None:
    page, field = open_page(day), f"times.{day.sign_up_ids[0]}.check_out_at"
    for text, status, message in (("十点多", 422, "请填写时间"), ("11:55", 409, "不能晚于现在")):
        page.forms["end-form"][field] = text
        page = end(page, status=status)
        assert message in main_text(page)
        assert page.forms["end-form"][field].value == text
    page.forms["end-form"][field] = "１０：３０"
    page = page.forms["end-form"].submit()  # Enter only recalculates
    assert "2人 · 2小时10分" in total(page)
    assert day.row(0)["open"]
    assert "2人 · 2小时10分" in total(end(page).follow())


def test_a_check_in_after_the_preview_shows_a_new_preview(day: ShiftScenario) -> None:
    page = open_page(day)
    day.check_in(day.people[2])
    day.advance(minutes=10)
    again = end(page, status=409)
    assert "考勤刚有变动" in main_text(again)
    assert "3人 · 3小时50分" in total(again)
    assert "3人 · 3小时50分" in total(end(again).follow())


def test_a_late_roll_call_counts_from_the_start_on_request(day: ShiftScenario) -> None:
    day.roll_call({"sign_up_id": day.sign_up_ids[2], "action": "in"})
    assert open_page(day, user=day.people[2]).html.find(id="late") is None
    page = open_page(day)
    assert "3人 · 3小时20分" in total(page)
    button = page.html.select_one("#late button")
    form = page.forms["end-form"]
    page = page.test_app.post(form.action, [*form.submit_fields(), (button["name"], "on")])
    assert "3人 · 5小时" in total(page)
    assert "3人 · 5小时" in total(end(page).follow())


def test_reduced_and_held_hours_name_their_reason(day: ShiftScenario) -> None:
    period = {"organisation_id": COUNTY, "first": "2020-01-01", "values": {"step": 30}}
    rules = {"rules_id": "counting_rules", "defaults": _RULES, "periods": [period], "revision": 1}
    day.service.deliver(CountingRulesChanged, rules)
    day.service.put_volunteer(day.people[0], identified=False, revision=2)
    page = open_page(day)
    assert "1人 · 1小时30分" in total(page)
    assert "以30分钟为单位取整" in main_text(page)
    for shown in (page, end(page).follow()):
        assert HOLD_LABELS["unconfirmed"].zh in main_text(shown)
        assert "的时长暂缓计入：此人是" in shown.html.select_one(".held-reason").text
        assert CONFIRM_URL not in shown.text
    form = form_posting_to(open_page(day, "coordinator"), CONFIRM_URL)
    assert form["volunteer_id"].value == day.people[0]
    assert form["then"].value.startswith(f"/organise/{day.activity_id}/close")


def test_a_missed_check_out_is_pointed_out_and_corrected(day: ShiftScenario) -> None:
    day.advance(hours=3)
    close_forgotten_check_ins(context=day.service.context)
    page = open_page(day)
    assert main_text(page).count("忘记签退") == 2
    page.forms["end-form"][f"times.{day.sign_up_ids[0]}.check_out_at"] = "11:00"
    ended = end(end(page, status=200)).follow()
    assert "2人 · 3小时" in total(ended)
    assert main_text(ended).count("忘记签退") == 1


@pytest.mark.parametrize(
    ("field", "shown"), [("times.{}.check_in_at", "2人 · 2小时40分"), ("at", "2人 · 1小时20分")]
)
def test_changed_times_are_shown_once_before_ending(
    day: ShiftScenario, field: str, shown: str
) -> None:
    page = open_page(day)
    page.forms["end-form"][field.format(day.sign_up_ids[0])] = "10:40"
    again = end(page, status=200)
    assert "尚未结束" in main_text(again)
    assert shown in total(again)
    assert day.row(0)["open"]
    assert shown in total(end(again).follow())


@pytest.mark.parametrize(("arrival", "status"), [("09:15", 200), ("08:00", 409)])
def test_an_arrival_before_the_start_names_the_way_out(
    day: ShiftScenario, arrival: str, status: int
) -> None:
    page = open_page(day)
    assert page.html.find(id="before-start") is None
    page.forms["end-form"][f"times.{day.sign_up_ids[0]}.check_in_at"] = arrival
    notice = end(page, status=status).html.find(id="before-start").text
    assert "开始时间是 10:00" in notice
    assert "补录" in notice
    assert "开始活动" not in notice


def test_an_ending_without_attendance_names_the_cause(service: ActivitiesService) -> None:
    day = ShiftScenario(service)
    day.advance(minutes=30)
    assert "没有人签到" in open_page(day).html.find(id="nobody").text


def test_an_undo_states_that_changed_times_are_dropped(day: ShiftScenario) -> None:
    page = open_page(day)
    page.forms["end-form"][f"times.{day.sign_up_ids[0]}.check_in_at"] = "10:40"
    end(end(page), status=303)
    undone = form_posting_to(open_page(day), "/end/undo").submit().follow()
    assert "为1人修改的时间没有保留" in undone.text
    assert "2人 · 3小时20分" in total(undone)
