"""Helpers that test_custom_fields.py shares with other test files."""

from tests.unit.registers.sample_events import VILLAGE

REPORTED = {
    "organisation_id": VILLAGE, "fact": "consoled", "number": 5, "day": "2026-01-05",
    "paper": "统计表",
}  # fmt: skip
