"""Pages to repeat an activity weekly and to cancel the rest of a series."""

from collections.abc import Mapping
from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.domain.courses import get_course_terms
from services.activities.core.programme.domain.weekly_series import MAX_WEEKS
from services.activities.core.programme.operations import get_activity_in_scope, list_later_weeks
from services.activities.core.programme.pages import STATUS_BADGES
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.publishing.operations.cancellation import CancelActivity
from services.activities.core.publishing.operations.series import (
    RepeatWeekly,
    WeekOutcome,
    add_lessons,
    cancel_series,
    repeat_weekly,
    weeks_ahead,
)
from services.activities.core.publishing.pages.actions import confirm_cancellation
from services.activities.core.publishing.schemas import RepeatInput
from shared.impacts.domain import Consent
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language

_DEFAULT_WEEKS = 4
# The label and colour class for each status of a WeekOutcome.
_WEEK_BADGES: Mapping[str, tuple[Bilingual, str]] = {
    "done": (Bilingual("已存为草稿", "Saved as a draft"), "success"),
    "repeated": (Bilingual("已存在，未重复创建", "Already exists"), "secondary"),
    "refused": (Bilingual("未完成", "Failed"), "danger"),
}


def pages(context: Context) -> Pages:
    routes = Pages("series_pages", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>/repeat", methods=["GET", "POST"])
    @allow("organiser")
    def repeat_activity(activity_id: str) -> Response:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        times_input = request.values.get("times", str(_DEFAULT_WEEKS))
        form = Form({"times": times_input, "publish": request.args.get("publish") == "1"})
        # A course can get more lessons in the same activity, instead of a new activity per week.
        # ``times`` is the number of weeks on offer, and ``weeks`` the numbers of those ticked.
        lessons = request.form.get("as") == "lessons"

        def submit() -> Any:
            fields = form.load(RepeatInput())
            message = RepeatWeekly(
                activity_id, fields["times"], fields["publish"], current(), fields["weeks"]
            )
            return (add_lessons if lessons else repeat_weekly)(message, context=context)

        if form.sent and (redirect := _preview_again()):
            return redirect
        # Weekly copies do not redirect: the page is shown again with each week's outcome.
        if form.sent and form.attempt(submit) and lessons:
            url = f"/organise/{activity_id}"
            return done(url, "课次已添加。", "Lessons added to the course.")
        preview = Form()  # only holds the result or the error of ``weeks_ahead``
        times = (
            int(times_input)
            if times_input.isdecimal() and 0 < len(times_input) < 3
            else _DEFAULT_WEEKS
        )
        times = min(max(times, 1), MAX_WEEKS)
        preview.attempt(lambda: weeks_ahead(activity, times, context=context))
        return show(
            "publishing/repeat.html",
            title=t("每周重复", "Repeat weekly"),
            status=form.status,
            back=(f"/organise/{activity_id}", activity["title"]),
            form=form if form.sent else preview,
            times=times,
            max_weeks=MAX_WEEKS,
            choices=form,
            weeks=preview.result or [],
            activity=activity,
            course=get_course_terms(activity),
            outcomes=[describe_week(week) for week in form.result or []],
            summary=summarise_weeks(form.result or []),
        )

    @routes.route("/<string:activity_id>/series/cancel", methods=["GET", "POST"])
    @allow("organiser")
    def cancel_remaining_weeks(activity_id: str) -> Response:
        activity = get_activity_in_scope(activity_id, current(), context.store)

        # ``confirm_cancellation`` shows who is affected, and ``consent`` is what was accepted.
        def run(reason: str, consent: Consent) -> Response:
            message = CancelActivity(activity_id, reason, current(), consent)
            zh, en = summarise_weeks(cancel_series(message, context=context))
            return done(
                f"/organise/{activity_id}",
                f"已取消{zh}，报名者会收到通知。",
                f"Cancelled: {en}. Everyone who signed up will be notified.",
            )

        later = len(list_later_weeks(activity, context.store))
        subject = t(f"本次和以后的 {later} 次", f"This date and {later} more") if later else ""
        title = t("取消这一次和以后各次", "Cancel this and all later dates")
        return confirm_cancellation(title, activity, run, context, subject=subject)

    return routes


def _preview_again() -> Response | None:
    """Redirect to a new list of dates, if the user asked for it or changed the number of weeks.

    An invalid number returns None, so that submitting the form reports it.
    """
    form = Form()
    if not form.attempt(lambda: form.load(RepeatInput(only=("times", "publish")))):
        return None
    times = str(form.result["times"])
    if "preview" not in request.form and request.form.get("previewed", times) == times:
        return None
    return done(
        f"{request.path}?times={times}&publish={int(form.result['publish'])}",
        "尚未创建。请核对日期，再点“确认创建”。",
        "Nothing is added yet. Check the dates, then choose “Add dates”.",
    )


def summarise_weeks(weeks: list[WeekOutcome]) -> tuple[str, str]:
    """Describe in Chinese and English how many weeks succeeded and failed."""
    succeeded = sum(week.status == "done" for week in weeks)
    zh = f"{succeeded}次"
    en = f"{succeeded} date{'' if succeeded == 1 else 's'}"
    if failed := sum(week.status == "refused" for week in weeks):
        zh = f"{zh}（另有{failed}次未完成，请逐个查看）"
        en = f"{en} ({failed} failed; check each date)"
    return zh, en


def describe_week(one: WeekOutcome) -> dict[str, Any]:
    """Return the display values for ``one``, the result for one week of a weekly series."""
    label, kind = _WEEK_BADGES[one.status]
    if one.status == "done" and one.activity and one.activity["status"] == "published":
        label = STATUS_BADGES["published"][0]
    reason = one.refusal.text(language()) if one.refusal else ""
    if one.refusal and one.activity:
        reason += t("（已存为草稿）", " (saved as a draft)")
    return {
        "starts_at": one.starts_at,
        "text": label,
        "kind": kind,
        "activity": one.activity,
        "reason": reason,
    }
