"""Linking an activity to plan items, projects and places from the registers service.

The registers service calls all three "cases". A plan item (kind "task") is an item of an
organisation's annual work plan. An activity lists its plan items and projects in ``belongs_to``,
and its place in ``place_id``. The county's organiser acts, in November 2026; TOWN lies within
COUNTY and OTHER is unrelated. A form's options are (value, selected, label).
"""

from typing import Any

import pytest

from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    activity_fields,
    problem_type,
)

TASK, PROJECT, PLACE = "d1" * 12, "d2" * 12, "d3" * 12
HALL = {"latitude": 29.45, "longitude": 119.89, "radius": 80}


@pytest.fixture
def seeded(service: ActivitiesService) -> ActivitiesService:
    """The service with a county plan item, and a project and a place of the town."""
    service.put_case(TASK, "task", organisation_id=COUNTY, organisation_path=PATHS[COUNTY])
    service.put_case(PROJECT, "project", title="寸草心")
    service.put_case(PLACE, "place", title="青禾村妇女之家", address="青禾村8号", place=HALL)
    return service


def post_draft(service: ActivitiesService, **fields: Any) -> Any:
    return service.request(
        "POST", "/activities", activity_fields(service, **fields), by=service.organiser_headers()
    )


def test_links_appear_in_the_response_and_the_event(seeded: ActivitiesService) -> None:
    activity = seeded.publish_activity(belongs_to=[TASK, PROJECT], place_id=PLACE)
    data = seeded.publish_events()[-1]["data"]
    for record in (activity, data):
        assert (record["belongs_to"], record["place_id"]) == ([TASK, PROJECT], PLACE)
    assert seeded.publish_activity()["belongs_to"] == []


def test_place_supplies_a_missing_address_and_location(seeded: ActivitiesService) -> None:
    activity = post_draft(seeded, place_id=PLACE, address="").json
    assert activity["address"] == "青禾村8号"
    assert activity["point"] == {"latitude": 29.45, "longitude": 119.89}
    assert activity["check_in"] == {"location": False, "radius": 80}
    own = post_draft(seeded, place_id=PLACE, address="村口大树下").json
    assert own["address"] == "村口大树下"
    moved = seeded.edit_activity(seeded.create_draft(), place_id=PLACE).json
    assert moved["address"] == "青禾村8号"


def test_only_open_cases_in_the_organisers_scope_can_be_linked(seeded: ActivitiesService) -> None:
    foreign = seeded.put_case("d4" * 12, "task", organisation_path=PATHS[OTHER])
    done = seeded.put_case("d5" * 12, "task", status="done")
    for wrong in ([foreign], [done], [PLACE], ["d9" * 12]):
        refused = post_draft(seeded, belongs_to=wrong)
        assert (refused.status_code, problem_type(refused)) == (422, "unknown-case"), wrong
        assert "belongs_to.0" in refused.text
    assert post_draft(seeded, place_id=TASK).status_code == 422


def test_existing_link_to_a_closed_case_is_kept(seeded: ActivitiesService) -> None:
    activity = seeded.create_draft(belongs_to=[TASK])
    seeded.put_case(TASK, "task", status="done", revision=2)
    assert seeded.edit_activity(activity, belongs_to=[TASK], title="新名称").status_code == 200


def test_form_lists_the_last_used_plan_item_first_and_preselects_none(
    seeded: ActivitiesService,
) -> None:
    sheet = fill_activity_form(
        organiser_browser(seeded).get("/organise/new"), **ACTIVITY_FORM | {"address": ""}
    )
    sheet["place_id"] = PLACE
    sheet.set("belongs_to", TASK, 0)
    sheet.submit("do", value="publish").follow()
    [activity] = seeded.store.activities.rows.find()
    assert (activity["belongs_to"], activity["address"]) == ([TASK], "青禾村8号")
    seeded.put_case("d9" * 12, "task", title="A first by name")
    again = organiser_browser(seeded).get("/organise/new").forms["sheet"]
    assert again.get("belongs_to", 0).value == ""
    assert again.get("belongs_to", 0).options[1][0] == TASK
    assert again["place_id"].value == ""


def test_activity_list_filters_by_place(seeded: ActivitiesService) -> None:
    here, elsewhere = (
        seeded.publish_activity(place_id=PLACE),
        seeded.publish_activity(title="别处的活动"),
    )
    listed = seeded.request("GET", f"/activities?place_id={PLACE}").json["items"]
    assert [item["activity_id"] for item in listed] == [here["activity_id"]]
    page = seeded.client.get(f"/activities?place={PLACE}").text
    assert "在“青禾村妇女之家”举办的活动" in page
    assert elsewhere["title"] not in page


def test_form_hides_the_link_fields_when_there_are_no_cases(service: ActivitiesService) -> None:
    page = organiser_browser(service).get("/organise/new")
    assert "belongs_to" not in page.text
    assert "place_id" not in page.text


def finished_activity(service: ActivitiesService, **fields: Any) -> dict[str, Any]:
    """Publish an activity and move the clock past its end."""
    activity = service.publish_activity(**fields)
    service.clock.now = service.from_now(days=4)
    return activity


def test_plan_items_of_the_activitys_year_are_offered(seeded: ActivitiesService) -> None:
    """An activity linked to last year's item would be counted in no report."""
    activity = seeded.publish_activity(belongs_to=[TASK, PROJECT])
    copied, browser = f"/organise/new?from={activity['activity_id']}", organiser_browser(seeded)
    seeded.clock.now = seeded.from_now(days=60)
    for page in ("/organise/new", copied):
        assert browser.get(page).forms["sheet"].get("belongs_to", 0).value == "", page
    same = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    following = seeded.put_case("d8" * 12, "task", year=2027, **same)
    assert browser.get(copied).forms["sheet"].get("belongs_to", 0).value == following
    latest, *_ = seeded.store.replicas.open_cases("task", [PATHS[COUNTY]])
    assert latest["_id"] == following
    late = seeded.publish_activity(belongs_to=[TASK], title="去年的工作")
    seeded.clock.now = seeded.from_now(days=4)
    select = browser.get("/organise/unassigned").forms["links"][f"item.{late['activity_id']}"]
    assert [key for key, _, _ in select.options] == ["", "none", following]


def test_last_years_activities_can_be_assigned_in_january(seeded: ActivitiesService) -> None:
    """The annual report is written in January."""
    activity = finished_activity(seeded, title="岁末慰问")
    seeded.clock.now = seeded.from_now(days=60)
    browser = organiser_browser(seeded)
    assert browser.get("/activities/parts/unassigned").text.strip() == ""
    assert "2026年有 1 个活动" in browser.get("/activities/parts/unassigned?year=2026").text
    form = browser.get("/organise/unassigned?year=2026").forms["links"]
    form[f"item.{activity['activity_id']}"] = TASK
    assert "2026年已开始的活动都已归类" in form.submit().follow().text


def test_project_is_not_replaced_by_another_with_the_same_title(seeded: ActivitiesService) -> None:
    seeded.put_case("d6" * 12, "project", title="寸草心")
    assert seeded.store.replicas.open_case_ids_for_year(2027, [PROJECT]) == [PROJECT]


def test_assigning_validates_the_case_caller_and_status(seeded: ActivitiesService) -> None:
    path = f"/activities/{finished_activity(seeded)['activity_id']}/belongs-to"
    by = seeded.organiser_headers()
    assert (
        problem_type(seeded.request("PUT", path, {"belongs_to": [PLACE]}, by=by)) == "unknown-case"
    )
    assert (
        seeded.request("PUT", path, {"belongs_to": [TASK]}, by=seeded.put_volunteer()).status_code
        == 403
    )
    done = seeded.request("PUT", path, {"belongs_to": [TASK, TASK]}, by=by).json
    assert done["belongs_to"] == [TASK]
    draft = f"/activities/{seeded.create_draft()['activity_id']}/belongs-to"
    assert seeded.request("PUT", draft, {"belongs_to": []}, by=by).status_code == 409


def test_no_reminder_appears_when_the_office_has_no_plan(service: ActivitiesService) -> None:
    finished_activity(service)
    assert organiser_browser(service).get("/activities/parts/unassigned").text.strip() == ""


def test_plan_items_with_the_same_title_are_distinguished(seeded: ActivitiesService) -> None:
    """The item of the nearest organisation comes first."""
    own = seeded.put_case("d6" * 12, "task")
    seeded.put_case("d7" * 12, "task", title="只有一项", organisation_path=PATHS[COUNTY])
    browser = browser_for(seeded, ORGANISER, [("organiser", PATHS[TOWN])])
    options = browser.get("/organise/new").forms["sheet"].get("belongs_to", 0).options
    assert [key for key, _, _ in options] == ["", "d7" * 12, own, TASK]
    assert options[1][2] == "2026 只有一项"
    assert "（" in options[2][2]
    assert options[2][2] != options[3][2]


@pytest.mark.parametrize("has_next_plan", [True, False])
def test_each_week_of_a_series_is_linked_to_the_plan_item_of_its_year(seeded, has_next_plan):
    county = {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    following = [seeded.put_case("d8" * 12, "task", year=2027, **county)] if has_next_plan else []
    first = seeded.publish_activity(belongs_to=[TASK, PROJECT])
    seeded.request(
        "POST",
        f"/activities/{first['activity_id']}/repeat",
        {"times": 8},
        by=seeded.organiser_headers(),
    )
    weeks = list(seeded.store.activities.rows.find().sort("starts_at"))
    assert weeks[1]["belongs_to"] == [TASK, PROJECT]
    assert weeks[-1]["belongs_to"] == [PROJECT, *following]


def test_a_copy_or_repeat_is_not_added_to_a_closed_project(service):
    service.put_case(PROJECT, "project")
    activity = service.publish_activity(belongs_to=[PROJECT])
    service.put_case(PROJECT, "project", status="done", revision=2)

    service.post_action(activity, "copy")
    service.post_action(activity, "repeat", {"times": 1})

    activities = service.store.database["activities"]
    assert activities.count_documents({}) == 3
    assert activities.distinct("_id", {"belongs_to": PROJECT}) == [activity["activity_id"]]


def test_a_title_proposes_an_item_of_the_hosts_plan_for_that_year(seeded):
    item = seeded.put_case("d6" * 12, "task", title="抓好技能培训")
    browser = organiser_browser(seeded)

    def proposed(**changes):
        query = {"title": "家政培训班", "organisation_id": TOWN, "day": "2026-04-15"} | changes
        return browser.get("/organise/plan-item.json", query).json["id"]

    assert proposed() == item
    assert proposed(day="2025-04-15") == proposed(title="环境整治") == ""
    assert proposed(organisation_id=COUNTY) == ""


def test_a_form_that_comes_back_shows_a_proposal_and_keeps_her_refusal_of_it(seeded):
    item = seeded.put_case("d6" * 12, "task", title="抓好技能培训")
    form = organiser_browser(seeded).get("/organise/held").forms["sheet-form"]
    form["title"] = "家政培训班"
    form["organisation_id"] = TOWN
    page = form.submit("do", value="check")
    form = page.forms["sheet-form"]
    assert form.get("belongs_to", 0).value == item
    assert "抓好技能培训" in page.html.select_one("#will-count > summary").text
    form.set("belongs_to", "", 0)
    assert form.submit("do", value="check").forms["sheet-form"].get("belongs_to", 0).value == ""


def test_an_items_imported_text_proposes_it(service: ActivitiesService) -> None:
    service.put_case(TASK, "task", title="学习理论", imported_text="举办“渔嫂学堂”4场。")
    query = {"title": "渔嫂学堂第一课", "organisation_id": TOWN}
    assert organiser_browser(service).get("/organise/plan-item.json", query).json["id"] == TASK


@pytest.mark.parametrize(
    ("query", "reason"),
    [
        ({"title": "家政技能课"}, "按名称"),
        ({"title": "学做面点", "kind": "培训"}, "按类别"),
        ({"title": "学做面点", "nature": "class"}, "按活动类型"),
    ],
)
def test_a_proposal_names_its_real_reason(service, query, reason):
    service.put_case(TASK, "task", title="抓好技能培训")
    query = query | {"organisation_id": TOWN}
    answer = organiser_browser(service).get("/organise/plan-item.json", query).json
    assert answer["id"] == TASK
    assert reason in answer["reason"]


@pytest.mark.parametrize(
    ("query", "figures"),
    [
        ({"title": "邻里节", "suggest": "yes"}, "请先选择这是什么活动"),
        (
            {"title": "春节慰问", "suggest": "yes", "guests": "20余人", "fen": "1万元"},
            "活动1场，慰问20人次，慰问金10000元",
        ),
        (
            {"nature": "class", "guests": "40", "day": "2026-03-02", "last_day": "2026-03-04"},
            "培训1期（3天），参训40人次",
        ),
        ({"nature": "meeting", "guests": "30"}, "活动1场，30人次参加"),
        ({"title": "法治讲座", "nature": "talk", "guests": "80"}, "活动1场，80人次参加"),
        ({"title": "普法宣传", "nature": "talk", "guests": "80"}, "活动1场，服务群众80人次"),
        ({"nature": "talk", "guests": "很多"}, "活动1场"),
    ],
)
def test_the_form_says_what_it_will_count_as(service, query, figures):
    answer = organiser_browser(service).get("/organise/plan-item.json", query | {"form": "held"})
    assert answer.json["figures"] == figures
