"""A volunteer's hours as seen by their organisation's coordinators.

Serves the full statement at /hours/people/<volunteer> and a summary fragment for the profile page.
"""

from typing import Any

from flask import Response

from services.hours.cases import RECORDS
from services.hours.cases.records import records_of
from services.hours.context import Context
from services.hours.pages.reading import LINES, Bar, cursor, on_month, onward, since_begun
from services.hours.views.access import authorise_read
from services.hours.views.balance import balance_of
from services.hours.views.certificates.mine import certificates_of
from services.hours.views.ledger.wallet import wallet_of
from services.hours.views.months import Month, months_of
from services.hours.views.statement import statement_of
from shared.pages import Pages, fragment, show, t
from shared.pages.words import minutes
from shared.web import allow, current
from shared.web.problems import language

_YEAR, _SHORT = 12, 5


def pages(context: Context) -> Pages:
    """Build the statement page and the summary fragment."""
    routes = Pages("account", __name__, url_prefix="/hours")

    @routes.get("/people/<string:volunteer_id>")
    @allow("coordinator")
    def lines(volunteer_id: str) -> Response:
        """Show the volunteer's paginated statement."""
        authorise_read(volunteer_id, current(), context=context)
        name = (context.store.copies.person(volunteer_id) or {}).get("name", "")
        path = f"/hours/people/{volunteer_id}"
        statement = statement_of(
            volunteer_id, cursor(), LINES, context=context, language=language()
        )
        return show(
            "hours/account.html",
            title=t(f"时长明细：{name}", f"Statement: {name}"),
            back=(f"/office/people/{volunteer_id}", t("志愿者资料", "Volunteer profile")),
            of_another=volunteer_id != current().volunteer_id,
            lines=statement["items"],
            next_href=onward(path, statement["next_cursor"]),
            first_href=path if cursor() else "",
        )

    @routes.get("/parts/people/<string:volunteer_id>")
    @allow("coordinator")
    def part(volunteer_id: str) -> Response:
        """Render the volunteer's balances, honours and latest entries."""
        authorise_read(volunteer_id, current(), context=context)
        return fragment("hours/parts/person.html", **_account(volunteer_id, context))

    return routes


def _account(volunteer_id: str, context: Context) -> dict[str, Any]:
    now, by = context.clock().astimezone(context.zone), current()
    months = months_of(volunteer_id, Month.of(now), _YEAR, context=context)
    statement = statement_of(volunteer_id, None, _SHORT, context=context, language=language())
    corrections = context.store.corrections.list({"volunteer_id": volunteer_id}, None, _SHORT)
    return {
        "volunteer_id": volunteer_id,
        "of_another": volunteer_id != by.volunteer_id,
        "balance": balance_of(volunteer_id, now.date(), store=context.store),
        "waiting_minutes": context.store.unidentified.minutes(volunteer_id),
        "wallet": wallet_of(volunteer_id, now.date(), store=context.store),
        "bars": since_begun([_bar(month) for month in months]),
        "lines": statement["items"],
        "corrections": corrections,
        "certificates": certificates_of(volunteer_id, None, _SHORT, context=context)["items"],
        **{
            name: records_of(RECORDS[name], volunteer_id, None, _SHORT, by=by, context=context)[
                "items"
            ]
            for name in ("honours", "trainings")
        },
    }


def _bar(month: dict[str, Any]) -> Bar:
    total_minutes = month["minutes"]
    return on_month(str(month["month"])), total_minutes, minutes(total_minutes)
