"""Sentences of the work report: an impossible rate is omitted, and large numbers are rounded."""

import pytest

from services.registers.core.documents.domain import format_approximate
from services.registers.reporting.work_reports.domain.pieces import Number, render_text
from services.registers.reporting.work_reports.domain.sentences import compose_sentence
from services.registers.reporting.work_reports.domain.yearly import HELP


@pytest.mark.parametrize(
    ("handled", "text"),
    [
        (99.5, "接待来信来访38人次、来电61人次，处理率99.5%。"),
        (100, "接待来信来访38人次、来电61人次，处理率100%。"),
        (605.05, "接待来信来访38人次、来电61人次。"),
    ],
)
def test_a_rate_above_100_percent_is_omitted(handled: float, text: str) -> None:
    """Such a rate arises when handled requests are entered before the received ones."""
    numbers = {"visits": Number(38, "人次"), "calls": Number(61, "人次")}
    numbers |= {"legal_aid": Number(0, "人"), "mediated": Number(0, "件")}
    numbers |= {"handled": Number(handled, "%")}
    numbers |= {"requests": Number(99, "件"), "resolved": Number(0, "件")}
    numbers = {f"help.{name}": number for name, number in numbers.items()}
    assert render_text(compose_sentence(HELP, numbers, "zh"), numbers, "zh") == text


@pytest.mark.parametrize(
    ("value", "unit", "zh", "en"),
    [
        (41, "人", "41", "41"),
        (120, "人次", "120", "120"),
        (171, "人次", "170多", "over 170"),
        (771.2, "小时", "700多", "over 700"),
        (1_312, "人", "1300多", "over 1,300"),
        (9_800, "份", "近万", "nearly 10,000"),
        (10_500, "元", "1万多元", "over 10,000 yuan"),
        (11_477, "人次", "1.1万多", "over 11,000"),
        (184_000, "人次", "18万多", "over 180,000"),
        (713_000, "元", "70多万元", "over 700,000 yuan"),
        (1_234_567, "元", "120多万元", "over 1,200,000 yuan"),
    ],
)
def test_large_numbers_are_rounded_in_both_languages(
    value: float, unit: str, zh: str, en: str
) -> None:
    assert (format_approximate(value, unit, "zh"), format_approximate(value, unit, "en")) == (
        zh,
        en,
    )
