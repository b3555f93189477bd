"""The pages that take a plan's text or Word file, and review what was understood.

The review is one form, and the pressed button decides what a POST does: ``repair`` applies a
correction such as splitting an item, ``open`` shows a panel of such corrections, ``tick_all`` ticks
the proposals, and any other saves.
"""

from functools import partial
from urllib.parse import parse_qsl

from flask import Response, make_response, redirect, request
from werkzeug.datastructures import ImmutableMultiDict

from services.registers.context import Context
from services.registers.core.replicas.pages import selected_organisation
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.plans import schemas
from services.registers.planning.plans.cases.review import load_draft, read_plan, repair_draft
from services.registers.planning.plans.cases.saving import save_review
from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.outline import MAX_CHARACTERS
from services.registers.planning.plans.domain.review import Draft
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.pages import review_form, review_tools
from services.registers.planning.plans.pages.document import HREF
from services.registers.planning.plans.pages.review_page import (
    TARGET_COUNTS,
    Message,
    may_define_indicators,
    show_review,
)
from services.registers.planning.plans.views.document import plan_url
from services.registers.planning.plans.views.measures import usable_measures
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.notices import Undo
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the routes that import a plan."""
    routes = Pages("plan_import", __name__, url_prefix=f"{HREF}/import")

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def import_plan() -> Response:
        return _import_page(context)

    @routes.route("/<string:draft_id>", methods=["GET", "POST"])
    @allow("organiser")
    def review_plan(draft_id: str) -> Response:
        return _review_page(context, draft_id)

    return routes


def _import_page(context: Context) -> Response:
    by = current()
    home = selected_organisation(context)
    year, end_year = (request.args.get(name, "") for name in Span._fields)
    year = year or str(context.today.year)
    form = Form({"organisation_id": home["_id"], "year": year, "end_year": end_year})

    def read() -> Draft:
        values = form.load(schemas.NewPlanDraft())
        upload = request.files.get("file")
        chosen = resolve_organisation(
            values["organisation_id"], by, context=context, role="organiser"
        )
        span = Span.of(values).validated()
        file = upload.read() if upload else None
        return read_plan(chosen, span, values["text"], file, by=by, context=context)

    if form.sent and form.attempt(read):
        return make_response(redirect(f"{HREF}/import/{form.result['_id']}", 303))
    return show(
        "plans/import.html",
        title=t("导入工作计划", "Import a plan"),
        form=form,
        status=form.status,
        units=context.store.replicas.choices(by.paths("organiser")),
        limit=MAX_CHARACTERS,
        back=(f"{HREF}?organisation_id={home['_id']}", t("工作计划", "Work plan")),
    )


def _review_page(context: Context, key: str) -> Response:
    draft, home = load_draft(key, by=current(), context=context)
    form = Form()
    data = request.form
    message = None
    is_saving = form.sent and not data.keys() & {"tick_all", "open"}
    if "repair" in data:
        message = _repair(form, draft, context)
        data = data if message.is_problem else ImmutableMultiDict()  # now stored in the draft
    elif is_saving and form.attempt(lambda: _save(form, draft, home, context)):
        response: Response = form.result
        return response
    if message or form.status != 200:
        draft = context.store.plans.draft(key)
    if draft["is_saved"]:
        url = plan_url(home["_id"], Span.of(draft))
        return done(url, review.DraftSaved.zh, review.DraftSaved.en, is_refusal=True)
    # Keep only the proposals in the part of the file that the user chose as the plan.
    draft = review.chosen(draft)
    proposed = review_form.proposed_values(draft)
    # Render from these merged values, and not from the request, by treating the form as unsent.
    form.first = proposed | review_form.read_entries(draft, data)
    form.sent = False
    # The form sends the proposed years back, so that they can be told from years that the user
    # typed.
    form.first |= {f"proposed.{name}": proposed[name] for name in Span._fields}
    if "tick_all" in data:
        form.first |= dict.fromkeys(
            review_form.tick_names(draft, may_define_indicators(home)), "on"
        )
    titles = {key: form.value(f"items.{key}.title") or "…" for key in draft["items"]}
    tools = review_tools.tools_for(data.get("opened" if message else "open", ""), draft, titles)
    if tools and "only_panel" in data and data.get("revision") == str(draft["revision"]):
        return fragment("plans/review_tools.html", only_panel=tools)
    return show_review(form, draft, home, context, tools, message)


def _save(form: Form, draft: Draft, home: OrganisationReplica, context: Context) -> Response:
    if not (draft["is_part_chosen"] or draft["is_saved"]):
        raise review.PartNotChosen(field="part")
    measures = usable_measures(home, context)
    decisions = review_form.read_decisions(form, review.chosen(draft), measures)
    url = plan_url(home["_id"], Span.of(decisions))
    tracked = len(decisions["targets"])
    total = len(review.chosen(draft)["targets"])
    zh, en = (
        text.format(tracked=tracked, left=total - tracked) if total else ""
        for text in TARGET_COUNTS
    )
    # The result says whether an earlier text was replaced. A failure raises an error.
    if not save_review(draft["_id"], decisions, by=current(), context=context):
        return done(url, f"计划已保存。{zh}", f"Plan saved. {en}".strip())
    zh = f"已替换正文，原有工作事项和进展不变。{zh}"
    en = f"Text replaced. Items and progress were kept. {en}".strip()
    return done(url, zh, en, undo=Undo(url, {"earlier": "1"}))


def _repair(form: Form, draft: Draft, context: Context) -> Message:
    """Apply the pressed button's repair. A refusal is shown in its place, not above the page."""

    def apply() -> Message:
        repair = review_form.read_repair(request.form)
        entries = review_form.read_entries(draft, request.form)
        keep = partial(review_form.store_entries, entries, draft, repair)
        _, outcome = repair_draft(
            draft["_id"], repair, by=current(), context=context, before_storing=keep
        )
        subject = f"item-{outcome.item}" if outcome.item else f"block-{outcome.block_id}"
        return Message(t(*review_tools.CONFIRMATIONS[repair["action"]]), subject)

    if form.attempt(apply):
        message: Message = form.result
        return message
    problem = form.trouble or " ".join(text for texts in form.errors.values() for text in texts)
    form.trouble = None
    form.errors = {}
    block_id = dict(parse_qsl(request.form["repair"])).get("block_id")
    return Message(problem, f"block-{block_id}", is_problem=True)
