"""Render the cards "On now" and "Short of people" for Today, the office's start page.

A caller sees the shifts of the organisations in which she is an organiser, and of any activity that
she is in charge of.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

from flask import render_template

from services.activities.context import Context
from services.activities.core.attendance.operations.arrival_list import count_waiting
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.programme.views import shifts_with_counts
from services.activities.staffing.schedule.domain import ScheduledShift, schedule_shift
from services.activities.staffing.schedule.views import list_short_shifts
from services.activities.workspace.today.pages.drafted_shifts import recall_drafted
from services.activities.workspace.turnout.pages import render_week
from services.activities.workspace.turnout.views import end_of_next_week, list_short_soon
from shared.office.task_pages import CardSources
from shared.pages import t
from shared.pages.words import clock, end_time, when
from shared.security.auth import Identity

_MAX_RUNNING = 3
_MAX_SHORT = 4


class ShiftRow(NamedTuple):
    """A shift with a meter: ``done`` of ``whole`` people."""

    title: str
    activity_id: str
    detail: list[str]
    href: str
    done: int
    whole: int
    tone: str
    total: str = ""
    waiting: int = 0  # at the door


class ShortShifts(NamedTuple):
    """The first short shifts, their organisations' names by id, and the number left out."""

    listed: list[ScheduledShift]
    organisation_names: dict[str, str]
    rest: int


def cards(context: Context) -> CardSources:
    return {
        "on_now": partial(_render_running, context=context),
        "short_shifts": partial(_render_short, context=context),
        "week_filled": lambda by: render_week(by, context, drafted=recall_drafted()),
    }


def _render_running(by: Identity, context: Context) -> str:
    rows, has_more = _list_running(by, context)
    return render_template("today/on_now.html", rows=rows, has_more=has_more) if rows else ""


def _render_short(by: Identity, context: Context) -> str:
    rows, rest = _list_short(by, context)
    return render_template("today/short_shifts.html", rows=rows, rest=rest) if rows else ""


def _list_running(by: Identity, context: Context) -> tuple[list[ShiftRow], bool]:
    """Return the shifts open for check-in, the caller's own first, and whether there are more."""
    now = context.clock()
    starts_by = now + timedelta(minutes=context.settings.check_in_opens_minutes)
    activities = {
        activity["_id"]: activity
        for activity in _find_running(by, now, starts_by, context)
        if can_manage_activity(by, activity)
    }
    running = [
        (activity, shift)
        for activity in activities.values()
        for shift in activity["shifts"]
        if shift["cancelled"] is None and shift["start"] <= starts_by and shift["end"] > now
    ]
    names = _organisation_names((row["organisation_id"] for row in activities.values()), context)
    waiting = count_waiting([shift["shift_id"] for _, shift in running[:_MAX_RUNNING]], context)
    rows = []
    for activity, shift in running[:_MAX_RUNNING]:
        counts = context.store.on_site.counts(shift["shift_id"])  # cached for a large shift
        hours = f"{clock(shift['start'])}–{end_time(shift['start'], shift['end'])}"
        rows.append(
            ShiftRow(
                activity["title"],
                activity["_id"],
                detail=[hours, names.get(activity["organisation_id"], "")],
                href=f"/onsite/{shift['shift_id']}",
                done=counts["there"] + counts["left"],
                whole=counts["expected"],
                tone="success",
                waiting=waiting[shift["shift_id"]],
            )
        )
    return rows, len(running) > _MAX_RUNNING


def _find_running(
    by: Identity, now: datetime, starts_by: datetime, context: Context
) -> list[Activity]:
    """Return the caller's own running activities, then her offices', which may repeat them."""
    queries = context.store.organiser_queries
    find = partial(queries.list_running, now=now, starts_by=starts_by, limit=_MAX_RUNNING + 1)
    in_offices = find(queries.owner_filter(None, by.paths("organiser")))
    # Query the caller's own activities only if that could change the order or add one.
    if len(in_offices) > 1 or _leads_elsewhere(by, context):
        return find(queries.owner_filter(by.holder_id, None)) + in_offices
    return in_offices


def _leads_elsewhere(by: Identity, context: Context) -> bool:
    """Return whether the caller is in charge of an activity outside her organisations."""
    schedule = context.store.schedule
    return bool(schedule.paths_led_elsewhere(by.holder_id or "", by.paths("organiser")))


def _list_short(by: Identity, context: Context) -> tuple[list[ShiftRow], int]:
    """Return the next short shifts up to the end of next week, and the number left out."""
    listed, names, rest = _find_short(by, context)
    rows = [
        ShiftRow(
            shift.title,
            shift.activity_id,
            detail=[when(shift.start), names.get(shift.organisation_id, "")],
            href=f"/office/schedule?date={shift.start.astimezone(context.zone):%Y-%m-%d}"
            f"&shift={shift.shift_id}#shift",
            done=shift.staffing.accepted,
            whole=shift.staffing.places,
            tone="danger" if shift.staffing.is_critical else "warning",
            total=shift.staffing.describe(t)
            + t("，缺{}人", ", {} more needed").format(shift.staffing.missing),
        )
        for shift in listed
    ]
    return rows, rest


def _find_short(by: Identity, context: Context) -> ShortShifts:
    now = context.clock()
    drafted = recall_drafted()
    # The stored turnout counts can be searched by organisation, but not by person in charge.
    if _leads_elsewhere(by, context):
        shifts = list_short_shifts(by, now, end_of_next_week(context), context=context)
        shifts = [shift for shift in shifts if shift.shift_id not in drafted]
        names = _organisation_names((row.organisation_id for row in shifts[:_MAX_SHORT]), context)
        return ShortShifts(shifts[:_MAX_SHORT], names, len(shifts[_MAX_SHORT:]))
    if not (short := list_short_soon(context, by.paths("organiser"), drafted)):
        return ShortShifts([], {}, 0)
    shift_ids, activity_ids, _ = zip(*short[:_MAX_SHORT], strict=True)
    activities, counters, names = context.store.schedule.get_with_counts(activity_ids)
    loaded = (
        schedule_shift(activity, shift, now)
        for activity in activities
        for shift in shifts_with_counts(activity, counters)
        if shift["shift_id"] in shift_ids and can_manage_activity(by, activity)
    )
    shifts = sorted((row for row in loaded if row.is_short), key=lambda row: (row.start, row.title))
    return ShortShifts(shifts, names, len(short[_MAX_SHORT:]))


def _organisation_names(ids: Iterable[str], context: Context) -> dict[str, str]:
    return {key: row["name"] for key, row in context.store.replicas.organisations({*ids}).items()}
