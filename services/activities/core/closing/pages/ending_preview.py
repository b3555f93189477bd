"""Preview the hours that ending an activity would give, with the organiser's edits applied."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta

from flask import Response, request

from services.activities.context import Context
from services.activities.core.closing.domain import ending as rules
from services.activities.core.closing.operations.ending import (
    CheckedEnding,
    EndActivity,
    check_ending,
)
from services.activities.core.closing.pages.ending_form import digest_edits
from services.activities.core.closing.pages.ending_hours import (
    build_rows,
    minutes_between,
    show_hours,
)
from services.activities.core.closing.pages.ending_layout import (
    build_url,
    get_chosen_shift_id,
    list_waiting,
    show_page,
)
from services.activities.core.closing.pages.late_roll_call import (
    LATE_ROLL_CALL,
    count_late_ticks,
    find_doubtful_start,
    is_started_at_once,
    is_ticked_on_entry,
)
from services.activities.core.closing.views import load_hours
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.courses import get_course_terms
from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain.questions import REMARK_ID, answers_to
from shared.pages import Form, t
from shared.web import current
from shared.web.problems import language


def render_ending(
    activity: Activity, form: Form, message: EndActivity | None, context: Context
) -> Response:
    """Render the preview, or the hours if there is nothing left to end."""
    key = activity["_id"]
    if activity["status"] in ("draft", "cancelled") or not activity["shifts"]:
        return _redirect_without_hours(activity, form)
    totals = context.store.organiser_queries.attendance_totals(key, context.clock())
    is_large = totals["stand"] > 0  # only the totals of 1,000 people or more are cached
    if is_large and not form.sent and "all" not in request.args:
        return show_page("closing/large.html", activity, form, totals=totals)
    try:
        checked = _check_unedited(key, message, form, context)
    except rules.NotStarted:
        return show_page("closing/not_started.html", activity, form)
    except (rules.AlreadyEnded, lifecycle.WrongStatus):
        return show_hours(activity, form, context)
    values: Mapping[str, str] = request.form
    if not form.sent and is_ticked_on_entry(checked):
        message = EndActivity(key, current(), get_chosen_shift_id(), from_start=True)
        values = {"from_start": "on"}
        form.first["from_start"] = True
    # Apply the edits. If they are invalid, show the unedited hours, which are no preview of them.
    is_as_submitted = message is not None or not form.sent
    if message and (message.times or message.from_start):
        edited = replace(message, at=checked.scope.at)
        trial = form if form.status == 200 else Form()  # keep the form's earlier error
        is_as_submitted = trial.attempt(lambda: check_ending(edited, context=context))
        if is_as_submitted:
            checked = trial.result
    previewed = digest_edits(values) if is_as_submitted else ""
    return _show_preview(checked, form, message, previewed, context)


def _redirect_without_hours(activity: Activity, form: Form) -> Response:
    url = f"/organise/{activity['_id']}" + ("/summary" if activity["status"] == "closed" else "")
    if form.sent:
        raise lifecycle.WrongStatus(activity)
    return Response(status=303, headers={"Location": url})


def _check_unedited(
    activity_id: str, message: EndActivity | None, form: Form, context: Context
) -> CheckedEnding:
    """Check an ending at the submitted time, or now if that is invalid or outdated."""
    request_now = EndActivity(activity_id, current(), get_chosen_shift_id())
    if message is None:
        return check_ending(request_now, context=context)
    try:
        checked = check_ending(replace(request_now, at=message.at), context=context)
    except rules.EndOutsideShift as error:
        form.wrong("at", error.text(language()))
        return check_ending(request_now, context=context)
    is_default = request.form.get("at") == request.form.get("at.was")  # the time was not edited
    is_outdated = message.fingerprint != checked.fingerprint
    return check_ending(request_now, context=context) if is_default and is_outdated else checked


def _show_preview(
    checked: CheckedEnding,
    form: Form,
    message: EndActivity | None,
    previewed: str,
    context: Context,
) -> Response:
    """Render the preview. ``previewed`` identifies the submitted edits, if it includes them."""
    activity = checked.activity
    scope = checked.scope
    hours = load_hours(activity, checked.outcomes, scope.at, context)
    rows = build_rows(hours)
    sign_ups = {row.before["_id"]: row.before for row in checked.outcomes}
    for row in rows:
        remarks = answers_to(REMARK_ID, sign_ups[row.line.sign_up_id])
        row.notes.extend(t("备注：", "Remark: ") + remark["answer"] for remark in remarks)
        for name in ("check_in_at", "check_out_at"):
            form.error_labels[f"times.{row.line.sign_up_id}.{name}"] = row.line.name
    form.first["guests"] = activity.get("results", {}).get("guests") or ""
    form.first["summary"] = activity.get("summary", "")
    came = [line for line in hours.lines if line.state in ("due", "credited")]
    # People came, but nobody would earn a minute. The times are then probably wrong, so even a tick
    # that is one minute late is pointed out.
    is_empty = bool(came) and not any(line.minutes for line in came)
    return show_page(
        "closing/end.html",
        activity,
        form,
        title=t("结束本场", "End this shift") if scope.remaining else t("结束活动", "End activity"),
        scope=scope,
        early_minutes=minutes_between(scope.at, scope.planned_end),
        fingerprint=checked.fingerprint,
        previewed=previewed,
        # She pressed End, but gets another preview because of her edits.
        is_recalculated=request.form.get("do") == "end" and form.status == 200,
        is_empty=is_empty,
        is_from_start=bool(message and message.from_start),
        late_ticks=count_late_ticks(checked, timedelta(minutes=1) if is_empty else LATE_ROLL_CALL),
        doubtful_start=find_doubtful_start(checked, message, is_empty=is_empty),
        is_organiser=current().reaches("organiser", activity["organisation_path"]),
        can_restart=is_started_at_once(activity) and context.clock() < scope.planned_end,
        action=build_url(activity["_id"], "end"),
        hours=hours,
        rows=rows,
        arrivals=list_waiting(scope.shifts, context),
        is_course=get_course_terms(activity) is not None,
        undo_hours=rules.UNDO_HOURS,
    )
