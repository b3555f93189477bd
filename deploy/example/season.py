"""The three months that are over: every activity from its sign-ups to its close."""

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


def play_season(cast: Cast, turns: Turns, tell: Callable[[datetime], None]) -> tuple[Plain, Plain]:
    """Publish and fill all of it, then hold it day by day.

    Returns the last shift, and the sign-up of somebody who was there and could not check in.
    """
    line = Timeline()
    saturdays = [cast.at(week.day, week.hour) for week in programme.saturdays(cast.today.date())]
    made = publish(cast, programme.SATURDAYS, saturdays)
    for shift in made["shifts"]:
        rows = sign_up(cast, shift, programme.CARERS)
        _plan(cast, line, programme.SATURDAYS, shift, rows)
    line.at(
        times_of(shift)[1], partial(step, cast, made["activity_id"], "close", programme.SATURDAYS)
    )
    for event in programme.past(cast.today.date()):
        made = publish(cast, event, [cast.at(event.day, event.hour)])
        [shift] = made["shifts"]
        hers = ["volunteer"] if event.title in programme.HER_EVENINGS else []
        rows = sign_up(cast, shift, [*turns.take(event), *hers])
        absent = rows.pop(0) if event is programme.PAST[-1] else {}
        _plan(cast, line, event, shift, rows)
        if event.title in programme.CLOSED:
            end = times_of(shift)[1]
            line.at(end, partial(came_to, cast, made["activity_id"], event))
            line.at(end, partial(step, cast, made["activity_id"], "close", event))
    teach(cast, line, turns)
    line.play(cast.clock, tell)
    return shift, absent


def _plan(cast: Cast, line: Timeline, event: Event, shift: Plain, rows: Sequence[Plain]) -> None:
    """They come, and go at the end, the last of them a little earlier."""
    boss, (start, end) = county.IN_CHARGE[event.unit], times_of(shift)
    early = timedelta(minutes=programme.HER_EVENINGS.get(event.title, _EARLY))
    line.at(start, partial(call, cast, shift, "in", rows, boss))
    line.at(end - early, partial(call, cast, shift, "out", rows[-1:], boss))
    line.at(end, partial(call, cast, shift, "out", rows[:-1], boss))
    line.at(end, partial(credited, cast, shift, len(rows)))
