"""Detect activities that may be fabricated: only back-entries, no check-ins and no objections.

``lines`` are credited attendances and ``limits`` the detection thresholds. A back-entry records
hours after the event, with proof, for a volunteer who did not check in.
"""

from collections.abc import Collection, Iterable, Iterator

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import (
    BACK_ENTRY,
    CreditRow,
    distinct_volunteers,
    group_by,
)
from services.hours.domain.findings.thresholds import Thresholds


def detect_unattended(
    lines: Iterable[CreditRow],
    limits: Thresholds,
    *,
    attended: Collection[str],
    objected: Collection[str],
) -> Iterator[Anomaly]:
    """Flag activities whose hours were all back-entered.

    Skips the activities in ``attended`` (had an on-site check-in) and ``objected`` (already have an
    objection).
    """
    back_entries = (line for line in lines if line.checked_in_by == BACK_ENTRY)
    for activity_id, group in group_by(back_entries, lambda line: line.activity_id).items():
        if activity_id in attended or activity_id in objected:
            continue
        if (people_count := len(distinct_volunteers(group))) >= limits.unattended_people:
            facts = {
                "title": group[0].activity_title,
                "people": people_count,
                "minutes": sum(line.minutes for line in group),
            }
            yield build_anomaly("nobody_came", (activity_id,), group, **facts)
