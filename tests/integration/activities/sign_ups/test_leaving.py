"""A place that a volunteer gave up does not come back."""

import pytest

from shared.ids import id_from
from tests.integration.activities.courses.added_lessons_helpers import add_lessons
from tests.integration.activities.courses.builders import publish_course
from tests.integration.activities.publishing.series_builders import get_activity, repeat
from tests.integration.activities.samples import ORGANISER, problem_type, shift_id_of
from tests.integration.activities.sign_ups.shift_story import ShiftStory


def cancel(service, activity):
    assert service.post_action(activity, "cancel", {"reason": "台风"}).status_code == 200
    service.publish_and_consume()


def reinstate(service, activity):
    assert service.post_action(activity, "take-back").status_code == 200
    service.publish_and_consume()


def test_volunteer_who_left_a_series_gets_back_no_cancelled_or_declined_date(service):
    first, person = service.publish_activity(), service.put_volunteer()
    weeks = repeat(service, first["activity_id"], 2)
    cancelled, declined = (get_activity(service, week["activity_id"]) for week in weeks)
    path = f"/shifts/{shift_id_of(first)}/series"
    service.request("POST", f"{path}/sign-ups", {}, by=person)
    removed = f"/sign-ups/{id_from(shift_id_of(declined), person)}"
    service.request("POST", f"{removed}/decline", {}, by=ORGANISER)
    cancel(service, cancelled)
    assert service.request("POST", f"{path}/withdraw", {}, by=person).status_code == 200
    reinstate(service, cancelled)
    refusal = service.request("POST", f"{removed}/accept", by=ORGANISER)
    assert problem_type(refusal) == "not-an-application"
    assert "accepted" not in {row["status"] for row in service.sign_ups()}


@pytest.mark.parametrize("cause", ["suspension", "cancellation"])
def test_volunteer_who_left_and_returned_gets_back_no_earlier_place(service, cause):
    story, person = ShiftStory(service), service.put_volunteer()
    story.join(person)
    if cause == "suspension":
        story.change(person, status="suspended")
    else:
        cancel(service, story.activity)
    story.change(person, status="left")
    story.change(person)
    if cause == "cancellation":
        reinstate(service, story.activity)
    assert story.statuses(person) != ["accepted"]


def test_learner_who_left_too_late_for_one_lesson_is_not_enrolled_in_an_added_one(service):
    course, learner = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), learner)
    service.clock.advance(hours=48.9)
    service.request("POST", f"/activities/{course['activity_id']}/sign-ups/withdraw", by=learner)
    add_lessons(service, course, 200)
    service.publish_and_consume()
    statuses = sorted(row["status"] for row in service.sign_ups())
    assert statuses == ["accepted", "withdrawn", "withdrawn"]
