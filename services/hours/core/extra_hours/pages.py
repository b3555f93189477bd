"""Extra hours pages: a volunteer's own (/hours/long-days), and their approval in the office.

A day's fields are described in ledger/domain/approval_types.py.
"""

from datetime import date
from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.core.extra_hours.domain import parse_long_day
from services.hours.core.extra_hours.operations import (
    Decision,
    authorise_decision,
    decide_long_day,
    must_not_have_approved,
)
from services.hours.core.extra_hours.schemas import LongDayBody
from services.hours.core.extra_hours.views import (
    list_decided_approvals,
    list_pending_approvals,
    list_volunteer_long_days,
    read_long_day,
)
from services.hours.core.ledger.domain.approval_types import Approval
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.core.page_components.pages.office import (
    OfficeContext,
    get_denial_message,
    redirect_to_next,
)
from services.hours.core.page_components.pages.statuses import (
    BADGES,
    WAITING_LABEL,
    Badge,
)
from shared.pages import Bilingual, Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.schemas import CursorArgs, WholeNumber

VOLUNTEER_HREF = "/hours/long-days"

OFFICE_HREF = "/office/approvals"
_WITHIN_LIMIT = Badge(Bilingual("未超上限", "Within the limit"))


class LongDayForm(LongDayBody):
    """A decision, with the number of earlier ones that its page showed."""

    decisions_seen = WholeNumber(load_default=None, min=0, max=10_000)


def volunteer_pages(context: Context) -> Pages:
    """Build the page listing the caller's extra hours, newest first."""
    routes = Pages("long_days", __name__, url_prefix=VOLUNTEER_HREF)

    @routes.get("")
    @allow("volunteer")
    def list_my_extra_hours() -> Response:
        """Show each day with its attendances and decisions."""
        page = list_volunteer_long_days(
            current().volunteer_id, cursor(), PAGE_SIZE, context=context
        )
        return show(
            "extra_hours/long_days.html",
            title=t("超限时长", "Hours over the daily limit"),
            back=("/hours", t("我的时长", "My hours")),
            items=page["items"],
            next_href=next_page_url(VOLUNTEER_HREF, page["next_cursor"]),
        )

    return routes


def office_pages(context: OfficeContext) -> Pages:
    """Build the pending list and the review page."""
    routes = Pages("approvals", __name__, url_prefix=OFFICE_HREF)

    @routes.get("")
    @allow("coordinator")
    def list_pending_days() -> Response:
        """List the days that the caller can approve, or with ``?state=decided`` the history."""
        is_history = request.args.get("state") == "decided"
        list_days = list_decided_approvals if is_history else list_pending_approvals
        page = list_days(current(), **load_query(CursorArgs()), context=context)
        return show(
            "extra_hours/approvals.html",
            title=t("超限时长", "Hours over the daily limit"),
            state="decided" if is_history else "waiting",
            states=[("waiting", WAITING_LABEL), ("decided", t("已处理", "Decided"))],
            rows=[(href(row), row, _badge(row)) for row in page["items"]],
            next_cursor=page["next_cursor"],
            nothing=t("还没有处理过超限时长。", "No decisions yet.")
            if is_history
            else t("没有待审核的超限时长。", "No hours to approve."),
        )

    @routes.route("/<string:volunteer_id>/<string:day>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_day(volunteer_id: str, day: str) -> Response:
        """Show a day's extra hours, and approve or reject them."""
        by = current()
        service_day = parse_long_day(day)
        row = read_long_day(volunteer_id, service_day, by=by, context=context)
        form = Form({"decision": "approve"})
        if form.sent and form.attempt(lambda: _decide(form, volunteer_id, service_day, context)):
            remaining = list_pending_approvals(by, None, 2, context=context)["items"]
            return redirect_to_next(
                remaining, href, OFFICE_HREF, Bilingual("处理结果已保存。", "Decision saved.")
            )
        return show(
            "extra_hours/approval.html",
            title=t("审核超限时长", "Review extra hours"),
            status=form.status,
            row=row,
            badge=_badge(row),
            needs_next_level=row["minutes"] + row["held"] > (row["ceiling"] or 0),
            form=form,
            denial_reason=_denial_reason(row, context),
            high=min(row["minutes"] + row["held"], row["ceiling"] or 0),
            back=(OFFICE_HREF, t("超限时长", "Hours over the daily limit")),
        )

    return routes


def href(row: Any) -> str:
    """Return the URL of a day's review page."""
    return f"{OFFICE_HREF}/{row['volunteer_id']}/{row['date']}"


def _badge(row: Any) -> Badge:
    if row["waiting"]:
        return BADGES["open"]
    if not row["decisions"]:
        return _WITHIN_LIMIT
    return BADGES["approved" if row["decisions"][-1]["decision"] == "approved" else "declined"]


def _decide(form: Form, volunteer_id: str, day: date, context: OfficeContext) -> Approval:
    body = form.load(LongDayForm())
    decision = Decision(
        body["decision"] == "approve", body["reason"], body["minutes_up_to"], body["decisions_seen"]
    )
    return decide_long_day(volunteer_id, day, decision, by=current(), context=context)


def _denial_reason(row: Any, context: OfficeContext) -> str | None:
    """Return the reason the caller cannot decide, or None if they can."""

    def check() -> None:
        authorise_decision(row, current(), context)
        must_not_have_approved(row, current(), context)

    return get_denial_message(check)
