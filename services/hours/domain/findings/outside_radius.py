"""Detect repeated check-ins from outside an activity's check-in radius.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections.abc import Iterable, Iterator

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import CreditRow, group_by
from services.hours.domain.findings.thresholds import Thresholds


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
    radius = line.place.radius if line.place else None
    return line.distance is not None and radius is not None and line.distance > radius


def _summarise(lines: list[CreditRow]) -> dict[str, int]:
    return {"times": len(lines), "metres": max(line.distance or 0 for line in lines)}
