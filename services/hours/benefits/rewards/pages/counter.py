"""Office pages to hand out rewards by collection code and to refund reservations."""

from typing import Any

from flask import Response, request
from marshmallow import fields, validate

from services.hours.benefits.rewards.operations.reservations import (
    hand_over,
    refund_reservation,
    with_conditions,
)
from services.hours.benefits.rewards.schemas import GiveBackBody, HandOverBody
from services.hours.benefits.rewards.views import (
    find_reservations_by_code,
    list_organisation_reservations,
    read_reservation,
)
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.core.page_components.pages.statuses import (
    ALL_LABEL,
    BADGES,
    status_options,
)
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.parsing.text import clean_code
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id

HREF = "/office/shop"
_WAITING_ROWS = 10
_STATES = ("reserved", "handed_over", "given_back")


class ListArgs(CursorArgs):
    """Filters for the reservation list."""

    organisation_id = Id(load_default=None)
    state = fields.String(load_default=None, validate=validate.OneOf(_STATES))


def pages(context: OfficeContext) -> Pages:
    """Build the collection and reservation pages."""
    routes = Pages("shop_desk", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def search_by_code() -> Response:
        """Find uncollected reservations by their collection code."""
        return _show_counter(request.args.get("code", ""), Form(), context)

    @routes.post("/reservations/<string:key>/hand-over")
    @allow("organiser")
    def confirm_collection(key: str) -> Response:
        """Record that the volunteer has collected the reward."""
        form = Form()

        def act() -> Any:
            code = form.load(HandOverBody())["code"]
            return hand_over(key, code, by=current(), context=context)

        if form.attempt(act):
            title = form.result["title"]
            return done(HREF, f"已领取：{title}。", f"Collected: {title}.")
        return _show_counter(form.value("code"), form, context)

    @routes.get("/reservations")
    @allow("organiser")
    def list_reservations() -> Response:
        by = current()
        args = load_query(ListArgs())
        units, organisation_id = context.select_organisation(
            by, "organiser", args["organisation_id"]
        )
        page = (args["cursor"], args["limit"])
        reservations = list_organisation_reservations(
            organisation_id, args["state"], by, *page, store=context.store
        )
        return show(
            "rewards/reservations.html",
            title=t("兑换记录", "Reservations"),
            units=units,
            form=Form({**args, "organisation_id": organisation_id}),
            badges=BADGES,
            states=[("", ALL_LABEL), *status_options(_STATES)],
            **reservations,
        )

    @routes.route("/reservations/<string:key>", methods=["GET", "POST"])
    @allow("organiser")
    def review_reservation(key: str) -> Response:
        """Show a reservation, and cancel and refund it on request."""
        row = read_reservation(key, by=current(), store=context.store)
        form = Form()
        if form.sent and form.attempt(lambda: _cancel_reservation(form, key, context)):
            message = (
                "兑换已取消：物品退回库存，时间币已退还志愿者。",
                "Time credits refunded and stock restored.",
            )
            return done(f"{HREF}/reservations/{key}", *message)
        return show(
            "rewards/reservation.html",
            title=t("兑换详情", "Reservation details"),
            row=with_conditions([row], context)[0],
            form=form,
            status=form.status,
            badge=BADGES[row["status"]],
            can_refund=row["status"] != "given_back" and current().has("coordinator"),
            back=(f"{HREF}/reservations", t("兑换记录", "Reservations")),
        )

    return routes


def _show_counter(typed_code: str, form: Form, context: OfficeContext) -> Response:
    """Show the uncollected reservations with a code, and the errors of a hand-over ``form``."""
    code = clean_code(typed_code)[:10]
    reservations = (
        find_reservations_by_code(code, by=current(), store=context.store) if code else []
    )
    by = current()
    units, key = context.select_organisation(by, "organiser", None)
    waiting = None
    if key and not code:
        waiting = list_organisation_reservations(
            key, "reserved", by, None, _WAITING_ROWS, store=context.store
        )
    return show(
        "rewards/counter.html",
        title=t("凭码领取", "Collect a reward"),
        code=code,
        waiting=waiting,
        organisation=dict(units).get(key, "").strip(),
        can_refund=current().has("coordinator"),
        reservations=with_conditions(reservations, context),
        status=form.status,
        form=form,
    )


def _cancel_reservation(form: Form, key: str, context: OfficeContext) -> Any:
    reason = form.load(GiveBackBody())["reason"]
    return refund_reservation(key, reason, by=current(), context=context)
