"""Voiding an activity strikes out its attendance; restoring brings exactly that back."""

from zoneinfo import ZoneInfo

import pytest

from services.activities.attendance.operations.after_shift import mark_no_shows
from services.activities.closing.operations.closing import end_activities
from services.activities.sign_ups.store.sign_ups import Change
from services.activities.voiding import operations as voiding_operations
from services.notifications.messages.domain.builders import build_group_message
from services.registers.figures.domain.service_rows import activity_rows
from tests.integration.activities.browsers import organiser
from tests.integration.activities.courses.builders import AID, LEARN
from tests.integration.activities.samples import COUNTY, PATHS, problem, shift_fields, talk
from tests.integration.activities.scenario import Site

ZONE = ZoneInfo("Asia/Shanghai")
REASON = {"reason": "重复记录"}


def step(site, action):
    coordinator = site.office.bearer("0f" * 12, [("coordinator", PATHS[COUNTY])])
    return site.office.ask(
        "POST", f"/activities/{site.activity_id}/{action}", REASON, by=coordinator
    )


def void_flags(events):
    """Return the ``void`` flag of each published attendance, by volunteer."""
    recorded = (event["data"] for event in events if event["type"].endswith("attendance_recorded"))
    return {data["volunteer_id"]: data["void"] for data in recorded}


def sessions(event):
    return len(activity_rows(event["data"], event["time"], ZONE))


@pytest.fixture
def site(office):
    """Two people checked out, one forgot to, and one did not come."""
    site = Site(office, 4)
    for person in site.people[:3]:
        site.come(person)
    site.later(hours=1)
    for person in site.people[:2]:
        site.go(person)
    site.later(hours=5)
    mark_no_shows(context=office.context)
    office.hear()
    return site


def test_void_and_restore_survive_redelivery(office, site):
    response = step(site, "void").json
    assert (response["status"], response["voided"]) == ("cancelled", True)
    voided = office.hear()
    assert void_flags(voided) == dict.fromkeys(site.people[:3], True)
    assert sessions(voided[0]) == 0
    assert {(row["status"], row["open"]) for row in office.rows()} == {("cancelled", None)}
    assert problem(step(site, "void")) == "wrong-status"

    assert step(site, "restore").json["voided"] is False
    restored = office.hear()
    assert void_flags(restored) == dict.fromkeys(site.people[:3], False)
    assert sessions(restored[0]) == 1
    office.hand_over(restored + voided)
    assert mark_no_shows(context=office.context) == 0
    assert office.hear() == []
    assert [site.row(n)["status"] for n in range(4)] == ["accepted"] * 3 + ["no_show"]
    assert problem(step(site, "restore")) == "not-voided"


def test_voiding_rejects_stale_writes_without_an_unpublished_revision(office, site):
    """``verify`` expects a sign-up event for every revision of a sign-up."""
    before = site.row()
    step(site, "void")
    office.hear()
    assert site.row()["revision"] == before["revision"]
    assert not office.store.sign_ups.save(Change(before, {"status": "no_show"}))


def test_an_interrupted_voiding_resumes(office, site, monkeypatch):
    step(site, "void")
    events = office.publish_events()
    save = office.store.voiding.save

    def save_once(updates, session):
        if any(row.get("voided") for row in office.rows()):
            raise KeyboardInterrupt
        save(updates, session)

    with monkeypatch.context() as patch:
        patch.setattr(voiding_operations, "BATCH_SIZE", 2)
        patch.setattr(office.store.voiding, "save", save_once)
        with pytest.raises(KeyboardInterrupt):
            voiding_operations.apply_voiding(events, context=office.context)
    office.hand_over(events)
    assert sorted(event["data"]["volunteer_id"] for event in site.recorded()) == sorted(
        site.people[:3]
    )


def test_restoring_does_not_revive_what_was_struck_out_before(office, site):
    key = site.row(0)["intervals"][0]["attendance_id"]
    office.ask("POST", f"/attendances/{key}/correct", {"void": True, **REASON}, by=site.chief())
    reversal = {"$set": {"intervals.0.journal_id": "attendance-001"}}
    office.store.sign_ups.rows.update_one({"_id": site.sign_up_ids[1]}, reversal)
    step(site, "void")
    office.hear()
    step(site, "restore")
    assert void_flags(office.hear()) == {site.people[2]: False}


def test_a_voided_activity_takes_no_attendance(office, site):
    interval = site.row()["intervals"][0]
    path = f"/attendances/{interval['attendance_id']}/correct"
    body = {"check_out_at": site.row()["end"].isoformat(), **REASON}
    step(site, "void")
    office.hear()
    assert problem(office.ask("POST", path, body, by=site.chief())) == "activity-voided"
    for person in (site.people[3], office.volunteer()):
        row = {
            "written": office.store.people.require(person)["number"],
            "came_at": site.row()["start"].isoformat(),
        }
        office.ask("POST", f"/shifts/{site.shift_id}/sheet", {"rows": [row]}, by=site.chief())
    assert site.recorded() == []


def test_voiding_attendance_needs_a_coordinator_and_a_reason(office, site):
    assert problem(office.step(site.activity, "void", REASON)) == "coordinator-needed"
    assert office.step(site.activity, "void", {"reason": " "}).status_code == 422
    assert "void" not in organiser(office).get(f"/organise/{site.activity_id}/void").forms
    assert office.hear() == []


def test_a_half_held_activity_is_restored_as_it_was_cancelled(office):
    site = Site(office, shifts=[shift_fields(office, 49), shift_fields(office, 73)])
    site.later(hours=3)
    assert problem(step(site, "void")) == "still-ahead"
    office.step(site.activity, "cancel", {"reason": "台风"})
    office.hear()
    before = [(row["status"], row["reason"]) for row in office.rows()]
    step(site, "void")
    assert build_group_message(office.hear()[0], ZONE, "") is None
    assert problem(office.step(site.activity, "take-back")) == "nothing-to-take-back"
    site.later(days=5)
    assert step(site, "restore").json["reason"] == "台风"
    assert sessions(office.hear()[0]) == 1
    assert [(row["status"], row["reason"]) for row in office.rows()] == before


def test_a_voided_course_gives_no_qualification(office):
    site = Site(office, 1, shifts=[shift_fields(office, roles=[LEARN])], course=AID)
    site.come(site.people[0])
    site.later(hours=2)
    site.go(site.people[0])
    end_activities(context=office.context)
    office.hear()
    for action, is_void in (("void", True), ("restore", False)):
        step(site, action)
        office.hand_over(office.hear())
        events = office.hear()
        [passed] = [event for event in events if event["type"].endswith("course_passed")]
        assert passed["data"]["void"] is is_void


def test_cancelling_a_logged_activity_voids_it(office):
    logged = office.ask("POST", "/activities/held", talk(office), by=office.organiser()).json
    assert office.step(logged, "cancel", REASON).json["voided"] is True


def test_the_pages_notice_a_duplicate_and_void_it(office):
    browser = organiser(office)
    for status in (303, 422):
        form = browser.get("/organise/held").forms[0]
        form["title"], form["kind"], form["organisation_id"] = "普法讲座", "宣讲", COUNTY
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
