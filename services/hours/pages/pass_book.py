"""The "My hours" pages: balance, monthly chart, statement and the history of each entry."""

from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.pages.reading import LINES, cursor, on_month, onward, since_begun, way
from services.hours.views.balance import balance_of
from services.hours.views.chain import chain_of
from services.hours.views.ledger.wallet import wallet_of
from services.hours.views.months import Month, months_of
from services.hours.views.statement import statement_of
from shared.pages import Pages, fragment, show, t
from shared.pages.words import minutes
from shared.web import allow, current
from shared.web.problems import language

_YEAR = 12


def pages(context: Context) -> Pages:
    """Build /hours, /hours/<journal> and the balance fragment embedded in other pages."""
    routes = Pages("pass_book", __name__, url_prefix="/hours")
    _book(routes, context)
    _one_line(routes, context)
    return routes


def _book(routes: Pages, context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def book() -> Response:
        """Show the caller's statement, with a summary on the first page only."""
        volunteer_id = current().volunteer_id
        lines = statement_of(volunteer_id, cursor(), LINES, context=context, language=language())
        summary = {} if cursor() else _whole(volunteer_id, context)
        return show(
            "hours/pass_book.html",
            title=t("我的时长", "My hours"),
            lines=lines["items"],
            next_href=onward("/hours", lines["next_cursor"]),
            first_href="/hours" if cursor() else "",
            way=way,
            **summary,
        )

    @routes.get("/parts/me")
    @allow("volunteer")
    def part_me() -> Response:
        """Render the caller's balance as a fragment."""
        balance = balance_of(current().volunteer_id, context.today, store=context.store)
        return fragment("hours/parts/me.html", balance=balance)


def _one_line(routes: Pages, context: Context) -> None:
    @routes.get("/<string:journal_id>")
    @allow("volunteer")
    def one_line(journal_id: str) -> Response:
        """Show an entry's credits, reversals and evidence."""
        chain = chain_of(journal_id, current(), context=context, language=language())
        is_own = chain["volunteer_id"] == current().volunteer_id
        statement_url = f"/hours/people/{chain['volunteer_id']}"
        return show(
            "hours/line.html",
            title=chain["steps"][-1]["activity_title"],
            back=("/hours" if is_own else statement_url, t("时长明细", "Statement")),
            mine=is_own,
            way=way,
            minutes_now=chain.pop("minutes"),
            **chain,
        )


def _whole(volunteer_id: str, context: Context) -> dict[str, Any]:
    """Return the summary shown above the statement: balances, honours and monthly chart."""
    today = context.today
    this_month = Month.of(context.clock().astimezone(context.zone))
    last = min(Month.read(request.args.get("until", "")) or this_month, this_month)
    months = months_of(volunteer_id, last, _YEAR, context=context)
    balance = balance_of(volunteer_id, today, store=context.store)
    next_star = balance["next_star"]
    return {
        "balance": balance,
        "goal": balance["minutes"] + next_star["minutes"] if next_star else None,
        "wallet": wallet_of(volunteer_id, today, store=context.store),
        "honours": context.store.honours.valid(volunteer_id),
        "bars": since_begun([_bar(month) for month in months]),
        "span": tuple(on_month(str(months[index]["month"])) for index in (0, -1)),
        "earlier": f"/hours?until={last.plus(-_YEAR)}#months",
        "later": f"/hours?until={last.plus(_YEAR)}#months" if last < this_month else "",
    }


def _bar(month: dict[str, Any]) -> tuple[str, int, str]:
    text = minutes(month["minutes"])
    if month["back_minutes"]:
        back_entered = minutes(month["back_minutes"])
        text += t(f"（其中补录 {back_entered}）", f" (back-entries: {back_entered})")
    return on_month(str(month["month"])), month["minutes"], text
