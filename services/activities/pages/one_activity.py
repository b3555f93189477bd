"""The public activity details page and its sign-up form."""

from datetime import datetime
from typing import Any

from flask import Response, redirect

from services.activities.context import Context
from services.activities.domain import courses, giving
from services.activities.domain.placing import LIVE
from services.activities.http.inputs import SignUpInput
from services.activities.operations.oversee_activity import oversees
from services.activities.operations.sign_ups.sign_up import SignUp, sign_up
from services.activities.pages.sign_up_words import RECEIVED, check_in_time, state
from services.activities.store import Store
from services.activities.store.series import series_of
from services.activities.views import visiting
from services.activities.views.front import pictured
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current, current_or_none

Plain = dict[str, Any]


def pages(context: Context) -> Pages:
    routes = Pages("one_activity", __name__, url_prefix="/activities")

    def render_page(activity_id: str, form: Form) -> Response:
        now, caller = context.clock(), current_or_none()
        activity = visiting.visit(activity_id, caller, context=context, now=now)
        return show(
            "activities/one.html",
            title=activity["title"],
            status=form.status,
            back=("/activities", t("全部活动", "All activities")),
            activity=activity,
            pictured=pictured([activity], store=context.store)[0],
            teams=_team_names(activity["team_ids"], context.store),
            form=form,
            runs=caller is not None and oversees(caller, activity),
            state=state,
            check_in_time=check_in_time,
            now=now,
            others=_others(activity, now, context.store),
            whole=_whole(activity, now),
        )

    @routes.get("/<string:activity_id>")
    @allow("public")
    def one(activity_id: str) -> Response:
        return render_page(activity_id, Form())

    _signing_up(routes, render_page, context)
    return routes


def _whole(activity: Plain, now: datetime) -> dict[str, int]:
    """Map each learner role's ID to the number of lessons that its button signs up for.

    The first upcoming lesson's button covers them all; later ones get 0 and have no button. Empty
    if the learner already has some lessons, as they then sign up lesson by lesson.
    """
    upcoming = [shift for shift in courses.lessons(activity) if shift["start"] > now]
    if any(shift["mine"]["status"] in LIVE for shift in upcoming if shift.get("mine")):
        return {}
    counts: dict[str, int] = {}
    for lesson in upcoming:
        for role in lesson["roles"]:
            if giving.gives(role) == giving.TRAINING and role["role_id"] not in counts:
                others = courses.further(activity, lesson["shift_id"], role, now)
                counts |= {role["role_id"]: 1 + len(others), **{key: 0 for _, key in others}}
    return counts


def _others(activity: Plain, now: datetime, store: Store) -> list[Plain]:
    """Return the other upcoming published activities in the series."""
    weeks = store.series.of(series_of(activity), now)
    upcoming = [week for week in weeks if week["status"] == "published"]
    return [week for week in upcoming if week["_id"] != activity["activity_id"]]


def _signing_up(routes: Pages, render_page: Any, context: Context) -> None:
    @routes.post("/<string:activity_id>/shifts/<string:shift_id>/sign-up")
    @allow("volunteer", provisional=True)
    def enter(activity_id: str, shift_id: str) -> Any:
        form = Form()

        def submit() -> Any:
            role_id = form.load(SignUpInput())["role_id"]
            message = SignUp(shift_id, current().volunteer_id, role_id)
            return sign_up(message, context=context)

        if not form.attempt(submit):
            return render_page(activity_id, form)
        notice = RECEIVED[form.result["status"]]
        return done(f"/my/shifts/{form.result['_id']}", notice.zh, notice.en)

    @routes.get("/<string:activity_id>/shifts/<string:shift_id>/sign-up")
    @allow("public")
    def come_back(activity_id: str, shift_id: str) -> Any:
        """Redirect a browser that requests the form's URL after sign-in or a reload."""
        return redirect(f"/activities/{activity_id}#s-{shift_id}", 303)


def _team_names(team_ids: list[str], store: Store) -> list[str]:
    return [team["name"] for team in store.copies.teams(team_ids).values()] if team_ids else []
