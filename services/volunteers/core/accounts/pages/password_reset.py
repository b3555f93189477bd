"""Pages for resetting a forgotten password: ask for a code, enter it, and set the password."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.codes import available_channels
from services.volunteers.core.accounts.operations.recovery import (
    check_reset_code,
    recover_password,
    request_reset_code,
)
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages import sms
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    redirect_after_new_password,
    sign_in_with_new_password,
)
from services.volunteers.core.accounts.schemas import (
    AskForCodeInput,
    OwnCodeInput,
    Secret,
)
from shared.pages import Form, Pages, show, t
from shared.web import allow, current_or_none
from shared.web.caller import client_network

# The fields of the reset's code step. A long-unused account also needs ``id_ending``, the last
# characters of its ID number.
_CODE_FIELDS = ("phone", "code", "id_ending")


class OwnCodePage(OwnCodeInput):
    """The reset form: code, new password and password confirmation."""

    password_again = Secret(required=True)


def password_reset_pages(context: Context) -> Pages:
    """Build the blueprint for requesting a code and resetting the password."""
    routes = Pages("forgotten", __name__)

    @routes.route("/sign-in/forgotten", methods=["GET", "POST"])
    @allow("public", secret=True)
    def request_code() -> Response:
        """Request a reset code. The response does not reveal whether the account exists."""
        caller = current_or_none()
        form = Form({"phone": caller.number} if caller else None)

        def send() -> None:
            phone = form.load(AskForCodeInput())["phone"]
            request_reset_code(phone, address=client_network(), context=context)

        if form.sent and form.attempt(send):
            return _render_reset_page("accounts/forgotten_code.html", form, context)
        if not available_channels(context):
            return _render_reset_page("accounts/forgotten_without_codes.html", form, context)
        return _render_reset_page("accounts/forgotten.html", form, context)

    @routes.route("/sign-in/forgotten/code", methods=["GET", "POST"])
    @allow("public", secret=True)
    def set_new_password() -> Response:
        """Check the code, then set the password and sign in unless two-step verification is on."""
        form = Form()
        if "new_password" not in request.form:
            is_correct = form.sent and form.attempt(lambda: _check_reset_code(form, context))
            step = "password" if is_correct else "code"
            return _render_reset_page(f"accounts/forgotten_{step}.html", form, context)
        if form.attempt(lambda: _reset_password(form, context)):
            return redirect_after_new_password("/", form.result, context)
        step = "code" if form.errors.keys() & _CODE_FIELDS else "password"
        return _render_reset_page(f"accounts/forgotten_{step}.html", form, context)

    return routes


def _check_reset_code(form: Form, context: Context) -> None:
    fields = form.load(OwnCodeInput(only=_CODE_FIELDS))
    check_reset_code(fields.pop("phone"), **fields, address=client_network(), context=context)


def _reset_password(form: Form, context: Context) -> SessionTokens | None:
    """Reset the password and return session tokens, or None if a one-time code is required."""
    fields = form.load(OwnCodePage())
    check_password_confirmation(fields, "new_password")
    phone = fields["phone"]
    code = fields["code"]
    new = fields["new_password"]
    ending = fields.get("id_ending", "")
    number = recover_password(
        phone, code, new, id_ending=ending, address=client_network(), context=context
    )
    return sign_in_with_new_password(number, new, context)


def _render_reset_page(template: str, form: Form, context: Context) -> Response:
    if current_or_none():
        title = t("设置密码", "Set a password")
        back = ("/me", t("我的资料", "My profile"))
    else:
        title = t("忘记密码", "Reset your password")
        # The parameter prevents an automatic sign-in through WeChat.
        back = ("/sign-in?wechat=no", t("登录", "Sign in"))
    login = sms.format_login(form.value("phone"), context)
    return show(template, title=title, back=back, form=form, login=login, status=form.status)
