"""Word the dates of an activity. A year is named only if it is not the bulletin's.

A "period" is an ISO day, month or year: "2026-12-30", "2026-12" or "2026". ``Occasion.dates`` lists
each day of the activity in order. With ``is_range``, it has only the first and the last period, and
only then can those be months or years. ``year`` is the year that need not be named.
"""

from calendar import month_name
from collections.abc import Sequence
from datetime import date

from services.activities.publicity.bulletins.domain.facts import Occasion
from shared.time.periods import is_day

_DAY_PARTS = {"morning": "上午", "noon": "中午", "afternoon": "下午", "evening": "晚"}


def has_gaps(occasion: Occasion) -> bool:
    """Return whether there are days without the activity between its first and its last."""
    if occasion.is_range or not occasion.dates:
        return False
    span = date.fromisoformat(occasion.dates[-1]) - date.fromisoformat(occasion.dates[0])
    return span.days >= len(occasion.dates)


def _chinese(period: str, known: str) -> str:
    """Write a day, month or year without the leading parts that ``known`` has given.

    "2026-12-30" is 12月30日 if "2026" is known, and 30日 if "2026-12-28" is.
    """
    parts = period.split("-")
    start = 0
    while start < len(parts) - 1 and parts[: start + 1] == known.split("-")[: start + 1]:
        start += 1
    words = [f"{int(part)}{unit}" for part, unit in zip(parts, "年月日", strict=False)]
    return "".join(words[start:])


def _english(period: str, *, has_year: bool) -> str:
    """Write "2026-12-30" as "30 December" and "2026-12" as "December", with the year if asked."""
    year, *rest = period.split("-")
    words = [str(int(day)) for day in rest[1:]] + [month_name[int(month)] for month in rest[:1]]
    return " ".join([*words, year] if has_year or not words else words)


def word_span(periods: Sequence[str], year: int, language: str, *, is_pair: bool = False) -> str:
    """Word the first and the last of some sorted days, months or years: 12月28日至30日.

    With ``is_pair``, they are two separate days and not a range: 12月28日、30日.
    """
    if not periods:
        return ""
    first = periods[0]
    last = periods[-1]
    if language == "zh":
        start = _chinese(first, str(year))
        return (
            start if first == last else f"{start}{'、' if is_pair else '至'}{_chinese(last, first)}"
        )
    has_year = {first[:4], last[:4]} != {str(year)}
    start = _english(first, has_year=has_year)
    end = _english(last, has_year=has_year)
    if first == last:
        return f"On {start}" if is_day(first) else f"In {start}"
    return f"On {start} and {end}" if is_pair else f"From {start} to {end}"


def word_dates(occasion: Occasion, year: int, language: str) -> str:
    """Return the words that open the first sentence, or nothing if no date is known."""
    is_pair = len(occasion.dates) == 2 and has_gaps(occasion)
    span = word_span(occasion.dates, year, language, is_pair=is_pair)
    if len(occasion.dates) != 1 or occasion.day_part not in _DAY_PARTS:
        return span
    if language == "zh":
        return span + _DAY_PARTS[occasion.day_part]
    # English has no "on the noon of", so only the date is given.
    if occasion.day_part == "noon":
        return span
    return span.replace("On ", f"On the {occasion.day_part} of ", 1)
