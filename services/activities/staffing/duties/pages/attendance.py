"""A month's attendance: the page on which it is confirmed, and its sign-in sheet for the wall.

Staff confirm a duty's attendance afterwards, for the weeks that they tick. Both pages show the same
``Sheet``.
"""

from collections import defaultdict
from datetime import date, datetime, timedelta
from typing import NamedTuple

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.past.back_entries.operations.sheets import Sheet
from services.activities.past.back_entries.pages.sheet_form import (
    SheetForm,
    describe_result,
    send_photos_to_hours,
)
from services.activities.past.back_entries.pages.sheet_view import SheetView, ShiftView
from services.activities.past.past_corrections.pages.embedding import correct_month
from services.activities.past.past_corrections.pages.form import is_correction_request
from services.activities.past.past_corrections.pages.view import CorrectionView
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.attendance import open_attendance
from services.activities.staffing.duties.operations.rota_attendance import settle_listed
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.pages.wall_sheet import build_wall_sheet
from shared.office.back_entry_links import PHOTOS_URL, RECORD_URL
from shared.pages import Pages, done, show, t
from shared.pages.words import short_date, weekday_name
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current


class Day(NamedTuple):
    date: date
    shifts: list[ShiftView]


class Week(NamedTuple):
    """A row of the calendar. ``key`` is its Monday, and None stands for a day without shifts."""

    key: str
    label: str
    days: list[Day | None]
    has_open_shifts: bool
    is_included: bool


def pages(context: Context) -> Pages:
    routes = Pages("month_attendance", __name__, url_prefix="/office/schedule")

    @routes.route("/duties/<string:duty_id>/attendance", methods=["GET", "POST"])
    @allow("organiser")
    def record_month(duty_id: str) -> Response:
        # Without JavaScript, photos of the paper sheet arrive here. A redirect sends them to the
        # hours service, which stores them and sends the form back.
        if upload := send_photos_to_hours():
            return upload
        return _record(duty_id, labels.chosen_month(context), context)

    @routes.get("/duties/<string:duty_id>/sign-in-sheet")
    @allow("organiser")
    def print_month(duty_id: str) -> Response:
        first = labels.chosen_month(context)
        month, sheet = open_attendance(duty_id, first, current(), context=context)
        return show(
            "duties/sign_in_sheet.html",
            title=t("月签到表", "Sign-in sheet for the month"),
            back=(labels.attendance_url(duty_id, first), month.title),
            month=month,
            previous_url=labels.sign_in_sheet_url(duty_id, pattern.add_months(first, -1)),
            next_url=labels.sign_in_sheet_url(duty_id, pattern.add_months(first, 1)),
            wall=build_wall_sheet(month, sheet, context),
        )

    @routes.get("/attendance")
    @allow("organiser")
    def find_sheet() -> Response:
        """Lead to the page on which a shift's attendance is recorded."""
        shift_id = request.args.get("shift_id", "")
        activity = context.store.activities.get_by_shift(shift_id)
        if activity is None:
            raise NoSuchShift
        current().must_reach("organiser", activity["organisation_path"])
        url = f"{RECORD_URL}?shift_id={shift_id}"
        if series_id := activity.get("series"):
            day = find_shift(activity, shift_id)["start"].astimezone(context.zone).date()
            url = labels.attendance_url(series_id, day)
        return make_response(redirect(url))

    return routes


def _record(duty_id: str, first: date, context: Context) -> Response:
    month, sheet = open_attendance(duty_id, first, current(), context=context)
    url = labels.attendance_url(duty_id, first)
    correction = correct_month([(row.activity, row.shift) for row in sheet.shifts], url, context)
    if isinstance(correction, Response):
        return correction
    form = SheetForm(context)
    form.sent = form.sent and not is_correction_request()
    if form.sent and sheet.shifts:
        form.read_sheet(sheet, _list_included_shift_ids(sheet, form, context))
        # "check" only previews whom the typed names match, and saves nothing.
        if form.value("do") == "check":
            form.look_up(sheet.shifts[0].activity, sheet.shifts[0].shift["shift_id"])
        elif form.attempt(lambda: form.submit(form.prepare())):
            # An imported duty sheet may have pre-filled these boxes, and must not do so again.
            settle_listed(month, sheet, form.decided_keys, context)
            return done(url, *describe_result(form.result))
    return _show(month, sheet, form, correction, context)


def _monday_of(start: datetime) -> date:
    return start.date() - timedelta(days=start.weekday())


def _list_included_shift_ids(sheet: Sheet, form: SheetForm, context: Context) -> set[str]:
    weeks = form.list("week")
    return {
        row.shift["shift_id"]
        for row in sheet.shifts
        if _monday_of(row.shift["start"].astimezone(context.zone)).isoformat() in weeks
    }


def _show(
    month: Month, sheet: Sheet, form: SheetForm, correction: CorrectionView | None, context: Context
) -> Response:
    by = current()
    duty_id = month.duty["_id"]
    view = SheetView(sheet, form, context)
    members = labels.distinct_names(month.people[key] for key in month.members)
    view.suggestions = sorted({*view.suggestions, *members.values()})
    weekdays, weeks = _build_weeks(view.shifts, form)
    can_record = any(shift.is_open for shift in view.shifts)
    # With no colleague to approve the attendance, the caller may approve it herself.
    path = month.duty["organisation_path"]
    decides_alone = can_record and is_alone(by, path, context, for_others=True)
    shown_day = context.today if pattern.month_key(context.today) == month.key else month.first
    return show(
        "duties/attendance.html",
        title=month.title,
        status=max(form.status, correction.form.status if correction else 0),
        form=form,
        correction=correction,
        month=month,
        view=view,
        subtitle=" · ".join(
            filter(None, labels.describe_duty(month.duty, shown_day, context.today))
        ),
        month_name=labels.month_name(month.first),
        url=labels.attendance_url(duty_id, month.first),
        previous_url=labels.attendance_url(duty_id, pattern.add_months(month.first, -1)),
        next_url=labels.attendance_url(duty_id, pattern.add_months(month.first, 1)),
        rota_url=labels.month_url(duty_id, month.first),
        print_url=labels.sign_in_sheet_url(duty_id, month.first),
        photos_url=PHOTOS_URL,
        weekdays=weekdays,
        weeks=weeks,
        shows_times=len({(shift.start.time(), shift.end.time()) for shift in view.shifts}) > 1,
        totals=view.sum_by_person(),
        can_record=can_record,
        allows_back_entries=sheet.allows_back_entries,
        decides_alone=decides_alone,
        own_wait=view.describe_own_wait(path),
    )


def _build_weeks(shifts: list[ShiftView], form: SheetForm) -> tuple[dict[int, str], list[Week]]:
    """Return the names of the weekdays in use, and the weeks that have a shift."""
    by_day: dict[date, list[ShiftView]] = defaultdict(list)
    for shift in shifts:
        by_day[shift.start.date()].append(shift)
    weekdays = {day.weekday(): weekday_name(day) for day in sorted(by_day, key=date.weekday)}
    weeks = []
    for monday in sorted({_monday_of(shift.start) for shift in shifts}):
        dates = [monday + timedelta(days=number) for number in weekdays]
        held = [day for day in dates if day in by_day]
        key = monday.isoformat()
        weeks.append(
            Week(
                key=key,
                label="–".join(dict.fromkeys(short_date(day, day) for day in (held[0], held[-1]))),
                days=[Day(day, by_day[day]) if day in by_day else None for day in dates],
                has_open_shifts=any(shift.is_open for day in held for shift in by_day[day]),
                is_included=key in form.list("week") or not form.sent,
            )
        )
    return weekdays, weeks
