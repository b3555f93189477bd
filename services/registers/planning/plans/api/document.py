"""API to read a plan into a draft, save its review, and edit or download the plan's text."""

from typing import cast

from flask import Response, request
from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.core.documents.views.downloads import MIME_TYPES
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.plans import schemas
from services.registers.planning.plans.cases.document import BlockChange, ItemChoice, editor_of
from services.registers.planning.plans.cases.review import load_draft, read_plan, repair_draft
from services.registers.planning.plans.cases.saving import save_review
from services.registers.planning.plans.domain.document import visible
from services.registers.planning.plans.domain.draft_editor import Repair
from services.registers.planning.plans.domain.review import Decisions, Draft, chosen
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.schemas import PlanArgs, PlanDraft, PlanText
from services.registers.planning.plans.views.document import Plan
from services.registers.planning.plans.web import word_response
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.access import current_or_none
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.openapi import sends
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match

_PLAN = "/<int(min=2000, max=2100):year>"
_BLOCK = f"{_PLAN}/blocks/<string:block_id>"


def requested_plan(context: Context) -> Plan:
    """Return the plan that the request's path and query name. Raises OutOfScope, YearsInvalid."""
    args = PlanArgs().load(request.args)
    by = current()
    home = resolve_organisation(args["organisation_id"], by, context=context, role="organiser")
    span = Span((request.view_args or {})["year"], args["end_year"])
    return Plan(home, span.validated(), by, context)


def _text(plan: Plan) -> JsonDict:
    blocks = [
        {**block, "item_ids": [key for key in block["item_ids"] if key in plan.items]}
        for block in visible(plan.blocks)
    ]
    return {**plan.span._asdict(), "blocks": blocks}


def _draft(draft: Draft) -> JsonDict:
    return {
        **chosen(draft),
        "similar_block_ids": [*draft["similar"]],
        "can_undo": bool(draft["undo"]),
        "notes": [en if language() == "en" else zh for zh, en in draft["notes"]],
    }


def drafts_blueprint(context: Context) -> Blueprint:
    """Build the routes that read a plan and save its review."""
    routes = Blueprint("plan_drafts", __name__, url_prefix="/api/v1/plans/drafts")

    @routes.before_request
    def raise_upload_limit() -> None:
        if current_or_none():
            request.max_content_length = MAX_UPLOAD_BODY_BYTES

    @routes.post("")
    @allow("organiser")
    @routes.arguments(schemas.NewPlanDraft())
    @routes.response(201, PlanDraft())
    def post_draft(body: JsonDict) -> JsonDict:
        """Read a plan's text or Word file, and propose its items and targets."""
        by = current()
        span = Span.of(body).validated()
        home = resolve_organisation(body["organisation_id"], by, context=context, role="organiser")
        file = body["file"].content if body["file"] else None
        return _draft(read_plan(home, span, body["text"], file, by=by, context=context))

    @routes.get("/<string:draft_id>")
    @allow("organiser")
    @routes.response(200, PlanDraft())
    def get_draft(draft_id: str) -> JsonDict:
        """Get a plan that awaits its review."""
        return _draft(load_draft(draft_id, by=current(), context=context)[0])

    @routes.post("/<string:draft_id>/repairs")
    @allow("organiser")
    @routes.arguments(schemas.PlanRepair())
    @routes.response(200, PlanDraft())
    def post_repair(body: Repair, draft_id: str) -> JsonDict:
        """Correct what was read: add, move, join or split proposals, or choose the plan's part."""
        return _draft(repair_draft(draft_id, body, by=current(), context=context)[0])

    @routes.post("/<string:draft_id>/save")
    @allow("organiser")
    @routes.arguments(schemas.PlanDecisions())
    @routes.response(200, PlanText())
    def save_draft(body: Decisions, draft_id: str) -> JsonDict:
        """Save a draft's text with the items and targets that you confirm."""
        save_review(draft_id, body, by=current(), context=context)
        _, home = load_draft(draft_id, by=current(), context=context)
        return _text(Plan(home, Span.of(body), current(), context))

    return routes


def _versioned_text(context: Context) -> JsonDict:
    plan = requested_plan(context)
    return {**_text(plan), "commands": plan.stored["commands"]}


def _latest(context: Context) -> Tagged:
    text = _versioned_text(context)
    return text, etag(text)


def text_blueprint(context: Context) -> Blueprint:
    """Build the routes of a plan's whole text."""
    routes = Blueprint("plan_text", __name__, url_prefix="/api/v1/plans")

    @routes.get(f"{_PLAN}/text")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.response(200, PlanText())
    def get_text(_args: JsonDict, year: int) -> Tagged:
        """Get a plan's text in its own order, with the place of each item."""
        return _latest(context)

    @routes.get(f"{_PLAN}/text.docx")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @sends(routes, MIME_TYPES["docx"])
    def get_word_file(_args: JsonDict, year: int) -> Response:
        """Download a plan as a Word file in official layout."""
        return word_response(requested_plan(context))

    @routes.post(f"{_PLAN}/text/restore")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.response(200, PlanText())
    def restore_text(_args: JsonDict, year: int) -> Tagged:
        """Exchange a plan's text with the one that it replaced. Items stay."""
        editor_of(requested_plan(context)).restore_earlier()
        return _latest(context)

    return routes


def blocks_blueprint(context: Context) -> Blueprint:
    """Build the commands on single blocks. They respond with the whole text and its ETag."""
    routes = Blueprint("plan_blocks", __name__, url_prefix="/api/v1/plans")
    if_unchanged = if_match(
        lambda *_: _versioned_text(context), key=lambda: requested_plan(context).stored_id
    )

    @routes.post(f"{_PLAN}/blocks")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.arguments(schemas.NewPlanBlock())
    @routes.response(201, PlanText())
    def post_block(_args: JsonDict, body: JsonDict, year: int) -> Tagged:
        """Add paragraphs or a heading."""
        editor_of(requested_plan(context)).add(**body)
        return _latest(context)

    @routes.patch(_BLOCK)
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.arguments(schemas.ChangedPlanBlock())
    @routes.response(200, PlanText())
    @if_unchanged
    def patch_block(_args: JsonDict, body: JsonDict, year: int, block_id: str) -> Tagged:
        """Change or move a block. A heading moves with its section."""
        editor_of(requested_plan(context)).edit(block_id, cast(BlockChange, body), body["move"])
        return _latest(context)

    @routes.delete(_BLOCK)
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.response(200, PlanText())
    @if_unchanged
    def delete_block(_args: JsonDict, year: int, block_id: str) -> Tagged:
        """Remove a block. Its items stay in the plan."""
        editor_of(requested_plan(context)).remove(block_id)
        return _latest(context)

    @routes.post(f"{_BLOCK}/restore")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.response(200, PlanText())
    def restore_block(_args: JsonDict, year: int, block_id: str) -> Tagged:
        """Put a removed block back."""
        editor_of(requested_plan(context)).restore(block_id)
        return _latest(context)

    @routes.post(f"{_BLOCK}/items")
    @allow("organiser")
    @routes.arguments(PlanArgs(), location="query")
    @routes.arguments(schemas.PlanBlockItem())
    @routes.response(201, PlanText())
    def post_block_item(_args: JsonDict, body: ItemChoice, year: int, block_id: str) -> Tagged:
        """Make a block a plan item, or put an existing item beside it."""
        editor_of(requested_plan(context)).attach_item(block_id, body)
        return _latest(context)

    return routes
