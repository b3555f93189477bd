"""Create the example's first aid courses, and a shift that requires their qualification.

The example is the fictional sample data that a trial installation starts with.
"""

from datetime import datetime, timedelta
from functools import partial

from deploy.demo.waiting import wait_for
from deploy.example import county, programme
from deploy.example.activity_steps import (
    Rota,
    publish,
    roll_call,
    sign_up,
    times_of,
    transition_activity,
)
from deploy.example.api_client import ExampleClient
from deploy.example.timeline import Timeline
from shared.ids import id_from
from shared.json_types import JsonDict

_LESSONS = 3


def schedule_past_course(cast: ExampleClient, timeline: Timeline, turns: Rota) -> None:
    """Schedule the completed course. One learner misses a lesson; another misses two and fails."""
    event = programme.COURSE
    activity = publish(cast, event, _weekly(cast, event.day, event.hour))
    rows = sign_up(cast, activity["shifts"][0], ["volunteer", *turns.take(event)])
    learners = [row["volunteer_id"] for row in rows]
    for lesson, shift in enumerate(activity["shifts"]):
        present = learners[: len(learners) - lesson]
        _schedule_lesson(cast, timeline, shift, present)
    last = times_of(activity["shifts"][-1])[1]
    timeline.at(last, partial(transition_activity, cast, activity["activity_id"], "close", event))


def _weekly(cast: ExampleClient, day: int, hour: float) -> list[datetime]:
    return [cast.at(day + 7 * week, hour) for week in range(_LESSONS)]


def _schedule_lesson(
    cast: ExampleClient, timeline: Timeline, shift: JsonDict, learners: list[str]
) -> None:
    organiser, (start, end) = county.IN_CHARGE[programme.COURSE.unit], times_of(shift)
    rows = [{"sign_up_id": id_from(shift["shift_id"], learner)} for learner in learners]
    timeline.at(start, partial(roll_call, cast, shift, "in", rows, organiser))
    timeline.at(end - timedelta(minutes=1), partial(roll_call, cast, shift, "out", rows, organiser))


def publish_next_course(cast: ExampleClient, turns: Rota) -> None:
    """Publish the next course, and a shift open only to those who passed the first."""
    event = programme.NEXT_COURSE
    activity = publish(cast, event, _weekly(cast, event.day, event.hour))
    sign_up(cast, activity["shifts"][0], turns.take(event))
    passed = {"earned": {"$elemMatch": {"activity_id": {"$exists": True}, "void": False}}}
    people = cast.databases.activities["people"]
    wait_for(lambda: people.count_documents(passed) > 0, "the course qualifications")
    duty = programme.DUTY
    activity = publish(cast, duty, [cast.at(duty.day, duty.hour)])
    sign_up(cast, activity["shifts"][0], ["volunteer"])
