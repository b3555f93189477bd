"""The page on which staff link all of a year's activities to the work plan.

Each row's select is named "item.<activity id>", and "was.<activity id>" holds its stored value.
Only the rows that differ are saved, so that a stale page reverts nothing of a colleague's.
"""

import json

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.views import describe_start
from services.activities.core.publishing.pages.options import case_options
from services.activities.workspace.plan_links.operations import link_activities
from services.activities.workspace.plan_links.schemas import PlanLinksArgs, PlanLinksInput
from services.activities.workspace.plan_links.views import list_rows, read_page
from shared.pages import Form, Pages, Undo, done, fragment, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current

_PATH = "/organise/unassigned"
_OUTSIDE = "none"
_MAX_UNDO_LENGTH = 1_600  # it travels in a cookie; a whole page of waiting rows fits


def pages(context: Context) -> Pages:
    """Build the list, and a fragment with its count for the plan and report pages."""
    routes = Pages("unassigned", __name__)

    @routes.route(_PATH, methods=["GET", "POST"])
    @allow("organiser")
    def show_unassigned() -> Response:
        form = Form()
        if form.sent and form.attempt(lambda: _save_changed_rows(context)):
            return _confirm(form.result, context)
        return _render_page(form, context)

    @routes.get("/activities/parts/unassigned")
    @allow("organiser")
    def show_count() -> Response:
        year = _requested_year(context)
        page = read_page(year, current(), context=context)
        return fragment(
            "plan_links/unassigned_part.html",
            number=len(page.activities),
            has_more=page.has_more,
            year=year,
            this_year=year == context.today.year,
        )

    return routes


def _requested_year(context: Context) -> int:
    """Return the requested year, defaulting to the current one."""
    return load_query(PlanLinksArgs())["year"] or context.today.year


def _save_changed_rows(context: Context) -> list[str]:
    """Save the rows whose choice differs from the stored one, and return their activities' ids."""
    links = []
    for name, choice in request.form.items():
        prefix, _, activity_id = name.partition(".")
        if prefix == "item" and choice != request.form.get(f"was.{activity_id}"):
            is_outside = choice == _OUTSIDE
            item_id = None if is_outside else choice or None
            links.append(
                {"activity_id": activity_id, "item_id": item_id, "outside_plan": is_outside}
            )
    body = PlanLinksInput().load({"year": _requested_year(context), "links": links})
    link_activities(body["year"], body["links"], current(), context=context)
    return [link["activity_id"] for link in body["links"]]


def _confirm(activity_ids: list[str], context: Context) -> Response:
    """Report the saved rows. The undo posts their earlier choices without any "was" fields."""
    url = f"{_PATH}?year={_requested_year(context)}"
    if load_query(PlanLinksArgs())["decided"]:
        url += "&decided=1"
    if not activity_ids:
        return done(url, "没有改动。", "Nothing was changed.")
    if f"was.{activity_ids[0]}" not in request.form:
        return done(url, "已撤销。", "Undone.")
    earlier = {f"item.{key}": request.form.get(f"was.{key}", "") for key in activity_ids}
    undo = Undo(url, earlier) if len(json.dumps(earlier)) <= _MAX_UNDO_LENGTH else None
    count = len(activity_ids)
    return done(url, f"已保存{count}项。", f"Choices saved: {count}.", undo=undo)


def _render_page(form: Form, context: Context) -> Response:
    year = _requested_year(context)
    query = load_query(PlanLinksArgs())
    page = read_page(
        year, current(), context=context, is_decided=query["decided"], page=query["page"]
    )
    rows = list_rows(page, current(), context)
    return show(
        "plan_links/unassigned.html",
        title=t("活动归类", "Link activities to the plan"),
        back=(f"/desk/plan/{year}", t("工作计划", "Work plan")),
        form=form,
        status=form.status,
        rows=rows,
        dates={activity["_id"]: describe_start(activity) for activity in page.activities},
        has_more=page.has_more,
        page_number=query["page"],
        is_decided=query["decided"],
        options=case_options(page.plan_items, context.store),
        hosts=context.store.replicas.organisations({row["organisation_id"] for row in rows}),
        outside=_OUTSIDE,
        year=year,
    )
