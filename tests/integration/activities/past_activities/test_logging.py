"""An organiser logs a past activity that was never published."""

from services.activities.closing.operations.closing import close_overdue_activities
from tests.integration.activities.browsers import form_to, organiser
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, OTHER, problem, talk

TASK = "d1" * 12


def test_logged_activity_is_closed_and_published_once(office: Office) -> None:
    by = office.organiser() | {"Idempotency-Key": "held"}
    made = office.ask("POST", "/activities/held", talk(office), by=by)
    assert (made.status_code, made.json["status"]) == (201, "closed")
    office.store.activities.rows.database["idempotency"].delete_many({})
    again = office.ask("POST", "/activities/held", talk(office), by=by)
    assert again.json["activity_id"] == made.json["activity_id"]
    [told] = office.publish_events()
    assert told["type"] == "activities.activity_closed"
    assert told["data"]["results"]["guests"] == 60
    assert len(told["data"]["shifts"]) == 1


def test_invalid_or_unauthorised_request_is_refused(office: Office) -> None:
    by = office.organiser()
    for wrong, status, name in (
        ({"end": office.at(hours=1).isoformat()}, 422, "not-held-yet"),
        ({"start": office.at(hours=-23).isoformat()}, 422, "end-before-start"),
        ({"organisation_id": OTHER}, 403, "out-of-scope"),
        ({"belongs_to": [TASK]}, 422, "unknown-case"),
    ):
        refused = office.ask("POST", "/activities/held", talk(office, **wrong), by=by)
        assert (refused.status_code, problem(refused)) == (status, name), wrong
    her = office.volunteer()
    assert office.ask("POST", "/activities/held", talk(office), by=her).status_code == 403


def test_form_validates_and_saves_the_results(office: Office) -> None:
    """When is filled in; what is wrong stands beside its field."""
    office.case(TASK, "task")
    form = organiser(office).get("/organise").click("活动补录").forms[0]
    form["title"], form["kind"], form["organisation_id"] = "普法讲座", "宣讲", COUNTY
    form["guests"] = "很多"
    wrong = form.submit(status=422)
    assert "请填写整数" in wrong.text
    form = wrong.forms[0]
    form["guests"], form["goods.0.name"], form["goods.0.number"] = "60人", "宣传册", "1万"
    page = form.submit().follow()
    assert "已补录" in page.text
    [row] = office.store.activities.rows.find()
    assert row["results"] == {"guests": 60, "goods": {"宣传册": 10_000}, "fen": 0}


def test_activity_stays_open_when_photos_are_to_follow(office: Office) -> None:
    form = organiser(office).get("/organise/held").forms[0]
    form["title"], form["kind"], form["organisation_id"] = "普法讲座", "宣讲", COUNTY
    page = form.submit("do", value="photos").follow()
    assert "上传" in page.text
    [told] = office.publish_events()
    assert (told["type"], told["data"]["status"]) == ("activities.activity_changed", "ended")


def test_reopened_activity_is_closed_again_by_the_job(office: Office) -> None:
    key = office.ask("POST", "/activities/held", talk(office), by=office.organiser()).json[
        "activity_id"
    ]
    office.clock.now = office.at(days=200)
    page = form_to(organiser(office).get(f"/organise/{key}/archive"), "/reopen").submit().follow()
    close_overdue_activities(context=office.context)
    form = form_to(page, "/summary")
    form["summary"] = "补写的总结"
    form.submit(status=303)
    office.clock.now = office.at(days=200)
    close_overdue_activities(context=office.context)
    activity = office.store.activities.require(key)
    assert (activity["status"], activity["summary"]) == ("closed", "补写的总结")


def test_the_default_role_is_translated(office: Office) -> None:
    activity = office.ask("POST", "/activities/held", talk(office), by=office.organiser()).json
    page = organiser(office).get(f"/organise/{activity['activity_id']}?lang=en").maybe_follow()
    assert page.html.select_one(".roles strong").text == "Volunteer"
