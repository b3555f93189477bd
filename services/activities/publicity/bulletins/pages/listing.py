"""The page on which a month's activities are chosen, with the year's bulletins."""

from datetime import date

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.publishing.pages.options import organisation_options
from services.activities.publicity.bulletins.domain.records import MAX_ACTIVITIES
from services.activities.publicity.bulletins.operations import start_bulletin
from services.activities.publicity.bulletins.schemas import NewBulletin
from services.activities.publicity.bulletins.views import listing
from shared.pages import Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.time.dates import add_months
from shared.time.periods import first_day
from shared.web import allow, current

LIST_URL = "/organise/bulletins"
_OFFERED_MONTHS = 24


def pages(context: Context) -> Pages:
    routes = Pages("bulletins", __name__)

    @routes.route(LIST_URL, methods=["GET", "POST"])
    @allow("organiser")
    def choose_activities() -> Response:
        """List the activities, or start a bulletin about the submitted ones."""
        if request.method == "POST" and "proposed" in request.args:
            return _start_with_proposed(context)
        form = Form()
        count = len(request.form.getlist("activity_ids"))
        if form.sent and count > MAX_ACTIVITIES:
            zh = f"一份简报最多写{MAX_ACTIVITIES}项活动，现在选了{count}项。"
            en = f"A bulletin has up to {MAX_ACTIVITIES} activities; you chose {count}."
            form.wrong("activity_ids", t(zh, en))
        elif form.sent and not count:
            form.wrong("activity_ids", t("请至少勾选一项活动。", "Tick at least one activity."))
        elif form.sent and form.attempt(
            lambda: start_bulletin(**form.load(NewBulletin()), by=current(), context=context)
        ):
            return make_response(redirect(f"{LIST_URL}/{form.result['_id']}", 303))
        return _show(form, context)

    return routes


def _start_with_proposed(context: Context) -> Response:
    """Start a month's bulletin about the activities that the list would tick, or show the list."""
    query = load_query(NewBulletin(exclude=["activity_ids"]))
    issuer = listing.get_issuer(query["organisation_id"], current(), context)
    month = first_day(query["month"]) if query["month"] else context.today.replace(day=1)
    candidates = listing.list_candidates(issuer, month, context)
    ids = [row.activity_id for row in candidates if row.is_proposed]
    url = f"{LIST_URL}?organisation_id={issuer['_id']}&month={month:%Y-%m}"
    if 0 < len(ids) <= MAX_ACTIVITIES:
        bulletin = start_bulletin(ids, issuer["_id"], f"{month:%Y-%m}", current(), context=context)
        url = f"{LIST_URL}/{bulletin['_id']}"
    return make_response(redirect(url, 303))


def _name_month(first: date) -> str:
    return t(f"{first.year}年{first.month}月", f"{first:%B %Y}")


def _show(form: Form, context: Context) -> Response:
    query = load_query(NewBulletin(exclude=["activity_ids"]))
    issuer = listing.get_issuer(query["organisation_id"], current(), context)
    this_month = context.today.replace(day=1)
    month = first_day(query["month"]) if query["month"] else this_month
    candidates = listing.list_candidates(issuer, month, context)
    if not (candidates or query["month"]):  # a month's bulletin is often written just after it
        last_month = add_months(this_month, -1)
        if candidates := listing.list_candidates(issuer, last_month, context):
            month = last_month
    months = {month, *(add_months(this_month, -back) for back in range(_OFFERED_MONTHS))}
    proposed = [row.activity_id for row in candidates if row.is_proposed]
    if len(proposed) > MAX_ACTIVITIES:
        proposed = []
    filters = Form({"month": f"{month:%Y-%m}", "organisation_id": issuer["_id"]}, name="filters")
    return show(
        "bulletins/list.html",
        title=t("简报", "Bulletins"),
        status=form.status,
        back=("/organise", t("活动", "Activities")),
        form=form,
        filters=filters,
        issuer=issuer,
        months=[(f"{first:%Y-%m}", _name_month(first)) for first in sorted(months, reverse=True)],
        month_name=_name_month(month),
        previous_month=f"{add_months(month, -1):%Y-%m}",
        organisations=organisation_options(current(), context.store),
        candidates=candidates,
        ticked=form.list("activity_ids") if form.sent else proposed,
        bulletins=listing.list_bulletins(issuer, {month.year, this_month.year}, context),
        max_activities=MAX_ACTIVITIES,
    )
