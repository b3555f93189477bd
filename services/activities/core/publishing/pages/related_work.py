"""A form's choice of a plan item and a project, with the item that its title proposes.

A proposal is only ever put into the form, never applied when saving. The form remembers its last
proposal in ``plan_proposal``: a selection that differs from it is the user's own, and stays.
"""

from typing import NamedTuple

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.domain.case_links import PROJECT, case_label
from services.activities.core.publishing.domain.plan_proposals import propose_item
from services.activities.core.publishing.pages.options import Option, plan_and_project_options
from services.activities.core.replicas.domain import TASK, CaseReplica
from shared.pages import Form, Pages, answer
from shared.web import allow, current

_MAX_ITEMS = 300
_MAX_TITLE = 200


class RelatedWork(NamedTuple):
    """The state of the two selects, whose form field is ``name``."""

    name: str
    plan_items: list[Option]
    projects: list[Option]
    chosen: list[str]
    proposal: str | None  # None if the form edits a record, and so proposes nothing
    day_field: str  # holds the date whose year's plan applies; if it is blank, today's does


def pages(context: Context) -> Pages:
    routes = Pages("plan_proposals", __name__)

    @routes.get("/organise/plan-item.json")
    @allow("organiser")
    def propose_plan_item() -> Response:
        """Answer the forms' script while a title is typed."""
        values = (
            request.args.get(name, "") for name in ("title", "kind", "organisation_id", "day")
        )
        item = _propose(*values, context=context)
        return answer({"id": item["_id"], "label": case_label(item)} if item else {"id": ""})

    return routes


def related_work(
    form: Form, context: Context, *, is_new: bool, day_field: str = "", name: str = "belongs_to"
) -> RelatedWork:
    """Return the options and the selection. A new record's form that comes back gets a proposal."""
    chosen = [key for key in form.list(name) if key]
    proposal = request.form.get("plan_proposal", "") if is_new else None
    if is_new and request.method == "POST":
        cases = context.store.replicas.cases(chosen)
        selected = next((key for key, case in cases.items() if case["kind"] == TASK), "")
        if selected == proposal:
            values = map(form.value, ("title", "kind", "organisation_id", day_field))
            item = _propose(*values, context=context)
            proposal = item["_id"] if item else ""
            others = [key for key in chosen if key != selected]
            chosen = [proposal, *others] if item else others
    options = plan_and_project_options(current(), chosen, context.store)
    projects = options[PROJECT] if name == "belongs_to" else []
    return RelatedWork(name, options[TASK], projects, chosen, proposal, day_field)


def _propose(
    title: str, category: str, organisation_id: str, day: str, *, context: Context
) -> CaseReplica | None:
    """Propose an open item for a form's values. The host defaults to the caller's own."""
    replicas = context.store.replicas
    paths = current().paths("organiser")
    host = replicas.organisation(organisation_id) if organisation_id else None
    if host and current().reaches("organiser", host["path"]):
        paths = [host["path"]]
    if len(paths) != 1 or not title.strip():
        return None
    year = int(day[:4]) if day[:4].isdecimal() else context.today.year
    items = [item for item in replicas.open_cases(TASK, paths, _MAX_ITEMS) if item["year"] == year]
    return propose_item(title[:_MAX_TITLE], category[:_MAX_TITLE], paths[0], items)
