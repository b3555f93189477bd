"""The page on which staff check what a year's activities count as, and link them to the plan.

A row's selects are named "item.<activity id>" and "nature.<activity id>". Each has a hidden twin,
ending in ".was", with its stored value. Only the choices that differ are saved, so that a stale
page reverts nothing of a colleague's.
"""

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


def _save_changed_rows(context: Context) -> dict[str, str | None]:
    """Save the choices that differ from the stored ones. Return their earlier values by field."""
    links = []
    natures = []
    earlier = {}
    for name, choice in request.form.items():
        prefix, _, activity_id = name.partition(".")
        if prefix not in ("item", "nature") or name.endswith(".was"):
            continue
        stored = request.form.get(f"{name}.was")
        if choice == stored:
            continue
        earlier[name] = stored
        if prefix == "nature":
            natures.append({"activity_id": activity_id, "nature": choice})
        else:
            is_outside = choice == _OUTSIDE
            item_id = None if is_outside else choice or None
            links.append(
                {"activity_id": activity_id, "item_id": item_id, "outside_plan": is_outside}
            )
    year = _requested_year(context)
    body = PlanLinksInput().load({"year": year, "links": links, "natures": natures})
    link_activities(year, body["links"], current(), context=context, natures=body["natures"])
    return earlier


def _view_url(context: Context) -> str:
    query = load_query(PlanLinksArgs())
    flags = "".join(f"&{name}=1" for name in ("decided", "all") if query[name])
    return f"{_PATH}?year={_requested_year(context)}{flags}"


def _confirm(earlier: dict[str, str | None], context: Context) -> Response:
    """Report the saved choices. The undo posts the earlier ones without any "was" fields."""
    url = _view_url(context)
    if not earlier:
        return done(url, "没有改动。", "Nothing was changed.")
    if None in earlier.values():
        return done(url, "已撤销。", "Undone.")
    fields = {name: value or "" for name, value in earlier.items()}
    undo = Undo(url, fields)
    count = len(earlier)
    return done(url, f"已保存{count}项。", f"Choices saved: {count}.", undo=undo)


def _render_page(form: Form, context: Context) -> Response:
    year = _requested_year(context)
    query = load_query(PlanLinksArgs())
    is_decided = None if query["all"] else query["decided"]
    page = read_page(year, current(), context=context, is_decided=is_decided, page=query["page"])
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
        is_decided=is_decided,
        view_url=_view_url(context),
        options=case_options(page.plan_items, context.store),
        hosts=context.store.replicas.organisations({row["organisation_id"] for row in rows}),
        outside=_OUTSIDE,
        year=year,
    )
