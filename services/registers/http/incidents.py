"""The API for incidents.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.registers.cases.incidents import INCIDENTS
from services.registers.cases.incidents.progress import Progress, reported_by
from services.registers.cases.incidents.written_report import write_report
from services.registers.context import Context
from services.registers.http.alerts import AlertProgress, response_with_alerts
from services.registers.views.papers.downloads import MIME_TYPES, download
from shared.cases import schemas
from shared.cases.repository import PAGE_SIZE
from shared.cases.routes import routes
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.schemas import Instant

REPORT_REQUEST = schemas.input_schema("incident_report_request", [schemas.REASON])
_WORD = MIME_TYPES["docx"]


class AlertedDesk(AlertProgress):
    """A desk that an incident was reported to, as the reporter sees it."""

    desk = fields.String()
    phone = fields.String()


class ReportedIncident(Schema):
    number = fields.String()
    at = Instant()
    alerts = fields.List(fields.Nested(AlertedDesk))


def report_response(case_id: str, reason: str, context: Context) -> Response:
    return download(write_report(case_id, reason, by=current(), context=context), "report", "docx")


def blueprint(context: Context) -> Blueprint:
    api = routes(INCIDENTS, context, "incidents", answer=response_with_alerts(INCIDENTS, context))

    @api.get("/reported")
    @allow("volunteer", secret=True)
    @api.arguments(schemas.paging_schema(PAGE_SIZE), location="query")
    @api.response(200, schemas.page_schema(ReportedIncident()))
    def get_reported(args: JsonDict) -> CursorPage[Progress]:
        """List your own reports, with the desks that have acknowledged them but no content."""
        return reported_by(current(), context, **args)

    @api.post("/<string:key>/report")
    @allow("coordinator", secret=True)
    @api.arguments(REPORT_REQUEST)
    @sends(api, _WORD)
    def post_report(body: JsonDict, key: str) -> Response:
        """Download the written report as Word. The reason enters the access log."""
        return report_response(key, body["reason"], context)

    return api
