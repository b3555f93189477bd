"""The cards beside Today's list: On now and Short of people."""

from collections.abc import Iterable
from datetime import datetime, time, timedelta
from functools import partial
from typing import NamedTuple

from flask import Response, render_template

from services.activities.context import Context
from services.activities.programme.operations.permissions import can_manage_activity
from services.activities.programme.views import shifts_with_counts
from services.activities.schedule.domain import ScheduledShift, schedule_shift
from services.activities.schedule.views import list_short_shifts
from services.activities.turnout.pages import render_week
from shared.office.task_routes import CardSources
from shared.pages import Pages, t
from shared.pages.words import clock, when
from shared.security.auth import Identity
from shared.web import allow, current

_MAX_RUNNING, _MAX_SHORT = 3, 4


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


def cards(context: Context) -> CardSources:
    return {
        "on_now": partial(_render_running, context=context),
        "short_shifts": partial(_render_short, context=context),
        "week_filled": partial(render_week, context=context),
    }


def pages(context: Context) -> Pages:
    """Build the addresses at which earlier releases embedded the cards."""
    routes = Pages("today_cards", __name__, url_prefix="/activities/parts")

    @routes.get("/on-now")
    @allow("organiser")
    def show_running_shifts() -> Response:
        return Response(_render_running(current(), context))

    @routes.get("/short-shifts")
    @allow("organiser")
    def show_short_shifts() -> Response:
        return Response(_render_short(current(), context))

    return routes


def _render_running(by: Identity, context: Context) -> str:
    rows, has_more = _list_running(by, context)
    return render_template("today/on_now.html", rows=rows, has_more=has_more) if rows else ""


def _render_short(by: Identity, context: Context) -> str:
    rows, rest = _list_short(by, context)
    return render_template("today/short_shifts.html", rows=rows, rest=rest) if rows else ""


def _list_running(by: Identity, context: Context) -> tuple[list[ShiftRow], bool]:
    """Return the shifts open for check-in, the caller's own first, and whether there are more."""
    queries, now = context.store.organiser_queries, context.clock()
    starts_by = now + timedelta(minutes=context.settings.check_in_opens_minutes)
    activities = {
        activity["_id"]: activity
        for paths in (None, by.paths("organiser"))
        for activity in queries.list_running(
            queries.owner_filter(by.holder_id, paths), now, starts_by, _MAX_RUNNING + 1
        )
        if can_manage_activity(by, activity)
    }
    running = [
        (activity, shift)
        for activity in activities.values()
        for shift in activity["shifts"]
        if shift["cancelled"] is None and shift["start"] <= starts_by and shift["end"] > now
    ]
    names = _organisation_names((row["organisation_id"] for row in activities.values()), context)
    rows = []
    for activity, shift in running[:_MAX_RUNNING]:
        counts = context.store.on_site.counts(shift["shift_id"])  # cached for a large shift
        hours = f"{clock(shift['start'])}–{clock(shift['end'])}"
        rows.append(
            ShiftRow(
                activity["title"],
                activity["_id"],
                detail=[hours, names.get(activity["organisation_id"], "")],
                href=f"/onsite/{shift['shift_id']}",
                done=counts["there"] + counts["left"],
                whole=counts["expected"],
                tone="success",
            )
        )
    return rows, len(running) > _MAX_RUNNING


def _list_short(by: Identity, context: Context) -> tuple[list[ShiftRow], int]:
    """Return the next short shifts up to the end of next week, and the number left out."""
    monday_after_next = context.today + timedelta(days=14 - context.today.weekday())
    until = datetime.combine(monday_after_next, time(), context.zone)
    listed, total = _find_short(by, until, context)
    names = _organisation_names((shift.organisation_id for shift in listed), context)
    rows = [
        ShiftRow(
            shift.title,
            shift.activity_id,
            detail=[when(shift.start), names.get(shift.organisation_id, "")],
            href=f"/office/schedule?date={shift.start.astimezone(context.zone):%Y-%m-%d}"
            f"&shift={shift.shift_id}#shift",
            done=shift.staffing.filled,
            whole=shift.staffing.needed,
            tone="danger" if shift.staffing.is_critical else "warning",
            total=shift.staffing.describe(t),
        )
        for shift in listed
    ]
    return rows, total - len(listed)


def _find_short(
    by: Identity, until: datetime, context: Context
) -> tuple[list[ScheduledShift], int]:
    """Return the first short shifts and the number of all. Only the first are loaded."""
    store, now, paths = context.store, context.clock(), by.paths("organiser")
    if store.schedule.paths_led_elsewhere(by.holder_id, paths):  # the counts know no leaders
        shifts = list_short_shifts(by, now, until, context=context)
        return shifts[:_MAX_SHORT], len(shifts)
    if not (short := store.turnout.list_short(paths, now, until)):
        return [], 0
    shift_ids, activity_ids = zip(*short[:_MAX_SHORT], strict=True)
    activities, counters = store.schedule.get_with_counts(activity_ids)
    loaded = (
        schedule_shift(activity, shift, now)
        for activity in activities
        for shift in shifts_with_counts(activity, counters)
        if shift["shift_id"] in shift_ids and can_manage_activity(by, activity)
    )
    shifts = sorted((row for row in loaded if row.is_short), key=lambda row: (row.start, row.title))
    return shifts, len(shifts) + len(short[_MAX_SHORT:])


def _organisation_names(ids: Iterable[str], context: Context) -> dict[str, str]:
    return {key: row["name"] for key, row in context.store.copies.organisations({*ids}).items()}
