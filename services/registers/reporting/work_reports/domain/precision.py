"""The one precision of a work report, which its text and its annexes share.

         text      annex
hours    136小时   136.0      one decimal place
rates    71.4%     71.4       one decimal place
money    4300元    4300 元    to the fen; in Chinese, 10,000 yuan or more is in 万元 to two places
"""

from decimal import ROUND_HALF_UP, Decimal

from services.registers.core.documents.domain import format_exact
from shared.parsing.numbers import PERCENT, YUAN

HOURS = "小时"
TEN_THOUSAND_YUAN = "万元"
_WAN = 10_000
_ALMOST_ALL = 99.9


def round_rate(percent: float) -> float:
    """Round a rate to one decimal place, but never to "all" or "none".

    71.43 becomes 71.4, 99.96 becomes 99.9, and 0.04 stays as it is.
    """
    rounded = _round_to_tenths(percent)
    if percent < rounded == 100:
        return _ALMOST_ALL
    return rounded or percent


def rate_of_change(now: float, before: float) -> float:
    """Return the change in percent, rounded half away from zero: 16 to 17 is 6.3."""
    return _round_to_tenths(float(100 * Decimal(str(now)) / Decimal(str(before)) - 100))


def format_value(value: float, unit: str, language: str) -> str:
    """Format a value for the text. Only money includes its unit: 52.75万元, 1,200.50 yuan."""
    if unit == PERCENT:
        return format_exact(round_rate(value), unit, language)
    if unit == HOURS:
        return format_exact(_round_to_tenths(value), unit, language)
    if unit == YUAN and language == "en":
        return f"{_format_yuan(value)} yuan"
    return format_exact(value, unit, language)


def table_unit(value: float | None, unit: str, language: str) -> str:
    """Return the unit in which the text states a value: 527,500 元 is stated in 万元."""
    is_large_sum = unit == YUAN and language != "en" and (value or 0) >= _WAN
    return TEN_THOUSAND_YUAN if is_large_sum else unit


def format_cell(value: float | None, unit: str, language: str, shown_unit: str = "") -> str:
    """Format a value for a table, converted to ``shown_unit`` if ``table_unit`` chose another."""
    if value is None:
        return ""
    if unit == YUAN and shown_unit == TEN_THOUSAND_YUAN:
        return format_exact(round(value / _WAN, 2), "", language)
    if unit == YUAN:
        return _format_yuan(value) if language == "en" else format_exact(value, "", language)
    text = format_value(value, unit, language)
    return f"{text}.0" if unit == HOURS and "." not in text else text


def _format_yuan(value: float) -> str:
    return f"{value:,.2f}".removesuffix(".00")


def _round_to_tenths(value: float) -> float:
    return float(Decimal(str(value)).quantize(Decimal("0.1"), ROUND_HALF_UP))
