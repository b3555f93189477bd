"""The guided tour's page, which frames the organiser's and the volunteer's screens."""

from dataclasses import replace
from functools import partial
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.attendance.operations.proofs import get_check_in_codes
from services.activities.core.programme.domain.records import required
from services.activities.workspace.tour.operations import (
    Progress,
    Stage,
    recall_credit,
    tour_progress,
)
from services.activities.workspace.tour.pages.script import find_visit
from shared.pages import Pages, cookies, show, t
from shared.pages.tour import require_tour
from shared.pages.tour_routes import TourPages
from shared.pages.tour_screens import SCREENS, STAGE_PATH, screen_cookie, screen_url
from shared.web import allow

_TAP = ".hero .btn-light, main .btn-primary"


class Scene(NamedTuple):
    """A stage's step, the screen that a narrow window shows first, and the one that acts next."""

    step: int
    shown: str
    actor: str
    control: str = ""
    """The selector of the control, in the actor's screen, that takes the next step by hand."""


_SCENES: dict[Stage, Scene] = {
    "publish": Scene(1, "organiser", "organiser", "#sheet [value=publish]"),
    "sign_up": Scene(2, "volunteer", "volunteer", "main .btn-primary"),
    "check_in": Scene(3, "volunteer", "volunteer", _TAP),
    "check_out": Scene(3, "organiser", "organiser"),
    "crediting": Scene(4, "organiser", ""),
    "credited": Scene(4, "organiser", ""),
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
        progress = _go_ahead(tour_progress(visit, context=context), context)
        return render(
            "tour/stage.html",
            progress=progress,
            scene=_choose_scene(progress),
            subject=_choose_subject(progress),
            is_recalled=_is_recalled(progress),
            frames=_choose_frames(progress, context),
            digits=_get_digits(progress, context),
            screen_url=screen_url,
        )

    return routes


def _go_ahead(progress: Progress, context: Context) -> Progress:
    """Follow ``?show=hours`` and ``?show=roster``, the steps that change no record."""
    wanted = request.args.get("show")
    if wanted not in ("hours", "roster") or progress.stage not in ("check_out", "credited"):
        return progress
    if progress.stage == "check_out":
        progress = recall_credit(progress, context=context)
    return replace(progress, stage="roster") if wanted == "roster" else progress


def _is_recalled(progress: Progress) -> bool:
    """Return whether the stage shows a credit from before the tour."""
    if not (progress.attendance and progress.activity):
        return False
    return progress.attendance["check_out_at"] < required(progress.activity["published_at"])


def _choose_scene(progress: Progress) -> Scene:
    scene = _SCENES[progress.stage]
    if progress.is_own_leaving and progress.stage == "check_out":
        return scene._replace(actor="volunteer", control=_TAP)
    if progress.is_own_leaving and progress.stage in ("crediting", "credited"):
        return scene._replace(shown="volunteer")
    return scene


def _choose_subject(progress: Progress) -> dict[str, str]:
    """Return the query for the events to list: the leaver's once she has left in this tour."""
    if not progress.activity:
        return {}
    row = progress.leaver
    if row and progress.attendance and not _is_recalled(progress):
        ids = {"activity": row["activity_id"], "shift": row["shift_id"]}
        return ids | {"volunteer": row["volunteer_id"]}
    return {"activity": progress.activity["_id"], "shift": progress.shift["shift_id"]}


def _choose_frames(progress: Progress, context: Context) -> dict[str, Frame]:
    """Return the frames by name. The day's page and the code keep themselves up to date."""
    stage = progress.stage
    frames = {
        "volunteer": Frame(screen_url(_choose_phone_page(progress), "volunteer"), stage),
        "organiser": Frame(
            screen_url(_choose_office_page(progress, context), "organiser"),
            stage if progress.attendance else "",
        ),
    }
    if stage in ("check_in", "check_out"):
        code_url = f"/onsite/{progress.shift['shift_id']}/screen"
        frames["code"] = Frame(screen_url(code_url, "organiser"))
    return frames


def _choose_phone_page(progress: Progress) -> str:
    # Until the volunteer has this shift, her home page would lead with that of an earlier tour.
    if progress.stage == "publish":
        return "/activities"
    if progress.stage == "sign_up":
        return f"/activities/{required(progress.activity)['_id']}"
    return "/hours" if progress.attendance and progress.is_own_leaving else "/"


def _choose_office_page(progress: Progress, context: Context) -> str:
    if progress.stage == "publish":
        return "/organise/new"
    if progress.stage == "sign_up":
        return f"/activities/{required(progress.activity)['_id']}/poster"
    if progress.stage == "roster":
        start = progress.shift["start"]
        first = min(start, progress.leaver["start"]) if progress.leaver else start
        days = {"from": first, "to": start}
        query = {name: str(at.astimezone(context.zone).date()) for name, at in days.items()}
        return "/office/rosters?" + urlencode(
            query | {"status": "accepted,no_show", "sort": "start"}
        )
    if progress.attendance and progress.leaver:
        history = {"volunteer_id": progress.leaver["volunteer_id"], "presence": "came"}
        return "/office/rosters?" + urlencode(history | {"sort": "-start"})
    return f"/onsite/{progress.shift['shift_id']}"


def _get_digits(progress: Progress, context: Context) -> str:
    if progress.stage not in ("check_in", "check_out"):
        return ""
    codes = get_check_in_codes(context.settings)
    return codes.digits(codes.at(progress.shift["shift_id"], context.clock(), shared_day=False))
