"""What somebody does to a report: reword, leave out, add, send, take back."""

from collections.abc import Callable
from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import fields, validate

from services.registers.context import Context
from services.registers.http.reports import ReportAnswer, WhichArgs, report_of, told
from services.registers.operations.reports.reword_sentence import Reword, reword_sentence
from services.registers.operations.reports.send_report import send_report, take_back_report
from services.registers.operations.reports.write_report import Which
from services.registers.views.report import Report
from services.registers.views.spread import spread_of
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Input, Prose, YesNo

Plain = dict[str, Any]
LONGEST = 1_000
_LANGUAGES = ("zh", "en")


class SentenceInput(Input):
    """Numbers that say what a figure says stay figures. An empty text: the usual words again, and
    one that was added is gone."""

    name = fields.String(
        load_default=None,
        allow_none=True,
        validate=validate.Length(max=60),
        metadata={"description": "As the report calls it; left out: a new one."},
    )
    text = Prose(load_default="", min=0, max=LONGEST)
    rounded = YesNo(load_default=False, metadata={"description": "Large numbers as 1300多."})
    left = YesNo(load_default=False, metadata={"description": "Leave it out of the report."})


def reword(report: Report, typed: Plain, context: Context) -> None:
    """Raises NoSuchSentence, ReportSent."""
    name = typed["name"] or None
    pieces = report.pieces(name, typed["text"], rounded=typed["rounded"])
    message = Reword(name, language(), pieces, left=typed["left"])
    reword_sentence(_which(report), message, context=context)


def send(report: Report, context: Context) -> None:
    """With what it says now, in both languages, and its tables. Raises ReportSent."""
    said = {one: [row for row in report.told(one) if not row["left"]] for one in _LANGUAGES}
    send_report(_which(report), {"sentences": said, **spread_of(report)}, context=context)


def take_back(report: Report, context: Context) -> None:
    """Raises ReportSent."""
    take_back_report(_which(report), context=context)


def add_changes(routes: Blueprint, context: Context) -> None:
    """The commands beside the report itself; each answers how it reads then."""

    def requested() -> Report:
        args, year = WhichArgs().load(request.args), (request.view_args or {})["year"]
        return report_of(year, args["half"], args["organisation_id"], context)

    def after(year: str, args: Plain, change: Callable[[Report], None]) -> Tagged:
        which = (year, args["half"], args["organisation_id"], context)
        change(report_of(*which))
        report = report_of(*which)
        return told(report), etag(report.made)

    @routes.post("/<string:year>/sentences")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(SentenceInput())
    @routes.response(200, ReportAnswer())
    @if_match(lambda _: requested().made, key=lambda: requested().key)
    def post_sentence(args: Plain, body: Plain, year: str) -> Tagged:
        """Reword a sentence, leave it out, or add one."""
        return after(year, args, lambda report: reword(report, body, context))

    @routes.post("/<string:year>/send")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_send(args: Plain, year: str) -> Tagged:
        """From now on it keeps what it says, and the organisations above read it."""
        return after(year, args, lambda report: send(report, context))

    @routes.post("/<string:year>/take-back")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_take_back(args: Plain, year: str) -> Tagged:
        """It follows the records again, and can be changed."""
        return after(year, args, lambda report: take_back(report, context))


def _which(report: Report) -> Which:
    return Which(report.organisation, report.year, report.half, current())
