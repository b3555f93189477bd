"""Format the exact and approximate numbers (约数) used in reports.

Only the unit 元 (yuan) is written by ``format_exact`` and ``format_approximate``. The caller
appends any other.
"""

from math import floor, log10

_WAN = 10_000  # 万, the Chinese counting unit
_NEARLY = 0.98
"""A value at or above this fraction of a round number is "nearly" that number."""
_MIN_APPROXIMATE = 100


def format_quantity(value: float, unit: str) -> str:
    """Format a number with its Chinese unit, in 万元 where that loses no digit.

    万元 has two decimals, which hold only multiples of 100: 12,300 is 1.23万元, but 12,345 stays in
    元.
    """
    return format_exact(value, unit, "zh") if unit == "元" and not value % 100 else f"{value}{unit}"


def format_exact(value: float, unit: str, language: str) -> str:
    """Format an exact value. In Chinese, 10,000 yuan or more is given in 万元."""
    if unit == "元":
        if language == "en":
            return f"{_format_decimal(value, ',')} yuan"
        return (
            f"{_format_decimal(round(value / _WAN, 2))}万元"
            if value >= _WAN
            else f"{_format_decimal(value)}元"
        )
    return _format_decimal(value, "," if language == "en" else "")


def format_approximate(value: float, unit: str, language: str) -> str:
    """Format an approximate value: 1,312 as 1300多, 9,800 as 近万, 710,000 as 70多万.

    171 becomes 170多, since 100多 would understate it. Small numbers and percentages stay exact.
    """
    if value < _MIN_APPROXIMATE or unit == "%":
        return format_exact(value, unit, language)
    # For 1,312, ``size`` is 1,000 and ``above``, the next round number, is 2,000.
    size = 10 ** floor(log10(value))
    above = (floor(value / size) + 1) * size
    money = ""
    if unit == "元":
        money = " yuan" if language == "en" else "元"
    if value >= above * _NEARLY:
        if language == "en":
            return f"nearly {above:,}{money}"
        return f"近万{money}" if above == _WAN else f"近{_format_round(above)}{money}"
    # Keep two significant digits if the first is 1, or from 1,000 to 99,999. Otherwise keep one.
    finer = value < 2 * size or _WAN > value >= 1_000 or _WAN <= value < 10 * _WAN
    step = size // 10 if finer else size
    below = floor(value / step) * step
    if below == value:
        return format_exact(value, unit, language)
    if language == "en":
        return f"over {below:,}{money}"
    # 多 ("more than") precedes 万 after whole tens, as in 70多万, and otherwise follows: 12万多.
    tens = below >= 10 * _WAN and below % (10 * _WAN) == 0
    return (f"{_format_decimal(below / _WAN)}多万" if tens else f"{_format_round(below)}多") + money


def _format_decimal(value: float, group: str = "") -> str:
    text = f"{value:,.2f}".rstrip("0").rstrip(".")
    return text.replace(",", group)


def _format_round(value: float) -> str:
    """Format a round number in Chinese: 3000, 1万, 1.2万, 20万."""
    return f"{_format_decimal(value / _WAN)}万" if value >= _WAN else _format_decimal(value)
