"""Build courses, and take a learner through the lessons."""

from typing import Any

from services.activities.closing.operations.closing import end_activities
from shared.contracts.envelope import Event
from shared.ids import id_from
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, shift_fields
from tests.integration.activities.scenario import Site

LEARN = {"name": "学员", "places": 2, "gives": "training"}
AID = {"qualification": "急救证", "share": 60, "months": 24}


def course(office: Office, lessons: int = 3, **more: Any) -> dict[str, Any]:
    """So many lessons, a day each, from the day after tomorrow on."""
    days = [shift_fields(office, 49 + 24 * day, roles=[LEARN]) for day in range(lessons)]
    return office.published(title="急救培训", shifts=days, course=AID, **more)


def give_back(office: Office, made: dict[str, Any], lesson: int, her: str) -> None:
    path = f"/sign-ups/{id_from(ids(made, lesson)[0], her)}/withdraw"
    assert office.ask("POST", path, by=her).status_code == 200


def told_of_lessons(events: list[Event]) -> list[tuple[str, str, int | None]]:
    """Who is told what, and of how many lessons."""
    told = [(event["type"].split(".")[1], event["data"]) for event in events]
    return sorted(
        (kind, data["volunteer_id"], data.get("lessons"))
        for kind, data in told
        if kind.startswith("sign_up")
    )


class Course:
    """Three lessons, of which 60 % are asked for, and one learner."""

    def __init__(self, office: Office) -> None:
        self.office, self.made, self.her = office, course(office), office.volunteer()
        self.key = self.made["activity_id"]
        assert office.sign_up(ids(self.made)[0], self.her).status_code == 201
        office.publish_events()

    def attend(self, lesson: int, minutes: int = 120) -> str:
        """She comes in time and stays so long; the attendance's id."""
        row = id_from(ids(self.made, lesson)[0], self.her)
        self.office.clock.now = self.office.row(row)["start"]
        for action in ("in", "out"):
            call = {"rows": [{"action": action, "sign_up_id": row}]}
            road = f"/shifts/{ids(self.made, lesson)[0]}/roll-call"
            answer = self.office.ask("POST", road, call, by=Site.chief(self))  # type: ignore[arg-type]
            assert answer.json["rows"][0]["outcome"] == "done", answer.json
            if action == "in":
                self.office.clock.now = self.office.at(minutes=minutes)
        return str(self.office.row(row)["intervals"][-1]["attendance_id"])

    def correct(self, attendance: str, **body: Any) -> None:
        road = f"/attendances/{attendance}/correct"
        by = Site.chief(self)  # type: ignore[arg-type]
        answer = self.office.ask("POST", road, {"reason": "核对名单", **body}, by=by)
        assert answer.status_code == 200, answer.json

    def passes(self) -> list[Event]:
        """What is told of her pass once all events have gone round."""
        end_activities(context=self.office.context)
        told = self.office.publish_events()
        for _ in range(2):
            self.office.hand_over(told)
            told += self.office.publish_events()
        return [event for event in told if event["type"] == "activities.course_passed"]
