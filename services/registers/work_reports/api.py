"""API to read, export, edit, submit and withdraw a work report (/api/v1/reports)."""

from collections.abc import Callable

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validate, validates_schema

from services.registers.context import Context
from services.registers.monitoring.api import MonitoringResult
from services.registers.replicas.views import resolve_organisation
from services.registers.work_reports.domain.errors import NoSuchYear
from services.registers.work_reports.domain.outline import ANNEXES
from services.registers.work_reports.operations import (
    SectionEdit,
    SentenceEdit,
    add_photo,
    edit_layout,
    edit_section,
    remove_photo,
    reword_sentence,
    submit_report,
    withdraw_report,
)
from services.registers.work_reports.views.document import (
    annexes_of,
    build_breakdowns,
    monitoring_of,
    paper_of,
    photo_of,
    photos_of,
    title_of,
)
from services.registers.work_reports.views.exports import FILE_FORMATS
from services.registers.work_reports.views.report import LANGUAGES, Report
from shared.imports.http import File, Routes
from shared.json_types import JsonDict
from shared.precedence import giving_way
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.problems import language
from shared.web.revisions import Tagged, View, etag, if_match
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Instant, Prose, QueryNumber, Text, WholeNumber, YesNo

_YEARS = range(2000, 2100)
MAX_SENTENCE_LENGTH = 5_000


class WhichArgs(Input):
    """The query parameters that select a report's organisation and half-year."""

    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )


class ReportArgs(WhichArgs):
    format = fields.String(load_default="json", validate=validate.OneOf(("json", *FILE_FORMATS)))


class SentenceInput(Input):
    """An edit to a sentence and the paragraph of that name. Text is stored as typed; a live figure
    is written {{name}}, or {{~name}} to round it. Empty text restores a generated sentence or
    deletes an added one, unless the sentence is being moved.
    """

    name = fields.String(
        load_default=None,
        allow_none=True,
        validate=validate.Length(max=60),
        metadata={"description": "The sentence's or paragraph's name. Omit it to add a sentence."},
    )
    text = Prose(load_default="", min=0, max=MAX_SENTENCE_LENGTH)
    rounded = YesNo(
        load_default=False, metadata={"description": ("Round the live figures, as in 1300多.")}
    )
    left = YesNo(load_default=False, metadata={"description": "Exclude it from the report."})
    section = Text(load_default=None, max=60, metadata={"description": "Move it to this section."})
    position = WholeNumber(
        load_default=None, min=1, max=10_000, metadata={"description": "Its place in its section."}
    )


class ReportSectionInput(Input):
    """An edit to a section, or a new one if ``name`` is omitted. Omitted fields stay as they are.
    An empty title restores a generated section's, or deletes an added section.
    """

    name = Text(max=60)
    title = Prose(min=0, max=100)
    left = YesNo(metadata={"description": "Exclude it from the report."})
    position = WholeNumber(min=1, max=10_000, metadata={"description": "Its place in `sections`."})

    @validates_schema
    def require_title(self, data: JsonDict, **_: object) -> None:
        if not (data.get("name") or data.get("title")):
            raise ValidationError("Missing data for required field.", "title")


class ReportLayoutInput(Input):
    """The text around the sections, and the annexes. An empty text or date restores the default."""

    title = Prose(min=0, max=100)
    addressee = Prose(min=0, max=100)
    signature = Prose(min=0, max=100)
    date = Day(allow_none=True)
    annexes = fields.List(
        fields.String(validate=validate.OneOf(ANNEXES)), validate=validate.Length(max=len(ANNEXES))
    )


class ReportPhotoInput(Input):
    photo = File(required=True)
    caption = Prose(load_default="", min=0, max=200)


class FigureOfSentence(Schema):
    """A figure in a sentence. ``value`` is null if it is small enough to identify people."""

    name = fields.String()
    linked_automatically = fields.Boolean(
        metadata={"description": "An earlier release linked a typed number to it; check it."}
    )
    value = fields.Float(required=True, allow_none=True)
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


class ReportSectionAnswer(Schema):
    """A section. A draft also lists those that are empty or excluded (``left``)."""

    name = fields.String(required=True)
    title = fields.String(required=True)
    heading = fields.String(required=True, metadata={"description": "The numbered title."})
    left = fields.Boolean(required=True)
    paragraphs = fields.List(fields.Nested(ParagraphAnswer()), required=True)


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
        if args["format"] != "json":
            return as_file(report, args["format"])
        return serialise_report(report), etag(report.record)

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
        """Set the title, addressee, signature, date or annexes."""
        return _apply_change(year, args, context, lambda report: edit_layout(report, body))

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

    _add_photo_routes(routes, context)
    return routes


def _add_photo_routes(routes: Blueprint, context: Context) -> None:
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

    @routes.before_request
    def raise_upload_limit() -> None:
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


def load_report(
    year: str, half: int | None, organisation_id: str | None, context: Context
) -> Report:
    """Load a report for the caller. Raises NoSuchYear, NoOrganisation, OutOfScope."""
    if not (year.isascii() and year.isdigit() and int(year) in _YEARS):
        raise NoSuchYear
    organisation = resolve_organisation(organisation_id, current(), context=context)
    return Report(organisation, int(year), half, current(), context)


@giving_way()
def as_file(report: Report, kind: str) -> Response:
    """Return the report as an uncacheable download in the caller's language."""
    half = f"-{report.half}" if report.half else ""
    name = FileName(title_of(report, "zh"), f"report-{report.year}{half}.{kind}")
    return serve_file(FILE_FORMATS[kind].write(report, language()), FILE_FORMATS[kind].mime, name)


def photo_response(report: Report, photo_id: str) -> Response:
    """Return an annex photo. Raises NoSuchReportPhoto."""
    headers = {"Cache-Control": "no-store"}
    return Response(photo_of(report, photo_id), mimetype="image/jpeg", headers=headers)


def serialise_report(report: Report) -> JsonDict:
    """Serialise the report for the API."""
    sent = report.record["sent"]
    paper = paper_of(report, language())
    sections = paper["sections"] if sent else report.live_sections(language())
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
        "annexes": annexes_of(report),
        "monitoring": monitoring_of(report),
        "photos": photos_of(report),
    }


def submit(report: Report) -> None:
    """Submit a snapshot of the tables and text in both languages. Raises ReportSent."""
    snapshot = {
        "sentences": {language: report.included_sentences(language) for language in LANGUAGES},
        "paper": {language: paper_of(report, language) for language in LANGUAGES},
        **build_breakdowns(report),
        "monitoring": monitoring_of(report),
    }
    submit_report(report, snapshot)
