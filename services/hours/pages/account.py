"""A volunteer's hours as seen by their organisation's coordinators.

Serves the full statement at /hours/people/<volunteer> and a summary fragment for the profile page.
"""

from typing import Any

from flask import Response, request

from services.hours.cases import RECORDS
from services.hours.cases.records import list_records
from services.hours.context import Context
from services.hours.pages.common import (
    PAGE_SIZE,
    Bar,
    cursor,
    format_month,
    next_page_url,
    trim_leading_zeros,
)
from services.hours.views.access import authorise_read
from services.hours.views.balance import get_balance
from services.hours.views.certificates.listing import list_own_certificates
from services.hours.views.imported import imported_page
from services.hours.views.ledger.wallet import read_wallet
from services.hours.views.months import Month, monthly_hours
from services.hours.views.statement import read_statement
from shared.pages import Pages, fragment, show, t
from shared.pages.words import minutes
from shared.web import allow, current
from shared.web.problems import language

_CHART_MONTHS, _PREVIEW_ROWS = 12, 5


def pages(context: Context) -> Pages:
    """Build the statement page and the summary fragment."""
    routes = Pages("account", __name__, url_prefix="/hours")

    @routes.get("/people/<string:volunteer_id>")
    @allow("coordinator")
    def show_statement(volunteer_id: str) -> Response:
        """Show the volunteer's paginated statement."""
        authorise_read(volunteer_id, current(), context=context)
        name = (context.store.copies.person(volunteer_id) or {}).get("name", "")
        path = f"/hours/people/{volunteer_id}"
        statement = read_statement(
            volunteer_id, cursor(), PAGE_SIZE, context=context, language=language()
        )
        return show(
            "hours/account.html",
            title=t(f"时长明细：{name}", f"Statement: {name}"),
            back=(f"/office/people/{volunteer_id}", t("志愿者资料", "Volunteer profile")),
            of_another=volunteer_id != current().volunteer_id,
            lines=statement["items"],
            imported=imported_page(
                statement.get("imported", ()), request.args.get("imported", 1, int)
            ),
            next_href=next_page_url(path, statement["next_cursor"]),
            first_href=path if cursor() else "",
        )

    @routes.get("/parts/people/<string:volunteer_id>")
    @allow("coordinator")
    def summary_fragment(volunteer_id: str) -> Response:
        """Render the volunteer's balances, honours and latest entries."""
        authorise_read(volunteer_id, current(), context=context)
        return fragment("hours/parts/person.html", **_account_summary(volunteer_id, context))

    return routes


def _account_summary(volunteer_id: str, context: Context) -> dict[str, Any]:
    now, by = context.clock().astimezone(context.zone), current()
    months = monthly_hours(volunteer_id, Month.from_datetime(now), _CHART_MONTHS, context=context)
    statement = read_statement(
        volunteer_id, None, _PREVIEW_ROWS, context=context, language=language()
    )
    corrections = context.store.corrections.list_for_volunteer(volunteer_id, None, _PREVIEW_ROWS)
    return {
        "volunteer_id": volunteer_id,
        "of_another": volunteer_id != by.volunteer_id,
        "balance": get_balance(volunteer_id, now.date(), store=context.store),
        "waiting_minutes": context.store.unidentified.minutes(volunteer_id),
        "wallet": read_wallet(volunteer_id, now.date(), store=context.store),
        "bars": trim_leading_zeros([_month_bar(month) for month in months]),
        "lines": statement["items"],
        "corrections": corrections,
        "certificates": list_own_certificates(volunteer_id, None, _PREVIEW_ROWS, context=context)[
            "items"
        ],
        **{
            name: list_records(
                RECORDS[name], volunteer_id, None, _PREVIEW_ROWS, by=by, context=context
            )["items"]
            for name in ("honours", "trainings")
        },
    }


def _month_bar(month: dict[str, Any]) -> Bar:
    total_minutes = month["minutes"]
    return format_month(str(month["month"])), total_minutes, minutes(total_minutes)
