"""Adding a lesson to a course that already has learners.

A course is an activity whose shifts are lessons. ``publish_course`` creates three daily lessons
with two places, the first in 49 hours; ``shift_id_of(course, n)`` is lesson n's shift id.
``lesson_notices`` returns (event name, volunteer id, number of lessons covered or None) for each
message. A volunteer's ``busy`` list holds the times for which she has a place.
"""

import pytest

from shared.ids import id_from
from tests.integration.activities.courses.added_lessons_helpers import add_lessons
from tests.integration.activities.courses.builders import (
    lesson_notices,
    publish_course,
    withdraw_from_shift,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow


def statuses(service: ActivitiesService, volunteer_id: str) -> list[str]:
    rows = sorted(service.sign_ups(), key=lambda row: row["start"])
    return [row["status"] for row in rows if row["volunteer_id"] == volunteer_id]


def test_learners_join_the_added_lessons_and_are_notified_once(service: ActivitiesService) -> None:
    course = publish_course(service)
    first, other, waits = service.put_volunteers(3)
    for volunteer_id in (first, other, waits):
        service.sign_up(shift_id_of(course), volunteer_id)
    service.publish_events()
    assert add_lessons(service, course, 200, 224)["notified"] == 3
    events = service.publish_and_consume()
    assert lesson_notices(events) == [
        *(("sign_up_accepted", volunteer_id, 2) for volunteer_id in sorted((first, other))),
        ("sign_up_waitlisted", waits, 2),
    ]
    assert statuses(service, first) == ["accepted"] * 5
    assert statuses(service, waits) == ["waitlisted"] * 5
    assert len(service.store.people.require(first)["busy"]) == 5
    service.consume(events)
    assert lesson_notices(service.publish_events()) == [], "redelivery notifies nobody"


@pytest.mark.parametrize("over", [False, True])
def test_learners_join_a_lesson_that_replaces_the_last_one(
    service: ActivitiesService, over: bool
) -> None:
    """This also holds when the other lessons are over."""
    course, volunteer_id = publish_course(service, lessons=2), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    if over:
        service.clock.now = service.from_now(hours=60)
    add_lessons(service, course, 200)
    service.request(
        "POST",
        f"/shifts/{shift_id_of(course, 1)}/cancel",
        {"reason": "停电"},
        by=service.organiser_headers(),
    )
    service.publish_and_consume()
    assert statuses(service, volunteer_id) == ["accepted", "cancelled", "accepted"]


def test_withdrawn_learners_and_walk_ins_are_not_added(service: ActivitiesService) -> None:
    course = publish_course(service)
    left, excused = service.put_volunteers(2)
    for volunteer_id in (left, excused):
        service.sign_up(shift_id_of(course), volunteer_id)
    path = f"/activities/{course['activity_id']}/sign-ups/withdraw"
    assert service.request("POST", path, by=left).status_code == 200
    withdraw_from_shift(service, course, 2, excused)
    passing = service.put_volunteer(name="路过的")
    service.clock.now = service.from_now(hours=49)
    drops_in = {"rows": [{"action": "in", "volunteer_id": passing, "walk_in": True}]}
    url = f"/shifts/{shift_id_of(course)}/roll-call"
    assert service.request("POST", url, drops_in, by=service.organiser_headers()).status_code == 200
    add_lessons(service, course, 200)
    service.publish_and_consume()
    assert statuses(service, left) == ["withdrawn"] * 3
    assert statuses(service, excused) == ["accepted", "accepted", "withdrawn", "accepted"]
    assert statuses(service, passing) == ["accepted"]


def test_suspended_learner_joins_the_added_lesson_on_return(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    service.put_volunteer(volunteer_id, status="suspended", change="suspended", revision=2)
    add_lessons(service, course, 200)
    service.publish_and_consume()
    assert len(statuses(service, volunteer_id)) == 3
    service.put_volunteer(volunteer_id, status="active", change="returned", revision=3)
    assert statuses(service, volunteer_id) == ["accepted"] * 4


def test_clashing_added_lesson_keeps_both_sign_ups(service: ActivitiesService) -> None:
    """The learner chooses between the two, as after a rescheduling."""
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    clash = service.publish_activity(title="重阳节敬老", shifts=[shift_fields(service, 200)])
    assert service.sign_up(shift_id_of(clash), volunteer_id).status_code == 201
    service.publish_events()
    course = add_lessons(service, course, 200)
    [event] = [
        event["data"] for event in service.publish_and_consume() if "sign_up" in event["type"]
    ]
    assert (event["overlaps"], event["done_by"]) == ("重阳节敬老", "organiser")
    assert len(service.store.people.require(volunteer_id)["busy"]) == 5
    assert (
        service.get_sign_up(id_from(shift_id_of(course, 3), volunteer_id))["status"] == "accepted"
    )


def test_undoing_an_added_lesson_cancels_its_sign_ups(service: ActivitiesService) -> None:
    """Learners who already joined the lesson are notified."""
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    course = add_lessons(service, course, 200)
    service.publish_and_consume()
    back = service.post_action(course, "take-back")
    assert back.status_code == 200, back.json
    assert lesson_notices(service.publish_and_consume()) == [
        ("sign_up_cancelled", volunteer_id, None)
    ]
    assert statuses(service, volunteer_id) == ["accepted"] * 3 + ["cancelled"]
    assert back.json["ends_at"] < course["ends_at"]
