"""API to read, export, edit, submit and withdraw a work report (/api/v1/reports)."""

from collections.abc import Callable

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.replicas.schemas import KeptApartOrganisation
from services.registers.planning.monitoring.api import MonitoringResult
from services.registers.reporting.work_reports.operations import (
    SectionEdit,
    SentenceEdit,
    add_photo,
    edit_layout,
    edit_section,
    remove_photo,
    reword_sentence,
    withdraw_report,
)
from services.registers.reporting.work_reports.schemas import (
    ReportArgs,
    ReportBoxes,
    ReportLayoutInput,
    ReportPhotoInput,
    ReportSectionInput,
    SentenceInput,
    WhichArgs,
)
from services.registers.reporting.work_reports.views.document import (
    annexes_of,
    monitoring_of,
    paper_of,
    photos_of,
)
from services.registers.reporting.work_reports.views.exports import FILE_FORMATS
from services.registers.reporting.work_reports.views.report import Report
from services.registers.reporting.work_reports.web import (
    as_file,
    load_report,
    photo_response,
    submit,
)
from shared.imports.http import Routes
from shared.json_types import JsonDict
from shared.web import allow, sends
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.problems import language
from shared.web.revisions import Tagged, View, etag, if_match
from shared.web.schemas import Instant


class FigureOfSentence(Schema):
    """A figure in a sentence. ``value`` is null if it is withheld to protect people."""

    name = fields.String()
    linked_automatically = fields.Boolean(
        metadata={"description": "A typed number was linked to it by its value; check it."}
    )
    value = fields.Float(required=True, allow_none=True)
    is_withheld = fields.Function(
        lambda figure: figure["value"] is None,
        metadata={"type": "boolean", "description": "It is small, or would reveal a small one."},
    )
    unit = fields.String(required=True)
    source = fields.String(
        required=True,
        validate=validate.OneOf(("checked_in", "counted", "reported", "recorded")),
    )
    lines = fields.String(
        required=True, metadata={"description": "The URL of the underlying rows."}
    )
    now = fields.Float(
        allow_none=True,
        metadata={"description": "The current value, for a submitted report."},
    )


class SentenceAnswer(Schema):
    name = fields.String(required=True)
    text = fields.String(required=True)
    figures = fields.List(fields.Nested(FigureOfSentence()), required=True)


class CitationAnswer(Schema):
    """A record that a generated paragraph draws on."""

    kind = fields.String(required=True)
    id = fields.String(required=True)
    title = fields.String(required=True)


class ParagraphAnswer(SentenceAnswer):
    marker = fields.String(required=True, metadata={"description": "Its number, like 一是."})
    template = fields.String(metadata={"description": "The text with placeholders, for editing."})
    left = fields.Boolean(required=True)
    records = fields.List(fields.Nested(CitationAnswer()), required=True)
    is_outdated = fields.Boolean(
        required=True,
        metadata={
            "description": "Its records have changed since it was edited. Until it is saved again "
            "or excluded, the report can be neither downloaded nor submitted."
        },
    )


class ReportSectionAnswer(Schema):
    """A section. A draft also lists those that are empty or excluded (``left``)."""

    name = fields.String(required=True)
    title = fields.String(required=True)
    heading = fields.String(required=True, metadata={"description": "The numbered title."})
    left = fields.Boolean(required=True)
    paragraphs = fields.List(fields.Nested(ParagraphAnswer()), required=True)


class ReportShortfall(Schema):
    """A target that was missed or is behind schedule. The text states it only if it is ticked."""

    name = fields.String(required=True)
    task_id = fields.String(required=True)
    title = fields.String(required=True)
    text = fields.String(required=True)
    lines = fields.String(required=True, metadata={"description": "The URL of its records."})
    is_ticked = fields.Boolean(required=True)


class ReportPhotoAnswer(Schema):
    photo_id = fields.String(required=True)
    caption = fields.String(required=True)


class ReportAnswer(Schema):
    organisation_id = fields.String(required=True)
    organisation = fields.String(required=True)
    year = fields.Integer(required=True)
    half = fields.Integer(required=True, allow_none=True)
    sent_at = Instant(required=True, allow_none=True)
    sentences = fields.List(fields.Nested(SentenceAnswer()), required=True)
    title = fields.String(required=True)
    addressee = fields.String(required=True)
    sections = fields.List(fields.Nested(ReportSectionAnswer()), required=True)
    signature = fields.String(required=True)
    date = fields.String(
        required=True, allow_none=True, metadata={"description": "Null until set or submitted."}
    )
    boxes = fields.Nested(ReportBoxes(), required=True)
    shortfalls = fields.List(
        fields.Nested(ReportShortfall()),
        required=True,
        metadata={"description": "Empty except in your own draft."},
    )
    kept_apart = fields.List(fields.Nested(KeptApartOrganisation()), required=True)
    annexes = fields.List(fields.String(), required=True)
    monitoring = fields.List(fields.Nested(MonitoringResult), required=True)
    photos = fields.List(fields.Nested(ReportPhotoAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the work report routes. Those that change it return the updated report."""
    routes = Routes("reports", __name__, url_prefix="/api/v1/reports")

    @routes.get("/<string:year>")
    @allow("coordinator")
    @routes.arguments(ReportArgs(), location="query")
    @sends(routes, *(kind.mime for kind in FILE_FORMATS.values()))
    @routes.response(200, ReportAnswer())
    def get_report(args: JsonDict, year: str) -> Tagged | Response:
        """Get the annual or half-year work report as JSON, Word or Excel."""
        report = load_report(year, args["half"], args["organisation_id"], context)
        return _in_format(report, args["format"])

    @routes.post("/<string:year>/sentences")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(SentenceInput())
    @routes.response(200, ReportAnswer())
    @_if_unchanged(context)
    def post_sentence(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Edit, move, exclude or add a sentence and its paragraph."""
        edit = SentenceEdit(language=language(), **body)
        return _apply_change(year, args, context, lambda report: reword_sentence(report, edit))

    @routes.post("/<string:year>/sections")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(ReportSectionInput())
    @routes.response(200, ReportAnswer())
    @_if_unchanged(context)
    def post_section(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Add, rename, move or exclude a section."""
        return _apply_change(
            year,
            args,
            context,
            lambda report: edit_section(report, SectionEdit(language(), **body)),
        )

    @routes.patch("/<string:year>")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(ReportLayoutInput())
    @routes.response(200, ReportAnswer())
    @_if_unchanged(context)
    def patch_report(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Set the title, addressee, signature, date, annexes, boxes or ticked shortfalls."""
        return _apply_change(
            year, args, context, lambda report: edit_layout(report, body, language())
        )

    @routes.post("/<string:year>/send")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_submission(args: JsonDict, year: str) -> Tagged:
        """Submit the report to parent organisations and freeze its content."""
        return _apply_change(year, args, context, submit)

    @routes.post("/<string:year>/take-back")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_withdrawal(args: JsonDict, year: str) -> Tagged:
        """Withdraw a submitted report so that it can be edited."""
        return _apply_change(year, args, context, withdraw_report)

    @routes.post("/<string:year>/photos")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(ReportPhotoInput(), location="files", unknown=None)
    @routes.response(200, ReportAnswer())
    def post_photo(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Add a photo to the annex."""
        return _apply_change(
            year,
            args,
            context,
            lambda report: add_photo(report, body["photo"].read(), body["caption"]),
        )

    @routes.delete("/<string:year>/photos/<string:report_photo_id>")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    @_if_unchanged(context)
    def delete_photo(args: JsonDict, year: str, report_photo_id: str) -> Tagged:
        """Remove a photo from the annex."""
        return _apply_change(
            year, args, context, lambda report: remove_photo(report, report_photo_id)
        )

    @routes.get("/<string:year>/photos/<string:report_photo_id>")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @sends(routes, "image/jpeg")
    def get_photo(args: JsonDict, year: str, report_photo_id: str) -> Response:
        """Download a photo of the annex."""
        report = load_report(year, args["half"], args["organisation_id"], context)
        return photo_response(report, report_photo_id)

    routes.before_request(_raise_upload_limit)
    return routes


def _in_format(report: Report, name: str) -> Tagged | Response:
    if name != "json":
        return as_file(report, name)
    return serialise_report(report), etag(report.record)


def _raise_upload_limit() -> None:
    if request.endpoint == "reports.post_photo":
        request.max_content_length = MAX_UPLOAD_BODY_BYTES


def _requested_report(context: Context) -> Report:
    args = WhichArgs().load(request.args)
    year = (request.view_args or {})["year"]
    return load_report(year, args["half"], args["organisation_id"], context)


def _if_unchanged(context: Context) -> Callable[[View], View]:
    return if_match(
        lambda *_: _requested_report(context).record, key=lambda: _requested_report(context).key
    )


def _apply_change(
    year: str, args: JsonDict, context: Context, change: Callable[[Report], object]
) -> Tagged:
    """Apply a change and return the updated report with its ETag."""
    report_args = (year, args["half"], args["organisation_id"], context)
    change(load_report(*report_args))
    report = load_report(*report_args)
    return serialise_report(report), etag(report.record)


def serialise_report(report: Report) -> JsonDict:
    """Serialise the report for the API."""
    sent = report.record["sent"]
    paper = paper_of(report, language())
    sections = paper["sections"] if sent else report.live_sections(language())
    outdated = report.outdated(language())
    for section in sections:
        for paragraph in section["paragraphs"]:
            paragraph["is_outdated"] = paragraph["name"] in outdated
    return {
        "organisation_id": report.organisation["_id"],
        "organisation": report.organisation["name"],
        "year": report.year,
        "half": report.half,
        "sent_at": sent and sent["at"],
        "sentences": report.included_sentences(language()),
        **paper,
        "date": paper["date"] if sent else report.record["layout"].get("date"),
        "sections": sections,
        "boxes": report.boxes(language()),
        "shortfalls": report.shortfalls(language()),
        "kept_apart": report.context.store.replicas.joined_since(
            report.organisation["path"], report.year
        ),
        "annexes": annexes_of(report),
        "monitoring": monitoring_of(report),
        "photos": photos_of(report),
    }
