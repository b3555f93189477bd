"""List a month's shifts by day, for the public calendar."""

from collections import defaultdict
from datetime import date, datetime, time, timedelta
from typing import NamedTuple, TypedDict

from services.activities.context import Context
from services.activities.core.programme.views import clean_activities

_MAX_PER_MONTH = 1000


class CalendarEntry(TypedDict):
    activity_id: str
    title: str
    start: datetime


class CalendarMonth(NamedTuple):
    days: dict[date, list[CalendarEntry]]
    unlisted: list[date]  # the rest of a month that has too many activities


def shifts_by_day(first: date, context: Context) -> CalendarMonth:
    """Return a month's shifts by local day.

    ``first`` is the month's first day. An overnight shift is listed on the day it starts.
    """
    begin = datetime.combine(first, time(), context.zone)
    end = datetime.combine(first_of_next_month(first), time(), context.zone)
    rows = context.store.programme.list_starting_between(
        begin, end, _MAX_PER_MONTH + 1, include_ended=True
    )
    unlisted: list[date] = []
    if len(rows) > _MAX_PER_MONTH:
        # The rows come by shift start, so the month is complete only before the day of the last
        # row. That day and the later ones are reported as unlisted, and not shown in part.
        starts = (shift["start"] for shift in rows[-1]["shifts"] if shift["start"] >= begin)
        cut = min(starts).astimezone(context.zone).date()
        unlisted = [cut + timedelta(days=count) for count in range((end.date() - cut).days)]
        end = datetime.combine(cut, time(), context.zone)
    days: dict[date, list[CalendarEntry]] = defaultdict(list)
    for row in clean_activities(rows, context):
        for shift in row["shifts"]:
            if shift["cancelled"] is None and begin <= shift["start"] < end:
                entry: CalendarEntry = {
                    "activity_id": row["_id"],
                    "title": row["title"],
                    "start": shift["start"],
                }
                days[shift["start"].astimezone(context.zone).date()].append(entry)
    listed = {day: sorted(days[day], key=lambda item: item["start"]) for day in sorted(days)}
    return CalendarMonth(listed, unlisted)


def first_of_next_month(first: date) -> date:
    """Return the first day of the next month."""
    return (first.replace(day=1) + timedelta(days=32)).replace(day=1)
