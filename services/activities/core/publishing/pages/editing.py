"""The page for editing an activity, which previews who is affected before saving."""

from datetime import tzinfo
from typing import Any

from flask import Response, redirect, request

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.schemas import ActivityFields
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.publishing.operations.edit_preview import preview_activity_edit
from services.activities.core.publishing.operations.editing import (
    ChangeActivity,
    change_activity,
    validate_edit,
)
from services.activities.core.publishing.operations.pictures import ChangePicture, change_picture
from services.activities.core.publishing.operations.publication import PublishDraft, publish_draft
from services.activities.core.publishing.operations.series import WeekOutcome, change_series
from services.activities.core.publishing.pages.form import (
    ActivityEditForm,
    ActivityForm,
    activity_form_values,
)
from services.activities.core.publishing.pages.publish import (
    complete_fields,
    flag_blank_fields,
    render_form,
)
from services.activities.core.publishing.pages.series import summarise_weeks
from services.activities.core.publishing.pages.shift_rows import map_errors_to_rows, renumber_rows
from services.activities.core.publishing.pages.shift_times import list_days
from shared.json_types import JsonDict
from shared.office.back_entry_links import CORRECTION_URL
from shared.pages import Pages, done
from shared.pages.form_data import flatten_record
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_MAX_DATES = 6  # the notice travels in a cookie


def pages(context: Context) -> Pages:
    routes = Pages("editing", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>/edit", methods=["GET", "POST"])
    @allow("organiser")
    def edit_activity(activity_id: str) -> Any:
        lock_for_edit(activity_id)
        store = context.store
        caller = current()
        activity = get_managed_activity(activity_id, caller, store=store)
        caller.must_reach("organiser", activity["organisation_path"])
        is_past = activity["status"] in ("ended", "closed") and activity["shifts"]
        if is_past and request.method == "GET":
            return redirect(CORRECTION_URL.format(activity_id=activity_id))
        lifecycle.check_status(activity, "draft", "published")
        form = ActivityEditForm(_initial_values(activity, context), record=activity)
        if (
            form.sent
            and not form.apply_row_action()
            and form.attempt(lambda: _save_changes(form, activity, context))
            and not form.effects
        ):
            return _redirect_after_save(form.result, activity, context.zone)
        return render_form(form, activity, None, context)

    return routes


def _redirect_after_save(weeks: list[WeekOutcome], before: Activity, zone: tzinfo) -> Response:
    """Redirect with a confirmation. ``weeks``: the outcomes for this and any later weeks."""
    activity = weeks[0].activity or before
    url = f"/organise/{activity['_id']}"
    if len(weeks) > 1:
        zh, en = summarise_weeks(weeks)
        zh = f"已修改{zh}，报名者会收到通知。"
        en = f"Updated: {en}. Affected volunteers will be notified."
        if dates := _format_dates([week for week in weeks if week.kept], zone):
            zh += f"以下日期曾单独修改过，那些修改仍然保留：{dates}。"
            en += f" Settings made for a single week were kept on: {dates}."
        if dates := _format_dates([week for week in weeks if week.refusal], zone):
            refusal = next(week.refusal for week in weeks if week.refusal)
            zh += f"未能修改：{dates}。{refusal.text('zh')}"
            en += f" Not changed: {dates}. {refusal.text('en')}"
        return done(url, zh, en)
    if activity["status"] == "published" and before["status"] == "draft":
        return done(url, "已发布，可以报名了。", "Published. Volunteers can now sign up.")
    if activity["status"] == "draft":
        return done(url, "草稿已保存。", "Draft saved.")
    return done(
        url,
        "已修改，报名者会收到通知。",
        "Changes saved. Affected volunteers will be notified.",
    )


def _format_dates(weeks: list[WeekOutcome], zone: tzinfo) -> str:
    dates = ", ".join(f"{week.starts_at.astimezone(zone):%Y-%m-%d}" for week in weeks[:_MAX_DATES])
    return f"{dates} (+{len(weeks) - _MAX_DATES})" if len(weeks) > _MAX_DATES else dates


def _save_changes(form: ActivityForm, activity: Activity, context: Context) -> Any:
    """Save and return each week's outcome, or None if the form has errors or needs confirming."""
    picture = form.read_picture()
    loaded = form.load_activity(ActivityFields(), activity)
    fields = complete_fields(form, loaded, activity, context)
    fields.setdefault("shifts", [])
    key = activity["_id"]
    revision = activity["revision"]
    by = current()
    with map_errors_to_rows(fields["shifts"], activity["shifts"]):
        change = ChangeActivity(key, revision, fields, by)
        if form.status != 200:  # a bad picture or phone: only look for further errors
            validate_edit(activity, change, context)
            return None
        if _needs_confirmation(form, change, context):
            return None
        whole_series = form.ticked("following")
        if form.step == "publish" and activity["status"] == "draft":
            weeks = _publish(form, activity, change, context)
        elif whole_series:
            weeks = change_series(change, context=context)
        else:
            weeks = [WeekOutcome(None, "done", change_activity(change, context=context))]
    if picture is not None:
        change_picture(ChangePicture(key, picture, by, whole_series), context=context)
    return weeks


def _publish(
    form: ActivityForm, draft: Activity, change: ChangeActivity, context: Context
) -> list[WeekOutcome]:
    """Publish the edited draft. Later weeks get the edit if asked, and keep their status."""
    flag_blank_fields(form, {**draft, **change.fields})
    fields = change.fields
    later = list[WeekOutcome]()
    if form.ticked("following"):
        lifecycle.check_publishable(validate_edit(draft, change, context), context.clock())
        first, *later = change_series(change, context=context)
        fields = {}
        draft = first.activity or draft
    message = PublishDraft(fields, change.by, draft["_id"], draft["revision"])
    return [WeekOutcome(None, "done", publish_draft(message, context=context)), *later]


def _needs_confirmation(form: ActivityForm, change: ChangeActivity, context: Context) -> bool:
    """Put the change's effects on the form and return True, unless none need confirming."""
    effects = preview_activity_edit(change, context=context, whole_series=form.ticked("following"))
    # The page sends these counts back as ``seen``. If they have changed since, it asks again.
    fingerprint = f"{effects.people}.{effects.overlapping}"
    if effects.ineligible:
        fingerprint += f".{effects.ineligible}"
    if not effects.people or form.value("seen") == fingerprint:
        return False
    form.effects = effects
    form.first["seen"] = fingerprint
    return True


def _initial_values(activity: Activity, context: Context) -> JsonDict:
    """Convert an activity to initial form values, omitting cancelled shifts."""
    active_shifts = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    values = activity_form_values({**activity, "shifts": active_shifts}, context.store)
    flat = renumber_rows(flatten_record(values))
    return flat | list_days(flat)
