"""Ending a duty's day or a course's lesson early."""

from datetime import datetime
from typing import Any

from services.activities.staffing.duties.operations.days import keep_duties
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.courses.builders import CourseRun
from tests.integration.activities.duties.office import DECEMBER, DutyOffice
from tests.integration.activities.harness import ActivitiesService


def end(service: ActivitiesService, activity_id: str, step: str = "") -> Any:
    path = f"/activities/{activity_id}/end{step}"
    return service.request("POST", path, {}, by=service.organiser_headers())


def end_duty_day(service: ActivitiesService) -> tuple[DutyOffice, str]:
    """End 2 December's duty at 10:12, with one person on site."""
    office, mei = DutyOffice(service), service.put_volunteer()
    office.assign(2, mei, "weekly")
    office.act("confirm", {})
    shift = office.shifts()[2]
    service.clock.now = datetime.fromisoformat(shift["start"])
    path, rows = f"/shifts/{shift['shift_id']}/roll-call", [{"action": "in", "volunteer_id": mei}]
    service.request("POST", path, {"rows": rows}, by=service.organiser_headers())
    service.clock.advance(minutes=72)
    assert end(service, shift["activity_id"]).json["status"] == "closed"
    service.consume(service.publish_events())
    keep_duties(context=service.context)
    assert office.days_of(mei, "confirmed") == [2, 9, 16, 23, 30]
    return office, shift["activity_id"]


def test_ended_duty_day_is_held_and_keeps_its_hours_on_the_sheet(
    service: ActivitiesService,
) -> None:
    office, day_id = end_duty_day(service)
    assert service.store.activities.get(day_id)["staffed_shift_ids"]
    sheet = organiser_browser(service).get(f"/office{office.path}/sheet?month={DECEMBER}")
    assert "10:12" not in main_text(sheet)


def test_undo_returns_a_duty_day_to_the_activity_lists(service: ActivitiesService) -> None:
    _, day_id = end_duty_day(service)
    assert end(service, day_id, "/undo").json["status"] == "published"
    assert service.store.activities.rows.distinct("_id", {"is_folded": False}) == [day_id]


def test_shortened_lessons_count_once_the_course_cannot_resume(service: ActivitiesService) -> None:
    course = CourseRun(service)
    for lesson in (0, 2):
        course.attend(lesson, minutes=30)
        assert end(service, course.activity_id).json["status"] == "published"
        assert course.passes() == []
    assert end(service, course.activity_id).status_code == 409, "two undos would resume the lesson"
    organiser_browser(service).get(f"/organise/{course.activity_id}/close", status=200)
    service.clock.advance(minutes=90)
    [passed] = course.passes()
    assert (passed["data"]["attended"], passed["data"]["minutes"]) == (2, 60)
    assert end(service, course.activity_id).json["status"] == "closed"
