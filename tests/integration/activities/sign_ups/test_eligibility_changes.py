"""Eligibility is checked whenever a place is given, and again whenever something changes."""

import pytest

from services.activities.sign_ups.operations.waitlist import sweep_waitlists
from services.notifications.messages.domain.builders import build_message
from shared.contracts import hours_rewards
from shared.ids import id_from
from tests.integration.activities.browsers import browser, organiser, words
from tests.integration.activities.courses.builders import LEARN, Course, course, give_back
from tests.integration.activities.publishing.series_builders import Kitchen, read
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    TOWN,
    ids,
    kept,
    problem,
    shift_fields,
)

TEAM = "7e" * 12
ELIGIBLE = {"qualifications": ["驾驶证"], "team_ids": [TEAM], "birth_date": "1985-03-12"}
REQUIRED = {"qualifications": ["驾驶证"], "team_ids": [TEAM], "minimum_age": 18, "maximum_age": 60}


def roster(office, activity):
    path = f"/rosters?shift_id={ids(activity)[0]}"
    lines = office.ask("GET", path, by=office.organiser()).json["items"]
    return {line["volunteer_id"]: (line["status"], line["marks"]) for line in lines}


def statuses(office, volunteer_id):
    rows = office.store.sign_ups.rows.find({"volunteer_id": volunteer_id}).sort("start")
    return [row["status"] for row in rows]


def messages(office, kind="sign_up_eligibility_changed"):
    events = [event for event in office.hear() if event["type"].endswith(kind)]
    return [build_message(event, office.own.zone).texts["en"].body for event in events]


def decide(office, activity, volunteer_id, step, body=None):
    path = f"/sign-ups/{id_from(ids(activity)[0], volunteer_id)}/{step}"
    return office.ask("POST", path, body, by=office.organiser())


def full_course(office):
    activity, people = course(office), office.volunteers(3)
    for volunteer_id in people:
        office.sign_up(ids(activity)[0], volunteer_id)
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
def test_the_waitlist_passes_over_a_volunteer_until_eligible_again(office, change, mark):
    office.team(TEAM)
    activity = office.published(shifts=[shift_fields(office, places=1)], **REQUIRED)
    first, second, third = people = [office.volunteer(**ELIGIBLE) for _ in range(3)]
    for volunteer_id in people:
        office.sign_up(ids(activity)[0], volunteer_id)
    for _ in range(2):
        office.volunteer(second, revision=2, **ELIGIBLE | change)
    give_back(office, activity, 0, first)
    assert roster(office, activity)[second] == ("waitlisted", [mark])
    assert statuses(office, third) == ["accepted"]
    [message] = messages(office)
    assert "cannot move up" in message
    give_back(office, activity, 0, third)
    page = browser(office, first).get(f"/activities/{activity['activity_id']}")
    assert "还有 1 个名额" in words(page)
    office.volunteer(second, revision=3, **ELIGIBLE)
    sweep_waitlists(context=office.context)
    assert roster(office, activity)[second] == ("accepted", [])


def test_a_new_requirement_flags_and_notifies_but_drops_nobody(office):
    activity, volunteer_id = office.published(), office.volunteer()
    row = office.sign_up(ids(activity)[0], volunteer_id).json
    office.change(activity, qualifications=["急救证"])
    [message] = messages(office)
    assert "you need the qualification “急救证”" in message
    assert roster(office, activity)[volunteer_id] == ("accepted", ["qualification_missing"])
    staff = organiser(office)
    for path in (f"/organise/{activity['activity_id']}", f"/onsite/{ids(activity)[0]}/roll"):
        assert "缺少所需资格" in words(staff.get(path))
    assert "不再符合报名条件" in staff.get("/activities/parts/office").text
    own_page = browser(office, volunteer_id).get(f"/my/shifts/{row['sign_up_id']}")
    assert "缺少所需资格" in words(own_page)
    office.step(activity, "take-back")
    assert messages(office)[0].endswith("again.")
    assert roster(office, activity)[volunteer_id] == ("accepted", [])


def test_a_shift_postponed_past_a_birthday_is_rechecked(office):
    activity = office.published(maximum_age=59)
    volunteer_id = office.volunteer(birth_date=f"{office.at(days=5):1966-%m-%d}")
    office.sign_up(ids(activity)[0], volunteer_id)
    times = {"start": office.at(days=9).isoformat(), "end": office.at(days=9.1).isoformat()}
    office.change(activity, shifts=[kept(activity["shifts"][0]) | times])
    office.hear()
    assert roster(office, activity)[volunteer_id] == ("accepted", ["too_old"])


def test_the_preview_names_people_in_later_weeks_too(office):
    kitchen = Kitchen(office)
    office.sign_up(kitchen.shifts(2)[0]["shift_id"], office.volunteer(name="赵无证"))
    assert kitchen.send("POST", "effects", qualifications=["健康证"]).json["people"] == 0
    effects = kitchen.send("POST", "effects?series=true", qualifications=["健康证"]).json
    assert (effects["people"], effects["ineligible"]) == (1, 1)
    assert effects["affected"][0]["name"] == "赵无证"
    kitchen.edit_week(1, address="老年大学")
    form = organiser(office).get(f"/organise/{kitchen.ids[0]}/edit").forms["sheet"]
    form["qualifications"], form["address"], form["following"] = "健康证", "新食堂", True
    preview = form.submit("do", index=0)
    assert "赵无证" in words(preview)
    assert "缺少所需资格" in words(preview)
    assert "保持不变：2026-11-30" in preview.forms["sheet"].submit("do", index=0).follow().text


def test_accepting_moving_and_restoring_run_the_same_check(office):
    shifts = [shift_fields(office, places=3), shift_fields(office, 73)]
    activity = office.published(qualifications=["驾驶证"], mode="organiser_chooses", shifts=shifts)
    applicant, accepted = office.volunteer(**ELIGIBLE), office.volunteer(**ELIGIBLE)
    for volunteer_id in (applicant, accepted):
        office.sign_up(ids(activity)[0], volunteer_id)
    decide(office, activity, accepted, "accept")
    for volunteer_id in (applicant, accepted):
        office.volunteer(volunteer_id, revision=2)
    assert problem(decide(office, activity, applicant, "accept")) == "qualification-missing"
    move = decide(office, activity, accepted, "move", {"shift_id": ids(activity, 1)[0]})
    assert problem(move) == "qualification-missing"
    office.volunteer(accepted, status="suspended", revision=3)
    office.volunteer(accepted, revision=4)
    assert roster(office, activity)[accepted] == ("waitlisted", ["qualification_missing"])


def test_a_revocation_outlasts_corrections_and_late_events(office):
    school = Course(office)
    attendance, *_ = [school.attend(lesson) for lesson in range(3)]
    [passed] = school.passes()
    duty = office.published(qualifications=["急救证"])
    office.sign_up(ids(duty)[0], school.her)
    training = {"training_id": passed["data"]["pass_id"], "volunteer_id": school.her}
    training |= {"title": "急救培训", "reason": "核实"}
    office.deliver(hours_rewards.TrainingRevoked, training | {"decision": 1})
    school.correct(attendance, void=True)
    [corrected] = school.passes()
    assert "remains revoked" in build_message(corrected, office.own.zone).texts["en"].body
    assert roster(office, duty)[school.her] == ("accepted", ["qualification_missing"])
    office.deliver(hours_rewards.TrainingReinstated, training | {"decision": 2})
    office.deliver(hours_rewards.TrainingRevoked, training | {"decision": 1})
    assert roster(office, duty)[school.her] == ("accepted", [])


def test_waitlist_promotion_covers_the_whole_course(office):
    activity, learner, waiting = full_course(office)
    give_back(office, activity, 1, learner)
    extra = shift_fields(office, 200, roles=[LEARN | {"places": 3}])
    office.change(activity, shifts=[*map(kept, activity["shifts"]), extra])
    office.hear()
    assert statuses(office, waiting) == ["waitlisted"] * 4
    assert office.sign_up(ids(activity, 1)[0], learner).json["status"] == "accepted"
    office.ask("POST", f"/activities/{activity['activity_id']}/sign-ups/withdraw", by=learner)
    assert statuses(office, waiting) == ["accepted"] * 4


def test_one_free_lesson_is_offered_only_to_the_learners(office):
    activity, learner, _ = full_course(office)
    give_back(office, activity, 1, learner)
    newcomer, path = browser(office, office.volunteer()), f"/activities/{activity['activity_id']}"
    assert "还有 1 个名额" not in words(newcomer.get(path)) + words(newcomer.get("/"))
    assert "还有 1 个名额" in words(browser(office, learner).get(path))


def test_a_late_promotion_says_how_much_of_the_course_is_left(office):
    activity, learner, _ = full_course(office)
    give_back(office, activity, 2, learner)
    office.clock.now = office.at(hours=80)
    sweep_waitlists(context=office.context)
    assert "1 of the 3 lessons. You must attend 2 to pass" in messages(office, "moved_up")[0]


def test_a_course_application_is_not_accepted_for_too_few_lessons_to_pass(office):
    activity, applicant = course(office, 2, mode="organiser_chooses"), office.volunteer()
    office.sign_up(ids(activity)[0], applicant)
    clash = office.published(shifts=[shift_fields(office, 73)])
    office.sign_up(ids(clash)[0], applicant)
    assert problem(decide(office, activity, applicant, "accept")) == "times-overlap"
    give_back(office, clash, 0, applicant)
    decide(office, activity, applicant, "decline", {})
    decide(office, activity, applicant, "accept")
    assert statuses(office, applicant).count("accepted") == 2


def test_closing_an_organisation_cancels_and_reopening_restores(office):
    shifts = [shift_fields(office), shift_fields(office, 200)]
    activity = office.published(organisation_id=TOWN, shifts=shifts)
    draft, called_off = office.draft(organisation_id=TOWN), office.published(organisation_id=TOWN)
    office.step(called_off, "cancel", {"reason": "台风"})
    volunteer_id = office.volunteer()
    for number in range(2):
        office.sign_up(ids(activity, number)[0], volunteer_id)
    administrator = browser(office, office.volunteer(), [("administrator", PATHS[TOWN])])
    preview = "/activities/parts/closure?organisation_id="
    assert activity["activity_id"] in administrator.get(preview + TOWN).text
    assert not administrator.get(preview + COUNTY).text
    for _ in range(2):
        office.organisation(TOWN, status="closed", revision=2)
    assert len(messages(office, "sign_up_cancelled")) == 2
    assert problem(office.sign_up(ids(activity)[0], office.volunteer())) == "not-open"
    assert problem(office.step(draft, "publish")) == "organisation-closed"
    assert problem(office.step(called_off, "take-back")) == "organisation-closed"
    office.clock.now = office.at(hours=100)
    office.organisation(TOWN, revision=3)
    office.organisation(TOWN, status="closed", revision=2)
    office.hear()
    assert statuses(office, volunteer_id) == ["cancelled", "accepted"]
    assert read(office, called_off["activity_id"])["status"] == "cancelled"


def test_a_merger_hands_over_upcoming_activities_and_lets_running_ones_finish(office):
    shifts = [shift_fields(office), shift_fields(office, 200)]
    running = office.published(organisation_id=TOWN, shifts=shifts)
    upcoming = office.published(organisation_id=TOWN, shifts=[shift_fields(office, 300)])
    activities, volunteer_id = (
        [running, upcoming, office.draft(organisation_id=TOWN)],
        office.volunteer(),
    )
    office.sign_up(ids(upcoming)[0], volunteer_id)
    office.clock.now = office.at(hours=100)
    for revision, status, successor in ((2, "closed", COUNTY), (3, "active", None)):
        office.organisation(TOWN, status=status, successor_id=successor, revision=revision)
        office.hear()
        owner = successor or TOWN
        rows = [office.store.activities.require(row["activity_id"]) for row in activities]
        assert [row["organisation_id"] for row in rows] == [TOWN, owner, owner]
        assert [row["status"] for row in rows] == ["published", "published", "draft"]
        sign_up = office.store.database["sign_ups"].find_one({"volunteer_id": volunteer_id})
        assert (sign_up["status"], sign_up["organisation_id"]) == ("accepted", owner)
