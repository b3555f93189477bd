"""Compute fill rates and no-shows from shifts and their sign-ups."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.programme.domain.records import Activity, RoleView, Shift, counter_id
from services.activities.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.programme.domain.staffing import Staffing, count_staffing
from services.activities.schedule.domain import get_state
from shared.office.overview.cache import FigureCache
from shared.office.overview.measures import (
    Overview,
    Reading,
    YearReadings,
    YearScope,
    overview_scope,
    rate,
)
from shared.refusal import NotFound
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.time.dates import year_in_review

_TREND_WEEKS = 8


class CountedShift(NamedTuple):
    """A shift's numbers. ``day`` is the local date of its start."""

    shift_id: str
    activity_id: str
    organisation_id: str
    day: date
    has_ended: bool
    is_lesson: bool
    is_short: bool
    staffing: Staffing


class WeekFilled(NamedTuple):
    """This week's fill rate and short shifts, and the rates of the weeks up to this one."""

    reading: Reading
    short: int
    trend: list[float | None]


class TurnoutFigures:
    """The activities service's measures."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._cache = FigureCache(context.clock, context.store.turnout.count_sign_ups)

    def overview(self, organisation_id: str | None, year: int | None, by: Identity) -> Overview:
        """Return a year's measures. Raises NotFound, OutOfScope, YearNotBegun."""
        home, today = self._authorise(organisation_id, by), self._context.today
        chosen = year or year_in_review(today)
        return self._cache.get((home["path"], chosen, today), lambda: self._overview(home, chosen))

    def week(self, organisation_id: str | None, by: Identity) -> WeekFilled:
        """Count this week's shifts, including those to come. Raises NotFound, OutOfScope."""
        home = self._authorise(organisation_id, by)
        key = (home["path"], self._context.today)
        return self._cache.get_promptly(key, lambda: self._week(home))

    def _authorise(self, organisation_id: str | None, by: Identity) -> Document:
        """Return the requested organisation or, for None, the caller's highest."""
        copies = self._context.store.copies
        if organisation_id:
            organisation = copies.known_organisation(organisation_id)
            by.must_reach("organiser", organisation["path"])
            return organisation
        if not (in_scope := copies.within(by.paths("organiser"))):
            raise NotFound(field="organisation_id")
        return min(in_scope, key=lambda row: (row["path"].count("/"), row["path"]))

    def _overview(self, organisation: Document, year: int) -> Overview:
        context = self._context
        scope = overview_scope(organisation, year, context.today, context.store.copies)
        fill, absence = self._year(scope.current)
        fill_before, absence_before = self._year(scope.previous)
        return scope.overview(
            scope.measure("fill_rate", fill, fill_before, scope.current.last_day),
            scope.measure("no_shows", absence, absence_before, scope.current.last_day),
        )

    def _year(self, tree: YearScope) -> tuple[YearReadings, YearReadings]:
        """Return the fill rates and no-show rates of the shifts that have ended."""
        shifts = self._list_shifts(tree.members, date(tree.year, 1, 1), date(tree.year + 1, 1, 1))
        ended = [shift for shift in shifts if shift.has_ended]
        absent = self._context.store.turnout.count_absent([*{row.activity_id for row in ended}])

        def no_show_rate(group: Iterable[CountedShift]) -> Reading:
            sessions = [shift for shift in group if not shift.is_lesson]
            return rate(
                sum(absent.get(shift.shift_id, 0) for shift in sessions),
                sum(shift.staffing.accepted for shift in sessions),
            )

        return _readings(ended, tree, _fill_rate), _readings(ended, tree, no_show_rate)

    def _week(self, organisation: Document) -> WeekFilled:
        today = self._context.today
        next_monday = today + timedelta(days=7 - today.weekday())
        first = next_monday - timedelta(weeks=_TREND_WEEKS)
        members = self._context.store.copies.within([organisation["path"]])
        weeks: list[list[CountedShift]] = [[] for _ in range(_TREND_WEEKS)]
        for shift in self._list_shifts(members, first, next_monday):
            weeks[(shift.day - first).days // 7].append(shift)
        short = sum(shift.is_short for shift in weeks[-1])
        return WeekFilled(_fill_rate(weeks[-1]), short, [_fill_rate(row)["value"] for row in weeks])

    def _list_shifts(
        self, organisations: Sequence[Document], first: date, after_last: date
    ) -> list[CountedShift]:
        store, zone, now = self._context.store, self._context.zone, self._context.clock()
        since, until = (datetime.combine(day, time(), zone) for day in (first, after_last))
        paths = [row["path"] for row in organisations]
        activities = store.turnout.list_activities(paths, since, until)
        taken = store.turnout.count_taken([activity["_id"] for activity in activities])
        return [
            CountedShift(
                shift["shift_id"],
                activity["_id"],
                activity["organisation_id"],
                shift["start"].astimezone(zone).date(),
                has_ended=shift["end"] <= now,
                is_lesson=any(get_credit_type(role) == TRAINING for role in shift["roles"]),
                staffing=(staffing := _count_staffing(shift, taken)),
                is_short=get_state(activity, shift, staffing, now) == "short",
            )
            for activity in activities
            for shift in activity["shifts"]
            if since <= shift["start"] < until and _was_offered(activity, shift)
        ]


def _was_offered(activity: Activity, shift: Shift) -> bool:
    """Check whether people could sign up for the shift, and it was not called off."""
    published_at, cancelled_at = activity["published_at"], activity.get("cancelled_at")
    if shift["cancelled"] is not None or published_at is None or shift["end"] <= published_at:
        return False
    return activity["status"] != "cancelled" or bool(cancelled_at and shift["end"] <= cancelled_at)


def _count_staffing(shift: Shift, taken: Mapping[str, int]) -> Staffing:
    """Count the needed, filled and accepted places. Applications and waitlists are not read."""
    roles: list[RoleView] = [
        {
            **role,
            "taken": taken.get(counter_id(shift["shift_id"], role["role_id"]), 0),
            "waiting": 0,
            "applied": 0,
            "free": 0,
        }
        for role in shift["roles"]
    ]
    return count_staffing(roles)


def _fill_rate(shifts: Sequence[CountedShift]) -> Reading:
    return rate(
        sum(shift.staffing.filled for shift in shifts),
        sum(shift.staffing.needed for shift in shifts),
    )


def _readings(
    shifts: Sequence[CountedShift],
    tree: YearScope,
    read: Callable[[Sequence[CountedShift]], Reading],
) -> YearReadings:
    by_month: defaultdict[int, list[CountedShift]] = defaultdict(list)
    by_unit: defaultdict[str, list[CountedShift]] = defaultdict(list)
    for shift in shifts:
        by_month[shift.day.month].append(shift)
        if shift.day <= tree.last_day:
            by_unit[tree.unit_ids.get(shift.organisation_id, "")].append(shift)
    return YearReadings(
        read([shift for unit in by_unit.values() for shift in unit]),
        lambda month: read(by_month[month]),
        lambda key: read(by_unit[key]),
    )
