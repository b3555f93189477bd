"""The public statistics page, /public, and its fragment for the home page."""

from datetime import datetime
from threading import Condition
from typing import Any

from cachetools import LRUCache, cached
from flask import Response

from services.hours.context import Context
from services.hours.core.page_components.pages.month_chart import build_month_chart
from services.hours.reporting.statistics.views import public_figures
from shared.pages import Pages, fragment, show, t
from shared.time.dates import add_months
from shared.time.periods import reported_month
from shared.web import allow


def pages(context: Context) -> Pages:
    """Build the page and the fragment, which share statistics that are counted once a minute."""
    routes = Pages("public", __name__)

    # The condition makes a crowd of visitors wait for one count.
    @cached(LRUCache(1), key=lambda now: f"{now:%F %R}", condition=Condition())
    def count(now: datetime) -> dict[str, Any]:
        return public_figures(now, store=context.store)

    def load_statistics() -> dict[str, Any]:
        now = context.clock().astimezone(context.zone)
        statistics = count(now)
        by_month = {row["month"]: row for row in statistics["months"]}
        with_hours = {month for month, row in by_month.items() if row["minutes"]}
        # A site without any recent hours has no month to report on but this one.
        first = reported_month(now.date(), with_hours or {f"{now:%Y-%m}"})
        return statistics | {
            "reported": by_month[f"{first:%Y-%m}"],
            "month_before": by_month[f"{add_months(first, -1):%Y-%m}"],
            "is_last_month": first.month != now.month,
        }

    @routes.get("/public")
    @allow("public")
    def show_statistics() -> Response:
        """Show hours for the last twelve months, and volunteers, teams and honours."""
        statistics = load_statistics()
        return show(
            "statistics/public.html",
            title=t("数据公开", "Public statistics"),
            chart=build_month_chart(statistics["months"]),
            **statistics,
        )

    @routes.get("/hours/parts/public")
    @allow("public")
    def statistics_fragment() -> Response:
        """Render the statistics fragment."""
        statistics = load_statistics()
        return fragment("statistics/public_part.html", **statistics)

    return routes
