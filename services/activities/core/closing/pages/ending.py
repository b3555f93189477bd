"""The routes with which an organiser ends an activity, and undoes that.

She first sees a preview of the resulting hours, in which she can edit people's times. Two hidden
fields make sure that what is stored is what she saw. ``previewed`` is a digest of her edits, and
``fingerprint`` one of the attendance. If either is outdated, she gets a new preview.
"""

from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.closing.domain.undoing import has_edits
from services.activities.core.closing.operations.archive import AddPhoto, add_photo
from services.activities.core.closing.operations.ending import (
    end_activity,
    undo_ending,
)
from services.activities.core.closing.pages.ending_form import digest_edits, read_request
from services.activities.core.closing.pages.ending_layout import build_url, get_chosen_shift_id
from services.activities.core.closing.pages.ending_preview import render_ending
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.views import get_managed_activity
from shared.pages import Form, Pages, done
from shared.pages.notices import Undo
from shared.refusal import Refusal
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the pages. A person in charge without a role can end a shift, but not close."""
    routes = Pages("ending", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/close")
    @allow("volunteer")
    def show_ending(activity_id: str) -> Any:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        return render_ending(activity, Form(), None, context)

    @routes.post("/<string:activity_id>/end")
    @allow("volunteer")
    def submit_ending(activity_id: str) -> Any:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        form = Form()
        if not form.attempt(lambda: read_request(form, activity, get_chosen_shift_id())):
            return render_ending(activity, form, None, context)
        message = form.result
        # If the organiser has edited times since the preview, show the new hours before ending.
        is_previewed = request.form.get("previewed") == digest_edits(request.form)
        if request.form.get("do") != "end" or not is_previewed:
            return render_ending(activity, form, message, context)
        if not form.attempt(lambda: end_activity(message, context=context)):
            activity = get_managed_activity(activity_id, current(), store=context.store)
            return render_ending(activity, form, message, context)
        return _confirm(activity_id, _save_photos(activity_id, context))

    @routes.post("/<string:activity_id>/end/undo")
    @allow("volunteer")
    def undo(activity_id: str) -> Response:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        edited = _count_edited(activity, context)
        undo_ending(activity_id, current(), context=context)
        zh = "已撤销结束。考勤恢复到结束前的状态，结束时记入的时长已扣回。"
        en = "Ending undone. Attendance is restored and its hours are reversed."
        if edited:
            zh += f"结束时为{edited}人修改的时间没有保留，如仍需要请重新填写。"
            en += f" Times changed while ending were dropped (people: {edited}). Enter them again."
        return done(build_url(activity_id, "close"), zh, en)

    return routes


def _count_edited(activity: Activity, context: Context) -> int:
    """Count the people whose changed times an undo would drop."""
    ending = lifecycle.undoable_ending(activity, context.clock())
    if ending is None:
        return 0
    shift_ids = [shift["shift_id"] for shift in activity["shifts"]]
    rows = context.store.endings.list_expected(shift_ids, limit=0)  # 0 means no limit
    return sum(has_edits(row, ending) for row in rows)


def _save_photos(activity_id: str, context: Context) -> Refusal | None:
    """Add the chosen photos, and return the last error. A bad photo never prevents an ending."""
    error = None
    for upload in filter(None, request.files.getlist("photo")):
        try:
            add_photo(AddPhoto(activity_id, upload.read(), "", current()), context=context)
        except Refusal as refusal:
            error = refusal
    return error


def _confirm(activity_id: str, photo_error: Refusal | None) -> Response:
    zh = "已结束。"
    en = "Ended."
    if photo_error:
        zh += f"有照片未能添加：{photo_error.text('zh')}"
        en += f" A photo was not added: {photo_error.text('en')}"
    return done(
        build_url(activity_id, "close"), zh, en, undo=Undo(build_url(activity_id, "end/undo"))
    )
