"""The API of help requests and of the desks that handle them.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from typing import get_args

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.cases.desk_members import DESK_MEMBERS
from services.registers.cases.help_requests import HELP_REQUESTS, exports
from services.registers.cases.help_requests.progress import Referral, passed_on_by
from services.registers.context import Context
from services.registers.http.alerts import response_with_alerts
from services.registers.views.alerts import Notification
from services.registers.views.papers.downloads import MIME_TYPES, download
from shared.cases.repository import PAGE_SIZE
from shared.cases.routes import routes
from shared.cases.schemas import input_schema, page_schema, paging_schema
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.schemas import Instant


class ReportedRequest(Schema):
    number = fields.String()
    at = Instant()
    notification = fields.String(
        validate=validate.OneOf(get_args(Notification)),
        metadata={"description": "`unconfirmed`: telephone. It is `sending` for two minutes."},
    )


def blueprints(context: Context) -> list[Blueprint]:
    response = response_with_alerts(HELP_REQUESTS, context)
    requests = routes(HELP_REQUESTS, context, "help-requests", answer=response)

    @requests.get("/reported")
    @allow("volunteer", secret=True)
    @requests.arguments(paging_schema(PAGE_SIZE), location="query")
    @requests.response(200, page_schema(ReportedRequest()))
    def get_reported(args: JsonDict) -> CursorPage[Referral]:
        """List the requests that you entered, with whether staff were notified but no content."""
        return passed_on_by(current(), context, **args)

    @requests.post("/register")
    @allow("coordinator", secret=True)
    @requests.arguments(input_schema("help_register_export", exports.REGISTER_INPUTS))
    @sends(requests, *MIME_TYPES.values())
    def post_register(body: JsonDict) -> Response:
        """Export your desks' requests of a period (来访登记表). This is logged."""
        return download(
            exports.export_register(body, current(), context), "register", body["format"]
        )

    @requests.post("/<string:key>/record")
    @allow("coordinator", secret=True)
    @requests.arguments(input_schema("help_record_export", exports.RECORD_INPUTS))
    @sends(requests, MIME_TYPES["docx"])
    def post_record(body: JsonDict, key: str) -> Response:
        """Export a request's dated record as a Word file. This is logged."""
        record = exports.export_record(key, body["reason"], current(), context)
        return download(exports.record_as_docx(record, context), "record", "docx")

    return [requests, routes(DESK_MEMBERS, context, "desk-members")]
