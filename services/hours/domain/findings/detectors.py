"""Run all anomaly detectors over recent credits.

``lines`` are credited attendances and ``limits`` the detection thresholds.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import tzinfo

from services.hours.domain.findings.anomaly import Anomaly
from services.hours.domain.findings.bulk_back_entries import detect_bulk_back_entries
from services.hours.domain.findings.credit_rows import CreditRow
from services.hours.domain.findings.favouritism import detect_favouritism
from services.hours.domain.findings.impossible_travel import detect_impossible_travel
from services.hours.domain.findings.night_hours import detect_night_hours
from services.hours.domain.findings.outside_radius import detect_outside_radius
from services.hours.domain.findings.shared_device import detect_shared_device
from services.hours.domain.findings.thresholds import Thresholds
from services.hours.domain.findings.unattended import detect_unattended


def run_detectors(
    lines: Sequence[CreditRow],
    limits: Thresholds,
    zone: tzinfo,
    *,
    attended: Collection[str] = (),
    objected: Collection[str] = (),
) -> Iterator[Anomaly]:
    """Yield the anomalies from every detector.

    ``attended`` and ``objected`` are the ids of activities with a check-in and with an objection.
    """
    yield from detect_bulk_back_entries(lines, limits, zone)
    yield from detect_unattended(lines, limits, attended=attended, objected=objected)
    yield from detect_night_hours(lines, limits, zone)
    yield from detect_favouritism(lines, limits)
    yield from detect_shared_device(lines, limits, zone)
    yield from detect_impossible_travel(lines, limits)
    yield from detect_outside_radius(lines, limits)
