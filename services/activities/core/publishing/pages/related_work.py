"""A form's choice of a plan item and a project, with the item that its title proposes.

A proposal is only ever put into the form, never applied when saving. The form remembers its last
proposal in ``plan_proposal``: a selection that differs from it is the user's own, and stays.
"""

from collections import defaultdict
from collections.abc import Callable
from typing import NamedTuple

from flask import Response, request
from marshmallow import fields

from services.activities.context import Context
from services.activities.core.programme.domain.case_links import PROJECT, case_label
from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.publishing.domain.plan_proposals import Proposal, propose_item
from services.activities.core.publishing.pages.options import Option, plan_and_project_options
from services.activities.core.publishing.pages.will_count import FormKind, describe_count
from services.activities.core.replicas.domain import TASK
from shared.pages import Bilingual, Form, Pages, answer
from shared.pages.form_data import load_query
from shared.parsing.activity_titles import suggest_nature
from shared.web import allow, current
from shared.web.schemas import Input, QueryNumber

_MAX_TITLE = 200
_REASONS = {
    "title": Bilingual("（按名称推荐）", " (proposed from the title)"),
    "kind": Bilingual("（按类别推荐）", " (proposed from the category)"),
    "nature": Bilingual("（按活动类型推荐）", " (proposed from the kind of activity)"),
}


class RelatedWork(NamedTuple):
    """The state of the two selects, whose form field is ``name``."""

    name: str
    plan_items: list[Option]
    projects: list[Option]
    chosen: list[str]
    proposal: str | None  # None if the form edits a record, and so proposes nothing
    reason: str
    day_field: str  # holds the date whose year's plan applies; if it is blank, today's does


class _CountArgs(Input):
    """What the script adds to a form's own fields. ``suggest`` asks for the title's nature."""

    form = fields.Enum(FormKind, by_value=True, load_default=FormKind.PUBLISH)
    suggest = fields.Boolean(load_default=False)
    shifts = QueryNumber(load_default=1, min=0, max=10_000)
    learners = QueryNumber(load_default=0, min=0, max=10_000)


def pages(context: Context) -> Pages:
    routes = Pages("plan_proposals", __name__)

    @routes.get("/organise/plan-item.json")
    @allow("organiser")
    def propose_plan_item() -> Response:
        """Answer the forms' script while they are filled in."""
        query = load_query(_CountArgs())
        values = defaultdict(str, {name: text[:_MAX_TITLE] for name, text in request.args.items()})
        if query["suggest"]:
            values["nature"] = suggest_nature(values["title"], values["kind"]) or ""
        figures = describe_count(
            query["form"],
            values.__getitem__,
            shifts=query["shifts"],
            learners=query["learners"],
            has_learner_role=values["gives"] == TRAINING,
        )
        body = {"id": "", "reason": "", "nature": values["nature"], "figures": figures}
        if found := _propose(values.__getitem__, values["day"], context):
            reason = str(_REASONS[found.source])
            body |= {"id": found.item["_id"], "label": case_label(found.item), "reason": reason}
        return answer(body)

    return routes


def related_work(
    form: Form, context: Context, *, is_new: bool, day_field: str = "", name: str = "belongs_to"
) -> RelatedWork:
    """Return the options and the selection. A new record's form that comes back gets a proposal."""
    chosen = [key for key in form.list(name) if key]
    proposal = request.form.get("plan_proposal", "") if is_new else None
    reason = ""
    if is_new and request.method == "POST":
        cases = context.store.replicas.cases(chosen)
        selected = next((key for key, case in cases.items() if case["kind"] == TASK), "")
        if selected == proposal:
            chosen = [key for key in chosen if key != selected]
            proposal = ""
            if found := _propose(form.value, form.value(day_field), context):
                proposal = found.item["_id"]
                reason = str(_REASONS[found.source])
                chosen.insert(0, proposal)
    options = plan_and_project_options(current(), chosen, context.store)
    projects = options[PROJECT] if name == "belongs_to" else []
    return RelatedWork(name, options[TASK], projects, chosen, proposal, reason, day_field)


def _propose(value: Callable[[str], str], day: str, context: Context) -> Proposal | None:
    """Propose an open item for a form's values. The host defaults to the caller's own."""
    replicas = context.store.replicas
    paths = current().paths("organiser")
    host = replicas.organisation(value("organisation_id")) if value("organisation_id") else None
    if host and current().reaches("organiser", host["path"]):
        paths = [host["path"]]
    title = value("title")[:_MAX_TITLE]
    if len(paths) != 1 or not title.strip():
        return None
    year = int(day[:4]) if day[:4].isdecimal() else context.today.year
    items = [item for item in replicas.open_cases(TASK, paths) if item["year"] == year]
    return propose_item(title, value("kind")[:_MAX_TITLE], value("nature"), paths[0], items)
