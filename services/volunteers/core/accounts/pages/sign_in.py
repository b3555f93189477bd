"""Pages for signing in with a password, an SMS code or a coordinator's sign-in code.

A ``next_url`` of "/" means that no page was requested.
"""

from typing import Any

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations import sessions
from services.volunteers.core.accounts.operations.codes import available_channels
from services.volunteers.core.accounts.operations.password_sign_in import SignInFailed, sign_in
from services.volunteers.core.accounts.operations.passwords import use_sign_in_code
from services.volunteers.core.accounts.operations.second_factors import OneTimeCodeNeeded
from services.volunteers.core.accounts.operations.staff_sessions import is_under_baseline
from services.volunteers.core.accounts.operations.tokens import SessionTokens, build_identity
from services.volunteers.core.accounts.pages import arrival, consent, cookies, sms, wechat_offers
from services.volunteers.core.accounts.schemas import (
    CodeInput,
    Secret,
    SignInInput,
)
from services.volunteers.core.accounts.web import build_sign_in_request
from services.volunteers.core.people.views import has_closed_powers
from services.volunteers.core.records.domain.types import Volunteer
from shared.pages import Form, Pages, show, t
from shared.pages.notices import NextStep, leave_notice
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.web import allow, current_or_none
from shared.web.caller import client_network

NEW_CALENDAR_LINK = NextStep(
    "/my/shifts/calendar", "查看新的日历链接", "Get your new calendar link"
)


class NotThisPair(Invalid):
    """Raised in place of SignInFailed, to show a form error instead of redirecting to sign-in."""

    zh = SignInFailed.zh
    en = SignInFailed.en


class PasswordsDiffer(Invalid):
    zh = "两次输入的密码不一致，请重新输入。"
    en = "The passwords do not match. Enter them again."


class CodePage(CodeInput):
    """The sign-in code form, with password confirmation."""

    password_again = Secret(required=True)


def sign_in_pages(context: Context) -> Pages:
    """Build the blueprint for /sign-in, /sign-in/sms and /sign-in/code."""
    routes = Pages("sign_in", __name__)
    sms.add_code_route(routes, context)

    @routes.route("/sign-in", methods=["GET", "POST"])
    @allow("public", secret=True)
    def password_sign_in() -> Response:
        """Sign in and redirect to ``next``, which must be a local path."""
        next_url = safe_local_url(request.args.get("next"))
        if request.method == "GET" and (onward_url := _find_url_without_form(next_url, context)):
            return make_response(redirect(onward_url, 303))
        form = Form()
        channels = available_channels(context)
        offers_sms = "sms" in channels and (
            not current_or_none() or request.args.get("by") == "sms"
        )
        wants_code = offers_sms and _wants_code()
        if form.sent and wants_code:
            if sms.send_code(form, context):
                return sms.show_code_form(form, next_url, context)
        elif form.sent and form.attempt(lambda: _authenticate(form.load(SignInInput()), context)):
            return redirect_after_sign_in(next_url, form.result, context)
        # The first request for a one-time code is shown as a prompt, not as an error.
        had_code_field = "one_time_code" in request.form
        prompts = [] if had_code_field else form.errors.pop("one_time_code", [])
        return _render_page(
            "accounts/sign_in.html",
            t("登录", "Sign in"),
            form,
            next_url,
            reason=arrival.sign_in_reason(next_url),
            destination=arrival.find_destination(next_url),
            register_url=arrival.registration_url(next_url),
            code_prompt="".join(prompts),
            asks_code=had_code_field or bool(prompts),
            codes=bool(channels),
            offers_sms=offers_sms,
            shows_password=(form.sent and not wants_code) or request.args.get("by") == "password",
            has_wechat=wechat_offers.can_use_wechat(context),
        )

    @routes.route("/sign-in/code", methods=["GET", "POST"])
    @allow("public", secret=True)
    def code_sign_in() -> Response:
        """Set a password with a sign-in code, then sign in."""
        next_url = safe_local_url(request.args.get("next"))
        form = Form()
        if form.sent and form.attempt(lambda: _use_code(form, context)):
            return redirect_after_new_password(next_url, form.result, context)
        title = t("用登录码设置密码", "Set a password with a code")
        return _render_page("accounts/sign_in_code.html", title, form, next_url)

    return routes


def _wants_code() -> bool:
    """Return whether the SMS button was pressed, or Enter with the password left empty."""
    button = request.form.get("by")
    return button == "sms" if button else not request.form.get("password")


def _find_url_without_form(next_url: str, context: Context) -> str | None:
    """Return a URL to open instead of the sign-in form, or None to show the form.

    A caller with a limited session gets the form, so that she can enter her password.
    """
    if identity := current_or_none():
        return None if identity.limited else _landing_page(next_url, identity)
    if wechat_offers.should_sign_in_silently(context):
        return f"/sign-in/wechat?next={quote_local_url(next_url)}"
    return None


def sign_in_with_password(
    number: str, password: str, context: Context, **options: bool
) -> SessionTokens:
    """Start a session with a known password. Raises the errors of sign_in."""
    return _authenticate({"phone": number, "password": password, **options}, context)


def check_password_confirmation(fields: dict[str, str], name: str) -> None:
    """Check ``password_again`` and remove it from ``fields``. Raises PasswordsDiffer."""
    if fields.pop("password_again") != fields[name]:
        raise PasswordsDiffer(field="password_again")


def _authenticate(fields: dict[str, Any], context: Context) -> SessionTokens:
    """Sign in, and end the account's limited session whose cookies the new one replaces."""
    try:
        tokens = sign_in(build_sign_in_request(fields), context=context)
    except SignInFailed:
        raise NotThisPair() from None
    caller = current_or_none()
    if caller and caller.limited and caller.volunteer_id == tokens.volunteer_id:
        sessions.end_session(caller.session_id, actor=caller, context=context)
    return tokens


def _use_code(form: Form, context: Context) -> SessionTokens | None:
    """Set the password and return session tokens, or None if a one-time code is required."""
    fields = form.load(CodePage())
    check_password_confirmation(fields, "new_password")
    number = fields["number"]
    code = fields["code"]
    new = fields["new_password"]
    use_sign_in_code(number, code, new, address=client_network(), context=context)
    return sign_in_with_new_password(number, new, context)


def sign_in_with_new_password(number: str, password: str, context: Context) -> SessionTokens | None:
    """Start a session, or return None if the account also needs a one-time code."""
    try:
        return sign_in_with_password(number, password, context)
    except OneTimeCodeNeeded:
        return None


def redirect_after_new_password(
    next_url: str, tokens: SessionTokens | None, context: Context
) -> Response:
    """Go on signed in or, without tokens, to the sign-in page."""
    zh = "密码已设置，以前的日历链接和签到号都已失效。"
    en = "Your password has been set. Any earlier calendar link or kiosk code no longer works."
    if tokens is None:
        response = make_response(redirect("/sign-in", 303))
        zh += "请登录。"
        en += " You can now sign in."
    else:
        response = redirect_after_sign_in(next_url, tokens, context)
    leave_notice(response, zh, en, None, next_step=NEW_CALENDAR_LINK)
    return response


def redirect_after_sign_in(next_url: str, tokens: SessionTokens, context: Context) -> Response:
    """Set the session cookies and redirect, via the consent page if required."""
    person = context.store.people.get(tokens.volunteer_id)
    next_url = _choose_first_page(next_url, person, context)
    next_url = consent.with_consent_prompt(next_url, tokens.volunteer_id, context)
    return cookies.start_session(make_response(redirect(next_url, 303)), tokens, context.settings)


def _choose_first_page(requested: str, person: Volunteer, context: Context) -> str:
    """Return the requested page or, without one, the page that the person needs first."""
    if has_closed_powers(person, context.store):
        return "/me" if requested == "/" else requested  # /me says how to open them
    url = _landing_page(requested, build_identity(person))
    url = wechat_offers.with_link_offer(url, person["_id"], context)
    if url == "/" and is_under_baseline(person, context) and not person.get("second_factor"):
        return "/me"  # which asks a desk member without a role to set up a second factor
    return url


def _landing_page(requested: str, identity: Identity) -> str:
    """Send staff to /office unless they requested a specific page."""
    return "/office" if requested == "/" and identity.has("organiser") else requested


def _render_page(template: str, title: str, form: Form, next_url: str, **more: object) -> Response:
    onward = None if next_url == "/" else quote_local_url(next_url)
    values: dict[str, Any] = {"next": onward, **more}
    return show(template, title=title, form=form, status=form.status, **values)
