"""Detect activities that may be fabricated: only back-entries, no check-ins and no objections."""

from collections.abc import Collection, Iterable, Iterator

from services.hours.domain.findings.limits import Limits
from services.hours.domain.findings.lines import BACK_ENTRY, Line, grouped, people_of
from services.hours.domain.findings.suspicion import Suspicion, suspicion


def nobody_came(
    lines: Iterable[Line],
    limits: Limits,
    *,
    attended: Collection[str],
    objected: Collection[str],
) -> Iterator[Suspicion]:
    """Flag activities whose hours were all back-entered.

    Skips the activities in ``attended`` (had an on-site check-in) and ``objected`` (already have an
    objection).
    """
    back_entries = (line for line in lines if line.way == BACK_ENTRY)
    for activity_id, group in grouped(back_entries, lambda line: line.activity_id).items():
        if activity_id in attended or activity_id in objected:
            continue
        if (people_count := len(people_of(group))) >= limits.unattended_people:
            facts = {
                "title": group[0].activity_title,
                "people": people_count,
                "minutes": sum(line.minutes for line in group),
            }
            yield suspicion("nobody_came", (activity_id,), group, **facts)
