"""Pages under /shop, where volunteers redeem time credits for rewards and cancel reservations."""

from typing import Any

from flask import Response, request

from services.hours.benefits.rewards.operations.reservations import (
    refund_reservation,
    reserve_offer,
)
from services.hours.benefits.rewards.schemas import ReserveBody
from services.hours.benefits.rewards.views import list_available_offers, list_own_reservations
from services.hours.context import Context
from services.hours.core.ledger.views import get_balance
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.core.time_credits.views import read_wallet
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

HREF = "/shop"
_RESERVATIONS_URL = f"{HREF}/reservations"


def pages(context: Context) -> Pages:
    """Build the reward and reservation lists, and the reserve and cancel actions."""
    routes = Pages("shop", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("volunteer")
    def list_rewards() -> Response:
        """List the available rewards and the reservations awaiting collection."""
        return _render_rewards(Form(), context)

    @routes.get("/reservations")
    @allow("volunteer")
    def list_my_reservations() -> Response:
        """List the caller's reservations, newest first."""
        return _render_reservations(Form(), context)

    @routes.post("/<string:offer_id>/reserve")
    @allow("volunteer")
    def reserve(offer_id: str) -> Response:
        """Reserve a reward at the displayed price."""
        by = current()
        form = Form()

        def act() -> Any:
            body = form.load(ReserveBody())
            return reserve_offer(offer_id, **body, by=by, context=context)

        if form.attempt(act):
            return done(
                f"{_RESERVATIONS_URL}#r-{form.result['_id']}",
                "兑换成功。领取时请出示兑换码。",
                "Reward reserved. Show the code when you collect it.",
            )
        return _render_rewards(form, context)

    @routes.post("/reservations/<string:reservation_id>/give-back")
    @allow("volunteer")
    def cancel_reservation(reservation_id: str) -> Response:
        """Cancel the caller's uncollected reservation for a full refund."""
        by = current()
        form = Form()
        if form.attempt(lambda: refund_reservation(reservation_id, by=by, context=context)):
            return done(
                _RESERVATIONS_URL,
                "已退回，时间币已回到您的账户。",
                "Reservation cancelled. Your time credits have been refunded.",
            )
        return _render_reservations(form, context)

    return routes


def _render_rewards(form: Form, context: Context) -> Response:
    by = current()
    today = context.today
    page = list_available_offers(by, cursor(), PAGE_SIZE, context=context)
    wallet = read_wallet(by.volunteer_id, today, store=context.store)
    total_minutes = get_balance(by.volunteer_id, today, store=context.store)["minutes"]
    return show(
        "rewards/shop.html",
        title=t("爱心兑换", "Rewards"),
        status=form.status,
        back=("/hours", t("我的时长", "My hours")),
        form=form,
        offers=page["items"],
        next_href=next_page_url(HREF, page["next_cursor"]),
        first_href=HREF if request.args.get("cursor") else "",
        wallet=wallet,
        missing=max(0, wallet["redeem_from"] - total_minutes),
        waiting=context.store.reservations.list_uncollected(by.volunteer_id),
    )


def _render_reservations(form: Form, context: Context) -> Response:
    page = list_own_reservations(current(), cursor(), PAGE_SIZE, context=context)
    return show(
        "rewards/my_reservations.html",
        title=t("我的兑换", "My reservations"),
        status=form.status,
        back=(HREF, t("爱心兑换", "Rewards")),
        form=form,
        items=page["items"],
        next_href=next_page_url(_RESERVATIONS_URL, page["next_cursor"]),
    )
