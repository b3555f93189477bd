"""Voiding an activity voids its attendance; restoring it brings exactly that back.

An activity is voided when it should not count, such as a duplicate record. ``step`` voids or
restores as a county coordinator, while ``service.post_action`` acts as an organiser. ``sessions``
is the number of rows that an activity event contributes to the statistics. ``scenario.row(n)`` is
volunteer n's stored sign-up, and ``verify`` is the operator's consistency check.
"""

from zoneinfo import ZoneInfo

import pytest

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from services.activities.core.closing.operations.closing import end_activities
from services.activities.core.sign_ups.store.changes import Change
from services.activities.core.voiding import operations as voiding_operations
from services.notifications.messages.domain.builders import build_group_message
from services.registers.core.figures.domain.activity_rows import activity_rows
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.courses.builders import FIRST_AID_TERMS, LEARNER_ROLE
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    past_activity_fields,
    problem_type,
    shift_fields,
)
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")

ZONE = ZoneInfo("Asia/Shanghai")
REASON = {"reason": "重复记录"}


def step(scenario, action):
    coordinator = scenario.service.bearer("0f" * 12, [("coordinator", PATHS[COUNTY])])
    return scenario.service.request(
        "POST", f"/activities/{scenario.activity_id}/{action}", REASON, by=coordinator
    )


def void_flags(events):
    """Return the ``void`` flag of each published attendance, by volunteer."""
    recorded = (event["data"] for event in events if event["type"].endswith("attendance_recorded"))
    return {data["volunteer_id"]: data["void"] for data in recorded}


def sessions(event):
    return len(activity_rows(event["data"], event["time"], ZONE))


@pytest.fixture
def scenario(service):
    """Two people checked out, one forgot to, and one did not come."""
    scenario = ShiftScenario(service, 4)
    for person in scenario.people[:3]:
        scenario.check_in(person)
    scenario.advance(hours=1)
    for person in scenario.people[:2]:
        scenario.check_out(person)
    scenario.advance(hours=5)
    mark_no_shows(context=service.context)
    service.publish_and_consume()
    return scenario


def test_void_and_restore_survive_redelivery(service, scenario):
    response = step(scenario, "void").json
    assert (response["status"], response["voided"]) == ("cancelled", True)
    voided = service.publish_and_consume()
    assert void_flags(voided) == dict.fromkeys(scenario.people[:3], True)
    assert sessions(voided[0]) == 0
    assert {(row["status"], row["open"]) for row in service.sign_ups()} == {("cancelled", None)}
    assert problem_type(step(scenario, "void")) == "wrong-status"

    assert step(scenario, "restore").json["voided"] is False
    restored = service.publish_and_consume()
    assert void_flags(restored) == dict.fromkeys(scenario.people[:3], False)
    assert sessions(restored[0]) == 1
    service.consume(restored + voided)
    assert mark_no_shows(context=service.context) == 0
    assert service.publish_and_consume() == []
    assert [scenario.row(n)["status"] for n in range(4)] == ["accepted"] * 3 + ["no_show"]
    assert problem_type(step(scenario, "restore")) == "not-voided"


def test_voiding_raises_the_sign_up_revision_and_rejects_stale_writes(service, scenario):
    """``verify`` expects a sign-up event for every revision of a sign-up."""
    before = scenario.row()
    step(scenario, "void")
    service.publish_and_consume()
    assert scenario.row()["revision"] == before["revision"] + 1
    assert not service.store.sign_ups.save(Change(before, {"status": "no_show"}, service.clock.now))


def test_an_interrupted_voiding_resumes(service, scenario, monkeypatch):
    step(scenario, "void")
    events = service.publish_events()
    save = service.store.sign_ups.save_in_transaction

    def save_once(updates, session):
        if any(row.get("voided") for row in service.sign_ups()):
            raise KeyboardInterrupt
        return save(updates, session)

    with monkeypatch.context() as patch:
        patch.setattr(voiding_operations, "BATCH_SIZE", 2)
        patch.setattr(service.store.sign_ups, "save_in_transaction", save_once)
        with pytest.raises(KeyboardInterrupt):
            voiding_operations.apply_voiding(events, context=service.context)
    service.consume(events)
    assert sorted(
        event["data"]["volunteer_id"] for event in scenario.attendance_events()
    ) == sorted(scenario.people[:3])


def test_restoring_skips_attendance_that_was_voided_or_reversed_earlier(service, scenario):
    attendance_id = scenario.row(0)["intervals"][0]["attendance_id"]
    service.request(
        "POST",
        f"/attendances/{attendance_id}/correct",
        {"void": True, **REASON},
        by=scenario.organiser_headers(),
    )
    reversal = {"$set": {"intervals.0.journal_id": "attendance-001"}}
    service.store.sign_ups.rows.update_one({"_id": scenario.sign_up_ids[1]}, reversal)
    step(scenario, "void")
    service.publish_and_consume()
    step(scenario, "restore")
    assert void_flags(service.publish_and_consume()) == {scenario.people[2]: False}


def test_the_preview_counts_credited_minutes_beside_an_attendance_that_is_held(service):
    scenario = ShiftScenario(service, 1)
    for _ in range(2):
        scenario.check_in(scenario.people[0])
        scenario.advance(minutes=30)
        scenario.check_out(scenario.people[0])
        scenario.advance(minutes=15)
    scenario.advance(hours=5)
    assert len(scenario.row()["intervals"]) == 2
    credited = {"$set": {"intervals.0.credited": 30, "intervals.0.journal_id": "attendance-000"}}
    service.store.sign_ups.rows.update_one({"_id": scenario.sign_up_ids[0]}, credited)

    coordinator = service.bearer("0f" * 12, [("coordinator", PATHS[COUNTY])])
    path = f"/activities/{scenario.activity_id}/void/preview"
    preview = service.request("POST", path, {}, by=coordinator).json

    assert (preview["reversed_minutes"], preview["notified"]) == (30, 1)


def test_a_voided_activity_takes_no_attendance(service, scenario):
    interval = scenario.row()["intervals"][0]
    path = f"/attendances/{interval['attendance_id']}/correct"
    body = {"check_out_at": scenario.row()["end"].isoformat(), **REASON}
    step(scenario, "void")
    service.publish_and_consume()
    assert (
        problem_type(service.request("POST", path, body, by=scenario.organiser_headers()))
        == "activity-voided"
    )
    for person in (scenario.people[3], service.put_volunteer()):
        row = {
            "written": service.store.people.require(person)["number"],
            "came_at": scenario.row()["start"].isoformat(),
        }
        service.request(
            "POST",
            f"/shifts/{scenario.shift_id}/sheet",
            {"rows": [row]},
            by=scenario.organiser_headers(),
        )
    assert scenario.attendance_events() == []


def test_voiding_attendance_needs_a_coordinator_and_a_reason(service, scenario):
    assert (
        problem_type(service.post_action(scenario.activity, "void", REASON)) == "coordinator-needed"
    )
    assert service.post_action(scenario.activity, "void", {"reason": " "}).status_code == 422
    assert (
        "void" not in organiser_browser(service).get(f"/organise/{scenario.activity_id}/void").forms
    )
    assert service.publish_and_consume() == []


def test_activity_cancelled_halfway_is_still_cancelled_after_void_and_restore(service):
    scenario = ShiftScenario(service, shifts=[shift_fields(service, 49), shift_fields(service, 73)])
    scenario.advance(hours=3)
    assert problem_type(step(scenario, "void")) == "still-ahead"
    service.post_action(scenario.activity, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    before = [(row["status"], row["reason"]) for row in service.sign_ups()]
    step(scenario, "void")
    assert build_group_message(service.publish_and_consume()[0], ZONE, "") is None
    assert (
        problem_type(service.post_action(scenario.activity, "take-back")) == "nothing-to-take-back"
    )
    scenario.advance(days=5)
    assert step(scenario, "restore").json["reason"] == "台风"
    assert sessions(service.publish_and_consume()[0]) == 1
    assert [(row["status"], row["reason"]) for row in service.sign_ups()] == before


def test_a_voided_course_gives_no_qualification(service):
    scenario = ShiftScenario(
        service, 1, shifts=[shift_fields(service, roles=[LEARNER_ROLE])], course=FIRST_AID_TERMS
    )
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=2)
    scenario.check_out(scenario.people[0])
    end_activities(context=service.context)
    service.publish_and_consume()
    for action, is_void in (("void", True), ("restore", False)):
        step(scenario, action)
        service.consume(service.publish_and_consume())
        events = service.publish_and_consume()
        [passed] = [event for event in events if event["type"].endswith("course_passed")]
        assert passed["data"]["void"] is is_void


def test_cancelling_a_logged_activity_voids_it(service):
    logged = service.request(
        "POST", "/activities/held", past_activity_fields(service), by=service.organiser_headers()
    ).json
    assert service.post_action(logged, "cancel", REASON).json["voided"] is True


def test_organiser_is_warned_of_a_duplicate_then_voids_and_restores_it(service):
    browser = organiser_browser(service)
    for status in (303, 422):
        form = browser.get("/organise/held").forms[0]
        form["title"], form["kind"], form["organisation_id"] = "普法讲座", "宣讲", COUNTY
        form["start"], form["end"] = "06:00", "07:00"
        page = form.submit(status=status)
    assert "查看已有的记录" in page.text
    form["guests"] = "40"
    assert "还有一场同名活动" in form.submit().follow().text
    page.forms[0]["separate"] = True
    page = page.forms[0].submit().follow().click("查看报名名单")
    for link, status in (("作废活动", "已作废"), ("恢复活动", "已结项")):
        form = page.click(link).forms["void"]
        form["reason"] = "记重了"
        page = form.submit().follow()
        assert page.html.select_one("main .badge").text == status
