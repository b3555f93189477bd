"""Swaps, replacements and requests for a stand-in, and what copying a month makes of them."""

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import JANUARY, DutyOffice
from tests.integration.activities.samples import problem_type


@pytest.fixture
def duty(service):
    return DutyOffice(service, weekdays=["wed"], places=1)


@pytest.fixture
def people(duty):
    """李梅 is confirmed for 2 December, and 王芳 for the 9th."""
    ids = [duty.service.put_volunteer(name=name) for name in ("李梅", "王芳")]
    for day, volunteer_id in zip((2, 9), ids, strict=True):
        duty.assign(day, volunteer_id)
    duty.act("confirm", {})
    duty.messages()
    duty.service.clock.advance(hours=1)
    return ids


def swap(duty, day, volunteer_id, other_day, other_id=None):
    other = {"other_shift_id": duty.shifts()[other_day]["shift_id"], "other_volunteer_id": other_id}
    return duty.call("POST", "/months/2026-12/swaps", duty.seat(day, volunteer_id, **other))


def replace(duty, day, volunteer_id, replacement_id):
    duty.act("replacements", duty.seat(day, volunteer_id, replacement_id=replacement_id))


def test_a_swap_takes_three_steps_and_one_message_each(service, duty, people):
    mei, fang = people
    page = organiser_browser(service).get(duty.url).click("李梅", href="cell=").click("与别人对调")
    [button] = [row for row in page.html.select("#swap button") if "王芳" in row.text]
    form = page.forms["swap"]
    form.submit("other", value=button["value"], status=303)

    duty.act("confirm", {})

    assert (duty.days_of(mei, "confirmed"), duty.days_of(fang, "confirmed")) == ([9], [2])
    assert [(len(row["added"]), len(row["removed"])) for row in duty.messages()] == [(1, 1)] * 2


def test_a_swap_waits_as_a_whole_while_one_half_cannot_be_confirmed(service, duty, people):
    mei, fang = people
    swap(duty, 2, mei, 9, fang)
    duty.ok("POST", "/leave", {"volunteer_id": mei, "first_day": "2026-12-09"})

    month = duty.act("confirm", {})

    assert (duty.days_of(mei, "confirmed"), duty.days_of(fang, "confirmed")) == ([2], [9])
    assert month["shifts"][0]["people"][1]["problem"]
    assert duty.messages() == []


@pytest.mark.parametrize("undo", ["swap back", "remove", "keep"])
def test_taking_back_one_half_takes_back_the_swap(duty, people, undo):
    mei, fang = people
    before = duty.shifts()
    swap(duty, 2, mei, 9, fang)

    if undo == "swap back":
        swap(duty, 9, mei, 2, fang)
    elif undo == "remove":
        duty.act("removals", duty.seat(9, mei))
    else:
        duty.assign(2, mei)

    assert duty.shifts() == before


def test_a_replacement_can_be_replaced_and_a_move_needs_a_free_place(service, duty, people):
    mei, fang = people
    first, second = service.put_volunteer(), service.put_volunteer()
    replace(duty, 2, mei, first)
    replace(duty, 2, first, second)
    assert problem_type(swap(duty, 9, fang, 2)) == "cannot-take-shift"
    assert swap(duty, 9, fang, 16).status_code == 200

    duty.act("confirm", {})

    days = [duty.days_of(person, "confirmed") for person in (mei, first, second, fang)]
    assert days == [[], [], [2], [16]]


@pytest.mark.parametrize("cover", ["swap", "replacement", "leave"])
def test_copying_gives_a_covered_shift_back_to_its_usual_person(service, duty, people, cover):
    mei, fang = people
    duty.ok("PATCH", "", {"places": 2})
    if cover == "swap":
        swap(duty, 2, mei, 9, fang)
    elif cover == "replacement":
        replace(duty, 2, mei, service.put_volunteer())
    else:
        duty.ok("POST", "/leave", {"volunteer_id": mei, "first_day": "2026-12-02"})
        duty.assign(2, service.put_volunteer())
    duty.act("confirm", {})

    copied = duty.act("copy", month=JANUARY)["shifts"]

    assert [[seat["volunteer_id"] for seat in row["people"]] for row in copied] == [
        [mei],
        [fang],
        [],
        [],
    ]


def test_copying_leaves_out_both_covers_of_a_shift_with_two_leaves(service):
    duty = DutyOffice(service, weekdays=["wed"], places=3)  # the third place could take a cover
    usual = [service.put_volunteer(name=name) for name in ("李梅", "王芳")]
    leave_order = {2: usual, 9: usual[::-1]}
    for day in leave_order:
        for volunteer_id in usual:
            duty.assign(day, volunteer_id)
    duty.act("confirm", {})
    for day, absent in leave_order.items():
        days = dict.fromkeys(("first_day", "last_day"), f"2026-12-{day:02}")
        for volunteer_id in absent:
            service.clock.advance(minutes=5)
            duty.ok("POST", "/leave", {"volunteer_id": volunteer_id, **days})
            duty.assign(day, service.put_volunteer())
            duty.act("confirm", {})

    copied = duty.act("copy", month=JANUARY)["shifts"]

    assert [{seat["volunteer_id"] for seat in row["people"]} for row in copied[:2]] == [
        {*usual}
    ] * 2


def test_copying_adds_no_week_to_an_assignment_for_every_other_one(service, duty):
    mei = duty.staff(2, "fortnightly")
    duty.act("copy", month=JANUARY)
    assert duty.days_of(mei, "drafted", JANUARY) == [13, 27]


def test_a_request_for_a_stand_in_shows_in_the_month_and_on_today(service, duty, people):
    sign_up_id = duty.shifts()[2]["people"][0]["sign_up_id"]
    offered = service.request("POST", f"/sign-ups/{sign_up_id}/stand-in-offer", by=people[0])
    assert offered.status_code < 300, offered.json
    browser = organiser_browser(service)

    [task] = service.request("GET", "/today/activities", by=service.organiser_headers()).json[
        "items"
    ]

    assert "李梅 正在找替班" in main_text(browser.get(duty.url))
    assert task["kind"] == "stand_in"
    assert "replace" in browser.get(task["href"].partition("#")[0]).forms


def test_the_list_shows_a_series_first_date_as_its_next(service):
    activity = service.publish_activity()
    service.post_action(activity, "repeat", {"times": 2, "publish": True})

    page = organiser_browser(service).get("/office/schedule/duties")

    assert page.html.select_one(f"a[href='/organise/{activity['activity_id']}/rota']")


def test_leave_leads_to_the_choice_of_a_replacement(service, duty, people):
    mei, fang = people
    person = organiser_browser(service).get(f"/office{duty.path}/people/{mei}?month=2027-01")
    person.forms["leave"]["first_day"] = "2026-12-02"

    page = person.forms["leave"].submit().follow()

    assert "12月2日的班还未取消" in main_text(page)
    form = page.click("选人顶班").forms["replace"]
    assert "已换人" in main_text(form.submit("replacement_id", value=fang).follow())
    duty.act("confirm", {})
    assert (duty.days_of(mei, "confirmed"), duty.days_of(fang, "confirmed")) == ([], [2, 9])


def test_a_swap_that_clashes_elsewhere_is_not_reported_as_done(service, duty, people):
    _, fang = people
    page = organiser_browser(service).get(duty.url).click("李梅", href="cell=").click("与别人对调")
    [button] = [row for row in page.html.select("#swap button") if "王芳" in row.text]
    other_duty = DutyOffice(service, weekdays=["wed"], places=1)
    other_duty.assign(2, fang)
    other_duty.act("confirm", {})

    notice = (
        page.forms["swap"]
        .submit("other", value=button["value"])
        .follow()
        .html.select_one(".notice")
    )

    assert "王芳不能排在12月2日：此人这个时间已有安排。" in notice.text
    assert "alert-warning" in notice["class"]
