"""A volunteer's own star rating (/stars) and honours, training and evaluations (/honours)."""

from typing import Any

from flask import Response, request

from services.hours.cases import RECORDS
from services.hours.cases.stars import STARS
from services.hours.context import Context
from services.hours.pages.common import PAGE_SIZE, cursor, next_page_url
from services.hours.views.balance import get_balance
from services.hours.views.stars import get_star_rating
from shared.cases import (
    CaseRepository,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def star_pages(context: Context) -> Pages:
    """Build the star rating page and its application route."""
    routes = Pages("stars", __name__, url_prefix="/stars")

    @routes.get("")
    @allow("volunteer")
    def show_my_stars() -> Response:
        """Show the caller's star rating."""
        return _render_stars(Form(), context)

    @routes.post("/apply")
    @allow("volunteer")
    def apply() -> Response:
        """Apply for the star rating the caller qualifies for."""
        form, by = Form(), current()
        if form.attempt(lambda: CaseRepository(STARS, context).create({}, by=by)):
            return done(
                "/stars",
                "申请已提交，审核结果会通知您。",
                "Application submitted. We will notify you of the decision.",
            )
        return _render_stars(form, context)

    return routes


def honour_pages(context: Context) -> Pages:
    """Build the page listing the caller's honours, training and evaluations."""
    routes = Pages("honours", __name__, url_prefix="/honours")

    @routes.get("")
    @allow("volunteer")
    def list_my_records() -> Response:
        """Show the latest records of each kind, or paginate one kind with ``?kind=``."""
        by, kind = current(), request.args.get("kind", "")
        kinds = {kind: RECORDS[kind]} if kind in RECORDS else RECORDS
        after = cursor() if kind in RECORDS else None
        records = {
            name: CaseRepository(record_kind, context).own_page(
                by=by, cursor=after, limit=PAGE_SIZE
            )
            for name, record_kind in kinds.items()
        }
        return show(
            "hours/honours.html",
            title=t("荣誉、培训与评价", "Honours, training and evaluations"),
            back=("/hours", t("我的时长", "My hours")),
            records=records,
            next_urls={
                name: next_page_url(f"/honours?kind={name}", page["next_cursor"])
                for name, page in records.items()
            },
        )

    return routes


def _render_stars(form: Form, context: Context) -> Response:
    by, today = current(), context.today
    account: Any = context.store.accounts.find_for_volunteer(by.volunteer_id) or {"minutes": 0}
    star = get_star_rating(by.volunteer_id, account, today, store=context.store)
    return show(
        "hours/stars.html",
        title=t("我的星级", "My star rating"),
        status=form.status,
        back=("/hours", t("我的时长", "My hours")),
        form=form,
        balance=get_balance(by.volunteer_id, today, store=context.store),
        star=star,
        applications=CaseRepository(STARS, context).own_page(by=by, limit=PAGE_SIZE)["items"],
    )
