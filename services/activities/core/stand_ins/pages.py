"""The buttons with which a volunteer offers a place, and the page on which a stand-in takes it."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.core.programme.views import get_visible_activity
from services.activities.core.sign_ups.domain import agreements, questions, stand_ins
from services.activities.core.sign_ups.operations.form import is_minor
from services.activities.core.sign_ups.pages.form import load_responses
from services.activities.core.sign_ups.pages.labels import CONFIRMATIONS
from services.activities.core.sign_ups.views import SignUpDetails
from services.activities.core.stand_ins import operations
from services.activities.core.stand_ins.schemas import StandInInput
from services.activities.core.stand_ins.web import to_request
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current, current_or_none


@dataclass(frozen=True, slots=True)
class OwnOffer:
    """The stand-in section of a volunteer's sign-up. ``link`` is "" until the place is offered."""

    link: str = ""
    reserved_until: datetime | None = None  # for the waitlist
    public_from: datetime | None = None  # if the activity's page is yet to show it


def describe_own_offer(
    row: SignUpDetails, context: Context, *, has_family: bool
) -> OwnOffer | None:
    """Return None if the volunteer cannot look for a stand-in."""
    now = context.clock()
    if has_family or not stand_ins.can_be_offered(row, now):
        return None
    if not stand_ins.is_offered(row):
        return OwnOffer()
    if not stand_ins.is_open(row, now, context.store.generations.get(row["volunteer_id"])):
        return OwnOffer()
    open_at = row["stand_in_offer"]["open_at"]
    deadline = row["start"] - timedelta(minutes=row["activity"]["withdrawal_minutes"])
    return OwnOffer(
        operations.build_link(row, context),
        reserved_until=open_at if now < open_at else None,
        public_from=deadline if now < deadline < row["start"] else None,
    )


def pages(context: Context) -> Pages:
    routes = Pages("stand_in_pages", __name__)

    def render_offer(activity_id: str, offer_id: str, form: Form) -> Response:
        caller = current_or_none()
        activity = get_visible_activity(activity_id, caller, context)
        volunteer_id = caller.volunteer_id if caller else None
        offers = operations.list_offers(activity, volunteer_id, context, link_id=offer_id)
        return show(
            "stand_ins/stand_in.html",
            title=t("找人替班：", "Stand-in wanted: ") + activity["title"],
            status=form.status,
            back=(f"/activities/{activity_id}", t("活动详情", "Activity details")),
            form=form,
            activity=activity,
            location=activity["location"],
            offer=offers[0] if offers else None,
            sign_in_url=f"/sign-in?next={request.path}",
            now=context.clock(),
            sign_up_form=questions.get_form(activity),
            agreement=agreements.get_agreement(activity),
            is_minor=caller is not None and is_minor(caller.volunteer_id, context),
        )

    @routes.get("/activities/<string:activity_id>/stand-in/<string:offer_id>")
    @allow("public")
    def show_offer(activity_id: str, offer_id: str) -> Response:
        return render_offer(activity_id, offer_id, Form())

    @routes.post("/activities/<string:activity_id>/stand-in/<string:offer_id>")
    @allow("volunteer", provisional=True)
    def take_place(activity_id: str, offer_id: str) -> Any:
        form = Form()

        def submit() -> Any:
            body = load_responses(form, StandInInput())
            message = to_request(body, form.submitted.get("shift_id", ""))
            row = operations.take_place(offer_id, message, context=context)
            notice = CONFIRMATIONS[row["status"]]
            return done(f"/my/shifts/{row['_id']}", notice.zh, notice.en)

        return form.result if form.attempt(submit) else render_offer(activity_id, offer_id, form)

    @routes.post("/my/shifts/<string:sign_up_id>/offer")
    @allow("volunteer", provisional=True)
    def offer_place(sign_up_id: str) -> Any:
        operations.offer_place(sign_up_id, current(), context=context)
        return done(
            f"/my/shifts/{sign_up_id}",
            "已开始找人替班，请把链接发给朋友。",
            "Your place is on offer. Send the link to a friend.",
        )

    @routes.post("/my/shifts/<string:sign_up_id>/keep")
    @allow("volunteer", provisional=True)
    def withdraw_offer(sign_up_id: str) -> Any:
        operations.withdraw_offer(sign_up_id, current().volunteer_id, context=context)
        return done(
            f"/my/shifts/{sign_up_id}",
            "已停止找人替班，名额仍是您的。",
            "You keep your place and are no longer looking for a stand-in.",
        )

    return routes
