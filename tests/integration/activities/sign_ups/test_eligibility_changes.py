"""Eligibility is checked whenever a place is given, and again whenever something changes.

``roster`` maps each volunteer of the first shift to (status, flags), where a flag names an unmet
requirement. ``messages`` returns the English texts of new notifications. ``put_volunteer`` with a
higher ``revision`` replaces a volunteer's details. ``withdraw_from_shift`` takes the shift's index.
``full_course`` returns (a course of three lessons, an accepted learner, a waitlisted one).
``SeriesEditor`` edits three weekly activities, and ``CourseRun`` takes one learner through a first
aid course. "take-back" undoes the last edit or cancellation.
"""

import pytest

from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from services.notifications.messages.domain.builders import build_message
from shared.contracts import hours_rewards
from shared.ids import id_from
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.courses.builders import (
    LEARNER_ROLE,
    CourseRun,
    publish_course,
    withdraw_from_shift,
)
from tests.integration.activities.publishing.series_builders import SeriesEditor, get_activity
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    TOWN,
    problem_type,
    shift_body,
    shift_fields,
    shift_id_of,
)
from tests.support.gathering import open_tasks

pytestmark = pytest.mark.slow

TEAM = "7e" * 12
ELIGIBLE = {"qualifications": ["驾驶证"], "team_ids": [TEAM], "birth_date": "1985-03-12"}
REQUIRED = {"qualifications": ["驾驶证"], "team_ids": [TEAM], "minimum_age": 18, "maximum_age": 60}


def roster(service, activity):
    path = f"/rosters?shift_id={shift_id_of(activity)}"
    lines = service.request("GET", path, by=service.organiser_headers()).json["items"]
    return {line["volunteer_id"]: (line["status"], line["marks"]) for line in lines}


def statuses(service, volunteer_id):
    rows = service.store.sign_ups.rows.find({"volunteer_id": volunteer_id}).sort("start")
    return [row["status"] for row in rows]


def messages(service, kind="sign_up_eligibility_changed"):
    events = [event for event in service.publish_and_consume() if event["type"].endswith(kind)]
    return [
        build_message(event, service.activity_settings.zone).texts["en"].body for event in events
    ]


def decide(service, activity, volunteer_id, step, body=None):
    path = f"/sign-ups/{id_from(shift_id_of(activity), volunteer_id)}/{step}"
    return service.request("POST", path, body, by=service.organiser_headers())


def full_course(service):
    activity, people = publish_course(service), service.put_volunteers(3)
    for volunteer_id in people:
        service.sign_up(shift_id_of(activity), volunteer_id)
    return activity, people[0], people[2]


@pytest.mark.parametrize(
    ("change", "mark"),
    [
        ({"qualifications": []}, "qualification_missing"),
        ({"team_ids": []}, "not_in_team"),
        ({"birth_date": "2012-01-01"}, "too_young"),
        ({"birth_date": "1950-01-01"}, "too_old"),
    ],
)
def test_the_waitlist_passes_over_a_volunteer_until_eligible_again(service, change, mark):
    service.put_team(TEAM)
    activity = service.publish_activity(shifts=[shift_fields(service, places=1)], **REQUIRED)
    first, second, third = people = [service.put_volunteer(**ELIGIBLE) for _ in range(3)]
    for volunteer_id in people:
        service.sign_up(shift_id_of(activity), volunteer_id)
    for _ in range(2):
        service.put_volunteer(second, revision=2, **ELIGIBLE | change)
    withdraw_from_shift(service, activity, 0, first)
    assert roster(service, activity)[second] == ("waitlisted", [mark])
    assert statuses(service, third) == ["accepted"]
    [message] = messages(service)
    assert "cannot move up until you meet them" in message
    withdraw_from_shift(service, activity, 0, third)
    page = browser_for(service, first).get(f"/activities/{activity['activity_id']}")
    assert "还有 1 个名额" in main_text(page)
    service.put_volunteer(second, revision=3, **ELIGIBLE)
    sweep_waitlists(context=service.context)
    assert roster(service, activity)[second] == ("accepted", [])


def test_a_new_requirement_flags_and_notifies_but_drops_nobody(service):
    activity, volunteer_id = service.publish_activity(), service.put_volunteer()
    row = service.sign_up(shift_id_of(activity), volunteer_id).json
    service.edit_activity(activity, qualifications=["急救证"])
    [message] = messages(service)
    assert "you need the qualification “急救证”" in message
    assert roster(service, activity)[volunteer_id] == ("accepted", ["qualification_missing"])
    staff = organiser_browser(service)
    for path in (
        f"/organise/{activity['activity_id']}?tab=people",
        f"/onsite/{shift_id_of(activity)}",
    ):
        assert "缺少所需资格" in main_text(staff.get(path))
    assert "不再符合报名条件" in open_tasks(staff, "activities").text
    own_page = browser_for(service, volunteer_id).get(f"/my/shifts/{row['sign_up_id']}")
    assert "缺少所需资格" in main_text(own_page)
    service.post_action(activity, "take-back")
    assert messages(service)[0].endswith("again.")
    assert roster(service, activity)[volunteer_id] == ("accepted", [])


def test_a_shift_postponed_past_a_birthday_is_rechecked(service):
    activity = service.publish_activity(maximum_age=59)
    volunteer_id = service.put_volunteer(birth_date=f"{service.from_now(days=5):1966-%m-%d}")
    service.sign_up(shift_id_of(activity), volunteer_id)
    times = {
        "start": service.from_now(days=9).isoformat(),
        "end": service.from_now(days=9.1).isoformat(),
    }
    service.edit_activity(activity, shifts=[shift_body(activity["shifts"][0]) | times])
    service.publish_and_consume()
    assert roster(service, activity)[volunteer_id] == ("accepted", ["too_old"])


def test_series_edit_preview_names_ineligible_volunteers_of_later_weeks(service):
    series_editor = SeriesEditor(service)
    service.sign_up(series_editor.shifts(2)[0]["shift_id"], service.put_volunteer(name="赵无证"))
    assert series_editor.send("POST", "effects", qualifications=["健康证"]).json["people"] == 0
    effects = series_editor.send("POST", "effects?series=true", qualifications=["健康证"]).json
    assert (effects["people"], effects["ineligible"]) == (1, 1)
    assert effects["affected"][0]["name"] == "赵无证"
    series_editor.edit_week(1, address="老年大学")
    form = organiser_browser(service).get(f"/organise/{series_editor.ids[0]}/edit").forms["sheet"]
    form["qualifications"], form["address"], form["following"] = "健康证", "新食堂", True
    preview = form.submit("do", index=0)
    assert "赵无证" in main_text(preview)
    assert "缺少所需资格" in main_text(preview)
    assert "仍然保留：2026-11-30" in preview.forms["sheet"].submit("do", index=0).follow().text


def test_accepting_moving_and_restoring_run_the_same_check(service):
    shifts = [shift_fields(service, places=3), shift_fields(service, 73)]
    activity = service.publish_activity(
        qualifications=["驾驶证"], mode="organiser_chooses", shifts=shifts
    )
    applicant, accepted = service.put_volunteer(**ELIGIBLE), service.put_volunteer(**ELIGIBLE)
    for volunteer_id in (applicant, accepted):
        service.sign_up(shift_id_of(activity), volunteer_id)
    decide(service, activity, accepted, "accept")
    for volunteer_id in (applicant, accepted):
        service.put_volunteer(volunteer_id, revision=2)
    assert problem_type(decide(service, activity, applicant, "accept")) == "qualification-missing"
    move = decide(service, activity, accepted, "move", {"shift_id": shift_id_of(activity, 1)})
    assert problem_type(move) == "qualification-missing"
    service.put_volunteer(accepted, status="suspended", revision=3)
    service.put_volunteer(accepted, revision=4)
    assert roster(service, activity)[accepted] == ("waitlisted", ["qualification_missing"])


def test_revoked_training_survives_corrections_and_the_latest_decision_wins(service):
    course_run = CourseRun(service)
    attendance, *_ = [course_run.attend(lesson) for lesson in range(3)]
    [passed] = course_run.passes()
    duty = service.publish_activity(qualifications=["急救证"])
    service.sign_up(shift_id_of(duty), course_run.volunteer_id)
    training = {"training_id": passed["data"]["pass_id"], "volunteer_id": course_run.volunteer_id}
    training |= {"title": "急救培训", "reason": "核实"}
    service.deliver(hours_rewards.TrainingRevoked, training | {"decision": 1})
    course_run.correct(attendance, void=True)
    [corrected] = course_run.passes()
    assert (
        "remains revoked"
        in build_message(corrected, service.activity_settings.zone).texts["en"].body
    )
    assert roster(service, duty)[course_run.volunteer_id] == ("accepted", ["qualification_missing"])
    service.deliver(hours_rewards.TrainingReinstated, training | {"decision": 2})
    service.deliver(hours_rewards.TrainingRevoked, training | {"decision": 1})
    assert roster(service, duty)[course_run.volunteer_id] == ("accepted", [])


def test_waitlist_promotion_covers_the_whole_course(service):
    activity, learner, waiting = full_course(service)
    withdraw_from_shift(service, activity, 1, learner)
    extra = shift_fields(service, 200, roles=[LEARNER_ROLE | {"places": 3}])
    service.edit_activity(activity, shifts=[*map(shift_body, activity["shifts"]), extra])
    service.publish_and_consume()
    assert statuses(service, waiting) == ["waitlisted"] * 4
    assert service.sign_up(shift_id_of(activity, 1), learner).json["status"] == "accepted"
    service.request("POST", f"/activities/{activity['activity_id']}/sign-ups/withdraw", by=learner)
    assert statuses(service, waiting) == ["accepted"] * 4


def test_one_free_lesson_is_offered_only_to_the_learners(service):
    activity, learner, _ = full_course(service)
    withdraw_from_shift(service, activity, 1, learner)
    newcomer, path = (
        browser_for(service, service.put_volunteer()),
        f"/activities/{activity['activity_id']}",
    )
    assert "还有 1 个名额" not in main_text(newcomer.get(path)) + main_text(newcomer.get("/"))
    assert "还有 1 个名额" in main_text(browser_for(service, learner).get(path))


def test_a_late_promotion_says_how_much_of_the_course_is_left(service):
    activity, learner, _ = full_course(service)
    withdraw_from_shift(service, activity, 2, learner)
    service.clock.now = service.from_now(hours=80)
    sweep_waitlists(context=service.context)
    assert "1 of the 3 lessons. You must attend 2 to pass" in messages(service, "moved_up")[0]


def test_a_course_application_is_not_accepted_for_too_few_lessons_to_pass(service):
    activity, applicant = (
        publish_course(service, 2, mode="organiser_chooses"),
        service.put_volunteer(),
    )
    service.sign_up(shift_id_of(activity), applicant)
    clash = service.publish_activity(shifts=[shift_fields(service, 73)])
    service.sign_up(shift_id_of(clash), applicant)
    assert problem_type(decide(service, activity, applicant, "accept")) == "times-overlap"
    withdraw_from_shift(service, clash, 0, applicant)
    decide(service, activity, applicant, "decline", {})
    decide(service, activity, applicant, "accept")
    assert statuses(service, applicant).count("accepted") == 2


def test_closing_an_organisation_cancels_and_reopening_restores(service):
    shifts = [shift_fields(service), shift_fields(service, 200)]
    activity = service.publish_activity(organisation_id=TOWN, shifts=shifts)
    draft, called_off = (
        service.create_draft(organisation_id=TOWN),
        service.publish_activity(organisation_id=TOWN),
    )
    service.post_action(called_off, "cancel", {"reason": "台风"})
    volunteer_id = service.put_volunteer()
    for number in range(2):
        service.sign_up(shift_id_of(activity, number), volunteer_id)
    administrator = browser_for(service, service.put_volunteer(), [("administrator", PATHS[TOWN])])
    preview = "/activities/parts/closure?organisation_id="
    assert activity["activity_id"] in administrator.get(preview + TOWN).text
    assert not administrator.get(preview + COUNTY).text
    for _ in range(2):
        service.put_organisation(TOWN, status="closed", revision=2)
    assert len(messages(service, "sign_up_cancelled")) == 2
    assert (
        problem_type(service.sign_up(shift_id_of(activity), service.put_volunteer())) == "not-open"
    )
    assert problem_type(service.post_action(draft, "publish")) == "organisation-closed"
    assert problem_type(service.post_action(called_off, "take-back")) == "organisation-closed"
    service.clock.now = service.from_now(hours=100)
    service.put_organisation(TOWN, revision=3)
    service.put_organisation(TOWN, status="closed", revision=2)
    service.publish_and_consume()
    assert statuses(service, volunteer_id) == ["cancelled", "accepted"]
    assert get_activity(service, called_off["activity_id"])["status"] == "cancelled"


def test_a_merger_hands_over_upcoming_activities_and_lets_running_ones_finish(service):
    shifts = [shift_fields(service), shift_fields(service, 200)]
    running = service.publish_activity(organisation_id=TOWN, shifts=shifts)
    upcoming = service.publish_activity(organisation_id=TOWN, shifts=[shift_fields(service, 300)])
    activities, volunteer_id = (
        [running, upcoming, service.create_draft(organisation_id=TOWN)],
        service.put_volunteer(),
    )
    service.sign_up(shift_id_of(upcoming), volunteer_id)
    service.clock.now = service.from_now(hours=100)
    for revision, status, successor in ((2, "closed", COUNTY), (3, "active", None)):
        service.put_organisation(TOWN, status=status, successor_id=successor, revision=revision)
        service.publish_and_consume()
        owner = successor or TOWN
        rows = [service.store.activities.require(row["activity_id"]) for row in activities]
        assert [row["organisation_id"] for row in rows] == [TOWN, owner, owner]
        assert [row["status"] for row in rows] == ["published", "published", "draft"]
        sign_up = service.store.database["sign_ups"].find_one({"volunteer_id": volunteer_id})
        assert (sign_up["status"], sign_up["organisation_id"]) == ("accepted", owner)
