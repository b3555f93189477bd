"""Read a volunteer's hours by month, for the chart on their statement."""

from collections import Counter
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.domain.imported import imported_minutes

_MONTHS_A_YEAR = 12
_EARLIEST, _LATEST = 1990, 2200


class Month(NamedTuple):
    """A calendar month; ``number`` is 1 to 12."""

    year: int
    number: int

    @classmethod
    def from_datetime(cls, at: datetime) -> "Month":
        return cls(at.year, at.month)

    @classmethod
    def read(cls, text: str) -> "Month | None":
        """Parse "2026-05"; return None if it is malformed or out of range."""
        year, _, number = text.partition("-")
        if not (year.isascii() and year.isdigit() and number.isascii() and number.isdigit()):
            return None
        is_valid = len(year) == 4 and len(number) == 2 and 1 <= int(number) <= _MONTHS_A_YEAR
        return (
            cls(int(year), int(number)) if is_valid and _EARLIEST <= int(year) < _LATEST else None
        )

    def __str__(self) -> str:
        return f"{self.year}-{self.number:02d}"

    def plus(self, months: int) -> "Month":
        """Add a number of months, which may be negative."""
        year, number = divmod(self.year * _MONTHS_A_YEAR + self.number - 1 + months, _MONTHS_A_YEAR)
        return Month(year, number + 1)

    def begins(self, zone: tzinfo) -> datetime:
        return datetime(self.year, self.number, 1, tzinfo=zone)


def monthly_hours(
    volunteer_id: str, last: Month, count: int, *, context: Context
) -> list[dict[str, Any]]:
    """Return [{month, minutes, back_minutes, imported_minutes}] for the months up to ``last``.

    Months without hours are included. ``back_minutes`` is the back-entered part.
    """
    first = last.plus(1 - count)
    span = (first.begins(context.zone), last.plus(1).begins(context.zone))
    totals = {
        row["_id"]: row
        for row in context.store.volunteer_totals.months(volunteer_id, *span, context.zone.key)
    }
    imported: Counter[str] = Counter()
    for credit in context.store.imported.active([volunteer_id]):
        imported[(credit["date"] or "")[:7]] += imported_minutes(credit)
    months = [first.plus(step) for step in range(count)]
    return [
        {
            "month": month,
            "minutes": totals.get(str(month), {}).get("minutes", 0) + imported[str(month)],
            "imported_minutes": imported[str(month)],
            "back_minutes": totals.get(str(month), {}).get("back_minutes", 0),
        }
        for month in months
    ]
