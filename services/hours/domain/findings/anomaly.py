"""The result of an anomaly detector, with evidence for a coordinator to review.

A line is one credited attendance (a CreditRow).
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from services.hours.domain.findings.credit_rows import CreditRow, common_path, distinct_volunteers

MAX_EVIDENCE = 200
MAX_PEOPLE = 200


class Anomaly(NamedTuple):
    """A detected anomaly.

    ``about`` is a key that is stable across scans. ``people`` are the credited volunteers and
    ``recorders`` the staff who recorded or approved the hours. ``evidence`` holds the first journal
    ids out of ``size``. ``facts`` are the figures for the description.
    """

    kind: str
    about: tuple[str, ...]
    organisation_path: str
    people: Sequence[str]
    recorders: Sequence[str]
    evidence: Sequence[str]
    size: int
    latest: datetime
    facts: dict[str, Any]


def build_anomaly(
    kind: str, about: Iterable[str], lines: Sequence[CreditRow], **facts: Any
) -> Anomaly:
    """Build an anomaly from the lines, owned by the lowest organisation that contains them all."""
    ordered = sorted(lines, key=lambda line: (line.check_in_at, line.journal_id))
    return Anomaly(
        kind,
        tuple(about),
        common_path(ordered),
        distinct_volunteers(ordered)[:MAX_PEOPLE],
        sorted({staff_id for line in ordered for staff_id in line.recorders})[:MAX_PEOPLE],
        [line.journal_id for line in ordered[:MAX_EVIDENCE]],
        len(ordered),
        max(line.check_in_at for line in ordered),
        facts,
    )
