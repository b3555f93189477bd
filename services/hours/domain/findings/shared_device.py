"""Detect one device checking in many volunteers, possibly for people who are absent."""

from collections.abc import Iterable, Iterator
from datetime import tzinfo

from services.hours.domain.findings.limits import Limits
from services.hours.domain.findings.lines import Line, grouped, local_day, people_of
from services.hours.domain.findings.suspicion import Suspicion, suspicion


def shared_device(lines: Iterable[Line], limits: Limits, zone: tzinfo) -> Iterator[Suspicion]:
    """Flag devices that checked in many volunteers on one local day."""

    def key(line: Line) -> tuple[str, str] | None:
        return (line.device, local_day(line.came, zone).isoformat()) if line.device else None

    for (device, day), group in grouped(lines, key).items():
        if (people_count := len(people_of(group))) >= limits.device_people:
            yield suspicion("shared_device", (device, day), group, day=day, people=people_count)
