"""/organise/<id>/void: preview what voiding or restoring an activity affects, then confirm."""

from flask import Response, request

from services.activities.context import Context
from services.activities.core.impacts.pages import summarise
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.views import describe_start
from services.activities.core.voiding.domain import CoordinatorNeeded
from services.activities.core.voiding.operations import VoidActivity, measure_voiding, void_activity
from shared.impacts.schemas import ReasonAndConsent, take_consent
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the page, which offers restoring once the activity is voided."""
    routes = Pages("voiding", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>/void", methods=["GET", "POST"])
    @allow("organiser")
    def void_or_restore(activity_id: str) -> Response:
        form = Form()
        caller = current()
        store = context.store
        undo = request.form.get("action") == "restore"
        back = f"/organise/{activity_id}"

        def submit() -> None:
            body = form.load(ReasonAndConsent())
            message = VoidActivity(activity_id, body["reason"], caller, undo, take_consent(body))
            void_activity(message, context=context)

        if form.sent and form.attempt(submit):
            if undo:
                return done(
                    back,
                    "活动已恢复，重新计入统计。",
                    "Activity restored and included in statistics.",
                )
            return done(
                back, "活动已作废，不再计入统计。", "Activity voided and excluded from statistics."
            )
        activity = get_activity_in_scope(activity_id, caller, store)
        has_records = store.voiding.has_records(activity_id)
        is_coordinator = caller.reaches("coordinator", activity["organisation_path"])
        is_allowed = is_coordinator or not has_records
        summary = None
        if not activity.get("voided"):
            summary = summarise(measure_voiding(activity, context), context)
        log = activity.get("void_log", [])
        title = (
            ("恢复活动", "Restore activity")
            if activity.get("voided")
            else ("作废活动", "Void activity")
        )
        return show(
            "voiding/void.html",
            title=t(*title),
            status=form.status,
            back=(back, activity["title"]),
            form=form,
            activity=activity,
            has_records=has_records,
            attendees=store.voiding.count_attendees(activity_id),
            summary=summary,
            start=describe_start(activity),
            obstacle=None if is_allowed else t(CoordinatorNeeded.zh, CoordinatorNeeded.en),
            log=log,
            people=store.people.get_many({entry["by"] for entry in log}),
        )

    return routes
