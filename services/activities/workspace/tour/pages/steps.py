"""Handle the guided tour's buttons, and prefill the form that the tour shows.

A button's request runs as the example account of its screen (shared/pages/tour_screens.py).
``leave_screen`` then addresses the response, with its cookies, to the visitor instead of the frame.
"""

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.workspace.tour.operations import (
    begin_visit,
    end_visit,
    propose_times,
    take_step,
    tour_progress,
)
from services.activities.workspace.tour.pages.script import build_script, build_visit, find_visit
from shared.json_types import JsonDict
from shared.pages import Pages, cookies, done, zone
from shared.pages.tour import STARTED_COOKIE, current_tour, require_tour
from shared.pages.tour_routes import TourPages
from shared.pages.tour_screens import STAGE_PATH, leave_screen
from shared.refusal import Refusal
from shared.web import allow, current, current_or_none


def pages(context: Context) -> Pages:
    routes = TourPages("tour_steps", __name__)

    @routes.post(f"{STAGE_PATH}/start")
    @allow("organiser")
    def start_tour() -> Response:
        """Finish what POST /session/tour began."""
        tour = require_tour()
        script = build_script(current())
        visit = build_visit(tour, context.clock())
        started = begin_visit(visit, find_visit(tour), script, current(), context=context)
        leave_screen()
        if started == visit.started:
            response = make_response(redirect(STAGE_PATH, 303))
        else:
            response = done(
                STAGE_PATH,
                "另一个浏览器已经开始导览，您已加入其中，两边的进度相同。",
                "Another browser had already started the tour. You have joined it at its step.",
            )
        cookies.put(response, STARTED_COOKIE, str(int(started.timestamp() * 1000)))
        return response

    @routes.post(f"{STAGE_PATH}/next")
    @allow("public")
    def advance_tour() -> Response:
        """Take the step, unless it was taken by hand, by a second tap or in another browser."""
        tour = require_tour()
        visit = find_visit(tour)
        caller = current_or_none()
        leave_screen()
        if visit and caller:
            progress = tour_progress(visit, context=context)
            if progress.stage == request.form.get("stage"):
                script = build_script(caller)
                try:
                    take_step(progress, visit, script, caller, context=context)
                except Refusal as refusal:
                    return done(STAGE_PATH, refusal.text("zh"), refusal.text("en"), is_refusal=True)
        return make_response(redirect(STAGE_PATH, 303))

    @routes.post(f"{STAGE_PATH}/end")
    @allow("public")
    def leave_tour() -> Response:
        """End the activity, and let the volunteers service sign the screens out."""
        tour = require_tour()
        visit = find_visit(tour)
        caller = current_or_none()
        if visit and caller:
            end_visit(visit, build_script(caller), caller, context=context)
        leave_screen()
        return make_response(redirect("/session/tour/end", 307))

    return routes


def adopt_activity(context: Context, activity_id: str) -> None:
    """Let the tour follow a new activity, if its form was sent from the tour's screen."""
    tour = current_tour()
    if tour and tour.screen:
        context.store.activities.flag_from_tour(activity_id)


def propose_activity(context: Context) -> JsonDict:
    """Return the values that prefill a new activity in the tour's screen, and otherwise none."""
    tour = current_tour()
    if not (tour and tour.screen):
        return {}
    script = build_script(current())
    start, end = propose_times(tour.accounts["volunteer"].volunteer_id, context=context)
    return {
        **script.fields,
        "bodily_risk": False,
        "shifts.0.start": f"{start.astimezone(zone()):%Y-%m-%dT%H:%M}",
        "shifts.0.end": f"{end.astimezone(zone()):%Y-%m-%dT%H:%M}",
        **{f"shifts.0.roles.0.{name}": value for name, value in script.role.items()},
    }
