"""Detect bulk back-entries, which can indicate that hours are being sold.

``lines`` are credited attendances and ``limits`` the detection thresholds. A back-entry records
hours after the event, with proof, for a volunteer who did not check in.
"""

from collections.abc import Iterable, Iterator
from datetime import tzinfo

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import (
    BACK_ENTRY,
    CreditRow,
    distinct_volunteers,
    group_by,
    local_day,
)
from services.hours.domain.findings.thresholds import Thresholds


def detect_bulk_back_entries(
    lines: Iterable[CreditRow], limits: Thresholds, zone: tzinfo
) -> Iterator[Anomaly]:
    """Flag a person whose back-entries for many volunteers were credited on one local day."""

    def key(line: CreditRow) -> tuple[str, str] | None:
        if line.checked_in_by != BACK_ENTRY or line.recorded_by is None:
            return None
        return line.recorded_by, local_day(line.at, zone).isoformat()

    for (filer, day), group in group_by(lines, key).items():
        if (people_count := len(distinct_volunteers(group))) >= limits.back_entries:
            minutes = sum(line.minutes for line in group)
            facts = {"day": day, "people": people_count, "minutes": minutes}
            yield build_anomaly("many_back_entries", (filer, day), group, **facts)
