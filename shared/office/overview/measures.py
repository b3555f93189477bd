"""The shape in which each service gives its measures, and the periods and units that they cover.

Each measure is compared with the year before: in total, by month and by unit.
"""

from calendar import monthrange
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple, TypedDict

from shared.refusal import Invalid
from shared.replicas.records import OrganisationReplica
from shared.replicas.volunteers import Replicas

MEASURES = ("hours", "volunteers", "fill_rate", "no_shows", "retention")
"""In display order. Each is a key of shared.pages.figure_definitions.DEFINITIONS."""
RATES = ("fill_rate", "no_shows", "retention")
MONTHS = range(1, 13)


class YearNotBegun(Invalid):
    zh = "该年度尚未开始。"
    en = "That year has not begun."


class MeasureValue(TypedDict):
    """A value, or None for no figure. A rate is the percentage ``count`` of ``out_of``."""

    value: float | None
    count: int | None
    out_of: int | None
    too_early: bool  # no value yet, as while newcomers still have time to return


class Comparison(TypedDict):
    current: MeasureValue
    previous: MeasureValue


class MonthComparison(Comparison):
    month: int


class UnitComparison(Comparison):
    organisation_id: str
    name: str


class Measure(TypedDict):
    """``total`` and ``organisations`` cover 1 January to ``last_day``, and the same a year earlier.

    ``months`` are whole months.
    """

    name: str
    last_day: str | None
    total: Comparison
    months: list[MonthComparison]
    organisations: list[UnitComparison]


class Overview(TypedDict):
    organisation_id: str
    year: int
    measures: list[Measure]


NO_FIGURE: MeasureValue = {"value": None, "count": None, "out_of": None, "too_early": False}
TOO_EARLY: MeasureValue = {**NO_FIGURE, "too_early": True}


def amount(value: float) -> MeasureValue:
    return {**NO_FIGURE, "value": value}


def rate(count: int, out_of: int) -> MeasureValue:
    """Return a percentage, or no figure if there is no denominator."""
    if not out_of:
        return NO_FIGURE
    value = round(100 * count / out_of, 1)
    return {"value": value, "count": count, "out_of": out_of, "too_early": False}


def month_end(year: int, month: int) -> date:
    return date(year, month, monthrange(year, month)[1])


def year_before(day: date) -> date:
    """Return the same day a year earlier. Month ends match: 2025-02-28 gives 2024-02-29."""
    is_month_end = day == month_end(day.year, day.month)
    return month_end(day.year - 1, day.month) if is_month_end else day.replace(year=day.year - 1)


class YearReadings(NamedTuple):
    """One measure in one year. Each function gives the reading of a month or a unit."""

    total: MeasureValue
    of_month: Callable[[int], MeasureValue]
    of_unit: Callable[[str], MeasureValue]


@dataclass(frozen=True)
class YearScope:
    """An organisation's tree as it was in one year, and the part of that year to compare."""

    last_day: date
    units: Mapping[str, str]
    """The names of the organisation and its children, by id."""

    @property
    def year(self) -> int:
        return self.last_day.year


@dataclass(frozen=True)
class OverviewScope:
    """The organisation and the two years of an overview."""

    organisation: OrganisationReplica
    today: date
    current: YearScope
    previous: YearScope

    def measure(
        self, name: str, current: YearReadings, previous: YearReadings, last_day: date | None
    ) -> Measure:
        """Pair the two years' readings. Months that have not begun have no figure."""
        months: list[MonthComparison] = [
            {
                "month": month,
                "current": NO_FIGURE
                if date(self.current.year, month, 1) > self.today
                else current.of_month(month),
                "previous": previous.of_month(month),
            }
            for month in MONTHS
        ]
        units: list[UnitComparison] = [
            {
                "organisation_id": key,
                "name": unit_name,
                "current": current.of_unit(key) if key in self.current.units else NO_FIGURE,
                "previous": previous.of_unit(key) if key in self.previous.units else NO_FIGURE,
            }
            for key, unit_name in {**self.current.units, **self.previous.units}.items()
        ]
        return {
            "name": name,
            "last_day": last_day.isoformat() if last_day else None,
            "total": {"current": current.total, "previous": previous.total},
            "months": months,
            "organisations": units,
        }

    def overview(self, *measures: Measure) -> Overview:
        key = self.organisation["_id"]
        return {"organisation_id": key, "year": self.current.year, "measures": [*measures]}


def overview_scope(
    organisation: OrganisationReplica, year: int, today: date, replicas: Replicas
) -> OverviewScope:
    """Return the scope for ``year`` up to today. Raises YearNotBegun."""
    if year > today.year:
        raise YearNotBegun(field="year")
    last_day = min(today, date(year, 12, 31))
    current, previous = (
        YearScope(day, replicas.units_in_year(organisation["path"], day.year))
        for day in (last_day, year_before(last_day))
    )
    return OverviewScope(organisation, today, current, previous)
