"""Detect bulk back-entries, which can indicate that hours are being sold."""

from collections.abc import Iterable, Iterator
from datetime import tzinfo

from services.hours.domain.findings.limits import Limits
from services.hours.domain.findings.lines import BACK_ENTRY, Line, grouped, local_day, people_of
from services.hours.domain.findings.suspicion import Suspicion, suspicion


def many_back_entries(lines: Iterable[Line], limits: Limits, zone: tzinfo) -> Iterator[Suspicion]:
    """Flag a person whose back-entries for many volunteers were credited on one local day."""

    def key(line: Line) -> tuple[str, str] | None:
        if line.way != BACK_ENTRY or line.recorded_by is None:
            return None
        return line.recorded_by, local_day(line.at, zone).isoformat()

    for (filer, day), group in grouped(lines, key).items():
        if (people_count := len(people_of(group))) >= limits.back_entries:
            minutes = sum(line.minutes for line in group)
            facts = {"day": day, "people": people_count, "minutes": minutes}
            yield suspicion("many_back_entries", (filer, day), group, **facts)
