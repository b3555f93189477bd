"""Helpers that test_retention.py shares with other test files."""

from datetime import timedelta

from tests.integration.registers.confidential_cases.repository_helpers import (
    MARKER,
    MEMBER,
)


def decide(cases, case_id, decision, by=MEMBER, **values):
    return cases.decide_retention(
        case_id, {"decision": decision, "reason": MARKER, **values}, by=by
    )


def advance(clock, years=0, days=0):
    clock.now = clock.now.replace(year=clock.now.year + years) + timedelta(days=days)
