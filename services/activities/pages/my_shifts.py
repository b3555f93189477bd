"""/my/shifts : what I have signed up for, ahead and past; giving a place back."""

from datetime import datetime
from typing import Any

from flask import Response, redirect, request

from services.activities.context import Context
from services.activities.domain.courses import missed
from services.activities.domain.giving import SERVICE, gives
from services.activities.domain.roster_lines import UNMET_WORDS, marks_of
from services.activities.http.inputs import MineArgs
from services.activities.operations.sign_ups.withdraw import Withdraw, withdraw
from services.activities.pages.sign_up_words import WAYS, Row, check_in_time, state
from services.activities.views import presence, visiting
from services.activities.views import sign_ups as views
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

_A_PAGE = 20


def pages(context: Context) -> Pages:
    """A volunteer's own sign-ups."""
    routes = Pages("my_shifts", __name__, url_prefix="/my/shifts")
    _list(routes, context)
    _one(routes, context)
    return routes


def _list(routes: Pages, context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def mine() -> Response:
        now, past = context.clock(), bool(request.args.get("past"))
        asked = {"cursor": request.args["cursor"]} if request.args.get("cursor") else {}
        args = {**MineArgs().load(asked), "past": past, "limit": _A_PAGE}
        found = views.mine(args, current().volunteer_id, context=context, now=now)
        road = "/my/shifts?past=1&" if past else "/my/shifts?"
        after = found["next_cursor"]
        return show(
            "activities/my_shifts.html",
            title=t("我的班次", "My shifts"),
            items=found["items"],
            given=presence.given,
            past=past,
            next_page=f"{road}cursor={after}" if after else None,
            first_page=road[:-1] if asked else None,
            state=state,
            check_in_time=check_in_time,
            missing=_missing,
            now=now,
        )


def _one(routes: Pages, context: Context) -> None:
    @routes.get("/<string:sign_up_id>")
    @allow("volunteer")
    def one(sign_up_id: str) -> Response:
        return _shown(sign_up_id, Form(), context)

    @routes.post("/<string:sign_up_id>/withdraw")
    @allow("volunteer", provisional=True)
    def give_back(sign_up_id: str) -> Any:
        form = Form()
        message = Withdraw(sign_up_id, current())
        if form.attempt(lambda: withdraw(message, context=context)):
            zh = "您已退出，名额已让给下一位。谢谢您及时告知。"
            en = "You have given your place back; the next in line has it. Thank you for saying so."
            return done(f"/my/shifts/{sign_up_id}", zh, en)
        return _shown(sign_up_id, form, context)

    @routes.get("/<string:sign_up_id>/withdraw")
    @allow("volunteer")
    def come_back(sign_up_id: str) -> Any:
        """Where a browser lands that loads the page again."""
        return redirect(f"/my/shifts/{sign_up_id}", 303)


def _shown(sign_up_id: str, form: Form, context: Context) -> Response:
    now = context.clock()
    found = visiting.my_sign_up(sign_up_id, current().volunteer_id, context=context, now=now)
    return show(
        "activities/my_shift.html",
        title=found["activity_title"],
        status=form.status,
        back=("/my/shifts", t("我的班次", "My shifts")),
        mine=found,
        given=presence.given(found),
        ways=WAYS,
        unmet=[t(*UNMET_WORDS[mark]) for mark in marks_of(found) if mark in UNMET_WORDS],
        form=form,
        state=state,
        at_the_door=check_in_time(found, now),
        ahead=found["end"] > now,
        missing=_missing(found, now),
        missed=missed(found, now),
    )


def _missing(row: Row, now: datetime) -> bool:
    """Whether she had a place to serve in what is over and no minute of hers stands."""
    came = bool(row["open"]) or any(not one["void"] for one in row["intervals"])
    served = gives(row) == SERVICE and row["status"] in ("accepted", "no_show")
    return served and row["end"] <= now and not came
