"""Helpers that test_true_report.py shares with other test files."""

from tests.unit.registers.sample_events import VILLAGE


def enter(call, **numbers):
    entry = {"organisation_id": VILLAGE, "paper": "年终统计表", "day": "2026-12-31"}
    for fact, number in numbers.items():
        call("/api/v1/reported", entry | {"fact": fact, "number": number}, status=201)
