"""Simulate the example's past three months of activities, from sign-up to closing."""

from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from functools import partial

from deploy.example import county, programme
from deploy.example.cast import Cast, Plain
from deploy.example.course import teach
from deploy.example.holding import Turns, call, came_to, credited, publish, sign_up, step, times_of
from deploy.example.programme import Event
from deploy.example.timeline import Timeline

_EARLY = 10


def play_season(
    cast: Cast, turns: Turns, on_progress: Callable[[datetime], None]
) -> tuple[Plain, Plain]:
    """Publish and fill the past activities, then run them in chronological order.

    Returns the last shift, and a sign-up for it that has no check-in and needs a back-entry.
    """
    timeline = Timeline()
    saturdays = [cast.at(week.day, week.hour) for week in programme.saturdays(cast.today.date())]
    activity = publish(cast, programme.SATURDAYS, saturdays)
    for shift in activity["shifts"]:
        rows = sign_up(cast, shift, programme.CARERS)
        _plan(cast, timeline, programme.SATURDAYS, shift, rows)
    timeline.at(
        times_of(shift)[1],
        partial(step, cast, activity["activity_id"], "close", programme.SATURDAYS),
    )
    for event in programme.past(cast.today.date()):
        activity = publish(cast, event, [cast.at(event.day, event.hour)])
        [shift] = activity["shifts"]
        extra = ["volunteer"] if event.title in programme.HER_EVENINGS else []
        rows = sign_up(cast, shift, [*turns.take(event), *extra])
        absent = rows.pop(0) if event is programme.PAST[-1] else {}
        _plan(cast, timeline, event, shift, rows)
        if event.title in programme.CLOSED:
            end = times_of(shift)[1]
            timeline.at(end, partial(came_to, cast, activity["activity_id"], event))
            timeline.at(end, partial(step, cast, activity["activity_id"], "close", event))
    teach(cast, timeline, turns)
    timeline.play(cast.clock, on_progress)
    return shift, absent


def _plan(
    cast: Cast, timeline: Timeline, event: Event, shift: Plain, rows: Sequence[Plain]
) -> None:
    """Schedule a shift's roll calls; the last volunteer leaves a little early."""
    organiser, (start, end) = county.IN_CHARGE[event.unit], times_of(shift)
    early = timedelta(minutes=programme.HER_EVENINGS.get(event.title, _EARLY))
    timeline.at(start, partial(call, cast, shift, "in", rows, organiser))
    timeline.at(end - early, partial(call, cast, shift, "out", rows[-1:], organiser))
    timeline.at(end, partial(call, cast, shift, "out", rows[:-1], organiser))
    timeline.at(end, partial(credited, cast, shift, len(rows)))
