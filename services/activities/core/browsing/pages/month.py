"""The public calendar of a month's activities."""

from calendar import Calendar
from datetime import date, timedelta

from flask import Response, request

from services.activities.context import Context
from services.activities.core.browsing.views.month import first_of_next_month, shifts_by_day
from shared.pages import Pages, show, t
from shared.web import allow

_YEARS = range(2000, 2101)


def pages(context: Context) -> Pages:
    routes = Pages("month", __name__)

    @routes.get("/calendar")
    @allow("public")
    def show_month() -> Response:
        today = context.today
        first = parse_month(request.args.get("month", ""), today)
        name = t(f"{first.year}年{first.month}月", f"{first:%B %Y}")
        return show(
            "browsing/calendar.html",
            title=t(f"活动日历：{name}", f"Calendar: {name}"),
            name=name,
            weeks=Calendar().monthdatescalendar(first.year, first.month),
            **shifts_by_day(first, context)._asdict(),
            month=first.month,
            today=today,
            previous_month=f"{first - timedelta(days=1):%Y-%m}",
            next_month=f"{first_of_next_month(first):%Y-%m}",
        )

    return routes


def parse_month(text: str, today: date) -> date:
    """Return the first day of a month such as 2026-11, or of the current month if it is invalid."""
    try:
        first_day = date.fromisoformat(f"{text}-01")
    except ValueError:
        return today.replace(day=1)
    return first_day if first_day.year in _YEARS else today.replace(day=1)
