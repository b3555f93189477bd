"""Choose the days of duties and weekly series that are archived together, as one item a month."""

from collections.abc import Collection, Sequence
from datetime import timedelta, tzinfo
from typing import NamedTuple

from services.activities.core.programme.domain.records import Activity, required


class SeriesMonth(NamedTuple):
    """A month of a duty or series. After a merger, each organisation has its own days."""

    series_id: str
    organisation_id: str
    month: str

    @property
    def key(self) -> str:
        return "/".join(("series", *self))


def choose_months(
    activities: Sequence[Activity], numbered_keys: Collection[str], zone: tzinfo, *, by_month: bool
) -> dict[SeriesMonth, list[Activity]]:
    """Return the days of each month that is one item, oldest first.

    A file number is permanent, so a month keeps the form in which it was first archived. If March
    was archived day by day, a day that is added to March later is an item of its own too.
    """
    months = {}
    for month, days in _group_by_month(activities, zone).items():
        unnumbered = [day for day in days if day["_id"] not in numbered_keys]
        is_new = unnumbered == days
        is_routine = "duty_id" in days[0] or len(days) > 1
        if unnumbered and (month.key in numbered_keys or (by_month and is_new and is_routine)):
            months[month] = unnumbered
    return months


def _group_by_month(
    activities: Sequence[Activity], zone: tzinfo
) -> dict[SeriesMonth, list[Activity]]:
    series_ids = {activity["series"] for activity in activities if activity.get("series")}
    # A series is named after its first week, which has no ``series`` itself.
    days = [day for day in activities if (day.get("series") or day["_id"]) in series_ids]
    months: dict[SeriesMonth, list[Activity]] = {}
    for day in sorted(days, key=lambda day: (required(day["starts_at"]), day["_id"])):
        start = required(day["starts_at"]).astimezone(zone)
        end = (required(day["ends_at"]) - timedelta(seconds=1)).astimezone(zone)
        # The night of 31 December belongs to the next year's archive, so it is an item by itself.
        if start.year == end.year:
            series_id = day.get("series") or day["_id"]
            month = SeriesMonth(series_id, day["organisation_id"], f"{start:%Y-%m}")
            months.setdefault(month, []).append(day)
    return months
