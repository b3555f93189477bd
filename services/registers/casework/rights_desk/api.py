"""The API of help requests, incidents and the desks that handle them."""

from typing import Any, get_args

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, missing, validate

from services.registers.casework.rights_desk.cases.help_requests import exports
from services.registers.casework.rights_desk.cases.help_requests.requests import (
    HELP_REQUESTS,
    Referral,
    passed_on_by,
)
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS, Progress, reported_by
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.casework.rights_desk.domain.alerts import DeliveryStatus, SmsReport
from services.registers.casework.rights_desk.schemas import REPORT_REQUEST
from services.registers.casework.rights_desk.views import Notification, alerts_with_delivery
from services.registers.casework.rights_desk.web import report_response
from services.registers.context import Context
from services.registers.core.documents.views.downloads import MIME_TYPES, download
from shared.cases import CaseType, schemas
from shared.cases.repository import PAGE_SIZE
from shared.cases.routes import routes
from shared.cases.schemas import input_schema, page_schema, paging_schema
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.schemas import Instant

_WORD = MIME_TYPES["docx"]


def _delivery_status() -> fields.String:
    description = (
        "Null without danger. `sent`: the provider accepted it. `partial`: only for some members. "
        "`failed`: it was not accepted, or see `sms_report`. `off`: the channel is not set up."
    )
    return fields.String(
        allow_none=True,
        validate=validate.OneOf(get_args(DeliveryStatus)),
        metadata={"description": description},
    )


class AlertProgress(Schema):
    desk_id = fields.String()
    sent_at = Instant()
    acknowledged_at = Instant(allow_none=True)
    sms = _delivery_status()
    email = _delivery_status()
    sms_report = fields.String(
        allow_none=True,
        validate=validate.OneOf(get_args(SmsReport)),
        metadata={
            "description": "The carrier's reports. `delivered`: to every member. `failed`: not to "
            "some. `overdue`: a report did not come in time. Otherwise null."
        },
    )


class IncidentAlert(AlertProgress):
    """A desk that was alerted to an incident or help request."""

    acknowledged_by = fields.String(allow_none=True)


def response_with_alerts(case_type: CaseType, context: Context) -> Schema:
    """Add ``alerts`` to a case's response, for those who may read its content."""

    class Alerts(fields.List[Any]):
        def get_value(self, obj: Any, *_: Any, **__: Any) -> Any:
            return alerts_with_delivery(obj, context) if "alerts" in obj else missing

    generated = type(schemas.response_schema(case_type))
    alerts = Alerts(fields.Nested(IncidentAlert))
    return generated.from_dict({"alerts": alerts}, name=generated.__name__)()


class ReportedRequest(Schema):
    number = fields.String()
    at = Instant()
    notification = fields.String(
        validate=validate.OneOf(get_args(Notification)),
        metadata={"description": "`unconfirmed`: telephone. It is `sending` for two minutes."},
    )


def help_request_blueprints(context: Context) -> list[Blueprint]:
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
            exports.export_register(body, current(), context),
            "register",
            body["format"],
            "来访登记表",
        )

    @requests.post("/<string:key>/record")
    @allow("coordinator", secret=True)
    @requests.arguments(input_schema("help_record_export", exports.RECORD_INPUTS))
    @sends(requests, MIME_TYPES["docx"])
    def post_record(body: JsonDict, key: str) -> Response:
        """Export a request's dated record as a Word file. This is logged."""
        record = exports.export_record(key, body["reason"], current(), context)
        return download(exports.record_as_docx(record), "record", "docx", "求助记录")

    return [requests, routes(DESK_MEMBERS, context, "desk-members")]


class AlertedDesk(AlertProgress):
    """A desk that an incident was reported to, as the reporter sees it."""

    desk = fields.String()
    phone = fields.String()


class ReportedIncident(Schema):
    number = fields.String()
    at = Instant()
    alerts = fields.List(fields.Nested(AlertedDesk))


def incidents_blueprint(context: Context) -> Blueprint:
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
        return report_response(key, body, context)

    return api
