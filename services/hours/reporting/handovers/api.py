"""API routes under /api/v1/records for templates, hand-overs and corrections."""

from flask import Response, request

from services.hours.context import Context
from services.hours.reporting.handovers import schemas, web
from services.hours.reporting.handovers.domain.services import count_times, list_people, sum_minutes
from services.hours.reporting.handovers.operations import handing_over, templates
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.corrections import (
    describe_corrections,
    set_corrections_settled,
)
from services.hours.reporting.handovers.operations.pending import (
    describe_pending,
    needs_ticket,
    preview,
)
from services.hours.reporting.handovers.operations.samples import review_settings
from services.hours.reporting.handovers.operations.settings import save_settings
from services.hours.reporting.handovers.store import Handover, Template
from shared.imports.http import Routes
from shared.json_types import JsonDict
from shared.spreadsheets.sheets import MAX_UPLOAD_BYTES
from shared.storage.paging import page_by_position
from shared.time.periods import likely_months
from shared.web import allow, current, sends
from shared.web.revisions import Tagged, etag, if_match, lock_for_edit
from shared.web.schemas import CursorArgs

_TEMPLATES = "/api/v1/records/templates"


def _serialise(template: Template) -> JsonDict:
    return {"period": "new", **template, "columns": web.list_columns(template)}


def _serialise_with_hints(template: Template, context: Context) -> JsonDict:
    review = review_settings(template, by=current(), context=context)
    body = _serialise(template)
    columns = zip(body["columns"], review.writer.columns, review.demands.columns, strict=True)
    for row, column, demands in columns:
        row |= {"hints": demands.hints, "options": column.options}
    return body | {"unused_text": review.unused_text}


def _serialise_handover(contents: handing_over.Contents, context: Context) -> JsonDict:
    filled = handing_over.describe_handover(
        contents, web.build_figures_reader(context), context=context
    )
    unused_text = web.list_unused_text(contents.template, filled, context)
    return {**contents.handover, "unused_text": unused_text}


def template_blueprint(context: Context) -> Routes:
    """Build the routes that set up a template."""
    routes = Routes(
        "handover_templates",
        __name__,
        url_prefix=_TEMPLATES,
        description="Other platforms' templates",
    )

    def load(template_id: str) -> Template:
        return templates.get_template(template_id, by=current(), context=context)

    @routes.before_request
    def raise_size_limit() -> None:
        if request.mimetype == "multipart/form-data":
            request.max_content_length = MAX_UPLOAD_BYTES

    @routes.post("")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.NewHandoverTemplate(), location="files", unknown=None)
    @routes.response(201, schemas.HandoverTemplate())
    def post_template(body: JsonDict) -> JsonDict:
        """Upload another platform's empty template, and get a proposal for its columns.

        Its example rows are removed before it is stored.
        """
        upload = web.to_upload(body)
        template = templates.add_template(
            body["organisation_id"], body["name"], upload, by=current(), context=context
        )
        return _serialise_with_hints(template, context)

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, schemas.HandoverTemplates())
    def get_templates() -> JsonDict:
        """List the templates of your organisations."""
        rows = templates.list_templates(by=current(), context=context)
        return {"items": [_serialise(template) for template in rows]}

    @routes.get("/<string:template_id>")
    @allow("coordinator")
    @routes.response(200, schemas.HandoverTemplate())
    def get_template(template_id: str) -> Tagged:
        """Get a template."""
        template = load(template_id)
        return _serialise_with_hints(template, context), etag(template)

    @routes.put("/<string:template_id>")
    @allow("coordinator")
    @routes.arguments(schemas.HandoverTemplateSettings())
    @routes.response(200, schemas.HandoverTemplate())
    @if_match(load)
    def put_template(body: JsonDict, template_id: str) -> Tagged:
        """Confirm or change what each column holds, and the template's other settings."""
        template = save_settings(
            template_id,
            web.to_settings(body),
            accepts_unused_text=body.get("accepts_unused_text"),
            by=current(),
            context=context,
        )
        return _serialise_with_hints(template, context), etag(template)

    @routes.post("/<string:template_id>/file")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.HandoverTemplateUpload(), location="files", unknown=None)
    @routes.response(200, schemas.HandoverTemplate())
    def post_template_file(body: JsonDict, template_id: str) -> JsonDict:
        """Replace the template's file and keep its history. Confirm its columns again."""
        lock_for_edit(template_id)
        upload = web.to_upload(body)
        template = templates.replace_file(template_id, upload, by=current(), context=context)
        return _serialise_with_hints(template, context)

    @routes.delete("/<string:template_id>")
    @allow("coordinator")
    @routes.response(204)
    def delete_template(template_id: str) -> None:
        """Delete a template. What it handed over does not count as new for its receiver."""
        templates.delete_template(template_id, by=current(), context=context)

    return routes


def handover_blueprint(context: Context) -> Routes:
    """Build the routes that preview, record, download and undo a hand-over."""
    routes = Routes(
        "handovers",
        __name__,
        url_prefix="/api/v1/records",
        description="Hours handed over to other platforms",
    )

    @routes.get("/templates/<string:template_id>/pending")
    @allow("coordinator")
    @routes.arguments(schemas.PendingHoursArgs(), location="query")
    @routes.response(200, schemas.PendingHours())
    def get_pending(args: JsonDict, template_id: str) -> JsonDict:
        """Preview the next hand-over, with the people whose hours must wait."""
        template = templates.get_template(template_id, by=current(), context=context)
        comparison = compare(template, context)
        pending = preview(template, comparison, args["last"], by=current(), context=context)
        contents = describe_pending(
            template, pending, web.build_figures_reader(context), context=context
        )
        return {
            "last": pending.last,
            "volunteer_ids": list_people(pending.ready),
            "services": count_times(pending.ready),
            "minutes": sum_minutes(pending.ready),
            "needs_identity_ticket": pending.needs_ticket,
            "fingerprint": pending.fingerprint,
            "waiting": web.list_waiting(pending.waiting, pending.people),
            "unused_text": web.list_unused_text(template, contents, context),
        }

    @routes.get("/templates/<string:template_id>/month")
    @allow("coordinator")
    @routes.arguments(schemas.TemplateMonthArgs(), location="query")
    @routes.response(200, schemas.TemplateMonth())
    def get_month(args: JsonDict, template_id: str) -> JsonDict:
        """Preview the template filled with a calendar month."""
        template = templates.get_template(template_id, by=current(), context=context)
        month = args["month"] or likely_months(context.today)[0]
        found = web.read_month(template, month, context)
        return {
            "month": month,
            "volunteer_ids": sorted(found.contents.named_people),
            "people": found.people_count,
            "services": found.times,
            "minutes": found.minutes,
            "omitted_minutes": found.omitted_minutes,
            "needs_identity_ticket": found.needs_ticket,
            "unnamed": web.list_waiting(found.unnamed, found.people),
            "unused_text": web.list_unused_text(template, found.contents, context),
        }

    @routes.post("/templates/<string:template_id>/month/file")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.TemplateMonthFileRequest())
    @sends(routes, *web.MEDIA_TYPES.values())
    def post_month_file(body: JsonDict, template_id: str) -> Response:
        """Download the template filled with a calendar month. This records no hand-over."""
        template = templates.get_template(template_id, by=current(), context=context)
        month = body["month"] or likely_months(context.today)[0]
        return web.month_response(template, month, body["identity_ticket"], context)

    @routes.post("/templates/<string:template_id>/handovers")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.NewHandover())
    @routes.response(201, schemas.HandoverRecord())
    def post_handover(body: JsonDict, template_id: str) -> JsonDict:
        """Record the new services as handed over. Then download the file.

        The hours of people whom the ticket lacks stay new, unless the template includes them.
        """
        wanted = web.to_request(body, context)
        handover = handing_over.hand_over(template_id, wanted, by=current(), context=context)
        contents = handing_over.get_contents(handover["_id"], by=current(), context=context)
        return _serialise_handover(contents, context)

    @routes.get("/templates/<string:template_id>/handovers")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.HandoverPage())
    def get_handovers(args: JsonDict, template_id: str) -> JsonDict:
        """List a template's hand-overs."""
        templates.get_template(template_id, by=current(), context=context)
        rows, next_cursor = context.store.handovers.page(template_id, args["cursor"], args["limit"])
        return {"items": rows, "next_cursor": next_cursor}

    @routes.get("/handovers/<string:handover_id>")
    @allow("coordinator")
    @routes.response(200, schemas.HandoverDetails())
    def get_handover(handover_id: str) -> JsonDict:
        """Get a hand-over."""
        contents = handing_over.get_contents(handover_id, by=current(), context=context)
        people = contents.people
        return {
            **_serialise_handover(contents, context),
            "volunteer_ids": sorted(people),
            "needs_identity_ticket": needs_ticket(contents.template, people.values(), current()),
        }

    @routes.post("/handovers/<string:handover_id>/file")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.HandoverFileRequest())
    @sends(routes, *web.MEDIA_TYPES.values())
    def post_handover_file(body: JsonDict, handover_id: str) -> Response:
        """Download the filled template, as often as you need. Each download is logged.

        This is a POST, because the ticket must stay out of URLs.
        """
        return web.file_response(handover_id, body["identity_ticket"], context)

    @routes.post("/handovers/<string:handover_id>/undo")
    @allow("coordinator")
    @routes.response(200, schemas.HandoverRecord())
    def post_undo(handover_id: str) -> Handover:
        """Undo a hand-over that the platform rejected. Its services become new again."""
        return handing_over.undo_handover(handover_id, by=current(), context=context)

    return routes


def correction_blueprint(context: Context) -> Routes:
    """Build the routes for the corrections to what was handed over."""
    routes = Routes(
        "handover_corrections",
        __name__,
        url_prefix=_TEMPLATES,
        description="Corrections to hours that were handed over",
    )

    @routes.get("/<string:template_id>/corrections")
    @allow("coordinator")
    @routes.arguments(schemas.HandoverCorrectionArgs(), location="query")
    @routes.response(200, schemas.HandoverCorrectionPage())
    def get_corrections(args: JsonDict, template_id: str) -> JsonDict:
        """List the services that were reversed, changed or merged after their hand-over."""
        template = templates.get_template(template_id, by=current(), context=context)
        comparison = compare(template, context)
        corrections = comparison.corrections if args["state"] == "open" else comparison.settled
        rows, next_cursor = page_by_position(corrections, args["cursor"], args["limit"])
        return {"items": describe_corrections(rows, context), "next_cursor": next_cursor}

    @routes.post("/<string:template_id>/corrections/settle")
    @allow("coordinator")
    @routes.arguments(schemas.HandoverCorrectionIds())
    @routes.response(204)
    def post_settle(body: JsonDict, template_id: str) -> None:
        """Mark corrections as dealt with on the other platform."""
        keys = body["correction_ids"]
        set_corrections_settled(template_id, keys, is_settled=True, by=current(), context=context)

    @routes.post("/<string:template_id>/corrections/reopen")
    @allow("coordinator")
    @routes.arguments(schemas.HandoverCorrectionIds())
    @routes.response(204)
    def post_reopen(body: JsonDict, template_id: str) -> None:
        """Reopen corrections that were marked as dealt with."""
        keys = body["correction_ids"]
        set_corrections_settled(template_id, keys, is_settled=False, by=current(), context=context)

    return routes
