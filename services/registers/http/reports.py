"""API to read, export, edit, submit and withdraw a work report (/api/v1/reports).

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations.
"""

from collections.abc import Callable

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.domain.refusals import NoSuchYear
from services.registers.operations.reports.reword_sentence import SentenceEdit, reword_sentence
from services.registers.operations.reports.submit_report import submit_report, withdraw_report
from services.registers.operations.reports.write_report import ReportRef
from services.registers.views.breakdowns import build_breakdowns
from services.registers.views.organisations import resolve_organisation
from services.registers.views.papers import FILE_FORMATS
from services.registers.views.report import Report
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Id, Input, Instant, Prose, QueryNumber, YesNo

_YEARS = range(2000, 2100)
MAX_SENTENCE_LENGTH = 1_000
_LANGUAGES = ("zh", "en")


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
    """An edit to a sentence. Numbers that match a figure stay linked to it. Empty text restores a
    generated sentence or deletes an added one.
    """

    name = fields.String(
        load_default=None,
        allow_none=True,
        validate=validate.Length(max=60),
        metadata={"description": "The sentence's name. Omit it to add a sentence."},
    )
    text = Prose(load_default="", min=0, max=MAX_SENTENCE_LENGTH)
    rounded = YesNo(
        load_default=False, metadata={"description": ("Round large numbers, as in 1300多.")}
    )
    left = YesNo(load_default=False, metadata={"description": "Exclude it from the report."})


class FigureOfSentence(Schema):
    """A figure in a sentence. ``value`` is null if it is small enough to identify people."""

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


class ReportAnswer(Schema):
    organisation_id = fields.String(required=True)
    organisation = fields.String(required=True)
    year = fields.Integer(required=True)
    half = fields.Integer(required=True, allow_none=True)
    sent_at = Instant(required=True, allow_none=True)
    sentences = fields.List(fields.Nested(SentenceAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the work report routes. Those that change it return the updated report."""
    routes = Blueprint("reports", __name__, url_prefix="/api/v1/reports")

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

    def load_requested_report() -> Report:
        args, year = WhichArgs().load(request.args), (request.view_args or {})["year"]
        return load_report(year, args["half"], args["organisation_id"], context)

    def apply_change(year: str, args: JsonDict, change: Callable[[Report], None]) -> Tagged:
        """Apply a change and return the updated report with its ETag."""
        report_args = (year, args["half"], args["organisation_id"], context)
        change(load_report(*report_args))
        report = load_report(*report_args)
        return serialise_report(report), etag(report.record)

    @routes.post("/<string:year>/sentences")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(SentenceInput())
    @routes.response(200, ReportAnswer())
    @if_match(lambda _: load_requested_report().record, key=lambda: load_requested_report().key)
    def post_sentence(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Edit, exclude or add a sentence."""
        return apply_change(year, args, lambda report: reword(report, body, context))

    @routes.post("/<string:year>/send")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_submission(args: JsonDict, year: str) -> Tagged:
        """Submit the report to parent organisations and freeze its content."""
        return apply_change(year, args, lambda report: submit(report, context))

    @routes.post("/<string:year>/take-back")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_withdrawal(args: JsonDict, year: str) -> Tagged:
        """Withdraw a submitted report so that it can be edited."""
        return apply_change(year, args, lambda report: withdraw(report, context))

    return routes


def load_report(
    year: str, half: int | None, organisation_id: str | None, context: Context
) -> Report:
    """Load a report for the caller. Raises NoSuchYear, NoOrganisation, OutOfScope."""
    if not (year.isascii() and year.isdigit() and int(year) in _YEARS):
        raise NoSuchYear
    organisation = resolve_organisation(organisation_id, current(), context=context)
    return Report(organisation, int(year), half, current(), context)


def as_file(report: Report, kind: str) -> Response:
    """Return the report as an uncacheable download in the caller's language."""
    response = Response(
        FILE_FORMATS[kind].write(report, language()), mimetype=FILE_FORMATS[kind].mime
    )
    half = f"-{report.half}" if report.half else ""
    name = f"report-{report.year}{half}.{kind}"
    response.headers["Content-Disposition"] = f'attachment; filename="{name}"'
    response.headers["Cache-Control"] = "no-store"
    return response


def serialise_report(report: Report) -> JsonDict:
    """Serialise the report for the API."""
    names = [*FigureOfSentence().fields]
    sent = report.record["sent"]
    return {
        "organisation_id": report.organisation["_id"],
        "organisation": report.organisation["name"],
        "year": report.year,
        "half": report.half,
        "sent_at": sent and sent["at"],
        "sentences": [
            {
                "name": sentence["name"],
                "text": sentence["text"],
                "figures": [
                    {name: figure[name] for name in names if name in figure}
                    for figure in sentence["figures"]
                ],
            }
            for sentence in report.included_sentences(language())
        ],
    }


def reword(report: Report, data: JsonDict, context: Context) -> None:
    """Apply an edit to one sentence. Raises NoSuchSentence, ReportSent."""
    name = data["name"] or None
    pieces = report.pieces(name, data["text"], rounded=data["rounded"])
    message = SentenceEdit(name, language(), pieces, left=data["left"])
    reword_sentence(_report_ref(report), message, context=context)


def submit(report: Report, context: Context) -> None:
    """Submit a snapshot of the tables and text in both languages. Raises ReportSent."""
    sentences = {
        code: [row for row in report.live_sentences(code) if not row["left"]] for code in _LANGUAGES
    }
    submit_report(
        _report_ref(report), {"sentences": sentences, **build_breakdowns(report)}, context=context
    )


def withdraw(report: Report, context: Context) -> None:
    """Withdraw the submitted report. Raises ReportSent."""
    withdraw_report(_report_ref(report), context=context)


def _report_ref(report: Report) -> ReportRef:
    return ReportRef(report.organisation, report.year, report.half, current())
