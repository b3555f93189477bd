"""API to edit, submit and withdraw a work report."""

from collections.abc import Callable

from flask import request
from flask_smorest import Blueprint
from marshmallow import fields, validate

from services.registers.context import Context
from services.registers.http.reports import ReportAnswer, WhichArgs, load_report, serialise_report
from services.registers.operations.reports.reword_sentence import SentenceEdit, reword_sentence
from services.registers.operations.reports.submit_report import submit_report, withdraw_report
from services.registers.operations.reports.write_report import ReportRef
from services.registers.views.breakdowns import build_breakdowns
from services.registers.views.report import Report
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Input, Prose, YesNo

MAX_SENTENCE_LENGTH = 1_000
_LANGUAGES = ("zh", "en")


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


def add_edit_routes(routes: Blueprint, context: Context) -> None:
    """Add the edit, submit and withdraw routes. Each returns the updated report."""

    def requested() -> Report:
        args, year = WhichArgs().load(request.args), (request.view_args or {})["year"]
        return load_report(year, args["half"], args["organisation_id"], context)

    def after(year: str, args: JsonDict, change: Callable[[Report], None]) -> Tagged:
        report_args = (year, args["half"], args["organisation_id"], context)
        change(load_report(*report_args))
        report = load_report(*report_args)
        return serialise_report(report), etag(report.record)

    @routes.post("/<string:year>/sentences")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.arguments(SentenceInput())
    @routes.response(200, ReportAnswer())
    @if_match(lambda _: requested().record, key=lambda: requested().key)
    def post_sentence(args: JsonDict, body: JsonDict, year: str) -> Tagged:
        """Edit, exclude or add a sentence."""
        return after(year, args, lambda report: reword(report, body, context))

    @routes.post("/<string:year>/send")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_send(args: JsonDict, year: str) -> Tagged:
        """Submit the report to parent organisations and freeze its content."""
        return after(year, args, lambda report: submit(report, context))

    @routes.post("/<string:year>/take-back")
    @allow("coordinator")
    @routes.arguments(WhichArgs(), location="query")
    @routes.response(200, ReportAnswer())
    def post_take_back(args: JsonDict, year: str) -> Tagged:
        """Withdraw a submitted report so that it can be edited."""
        return after(year, args, lambda report: withdraw(report, context))


def _report_ref(report: Report) -> ReportRef:
    return ReportRef(report.organisation, report.year, report.half, current())
