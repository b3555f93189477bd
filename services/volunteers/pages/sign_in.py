"""Signing in: by phone or volunteer number and password, or by a coordinator's code."""

from typing import Any

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.http.inputs import Secret
from services.volunteers.http.session_inputs import CodeInput, SignInInput
from services.volunteers.operations.accounts.recover_password import codes_by
from services.volunteers.operations.accounts.set_password import use_sign_in_code
from services.volunteers.operations.accounts.set_second_factor import OneTimeCodeNeeded
from services.volunteers.operations.accounts.sign_in import (
    Signed,
    SignIn,
    SignInFailed,
    identity_of,
    sign_in,
)
from services.volunteers.pages import consent, cookies
from shared.auth import Identity
from shared.pages import Form, Pages, done, show, t
from shared.pages.addresses import inside, own
from shared.refusal import Invalid
from shared.web import allow, current_or_none
from shared.web.caller import device, household


class NotThisPair(Invalid):
    """Raised for SignInFailed, which a page would else answer with a trip to where we are."""

    zh = SignInFailed.zh
    en = SignInFailed.en


class PasswordsDiffer(Invalid):
    """Raised when a new password was not typed the same way twice."""

    zh = "两次输入的密码不一样，请重新输入。"
    en = "The two passwords are not the same. Type them again."


class CodePage(CodeInput):
    """A code, and the new password typed twice."""

    password_again = Secret(required=True)


def pages(context: Context) -> Pages:
    """/sign-in and /sign-in/code."""
    routes = Pages("sign_in", __name__)

    @routes.route("/sign-in", methods=["GET", "POST"])
    @allow("public", secret=True)
    def enter() -> Response:
        """Phone (or number) and password; on to ``next``, which is a path of ours."""
        there = own(request.args.get("next"))
        if request.method == "GET" and (identity := current_or_none()):
            return make_response(redirect(_landing_page(there, identity), 303))
        form = Form()
        if form.sent and form.attempt(lambda: _begin(form.load(SignInInput()), context)):
            return go_on(there, form.result, context)
        return _shown("sign_in", t("登录", "Sign in"), form, there, codes=bool(codes_by(context)))

    @routes.route("/sign-in/code", methods=["GET", "POST"])
    @allow("public", secret=True)
    def by_code() -> Response:
        """A new password by the code a coordinator gave; signed in at once."""
        there = own(request.args.get("next"))
        form = Form()
        if form.sent and form.attempt(lambda: _use_code(form, context)):
            if form.result is None:
                return done("/sign-in", "密码已设置，请登录。", "It is set. Please sign in.")
            return go_on(there, form.result, context)
        title = t("用登录码设置密码", "Set a password with a code")
        return _shown("sign_in_code", title, form, there)

    return routes


def begin(number: str, password: str, context: Context, **more: bool) -> Signed:
    """A session for who has just set this password. Raises what sign_in raises."""
    return _begin({"phone": number, "password": password, **more}, context)


def check_twice(fields: dict[str, str], name: str) -> None:
    """Take ``password_again`` out of ``fields``. Raises PasswordsDiffer."""
    if fields.pop("password_again") != fields[name]:
        raise PasswordsDiffer(field="password_again")


def _begin(fields: dict[str, Any], context: Context) -> Signed:
    asked = SignIn(**fields, address=household(), device=device())
    try:
        return sign_in(asked, context=context)
    except SignInFailed:
        raise NotThisPair() from None


def _sign_in(form: Form, context: Context) -> Signed:
    return _begin(form.load(SignInInput()), context)


def _use_code(form: Form, context: Context) -> Signed | None:
    """None: the password is set, and she signs in with a one-time code beside it."""
    fields = form.load(CodePage())
    check_twice(fields, "new_password")
    number, code, new = fields["number"], fields["code"], fields["new_password"]
    use_sign_in_code(number, code, new, address=household(), context=context)
    try:
        return begin(number, new, context)
    except OneTimeCodeNeeded:
        return None


def go_on(there: str, signed: Signed, context: Context) -> Response:
    """To where she wanted to go; past the statement on personal data where it has changed."""
    identity = identity_of(context.store.people.get(signed.volunteer_id))
    there = consent.way(_landing_page(there, identity), signed.volunteer_id, context)
    return cookies.keep(make_response(redirect(there, 303)), signed, context.settings)


def _landing_page(requested: str, identity: Identity) -> str:
    """Send staff to their work unless they asked for a particular page."""
    return "/office" if requested == "/" and identity.has("organiser") else requested


def _shown(name: str, title: str, form: Form, there: str, *, codes: bool = False) -> Response:
    back = None if there == "/" else inside(there)
    return show(
        f"volunteers/{name}.html", title=title, form=form,
        status=form.status, next=back, codes=codes,
    )  # fmt: skip
