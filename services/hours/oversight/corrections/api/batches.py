"""API routes for batches of back-entries. The activities service's routes submit them."""

from typing import Any

from flask import Response, request
from marshmallow import Schema, fields, validate
from werkzeug.datastructures import FileStorage

from services.hours.context import Context
from services.hours.oversight.corrections import schemas
from services.hours.oversight.corrections.domain.batches import proof_digest
from services.hours.oversight.corrections.domain.submissions import MEDIA_TYPES
from services.hours.oversight.corrections.operations import batch_decisions, sheet_photos
from services.hours.oversight.corrections.schemas import BackEntryBatchApproval, ReverseBody
from services.hours.oversight.corrections.views.batches import (
    list_batches,
    read_batch,
)
from services.hours.oversight.corrections.views.files import read_batch_photo
from services.hours.oversight.corrections.web import (
    approve_from_input,
    as_download,
    review_lines,
)
from shared.contracts.hours_batches import BATCH_STATUSES
from shared.imports.http import Routes
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.conditions import unmet_conditions_field
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.schemas import CursorArgs, Id, Instant


class BackEntryBatchArgs(CursorArgs):
    """Batch filters. The status "filed" selects every batch in which a line waits."""

    organisation_id = Id(load_default=None)
    status = fields.String(load_default=None, validate=validate.OneOf(BATCH_STATUSES))


class BackEntryBatchSummary(Schema):
    """Back-entries that were submitted together. `minutes` are as submitted."""

    batch_id = fields.String(attribute="_id")
    title = fields.String()
    organisation_id = fields.String()
    status = fields.String()
    filed_by = fields.String()
    filed_at = Instant()
    reason = fields.String()
    photos = fields.List(fields.Nested(schemas.Proof()))
    line_count = fields.Integer()
    minutes = fields.Integer()
    absent = fields.Integer()
    decision = fields.Nested(schemas.Decision(), allow_none=True)
    reversal = fields.Nested(schemas.Decision(), allow_none=True)


class BackEntryBatchLine(Schema):
    """One volunteer's time at one shift. `is_own` marks the submitter's own line."""

    back_entry_id = fields.String()
    volunteer_id = fields.String()
    name = fields.String()
    shift_id = fields.String()
    check_in_at = Instant()
    check_out_at = Instant()
    status = fields.String()
    is_own = fields.Boolean()
    credited = fields.Integer(allow_none=True, metadata={"description": "Minutes in the ledger."})
    corrects = fields.Nested(schemas.CorrectedAttendance(), attribute="record.corrects")
    unmet_conditions = unmet_conditions_field()


class BackEntryBatchMove(Schema):
    """A past shift's corrected times, which it gets when the batch is approved."""

    shift_id = fields.String()
    start = Instant()
    end = Instant()
    previous_start = Instant()
    previous_end = Instant()


class BackEntryBatch(BackEntryBatchSummary):
    """A batch with its lines. A correction has `moved_shifts`, and may have no lines."""

    proof_sha256 = fields.String()
    lines = fields.List(fields.Nested(BackEntryBatchLine()))
    moved_shifts = fields.List(fields.Nested(BackEntryBatchMove()))


class BackEntryBatches(Schema):
    """A page of batches."""

    items = fields.List(fields.Nested(BackEntryBatchSummary()))
    next_cursor = fields.String(allow_none=True)


class UploadedSheetPhoto(Schema):
    """The id to put into a submission's `photo_ids` within a day."""

    photo_id = fields.String()


def _serialise(key: str, context: Context) -> JsonDict:
    view = read_batch(key, by=current(), context=context)
    unmet = {line_id: row.unmet for line_id, row in review_lines(view, context).items()}
    lines = [
        {**line._asdict(), "unmet_conditions": unmet.get(line.back_entry_id, [])}
        for line in view.lines
    ]
    return {**view.batch, "proof_sha256": proof_digest(view.batch), "lines": lines}


def blueprint(context: Context) -> Routes:
    """Build the routes that read and decide batches."""
    routes = Routes("back_entry_batches", __name__, url_prefix="/api/v1/back-entries/batches")

    @routes.get("")
    @allow("organiser")
    @routes.arguments(BackEntryBatchArgs(), location="query")
    @routes.response(200, BackEntryBatches())
    def get_batches(args: JsonDict) -> Any:
        """List the batches in your organisations, newest first."""
        return list_batches(**args, by=current(), context=context)

    @routes.get("/<string:batch_id>")
    @allow("organiser")
    @routes.response(200, BackEntryBatch())
    def get_batch(batch_id: str) -> JsonDict:
        """Get a batch. It appears a moment after its submission."""
        return _serialise(batch_id, context)

    @routes.post("/<string:batch_id>/approve")
    @allow("coordinator")
    @routes.arguments(BackEntryBatchApproval())
    @routes.response(200, BackEntryBatch())
    @routes.alt_response(412)
    def approve_batch(body: JsonDict, batch_id: str) -> JsonDict:
        """Credit the waiting lines that you may approve. The others go on waiting."""
        approve_from_input(batch_id, body, context)
        return _serialise(batch_id, context)

    @routes.post("/<string:batch_id>/decline")
    @allow("coordinator")
    @routes.arguments(schemas.DeclineBody())
    @routes.response(200, BackEntryBatch())
    def decline_batch(body: JsonDict, batch_id: str) -> JsonDict:
        """Reject all waiting lines, giving a reason."""
        batch_decisions.decline_batch(batch_id, body["reason"], by=current(), context=context)
        return _serialise(batch_id, context)

    @routes.post("/<string:batch_id>/withdraw")
    @allow("organiser")
    @routes.response(200, BackEntryBatch())
    def withdraw_batch(batch_id: str) -> JsonDict:
        """Withdraw the waiting lines of a batch that you submitted."""
        batch_decisions.withdraw_batch(batch_id, by=current(), context=context)
        return _serialise(batch_id, context)

    @routes.post("/<string:batch_id>/reverse")
    @allow("coordinator")
    @routes.arguments(ReverseBody())
    @routes.response(200, BackEntryBatch())
    def reverse_batch(body: JsonDict, batch_id: str) -> JsonDict:
        """Reverse all of a batch's credits. Its shifts wait to be recorded again."""
        batch_decisions.reverse_batch(batch_id, body["reason"], by=current(), context=context)
        return _serialise(batch_id, context)

    return routes


def photo_blueprint(context: Context) -> Routes:
    """Build the routes for the photos of a sheet."""
    routes = Routes("sheet_photos", __name__, url_prefix="/api/v1/back-entries")

    @routes.before_request
    def raise_size_limit() -> None:
        request.max_content_length = MAX_UPLOAD_BODY_BYTES

    @routes.post("/photos")
    @allow("organiser")
    @routes.arguments(schemas.ProofForm(), location="files", unknown=None)
    @routes.response(201, UploadedSheetPhoto())
    def upload_sheet_photo(form: dict[str, FileStorage]) -> JsonDict:
        """Upload a photo or scan of a sign-in sheet, for a batch that you will submit."""
        uploads = [form["file"].read()]
        [photo_id] = sheet_photos.upload_photos(uploads, by=current(), context=context)
        return {"photo_id": photo_id}

    @routes.post("/batches/<string:batch_id>/photos")
    @allow("organiser")
    @routes.arguments(schemas.ProofForm(), location="files", unknown=None)
    @routes.response(200, BackEntryBatch())
    def add_batch_photo(form: dict[str, FileStorage], batch_id: str) -> JsonDict:
        """Add a photo to your batch before it is approved."""
        sheet_photos.add_photos(batch_id, [form["file"].read()], by=current(), context=context)
        return _serialise(batch_id, context)

    @routes.get("/batches/<string:batch_id>/photos/<int:number>")
    @allow("organiser")
    @sends(routes, *MEDIA_TYPES)
    def get_batch_photo(batch_id: str, number: int) -> Response:
        """Download one of a batch's photos, counted from 1."""
        return as_download(read_batch_photo(batch_id, number, by=current(), store=context.store))

    return routes
