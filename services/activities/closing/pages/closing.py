"""The page for closing an activity: review attendance and enter the results and summary."""

from collections.abc import Sequence
from typing import Any

from flask import Response, request

from services.activities.attendance.api.schemas import CorrectionInput
from services.activities.attendance.domain.corrections import Correction
from services.activities.attendance.domain.roll_call import RollCallEntry
from services.activities.attendance.operations.corrections import correct_attendance
from services.activities.attendance.operations.roll_call import Roll, call_roll
from services.activities.attendance.pages.correction import attendance_form, correction_page
from services.activities.attendance.views import get_managed_interval
from services.activities.closing import views as closing_views
from services.activities.closing.api import SummaryInput
from services.activities.closing.operations.archive import (
    SaveSummary,
    save_activity_results,
    save_activity_summary,
)
from services.activities.closing.operations.closing import CloseActivity, close_activity
from services.activities.closing.pages.results_form import parse_results, results_form_values
from services.activities.context import Context
from services.activities.programme.domain.courses import get_course_terms
from services.activities.programme.domain.records import Activity
from services.activities.programme.pages import show_activity_tab
from services.activities.programme.views import get_managed_activity
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.pages import organiser_labels as labels
from shared.json_types import JsonDict
from shared.pages import Bilingual, EditForm, Form, Pages, done, t
from shared.pages.form_data import form_to_json
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    """Build the pages. A person in charge without a role can do everything except close."""
    routes = Pages("closing", __name__, url_prefix="/organise")
    _add_closing_routes(routes, context)
    _add_attendance_routes(routes, context)
    return routes


def render_page(
    activity_id: str, context: Context, *, form: Form | None = None, error_row: str = ""
) -> Response:
    """Render the closing page. ``form`` is a rejected form, ``error_row`` its attendance ID."""
    caller, now = current(), context.clock()
    activity = get_managed_activity(activity_id, caller, store=context.store)
    has_ended = bool(activity["ends_at"] and activity["ends_at"] <= now)
    is_editable = activity["status"] in ("published", "ended")
    manages = caller.reaches("organiser", activity["organisation_path"])
    return show_activity_tab(
        "closing/close.html",
        activity,
        "close",
        context,
        status=form.status if form else 200,
        activity=activity,
        course=get_course_terms(activity),
        review=closing_views.load_closing_review(activity, store=context.store, now=now),
        form=form or Form(),
        error_row=error_row,
        summary=form if "summary" in request.form else _archive_form(activity),
        results=form if "guests" in request.form else _archive_form(activity),
        attendance_form=attendance_form,
        caption_form=caption_form,
        max_rows=closing_views.MAX_REVIEW_ROWS,
        has_ended=has_ended,
        has_started=bool(activity["starts_at"] and activity["starts_at"] <= now),
        is_editable=is_editable,
        can_edit_results=is_editable or activity["status"] == "closed",
        can_close=is_editable and has_ended and manages,
        max_photos=context.settings.photos,
    )


def caption_form(photo: JsonDict, *, sent: bool = False) -> EditForm:
    return EditForm({"about": photo["about"]}, photo["_id"], sent=sent)


def _archive_form(activity: Activity, *, sent: bool = False) -> EditForm:
    """Build the form for summary and results."""
    results = activity.get("results")
    values = {
        "summary": activity.get("summary", ""),
        **(results_form_values(results) if results else {}),
    }
    return EditForm(values, record=activity, sent=sent)


def _submitted_archive_form(activity_id: str, context: Context) -> tuple[EditForm, int]:
    """Return the form, and the revision of the activity that it is compared with."""
    lock_for_edit(activity_id)
    activity = get_managed_activity(activity_id, current(), store=context.store)
    return _archive_form(activity, sent=True), activity["revision"]


def _add_closing_routes(routes: Pages, context: Context) -> None:

    @routes.get("/<string:activity_id>/close")
    @allow("volunteer")
    def show_review(activity_id: str) -> Any:
        return render_page(activity_id, context)

    @routes.post("/<string:activity_id>/close")
    @allow("volunteer")
    def submit_closing(activity_id: str) -> Any:
        """Save the results and, unless the user chose only to save, close the activity."""
        form, revision = _submitted_archive_form(activity_id, context)
        save_only = request.form.get("do") == "count"
        if not form.attempt(
            lambda: _save_or_close(form, activity_id, revision, save_only, context)
        ):
            return render_page(activity_id, context, form=form)
        url = f"/organise/{activity_id}"
        if not save_only:
            return done(f"{url}/archive", "已结项，档案如下。", "Activity closed and archived.")
        closed = form.result["status"] == "closed"
        url += "/archive" if closed else "/close#results"
        return done(url, "成果已保存。", "Results saved.")

    @routes.post("/<string:activity_id>/summary")
    @allow("volunteer")
    def summarise(activity_id: str) -> Any:
        form, revision = _submitted_archive_form(activity_id, context)

        def save_summary() -> Any:
            text = form.load(SummaryInput(partial=True)).get("summary", "")
            return save_activity_summary(
                SaveSummary(activity_id, text, current(), revision), context=context
            )

        if not form.attempt(save_summary):
            return render_page(activity_id, context, form=form)
        return done(f"/organise/{activity_id}/close#summary", "总结已保存。", "Summary saved.")


def _save_or_close(
    form: Form, activity_id: str, revision: int, save_only: bool, context: Context
) -> Any:
    results = parse_results(form) if "guests" in request.form else None
    summary = form.load(SummaryInput(partial=True)).get("summary")
    if save_only:
        return save_activity_results(
            activity_id, results or {}, current(), revision, summary=summary, context=context
        )
    message = CloseActivity(activity_id, current(), results, revision, summary)
    return close_activity(message, context=context)


def _add_attendance_routes(routes: Pages, context: Context) -> None:
    @routes.post("/<string:activity_id>/check-out")
    @allow("volunteer")
    def check_out_remaining(activity_id: str) -> Any:
        """Check out the selected volunteers. Callers cannot check themselves out here."""
        get_managed_activity(activity_id, current(), store=context.store)
        ids = request.form.getlist("people")[:500]
        if not ids:
            form = Form()
            form.wrong("people", t("请先勾选人员。", "Select at least one person."))
            return render_page(activity_id, context, form=form)
        count, errors = _check_out_selected(activity_id, ids, context)
        zh, en = labels.summarise_bulk_action(Bilingual("已签退", "checked out"), count, errors)
        return done(f"/organise/{activity_id}/close#still-in", zh, en)

    @routes.post("/<string:activity_id>/correct/<string:attendance_id>")
    @allow("volunteer")
    def submit_correction(activity_id: str, attendance_id: str) -> Any:
        lock_for_edit(attendance_id)
        row, interval = get_managed_interval(attendance_id, current(), store=context.store)
        form = attendance_form(interval)

        def submit() -> Any:
            schema = CorrectionInput()
            body = form_to_json(schema, request.form) | {"revision": interval["revision"]}
            if request.form.get("check_in_at") == form.first["check_in_at"]:
                del body["check_in_at"]  # unchanged, so it keeps its seconds
            if body.get("void"):
                body.pop("check_out_at", None)  # the form submits it even when voiding
            fields = schema.load(body)
            return correct_attendance(
                attendance_id, Correction(**fields), current(), context=context
            )

        if not form.attempt(submit):
            if form.has_conflict:  # a corrected attendance has left this page's list
                return correction_page(row, interval, form)
            return render_page(activity_id, context, form=form, error_row=attendance_id)
        return done(
            f"/organise/{activity_id}/close#forgotten",
            "已更正，本人会收到通知。",
            "Attendance corrected. The volunteer will be notified.",
        )


def _check_out_selected(
    activity_id: str, sign_up_ids: Sequence[str], context: Context
) -> tuple[int, list[str]]:
    """Check out the sign-ups. Return the number checked out and a message for each failure."""
    rows = context.store.organiser_queries.list_names(activity_id, sign_up_ids)
    shifts: dict[str, list[SignUp]] = {}
    for row in rows:
        shifts.setdefault(row["shift_id"], []).append(row)
    count, errors = 0, []
    for shift_id, people in shifts.items():
        calls = [RollCallEntry(action="out", sign_up_id=row["_id"]) for row in people]
        outcomes = call_roll(Roll(shift_id, calls, current()), context=context)
        for row, outcome in zip(people, outcomes, strict=True):
            if outcome.refusal is None:
                count += 1
            else:
                errors.append(f"{row['name']}：{outcome.refusal.text(language())}")
    return count, errors
