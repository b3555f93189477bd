"""Read indicators from custom registers, which keep running sums by year, month and day."""

from bisect import bisect_left
from collections.abc import Collection, Iterable, Iterator
from datetime import date, timedelta

from services.registers.core.figures.domain.figures import Period
from shared.time.periods import last_day

FIRST_YEAR = 1900
REGISTERS_URL = "/desk/registers/custom"
ROW_COUNT = "rows"
"""Stands for the number of rows where a column's key is expected."""


def cuts_of(periods: Iterable[Period]) -> set[str]:
    """Return the days after which one of the periods begins or ends. A start may be empty."""
    distinct = {*periods}
    starts = (date.fromisoformat(first) for first, _ in distinct if first > str(FIRST_YEAR))
    return {last for _, last in distinct} | {str(day - timedelta(days=1)) for day in starts}


def days_of_periods(years: Iterable[int], cuts: Collection[str]) -> dict[str, str]:
    """Map the periods to read to the cuts that follow them. All between two cuts counts alike."""
    days = sorted(cuts)
    indexes = {part: bisect_left(days, str(last_day(part))) for part in _uncut_periods(years, cuts)}
    return {part: days[index] for part, index in indexes.items() if index < len(days)}


def _uncut_periods(years: Iterable[int], cuts: Collection[str]) -> Iterator[str]:
    """Cover the years with the fewest years, months and days of which none spans a cut."""
    divided = {part for cut in cuts for part in (cut[:4], cut[:7]) if str(last_day(part)) != cut}
    for year in map(str, years):
        if year not in divided:
            yield year
            continue
        for number in range(1, 13):
            month = f"{year}-{number:02}"
            if month in divided:
                yield from (f"{month}-{day + 1:02}" for day in range(last_day(month).day))
            else:
                yield month


def rows_url(register_id: str, organisation_id: str, period: Period) -> str:
    """Return the page of the rows that count for an organisation and a period."""
    query = f"organisation_id={organisation_id}&period={period.first}_{period.last}"
    return f"{REGISTERS_URL}/{register_id}?{query}"
