"""The form for publishing an activity, without JavaScript.

The county's organiser (ORGANISER) acts, on Saturday 2026-11-21. "sheet" is the activity form and
"do" its submit buttons. ACTIVITY_FORM holds valid input, and ``point__latitude`` fills in the field
point.latitude. An element with the id "e-NAME" is the error beside the field NAME.
"""

from datetime import datetime, timedelta
from typing import Any

import pytest

from shared.ids import new_id
from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, OTHER, PATHS, TOWN, shift_fields

TEAM = "7" * 24


def read_start(form: Any) -> tuple[str, str]:
    return form["shifts.0.day"].value, form["shifts.0.start"].value


def list_open_folds(page: Any) -> list[str]:
    return [fold["id"].removeprefix("settings-") for fold in page.html.select(".fold[open]")]


def test_an_organiser_without_activities_is_led_to_publishing(service: ActivitiesService) -> None:
    page = organiser_browser(service).get("/organise")
    assert "发布活动" in page
    sheet = page.click("发布活动", index=1)
    assert read_start(sheet.forms["sheet"]) == ("2026-11-28", "09:00")


@pytest.mark.parametrize("language", ["zh", "en"])
def test_form_publishes_in_one_step(service: ActivitiesService, language: str) -> None:
    browser = organiser_browser(service, language)
    result = (
        fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM)
        .submit("do", value="publish")
        .follow()
    )
    assert {"zh": "已发布", "en": "Published"}[language] in main_text(result)
    assert "重阳节敬老" in browser.get("/organise")
    [activity] = service.store.activities.rows.find()
    assert (activity["status"], activity["bring"]) == ("published", "雨衣")
    [shift] = activity["shifts"]
    assert shift["end"] - shift["start"] == timedelta(hours=2)
    assert [event["type"] for event in service.publish_events()] == [
        "activities.activity_published"
    ]


def test_form_submitted_twice_creates_one_activity(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    first, again = (form.submit("do", value="publish") for _ in range(2))
    assert first.location == again.location
    assert service.store.activities.rows.count_documents({}) == 1


def test_added_shift_copies_each_role_whole(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["shifts.0.roles.0.minimum"] = "3"
    longer = form.submit("do", value="add_shift").forms["sheet"]
    assert longer["shifts.1.roles.0.minimum"].value == "3"


def test_adding_and_removing_rows_keeps_the_input(service: ActivitiesService) -> None:
    page = fill_activity_form(
        organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM
    ).submit("do", value="add_shift")
    form = page.forms["sheet"]
    assert form["title"].value == "重阳节敬老"
    assert form["shifts.1.start"].value == form["shifts.0.end"].value
    assert form["shifts.1.roles.0.name"].value == "志愿者"
    form = form.submit("do", value="add_role:1").forms["sheet"]
    form["shifts.1.roles.1.name"], form["shifts.1.roles.1.places"] = "引导", "4"
    form = form.submit("do", value="remove_shift:0").forms["sheet"]
    assert "shifts.1.start" not in form.fields
    assert form["shifts.0.roles.1.name"].value == "引导", "the rows are renumbered"
    form = form.submit("do", value="remove_role:0.0").forms["sheet"]
    assert form["shifts.0.roles.0.name"].value == "引导"
    form.submit("do", value="draft").follow()
    [activity] = service.store.activities.rows.find()
    [shift] = activity["shifts"]
    assert [(role["name"], role["places"]) for role in shift["roles"]] == [("引导", 4)]
    assert activity["status"] == "draft"


def test_errors_appear_on_their_row_and_nothing_is_saved(service: ActivitiesService) -> None:
    page = fill_activity_form(
        organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM
    ).submit("do", value="add_shift")
    form = page.forms["sheet"]
    form["shifts.1.end"] = "2026-11-28T08:00"
    form["shifts.0.roles.0.places"] = "many"
    refused = form.submit("do", value="publish", status=422)
    assert refused.html.find(id="e-shifts.0.roles.0.places")
    assert refused.forms["sheet"]["shifts.0.roles.0.places"].value == "many"
    form = refused.forms["sheet"]
    form["shifts.0.roles.0.places"] = "5"
    refused = form.submit("do", value="publish", status=422)
    assert "结束时间必须晚于开始时间" in refused.html.find(id="e-shifts.1.end").text
    assert refused.forms["sheet"]["title"].value == "重阳节敬老"
    assert service.store.activities.rows.count_documents({}) == 0


def test_all_missing_fields_are_named_and_no_draft_is_saved(service: ActivitiesService) -> None:
    few = {"title": "义诊", "kind": "健康", "organisation_id": TOWN, "bodily_risk": "on"}
    refused = fill_activity_form(organiser_browser(service).get("/organise/new"), **few).submit(
        "do", value="publish", status=422
    )
    for name in ("risks", "address"):
        assert refused.html.find(id=f"e-{name}"), name
    assert service.store.activities.rows.count_documents({}) == 0


def test_bodily_risk_requires_insurance(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["bodily_risk"] = True
    refused = form.submit("do", value="publish", status=422)
    assert "意外伤害保险" in refused.html.find(id="e-insurance").text
    form = refused.forms["sheet"]
    assert form["bodily_risk"].checked
    form["insurance"] = "人保 2026-118"
    form.submit("do", value="publish").follow()
    [activity] = service.store.activities.rows.find()
    assert (activity["bodily_risk"], activity["insurance"]) == (True, "人保 2026-118")


def test_past_activity_is_copied_to_the_next_same_weekday(service: ActivitiesService) -> None:
    shift = shift_fields(service, places=7)  # Monday 23 November, 10:00
    old = service.publish_activity(shifts=[shift], bring="手套", qualifications=["急救"])
    service.clock.advance(days=9)  # Monday 30 November, 09:00
    page = organiser_browser(service).get("/organise/new").click("重阳节敬老")
    form = page.forms["sheet"]
    assert read_start(form) == ("2026-11-30", "10:00")
    assert (form["bring"].value, form["qualifications"].value) == ("手套", "急救")
    form.submit("do", value="publish").follow()
    new = service.store.activities.rows.find_one({"_id": {"$ne": old["activity_id"]}})
    assert new is not None
    assert (new["copied_from"], new["qualifications"]) == (old["activity_id"], ["急救"])
    assert new["shifts"][0]["shift_id"] != old["shifts"][0]["shift_id"]
    assert new["shifts"][0]["roles"][0]["places"] == 7


def test_future_activity_is_copied_a_week_later(service: ActivitiesService) -> None:
    service.publish_activity(shifts=[shift_fields(service)])  # Monday 23 November, 10:00
    page = organiser_browser(service).get("/organise/new").click("重阳节敬老")
    assert read_start(page.forms["sheet"]) == ("2026-11-30", "10:00")


def test_location_needs_both_coordinates(service: ActivitiesService) -> None:
    form = fill_activity_form(
        organiser_browser(service).get("/organise/new"),
        **ACTIVITY_FORM,
        point__latitude="29.45",
        point__map="wgs84",
    )
    refused = form.submit("do", value="draft", status=422)
    assert refused.html.find(id="e-point.longitude")
    assert refused.html.find("details", open=True), "the section with the error is open"
    form = fill_activity_form(refused, point__longitude="119.89")
    form.submit("do", value="draft").follow()
    [activity] = service.store.activities.rows.find()
    assert activity["point"]["coordinates"] == [119.89, 29.45]


def test_new_coordinates_need_their_map_and_are_converted_once(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    point = {"point__latitude": "39.916404", "point__longitude": "116.410244"}
    refused = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM, **point).submit(
        "do", value="draft", status=422
    )
    assert refused.html.find(id="e-point.map")
    saved = fill_activity_form(refused, point__map="gcj02").submit("do", value="draft")
    fill_activity_form(browser.get(f"{saved.location}/edit")).submit("do", value="draft").follow()
    [activity] = service.store.activities.rows.find()
    assert [round(degrees, 5) for degrees in activity["point"]["coordinates"]] == [116.404, 39.915]


def test_person_in_charge_is_chosen_by_volunteer_number(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    number = service.store.people.require(volunteer_id)["number"]
    form = fill_activity_form(
        organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM, in_charge="KH-unknown"
    )
    refused = form.submit("do", value="draft", status=422)
    assert "没有找到“KH-unknown”" in refused
    fill_activity_form(refused, in_charge=f"{number[:4]} {number[4:]}").submit(
        "do", value="draft"
    ).follow()
    [activity] = service.store.activities.rows.find()
    assert (activity["person_in_charge_id"], activity["created_by"]) == (volunteer_id, ORGANISER)


def test_form_is_limited_to_organisers_and_their_scope(service: ActivitiesService) -> None:
    plain = browser_for(service, service.put_volunteer())
    for path in ("/organise", "/organise/new"):
        plain.get(path, status=403)
    elsewhere = browser_for(service, ORGANISER, [("organiser", PATHS[TOWN])])
    form = elsewhere.get("/organise/new").forms["sheet"]
    assert form["organisation_id"].options[-1][0] == TOWN
    assert len([option for option in form["organisation_id"].options if option[0]]) == 1


def test_only_members_of_the_ticked_teams_may_sign_up(service: ActivitiesService) -> None:
    service.put_team(TEAM)
    service.put_team(new_id(), name="夜巡队")
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    for box in form.fields["team_ids"]:
        box.checked = box._value == TEAM
    again = form.submit("do", value="add_shift").forms["sheet"]
    ticked = [box._value for box in again.fields["team_ids"] if box.checked]
    assert ticked == [TEAM], "the form keeps the selection"
    result = again.submit("do", value="publish").follow()
    [activity] = service.store.activities.rows.find()
    assert activity["team_ids"] == [TEAM]
    stranger = service.sign_up(activity["shifts"][0]["shift_id"], service.put_volunteer())
    assert stranger.status_code == 409, "not a team member"
    edit = result.click("^修改$").forms["sheet"]
    for box in edit.fields["team_ids"]:
        box.checked = False
    edit.submit("do", value="save").follow()
    assert service.store.activities.require(activity["_id"])["team_ids"] == []


def test_team_dissolved_before_submission_shows_a_field_error(service: ActivitiesService) -> None:
    service.put_team(TEAM)
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["team_ids"].checked = True
    service.put_team(TEAM, status="dissolved", revision=2)
    refused = form.submit("do", value="publish", status=422)
    assert "已解散" in refused.html.find(id="f-team_ids.0").text
    assert refused.forms["sheet"]["team_ids"].checked, "the form keeps the selection"
    assert refused.html.find("details", open=True), "the section with the error is open"


def test_an_organiser_must_give_a_phone_that_can_be_dialled(service: ActivitiesService) -> None:
    page = organiser_browser(service).get("/organise/new")
    form = fill_activity_form(page, **ACTIVITY_FORM, contact="abc")
    refused = form.submit("do", value="publish", status=422)
    assert "可以拨打" in refused.html.find(id="e-contact").text
    assert service.store.activities.rows.count_documents({}) == 0
    form = fill_activity_form(refused, contact="0575-8412 3456 转 8")
    form.submit("do", value="publish", status=303)


def test_an_organiser_can_leave_a_stored_contact_unchanged(service: ActivitiesService) -> None:
    key = service.publish_activity(contact="问门卫")["activity_id"]
    browser = organiser_browser(service)
    browser.get(f"/organise/{key}/edit").forms["sheet"].submit(status=303)
    assert "tel:" not in browser.get(f"/activities/{key}").text


def test_an_organiser_sees_all_errors_in_plain_words(service: ActivitiesService) -> None:
    page = organiser_browser(service, "en").get("/organise/new")
    form = fill_activity_form(page, **ACTIVITY_FORM, minimum_age="many")
    form["shifts.0.end"] = "2026-11-28T08:00"
    summary = form.submit("do", value="publish", status=422).html.find(id="trouble").text
    assert "Enter a whole number." in summary
    assert "The end must be after the start." in summary


@pytest.mark.parametrize(
    ("values", "opened"),
    [
        ({"mode": "first_come"}, []),
        ({"mode": "organiser_chooses"}, ["sign_up"]),
        ({"minimum_age": "many", "bring": "手套"}, ["sign_up", "contact"]),
        ({"point__latitude": "29.45"}, ["more", "location"]),
        ({"shifts__0__roles__0__minimum": "many"}, ["more"]),
    ],
)
def test_only_the_folds_that_an_organiser_changed_stay_open_after_a_refusal(
    service: ActivitiesService, values: dict[str, str], opened: list[str]
) -> None:
    service.publish_activity()
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **values)
    assert list_open_folds(form.submit("do", value="publish", status=422)) == opened


@pytest.mark.parametrize(
    ("step", "typed", "stored"),
    [("publish", "", "无特殊风险"), ("publish", "河边湿滑", "河边湿滑"), ("draft", "", "")],
)
def test_the_first_publish_button_states_that_blank_risks_are_none(
    service: ActivitiesService, step: str, typed: str, stored: str
) -> None:
    page = organiser_browser(service).get("/organise/new")
    assert page.html.select_one("button[value=publish] .no-risks").text == "无特殊风险，发布"
    form = fill_activity_form(page, title="包饺子", address="敬老院", risks=typed)
    form.submit("do", value=step, status=303)
    [activity] = service.store.activities.rows.find()
    assert (activity["risks"], activity["kind"]) == (stored, "志愿服务")


def test_the_english_form_names_the_general_category_and_keeps_the_offices_spelling(
    service: ActivitiesService,
) -> None:
    service.publish_activity(kind="宣讲")
    page = organiser_browser(service, "en").get("/organise/new")
    assert page.html.find(id="f-kind")["value"] == "Volunteer service"
    fill_activity_form(page, title="包饺子", address="敬老院").submit(
        "do", value="draft", status=303
    )
    assert service.store.activities.rows.find_one({"title": "包饺子"})["kind"] == "志愿服务"


@pytest.mark.parametrize("has_published", [False, True])
def test_blank_risks_are_refused_unless_the_button_states_them(
    service: ActivitiesService, has_published: bool
) -> None:
    """The statement is withdrawn by a risk of injury, and absent once risks are offered again."""
    if has_published:
        service.publish_activity()
    page = organiser_browser(service).get("/organise/new")
    form = fill_activity_form(page, title="包饺子", address="敬老院", risks="", insurance="人保")
    form["bodily_risk"].checked = not has_published
    assert form.submit("do", value="publish", status=422).html.find(id="e-risks")


def test_risks_are_asked_for_the_first_time_and_then_offered_again(
    service: ActivitiesService,
) -> None:
    browser = organiser_browser(service)
    first = browser.get("/organise/new")
    assert list_open_folds(first) == []
    assert not first.html.find(id="f-risks").find_parent("details")
    service.publish_activity(kind="助老", risks="注意防滑", description="上次的内容")
    page = browser.get("/organise/new")
    assert list_open_folds(page) == []
    assert "助老" not in page.html.select_one("#settings-about .fold-value").text
    assert "注意防滑" in page.html.select_one("#settings-contact .two-lines .fold-value").text
    form = fill_activity_form(page, title="包饺子", address="敬老院")
    key = form.submit("do", value="publish").location.rpartition("/")[2]
    activity = service.store.activities.require(key)
    assert (activity["risks"], activity["description"]) == ("注意防滑", "包饺子")


def test_the_last_activitys_insurance_is_asked_for_again(service: ActivitiesService) -> None:
    service.publish_activity(bodily_risk=True, insurance="人保 2026-118")
    page = organiser_browser(service).get("/organise/new")
    form = page.forms["sheet"]
    assert (form["bodily_risk"].checked, form["insurance"].value) == (True, "")
    assert list_open_folds(page) == ["contact"]


def test_a_night_shift_needs_its_end_date(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    form = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM)
    for name, text in {"day": "2026-12-05", "start": "22:00", "end": "02:00"}.items():
        form[f"shifts.0.{name}"] = text
    refused = form.submit("do", value="publish", status=422)
    assert refused.html.select_one(".times [name='shifts.0.end_day']")
    saved = fill_activity_form(refused, shifts__0__end_day="2026-12-06").submit("do", value="draft")
    browser.get(f"{saved.location}/edit").forms["sheet"].submit("do", value="publish", status=303)
    [activity] = service.store.activities.rows.find()
    assert activity["starts_at"] == datetime.fromisoformat("2026-12-05T22:00+08:00")
    assert activity["ends_at"] == datetime.fromisoformat("2026-12-06T02:00+08:00")


@pytest.mark.parametrize("blank", ["day", "start"])
def test_a_blank_date_or_time_is_not_guessed(service: ActivitiesService, blank: str) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form[f"shifts.0.{blank}"] = ""
    refused = form.submit("do", value="publish", status=422)
    assert [error["id"] for error in refused.html.select(".wrong")] == [f"e-shifts.0.{blank}"]
    assert read_start(refused.forms["sheet"]) == read_start(form)


def test_whole_times_are_accepted_without_the_date_fields(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    form = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM)
    fields = dict(form.submit_fields("do", submit_value="publish"))
    del fields["shifts.0.day"], fields["shifts.0.end_day"], fields["picture"]
    fields |= {"shifts.0.start": "2026-12-05T22:00", "shifts.0.end": "2026-12-06T02:00"}
    browser.post("/organise/new", fields, status=303)
    [activity] = service.store.activities.rows.find()
    assert activity["ends_at"] == datetime.fromisoformat("2026-12-06T02:00+08:00")


def test_the_risks_offered_are_those_written_last_whatever_the_dates(
    service: ActivitiesService,
) -> None:
    service.publish_activity(risks="河边湿滑", shifts=[shift_fields(service, 24 * 40)])
    service.clock.advance(minutes=5)
    service.publish_activity(risks="注意用火")
    form = organiser_browser(service).get("/organise/new").forms["sheet"]
    assert form["risks"].value == "注意用火"


def test_the_risks_of_an_office_that_she_has_left_are_not_offered(
    service: ActivitiesService,
) -> None:
    service.publish_activity(risks="河边湿滑", person_in_charge_id=service.put_volunteer())
    elsewhere = browser_for(service, ORGANISER, [("organiser", PATHS[OTHER])])
    assert elsewhere.get("/organise/new").forms["sheet"]["risks"].value == ""


def test_risks_that_name_somebody_are_not_offered(service: ActivitiesService) -> None:
    service.put_volunteer(name="孙小雨")
    service.publish_activity(risks="注意用火")
    service.clock.advance(minutes=5)
    service.publish_activity(risks="孙小雨对花生过敏")
    form = organiser_browser(service).get("/organise/new").forms["sheet"]
    assert form["risks"].value == "注意用火"


def test_a_shift_over_midnight_is_asked_for_its_end_date(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["shifts.0.start"], form["shifts.0.end"] = "22:00", "02:00"
    refused = form.submit("do", value="publish", status=422)
    assert "请填写结束日期" in refused.html.find(id="e-shifts.0.end").parent.text


def test_the_browser_leaves_a_folded_blank_field_to_the_server(service: ActivitiesService) -> None:
    """Without JavaScript, a browser silently refuses a form whose blank field is folded away."""
    page = organiser_browser(service).get("/organise/new")
    assert page.html.select_one("button[value=publish]").has_attr("formnovalidate")


def test_error_summary_names_a_blank_required_field(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["kind"] = ""
    page = form.submit("do", value="publish", status=422)
    assert page.html.select_one("#trouble a[href='#f-kind']").text == "类别：必填，请填写。"


def test_a_past_date_links_to_logging_the_activity(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["shifts.0.day"] = "2026-11-20"
    page = form.submit("do", value="publish", expect_errors=True)
    assert page.html.select_one("#trouble a[href='/organise/held']").text.strip() == "补录活动"


def test_namesakes_in_charge_are_listed_with_their_organisations(
    service: ActivitiesService,
) -> None:
    for _ in range(2):
        service.put_volunteer(new_id(), name="张丽")
    person = service.store.people.rows.find_one({"name": "张丽"})
    organisations = service.store.people.rows.database["organisations"]
    organisation = organisations.find_one({"path": person["organisation_path"]})
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["in_charge"] = "张丽"
    page = form.submit("do", value="publish", status=422)
    assert f"{person['number']} ({organisation['name']})" in page.html.find(id="trouble").text


def test_logging_a_night_asks_for_the_last_day(service: ActivitiesService) -> None:
    page = organiser_browser(service).get("/organise/held")
    form = next(form for form in page.forms.values() if "last_day" in form.fields)
    form["title"], form["start"], form["end"] = "夜间巡逻", "22:00", "01:00"
    page = form.submit(status=422)
    assert "最后一天" in page.html.find(id="e-last_day").text
    assert not page.html.find(id="f-last_day").find_parent("details")
