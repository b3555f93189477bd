"""The period and filters that a schedule page shows, as its URL states them."""

from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta, tzinfo
from typing import Literal, Self
from urllib.parse import urlencode

from flask import request

from services.activities.core.rosters.pages.filters import NotADay
from services.activities.staffing.schedule.domain import ShiftFilter
from shared.pages import t
from shared.pages.words import on_day
from shared.time.dates import add_months

Span = Literal["day", "week", "month"]
PATHS: dict[Span, str] = {
    "day": "/office/schedule/day",
    "week": "/office/schedule",
    "month": "/office/schedule/month",
}
_FILTERS = ("organisation_id", "team_id", "kind", "short", "rows")
_YEARS = range(1901, 2200)


@dataclass(frozen=True, slots=True)
class Selection:
    """The day, week or month around ``day``, and the non-empty filters by parameter name."""

    span: Span
    day: date
    filters: dict[str, str]

    @property
    def first(self) -> date:
        offsets = {"day": 0, "week": self.day.weekday(), "month": self.day.day - 1}
        return self.day - timedelta(days=offsets[self.span])

    @property
    def last(self) -> date:
        return self.moved(1).first - timedelta(days=1)

    @property
    def days(self) -> list[date]:
        first = self.first
        return [first + timedelta(days=step) for step in range((self.last - first).days + 1)]

    @property
    def organisation_id(self) -> str | None:
        return self.filters.get("organisation_id")

    @property
    def shift_filter(self) -> ShiftFilter:
        filters = self.filters
        return ShiftFilter(filters.get("team_id"), filters.get("kind"), filters.get("short") == "1")

    def moved(self, steps: int) -> Self:
        if self.span == "month":
            return replace(self, day=add_months(self.day, steps))
        return replace(self, day=self.day + timedelta(steps * (7 if self.span == "week" else 1)))

    def period(self, zone: tzinfo) -> tuple[datetime, datetime]:
        """Return the midnights at which the selection starts and ends."""
        start = self.first
        end = self.moved(1).first
        return datetime.combine(start, time(), zone), datetime.combine(end, time(), zone)

    def query(self, **changes: str) -> str:
        """Return the query string with some parameters replaced; "" removes one."""
        params = {"date": self.day.isoformat(), **self.filters, **changes}
        return urlencode({name: value for name, value in params.items() if value})

    def url(self, span: Span | None = None, **changes: str) -> str:
        return f"{PATHS[span or self.span]}?{self.query(**changes)}"

    def label(self) -> str:
        first = self.first
        last = self.last
        if self.span == "day":
            return on_day(first)
        if self.span == "month":
            return t(f"{first.year}年{first.month}月", f"{first:%B} {first.year}")
        is_one_year = first.year == last.year
        zh_year, en_year = ("", "") if is_one_year else (f"{last.year}年", f" {first.year}")
        return t(
            f"{first.year}年{first.month}月{first.day}日至{zh_year}{last.month}月{last.day}日",
            f"{first.day} {first:%b}{en_year} to {last.day} {last:%b} {last.year}",
        )


def read_selection(span: Span, default_day: date) -> Selection:
    """Read the request's query string. Raises NotADay."""
    text = request.args.get("date", "").strip()
    try:
        day = date.fromisoformat(text) if text else default_day
    except ValueError:
        raise NotADay(field="date") from None
    if day.year not in _YEARS:
        raise NotADay(field="date")
    filters = {name: value for name in _FILTERS if (value := request.args.get(name, "").strip())}
    return Selection(span, day, filters)
