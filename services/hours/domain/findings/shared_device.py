"""Detect one device checking in many volunteers, possibly for people who are absent.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections.abc import Iterable, Iterator
from datetime import tzinfo

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import (
    CreditRow,
    distinct_volunteers,
    group_by,
    local_day,
)
from services.hours.domain.findings.thresholds import Thresholds


def detect_shared_device(
    lines: Iterable[CreditRow], limits: Thresholds, zone: tzinfo
) -> Iterator[Anomaly]:
    """Flag devices that checked in many volunteers on one local day."""

    def key(line: CreditRow) -> tuple[str, str] | None:
        return (line.device, local_day(line.check_in_at, zone).isoformat()) if line.device else None

    for (device, day), group in group_by(lines, key).items():
        if (people_count := len(distinct_volunteers(group))) >= limits.device_people:
            yield build_anomaly("shared_device", (device, day), group, day=day, people=people_count)
