"""Tell from its column whether 8.1 is 1 August or 10 August.

A spreadsheet stores 8.10 as the number 8.1. Each function takes a column's texts from the top.
``shows_zeros`` says that a cell's number format shows the zero, as 0.00 does.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence

from shared.parsing.date_words import MONTH
from shared.parsing.partial_dates import split_when

_SHORTENED = re.compile(rf"(?!2\.3){MONTH}\.([123])")


class TwoDecimals(str):
    """The text of a number such as 8.1 that its cell shows as 8.10."""

    __slots__ = ()


def is_shortened(text: str) -> bool:
    """Check for a text that may be two days. 2.3 is only one, as February has no 30th."""
    return bool(_SHORTENED.fullmatch(text))


def has_two_decimals(texts: Iterable[str]) -> bool:
    return any(isinstance(text, TwoDecimals) for text in texts)


def has_lost_zeros(
    texts: Iterable[str], *, shows_zeros: bool = False, of_months: bool = False
) -> bool | None:
    """Judge by the spelling of the other dates, or return None. ``of_months`` is for 2025.1.

    >>> [has_lost_zeros(["3.1", other]) for other in ("4.10", "4.05", "4.5")]
    [False, True, None]
    """
    start = r"^\d{4}\." if of_months else r"^\d\d?\."
    single = "[2-9]" if of_months else "[4-9]"
    spellings = "\n".join(set(texts))
    if re.search(rf"{start}\d0$", spellings, re.M):
        return False
    if re.search(f"{start}{single}$", spellings, re.M):  # so 3.1 may be written short, too
        return None
    return True if shows_zeros or re.search(rf"{start}0\d$", spellings, re.M) else None


def settle_days(texts: Sequence[str], *, shows_zeros: bool = False) -> dict[int, int]:
    """Return by index the day of each shortened text that the order or the spelling settles.

    >>> settle_days(["8.1", "8.9", "8.1", "8.11"]), settle_days(["8.1", "8.17"])
    ({0: 1, 2: 10}, {})
    """
    short_days = {index: int(text[-1]) for index, text in enumerate(texts) if is_shortened(text)}
    if not short_days:
        return {}
    days_by_month: dict[tuple[int, int], dict[int, list[int]]] = defaultdict(dict)
    for index, text in enumerate(texts):
        when, _ = split_when(text)
        if day := short_days.get(index):
            days_by_month[when.year, when.month][index] = [day, 10 * day]
        elif when.day:
            days_by_month[when.year, when.month][index] = [when.day]
    settled = {}
    if (is_lost := has_lost_zeros(texts, shows_zeros=shows_zeros)) is not None:
        settled = {index: 10 * day if is_lost else day for index, day in short_days.items()}
    for candidates in days_by_month.values():
        settled |= _settle_by_order(candidates)
    return {index: settled[index] for index in short_days if index in settled}


def _settle_by_order(candidates: dict[int, list[int]]) -> dict[int, int]:
    """Return the days that every rising order of one month's candidates agrees on."""
    earliest = {}
    day = 1
    for index, days in candidates.items():
        day = min((later for later in days if later >= day), default=0)
        if not day:  # the month is not in order
            return {}
        earliest[index] = day
    settled = {}
    day = 31
    for index, days in reversed(candidates.items()):
        day = max(earlier for earlier in days if earlier <= day)
        if day == earliest[index]:
            settled[index] = day
    return settled
