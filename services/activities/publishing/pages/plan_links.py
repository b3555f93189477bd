"""The page for linking activities to the work plan when they have no plan item yet."""

from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.programme.views import get_managed_activity
from services.activities.publishing.operations.plan_links import AssignActivity, assign_activity
from services.activities.publishing.pages.options import case_options
from services.activities.publishing.schemas import BelongsTo
from services.activities.publishing.views import MAX_UNASSIGNED, list_unassigned
from services.activities.replicas.domain import TASK
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.schemas import Input, QueryNumber

_PATH = "/organise/unassigned"


class YearArgs(Input):
    year = QueryNumber(load_default=None, min=2000, max=2099)


def pages(context: Context) -> Pages:
    """Build the list, and a fragment with its count for the plan and report pages."""
    routes = Pages("unassigned", __name__)

    @routes.get(_PATH)
    @allow("organiser")
    def show_unassigned() -> Response:
        return _render_page(Form(), context)

    @routes.post(f"{_PATH}/<string:activity_id>")
    @allow("organiser")
    def link_to_plan_items(activity_id: str) -> Any:
        form = Form()
        if not form.attempt(lambda: _assign(activity_id, form, context)):
            return _render_page(form, context)
        title = form.result["title"]
        return done(
            f"{_PATH}?year={_requested_year(context)}",
            f"“{title}”已归入计划。",
            f"“{title}” has been added to the work plan.",
        )

    @routes.get("/activities/parts/unassigned")
    @allow("organiser")
    def show_count() -> Response:
        year = _requested_year(context)
        activities, _ = list_unassigned(year, current(), context=context, suggest=False)
        return fragment(
            "publishing/unassigned_part.html",
            number=len(activities),
            limit=MAX_UNASSIGNED,
            year=year,
            this_year=year == context.today.year,
        )

    return routes


def _requested_year(context: Context) -> int:
    """Return the requested year, defaulting to the current one."""
    return load_query(YearArgs())["year"] or context.today.year


def _assign(activity_id: str, form: Form, context: Context) -> Any:
    """Link the activity to the selected plan items, keeping projects and other years' items."""
    by = current()
    chosen = form.load(BelongsTo())["belongs_to"]
    activity = get_managed_activity(activity_id, by, store=context.store)
    linked = context.store.copies.cases(activity.get("belongs_to", ()))
    years = {shift["start"].astimezone(context.zone).year for shift in activity["shifts"]}
    years.discard(_requested_year(context))
    retained = [
        key for key, case in linked.items() if case["kind"] != TASK or case["year"] in years
    ]
    return assign_activity(AssignActivity(activity_id, [*chosen, *retained], by), context=context)


def _render_page(form: Form, context: Context) -> Response:
    year = _requested_year(context)
    activities, items = list_unassigned(year, current(), context=context)
    return show(
        "publishing/unassigned.html",
        title=t("未归类的活动", "Activities not in the plan"),
        back=(f"/desk/plan/{year}", t("工作计划", "Work plan")),
        form=form,
        status=form.status,
        activities=activities[:MAX_UNASSIGNED],
        more=len(activities) > MAX_UNASSIGNED,
        items=case_options(items, context.store),
        year=year,
    )
