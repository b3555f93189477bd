"""Helpers that test_rules.py shares with other test files."""

from typing import Any

from tests.unit.activities.activity_records import at


def row(start: float, end: float, name: str = "r", **overrides: Any) -> dict[str, Any]:
    return {
        "_id": name,
        "shift_id": "s" + name,
        "activity_title": "讲座",
        "start": at(start),
        "end": at(end),
        "status": "accepted",
        "open": None,
        "intervals": [],
    } | overrides
