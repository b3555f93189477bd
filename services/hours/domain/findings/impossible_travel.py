"""Detect consecutive attendances too far apart for the time between them.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from math import asin, cos, radians, sin, sqrt

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import CreditRow, Location, group_by
from services.hours.domain.findings.thresholds import Thresholds

_EARTH_RADIUS_METRES = 6_371_008.8


def detect_impossible_travel(lines: Iterable[CreditRow], limits: Thresholds) -> Iterator[Anomaly]:
    """Flag volunteers who would have had to travel implausibly fast.

    Automatic check-outs are skipped, because the volunteer may have left much earlier.
    """
    located = (line for line in lines if line.place and line.minutes > 0)
    for volunteer_id, own_lines in group_by(located, lambda line: line.volunteer_id).items():
        ordered = sorted(own_lines, key=lambda line: (line.check_in_at, line.journal_id))
        for first, second in pairwise(ordered):
            if first.place is None or second.place is None or first.checked_out_by == "system":
                continue
            metres = metres_between(first.place, second.place)
            seconds = (second.check_in_at - first.check_out_at).total_seconds()
            reach = limits.apart_speed / 3.6 * max(0.0, seconds)
            if metres >= limits.apart_metres and metres > reach:
                facts = {"metres": round(metres), "between": max(0, int(seconds // 60))}
                about = (volunteer_id, first.attendance_id, second.attendance_id)
                yield build_anomaly("too_far_apart", about, [first, second], **facts)


def metres_between(first: Location, second: Location) -> float:
    """Return the ground distance by the haversine formula (error below 0.6 %)."""
    up = radians(second.latitude - first.latitude) / 2
    along = radians(second.longitude - first.longitude) / 2
    both = cos(radians(first.latitude)) * cos(radians(second.latitude))
    share = sin(up) ** 2 + both * sin(along) ** 2
    return 2 * _EARTH_RADIUS_METRES * asin(min(1.0, sqrt(share)))
