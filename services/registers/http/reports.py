"""/api/v1/reports: the work report of a year, for programs and as a file."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.domain.refusals import NoSuchYear
from services.registers.views.organisations import organisation_of
from services.registers.views.papers import FILES
from services.registers.views.report import Report
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.revisions import Tagged, etag
from shared.web.schemas import Id, Input, Instant, QueryNumber

Plain = dict[str, Any]
_YEARS = range(2000, 2100)


class WhichArgs(Input):
    organisation_id = Id(load_default=None, metadata={"description": "Left out: your own."})
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Left out: the whole year."}
    )


class ReportArgs(WhichArgs):
    format = fields.String(load_default="json", validate=validate.OneOf(("json", *FILES)))


class FigureOfSentence(Schema):
    """``value`` is null where so few people are meant that the reader could tell who."""

    value = fields.Float(required=True, allow_none=True)
    unit = fields.String(required=True)
    source = fields.String(
        required=True,
        validate=validate.OneOf(("checked_in", "counted", "reported", "recorded")),
    )
    lines = fields.String(
        required=True, metadata={"description": "Where the list it was made of is."}
    )
    now = fields.Float(
        allow_none=True,
        metadata={"description": "Of a report that was sent: what it comes to today."},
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
    """The routes over their dependencies."""
    routes = Blueprint("reports", __name__, url_prefix="/api/v1/reports")

    @routes.get("/<string:year>")
    @allow("coordinator")
    @routes.arguments(ReportArgs(), location="query")
    @sends(routes, *(kind.mime for kind in FILES.values()))
    @routes.response(200, ReportAnswer())
    def get_report(args: Plain, year: str) -> Tagged | Response:
        """What an organisation did in a year or half of one, in sentences; as Word or Excel."""
        report = report_of(year, args["half"], args["organisation_id"], context)
        if args["format"] != "json":
            return as_file(report, args["format"])
        return told(report), etag(report.made)

    return routes


def report_of(year: str, half: int | None, organisation_id: str | None, context: Context) -> Report:
    """Raises NoSuchYear, NoOrganisation, OutOfScope."""
    if not (year.isascii() and year.isdigit() and int(year) in _YEARS):
        raise NoSuchYear
    organisation = organisation_of(organisation_id, current(), context=context)
    return Report(organisation, int(year), half, current(), context)


def as_file(report: Report, kind: str) -> Response:
    """In the reader's language; kept by nobody on the way."""
    answer = Response(FILES[kind].write(report, language()), mimetype=FILES[kind].mime)
    half = f"-{report.half}" if report.half else ""
    name = f"report-{report.year}{half}.{kind}"
    answer.headers["Content-Disposition"] = f'attachment; filename="{name}"'
    answer.headers["Cache-Control"] = "no-store"
    return answer


def told(report: Report) -> Plain:
    """The report as programs read it."""
    names = [*FigureOfSentence().fields]
    sent = report.made["sent"]
    return {
        "organisation_id": report.organisation["_id"],
        "organisation": report.organisation["name"],
        "year": report.year,
        "half": report.half,
        "sent_at": sent and sent["at"],
        "sentences": [
            {
                "name": one["name"],
                "text": one["text"],
                "figures": [
                    {name: figure[name] for name in names if name in figure}
                    for figure in one["figures"]
                ],
            }
            for one in report.said(language())
        ],
    }
