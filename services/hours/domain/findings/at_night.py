"""Detect hours credited at night."""

from collections.abc import Iterable, Iterator
from datetime import datetime, time, timedelta, tzinfo

from services.hours.domain.findings.limits import Limits
from services.hours.domain.findings.lines import Line, grouped, local_day, people_of
from services.hours.domain.findings.suspicion import Suspicion, suspicion


def at_night(lines: Iterable[Line], limits: Limits, zone: tzinfo) -> Iterator[Suspicion]:
    """Flag activities where volunteers were present for a long time at night."""
    late = (line for line in lines if _at_night(line, limits, zone) >= limits.night_minutes)
    for activity_id, group in grouped(late, lambda line: line.activity_id).items():
        facts = {
            "title": group[0].activity_title,
            "people": len(people_of(group)),
            "minutes": sum(_at_night(line, limits, zone) for line in group),
            "from": limits.night_from,
            "until": limits.night_until,
        }
        yield suspicion("at_night", (activity_id,), group, **facts)


def _at_night(line: Line, limits: Limits, zone: tzinfo) -> int:
    """Return the minutes attended during night hours, or 0 if nothing was credited."""
    if line.minutes <= 0:
        return 0
    wraps = limits.night_from > limits.night_until
    day, last = local_day(line.came, zone) - timedelta(days=1), local_day(line.left, zone)
    seconds = 0.0
    while day <= last:
        begin = datetime.combine(day, time(limits.night_from), zone)
        end = datetime.combine(day + timedelta(days=wraps), time(limits.night_until), zone)
        within = (min(line.left, end) - max(line.came, begin)).total_seconds()
        seconds += max(0.0, within)
        day += timedelta(days=1)
    return int(seconds // 60)
