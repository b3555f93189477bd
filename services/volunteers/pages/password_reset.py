"""Password reset pages under /sign-in/forgotten, using a code sent by SMS or email."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.http.inputs import AskForCodeInput, OwnCodeInput, Secret
from services.volunteers.operations.accounts.recover_password import (
    recover_password,
    request_reset_code,
)
from services.volunteers.operations.accounts.set_second_factor import OneTimeCodeNeeded
from services.volunteers.operations.accounts.sign_in import SessionTokens
from services.volunteers.pages.sign_in import (
    check_password_confirmation,
    redirect_after_sign_in,
    sign_in_with_password,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow
from shared.web.caller import client_network


class OwnCodePage(OwnCodeInput):
    """The reset form: code, new password and password confirmation."""

    password_again = Secret(required=True)


def pages(context: Context) -> Pages:
    """Build the blueprint for requesting a code and resetting the password."""
    routes = Pages("forgotten", __name__)

    @routes.route("/sign-in/forgotten", methods=["GET", "POST"])
    @allow("public", secret=True)
    def request_code() -> Response:
        """Request a reset code. The response does not reveal whether the account exists."""
        form = Form()

        def send() -> None:
            phone = form.load(AskForCodeInput())["phone"]
            request_reset_code(phone, address=client_network(), context=context)

        if form.sent and form.attempt(send):
            return _render_page("volunteers/forgotten_code.html", form)
        return _render_page("volunteers/forgotten.html", form)

    @routes.route("/sign-in/forgotten/code", methods=["GET", "POST"])
    @allow("public", secret=True)
    def set_new_password() -> Response:
        """Set the new password and sign in, unless two-step verification is on."""
        form = Form()
        if form.sent and form.attempt(lambda: _reset_password(form, context)):
            if form.result is None:
                return done(
                    "/sign-in",
                    "密码已设置，请登录。",
                    "Your password has been set. You can now sign in.",
                )
            return redirect_after_sign_in("/", form.result, context)
        return _render_page("volunteers/forgotten_code.html", form)

    return routes


def _reset_password(form: Form, context: Context) -> SessionTokens | None:
    """Reset the password and return session tokens, or None if a one-time code is required."""
    fields = form.load(OwnCodePage())
    check_password_confirmation(fields, "new_password")
    phone, code, new = fields["phone"], fields["code"], fields["new_password"]
    number = recover_password(phone, code, new, address=client_network(), context=context)
    try:
        return sign_in_with_password(number, new, context)
    except OneTimeCodeNeeded:
        return None


def _render_page(template: str, form: Form) -> Response:
    title = t("忘记密码", "Reset your password")
    return show(template, title=title, form=form, status=form.status)
