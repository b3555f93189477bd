"""API for the work report as JSON, Word or Excel (/api/v1/reports)."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.domain.refusals import NoSuchYear
from services.registers.views.organisations import resolve_organisation
from services.registers.views.papers import FILE_FORMATS
from services.registers.views.report import Report
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.revisions import Tagged, etag
from shared.web.schemas import Id, Input, Instant, QueryNumber

_YEARS = range(2000, 2100)


class WhichArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )


class ReportArgs(WhichArgs):
    format = fields.String(load_default="json", validate=validate.OneOf(("json", *FILE_FORMATS)))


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
    """Build the work report route."""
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
            for sentence in report.said(language())
        ],
    }
