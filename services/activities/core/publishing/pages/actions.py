"""The buttons of an activity's page: publish, delete, cancel, take over, undo and so on."""

from collections.abc import Callable
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.core.applicants.pages import CorrectActivity, render_page
from services.activities.core.impacts.pages import confirm
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.not_found import NoSuchActivity, NoSuchShift
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.publishing.operations.cancellation import (
    CancelActivity,
    CancelShift,
    cancel_activity,
    cancel_shift,
)
from services.activities.core.publishing.operations.drafts import DiscardDraft, discard_draft
from services.activities.core.publishing.operations.editing import (
    ChangeActivity,
    UndoLastEdit,
    change_activity,
    undo_last_edit,
)
from services.activities.core.publishing.operations.pictures import ChangePicture, change_picture
from services.activities.core.publishing.operations.publication import (
    PublishActivity,
    publish_activity,
)
from shared.impacts.domain import Consent
from shared.impacts.pages import Confirmable
from shared.pages import Form, Pages, done, t
from shared.pages.words import minutes, when
from shared.web import allow, current


def pages(context: Context, correct_activity: CorrectActivity) -> Pages:
    routes = Pages("organise", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>/cancel", methods=["GET", "POST"])
    @allow("organiser")
    def cancel(activity_id: str) -> Response:
        """Cancel the whole activity."""
        return _cancel_activity(activity_id, context)

    @routes.route("/shifts/<string:shift_id>/cancel", methods=["GET", "POST"])
    @allow("organiser")
    def cancel_one_shift(shift_id: str) -> Response:
        return _cancel_shift(shift_id, context)

    @routes.post("/<string:activity_id>/take-back")
    @allow("organiser")
    def undo_last_change(activity_id: str) -> Any:
        form = Form()
        message = UndoLastEdit(activity_id, current())
        if not form.attempt(lambda: undo_last_edit(message, context=context)):
            return render_page(activity_id, form, context, correct_activity)
        return done(
            f"/organise/{activity_id}",
            "已撤销，报名已恢复，报名者会收到通知。",
            "Change undone. Sign-ups will be restored and volunteers notified.",
        )

    @routes.post("/<string:activity_id>/publish")
    @allow("organiser")
    def publish(activity_id: str) -> Any:
        form = Form()
        message = PublishActivity(activity_id, current())
        if not form.attempt(lambda: publish_activity(message, context=context)):
            return render_page(activity_id, form, context, correct_activity)
        url = f"/organise/{activity_id}"
        return done(url, "已发布，可以报名了。", "Published. Volunteers can now sign up.")

    @routes.post("/<string:activity_id>/discard")
    @allow("organiser")
    def delete_draft(activity_id: str) -> Any:
        return _delete_draft(activity_id, context, correct_activity)

    @routes.post("/<string:activity_id>/take-over")
    @allow("organiser")
    def take_over(activity_id: str) -> Any:
        """Make the caller the activity's person in charge."""
        return _take_over(activity_id, context, correct_activity)

    @routes.post("/<string:activity_id>/picture/remove")
    @allow("organiser")
    def remove_picture(activity_id: str) -> Any:
        change_picture(ChangePicture(activity_id, b"", current()), context=context)
        return done(f"/organise/{activity_id}", "封面图片已删除。", "Picture removed.")

    return routes


def confirm_cancellation(
    title: str,
    activity: Activity,
    run: Callable[[str, Consent], Response],
    context: Context,
    *,
    subject: str = "",
    shift: Shift | None = None,
) -> Response:
    """Serve the confirmation page of a cancellation. ``subject`` says which part is cancelled.

    ``shift`` is given if only that shift is cancelled.
    """
    window = minutes(context.settings.take_back_minutes)
    explanation = t(f"{window}内可以撤销取消。", f"You can undo this within {window}.")
    shifts = [shift] if shift else activity["shifts"]
    if any(_has_check_in_opened(each, context) for each in shifts):
        explanation = t(
            f"取消后，已签到的人按到现在为止的时间计入时长。{explanation}",
            f"Anyone checked in is credited up to now. {explanation}",
        )
    action = Confirmable(
        title=title,
        back=(f"/organise/{activity['_id']}", activity["title"]),
        explanation=explanation,
        run=run,
        subject=subject,
        reason_label=t("原因（将通知报名者）", "Reason (shared with volunteers)"),
    )
    return confirm(action, context)


def _has_check_in_opened(shift: Shift, context: Context) -> bool:
    opens_at, _ = context.settings.window_of(shift)
    return shift["cancelled"] is None and opens_at <= context.clock()


def _cancel_activity(activity_id: str, context: Context) -> Response:
    activity = get_activity_in_scope(activity_id, current(), context.store)

    def run(reason: str, consent: Consent) -> Response:
        message = CancelActivity(activity_id, reason, current(), consent)
        cancel_activity(message, context=context)
        return done(
            f"/organise/{activity_id}",
            "活动已取消，报名者会收到通知。",
            "Activity cancelled. Everyone who signed up will be notified.",
        )

    title = t("取消活动", "Cancel the activity")
    return confirm_cancellation(title, activity, run, context)


def _cancel_shift(shift_id: str, context: Context) -> Response:
    activity = context.store.activities.get_by_shift(shift_id)
    if activity is None:
        raise NoSuchShift()
    current().must_reach("organiser", activity["organisation_path"])

    def run(reason: str, consent: Consent) -> Response:
        cancel_shift(CancelShift(shift_id, reason, current(), consent), context=context)
        return done(
            f"/organise/{activity['_id']}",
            "场次已取消，报名者会收到通知。",
            "Shift cancelled. Everyone who signed up will be notified.",
        )

    shift = find_shift(activity, shift_id)
    start = when(shift["start"])
    title = t("取消本场", "Cancel this shift")
    return confirm_cancellation(title, activity, run, context, subject=start, shift=shift)


def _delete_draft(activity_id: str, context: Context, correct_activity: CorrectActivity) -> Any:
    form = Form()
    message = DiscardDraft(activity_id, current())

    def submit() -> str:
        try:
            return discard_draft(message, store=context.store)
        except NoSuchActivity:  # the button was pressed twice
            return ""

    if not form.attempt(submit):
        return render_page(activity_id, form, context, correct_activity)
    return done(
        "/organise",
        f"草稿{form.result and f'“{form.result}”'}已删除。",
        f"The draft {form.result and f'“{form.result}” '}has been deleted.",
    )


def _take_over(activity_id: str, context: Context, correct_activity: CorrectActivity) -> Any:
    form = Form()
    caller = current()
    revision = get_managed_activity(activity_id, caller, store=context.store)["revision"]
    fields = {"person_in_charge_id": caller.volunteer_id}
    message = ChangeActivity(activity_id, revision, fields, caller)
    if not form.attempt(lambda: change_activity(message, context=context)):
        return render_page(activity_id, form, context, correct_activity)
    url = f"/organise/{activity_id}"
    return done(url, "本活动现在由您负责。", "You are now the person in charge.")
