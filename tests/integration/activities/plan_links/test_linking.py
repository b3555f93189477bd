"""Linking a year's activities and duties to the plan at once. It is November 2026."""

import pytest

from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import OTHER, PATHS, problem_type

TRAINING, CENTRE, PROJECT = "d1" * 12, "d2" * 12, "d3" * 12
PATH = "/activities/plan-links"


@pytest.fixture
def planned(service):
    service.put_case(TRAINING, "task", title="抓好技能培训")
    service.put_case(CENTRE, "task", title="用好妇女儿童之家")
    service.put_case(PROJECT, "project")
    return service


def held(service, *titles, **fields):
    ids = [service.publish_activity(title=title, **fields)["activity_id"] for title in titles]
    service.clock.now = service.from_now(days=4)
    service.publish_events()
    return ids


def waiting(service):
    return service.request("GET", PATH, by=service.organiser_headers()).json["items"]


def save(service, *links, year=2026):
    body = {"year": year, "links": links}
    return service.request("POST", PATH, body, by=service.organiser_headers())


def links_by_year(service, duty):
    days = service.store.activities.rows.find({"duty_id": duty.id})
    return {(day["duty_day"][:4], *day.get("belongs_to", ())) for day in days}


def test_one_page_links_all_and_can_be_undone(planned):
    course, fair, _ = held(planned, "家政培训班", "村口义剪", "邻里节", belongs_to=[PROJECT])
    browser = organiser_browser(planned)
    form = browser.get("/organise/unassigned").forms["links"]
    assert (form[f"item.{course}"].value, form[f"item.{fair}"].value) == (TRAINING, "")
    form[f"item.{fair}"] = "none"

    page = form.submit().follow()

    events = {event["data"]["activity_id"]: event["data"] for event in planned.publish_events()}
    assert events.keys() == {course, fair}
    assert events[course]["belongs_to"] == [TRAINING, PROJECT]
    assert events[fair]["outside_plan"] is True
    assert "1 个活动还没有归入" in browser.get("/activities/parts/unassigned").text
    decided = browser.get("/organise/unassigned?decided=1").forms["links"]
    assert decided[f"item.{fair}"].value == "none"
    [undo] = [form for form in {*page.forms.values()} if f"item.{course}" in form.fields]
    undo.submit()
    assert len(waiting(planned)) == 3
    assert planned.store.activities.require(course)["belongs_to"] == [PROJECT]


def test_a_refused_link_saves_none_of_the_others(planned):
    first, second = held(planned, "家政培训班", "村口义剪")
    foreign = planned.put_case(
        "d4" * 12, "task", organisation_id=OTHER, organisation_path=PATHS[OTHER]
    )
    good = {"activity_id": first, "item_id": TRAINING}
    for wrong, problem in (
        ({"item_id": foreign}, "unknown-case"),
        ({"item_id": PROJECT}, "unknown-case"),
        ({"item_id": CENTRE, "outside_plan": True}, "item-outside-plan"),
    ):
        assert problem_type(save(planned, good, {"activity_id": second, **wrong})) == problem
    assert problem_type(save(planned, good, year=2025)) == "not-held-that-year"
    assert len(waiting(planned)) == 2


def test_an_item_that_is_marked_as_completed_can_still_get_its_activities(planned):
    [course] = held(planned, "家政培训班")
    planned.put_case(TRAINING, "task", title="抓好技能培训", status="done", revision=2)
    assert waiting(planned)[0]["proposed_item_id"] == TRAINING
    assert save(planned, {"activity_id": course, "item_id": TRAINING}).status_code == 204
    assert waiting(planned) == []


def test_a_duty_is_listed_once_and_all_its_days_follow(planned):
    duty = DutyOffice(planned)
    planned.clock.now = planned.from_now(days=10)
    following = planned.put_case("d5" * 12, "task", title="用好妇女儿童之家", year=2027)
    [row] = waiting(planned)
    assert (row["duty_id"], row["proposed_item_id"]) == (duty.id, CENTRE)

    save(planned, {"activity_id": row["activity_id"], "item_id": CENTRE})

    duty.rows("2027-01")
    assert links_by_year(planned, duty) == {("2026", CENTRE), ("2027", following)}
    assert duty.ok("GET", "")["plan_item_id"] == CENTRE


def test_later_days_of_a_duty_outside_the_plan_do_not_ask_again(planned):
    DutyOffice(planned)
    planned.clock.now = planned.from_now(days=10)
    [row] = waiting(planned)
    save(planned, {"activity_id": row["activity_id"], "outside_plan": True})
    planned.clock.now = planned.from_now(days=10)
    assert waiting(planned) == []


def test_editing_a_dutys_item_relinks_its_past_days_and_tells_nobody(planned):
    duty = DutyOffice(planned, plan_item_id=TRAINING)
    duty.staff(2)
    assert links_by_year(planned, duty) == {("2026", TRAINING)}
    planned.clock.now = planned.from_now(days=20)

    duty.ok("PATCH", "", {"plan_item_id": CENTRE})

    assert links_by_year(planned, duty) == {("2026", CENTRE)}
    assert duty.messages() == []
    assert problem_type(duty.call("PATCH", "", {"plan_item_id": PROJECT})) == "unknown-case"
    form = organiser_browser(planned).get(f"/office{duty.path}/edit").forms["duty"]
    assert form["plan_item_id"].value == CENTRE
    form["plan_item_id"] = ""
    form["applies"] = "today"
    form.submit().follow()
    assert links_by_year(planned, duty) == {("2026",)}


def test_clearing_a_dutys_item_in_january_leaves_last_years_days_linked(planned):
    duty = DutyOffice(planned, plan_item_id=CENTRE)
    planned.put_case("d5" * 12, "task", title="用好妇女儿童之家", year=2027)
    duty.rows("2027-01")
    planned.clock.now = planned.clock.now.replace(year=2027, month=1, day=8)

    duty.ok("PATCH", "", {"plan_item_id": None})

    assert links_by_year(planned, duty) == {("2026", CENTRE), ("2027",)}
