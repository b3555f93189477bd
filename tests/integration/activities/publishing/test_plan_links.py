"""Linking an activity to plan items, projects and places from the registers service."""

from typing import Any

import pytest

from tests.integration.activities.browsers import USUAL, browser, fill, form_to, organiser
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    problem,
)

TASK, PROJECT, PLACE = "d1" * 12, "d2" * 12, "d3" * 12
HALL = {"latitude": 29.45, "longitude": 119.89, "radius": 80}


@pytest.fixture
def known(office: Office) -> Office:
    """An office with a plan item of the county, a project and a place of the town."""
    office.case(TASK, "task", organisation_id=COUNTY, organisation_path=PATHS[COUNTY])
    office.case(PROJECT, "project", title="寸草心")
    office.case(PLACE, "place", title="青禾村妇女之家", address="青禾村8号", place=HALL)
    return office


def send(office: Office, **fields: Any) -> Any:
    return office.ask(
        "POST", "/activities", activity_fields(office, **fields), by=office.organiser()
    )


def test_links_appear_in_the_response_and_the_event(known: Office) -> None:
    made = known.published(belongs_to=[TASK, PROJECT], place_id=PLACE)
    told = known.publish_events()[-1]["data"]
    for one in (made, told):
        assert (one["belongs_to"], one["place_id"]) == ([TASK, PROJECT], PLACE)
    assert known.published()["belongs_to"] == []


def test_place_supplies_a_missing_address_and_location(known: Office) -> None:
    made = send(known, place_id=PLACE, address="").json
    assert made["address"] == "青禾村8号"
    assert made["point"] == {"latitude": 29.45, "longitude": 119.89}
    assert made["check_in"] == {"location": False, "radius": 80}
    own = send(known, place_id=PLACE, address="村口大树下").json
    assert own["address"] == "村口大树下"
    moved = known.change(known.draft(), place_id=PLACE).json
    assert moved["address"] == "青禾村8号"


def test_only_open_cases_in_the_organisers_scope_can_be_linked(known: Office) -> None:
    foreign = known.case("d4" * 12, "task", organisation_path=PATHS[OTHER])
    done = known.case("d5" * 12, "task", status="done")
    for wrong in ([foreign], [done], [PLACE], ["d9" * 12]):
        refused = send(known, belongs_to=wrong)
        assert (refused.status_code, problem(refused)) == (422, "unknown-case"), wrong
        assert "belongs_to.0" in refused.text
    assert send(known, place_id=TASK).status_code == 422


def test_existing_link_to_a_closed_case_is_kept(known: Office) -> None:
    made = known.draft(belongs_to=[TASK])
    known.case(TASK, "task", status="done", revision=2)
    assert known.change(made, belongs_to=[TASK], title="新名称").status_code == 200


def test_form_lists_the_last_used_plan_item_first_and_preselects_none(known: Office) -> None:
    sheet = fill(organiser(known).get("/organise/new"), **USUAL | {"address": ""})
    sheet["place_id"] = PLACE
    sheet.set("belongs_to", TASK, 0)
    sheet.submit("do", value="publish").follow()
    [made] = known.store.activities.rows.find()
    assert (made["belongs_to"], made["address"]) == ([TASK], "青禾村8号")
    known.case("d9" * 12, "task", title="A first by name")
    again = organiser(known).get("/organise/new").forms["sheet"]
    assert again.get("belongs_to", 0).value == ""
    assert again.get("belongs_to", 0).options[1][0] == TASK
    assert again["place_id"].value == ""


def test_activity_list_filters_by_place(known: Office) -> None:
    here, elsewhere = known.published(place_id=PLACE), known.published(title="别处的活动")
    listed = known.ask("GET", f"/activities?place_id={PLACE}").json["items"]
    assert [one["activity_id"] for one in listed] == [here["activity_id"]]
    page = known.client.get(f"/activities?place={PLACE}").text
    assert "在“青禾村妇女之家”举办的活动" in page
    assert elsewhere["title"] not in page


def test_form_hides_the_link_fields_when_there_are_no_cases(office: Office) -> None:
    page = organiser(office).get("/organise/new")
    assert "belongs_to" not in page.text
    assert "place_id" not in page.text


def held(office: Office, **fields: Any) -> dict[str, Any]:
    """An activity that was held yesterday."""
    made = office.published(**fields)
    office.clock.now = office.at(days=4)
    return made


def test_organiser_assigns_an_unlinked_activity_to_a_plan_item(known: Office) -> None:
    """Also after it was held, and with the item that was chosen for the last one of its kind."""
    known.published(belongs_to=[TASK])
    made = held(known, belongs_to=[PROJECT], title="村口义剪")
    known.publish_events()
    mine = organiser(known)
    assert "1 个活动还没有归入工作计划" in mine.get("/activities/parts/unassigned").text
    page = mine.get("/organise/unassigned")
    form = form_to(page, made["activity_id"])
    assert (form["belongs_to"].value, form["belongs_to"].options[1][0]) == ("", TASK)
    form["belongs_to"] = TASK
    assert "已归入计划" in form.submit().follow().text
    told = known.publish_events()[-1]["data"]
    assert (told["belongs_to"], told["changes"]) == ([TASK, PROJECT], ["belongs_to"])
    assert "村口义剪" not in mine.get("/organise/unassigned").text
    assert mine.get("/activities/parts/unassigned").text.strip() == ""


def test_plan_items_of_the_activitys_year_are_offered(known: Office) -> None:
    """An item of the year before would count it nowhere."""
    made = known.published(belongs_to=[TASK, PROJECT])
    copied, mine = f"/organise/new?from={made['activity_id']}", organiser(known)
    known.clock.now = known.at(days=60)
    for page in ("/organise/new", copied):
        assert mine.get(page).forms["sheet"].get("belongs_to", 0).value == "", page
    same = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    following = known.case("d8" * 12, "task", year=2027, **same)
    assert mine.get(copied).forms["sheet"].get("belongs_to", 0).value == following
    [latest] = known.store.copies.open_cases("task", [PATHS[COUNTY]], 1)
    assert latest["_id"] == following
    late = known.published(belongs_to=[TASK], title="去年的工作")
    known.clock.now = known.at(days=4)
    form = form_to(mine.get("/organise/unassigned"), late["activity_id"])
    assert [key for key, _, _ in form["belongs_to"].options] == ["", following]


def test_last_years_activities_can_be_assigned_in_january(known: Office) -> None:
    """When its report is written."""
    made = held(known, title="岁末慰问")
    known.clock.now = known.at(days=60)
    mine = organiser(known)
    assert mine.get("/activities/parts/unassigned").text.strip() == ""
    assert "2026年有 1 个活动" in mine.get("/activities/parts/unassigned?year=2026").text
    form = form_to(mine.get("/organise/unassigned?year=2026"), made["activity_id"])
    form["belongs_to"] = TASK
    assert "2026年已开始的活动都已归入工作计划" in form.submit().follow().text


def test_project_is_not_replaced_by_another_with_the_same_title(known: Office) -> None:
    known.case("d6" * 12, "project", title="寸草心")
    assert known.store.copies.open_case_ids_for_year(2027, [PROJECT]) == [PROJECT]


def test_assigning_validates_the_case_caller_and_status(known: Office) -> None:
    path = f"/activities/{held(known)['activity_id']}/belongs-to"
    by = known.organiser()
    assert problem(known.ask("PUT", path, {"belongs_to": [PLACE]}, by=by)) == "unknown-case"
    assert known.ask("PUT", path, {"belongs_to": [TASK]}, by=known.volunteer()).status_code == 403
    done = known.ask("PUT", path, {"belongs_to": [TASK, TASK]}, by=by).json
    assert done["belongs_to"] == [TASK]
    draft = f"/activities/{known.draft()['activity_id']}/belongs-to"
    assert known.ask("PUT", draft, {"belongs_to": []}, by=by).status_code == 409


def test_no_reminder_appears_when_the_office_has_no_plan(office: Office) -> None:
    held(office)
    assert organiser(office).get("/activities/parts/unassigned").text.strip() == ""


def test_plan_items_with_the_same_title_are_distinguished(known: Office) -> None:
    """The nearest one stands first."""
    own = known.case("d6" * 12, "task")
    known.case("d7" * 12, "task", title="只有一项", organisation_path=PATHS[COUNTY])
    mine = browser(known, ORGANISER, [("organiser", PATHS[TOWN])])
    options = mine.get("/organise/new").forms["sheet"].get("belongs_to", 0).options
    assert [key for key, _, _ in options] == ["", "d7" * 12, own, TASK]
    assert options[1][2] == "2026 只有一项"
    assert "（" in options[2][2]
    assert options[2][2] != options[3][2]


@pytest.mark.parametrize("has_next_plan", [True, False])
def test_dates_of_a_series_join_the_item_of_their_year(known, has_next_plan):
    county = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    following = [known.case("d8" * 12, "task", year=2027, **county)] if has_next_plan else []
    first = known.published(belongs_to=[TASK, PROJECT])
    known.ask(
        "POST", f"/activities/{first['activity_id']}/repeat", {"times": 8}, by=known.organiser()
    )
    weeks = list(known.store.activities.rows.find().sort("starts_at"))
    assert weeks[1]["belongs_to"] == [TASK, PROJECT]
    assert weeks[-1]["belongs_to"] == [PROJECT, *following]
