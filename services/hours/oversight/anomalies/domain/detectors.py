"""The anomaly detectors and their thresholds. The defaults do not flag normal activity.

Each detector takes ``lines``, the credited attendances, and ``limits``, the thresholds. Recording
attendance afterwards is how most offices work, so no detector counts that as a sign.

In ``build_anomaly(kind, about, lines, **facts)``, the kind and the ``about`` tuple form the stored
finding's id. Changing either raises findings again that were already dismissed. ``facts`` fill in
the kind's message in explanations.py.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, fields
from datetime import datetime, time, timedelta, tzinfo
from itertools import pairwise
from math import asin, cos, radians, sin, sqrt

from services.hours.oversight.anomalies.domain.evidence import (
    BACK_ENTRY,
    Anomaly,
    CreditRow,
    Location,
    build_anomaly,
    distinct_volunteers,
    group_by,
    local_day,
)

_MAX_VALUES = {"days": 366, "friends_share": 100, "night_from": 23, "night_until": 23}
_ZERO_ALLOWED = ("night_from", "night_until")

_EARTH_RADIUS_METRES = 6_371_008.8


@dataclass(frozen=True, slots=True)
class Thresholds:
    """Detector thresholds, configurable with ``HOURS_FINDINGS``, e.g. {"device_people": 6}."""

    days: int = 35
    """Days of history to scan."""
    device_people: int = 4
    """People who checked in with one device on one day: families and neighbours share phones."""
    apart_metres: int = 5_000
    """Locations closer together than this are not compared."""
    apart_speed: int = 120
    """Maximum plausible straight-line speed between two locations, in km/h."""
    outside_times: int = 5
    """Check-ins from outside the check-in radius, per activity or per volunteer."""
    night_from: int = 23
    """The local hour at which night begins."""
    night_until: int = 5
    """The local hour at which night ends."""
    night_minutes: int = 60
    """Minutes of presence within one night."""
    friends: int = 3
    """Number of an organiser's top recipients examined for favouritism."""
    friends_share: int = 60
    """Percentage of the organiser's recorded minutes that go to the top recipients."""
    friends_minutes: int = 1_200
    """Minimum minutes that each top recipient received from the organiser."""


def is_valid_threshold(name: str, value: object) -> bool:
    """Return whether ``name`` is a threshold and ``value`` is within its range."""
    known = {field.name for field in fields(Thresholds)}
    low = int(name not in _ZERO_ALLOWED)
    high = _MAX_VALUES.get(name, 1_000_000)
    return name in known and type(value) is int and low <= value <= high


def run_detectors(
    lines: Sequence[CreditRow], limits: Thresholds, zone: tzinfo
) -> Iterator[Anomaly]:
    """Yield the anomalies from every detector."""
    yield from detect_night_hours(lines, limits, zone)
    yield from detect_favouritism(lines, limits)
    yield from detect_shared_device(lines, limits, zone)
    yield from detect_impossible_travel(lines, limits)
    yield from detect_outside_radius(lines, limits)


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
    # Start a day early: a check-in at 02:00 lies in the night that began the evening before.
    day = local_day(line.check_in_at, zone) - timedelta(days=1)
    last = local_day(line.check_out_at, zone)
    seconds = 0.0
    while day <= last:
        begin = datetime.combine(day, time(limits.night_from), zone)
        end = datetime.combine(day + timedelta(days=wraps), time(limits.night_until), zone)
        within = (min(line.check_out_at, end) - max(line.check_in_at, begin)).total_seconds()
        seconds += max(0.0, within)
        day += timedelta(days=1)
    return int(seconds // 60)


def detect_favouritism(lines: Iterable[CreditRow], limits: Thresholds) -> Iterator[Anomaly]:
    """Flag organisers whose recorded hours go mostly, and in large amounts, to a few volunteers.

    Only roll calls are considered. Back-entries have a proof and an approval, and those of a duty
    name the same few women every month.
    """
    called = (line for line in lines if line.checked_in_by != BACK_ENTRY)
    for recorder, group in group_by(called, lambda line: line.recorded_by).items():
        minutes: Counter[str] = Counter()
        for line in group:
            minutes[line.volunteer_id] += line.minutes
        top_recipients = dict(minutes.most_common(limits.friends))
        total = minutes.total()
        top_minutes = sum(top_recipients.values())
        if total <= 0 or min(top_recipients.values()) < limits.friends_minutes:
            continue
        if top_minutes * 100 >= total * limits.friends_share:
            facts = {
                "people": len(top_recipients),
                "minutes": top_minutes,
                "share": top_minutes * 100 // total,
                "days": limits.days,
            }
            evidence = [line for line in group if line.volunteer_id in top_recipients]
            yield build_anomaly("friends", (recorder,), evidence, **facts)


def detect_shared_device(
    lines: Iterable[CreditRow], limits: Thresholds, zone: tzinfo
) -> Iterator[Anomaly]:
    """Flag devices that checked in many volunteers on one local day."""

    def key(line: CreditRow) -> tuple[str, str] | None:
        return (line.device, local_day(line.check_in_at, zone).isoformat()) if line.device else None

    for (device, day), group in group_by(lines, key).items():
        if (people_count := len(distinct_volunteers(group))) >= limits.device_people:
            yield build_anomaly("shared_device", (device, day), group, day=day, people=people_count)


def detect_impossible_travel(lines: Iterable[CreditRow], limits: Thresholds) -> Iterator[Anomaly]:
    """Flag volunteers who would have had to travel implausibly fast.

    Automatic check-outs are skipped, because the volunteer may have left much earlier.
    """
    located = (line for line in lines if line.location)
    for volunteer_id, own_lines in group_by(located, lambda line: line.volunteer_id).items():
        ordered = sorted(own_lines, key=lambda line: (line.check_in_at, line.journal_id))
        for first, second in pairwise(ordered):
            if (
                first.location is None
                or second.location is None
                or first.checked_out_by == "system"
            ):
                continue
            metres = metres_between(first.location, second.location)
            seconds = (second.check_in_at - first.check_out_at).total_seconds()
            # The metres that can be covered in the gap. Dividing by 3.6 turns km/h into m/s.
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


def detect_outside_radius(lines: Iterable[CreditRow], limits: Thresholds) -> Iterator[Anomaly]:
    """Flag activities and volunteers with many check-ins from outside the radius.

    Such check-ins are accepted only because the phone reported low location accuracy.
    """
    outside = [line for line in lines if _is_outside(line)]
    for activity_id, group in group_by(outside, lambda line: line.activity_id).items():
        if len(group) >= limits.outside_times:
            facts = {**_summarise(group), "title": group[0].activity_title}
            yield build_anomaly("outside_place", ("activity", activity_id), group, **facts)
    for volunteer_id, group in group_by(outside, lambda line: line.volunteer_id).items():
        if len(group) >= limits.outside_times:
            yield build_anomaly(
                "often_outside", ("person", volunteer_id), group, **_summarise(group)
            )


def _is_outside(line: CreditRow) -> bool:
    radius = line.location.radius if line.location else None
    return line.distance is not None and radius is not None and line.distance > radius


def _summarise(lines: list[CreditRow]) -> dict[str, int]:
    return {"times": len(lines), "metres": max(line.distance or 0 for line in lines)}
