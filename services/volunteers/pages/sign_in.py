"""Sign-in pages: with a password, or with a sign-in code from a coordinator."""

from typing import Any

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.http.inputs import CodeInput, Secret, SignInInput
from services.volunteers.operations.accounts.recover_password import available_channels
from services.volunteers.operations.accounts.set_password import use_sign_in_code
from services.volunteers.operations.accounts.set_second_factor import OneTimeCodeNeeded
from services.volunteers.operations.accounts.sign_in import (
    SessionTokens,
    SignInFailed,
    SignInRequest,
    build_identity,
    sign_in,
)
from services.volunteers.pages import consent, cookies
from shared.auth import Identity
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.refusal import Invalid
from shared.web import allow, current_or_none
from shared.web.caller import client_network, device


class NotThisPair(Invalid):
    """Raised in place of SignInFailed, to show a form error instead of redirecting to sign-in."""

    zh = SignInFailed.zh
    en = SignInFailed.en


class PasswordsDiffer(Invalid):
    """Raised when a new password and its confirmation differ."""

    zh = "两次输入的密码不一致，请重新输入。"
    en = "The passwords do not match. Enter them again."


class CodePage(CodeInput):
    """The sign-in code form, with password confirmation."""

    password_again = Secret(required=True)


def pages(context: Context) -> Pages:
    """Build the blueprint for /sign-in and /sign-in/code."""
    routes = Pages("sign_in", __name__)

    @routes.route("/sign-in", methods=["GET", "POST"])
    @allow("public", secret=True)
    def password_sign_in() -> Response:
        """Sign in and redirect to ``next``, which must be a local path."""
        next_url = safe_local_url(request.args.get("next"))
        if request.method == "GET" and (identity := current_or_none()):
            return make_response(redirect(_landing_page(next_url, identity), 303))
        form = Form()
        if form.sent and form.attempt(lambda: _authenticate(form.load(SignInInput()), context)):
            return redirect_after_sign_in(next_url, form.result, context)
        return _render_page(
            "volunteers/sign_in.html",
            t("登录", "Sign in"),
            form,
            next_url,
            codes=bool(available_channels(context)),
        )

    @routes.route("/sign-in/code", methods=["GET", "POST"])
    @allow("public", secret=True)
    def code_sign_in() -> Response:
        """Set a password with a sign-in code, then sign in."""
        next_url = safe_local_url(request.args.get("next"))
        form = Form()
        if form.sent and form.attempt(lambda: _use_code(form, context)):
            if form.result is None:
                return done(
                    "/sign-in",
                    "密码已设置，请登录。",
                    "Your password has been set. You can now sign in.",
                )
            return redirect_after_sign_in(next_url, form.result, context)
        title = t("用登录码设置密码", "Set a password with a code")
        return _render_page("volunteers/sign_in_code.html", title, form, next_url)

    return routes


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
    credentials = SignInRequest(**fields, address=client_network(), device=device())
    try:
        return sign_in(credentials, context=context)
    except SignInFailed:
        raise NotThisPair() from None


def _use_code(form: Form, context: Context) -> SessionTokens | None:
    """Set the password and return session tokens, or None if a one-time code is required."""
    fields = form.load(CodePage())
    check_password_confirmation(fields, "new_password")
    number, code, new = fields["number"], fields["code"], fields["new_password"]
    use_sign_in_code(number, code, new, address=client_network(), context=context)
    try:
        return sign_in_with_password(number, new, context)
    except OneTimeCodeNeeded:
        return None


def redirect_after_sign_in(next_url: str, tokens: SessionTokens, context: Context) -> Response:
    """Set the session cookies and redirect, via the consent page if required."""
    identity = build_identity(context.store.people.get(tokens.volunteer_id))
    next_url = consent.with_consent_prompt(
        _landing_page(next_url, identity), tokens.volunteer_id, context
    )
    return cookies.start_session(make_response(redirect(next_url, 303)), tokens, context.settings)


def _landing_page(requested: str, identity: Identity) -> str:
    """Send staff to /office unless they requested a specific page."""
    return "/office" if requested == "/" and identity.has("organiser") else requested


def _render_page(
    template: str, title: str, form: Form, next_url: str, *, codes: bool = False
) -> Response:
    back = None if next_url == "/" else quote_local_url(next_url)
    return show(
        template,
        title=title,
        form=form,
        status=form.status,
        next=back,
        codes=codes,
    )
