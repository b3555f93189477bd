"""The printable duty sheet (值班表): who is on which shift, day by day."""

from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from flask import Response, request

from services.activities.context import Context
from services.activities.staffing.schedule.domain import ScheduledShift
from services.activities.staffing.schedule.operations import read_duty_names
from services.activities.staffing.schedule.pages.board import SPAN_NAMES
from services.activities.staffing.schedule.pages.cards import build_cards
from services.activities.staffing.schedule.pages.grid import Day, build_days
from services.activities.staffing.schedule.pages.scope import load_scope
from services.activities.staffing.schedule.pages.selection import (
    PATHS,
    Selection,
    Span,
    read_selection,
)
from services.activities.staffing.schedule.views import MAX_SHIFTS, list_shifts
from shared.pages import Pages, show, t
from shared.pages.words import weekday_name
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.web import allow, current


class TooManyShifts(Conflict):
    zh = "场次超过{limit}个，请按组织或更短的时间段打印。"
    en = "There are more than {limit} shifts. Choose an organisation or a shorter period."


class StaffedShift(NamedTuple):
    shift: ScheduledShift
    hours: str
    in_charge: str
    names: dict[str, list[str | None]]  # by role; None for someone who may not be named


class DutySheet(NamedTuple):
    organisations: list[str]
    filters: list[str]
    days: list[tuple[Day, list[StaffedShift]]]


def pages(context: Context) -> Pages:
    routes = Pages("duty_sheet", __name__)

    @routes.get("/office/schedule/sheet")
    @allow("organiser")
    def show_duty_sheet() -> Response:
        span: Span = next((key for key in PATHS if key == request.args.get("span")), "week")
        selection = read_selection(span, context.today)
        return show(
            "schedule/duty_sheet.html",
            title=t("值班表", "Duty sheet"),
            back=(selection.url(), selection.label()),
            selection=selection,
            names=SPAN_NAMES[span],
            sheet=_build_sheet(selection, current(), context),
            weekday_name=weekday_name,
            today=context.today,
            printed_at=context.clock(),
        )

    return routes


def _build_sheet(selection: Selection, caller: Identity, context: Context) -> DutySheet:
    """List the shifts that take place. Raises TooManyShifts, SheetTooLong and access errors."""
    store = context.store
    period = selection.period(context.zone)
    shift_filter = selection.shift_filter
    listed, is_complete = list_shifts(caller, *period, selection.organisation_id, context=context)
    if not is_complete:
        raise TooManyShifts(limit=MAX_SHIFTS)
    shifts = [shift for shift in shift_filter.apply(listed) if shift.is_held]
    scope = load_scope(caller, selection.organisation_id, store)
    names = read_duty_names(shifts, period, scope.roots, caller, context=context)
    people = store.people.get_many({shift.person_in_charge_id for shift in shifts})
    active_ids = [key for key, row in people.items() if row["status"] == "active"]
    in_charge = store.people.shareable_names(active_ids, context.today)
    cards = build_cards(shifts, selection, "", context.zone)
    duties = {
        day: [
            StaffedShift(
                card.shift,
                card.hours[0],
                in_charge.get(card.shift.person_in_charge_id, ""),
                names.get(card.shift.shift_id, {}),
            )
            for card in group
        ]
        for day, group in groupby(cards, attrgetter("day"))
    }
    team = store.replicas.team(shift_filter.team_id) if shift_filter.team_id else None
    filters = [
        team["name"] if team else "",
        shift_filter.kind,
        t("仅缺人场次", "Only shifts short of people") if shift_filter.only_short else "",
    ]
    return DutySheet(
        organisations=[scope.organisations[path]["name"] for path in scope.roots],
        filters=[text for text in filters if text],
        days=[
            (day, duties[day.day])
            for day in build_days([], selection, context.today, context.store.calendar.days())
            if day.day in duties
        ],
    )
