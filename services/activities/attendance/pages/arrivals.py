"""The organiser's buttons for people who joined at the door.

The day's page and the ending's page show them through attendance/arrivals.html. Each button returns
to the day's page, or to the address in ``?then=``.
"""

from collections.abc import Callable

from flask import Response

from services.activities.attendance.operations.arrivals import record_not_here, set_joining
from services.activities.context import Context
from services.activities.programme.domain.records import required
from services.activities.programme.operations import get_managed_activity_by_shift
from services.activities.sign_ups.domain.arrivals import arrival_state
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.rules import NotLive
from services.activities.sign_ups.operations.decisions import Accept, accept
from services.activities.sign_ups.operations.whereabouts import get_managed_sign_up
from shared.pages import Form, Pages, Undo, done
from shared.pages.words import clock
from shared.refusal import Conflict, Forbidden, Invalid
from shared.web import allow, current
from shared.web.schemas import Id, Input, YesNo


class ArrivalDecisionInput(Input):
    """A sign-up that was made at the door. ``pending`` means that the page showed it as waiting."""

    sign_up_id = Id(required=True)
    pending = YesNo(load_default=False)


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("door_arrivals", __name__, url_prefix="/onsite/<string:shift_id>")

    def decide(shift_id: str, act: Callable[[SignUp, bool], tuple[str, str]]) -> Response:
        """Apply a decision, and report its result or its refusal by the volunteer's name."""
        get_managed_activity_by_shift(shift_id, current(), context.store)
        body = Form().load(ArrivalDecisionInput())
        row, _ = get_managed_sign_up(body["sign_up_id"], current(), context)
        url = f"/onsite/{shift_id}"
        try:
            zh, en = act(row, body["pending"])
        except (Conflict, Forbidden, Invalid) as error:
            refusal = error.word_for_staff()
            zh = f"{row['name']}：{refusal.text('zh')}"
            en = f"{row['name']}: {refusal.text('en')}"
            return done(url, zh, en, is_refusal=True)
        return done(url, zh, en)

    @routes.post("/arrivals/accept")
    @allow("volunteer")
    def accept_arrival(shift_id: str) -> Response:
        def act(row: SignUp, is_pending: bool) -> tuple[str, str]:
            if arrival_state(row) is None:
                raise NotLive()
            accepted = accept(Accept(row["_id"], current(), is_pending), context=context)
            name = row["name"]
            since = clock(required(accepted["arrival"])["at"])
            return f"已同意{name}参加，从{since}算起。", f"{name} is accepted, from {since}."

        return decide(shift_id, act)

    @routes.post("/arrivals/not-here")
    @allow("volunteer")
    def turn_away_arrival(shift_id: str) -> Response:
        def act(row: SignUp, _: bool) -> tuple[str, str]:
            record_not_here(row["_id"], current(), context=context)
            name = row["name"]
            zh = f"已记为{name}不在现场，不计时长。如果点错了，请点“改为同意”。"
            return zh, f"{name} is marked as not here and gets no hours. You can still accept her."

        return decide(shift_id, act)

    @routes.post("/joining")
    @allow("volunteer")
    def switch_joining(shift_id: str) -> Response:
        activity = get_managed_activity_by_shift(shift_id, current(), context.store)
        is_allowed = Form().ticked("allowed")
        set_joining(activity["_id"], current(), is_allowed=is_allowed, context=context)
        url = f"/onsite/{shift_id}"
        if is_allowed:
            zh = "已允许现场加入，没有报名的人也可以扫码参加。"
            return done(url, zh, "Joining at the door is on: people need not sign up first.")
        return done(
            url,
            "本活动已关闭现场加入，没有报名的人需要由您添加。",
            "Joining at the door is off for this activity. Add anyone who has not signed up.",
            undo=Undo(f"{url}/joining", {"allowed": "on"}),
        )

    return routes
