"""Build courses, and take a learner through the lessons."""

from typing import Any

from services.activities.core.closing.operations.closing import end_activities
from shared.contracts.envelope import Event
from shared.ids import id_from
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario

LEARNER_ROLE = {"name": "学员", "places": 2, "gives": "training"}
FIRST_AID_TERMS = {"qualification": "急救证", "share": 60, "months": 24}


def publish_course(
    service: ActivitiesService, lessons: int = 3, **overrides: Any
) -> dict[str, Any]:
    """Publish a course with one lesson a day, starting in two days."""
    days = [shift_fields(service, 49 + 24 * day, roles=[LEARNER_ROLE]) for day in range(lessons)]
    return service.publish_activity(
        title="急救培训", shifts=days, course=FIRST_AID_TERMS, **overrides
    )


def withdraw_from_shift(
    service: ActivitiesService, course: dict[str, Any], lesson: int, volunteer_id: str
) -> None:
    path = f"/sign-ups/{id_from(shift_id_of(course, lesson), volunteer_id)}/withdraw"
    assert service.request("POST", path, by=volunteer_id).status_code == 200


def lesson_notices(events: list[Event]) -> list[tuple[str, str, int | None]]:
    """Return (event name, volunteer id, lesson count) for each sign-up event."""
    named = [(event["type"].split(".")[1], event["data"]) for event in events]
    return sorted(
        (kind, data["volunteer_id"], data.get("lessons"))
        for kind, data in named
        if kind.startswith("sign_up")
    )


class CourseRun:
    """A course of three lessons with a pass mark of 60%, and one learner."""

    def __init__(self, service: ActivitiesService) -> None:
        self.service, self.activity, self.volunteer_id = (
            service,
            publish_course(service),
            service.put_volunteer(),
        )
        self.activity_id = self.activity["activity_id"]
        assert service.sign_up(shift_id_of(self.activity), self.volunteer_id).status_code == 201
        service.publish_events()

    def attend(self, lesson: int, minutes: int = 120) -> str:
        """Check the learner in on time and out after ``minutes``; return the attendance id."""
        row = id_from(shift_id_of(self.activity, lesson), self.volunteer_id)
        self.service.clock.now = self.service.get_sign_up(row)["start"]
        for action in ("in", "out"):
            call = {"rows": [{"action": action, "sign_up_id": row}]}
            path = f"/shifts/{shift_id_of(self.activity, lesson)}/roll-call"
            response = self.service.request(
                "POST", path, call, by=ShiftScenario.organiser_headers(self)
            )  # type: ignore[arg-type]
            assert response.json["rows"][0]["outcome"] == "done", response.json
            if action == "in":
                self.service.clock.now = self.service.from_now(minutes=minutes)
        return str(self.service.get_sign_up(row)["intervals"][-1]["attendance_id"])

    def correct(self, attendance: str, **body: Any) -> None:
        path = f"/attendances/{attendance}/correct"
        by = ShiftScenario.organiser_headers(self)  # type: ignore[arg-type]
        response = self.service.request("POST", path, {"reason": "核对名单", **body}, by=by)
        assert response.status_code == 200, response.json

    def passes(self) -> list[Event]:
        """Run the job and the consumers, and return the ``course_passed`` events."""
        end_activities(context=self.service.context)
        events = self.service.publish_events()
        for _ in range(2):
            self.service.consume(events)
            events += self.service.publish_events()
        return [event for event in events if event["type"] == "activities.course_passed"]
