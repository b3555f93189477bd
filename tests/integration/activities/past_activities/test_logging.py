"""An organiser logs a past activity that was never published.

"Held" in the URLs means that the activity has already taken place. ``past_activity_fields``
describes a talk given yesterday to 60 ``guests``; ``fen`` is money in hundredths of a yuan. TASK is
an item of the annual work plan, one of the "cases" to which an activity can be linked.
"""

from services.activities.core.closing.operations.closing import close_overdue_activities
from tests.integration.activities.browsers import form_posting_to, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, past_activity_fields, problem_type

TASK = "d1" * 12


def test_logged_activity_is_closed_and_published_once(service: ActivitiesService) -> None:
    by = service.organiser_headers() | {"Idempotency-Key": "held"}
    response = service.request("POST", "/activities/held", past_activity_fields(service), by=by)
    assert (response.status_code, response.json["status"]) == (201, "closed")
    service.store.activities.rows.database["idempotency"].delete_many({})
    again = service.request("POST", "/activities/held", past_activity_fields(service), by=by)
    assert again.json["activity_id"] == response.json["activity_id"]
    [event] = service.publish_events()
    assert event["type"] == "activities.activity_closed"
    assert event["data"]["results"]["guests"] == 60
    assert len(event["data"]["shifts"]) == 1


def test_invalid_or_unauthorised_request_is_refused(service: ActivitiesService) -> None:
    by = service.organiser_headers()
    for wrong, status, name in (
        ({"end": service.from_now(hours=1).isoformat()}, 422, "not-held-yet"),
        ({"start": service.from_now(hours=-23).isoformat()}, 422, "end-before-start"),
        ({"organisation_id": OTHER}, 403, "out-of-scope"),
        ({"belongs_to": [TASK]}, 422, "unknown-case"),
    ):
        refused = service.request(
            "POST", "/activities/held", past_activity_fields(service, **wrong), by=by
        )
        assert (refused.status_code, problem_type(refused)) == (status, name), wrong
    volunteer_id = service.put_volunteer()
    assert (
        service.request(
            "POST", "/activities/held", past_activity_fields(service), by=volunteer_id
        ).status_code
        == 403
    )


def test_form_validates_and_saves_the_results(service: ActivitiesService) -> None:
    service.put_case(TASK, "task")
    form = organiser_browser(service).get("/organise").click("补录活动").forms[0]
    form["title"], form["kind"], form["organisation_id"] = "普法讲座", "宣讲", COUNTY
    form["start"], form["end"], form["guests"] = "06:00", "07:00", "很多"
    refused = form.submit(status=422)
    assert "请填写整数" in refused.text
    form = refused.forms[0]
    form["guests"], form["goods.0.name"], form["goods.0.number"] = "60人", "宣传册", "1万"
    page = form.submit().follow()
    assert "已补录" in page.text
    [row] = service.store.activities.rows.find()
    assert row["results"] == {"guests": 60, "goods": {"宣传册": 10_000}, "fen": 0}


def test_english_form_suggests_english_but_keeps_the_offices_category(
    service: ActivitiesService,
) -> None:
    earlier = past_activity_fields(service, kind="志愿服务")
    service.request("POST", "/activities/held", earlier, by=service.organiser_headers())
    form = organiser_browser(service, "en").get("/organise/held").forms[0]
    assert form["kind"].value == "Volunteer service"
    form["title"], form["organisation_id"] = "Street cleaning", COUNTY
    form["start"], form["end"], form["guests"] = "06:00", "07:00", "5"

    form.submit(status=303)

    assert [row["kind"] for row in service.store.activities.rows.find()] == ["志愿服务"] * 2


def test_reopened_activity_is_closed_again_by_the_job(service: ActivitiesService) -> None:
    activity_id = service.request(
        "POST", "/activities/held", past_activity_fields(service), by=service.organiser_headers()
    ).json["activity_id"]
    service.clock.now = service.from_now(days=200)
    page = (
        form_posting_to(
            organiser_browser(service).get(f"/organise/{activity_id}/archive"), "/reopen"
        )
        .submit()
        .follow()
    )
    close_overdue_activities(context=service.context)
    form = form_posting_to(page, "/close")
    form["summary"] = "补写的总结"
    form.submit("do", value="count", status=303)
    service.clock.now = service.from_now(days=200)
    close_overdue_activities(context=service.context)
    activity = service.store.activities.require(activity_id)
    assert (activity["status"], activity["summary"]) == ("closed", "补写的总结")


def test_the_default_role_is_translated(service: ActivitiesService) -> None:
    fields = past_activity_fields(service) | {"closed": False}
    activity = service.request(
        "POST", "/activities/held", fields, by=service.organiser_headers()
    ).json
    page = (
        organiser_browser(service)
        .get(f"/organise/{activity['activity_id']}?lang=en")
        .maybe_follow()
    )
    assert page.html.select_one(".role-fill > span").text == "Volunteer"
