"""The rows and periods of the table of the work, and the retention of newcomers."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import lru_cache

from services.registers.core.figures.domain.figures import Figure, Period, period_of
from services.registers.core.figures.domain.histories import RETURN_WITHIN
from services.registers.core.figures.domain.work import WORK_FIGURES
from shared.time.periods import first_day, is_day, last_day

HOURS = Figure("sum:minutes", {"what": "presence"})
VOLUNTEERS = Figure("different:who", {"what": "presence"})
TABLE_FIGURES = {**WORK_FIGURES, "volunteers": VOLUNTEERS, "hours": HOURS}
"""The table's columns, in order."""
CARE_FIGURES = ("consoled", "consolation_money")
"""The columns that count confidential records of families, which only coordinators get."""
TOTAL = "total"
"""The key of the whole organisation, among the ids of its units."""
UNCOUNTED = "without_head_count"
WITHOUT_AMOUNT = "without_amount"
UNDATED = "undated_activities"

Figures = dict[str, float | None]
"""Values by the names of TABLE_FIGURES, in hours and yuan. None is unknown."""


@dataclass(frozen=True, kw_only=True)
class WorkRow:
    """The figures of one unit, or of the whole organisation."""

    organisation_id: str
    name: str
    level: str
    is_own: bool = False
    """The row has the organisation's own records, without those below it."""
    is_readable: bool = True
    """The reader may open the unit's own table. Not so if it has moved out of her reach."""
    current: Figures
    previous: Figures | None
    """The same days of the year before. None if the period is longer than a year."""
    has_records: bool
    """Any work was recorded in the period, also of a kind that has no column."""
    uncounted_ids: list[str] = field(default_factory=list)
    """The fact rows of the activities and classes that have no head count."""
    without_amount_ids: list[str] = field(default_factory=list)
    """The fact rows of the support visits that state neither money nor goods."""
    undated_ids: list[str] = field(default_factory=list)
    """The fact rows of the activities that are left out: the period cuts their month or year."""

    @property
    def is_village(self) -> bool:
        return self.level in ("village", "grid")

    @property
    def without_head_count(self) -> int:
        return len(self.uncounted_ids)

    @property
    def without_amount(self) -> int:
        return len(self.without_amount_ids)

    @property
    def undated_activities(self) -> int:
        return len(self.undated_ids)

    @property
    def is_idle(self) -> bool:
        """Nothing was recorded that lies, or may lie, within the period."""
        return not (self.has_records or self.undated_ids)


@dataclass(frozen=True, kw_only=True)
class WorkTable:
    """The work of an organisation in a period. Without organisations below, it has no ``rows``."""

    period: Period
    previous_period: Period | None
    by_home: bool
    total: WorkRow
    rows: list[WorkRow]
    undated_hours: float
    """Imported hours that are left out, because their month or year reaches beyond the period."""
    previous_undated_hours: float
    previous_undated_activities: int


def split_by_year(period: Period) -> Iterator[tuple[int, Period]]:
    """Yield each year with its part of the period. Every year has its own tree of organisations."""
    for year in range(int(period.first[:4]), int(period.last[:4]) + 1):
        first, last = period_of(year)
        yield year, Period(max(first, period.first), min(last, period.last))


@lru_cache(maxsize=4_096)
def span_of(day: str) -> Period:
    """Return the days that a record's date stands for.

    >>> span_of("2026-02")
    Period(first='2026-02-01', last='2026-02-28')
    """
    if is_day(day):
        return Period(day, day)
    return Period(first_day(day).isoformat(), last_day(day).isoformat())


def unit_of(path: str, root_id: str) -> str:
    """Return the id of the unit that contains a path or location under the root.

    >>> unit_of("/county/town/village/", "county"), unit_of("/county/", "county")
    ('town', 'county')
    """
    return path.partition(f"/{root_id}/")[2].partition("/")[0] or root_id


def last_judged_day(today: date) -> date:
    """Return the end of the latest month whose newcomers have all had their time to return."""
    return (today - RETURN_WITHIN).replace(day=1) - timedelta(days=1)
