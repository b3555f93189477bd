"""A learner passes by attending enough lessons; corrections update the result."""

from datetime import date

import pytest

from services.activities.courses.operations.results import remind_of_expiry
from services.activities.programme.domain.courses import DEFAULT_TERMS
from services.activities.sign_ups.domain.enrolment import required_lesson_count
from services.notifications.messages.domain.builders import build_message
from shared.time.dates import add_months
from tests.integration.activities.browsers import browser, words
from tests.integration.activities.courses.builders import AID, Course, course
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, problem, shift_fields


@pytest.fixture
def school(office: Office) -> Course:
    return Course(office)


def test_two_of_three_lessons_earn_the_qualification(school: Course) -> None:
    office = school.office
    needs = office.published(qualifications=["急救证"], shifts=[shift_fields(office, 400)])
    assert problem(office.sign_up(ids(needs)[0], school.her)) == "qualification-missing"
    school.attend(0)
    school.attend(1, minutes=70)
    assert school.passes() == [], "it is not over"
    office.clock.now = office.at(hours=30)
    [told] = school.passes()
    data = told["data"]
    assert (data["attended"], data["lessons"], data["minutes"]) == (2, 3, 190)
    assert (data["qualification"], data["void"]) == ("急救证", False)
    assert data["until"] == add_months(date.fromisoformat(data["date"]), 24).isoformat()
    assert school.passes() == [], "once"
    assert office.sign_up(ids(needs)[0], school.her).status_code == 201
    message = build_message(told, office.own.zone)
    assert message.texts["zh"].body.startswith("您已通过「急救培训」，3小时10分")
    assert "the qualification “急救证” until" in message.texts["en"].body


def test_corrections_revoke_and_restore_a_pass(school: Course) -> None:
    school.attend(0)
    second = school.attend(1)
    school.office.clock.now = school.office.at(hours=30)
    assert len(school.passes()) == 1
    school.correct(second, void=True)
    [gone] = school.passes()
    assert (gone["data"]["void"], gone["data"]["revision"]) == (True, 2)
    row = school.office.store.attendance.get_by_attendance_id(second)
    left = row["end"] if row else None
    school.correct(second, check_out_at=left.isoformat() if left else None)
    [again] = school.passes()
    assert (again["data"]["void"], again["data"]["revision"]) == (False, 3)
    bodies = [build_message(one, school.office.own.zone).texts["zh"].title for one in (gone, again)]
    assert bodies == ["培训未通过：急救培训", "培训记录已更正：急救培训"]


def test_less_than_half_a_lesson_does_not_count(school: Course) -> None:
    school.attend(0)
    school.attend(1, minutes=50)
    school.office.clock.now = school.office.at(hours=30)
    assert school.passes() == []


def test_expiry_reminder_is_sent_once_and_names_the_next_course(school: Course) -> None:
    office = school.office
    school.attend(0)
    school.attend(1)
    office.clock.now = office.at(hours=30)
    [told] = school.passes()
    remind_of_expiry(context=office.context)
    assert office.publish_events() == []
    office.clock.now = office.at(days=365 * 2 - 20)
    following = course(office)
    office.publish_events()
    for _ in range(2):
        remind_of_expiry(context=office.context)
    [due] = office.publish_events()
    assert (due["data"]["until"], due["data"]["next_course"]) == (
        told["data"]["until"],
        following["title"],
    )
    assert "下一期「急救培训」" in build_message(due, office.own.zone).texts["zh"].body


def test_pass_without_a_qualification_never_expires(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The months are filled in all the same, and older passes have an end."""
    monkeypatch.setitem(AID, "months", 1)
    aid = Course(office)
    monkeypatch.setitem(AID, "qualification", None)
    talk = Course(office)
    for school in (aid, talk):
        for lesson in (0, 1):
            school.attend(lesson)
    office.clock.now = office.at(hours=30)
    ends = {one["data"]["qualification"]: one["data"]["until"] for one in talk.passes()}
    assert (ends[None], bool(ends["急救证"])) == (None, True)
    older = {"_id": talk.her, "earned.activity_id": talk.key}
    office.store.people.rows.update_one(older, {"$set": {"earned.$.until": ends["急救证"]}})
    assert "参加下一期" not in words(browser(office, talk.her).get("/my/courses"))
    remind_of_expiry(context=office.context)
    told = office.publish_events()
    assert [one["data"]["volunteer_id"] for one in told] == [aid.her]


def test_result_waits_until_cancelling_the_last_lesson_cannot_be_undone(school: Course) -> None:
    """Nobody passes, and nothing ends, until it can no longer be taken back or replaced."""
    office = school.office
    for lesson in (0, 1):
        school.attend(lesson)
    path, off = f"/shifts/{ids(school.made, 2)[0]}/cancel", {"reason": "停电"}
    for _ in range(2):
        assert office.ask("POST", path, off, by=office.organiser()).status_code == 200
        assert school.passes() == []
        back = office.step(school.made, "take-back")
        assert back.status_code == 200, back.json
    office.ask("POST", path, off, by=office.organiser())
    office.clock.now = office.at(hours=2)
    [told] = school.passes()
    assert told["data"]["lessons"] == 2


def test_attested_qualification_gets_no_expiry_reminder(school: Course) -> None:
    office = school.office
    for lesson in (0, 1):
        school.attend(lesson)
    office.clock.now = office.at(hours=30)
    assert len(school.passes()) == 1
    office.volunteer(school.her, qualifications=["急救证"], revision=2)
    office.clock.now = office.at(days=365 * 2 - 20)
    remind_of_expiry(context=office.context)
    assert office.publish_events() == []


@pytest.mark.parametrize(
    ("lessons", "least"), [(1, 1), (3, 3), (4, 4), (5, 4), (7, 6), (10, 8), (33, 27)]
)
def test_required_lessons_round_the_share_up(lessons: int, least: int) -> None:
    """She reads the number: of three, 80 % are all three."""
    assert required_lesson_count(DEFAULT_TERMS, lessons) == least


def test_adding_months_stops_at_the_end_of_a_shorter_month() -> None:
    assert add_months(date(2026, 1, 31), 1) == date(2026, 2, 28)
    assert add_months(date(2026, 12, 15), 24) == date(2028, 12, 15)
