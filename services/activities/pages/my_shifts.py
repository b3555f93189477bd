"""Pages on which volunteers view and cancel their own sign-ups."""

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
    routes = Pages("my_shifts", __name__, url_prefix="/my/shifts")
    _list(routes, context)
    _one(routes, context)
    return routes


def _list(routes: Pages, context: Context) -> None:
    @routes.get("")
    @allow("volunteer")
    def mine() -> Response:
        now, past = context.clock(), bool(request.args.get("past"))
        query = {"cursor": request.args["cursor"]} if request.args.get("cursor") else {}
        args = {**MineArgs().load(query), "past": past, "limit": _A_PAGE}
        page = views.mine(args, current().volunteer_id, context=context, now=now)
        url_prefix = "/my/shifts?past=1&" if past else "/my/shifts?"
        cursor = page["next_cursor"]
        return show(
            "activities/my_shifts.html",
            title=t("我的报名", "My shifts"),
            items=page["items"],
            given=presence.given,
            past=past,
            next_page=f"{url_prefix}cursor={cursor}" if cursor else None,
            first_page=url_prefix[:-1] if query else None,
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
            zh = "已取消报名。谢谢您及时告知。"
            en = "Your sign-up has been cancelled. Thank you for letting us know."
            return done(f"/my/shifts/{sign_up_id}", zh, en)
        return _shown(sign_up_id, form, context)

    @routes.get("/<string:sign_up_id>/withdraw")
    @allow("volunteer")
    def come_back(sign_up_id: str) -> Any:
        """Redirect a browser that reloads the form's URL."""
        return redirect(f"/my/shifts/{sign_up_id}", 303)


def _shown(sign_up_id: str, form: Form, context: Context) -> Response:
    now = context.clock()
    sign_up = visiting.my_sign_up(sign_up_id, current().volunteer_id, context=context, now=now)
    return show(
        "activities/my_shift.html",
        title=sign_up["activity_title"],
        status=form.status,
        back=("/my/shifts", t("我的报名", "My shifts")),
        mine=sign_up,
        given=presence.given(sign_up),
        ways=WAYS,
        unmet=[t(*UNMET_WORDS[mark]) for mark in marks_of(sign_up) if mark in UNMET_WORDS],
        form=form,
        state=state,
        at_the_door=check_in_time(sign_up, now),
        ahead=sign_up["end"] > now,
        missing=_missing(sign_up, now),
        missed=missed(sign_up, now),
    )


def _missing(row: Row, now: datetime) -> bool:
    """Return whether an accepted service shift has ended without a valid attendance."""
    attended = bool(row["open"]) or any(not interval["void"] for interval in row["intervals"])
    was_expected = gives(row) == SERVICE and row["status"] in ("accepted", "no_show")
    return was_expected and row["end"] <= now and not attended
