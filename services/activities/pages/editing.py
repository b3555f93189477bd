"""/organise/<id>/edit: the sheet of an activity; whom a change touches is seen first."""

from datetime import tzinfo
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.domain import lifecycle
from services.activities.http.inputs import ActivityFields
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    change_activity,
    checked_change,
)
from services.activities.operations.publishing.change_series import change_series
from services.activities.operations.publishing.foresee_change import foresee_change
from services.activities.operations.publishing.publish_draft import PublishDraft, publish_draft
from services.activities.operations.publishing.repeat_weekly import Repeated
from services.activities.pages import sheet_words
from services.activities.pages.publish import note_blanks, shown, whole
from services.activities.pages.series import told
from services.activities.pages.sheet import EditSheet, Sheet, beside, numbered
from services.activities.views.organised import run_by
from shared.pages import Pages, done
from shared.pages.filling import filled, flat
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

Plain = dict[str, Any]
_MAX_DATES = 6  # the notice travels in a cookie


def pages(context: Context) -> Pages:
    """Writing an activity again."""
    routes = Pages("editing", __name__, url_prefix="/organise")
    _edit(routes, context)
    return routes


def _edit(routes: Pages, context: Context) -> None:
    @routes.route("/<string:activity_id>/edit", methods=["GET", "POST"])
    @allow("organiser")
    def edit(activity_id: str) -> Any:
        lock_for_edit(activity_id)
        store, me = context.store, current()
        activity = run_by(activity_id, me, store=store)
        me.must_reach("organiser", activity["organisation_path"])
        lifecycle.check_status(activity, "draft", "published")
        sheet = EditSheet(_known(activity, context), record=activity)
        if (
            sheet.sent
            and not sheet.turn()
            and sheet.attempt(lambda: _changed(sheet, activity, context))
            and not sheet.touches
        ):
            return _saved(sheet.result, activity, context.zone)
        return shown(sheet, activity, None, context)


def _saved(weeks: list[Repeated], before: Plain, zone: tzinfo) -> Response:
    """``weeks``: the activity, and those that follow it where they were changed too."""
    now = weeks[0].activity or before
    where = f"/organise/{now['_id']}"
    if len(weeks) > 1:
        zh, en = told(weeks)
        zh, en = f"已修改{zh}，报名者会收到通知。", f"Changed: {en}; those it concerns are told."
        if dates := _dates([week for week in weeks if week.kept], zone):
            zh += f"以下日期单独调整过的内容保持不变：{dates}。"
            en += f" Settings made for a single week were kept on: {dates}."
        if dates := _dates([week for week in weeks if week.refusal], zone):
            refusal = next(week.refusal for week in weeks if week.refusal)
            zh += f"未能修改：{dates}。{refusal.text('zh')}"
            en += f" Not changed: {dates}. {refusal.text('en')}"
        return done(where, zh, en)
    if now["status"] == "published" and before["status"] == "draft":
        return done(where, "已发布，可以报名了。", "Published: people can sign up now.")
    if now["status"] == "draft":
        return done(where, "草稿已保存。", "The draft is saved.")
    return done(
        where,
        "已修改，报名者会收到通知。",
        "Changed; those it concerns are told.",
    )


def _dates(weeks: list[Repeated], zone: tzinfo) -> str:
    dates = ", ".join(f"{week.starts_at.astimezone(zone):%Y-%m-%d}" for week in weeks[:_MAX_DATES])
    return f"{dates} (+{len(weeks) - _MAX_DATES})" if len(weeks) > _MAX_DATES else dates


def _changed(sheet: Sheet, activity: Plain, context: Context) -> Any:
    schema = ActivityFields()
    loaded = schema.load(filled(schema, sheet.typed()))
    fields = whole(sheet, loaded, activity, context)
    fields.setdefault("shifts", [])
    key, revision, by = activity["_id"], activity["revision"], current()
    with beside(fields["shifts"], activity["shifts"]):
        change = ChangeActivity(key, revision, fields, by)
        if _touches(sheet, change, context):
            return None
        if sheet.step == "publish" and activity["status"] == "draft":
            return _publish(sheet, activity, change, context)
        if sheet.ticked("following"):
            return change_series(change, context=context)
        return [Repeated(None, "done", change_activity(change, context=context))]


def _publish(
    sheet: Sheet, draft: Plain, change: ChangeActivity, context: Context
) -> list[Repeated]:
    """Publish the edited draft. Later weeks get the edit if asked, and keep their status."""
    note_blanks(sheet, {**draft, **change.fields})
    fields, later = change.fields, list[Repeated]()
    if sheet.ticked("following"):
        lifecycle.check_publishable(checked_change(draft, change, context), context.clock())
        first, *later = change_series(change, context=context)
        fields, draft = {}, first.activity or draft
    message = PublishDraft(fields, change.by, draft["_id"], draft["revision"])
    return [Repeated(None, "done", publish_draft(message, context=context)), *later]


def _touches(sheet: Sheet, change: ChangeActivity, context: Context) -> bool:
    """Put the change's effects on the form, unless there are none or they were confirmed."""
    effects = foresee_change(change, context=context, whole_series=sheet.ticked("following"))
    seen = f"{effects.people}.{effects.overlapping}"
    if effects.ineligible:
        seen += f".{effects.ineligible}"
    if not effects.people or sheet.value("seen") == seen:
        return False
    sheet.touches, sheet.first["seen"] = effects, seen
    return True


def _known(activity: Plain, context: Context) -> Plain:
    """A record as the sheet shows it; what is cancelled is not changed here."""
    held = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    typed = sheet_words.as_typed({**activity, "shifts": held}, context.store)
    return numbered(flat(typed))
