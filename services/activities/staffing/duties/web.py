"""Close a duty, swap places, and show its imports and its sheet, for the pages and the API."""

from datetime import date

from flask import Response

from services.activities.context import Context
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Closure
from services.activities.staffing.duties.operations import closures, draft, exchanges, rotas
from services.activities.staffing.duties.operations.rota_names import NameSearch
from services.activities.staffing.duties.operations.sheets import open_sheet
from services.activities.staffing.duties.views.rotas import RotaView, RotaWording
from services.activities.staffing.duties.views.sheet import build_sheet
from services.activities.staffing.duties.views.sheet_picture import render_sheet
from shared.impacts.domain import Consent
from shared.json_types import JsonDict
from shared.web import current
from shared.web.files import FileName, serve_file


def list_rotas(month: Month, context: Context) -> list[RotaView]:
    """Return the imports of a month that the caller has opened as its organiser."""
    search = NameSearch(month, current(), context)
    wording = RotaWording(month, search, context)
    return [wording.build(row) for row in rotas.review_rotas(month, search, current(), context)]


def picture_response(duty_id: str, first: date, context: Context) -> Response:
    month = open_sheet(duty_id, first, current(), context=context)
    name = FileName(f"值班表-{month.key}", f"duty-sheet-{month.key}.png")
    return serve_file(render_sheet(build_sheet(month, context)), "image/png", name, inline=True)


def close_for_period(duty_id: str, body: JsonDict, consent: Consent, context: Context) -> Closure:
    """Close the caller's duty as a loaded DutyClosureInput says."""
    period = (body["first_day"], body["last_day"] or body["first_day"])
    return closures.close_duty(duty_id, period, body["reason"], current(), consent, context=context)


def swap(duty_id: str, first: date, body: JsonDict, context: Context) -> None:
    """Draft the caller's swap, given as a loaded DutySwapInput."""
    seat = draft.SeatRequest(
        duty_id, first, body["shift_id"], body["role_id"], body["volunteer_id"], current()
    )
    other = exchanges.OtherPlace(
        body["other_shift_id"], body["other_role_id"], body["other_volunteer_id"]
    )
    exchanges.swap_places(seat, other, context=context)
