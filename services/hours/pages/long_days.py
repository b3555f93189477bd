"""The page /hours/long-days: a volunteer's hours over the daily limit and their approval status.

A long day is a day on which a volunteer exceeded the daily limit on hours.
"""

from flask import Response

from services.hours.pages.common import PAGE_SIZE, cursor, next_page_url
from services.hours.store import Store
from services.hours.views.rules.long_days import list_volunteer_long_days
from shared.pages import Pages, show, t
from shared.web import allow, current

HREF = "/hours/long-days"


def pages(store: Store) -> Pages:
    """Build the page listing the caller's extra hours, newest first."""
    routes = Pages("long_days", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("volunteer")
    def list_my_extra_hours() -> Response:
        """Show each day with its attendances and decisions."""
        page = list_volunteer_long_days(current().volunteer_id, cursor(), PAGE_SIZE, store=store)
        return show(
            "hours/long_days.html",
            title=t("超限时长", "Hours over the daily limit"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            next_href=next_page_url(HREF, page["next_cursor"]),
        )

    return routes
