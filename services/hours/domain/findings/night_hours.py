"""Detect hours credited at night.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime, time, timedelta, tzinfo

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import (
    CreditRow,
    distinct_volunteers,
    group_by,
    local_day,
)
from services.hours.domain.findings.thresholds import Thresholds


def detect_night_hours(
    lines: Iterable[CreditRow], limits: Thresholds, zone: tzinfo
) -> Iterator[Anomaly]:
    """Flag activities where volunteers were present for a long time at night."""
    late = (line for line in lines if _night_minutes(line, limits, zone) >= limits.night_minutes)
    for activity_id, group in group_by(late, lambda line: line.activity_id).items():
        facts = {
            "title": group[0].activity_title,
            "people": len(distinct_volunteers(group)),
            "minutes": sum(_night_minutes(line, limits, zone) for line in group),
            "from": limits.night_from,
            "until": limits.night_until,
        }
        yield build_anomaly("at_night", (activity_id,), group, **facts)


def _night_minutes(line: CreditRow, limits: Thresholds, zone: tzinfo) -> int:
    """Return the minutes attended during night hours, or 0 if nothing was credited."""
    if line.minutes <= 0:
        return 0
    wraps = limits.night_from > limits.night_until
    day, last = (
        local_day(line.check_in_at, zone) - timedelta(days=1),
        local_day(line.check_out_at, zone),
    )
    seconds = 0.0
    while day <= last:
        begin = datetime.combine(day, time(limits.night_from), zone)
        end = datetime.combine(day + timedelta(days=wraps), time(limits.night_until), zone)
        within = (min(line.check_out_at, end) - max(line.check_in_at, begin)).total_seconds()
        seconds += max(0.0, within)
        day += timedelta(days=1)
    return int(seconds // 60)
