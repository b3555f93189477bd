"""Simulate the example's past three months of activities, from sign-up to closing.

The example is the fictional sample data that a trial installation starts with.
"""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial

from deploy.example import county, programme
from deploy.example.activity_steps import (
    Rota,
    publish,
    record_results,
    roll_call,
    sign_up,
    times_of,
    transition_activity,
    wait_for_credits,
)
from deploy.example.api_client import ExampleClient
from deploy.example.course import schedule_past_course
from deploy.example.programme import ExampleActivity
from deploy.example.timeline import Timeline
from shared.json_types import JsonDict

_EARLY_MINUTES = 10


def simulate_history(
    cast: ExampleClient, turns: Rota, on_progress: Callable[[datetime], None]
) -> tuple[JsonDict, JsonDict]:
    """Publish and fill the past activities, then run them in chronological order.

    Returns the last shift, and a sign-up for it that has no check-in and needs a back-entry.
    """
    timeline = Timeline()
    saturdays = [cast.at(week.day, week.hour) for week in programme.saturdays(cast.today.date())]
    activity = publish(cast, programme.SATURDAYS, saturdays)
    for shift in activity["shifts"]:
        rows = sign_up(cast, shift, programme.CARERS)
        _schedule_shift(cast, timeline, programme.SATURDAYS, shift, rows)
    timeline.at(
        times_of(shift)[1],
        partial(transition_activity, cast, activity["activity_id"], "close", programme.SATURDAYS),
    )
    for event in programme.past(cast.today.date()):
        activity = publish(cast, event, [cast.at(event.day, event.hour)])
        [shift] = activity["shifts"]
        extra = ["volunteer"] if event.title in programme.VOLUNTEER_EVENINGS else []
        rows = sign_up(cast, shift, [*turns.take(event), *extra])
        absent = rows.pop(0) if event is programme.PAST[-1] else {}
        _schedule_shift(cast, timeline, event, shift, rows)
        if event.title in programme.CLOSED:
            end = times_of(shift)[1]
            timeline.at(end, partial(record_results, cast, activity["activity_id"], event))
            timeline.at(
                end, partial(transition_activity, cast, activity["activity_id"], "close", event)
            )
    schedule_past_course(cast, timeline, turns)
    timeline.play(cast.clock, on_progress)
    return shift, absent


def _schedule_shift(
    cast: ExampleClient,
    timeline: Timeline,
    event: ExampleActivity,
    shift: JsonDict,
    rows: Sequence[JsonDict],
) -> None:
    """Schedule a shift's roll calls; the last volunteer leaves a little early."""
    organiser, (start, end) = county.IN_CHARGE[event.unit], times_of(shift)
    early = timedelta(minutes=programme.VOLUNTEER_EVENINGS.get(event.title, _EARLY_MINUTES))
    timeline.at(start, partial(roll_call, cast, shift, "in", rows, organiser))
    timeline.at(end - early, partial(roll_call, cast, shift, "out", rows[-1:], organiser))
    timeline.at(end, partial(roll_call, cast, shift, "out", rows[:-1], organiser))
    timeline.at(end, partial(wait_for_credits, cast, shift, len(rows)))
