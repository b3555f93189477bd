"""Detect favouritism: a few volunteers receive most of the hours that one organiser records.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections import Counter
from collections.abc import Iterable, Iterator

from services.hours.domain.findings.anomaly import Anomaly, build_anomaly
from services.hours.domain.findings.credit_rows import CreditRow, group_by
from services.hours.domain.findings.thresholds import Thresholds


def detect_favouritism(lines: Iterable[CreditRow], limits: Thresholds) -> Iterator[Anomaly]:
    """Flag organisers whose recorded hours go mostly, and in large amounts, to a few volunteers.

    Only roll calls and back-entries are considered, not self check-ins.
    """
    for recorder, group in group_by(lines, lambda line: line.recorded_by).items():
        minutes: Counter[str] = Counter()
        for line in group:
            minutes[line.volunteer_id] += line.minutes
        top_recipients = dict(minutes.most_common(limits.friends))
        total, top_minutes = minutes.total(), sum(top_recipients.values())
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
