"""The guided tour's page, which frames the organiser's and the volunteer's screens."""

from functools import partial
from typing import NamedTuple

from flask import Response, request

from services.activities.attendance.operations.proofs import get_check_in_codes
from services.activities.context import Context
from services.activities.programme.domain.records import required
from services.activities.sign_ups.domain.roster_rows import valid_intervals
from services.activities.tour.operations.progress import (
    Progress,
    Stage,
    are_all_credited,
    tour_progress,
)
from services.activities.tour.pages.script import find_visit
from shared.pages import Pages, cookies, show, t
from shared.pages.tour import require_tour
from shared.pages.tour_routes import TourPages
from shared.pages.tour_screens import SCREENS, STAGE_PATH, screen_cookie, screen_url
from shared.web import allow

_SUBMIT = "main .btn-primary"
# Until the volunteer has this shift, her home page would lead with that of an earlier tour.
_PHONE_PAGES: dict[Stage, str] = {
    "start": "/activities",
    "sign_up": "/activities",
    "credited": "/hours",
    "roster": "/messages",
}


class Scene(NamedTuple):
    """A stage's step, the screen that a narrow window shows first, and the one that acts next."""

    step: int
    shown: str
    actor: str
    control: str = ""
    """The selector of the control, in the actor's screen, that takes the next step by hand."""


_SCENES: dict[Stage, Scene] = {
    "start": Scene(1, "organiser", "organiser", "#start-form .btn-primary"),
    "sign_up": Scene(2, "organiser", "organiser", "#rows .btn-primary"),
    "check_in": Scene(3, "volunteer", "volunteer", f".hero .btn-light, {_SUBMIT}"),
    "check_out": Scene(3, "organiser", "volunteer", f".hero .btn-light, {_SUBMIT}"),
    "crediting": Scene(4, "volunteer", ""),
    "credited": Scene(4, "volunteer", "organiser", f"main a[href*='/close'], {_SUBMIT}"),
    "roster": Scene(5, "organiser", ""),
    "stopped": Scene(0, "organiser", ""),
}


class Frame(NamedTuple):
    """A frame's page. The script loads it again whenever ``version`` changes."""

    url: str
    version: str = ""


def pages(context: Context) -> Pages:
    routes = TourPages("tour_stage", __name__)

    @routes.get(STAGE_PATH)
    @allow("public")
    def show_stage() -> Response:
        """Show the current step or, with ``?show=jobs``, the closing cards."""
        tour = require_tour()
        visit = find_visit(tour)
        is_signed_in = all(cookies.get(screen_cookie(name, cookies.SIGNED)) for name in SCREENS)
        title = t("示例导览", "Guided tour")
        render = partial(show, title=title, heading=False, accounts=tour.accounts, tour=None)
        if request.args.get("show") == "jobs":
            return render("tour/jobs.html")
        if not (visit and is_signed_in):
            return render("tour/welcome.html")
        progress = tour_progress(visit, context=context)
        return render(
            "tour/stage.html",
            progress=progress,
            scene=_SCENES[progress.stage],
            frames=_choose_frames(progress, context),
            digits=_get_digits(progress, context),
            intervals=valid_intervals(progress.sign_up) if progress.sign_up else [],
            screen_url=screen_url,
        )

    return routes


def _choose_frames(progress: Progress, context: Context) -> dict[str, Frame]:
    """Return the frames by name. The day's page and the code keep themselves up to date."""
    stage = progress.stage
    phone = _PHONE_PAGES.get(stage, "/")
    is_same_page = stage in ("start", "sign_up")
    frames = {"volunteer": Frame(screen_url(phone, "volunteer"), "" if is_same_page else stage)}
    if stage == "start":
        return frames | {"organiser": Frame(screen_url("/organise/now", "organiser"))}
    day = f"/onsite/{progress.shift['shift_id']}"
    if stage == "sign_up":
        frames["organiser"] = Frame(screen_url(f"{day}/tour", "organiser"))
    elif stage == "roster":
        url = f"/office/rosters?show=1&activity_id={required(progress.activity)['_id']}"
        version = "final" if are_all_credited(progress, context=context) else ""
        frames["organiser"] = Frame(screen_url(url, "organiser"), version)
    else:
        frames["organiser"] = Frame(screen_url(day, "organiser"))
    if stage in ("check_in", "check_out"):
        frames["code"] = Frame(screen_url(f"{day}/screen", "organiser"))
    return frames


def _get_digits(progress: Progress, context: Context) -> str:
    if progress.stage not in ("check_in", "check_out"):
        return ""
    codes = get_check_in_codes(context.settings)
    return codes.digits(codes.at(progress.shift["shift_id"], context.clock(), shared_day=False))
