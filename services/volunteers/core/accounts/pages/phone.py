"""The page on which a volunteer verifies her phone number with a code."""

from functools import partial

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations import phone_proofs
from services.volunteers.core.accounts.pages.consent import is_uninterruptible
from services.volunteers.core.accounts.schemas import PhoneCodeInput
from services.volunteers.core.records.domain.types import Volunteer
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.caller import client_network

HERE = "/me/phone"


def _url(next_url: str, *, is_sent: bool) -> str:
    return f"{HERE}?{'sent=1&' if is_sent else ''}next={quote_local_url(next_url)}"


def with_phone_proof(
    next_url: str, person: Volunteer, context: Context, *, sends_code: bool = True
) -> str:
    """Return ``next_url``, by way of this page if the person's phone can still be verified.

    In that case the SMS code is also sent now, unless ``sends_code`` is false.
    """
    if is_uninterruptible(next_url) or not phone_proofs.should_prove_phone(person, context):
        return next_url
    if not sends_code:
        return _url(next_url, is_sent=False)
    try:
        phone_proofs.send_phone_code(person, client_network(), context)
    except Refusal:  # her details are saved; the page gives the cause when she asks again
        return _url(next_url, is_sent=False)
    return _url(next_url, is_sent=True)


def pages(context: Context) -> Pages:
    routes = Pages("phone_proof", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def verify_phone() -> Response:
        """Send a code to the caller's number, and check it."""
        actor = current()
        next_url = safe_local_url(request.args.get("next", "/me"))
        actor.require_password_sign_in()
        person = context.store.people.get(actor.volunteer_id)
        if not phone_proofs.should_prove_phone(person, context):
            return make_response(redirect(next_url, 303))
        send = Form(name="send")
        form = Form(name="code")
        ask = partial(phone_proofs.request_phone_code, address=client_network(), actor=actor)

        def prove() -> None:
            code = form.load(PhoneCodeInput())["code"]
            phone_proofs.prove_phone(code, actor=actor, context=context)

        if send.sent and send.attempt(lambda: ask(context=context)):
            return done(
                _url(next_url, is_sent=True),
                "验证码正在发送，请留意短信。",
                "A code is on its way by SMS.",
            )
        if form.sent and form.attempt(prove):
            return done(next_url, "手机号已验证。", "Your phone number is verified.")
        return show(
            "accounts/phone.html",
            title=t("验证手机号", "Verify your phone"),
            status=max(send.status, form.status),
            send=send,
            form=form,
            phone=person["phone"],
            is_sent="sent" in request.args or form.sent,
            next_url=next_url,
        )

    return routes
