"""Counts as people type them. None means that the text is not one clear count and is refused."""

from decimal import Decimal

import pytest

from shared.parsing.numbers import number_in


@pytest.mark.parametrize(
    ("typed", "number"),
    [
        ("40", 40),
        (" ４０ ", 40),
        ("1万", 10_000),
        ("１．５万", 15_000),
        ("52.75万", 527_500),
        ("1,000份", 1_000),
        ("1，000", 1_000),
        ("10 000", 10_000),
        ("12,345,678", 12_345_678),
        ("5百", 500),
        ("3千多人", None),
        ("2百万", 2_000_000),
        ("1.2亿", 120_000_000),
        ("5kg", None),
        ("1百二", None),
        ("1万二", None),
        ("3千5", None),
        ("1十", None),
        ("5个半", None),
        ("3w", None),
        ("5K", None),
        ("1,0000", 10_000),
        ("5,5元", None),
        ("1 2", None),
        ("1,00", None),
        ("3月", None),
        ("500.50", Decimal("500.5")),
        ("约30", None),
        ("3-5月", None),
        ("2小时", None),
        ("2h", None),
        ("二十", 20),
        ("", None),
        ("-5", None),
        ("²", None),
        ("①", None),
        ("9" * 40, None),
        ("1.2.3", None),
    ],
)
def test_typed_numbers_are_normalised(typed: str, number: Decimal | None) -> None:
    assert number_in(typed) == number
