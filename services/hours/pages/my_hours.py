"""The "My hours" pages: balance, monthly chart, statement and the history of each entry.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.pages.common import (
    PAGE_SIZE,
    cursor,
    format_month,
    method_label,
    next_page_url,
    trim_leading_zeros,
)
from services.hours.views.attendance_history import get_attendance_history
from services.hours.views.balance import get_balance
from services.hours.views.imported import imported_page
from services.hours.views.ledger.wallet import read_wallet
from services.hours.views.months import Month, monthly_hours
from services.hours.views.statement import read_statement
from shared.pages import Pages, fragment, show, t
from shared.pages.words import minutes
from shared.web import allow, current
from shared.web.problems import language

_CHART_MONTHS = 12


def pages(context: Context) -> Pages:
    """Build /hours, /hours/<journal> and the balance fragment embedded in other pages."""
    routes = Pages("pass_book", __name__, url_prefix="/hours")

    @routes.get("")
    @allow("volunteer")
    def show_statement() -> Response:
        """Show the caller's statement, with a summary on the first page only."""
        volunteer_id = current().volunteer_id
        lines = read_statement(
            volunteer_id, cursor(), PAGE_SIZE, context=context, language=language()
        )
        summary = {} if cursor() else _statement_summary(volunteer_id, context)
        return show(
            "hours/statement.html",
            title=t("我的时长", "My hours"),
            lines=lines["items"],
            imported=imported_page(lines.get("imported", ()), request.args.get("imported", 1, int)),
            next_href=next_page_url("/hours", lines["next_cursor"]),
            first_href="/hours" if cursor() else "",
            way=method_label,
            **summary,
        )

    @routes.get("/parts/me")
    @allow("volunteer")
    def balance_fragment() -> Response:
        """Render the caller's balance as a fragment."""
        balance = get_balance(current().volunteer_id, context.today, store=context.store)
        return fragment("hours/parts/me.html", balance=balance)

    @routes.get("/<string:journal_id>")
    @allow("volunteer")
    def show_entry(journal_id: str) -> Response:
        """Show an entry's credits, reversals and evidence."""
        chain = get_attendance_history(journal_id, current(), context=context, language=language())
        is_own = chain["volunteer_id"] == current().volunteer_id
        statement_url = f"/hours/people/{chain['volunteer_id']}"
        return show(
            "hours/line.html",
            title=chain["steps"][-1]["activity_title"],
            back=("/hours" if is_own else statement_url, t("时长明细", "Statement")),
            mine=is_own,
            way=method_label,
            **chain,
        )

    return routes


def _statement_summary(volunteer_id: str, context: Context) -> dict[str, Any]:
    """Return the summary shown above the statement: balances, honours and monthly chart."""
    today = context.today
    this_month = Month.from_datetime(context.clock().astimezone(context.zone))
    last = min(Month.read(request.args.get("until", "")) or this_month, this_month)
    months = monthly_hours(volunteer_id, last, _CHART_MONTHS, context=context)
    balance = get_balance(volunteer_id, today, store=context.store)
    next_star = balance["next_star"]
    return {
        "balance": balance,
        "goal": balance["minutes"] + next_star["minutes"] if next_star else None,
        "wallet": read_wallet(volunteer_id, today, store=context.store),
        "honours": context.store.honours.valid(volunteer_id),
        "bars": trim_leading_zeros([_month_bar(month) for month in months]),
        "span": tuple(format_month(str(months[index]["month"])) for index in (0, -1)),
        "earlier": f"/hours?until={last.plus(-_CHART_MONTHS)}#months",
        "later": f"/hours?until={last.plus(_CHART_MONTHS)}#months" if last < this_month else "",
    }


def _month_bar(month: dict[str, Any]) -> tuple[str, int, str]:
    text = minutes(month["minutes"])
    if month["back_minutes"]:
        back_entered = minutes(month["back_minutes"])
        text += t(f"（其中补录 {back_entered}）", f" (back-entries: {back_entered})")
    if month["imported_minutes"]:
        imported = minutes(month["imported_minutes"])
        text += t(f"（其中导入 {imported}）", f" (imported: {imported})")
    return format_month(str(month["month"])), month["minutes"], text
