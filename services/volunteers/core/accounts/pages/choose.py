"""The last step of signing in by SMS code or WeChat: choosing among profiles that share a phone."""

from datetime import timedelta

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.limited_sessions import (
    Client,
    ProfileChoice,
    Proof,
    choose_profile,
    get_offer,
    sign_in_limited,
)
from services.volunteers.core.accounts.operations.sessions import SessionOver
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages.consent import with_consent_prompt
from services.volunteers.core.accounts.pages.cookies import put_pending, start_session
from services.volunteers.core.accounts.schemas import IdEndingInput
from shared.pages import Form, Pages, cookies, done, show, t
from shared.web import allow
from shared.web.caller import client_network, device

HERE = "/sign-in/choose"
_JUST_NOW = timedelta(minutes=1)
# ``wechat=no`` stops the sign-in page from trying WeChat automatically.
_START = "/sign-in?wechat=no"


def continue_with(proof: Proof, next_url: str, context: Context) -> Response | None:
    """Sign in and go to ``next_url``, by way of a choice. None if the proof opens no profile."""
    result = sign_in_limited(proof, next_url, Client(client_network(), device()), context=context)
    return go_on(result, next_url, context) if result else None


def go_on(result: SessionTokens | ProfileChoice, next_url: str, context: Context) -> Response:
    """Redirect to the choice, or set the session's cookies and redirect to ``next_url``."""
    if isinstance(result, ProfileChoice):
        return put_pending(make_response(redirect(HERE, 303)), result.secret)
    return _enter(result, next_url, context)


def _enter(tokens: SessionTokens, next_url: str, context: Context) -> Response:
    """Set the session's cookies and redirect. Say so if this sign-in has paused the password."""
    next_url = with_consent_prompt(next_url, tokens.volunteer_id, context)
    person = context.store.people.get(tokens.volunteer_id)
    proved_at = person.get("phone_proved_at")
    if person.get("set_aside") and proved_at and context.clock() - proved_at < _JUST_NOW:
        response = done(
            next_url,
            "手机号已验证。为防止冒用，原来的密码已暂停；如是您设置的，可在“我的资料”中恢复。",
            (
                "Your phone is verified. For safety, the earlier password is paused. If it is "
                "yours, restore it under My profile."
            ),
        )
    else:
        response = make_response(redirect(next_url, 303))
    return start_session(response, tokens, context.settings)


def pages(context: Context) -> Pages:
    routes = Pages("choose_profile", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("public", secret=True)
    def choose() -> Response:
        """List the profiles on offer and open the chosen one."""
        secret = cookies.get(cookies.PENDING) or ""
        form = Form()
        client = Client(client_network(), device())

        def open_profile() -> tuple[SessionTokens, str]:
            if chosen := request.form.get("profile"):
                return choose_profile(secret, client, volunteer_id=chosen, context=context)
            return choose_profile(secret, client, **form.load(IdEndingInput()), context=context)

        try:
            if form.sent and form.attempt(open_profile):
                tokens, next_url = form.result
                return _enter(tokens, next_url, context)
            offer = get_offer(secret, context=context)
        except SessionOver:
            if form.sent:
                return done(_START, SessionOver.zh, SessionOver.en, is_refusal=True)
            return make_response(redirect(_START, 303))
        title = (
            t("您是哪一位？", "Who are you?")
            if offer.people
            else t("确认是您本人", "Confirm that it is you")
        )
        return show(
            "accounts/choose.html",
            title=title,
            status=form.status,
            back=(_START, t("登录", "Sign in")),
            form=form,
            offer=offer,
        )

    return routes
