"""Detect repeated check-ins from outside an activity's check-in radius."""

from collections.abc import Iterable, Iterator

from services.hours.domain.findings.limits import Limits
from services.hours.domain.findings.lines import Line, grouped
from services.hours.domain.findings.suspicion import Suspicion, suspicion


def outside_place(lines: Iterable[Line], limits: Limits) -> Iterator[Suspicion]:
    """Flag activities and volunteers with many check-ins from outside the radius.

    Such check-ins are accepted only because the phone reported low location accuracy.
    """
    outside = [line for line in lines if _outside(line)]
    for activity_id, group in grouped(outside, lambda line: line.activity_id).items():
        if len(group) >= limits.outside_times:
            facts = {**_facts(group), "title": group[0].activity_title}
            yield suspicion("outside_place", ("activity", activity_id), group, **facts)
    for volunteer_id, group in grouped(outside, lambda line: line.volunteer_id).items():
        if len(group) >= limits.outside_times:
            yield suspicion("often_outside", ("person", volunteer_id), group, **_facts(group))


def _outside(line: Line) -> bool:
    radius = line.place.radius if line.place else None
    return line.distance is not None and radius is not None and line.distance > radius


def _facts(lines: list[Line]) -> dict[str, int]:
    return {"times": len(lines), "metres": max(line.distance or 0 for line in lines)}
