"""The page on which an organiser corrects or voids an attendance."""

from datetime import datetime
from typing import Any, Final

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.attendance import views as attendance_views
from services.activities.core.attendance.domain.corrections import Correction
from services.activities.core.attendance.operations.corrections import correct_attendance
from services.activities.core.attendance.schemas import CorrectionInput, NothingCorrected
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, Interval, SignUp
from services.activities.core.sign_ups.pages.labels import METHOD_LABELS
from shared.office.back_entry_links import CORRECTION_URL
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

HREF = "/organise/attendances"
_TIME_FIELDS: Final = ("check_in_at", "check_out_at")


def pages(context: Context) -> Pages:
    """Build the page. The office's page for an hours entry also posts its form here."""
    routes = Pages("correcting", __name__, url_prefix=HREF)

    @routes.route("/<string:attendance_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_attendance(attendance_id: str) -> Response:
        """Show and correct the recorded times. The hours service then recalculates the hours."""
        lock_for_edit(attendance_id)
        row, interval = attendance_views.get_managed_interval(
            attendance_id, current(), store=context.store
        )
        # A back-entry and the caller's own attendance need the approval that a batch gets.
        needs_batch = (
            interval["checked_in_by"] == BACK_ENTRY or row["volunteer_id"] == current().volunteer_id
        )
        if needs_batch and request.method == "GET" and _is_on_activity_page(row, context):
            return make_response(redirect(f"/organise/{row['activity_id']}#f-{attendance_id}"))
        form = attendance_form(interval)

        def submit() -> Any:
            correction = _parse_correction(form, interval)
            return correct_attendance(attendance_id, correction, current(), context=context)

        if form.sent and form.attempt(submit):
            if request.form.get("confirm"):
                return done(
                    f"{HREF}/{attendance_id}",
                    "已核实，时长将计入。",
                    "Attendance confirmed. The hours will be credited.",
                )
            if _has_uncounted_departure(row, interval, form.result["check_out_at"]):
                return done(
                    f"{HREF}/{attendance_id}",
                    "已更正，但场次结束后的时间还没有计入。请到活动页，在她的“修改时间”中勾选计入。",
                    "Corrected, but the time after the shift does not count yet. To count it, "
                    "choose Change times in her row on the activity's page.",
                )
            return done(
                f"{HREF}/{attendance_id}",
                "已更正，时长将重新计算，本人会收到通知。",
                "Attendance corrected. Hours will be recalculated and the volunteer notified.",
            )
        return correction_page(row, interval, form, context)

    return routes


def _has_uncounted_departure(row: SignUp, before: Interval, departure: datetime) -> bool:
    """Return whether the correction set a departure after the shift, which needs an approval."""
    is_new = departure != before["check_out_at"]
    return is_new and departure > row["end"] and not before.get("has_overtime")


def _is_on_activity_page(row: SignUp, context: Context) -> bool:
    is_over = row["end"] <= context.clock() and not row.get("voided")
    return is_over and current().reaches("organiser", row["organisation_path"])


def correction_page(row: SignUp, interval: Interval, form: Form, context: Context) -> Response:
    person = context.store.people.get(row["volunteer_id"])
    return show(
        "attendance/correction.html",
        title=t("更正考勤时间", "Correct attendance"),
        status=form.status,
        back=(f"/organise/{row['activity_id']}", row["activity_title"]),
        row=row,
        interval=interval,
        form=form,
        correction_url=CORRECTION_URL.format(activity_id=row["activity_id"]),
        is_organiser=current().reaches("organiser", row["organisation_path"]),
        can_open_profile=person and current().reaches("coordinator", person["organisation_path"]),
        method_labels=METHOD_LABELS,
    )


def attendance_form(interval: Interval) -> EditForm:
    values = {name: interval[name] for name in (*_TIME_FIELDS, "void")}
    return EditForm(values, record=interval)


def _parse_correction(form: Form, interval: Interval) -> Correction:
    """Parse the submitted correction. An unchanged time keeps its seconds.

    Raises ValidationError, NothingCorrected.
    """
    values = form_to_json(schema := CorrectionInput(), request.form) | {
        "revision": interval["revision"]
    }
    if values.get("void") or values.get("confirm"):
        values = {name: value for name, value in values.items() if name not in _TIME_FIELDS}
    else:
        unchanged = [name for name in _TIME_FIELDS if request.form.get(name) == form.first[name]]
        if len(unchanged) == len(_TIME_FIELDS) and not interval["void"]:
            raise NothingCorrected(field="check_out_at")
        values |= {name: interval[name].isoformat() for name in _TIME_FIELDS if name in unchanged}
    return Correction(**schema.load(values))
