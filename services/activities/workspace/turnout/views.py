"""Read fill rates and no-shows from the series.

A *reading* is one rate with its two counts, such as 8 places filled out of 10 needed. *Units* are
the organisations by which the overview is broken down.
"""

from collections.abc import Collection, Iterable
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.workspace.turnout.domain import add_shifts
from services.activities.workspace.turnout.store import ShortShift
from shared.office.overview.measures import (
    MeasureValue,
    Overview,
    YearReadings,
    overview_scope,
    rate,
)
from shared.office.overview.series import (
    Series,
    Slots,
    Tally,
    YearSeries,
    month_slots,
    series_id,
    slot_of,
)
from shared.refusal import NotFound
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import one_snapshot
from shared.storage.read_cache import cacheable
from shared.time.dates import year_in_review

_TREND_WEEKS = 8
_RATES = {"fill_rate": ("filled", "needed"), "no_shows": ("absent", "expected")}


class WeekFilled(NamedTuple):
    """The current week's fill rate and short shifts, and the rates of the weeks up to it."""

    organisation_id: str
    reading: MeasureValue
    short: int
    trend: list[float | None]


class TurnoutFigures:
    """The activities service's measures."""

    def __init__(self, context: Context) -> None:
        self._context = context

    def overview(self, organisation_id: str | None, year: int | None, by: Identity) -> Overview:
        """Return a year's measures. Raises NotFound, OutOfScope, YearNotBegun."""
        home = self._authorise(organisation_id, by)
        today = self._context.today
        return self._overview(home, year or year_in_review(today))

    def week(self, by: Identity, drafted: Collection[str]) -> WeekFilled:
        """Count this week's shifts, including those to come. Raises NotFound, OutOfScope.

        The shifts whose ids are ``drafted`` do not count as short.
        """
        path = min(by.paths("organiser"), key=lambda path: (path.count("/"), path), default="/")
        if path == "/":
            path = self._authorise(None, by)["path"]
        return self._week(path, drafted)

    def _authorise(self, organisation_id: str | None, by: Identity) -> OrganisationReplica:
        """Return the requested organisation or, for None, the caller's highest."""
        replicas = self._context.store.replicas
        if organisation_id:
            organisation = replicas.known_organisation(organisation_id)
            by.must_reach("organiser", organisation["path"])
            return organisation
        if highest := replicas.highest(by.paths("organiser")):
            return highest
        raise NotFound(field="organisation_id")

    def _overview(self, organisation: OrganisationReplica, year: int) -> Overview:
        context = self._context
        scope = overview_scope(organisation, year, context.today, context.store.replicas)
        root = organisation["_id"]
        units = {tree.year: tree.units for tree in (scope.current, scope.previous)}
        # The corrections must agree with the series. The tree need not, so it comes from the cache.
        with one_snapshot(context.store.database):
            latest = self._adjustments([series_id(each, root) for each in units])
            current, previous = context.store.turnout.series.of_units_by_year(root, units, latest)
        return scope.overview(
            *(
                scope.measure(
                    name,
                    _readings(name, current, scope.current.last_day, context.today),
                    _readings(name, previous, scope.previous.last_day, context.today),
                    scope.current.last_day,
                )
                for name in _RATES
            )
        )

    def _adjustments(self, series: list[str]) -> Tally:
        """Return corrections to the stored series, so that a shift counts from its end.

        They subtract the shifts up to today that have not ended, and add the absent people of ended
        shifts who are not yet marked as no-shows.
        """
        context = self._context
        now = self._context.clock()
        tally = Tally()
        closes_by = now + timedelta(minutes=context.settings.check_out_closes_minutes)
        add_shifts(tally, context.store.turnout.list_unfinished(series, context.today, now), -1)
        add_shifts(tally, context.store.turnout.list_unmarked(series, now, closes_by))
        return tally

    def _week(self, path: str, drafted: Collection[str]) -> WeekFilled:
        # The organisation's own id: "/county/town/" gives "town".
        root = path.split("/")[-2]
        context = self._context
        today = self._context.today
        turnout = self._context.store.turnout
        next_monday = today + timedelta(days=7 - today.weekday())
        days = [next_monday - timedelta(days=back) for back in range(7 * _TREND_WEEKS, 0, -1)]
        years = turnout.series.of_years({day.year for day in days}, root)

        def total(name: str, week: list[date]) -> int:
            return sum(years[day.year].on_day(name, day) for day in week)

        weeks = (days[start : start + 7] for start in range(0, len(days), 7))
        rates = [rate(total("filled", week), total("needed", week)) for week in weeks]
        until = datetime.combine(next_monday, time(), context.zone)
        short = sum(shift.start < until for shift in list_short_soon(context, [path], drafted))
        return WeekFilled(root, rates[-1], short, [reading["value"] for reading in rates])


def end_of_next_week(context: Context) -> datetime:
    today = context.today
    return datetime.combine(today + timedelta(days=14 - today.weekday()), time(), context.zone)


@cacheable
def list_short_soon(
    context: Context, paths: Iterable[str], drafted: Collection[str] = ()
) -> list[ShortShift]:
    """List the short shifts of this week and the next, except those whose ids are ``drafted``."""
    shifts = context.store.turnout.list_short(paths, context.clock(), end_of_next_week(context))
    return [shift for shift in shifts if shift.shift_id not in drafted]


def _readings(name: str, year: YearSeries, last_day: date, today: date) -> YearReadings:
    """Read a rate up to ``last_day``, and that of each month without the days after ``today``."""
    period = Slots("0101", slot_of(last_day.isoformat()))
    latest = slot_of(min(today, date(year.year, 12, 31)).isoformat())

    def read(series: Series, slots: Slots) -> MeasureValue:
        begun = Slots(slots.first, min(slots.last, latest))
        return rate(*(series.total(count, begun) for count in _RATES[name]))

    return YearReadings(
        read(year.total, period),
        lambda month: read(year.total, month_slots(month, month)),
        lambda key: read(year.units[key], period),
    )
