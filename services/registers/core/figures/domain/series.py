"""An organisation's year of service in running counts, which are read instead of the fact rows.

Distinct volunteers cannot be added up over days, so each counts once, on their first day in the
period. The volunteers up to any day are then a sum.

See shared/office/overview/series.py. The counts are:

people, minutes       attendances and minutes
imported              the imported ones among the minutes
year, month, half     volunteers by their first slot in the year, each month and the second half
newcomers, returned   volunteers by their first record ever, unless it was imported, and those of
                      them who came back
"""

from calendar import monthrange

from services.registers.core.figures.domain.figures import Figure, Period
from services.registers.core.figures.domain.service_rows import IMPORTED
from shared.office.overview.series import (
    WHOLE_MONTH,
    WHOLE_YEAR,
    Slots,
    slot_of,
)

_IMPORTED_HOURS = Figure("sum:minutes", {"what": "presence", "kind": IMPORTED})
_SUMS = {"sum:people": "people", "sum:minutes": "minutes"}
SECOND_HALF = Slots("0701", "1299")


def slots_of(period: Period) -> Slots:
    """Return the slots of a period that starts with a month and stays within its year."""
    first, last = map(slot_of, period)
    if (first, last) == ("0101", "1231"):
        return Slots(first, WHOLE_YEAR)
    year, month, day = map(int, period.last.split("-"))
    return Slots(first, last if day < monthrange(year, month)[1] else last[:2] + WHOLE_MONTH)


def count_for(figure: Figure, period: Period) -> str | None:
    """Name the count whose total over the period is this figure, if there is one."""
    first, last = period
    if figure.timing != "in" or first[:4] != last[:4] or not first.endswith("-01"):
        return None
    if figure.filters != {"what": "presence"}:
        return "imported" if figure == _IMPORTED_HOURS else None
    if figure.aggregate != "different:who":
        return _SUMS.get(figure.aggregate)
    return "month" if first[:7] == last[:7] else {"01": "year", "07": "half"}.get(first[5:7])
