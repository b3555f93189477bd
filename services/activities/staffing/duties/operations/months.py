"""Load a month of a duty or a weekly series for a caller, and change it under the duty's lock.

A weekly series is only a set of repeated activities without a record of its own, so ``find_duty``
builds a partial ``Duty`` for it. ``first`` is the first day of the month.
"""

from collections.abc import Callable, Collection, Iterable
from datetime import date, datetime, time
from typing import TypeVar, cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.programme.store.series import series_of
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.whereabouts import log_look_up
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.cells import Cell, build_cells
from services.activities.staffing.duties.domain.days_off import find_day_off
from services.activities.staffing.duties.domain.errors import NotFreeThen
from services.activities.staffing.duties.domain.filling import Gap, Obstacle
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Duty, NoSuchDuty, is_series
from services.activities.staffing.duties.operations.days import ensure_month
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry
from shared.time.public_holidays import holiday_on

Result = TypeVar("Result")
MAX_SEATS = 5_000
_SERIES_FIELDS = ("title", "address", "organisation_id", "organisation_path", "person_in_charge_id")


class MonthTooLarge(Conflict):
    zh = "这个月的排班超过{limit}人次，无法在月历中显示。请到“花名册”查看。"
    en = "This month has more than {limit} sign-ups. Use the roster instead."


def find_duty(duty_id: str, context: Context) -> Duty:
    """Return the duty, or describe the weekly series with this id. Raises NoSuchDuty."""
    if duty := context.store.duties.get(duty_id):
        return duty
    first = context.store.activities.get(duty_id)  # a series has the id of its first activity
    if first and series_of(first) != duty_id:
        raise NoSuchDuty()
    if first is None or first["status"] == "draft":
        weeks = context.store.series.list_activities(duty_id)
        first = next((week for week in weeks if week["status"] != "draft"), None)
    if first is None:
        raise NoSuchDuty()
    return cast(Duty, {"_id": duty_id, **{name: first.get(name) for name in _SERIES_FIELDS}})


def open_month(duty_id: str, first: date, by: Identity, *, context: Context) -> Month:
    """Return a month and log the read. A coming month gets its days when it is first opened.

    A person in charge who is no organiser sees her own days, without the draft. Raises NoSuchDuty,
    OutOfScope, MonthTooLarge.
    """
    duty = find_duty(duty_id, context)
    if by.reaches("organiser", duty["organisation_path"]):
        _create_days(duty, first, context)
    # The caller is no organiser, so ``must_reach`` raises unless she is in charge of a day.
    # ``holder_id`` is her id, or None in a session that may not see other people's data.
    elif not context.store.series.has_in_charge(duty_id, by.holder_id):
        by.must_reach("organiser", duty["organisation_path"])
    month = load_month(duty, first, by, context)
    people_count = len({seat.volunteer_id for cell in month.cells for seat in cell.seats})
    _log_read(month, people_count, by, context)
    return month


def _log_read(month: Month, people_count: int, by: Identity, context: Context) -> None:
    """Log that the caller sees who is on duty in the month."""
    duty = month.duty
    # ``number`` is the caller's volunteer number, ``form`` the output format, and ``whole_phones``
    # the count of unmasked phone numbers shown.
    entry = {
        "number": by.number,
        "scope": duty["organisation_path"],
        "filter": {"duty_id": duty["_id"], "month": month.key},
        "form": "page",
        "rows": people_count,
        "whole_phones": 0,
        **({"api_key": by.key_name} if by.key else {}),
    }
    context.store.access_log.append(by.volunteer_id, context.clock(), entry)


def get_editable(duty_id: str, by: Identity, context: Context) -> Duty:
    """Return the duty or series if the caller is its organiser. Raises NoSuchDuty, OutOfScope."""
    duty = find_duty(duty_id, context)
    by.must_reach("organiser", duty["organisation_path"])
    return duty


def load_editable(duty_id: str, first: date, by: Identity, context: Context) -> Month:
    """Return a month, with its days created, for its organiser. Raises as get_editable does."""
    duty = get_editable(duty_id, by, context)
    _create_days(duty, first, context)
    return load_month(duty, first, by, context)


def change_month(
    duty_id: str,
    first: date,
    by: Identity,
    change: Callable[[Month, ClientSession], Result],
    context: Context,
    *,
    also: Collection[str] = (),
) -> Result | None:
    """Apply ``change`` to the month's latest state, atomically. A retry returns None.

    ``also`` names further people to load. Raises the errors of get_editable.
    """
    get_editable(duty_id, by, context)

    def work(session: ClientSession) -> Result | None:
        if is_retry(context.store.duties.lock(duty_id, session)):
            return None
        # With the lock held, plain reads see every earlier change.
        return change(load_month(find_duty(duty_id, context), first, by, context, also), session)

    return context.store.transaction(work, lock_key=duty_id)


def is_too_far_ahead(first: date, context: Context) -> bool:
    """Return whether the month that starts on this day is too distant for a duty to get shifts."""
    return first > pattern.add_months(context.today, pattern.MONTHS_AHEAD)


def _create_days(duty: Duty, first: date, context: Context) -> None:
    is_coming = context.today.replace(day=1) <= first and not is_too_far_ahead(first, context)
    if is_coming and not is_series(duty) and pattern.month_key(first) not in duty["months"]:
        ensure_month(duty["_id"], first, context)


def load_month(
    duty: Duty, first: date, by: Identity, context: Context, also: Collection[str] = ()
) -> Month:
    """Load the shifts that the caller manages. Raises MonthTooLarge."""
    store = context.store
    can_edit = by.reaches("organiser", duty["organisation_path"])
    since, until = (
        datetime.combine(day, time(), context.zone) for day in (first, pattern.add_months(first, 1))
    )
    activities = [
        activity
        for activity in store.series.list_between(duty["_id"], since, until)
        if activity["status"] != "draft" and can_manage_activity(by, activity)
    ]
    cells = [
        cell
        for activity in activities
        for cell in build_cells(
            activity, load_requirements(activity, context), context.clock(), can_edit=can_edit
        )
        if since <= cell.start < until
    ]
    cells.sort(key=lambda cell: cell.start)
    sign_ups = store.duties.list_seats({cell.shift_id for cell in cells}, MAX_SEATS + 1)
    if len(sign_ups) > MAX_SEATS:
        raise MonthTooLarge(limit=MAX_SEATS)
    key = pattern.month_key(first)
    # Entries are the duty's members, their leave and the unconfirmed draft.
    entries = store.duty_entries.list_for_month(duty["_id"], key) if can_edit else []
    ids = {*also, *(row["volunteer_id"] for row in entries)}
    return Month(
        duty,
        first,
        cells,
        sign_ups,
        entries,
        store.people.get_many(ids | {row["volunteer_id"] for row in sign_ups}),
        closed_days=_find_closed_days(duty, first, activities, cells, context),
        can_edit=can_edit,
        accompanied_below=context.settings.accompanied_below_age,
    )


def _find_closed_days(
    duty: Duty, first: date, activities: Iterable[Activity], cells: list[Cell], context: Context
) -> dict[date, str]:
    """Return why there is no shift on a usual day: a holiday's name, or the reason given for it."""
    days = pattern.days_of_month(first)
    calendar = context.store.calendar.days()
    reasons = {}
    has_usual_days = not (is_series(duty) or is_too_far_ahead(first, context))
    usual_days = days if has_usual_days else ()
    for day in usual_days:
        off = find_day_off(duty, day, calendar)
        # The cause is "holiday", "closure" or "settings". The last means that the day is outside
        # the duty's weekdays or dates, which needs no explanation.
        if off and off.cause != "settings":
            reasons[day] = holiday_on(day, calendar) if off.cause == "holiday" else off.reason
    for activity in activities:
        # A reason that staff gave for cancelling the day wins. ``is_dropped`` means that the duty
        # cancelled it, which the loop above has explained.
        if activity["status"] == "cancelled" and not activity.get("is_dropped"):
            for shift in activity["shifts"]:
                reasons[shift["start"].astimezone(context.zone).date()] = activity["reason"] or ""
    free_days = {*days} - {cell.day for cell in cells}
    return {day: reason for day, reason in reasons.items() if reason and day in free_days}


def lacks_holiday_schedule(month: Month, context: Context) -> bool:
    """Return whether the duty skips holidays in a year whose schedule is not installed."""
    if is_series(month.duty) or month.first.year in context.store.calendar.days().years:
        return False
    days = pattern.days_of_month(month.first)
    return not all(settings_on(month.duty, day)["on_holidays"] for day in days)


def log_availability(
    volunteer_ids: Collection[str], month: Month, by: Identity, context: Context
) -> None:
    """Log that the caller learns whether these people are free. Call it before responding."""
    filters = {"duty_id": month.duty["_id"], "month": month.key}
    scope: Activity = {"organisation_path": month.duty["organisation_path"]}
    log_look_up(volunteer_ids, "search", filters, scope, by, context)


def read_gaps(month: Month, by: Identity, context: Context) -> list[Gap]:
    """Return the month's gaps, and log whom they or the draft show to be busy elsewhere."""
    gaps = month.gaps()
    busy = {key for gap in gaps for key in gap.obstacles.get(Obstacle.BUSY, ())}
    busy |= {row.volunteer_id for _, row in month.changes() if isinstance(row.problem, NotFreeThen)}
    if busy:
        log_availability(busy, month, by, context)
    return gaps
