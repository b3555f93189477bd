"""Case numbers are read as people type them."""

import pytest

from services.registers.workspace.search.domain import parse_case_number
from shared.office.search import parse_query

STORED = ("求2025-0012", "求2026-0012", "求2026-0120", "求2026-2026")


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("求2026-0012", ["求2026-0012"]),
        (" 求 ２０２６－００１２ ", ["求2026-0012"]),
        ("2026—12号", ["求2026-0012"]),
        ("20260012", ["求2026-0012"]),
        ("求12", ["求2025-0012", "求2026-0012"]),
        ("#0012", ["求2025-0012", "求2026-0012"]),
        ("求2026", ["求2026-2026"]),
    ],
)
def test_a_typed_number_matches_the_stored_ones(typed, expected):
    candidates = parse_case_number(parse_query(typed).word).candidates("求")
    assert [number for number in STORED if number in candidates] == expected


@pytest.mark.parametrize("typed", ["求", "求.*", "13800000001", "王小芳12"])
def test_other_text_is_no_case_number(typed):
    assert parse_case_number(typed) is None
