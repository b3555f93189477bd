"""The API of notices (/api/v1/office-notices), returns (/api/v1/returns) and assignees."""

from functools import partial
from typing import get_args

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.documents.views.downloads import MIME_TYPES
from services.registers.planning.plans.api.items import (
    MadeItem,
    PlanIndicatorTarget,
    TargetAnswer,
    serialise_targets,
)
from services.registers.planning.plans.cases.items import TASKS
from services.registers.reporting.notices_and_returns import schemas
from services.registers.reporting.notices_and_returns.cases import answers, notices, papers, reading
from services.registers.reporting.notices_and_returns.domain import status
from services.registers.reporting.notices_and_returns.domain.records import Notice
from services.registers.reporting.notices_and_returns.views.assignments import (
    AssignmentState,
    list_assignments,
)
from services.registers.reporting.notices_and_returns.views.files import serve_attachment
from services.registers.reporting.notices_and_returns.views.sheets import download_sheet
from services.registers.reporting.notices_and_returns.views.tally import (
    Standing,
    Tally,
    tally_notice,
)
from shared.cases import CaseRepository
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.access import current_or_none
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.schemas import CursorArgs

_BINARY = {"type": "string", "format": "binary"}
_DOCX = MIME_TYPES["docx"]
_XLSX = MIME_TYPES["xlsx"]


class ItemAssignment(MadeItem):
    """An assignee's copy of a plan item, with its state and progress."""

    organisation = fields.String(required=True)
    successor_id = fields.String(required=True, allow_none=True)
    return_id = fields.String(required=True, allow_none=True)
    state = fields.String(required=True, validate=validate.OneOf(get_args(AssignmentState)))
    is_late = fields.Boolean(required=True)
    targets = fields.List(fields.Nested(TargetAnswer()), required=True)
    indicator_targets = fields.List(fields.Nested(PlanIndicatorTarget()), required=True)


class ItemAssignments(Schema):
    items = fields.List(fields.Nested(ItemAssignment()), required=True)


def assignment_routes(context: Context) -> Blueprint:
    routes = Blueprint(
        "item_assignments", __name__, url_prefix="/api/v1/tasks", description="Assigned plan items"
    )

    @routes.get("/<string:key>/assignments")
    @allow("organiser")
    @routes.response(200, ItemAssignments())
    def list_item_assignments(key: str) -> JsonDict:
        """List the organisations that a plan item was assigned to, each with its state."""
        item = CaseRepository(TASKS, context).get(key, by=current())
        return {
            "items": [
                {
                    **row.item,
                    **serialise_targets(row.progress),
                    "organisation": row.organisation["name"],
                    "successor_id": row.successor and row.successor["_id"],
                    "return_id": row.record and row.record["_id"],
                    "state": row.state,
                    "is_late": row.is_late,
                }
                for row in list_assignments(item, current(), context)
            ]
        }

    return routes


def blueprints(context: Context) -> list[Blueprint]:
    sent = _notice_routes(context)
    received = _return_routes(context)

    @sent.get("/<string:key>/paper.docx")
    @allow("coordinator")
    @sent.response(200, _BINARY, content_type=_DOCX)
    def get_sent_paper(key: str) -> Response:
        """Download a sent notice as an official document."""
        return papers.download_paper(papers.sent_paper(key, by=current(), context=context))

    @received.get("/<string:key>/paper.docx")
    @allow("coordinator")
    @received.response(200, _BINARY, content_type=_DOCX)
    def get_received_paper(key: str) -> Response:
        """Download a received notice as an official document."""
        return papers.download_paper(papers.received_paper(key, by=current(), context=context))

    return [sent, received, assignment_routes(context)]


def _blueprint(name: str, path: str, description: str) -> Blueprint:
    routes = Blueprint(name, __name__, url_prefix=f"/api/v1/{path}", description=description)

    @routes.before_request
    def allow_uploads() -> None:
        if current_or_none():
            request.max_content_length = MAX_UPLOAD_BODY_BYTES

    return routes


def _notice_routes(context: Context) -> Blueprint:
    routes = _blueprint("office_notices", "office-notices", "Notices to lower organisations")

    tallied = partial(_notice_values, context=context)

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.OfficeNotices())
    def list_notices(args: JsonDict) -> JsonDict:
        """List the notices that you or your organisation sent, newest first."""
        sent, next_cursor = reading.list_sent(by=current(), context=context, **args)
        items = [
            {**notice, "recipients": len(rows), "missing": sum(row.is_missing for row in rows)}
            for notice, rows in sent
        ]
        return {"items": items, "next_cursor": next_cursor}

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(schemas.NewOfficeNotice())
    @routes.response(201, schemas.TalliedOfficeNotice())
    def send_notice(body: JsonDict) -> JsonDict:
        """Send a notice to organisations below."""
        parts = (body["title"], schemas.asks_of(body), schemas.dispatch_of(body))
        sender_id = body["organisation_id"]
        return tallied(notices.send_notice(sender_id, *parts, by=current(), context=context))

    @routes.get("/<string:key>")
    @allow("coordinator")
    @routes.response(200, schemas.TalliedOfficeNotice())
    def get_notice(key: str) -> JsonDict:
        """Get a sent notice with each recipient's state and the sums."""
        return tallied(reading.get_notice(key, by=current(), context=context))

    @routes.get("/<string:key>/summary.xlsx")
    @allow("coordinator")
    @routes.response(200, _BINARY, content_type=_XLSX)
    def get_summary(key: str) -> Response:
        """Download the summed table."""
        notice = reading.get_notice(key, by=current(), context=context)
        return download_sheet(notice, "summary", context)

    @routes.get("/<string:key>/rows.xlsx")
    @allow("coordinator")
    @routes.response(200, _BINARY, content_type=_XLSX)
    def get_rows(key: str) -> Response:
        """Download the rows that the recipients listed."""
        return download_sheet(
            reading.get_notice(key, by=current(), context=context), "rows", context
        )

    @routes.get("/<string:key>/attachments/<string:attachment_id>")
    @allow("coordinator")
    @routes.response(200, _BINARY, content_type="application/octet-stream")
    def get_attachment(key: str, attachment_id: str) -> Response:
        """Download an attachment of a sent notice."""
        return serve_attachment(
            reading.notice_file(key, attachment_id, by=current(), context=context)
        )

    @routes.post("/<string:key>/remind")
    @allow("coordinator")
    @routes.response(200, schemas.TalliedOfficeNotice())
    def remind(key: str) -> JsonDict:
        """Remind the missing recipients, each at most once a day."""
        return tallied(notices.remind(key, by=current(), context=context))

    @routes.post("/<string:key>/extend")
    @allow("coordinator")
    @routes.arguments(schemas.NoticeExtension())
    @routes.response(200, schemas.TalliedOfficeNotice())
    def extend(body: JsonDict, key: str) -> JsonDict:
        """Move the due day forward."""
        return tallied(notices.extend(key, body["due"].isoformat(), by=current(), context=context))

    @routes.post("/<string:key>/withdraw")
    @allow("coordinator")
    @routes.response(200, schemas.TalliedOfficeNotice())
    def withdraw(key: str) -> JsonDict:
        """Withdraw a notice and those passed on from it. Their answers no longer count."""
        return tallied(notices.withdraw(key, by=current(), context=context))

    return routes


def _return_routes(context: Context) -> Blueprint:
    routes = _blueprint("returns", "returns", "Received notices and their answers")

    def received(key: str) -> JsonDict:
        return _return_values(reading.open_return(key, by=current(), context=context))

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.ReceivedNotices())
    def list_returns(args: JsonDict) -> JsonDict:
        """List the notices to your own organisations, newest first."""
        standings, next_cursor = reading.list_received(by=current(), context=context, **args)
        return {"items": [*map(_standing_values, standings)], "next_cursor": next_cursor}

    @routes.get("/<string:key>")
    @allow("coordinator")
    @routes.response(200, schemas.ReceivedNotice())
    def get_return(key: str) -> JsonDict:
        """Get a received notice, the figures to enter and every version of the answer."""
        return received(key)

    @routes.get("/<string:key>/attachments/<string:attachment_id>")
    @allow("coordinator")
    @routes.response(200, _BINARY, content_type="application/octet-stream")
    def get_attachment(key: str, attachment_id: str) -> Response:
        """Download an attachment of the notice, or a file of an answer."""
        return serve_attachment(
            reading.return_file(key, attachment_id, by=current(), context=context)
        )

    @routes.post("/<string:key>/read")
    @allow("coordinator")
    @routes.response(200, schemas.ReceivedNotice())
    def mark_read(key: str) -> JsonDict:
        """Record that you have read a notice to your own organisation."""
        answers.record_read_receipt(key, by=current(), context=context)
        return received(key)

    @routes.post("/<string:key>/answer")
    @allow("coordinator")
    @routes.arguments(schemas.ReturnEntry())
    @routes.response(200, schemas.ReceivedNotice())
    def answer(body: JsonDict, key: str) -> JsonDict:
        """Answer or correct, also for an organisation that has no coordinator."""
        answers.answer_return(key, answers.Entry(**body), by=current(), context=context)
        return received(key)

    @routes.post("/<string:key>/send-back")
    @allow("coordinator")
    @routes.arguments(schemas.ReturnRejection())
    @routes.response(200, schemas.ReceivedNotice())
    def send_back(body: JsonDict, key: str) -> JsonDict:
        """Send an answer back for correction."""
        answers.send_back(key, body["reason"], by=current(), context=context)
        return received(key)

    @routes.post("/<string:key>/pass-on")
    @allow("coordinator")
    @routes.arguments(schemas.NoticeDispatch())
    @routes.response(201, schemas.TalliedOfficeNotice())
    def pass_on(body: JsonDict, key: str) -> JsonDict:
        """Pass a notice on. The answers from below are then added to your own part."""
        notice = notices.pass_on(key, schemas.dispatch_of(body), by=current(), context=context)
        return _notice_values(notice, context)

    return routes


def _notice_values(notice: Notice, context: Context) -> JsonDict:
    return {**notice, **_tally_values(tally_notice(notice, context))}


def _standing_values(standing: Standing) -> JsonDict:
    record = standing.record
    answer = standing.answer
    return {
        **record,
        "organisation": standing.organisation["name"],
        "state": standing.state,
        "is_missing": standing.is_missing,
        "is_late": status.is_late(record),
        "is_corrected": status.is_corrected(record),
        "is_outdated": status.is_outdated(record),
        "is_on_behalf": bool(answer and answer["is_on_behalf"]),
        "included_in": standing.included_in and standing.included_in["_id"],
    }


def _tally_values(tally: Tally) -> JsonDict:
    return {
        "returns": [
            _standing_values(line.standing)
            | {
                "has_coordinator": line.has_coordinator,
                "figures": line.figures,
                "counted_elsewhere": line.counted_elsewhere,
            }
            for line in tally.lines
        ],
        "missing": tally.missing,
        "totals": tally.totals,
        "rows": tally.rows,
        "column_totals": tally.column_totals,
    }


def _return_values(opened: reading.OpenReturn) -> JsonDict:
    return _standing_values(opened.standing) | {
        "notice": opened.notice,
        "adds_collected": bool(opened.record["collects"]),
        "collected": _tally_values(opened.collected),
        "questions": opened.questions,
        "revision": opened.own_part.revision,
        "suggested_rows": opened.suggested_rows,
        "merged_ids": [unit.organisation["_id"] for unit in opened.own_part.units if unit.is_own],
        "versions": [
            {**answer, "sent_back_for": rejection and rejection["reason"]}
            for answer, rejection in opened.versions
        ],
    }
