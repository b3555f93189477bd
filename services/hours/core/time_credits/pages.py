"""Time credit pages under /hours/currency: wallet, statement, donations and transfers.

Gifts cannot be undone, so each has a confirmation page that names the recipient.
"""

from collections.abc import Callable
from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.core.access.domain import RateLimit
from services.hours.core.access.operations import count_attempt
from services.hours.core.page_components.pages.display import PAGE_SIZE, cursor, next_page_url
from services.hours.core.time_credits.domain.journals import team_wallet, volunteer_wallet
from services.hours.core.time_credits.domain.refusals import TooManyReceivers
from services.hours.core.time_credits.operations.gifts import (
    donate_for_team,
    donate_minutes,
    transfer_minutes,
)
from services.hours.core.time_credits.schemas import DonationBody, Gift, TransferBody
from services.hours.core.time_credits.views import (
    Receiver,
    describe_team_wallet,
    must_reach_team,
    read_wallet,
    receiver_by_number,
    receiver_of_donation,
    wallet_statement,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language

HREF = "/hours/currency"
# 30 look-ups in 600 seconds: enough for normal use, too few to enumerate volunteer numbers.
RECIPIENT_LOOKUP_LIMIT = RateLimit("receiver", 30, 600, TooManyReceivers)
SendGift = Callable[[dict[str, Any]], Any]
FindRecipient = Callable[[dict[str, Any]], Receiver]


def pages(context: Context) -> Pages:
    """Build the wallet, team wallet, donation and transfer pages."""
    routes = Pages("purse", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("volunteer")
    def show_my_wallet() -> Response:
        """Show the caller's balance and transactions."""
        volunteer_id = current().volunteer_id
        statement = _statement(volunteer_wallet(volunteer_id), context)
        today = context.today
        return show(
            "time_credits/wallet.html",
            title=t("时间币", "Time credits"),
            back=("/hours", t("我的时长", "My hours")),
            wallet=read_wallet(volunteer_id, today, store=context.store),
            items=statement["items"],
            next_href=next_page_url(HREF, statement["next_cursor"]),
            first_href=HREF if cursor() else "",
        )

    @routes.route("/teams/<string:team_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def show_team_wallet(team_id: str) -> Response:
        """Show a team's wallet, which its leader can donate to the organisation."""
        by = current()
        form = Form()
        team_record = must_reach_team(team_id, by, store=context.store)
        organisation_name = (
            context.store.replicas.organisation(team_record["organisation_id"]) or {}
        ).get("name", "")

        def give(body: dict[str, Any]) -> None:
            donate_for_team(team_id, **body, by=by, context=context)

        def find_recipient(_: dict[str, Any]) -> Receiver:
            return Receiver(organisation_name)

        if response := _confirm_or_send(
            form, Gift(), give, find_recipient, f"{HREF}/teams/{team_id}"
        ):
            return response
        lines = _statement(team_wallet(team_id), context)
        wallet = describe_team_wallet(team_record, by, context.today, store=context.store)
        return show(
            "time_credits/team_wallet.html",
            title=wallet["name"],
            status=form.status,
            back=(HREF, t("时间币", "Time credits")),
            form=form,
            wallet=wallet,
            into=organisation_name,
            items=lines["items"],
            next_href=next_page_url(f"{HREF}/teams/{team_id}", lines["next_cursor"]),
        )

    @routes.route("/donate", methods=["GET", "POST"])
    @allow("volunteer")
    def donate() -> Response:
        """Donate to the caller's organisation or one of their teams."""
        return _donate(context)

    @routes.route("/transfer", methods=["GET", "POST"])
    @allow("volunteer")
    def transfer() -> Response:
        """Transfer time credits to another volunteer by volunteer number."""
        return _transfer(context)

    return routes


def _confirm_or_send(
    form: Form, schema: Gift, give: SendGift, find_recipient: FindRecipient, back: str
) -> Response | None:
    """Show the confirmation page for a submitted gift, or send the gift once confirmed.

    Returns None if the form should be displayed instead.

    Both steps post to the same URL; the confirmation adds the field "sure". ``give`` and
    ``find_recipient`` receive the values that ``schema`` loads. ``form.attempt`` stores a return
    value in ``form.result``, or puts a refusal on the form and returns False.
    """
    if not form.sent:
        return None
    confirmed = "sure" in request.form

    def process() -> tuple[Receiver, int]:
        body = form.load(schema)
        receiver = find_recipient(body)
        if confirmed:
            give(body)
        return receiver, body["minutes"]

    if not form.attempt(process):
        return None
    if confirmed:
        return done(back, "时间币已送出，谢谢您。", "Time credits sent. Thank you.")
    hidden_fields = {name: request.form.get(name, "") for name in schema.fields}
    return show(
        "time_credits/confirm_gift.html",
        title=t("请确认", "Please confirm"),
        receiver=form.result[0],
        gift=form.result[1],
        hidden_fields=hidden_fields,
        back=(back, t("取消", "Cancel")),
    )


def _render_form(kind: str, title: str, form: Form, context: Context) -> Response:
    volunteer_id = current().volunteer_id
    wallet = read_wallet(volunteer_id, context.today, store=context.store)
    person = context.store.replicas.person(volunteer_id) or {}
    organisation = context.store.replicas.organisation(person.get("organisation_id", "")) or {}
    return show(
        f"time_credits/{kind}.html",
        title=title,
        status=form.status,
        back=(HREF, t("时间币", "Time credits")),
        form=form,
        wallet=wallet,
        teams=[(team["team_id"], team["name"]) for team in wallet["teams"]],
        home=organisation.get("name", ""),
    )


def _statement(wallet: str, context: Context) -> dict[str, Any]:
    return wallet_statement(wallet, cursor(), PAGE_SIZE, context=context, language=language())


def _donate(context: Context) -> Response:
    by = current()
    form = Form()

    def give(body: dict[str, Any]) -> None:
        donate_minutes(**body, by=by, context=context)

    def find_recipient(body: dict[str, Any]) -> Receiver:
        return receiver_of_donation(body["team_id"], by, context.today, store=context.store)

    response = _confirm_or_send(form, DonationBody(), give, find_recipient, HREF)
    return response or _render_form("donate", t("捐赠时间币", "Donate time credits"), form, context)


def _transfer(context: Context) -> Response:
    by = current()
    form = Form()

    def give(body: dict[str, Any]) -> None:
        transfer_minutes(**body, by=by, context=context)

    def find_recipient(body: dict[str, Any]) -> Receiver:
        count_attempt(
            RECIPIENT_LOOKUP_LIMIT, by.volunteer_id, store=context.store, at=context.clock()
        )
        return receiver_by_number(body["number"], by, store=context.store)

    response = _confirm_or_send(form, TransferBody(), give, find_recipient, HREF)
    title = t("转给另一位志愿者", "Transfer to another volunteer")
    return response or _render_form("transfer", title, form, context)
