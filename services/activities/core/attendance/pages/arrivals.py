"""The organiser's buttons for people who joined at the door.

The day's page and the ending's page show them through attendance/arrivals.html. Each button returns
to the day's page, or to the address in ``?then=``.
"""

from collections.abc import Callable

from flask import Response

from services.activities.context import Context
from services.activities.core.attendance.operations.accept_all import (
    AcceptedArrivals,
    accept_arrivals,
)
from services.activities.core.attendance.operations.arrivals import record_not_here, set_joining
from services.activities.core.attendance.operations.listed_places import answer_listed_match
from services.activities.core.attendance.schemas import AcceptArrivalsInput, ListedMatchInput
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.arrivals import decision_state
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import NotLive
from services.activities.core.sign_ups.operations.decisions import Accept, accept
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from shared.pages import Form, Pages, Undo, done
from shared.pages.words import clock
from shared.refusal import Conflict, Forbidden, Invalid
from shared.web import allow, current
from shared.web.schemas import Id, Input, YesNo

_MAX_NAMED = 5  # a notice travels in a cookie, so it must be short


class ArrivalDecisionInput(Input):
    """A sign-up that was made at the door. ``pending`` means that the page showed it as waiting."""

    sign_up_id = Id(required=True)
    pending = YesNo(load_default=False)


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("door_arrivals", __name__, url_prefix="/onsite/<string:shift_id>")

    @routes.post("/arrivals/accept")
    @allow("volunteer")
    def accept_arrival(shift_id: str) -> Response:
        def act(row: SignUp, is_pending: bool) -> tuple[str, str]:
            if decision_state(row) is None:
                raise NotLive()
            accepted = accept(Accept(row["_id"], current(), is_pending), context=context)
            name = row["name"]
            since = clock(required(accepted["arrival"])["at"])
            return f"已同意{name}参加，从{since}算起。", f"{name} is accepted, from {since}."

        return _decide(shift_id, act, context)

    @routes.post("/arrivals/accept-all")
    @allow("volunteer")
    def accept_all_arrivals(shift_id: str) -> Response:
        get_managed_activity_by_shift(shift_id, current(), context.store)
        body = AcceptArrivalsInput().load({"sign_up_ids": Form().value("sign_up_ids").split()})
        result = accept_arrivals(shift_id, body["sign_up_ids"], current(), context=context)
        zh, en = _describe_accepted(result)
        return done(f"/onsite/{shift_id}", zh, en, is_refusal=bool(result.refused))

    @routes.post("/arrivals/listed-match")
    @allow("volunteer")
    def answer_match(shift_id: str) -> Response:
        return _answer_or_undo(shift_id, context)

    @routes.post("/arrivals/not-here")
    @allow("volunteer")
    def turn_away_arrival(shift_id: str) -> Response:
        def act(row: SignUp, _: bool) -> tuple[str, str]:
            record_not_here(row["_id"], current(), context=context)
            name = row["name"]
            zh = f"已记为{name}不在现场，不计时长。如果点错了，请在现场页名单下方点“改为同意”。"
            en = f"{name} is marked as not here and gets no hours."
            return zh, f"{en} You can still accept her, below the day's list."

        return _decide(shift_id, act, context)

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


def _decide(
    shift_id: str,
    act: Callable[[SignUp, bool], tuple[str, str]],
    context: Context,
    undo: Undo | None = None,
) -> Response:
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
    return done(url, zh, en, undo=undo)


def _answer_or_undo(shift_id: str, context: Context) -> Response:
    form = Form()
    if form.ticked("undo"):
        return _decide(shift_id, lambda row, _: _undo_match(row, context), context)
    fields = {"sign_up_id": form.value("sign_up_id"), "undo": "on"}
    undo = Undo(f"/onsite/{shift_id}/arrivals/listed-match", fields)
    return _decide(shift_id, lambda row, _: _answer_match(row, context), context, undo)


def _undo_match(row: SignUp, context: Context) -> tuple[str, str]:
    answer_listed_match(row["_id"], current(), is_same=None, context=context)
    name = row["name"]
    zh = f"已撤销。{name}仍算已签到，请重新确认是不是同一人。"
    return zh, f"Undone. {name} is still checked in. Say again whether she is the same person."


def _answer_match(row: SignUp, context: Context) -> tuple[str, str]:
    """Apply the answer to "same person?", and return the notice."""
    is_same = Form().load(ListedMatchInput())["same"]
    answer_listed_match(row["_id"], current(), is_same=is_same, context=context)
    name = row["name"]
    if not is_same:
        zh = f"{name}已签到，名单上的另一位{name}仍保留名额。"
        return zh, f"{name} is checked in. The other {name} on the list keeps her place."
    zh = f"{name}已签到，使用名单上的名额。"
    en = f"{name} is checked in, in her place on the list."
    if context.store.people.find_paired([row["volunteer_id"]]):
        zh += "要合并她的两份档案，请在现场页点她姓名旁的“核对”。"
        en += " To merge her two profiles, tap Check beside her name on the day's page."
    else:
        zh += "她的两份档案可由妇联干部合并。"
        en += " A coordinator can merge her two profiles."
    return zh, en


def _describe_accepted(result: AcceptedArrivals) -> tuple[str, str]:
    """Return the notice after "Accept all", in Chinese and English."""
    zh = f"已同意{result.accepted}人参加，从各自到场时算起。" if result.accepted else ""
    en = f"Accepted, each from her arrival: {result.accepted}." if result.accepted else ""
    if len(result.refused) == 1:
        name, refusal = result.refused[0]
        zh += f"未能同意{name}：{refusal.text('zh')}"
        en += f" {name or 'One person'} was not accepted: {refusal.text('en')}"
    elif result.refused:
        count = len(result.refused)
        names = [name for name, _ in result.refused[:_MAX_NAMED] if name]
        more = "…" if count > _MAX_NAMED else ""
        zh += f"{count}人未能同意：{'、'.join(names)}{more}。请逐个点“同意”查看原因。"
        en += f" {count} were not accepted: {', '.join(names)}{more}."
        en += " Tap Accept on each to see why."
    return zh, en.strip()
