"""Read birth dates and ages as offices type them into lists."""

import re
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from typing import NamedTuple

from shared.imports.columns import normalise_code
from shared.parsing.date_words import MONTH, YEAR, numeral_to_digits
from shared.parsing.dates import DayUnclear, possible_dates, resolve_date
from shared.time.births import is_full_date

_AGE = re.compile(r"(\d{1,3}) ?(?:[周虚]?岁|years?(?: old)?)?")
_YEAR = re.compile(rf"({YEAR}|[〇零一二三四五六七八九]{{4}})年?")
_SHORT_MONTH = re.compile(rf"(\d\d) ?年 ?({MONTH}) ?月")
_UNKNOWN = re.compile(r"不详|未知|不清楚?|待补充?|待查|unknown|\?+", re.I)
_SHORTEST_MONTH = 28


class BirthCell(NamedTuple):
    """A birth date cell: the dates, months or year that it may mean, or an age in their place."""

    readings: tuple[str, ...] = ()
    age: int | None = None

    def plausible(self, today: date) -> list[str]:
        """Return the readings that remain once future and far-off two-digit years are dropped.

        If all lie in the future, they are kept for the caller to refuse. Of several full dates, a
        single one between 1970 and 2069 wins: in 2026, 20年5月3日 means 2020 rather than 1920.
        """
        past = [text for text in self.readings if text <= today.isoformat()] or [*self.readings]
        if len(past) > 1 and all(map(is_full_date, past)):
            with suppress(DayUnclear):
                return [resolve_date([*map(date.fromisoformat, past)]).isoformat()]
        return past


def parse_birth(text: str, formats: Sequence[str] = ()) -> BirthCell:
    """Read 1970-05-03, 1970年5月, 1970 or 56岁. Raises DayUnreadable."""
    text = re.sub(r"出?生$", "", normalise_code(text))
    if _UNKNOWN.fullmatch(text):
        return BirthCell()
    if age := _AGE.fullmatch(text):
        return BirthCell(age=int(age[1]))
    if year := _YEAR.fullmatch(text):
        return BirthCell((numeral_to_digits(year[1]),))
    if (short := _SHORT_MONTH.fullmatch(text)) and not formats:
        return BirthCell(tuple(f"{century}{short[1]}-{short[2]:0>2}" for century in (19, 20)))
    # ``possible_dates`` expands 1970年5月 to all its days. Fold a whole month back into "1970-05".
    months: dict[str, list[str]] = defaultdict(list)
    for day in possible_dates(text, formats):
        months[f"{day:%Y-%m}"].append(day.isoformat())
    readings = ([month] if len(days) >= _SHORTEST_MONTH else days for month, days in months.items())
    return BirthCell(tuple(text for group in readings for text in group))


def parse_age(text: str, _formats: Sequence[str] = ()) -> int | None:
    """Read 56 or 56岁. Anything else, such as 五十多, says too little to be compared."""
    age = _AGE.fullmatch(normalise_code(text))
    return int(age[1]) if age else None
