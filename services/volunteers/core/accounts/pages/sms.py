"""The page on which a volunteer enters the SMS code that signs her in."""

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import RESEND_SECONDS
from services.volunteers.core.accounts.operations.limited_sessions import Client, ProfileChoice
from services.volunteers.core.accounts.operations.sms_sign_in import (
    request_sms_code,
    sign_in_with_sms,
)
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages.arrival import registration_url
from services.volunteers.core.accounts.pages.choose import go_on
from services.volunteers.core.accounts.schemas import SmsCodeInput, SmsCodeRequestInput
from services.volunteers.core.records.domain.formats import is_volunteer_number
from shared.pages import Form, Pages, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.parsing.phones import PhoneUnreadable, parse_phone, readable_phone
from shared.web import allow
from shared.web.caller import client_network, device


def send_code(form: Form, context: Context) -> bool:
    """Request a code for the form's phone, and return whether that was accepted."""

    def send() -> None:
        phone = form.load(SmsCodeRequestInput())["phone"]
        request_sms_code(phone, address=client_network(), context=context)

    return form.attempt(send)


def _start_url(next_url: str) -> str:
    return f"/sign-in?wechat=no&by=sms&next={quote_local_url(next_url)}"


def format_login(typed: str, context: Context) -> str:
    """Return a typed phone number as it was understood, and anything else unchanged."""
    if is_volunteer_number(compact := "".join(typed.split())):
        return compact
    try:
        return readable_phone(parse_phone(typed, context.settings.phone_region))
    except PhoneUnreadable:
        return typed


def show_code_form(form: Form, next_url: str, context: Context) -> Response:
    return show(
        "accounts/sms_code.html",
        title=t("输入验证码", "Enter your code"),
        status=form.status,
        back=(
            _start_url(next_url),
            t("换个手机号，或用密码登录", "Use another number or a password"),
        ),
        form=form,
        login=format_login(form.value("phone"), context),
        next=quote_local_url(next_url),
        register_url=registration_url(next_url),
        wait=RESEND_SECONDS if form.status == 200 else 0,
    )


def add_code_route(routes: Pages, context: Context) -> None:
    @routes.route("/sign-in/sms", methods=["GET", "POST"])
    @allow("public", secret=True)
    def enter_code() -> Response:
        """Sign in with the code, or send another."""
        form = Form()
        next_url = safe_local_url(request.args.get("next"))

        def sign_in() -> SessionTokens | ProfileChoice:
            fields = form.load(SmsCodeInput())
            client = Client(client_network(), device())
            return sign_in_with_sms(
                fields["phone"], fields["code"], next_url, client, context=context
            )

        if not form.sent:
            return make_response(redirect(_start_url(next_url), 303))
        if "resend" in request.form:
            send_code(form, context)
        elif form.attempt(sign_in):
            return go_on(form.result, next_url, context)
        return show_code_form(form, next_url, context)
