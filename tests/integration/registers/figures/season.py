"""A season of activities as events, and the statistics that are stored for it."""

from datetime import UTC, datetime
from typing import Any

from services.registers.core.figures.store.histories import (
    HISTORIES,
)
from services.registers.core.figures.store.rollups import MONTHS
from services.registers.core.figures.store.rows import COLLECTION
from services.registers.store import Store
from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.office.overview.store import COLLECTION as SERIES
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import activity, attendance, credit, event

MAY = datetime(2026, 5, 4, 1, 0, tzinfo=UTC)
JUNE = datetime(2026, 6, 1, 1, 0, tzinfo=UTC)
JULY = datetime(2026, 7, 1, 1, 0, tzinfo=UTC)
RESULTS = {"guests": 120, "goods": {"宣传册": 800}, "fen": 50_000}


def stored_statistics(store: Store) -> dict[str, list[dict[str, Any]]]:
    """Return the fact rows and rollups from which all figures are computed."""
    stored = {
        name: list(store.database[name].find().sort("_id", 1))
        for name in (COLLECTION, MONTHS, HISTORIES, SERIES)
    }
    return stored | {SERIES: [*map(without_zeros, stored[SERIES])]}


def without_zeros(value: Any) -> Any:
    """Leave out a series' counts that have returned to 0."""
    if not isinstance(value, dict):
        return value
    return {key: kept for key, part in value.items() if (kept := without_zeros(part))}


def season() -> list[Event]:
    """Return events with a rescheduling, corrections, a voided attendance and two honours."""
    honour = event(sample_events.hours_rewards.HonourAwarded, honour_id=id_from("honour"))
    return [
        activity("talk", MAY, JULY),
        activity("talk", JULY, revision=2, results=RESULTS, belongs_to=["c1"]),
        activity("gone", MAY),
        activity("gone", MAY, revision=2, status="cancelled"),
        activity("course", MAY, JUNE, course={"qualification": None, "share": 80, "months": None}),
        attendance("talk", JULY, "li"),
        credit("talk", JULY, "li", 120),
        credit("talk", JULY, "li", 90, entry=2),
        attendance("talk", JULY, "wang"),
        attendance("talk", JULY, "wang", revision=2, void=True),
        credit("talk", JULY, "wang", 120),
        credit("talk", JULY, "wang", 0, entry=2),
        credit("talk", JULY, "zhao", 60),
        attendance("course", MAY, "li", gives="training"),
        attendance("course", JUNE, "li", gives="training", attendance_id=id_from("second")),
        attendance("course", MAY, "sun", gives="nothing"),
        honour,
        event(sample_events.hours_rewards.HonourRevoked, honour_id=id_from("other"), reason="误发"),
        event(sample_events.hours_rewards.HonourAwarded, honour_id=id_from("other")),
    ]
