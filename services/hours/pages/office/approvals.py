"""Office pages where a parent organisation approves hours over the daily limit.

A long day is a day on which a volunteer exceeded the daily limit on hours.
"""

from datetime import date
from typing import Any

from flask import Response

from services.hours.domain.rules.refusals import NoSuchLongDay
from services.hours.http.approvals import LongDayBody
from services.hours.operations.rules.decide_long_day import (
    Decision,
    authorise_decision,
    decide_long_day,
    must_not_have_approved,
)
from services.hours.pages.office.common import OfficeContext, get_denial_message, redirect_to_next
from services.hours.views.office.details import read_long_day
from services.hours.views.rules.long_days import list_pending_approvals
from shared.pages import Both, Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.schemas import CursorArgs

HREF = "/office/approvals"


def pages(context: OfficeContext) -> Pages:
    """Build the pending list and the review page."""
    routes = Pages("approvals", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def list_pending_days() -> Response:
        """List the days that the caller can approve."""
        page = list_pending_approvals(current(), **load_query(CursorArgs()), store=context.store)
        title = t("超限时长", "Hours over the daily limit")
        return show("hours/office/approvals.html", title=title, **page)

    @routes.route("/<string:volunteer_id>/<string:day>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_day(volunteer_id: str, day: str) -> Response:
        """Show a day's extra hours, and approve or reject them."""
        by, service_day = current(), _parse_day(day)
        row = read_long_day(volunteer_id, service_day, by=by, context=context)
        form = Form({"decision": "approve"})
        if form.sent and form.attempt(lambda: _decide(form, volunteer_id, service_day, context)):
            remaining = list_pending_approvals(by, None, 2, store=context.store)["items"]
            return redirect_to_next(remaining, href, HREF, Both("已处理。", "Decision saved."))
        return show(
            "hours/office/approval.html",
            title=t("审核超限时长", "Review extra hours"),
            status=form.status,
            row=row,
            form=form,
            denial_reason=_denial_reason(row, context),
            high=min(row["minutes"] + row["held"], row["ceiling"] or 0),
            back=(HREF, t("超限时长", "Hours over the daily limit")),
        )

    return routes


def href(row: Any) -> str:
    """Return the URL of a day's review page."""
    return f"{HREF}/{row['volunteer_id']}/{row['date']}"


def _decide(form: Form, volunteer_id: str, day: date, context: OfficeContext) -> Any:
    body = form.load(LongDayBody())
    decision = Decision(body["decision"] == "approve", body["reason"], body["minutes_up_to"])
    return decide_long_day(volunteer_id, day, decision, by=current(), context=context)


def _denial_reason(row: Any, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot decide, or None if they can."""

    def check() -> None:
        authorise_decision(row, current(), context.store)
        must_not_have_approved(row, current())

    return get_denial_message(check)


def _parse_day(text: str) -> date:
    """Parse an ISO date. Raises NoSuchLongDay if it is invalid."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        raise NoSuchLongDay from None
