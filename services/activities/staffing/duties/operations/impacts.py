"""Measure whom a change of a duty or of the calendar affects, so that staff can confirm it."""

from dataclasses import replace
from datetime import date

from services.activities.context import Context
from services.activities.core.impacts.operations import (
    Edit,
    Effect,
    build_impact,
    list_effects,
    list_seats,
)
from services.activities.core.sign_ups.domain import edit_effects
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.staffing.duties.domain.cells import Cell, build_cells
from services.activities.staffing.duties.domain.day_edits import DutyChange
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import month_key
from services.activities.staffing.duties.domain.records import Duty
from services.activities.staffing.duties.operations.day_updates import list_edits, list_updates
from shared.impacts.domain import Impact, SeatImpact, order_seats
from shared.security.auth import Identity


def measure_calendar(day: date, is_working: bool | None, by: Identity, context: Context) -> Impact:
    """Return what an exception on this day would do to the caller's duties, without any names.

    If ``is_working`` is None, the day's exception is deleted.
    """
    calendar = context.store.calendar.days()
    overrides = {other: value for other, value in calendar.overrides.items() if other != day}
    if is_working is not None:
        overrides[day] = is_working
    calendar = replace(calendar, overrides=overrides)
    seats: list[SeatImpact] = []
    for duty, own_days in context.store.duties.list_with_days_on(
        day.isoformat(), by.paths("administrator")
    ):
        change = DutyChange(duty, duty, date.min, calendar, context.zone, context.clock())
        edits = list_edits(list_updates(own_days, change, context))
        seats += list_seats(list_effects(edits, context), context)
        seats += _list_lost_drafts(duty, edits, context)
    return Impact(order_seats(seats))


def measure_edits(duty: Duty, edits: list[Edit], effects: list[Effect], context: Context) -> Impact:
    """Return the sign-ups and drafted seats that the edits of a duty's days affect."""
    seats = [*list_seats(effects, context), *_list_lost_drafts(duty, edits, context)]
    return build_impact(seats, duty["organisation_path"], context)


def _list_lost_drafts(duty: Duty, edits: list[Edit], context: Context) -> list[SeatImpact]:
    """Return the drafted seats in the shifts that the edits cancel.

    A standing assignment stores no entry per shift, so the draft is laid over the lost cells,
    whatever their months.
    """
    lost_cells = _list_lost_cells(edits, context)
    if not lost_cells:
        return []
    store = context.store
    entries = store.duty_entries.list_drafting([duty["_id"]], month_key(context.today))
    seating = Month(
        duty=duty,
        first=context.today.replace(day=1),
        cells=lost_cells,
        sign_ups=store.duties.list_seats(cell.shift_id for cell in lost_cells),
        entries=entries,
        people=store.people.get_many({entry["volunteer_id"] for entry in entries}),
        closed_days={},
        can_edit=True,
        accompanied_below=context.settings.accompanied_below_age,
    )
    return [
        SeatImpact(cell.day, cell.shift_id, seat.volunteer_id, "draft_lost")
        for cell, seat in seating.changes()
        if seat.state == "drafted"
    ]


def _list_lost_cells(edits: list[Edit], context: Context) -> list[Cell]:
    """Return the cells of the cancelled shifts, as editable, since only those hold a draft."""
    lost_cells: list[Cell] = []
    for before, after in edits:
        remaining_ids = edit_effects.active_shift_ids(after)
        requirements = load_requirements(before, context)
        cells = build_cells(before, requirements, context.clock(), can_edit=True)
        lost_cells += (cell for cell in cells if cell.shift_id not in remaining_ids)
    return lost_cells
