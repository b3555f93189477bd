"""A learner passes by attending enough lessons; corrections update the result.

``course_run`` is a first aid course with one learner and three two-hour lessons, two of which are
needed to pass and earn the qualification 急救证. ``attend(n)`` checks the learner in and out of
lesson n, and ``passes()`` runs the job that ends activities and returns the new ``course_passed``
events. A revoked pass is published with ``void`` set. An attested qualification is one in the
volunteer's own record, not earned in a course here.
"""

from datetime import date

import pytest

from services.activities.core.courses.operations.results import remind_of_expiry
from services.activities.core.programme.domain.courses import DEFAULT_TERMS
from services.activities.core.sign_ups.domain.enrolment import required_lesson_count
from services.notifications.messages.domain.builders import build_message
from shared.time.dates import add_months
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.courses.builders import FIRST_AID_TERMS, CourseRun, publish_course
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow


@pytest.fixture
def course_run(service: ActivitiesService) -> CourseRun:
    return CourseRun(service)


def test_two_of_three_lessons_earn_the_qualification(course_run: CourseRun) -> None:
    service = course_run.service
    needs = service.publish_activity(qualifications=["急救证"], shifts=[shift_fields(service, 400)])
    assert (
        problem_type(service.sign_up(shift_id_of(needs), course_run.volunteer_id))
        == "qualification-missing"
    )
    course_run.attend(0)
    course_run.attend(1, minutes=70)
    assert course_run.passes() == [], "the course has not ended"
    service.clock.now = service.from_now(hours=30)
    [event] = course_run.passes()
    data = event["data"]
    assert (data["attended"], data["lessons"], data["minutes"]) == (2, 3, 190)
    assert (data["qualification"], data["void"]) == ("急救证", False)
    assert data["until"] == add_months(date.fromisoformat(data["date"]), 24).isoformat()
    assert course_run.passes() == [], "the pass is published once"
    assert service.sign_up(shift_id_of(needs), course_run.volunteer_id).status_code == 201
    message = build_message(event, service.activity_settings.zone)
    assert message.texts["zh"].body.startswith("您已修完「急救培训」，3小时10分")
    assert "the qualification “急救证” until" in message.texts["en"].body


def test_corrections_revoke_and_restore_a_pass(course_run: CourseRun) -> None:
    course_run.attend(0)
    second = course_run.attend(1)
    course_run.service.clock.now = course_run.service.from_now(hours=30)
    assert len(course_run.passes()) == 1
    course_run.correct(second, void=True)
    [gone] = course_run.passes()
    assert (gone["data"]["void"], gone["data"]["revision"]) == (True, 2)
    row = course_run.service.store.attendance.get_by_attendance_id(second)
    left = row["end"] if row else None
    course_run.correct(second, check_out_at=left.isoformat() if left else None)
    [again] = course_run.passes()
    assert (again["data"]["void"], again["data"]["revision"]) == (False, 3)
    bodies = [
        build_message(event, course_run.service.activity_settings.zone).texts["zh"].title
        for event in (gone, again)
    ]
    assert bodies == ["培训未结业：急救培训", "培训记录已更正：急救培训"]


def test_less_than_half_a_lesson_does_not_count(course_run: CourseRun) -> None:
    course_run.attend(0)
    course_run.attend(1, minutes=50)
    course_run.service.clock.now = course_run.service.from_now(hours=30)
    assert course_run.passes() == []


def test_expiry_reminder_is_sent_once_and_names_the_next_course(course_run: CourseRun) -> None:
    service = course_run.service
    course_run.attend(0)
    course_run.attend(1)
    service.clock.now = service.from_now(hours=30)
    [event] = course_run.passes()
    remind_of_expiry(context=service.context)
    assert service.publish_events() == []
    service.clock.now = service.from_now(days=365 * 2 - 20)
    following = publish_course(service)
    service.publish_events()
    for _ in range(2):
        remind_of_expiry(context=service.context)
    [due] = service.publish_events()
    assert (due["data"]["until"], due["data"]["next_course"]) == (
        event["data"]["until"],
        following["title"],
    )
    assert (
        "下一期「急救培训」" in build_message(due, service.activity_settings.zone).texts["zh"].body
    )


def test_pass_without_a_qualification_never_expires(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This holds even if the terms set months, or an older pass has an expiry date."""
    monkeypatch.setitem(FIRST_AID_TERMS, "months", 1)
    aid = CourseRun(service)
    monkeypatch.setitem(FIRST_AID_TERMS, "qualification", None)
    talk = CourseRun(service)
    for course_run in (aid, talk):
        for lesson in (0, 1):
            course_run.attend(lesson)
    service.clock.now = service.from_now(hours=30)
    ends = {event["data"]["qualification"]: event["data"]["until"] for event in talk.passes()}
    assert (ends[None], bool(ends["急救证"])) == (None, True)
    older = {"_id": talk.volunteer_id, "earned.activity_id": talk.activity_id}
    service.store.people.rows.update_one(older, {"$set": {"earned.$.until": ends["急救证"]}})
    assert "参加下一期" not in main_text(browser_for(service, talk.volunteer_id).get("/my/courses"))
    remind_of_expiry(context=service.context)
    events = service.publish_events()
    assert [event["data"]["volunteer_id"] for event in events] == [aid.volunteer_id]


def test_result_waits_until_cancelling_the_last_lesson_cannot_be_undone(
    course_run: CourseRun,
) -> None:
    """The course does not end while the lesson can still be restored or replaced."""
    service = course_run.service
    for lesson in (0, 1):
        course_run.attend(lesson)
    path, off = (
        f"/shifts/{shift_id_of(course_run.activity, 2)}/cancel",
        {"reason": "停电"},
    )
    for _ in range(2):
        assert service.request("POST", path, off, by=service.organiser_headers()).status_code == 200
        assert course_run.passes() == []
        back = service.post_action(course_run.activity, "take-back")
        assert back.status_code == 200, back.json
    service.request("POST", path, off, by=service.organiser_headers())
    service.clock.now = service.from_now(hours=2)
    [event] = course_run.passes()
    assert event["data"]["lessons"] == 2


def test_attested_qualification_gets_no_expiry_reminder(course_run: CourseRun) -> None:
    service = course_run.service
    for lesson in (0, 1):
        course_run.attend(lesson)
    service.clock.now = service.from_now(hours=30)
    assert len(course_run.passes()) == 1
    service.put_volunteer(course_run.volunteer_id, qualifications=["急救证"], revision=2)
    service.clock.now = service.from_now(days=365 * 2 - 20)
    remind_of_expiry(context=service.context)
    assert service.publish_events() == []


@pytest.mark.parametrize(
    ("lessons", "least"), [(1, 1), (3, 3), (4, 4), (5, 4), (7, 6), (10, 8), (33, 27)]
)
def test_required_lessons_round_the_share_up(lessons: int, least: int) -> None:
    """For example, 80% of three lessons is all three."""
    assert required_lesson_count(DEFAULT_TERMS, lessons) == least


def test_adding_months_stops_at_the_end_of_a_shorter_month() -> None:
    assert add_months(date(2026, 1, 31), 1) == date(2026, 2, 28)
    assert add_months(date(2026, 12, 15), 24) == date(2028, 12, 15)
