"""API routes for a month of a duty or a weekly series. Each responds with the month."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.api.duties import PREFIX
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.filling import Gap
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import parse_month
from services.activities.staffing.duties.operations import (
    confirmation,
    copying,
    draft,
    exchanges,
    months,
)
from services.activities.staffing.duties.operations.discarding import discard_draft
from services.activities.staffing.duties.web import swap
from shared.impacts.schemas import ConsentInput, take_consent
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language

_PREFIX = f"{PREFIX}/<string:duty_id>/months/<string:month>"


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_months", __name__, url_prefix=_PREFIX)
    read = partial(_read, context)

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, schemas.DutyMonth())
    def get_duty_month(duty_id: str, month: str) -> JsonDict:
        """Get a month (YYYY-MM) of a duty or weekly series, with its draft.

        A person in charge who is no organiser gets her own days, without the draft.
        """
        return read(duty_id, month)

    @routes.post("/assignments")
    @allow("organiser")
    @routes.arguments(schemas.DutyAssignmentInput())
    @routes.response(200, schemas.DutyMonth())
    def draft_duty_assignment(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Draft a person for a shift: that day, every week or every other week."""
        repeat = body.pop("repeat")
        seat = draft.SeatRequest(duty_id, parse_month(month), by=current(), **body)
        draft.assign(seat, repeat, context=context)
        return read(duty_id, month)

    @routes.post("/removals")
    @allow("organiser")
    @routes.arguments(schemas.DutyRemovalInput())
    @routes.response(200, schemas.DutyMonth())
    def draft_duty_removal(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Draft a person's removal from a shift."""
        onwards = body.pop("onwards")
        seat = draft.SeatRequest(duty_id, parse_month(month), by=current(), **body)
        draft.unassign(seat, onwards=onwards, context=context)
        return read(duty_id, month)

    @routes.post("/copy")
    @allow("organiser")
    @routes.response(200, schemas.DutyCopiedMonth())
    def copy_duty_month(duty_id: str, month: str) -> JsonDict:
        """Draft the usual people of the month before, without its one-off cover.

        `left_out` lists everybody of that month who did not get her shift, with the reason.
        """
        first = parse_month(month)
        copying.copy_last_month(duty_id, first, current(), context=context)
        copied = months.load_editable(duty_id, first, current(), context)
        left_out = copying.read_left_out(copied, current(), context)
        return read(duty_id, month) | {"left_out": _serialise_left_out(left_out)}

    @routes.post("/fill")
    @allow("organiser")
    @routes.response(200, schemas.DutyMonth())
    def fill_duty_month(duty_id: str, month: str) -> JsonDict:
        """Draft the fullest rota, and among those the fairest.

        It replaces its own unconfirmed proposals, and keeps all other assignments.
        """
        draft.fill_gaps(duty_id, parse_month(month), current(), context=context)
        return read(duty_id, month)

    @routes.post("/discard")
    @allow("organiser")
    @routes.arguments(ConsentInput(), location="query")
    @routes.response(200, schemas.DutyMonth())
    def discard_duty_draft(query: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Discard the month's draft, with what it has drafted in later months."""
        discard_draft(duty_id, parse_month(month), current(), take_consent(query), context=context)
        return read(duty_id, month)

    @routes.post("/confirm")
    @allow("organiser")
    @routes.arguments(schemas.DutyConfirmationInput())
    @routes.response(200, schemas.DutyMonth())
    def confirm_duty_month(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Check the draft again, confirm it and send each person one message."""
        first = parse_month(month)
        confirmation.confirm_month(duty_id, first, body["version"], current(), context=context)
        return read(duty_id, month)

    return routes


def exchange_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_exchanges", __name__, url_prefix=_PREFIX)

    @routes.post("/replacements")
    @allow("organiser")
    @routes.arguments(schemas.DutyReplacementInput())
    @routes.response(200, schemas.DutyMonth())
    def draft_duty_replacement(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Draft another person for one volunteer's shift. Both changes are confirmed together."""
        replacement_id = body.pop("replacement_id")
        seat = draft.SeatRequest(duty_id, parse_month(month), by=current(), **body)
        exchanges.replace_person(seat, replacement_id, context=context)
        return _read(context, duty_id, month)

    @routes.post("/swaps")
    @allow("organiser")
    @routes.arguments(schemas.DutySwapInput())
    @routes.response(200, schemas.DutyMonth())
    def draft_duty_swap(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Draft two people into each other's shift, or one into a free place instead of hers."""
        swap(duty_id, parse_month(month), body, context)
        return _read(context, duty_id, month)

    return routes


def _read(context: Context, duty_id: str, month: str) -> JsonDict:
    opened = months.open_month(duty_id, parse_month(month), current(), context=context)
    body = _serialise(opened, months.read_gaps(opened, current(), context))
    return body | {"lacks_holiday_schedule": months.lacks_holiday_schedule(opened, context)}


def _serialise(month: Month, gaps: list[Gap]) -> JsonDict:
    reasons = {gap.shift_id: str(gap.reason or "nobody") for gap in gaps}
    return {
        "duty_id": month.duty["_id"],
        "month": month.key,
        "version": confirmation.draft_version(month),
        "has_draft": month.has_draft(),
        "shifts": [_serialise_cell(cell) | {"gap": reasons.get(cell.id)} for cell in month.cells],
    }


def _serialise_left_out(left_out: copying.LeftOutList) -> list[JsonDict]:
    return [
        {
            "volunteer_id": row.volunteer_id,
            "name": left_out.people[row.volunteer_id]["name"],
            "earlier_shift_id": row.earlier.shift_id,
            "shift_id": row.cell.shift_id if row.cell else None,
            "reason": str(row.reason),
            "covered_for_id": row.covered_for_id,
        }
        for row in left_out.rows
    ]


def _serialise_cell(cell: Cell) -> JsonDict:
    names = ("activity_id", "shift_id", "role_id", "role", "start", "end", "places", "missing")
    people = [
        {
            "volunteer_id": seat.volunteer_id,
            "name": seat.name,
            "state": seat.state,
            "sign_up_id": seat.sign_up_id,
            "is_standing": seat.is_standing,
            "seeks_stand_in": seat.seeks_stand_in,
            "children_along": seat.children_along,
            "problem": seat.problem and seat.problem.text(language()),
        }
        for seat in cell.seats
    ]
    fields = {name: getattr(cell, name) for name in names}
    return fields | {"address": cell.activity["address"], "people": people}
