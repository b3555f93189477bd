"""/organise/<id>/edit: the sheet of an activity; whom a change touches is seen first."""

from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.domain import lifecycle
from services.activities.http.inputs import ActivityFields
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    change_activity,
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
            return _saved(sheet.result, activity)
        return shown(sheet, activity, None, context)


def _saved(weeks: list[Repeated], before: Plain) -> Response:
    """``weeks``: the activity, and those that follow it where they were changed too."""
    now = weeks[0].activity or before
    where = f"/organise/{now['_id']}"
    if len(weeks) > 1:
        zh, en = told(weeks)
        return done(
            where, f"已修改{zh}，报名者会收到通知。", f"Changed: {en}; those it concerns are told."
        )
    if now["status"] == "published" and before["status"] == "draft":
        return done(where, "已发布，可以报名了。", "Published: people can sign up now.")
    if now["status"] == "draft":
        return done(where, "草稿已保存。", "The draft is saved.")
    return done(
        where,
        "已修改，报名者会收到通知。",
        "Changed; those it concerns are told.",
    )


def _changed(sheet: Sheet, activity: Plain, context: Context) -> Any:
    schema = ActivityFields()
    loaded = schema.load(filled(schema, sheet.typed()))
    fields = whole(sheet, loaded, activity, context)
    fields.setdefault("shifts", [])
    key, revision, by = activity["_id"], activity["revision"], current()
    with beside(fields["shifts"], activity["shifts"]):
        if sheet.step == "publish" and activity["status"] == "draft":
            note_blanks(sheet, {**activity, **fields})
            made = publish_draft(PublishDraft(fields, by, key, revision), context=context)
            return [Repeated(None, "done", made)]
        change = ChangeActivity(key, revision, fields, by)
        if activity["status"] == "published" and _touches(sheet, change, context):
            return None
        if sheet.ticked("following"):
            return change_series(change, context=context)
        return [Repeated(None, "done", change_activity(change, context=context))]


def _touches(sheet: Sheet, change: ChangeActivity, context: Context) -> bool:
    """Whether people are touched whom she has not been shown yet: they are, on the next page."""
    told = foresee_change(change, context=context)
    seen = f"{told['people']}.{told['overlapping']}"
    if not told["people"] or sheet.value("seen") == seen:
        return False
    sheet.touches, sheet.first["seen"] = told, seen
    return True


def _known(activity: Plain, context: Context) -> Plain:
    """A record as the sheet shows it; what is cancelled is not changed here."""
    held = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    typed = sheet_words.as_typed({**activity, "shifts": held}, context.store)
    return numbered(flat(typed))
