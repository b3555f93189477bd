"""Pages for changing the password, managing signed-in devices and two-step verification."""

import segno
from flask import Response, make_response, redirect, request
from markupsafe import Markup

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import change_password
from services.volunteers.core.accounts.operations.phone_owners import can_prove_by_code
from services.volunteers.core.accounts.operations.second_factors import (
    reset_second_factor,
    set_second_factor,
    start_second_factor_setup,
    turn_off_second_factor,
)
from services.volunteers.core.accounts.operations.sessions import end_session, sign_out_everywhere
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.accounts.pages.sign_in import (
    NEW_CALENDAR_LINK,
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.accounts.pages.wechat_offers import with_link_offer
from services.volunteers.core.accounts.schemas import (
    OneTimeCodeInput,
    PasswordAgainInput,
    PasswordInput,
    Secret,
)
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.web import allow, current


class PasswordPage(PasswordInput):
    """The change password form, with a confirmation field."""

    password_again = Secret(required=True)


def my_account_pages(context: Context) -> Pages:
    """Build the blueprint for /me/password, /me/sessions/end and /me/sign-out."""
    routes = Pages("my_account", __name__, url_prefix="/me")

    @routes.route("/password", methods=["GET", "POST"])
    @allow("volunteer", secret=True, provisional=True)
    def password() -> Response:
        """Change the password, and then show what stays open for review, such as API keys."""
        if current().limited and can_prove_by_code(current().volunteer_id, context):
            return make_response(redirect("/sign-in/forgotten", 303))
        current().require_password_sign_in()
        form = Form()
        if form.sent and form.attempt(lambda: _change(form)):
            response = done(
                with_link_offer("/me/sessions", current().volunteer_id, context),
                "密码已修改，其他设备已退出登录，以前的日历链接和签到号都已失效。",
                "Your password has been changed. Your other devices have been signed out, and "
                "any earlier calendar link or kiosk code no longer works.",
                next_step=NEW_CALENDAR_LINK,
            )
            return cookies.start_session(response, form.result, context.settings)
        return show(
            "accounts/password.html",
            title=t("修改密码", "Change password"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
        )

    def _change(form: Form) -> SessionTokens:
        fields = form.load(PasswordPage())
        check_password_confirmation(fields, "new_password")
        old = fields["old_password"]
        new = fields["new_password"]
        change_password(old, new, actor=current(), context=context)
        return sign_in_with_password(current().number, new, context, skip_second_factor=True)

    @routes.post("/sessions/end")
    @allow("volunteer", secret=True, provisional=True)
    def sign_out_device() -> Response:
        """End the selected session, which may be the current one."""
        actor = current()
        session_id = request.form.get("session_id", "")
        end_session(session_id, actor=actor, context=context)
        if session_id == actor.session_id:
            return cookies.clear_session(done("/sign-in", "您已退出登录。", "You are signed out."))
        return done("/me/sessions", "该设备已退出登录。", "The device has been signed out.")

    @routes.post("/sign-out")
    @allow("volunteer", secret=True, provisional=True)
    def sign_out_all_devices() -> Response:
        """End all of the caller's sessions."""
        sign_out_everywhere(actor=current(), context=context)
        return cookies.clear_session(
            done("/sign-in", "所有设备均已退出登录。", "You are signed out on all devices.")
        )

    return routes


def second_factor_pages(context: Context) -> Pages:
    """Build the blueprint for /me/second-factor and the coordinator's reset action."""
    routes = Pages("second_factor", __name__)

    @routes.get("/me/second-factor")
    @allow("volunteer")
    def show_status() -> Response:
        """Show whether two-step verification is on and how to set it up."""
        current().require_password_sign_in()
        return _render_status(Form(), context)

    @routes.post("/me/second-factor")
    @allow("volunteer", secret=True)
    def start_setup() -> Response:
        """Generate a secret and display it once."""
        form = Form()
        if form.attempt(
            lambda: start_second_factor_setup(
                _read_password(form), actor=current(), context=context
            )
        ):
            return _render_status(form, context, *form.result)
        return _render_status(form, context)

    @routes.post("/me/second-factor/confirm")
    @allow("volunteer", secret=True)
    def confirm() -> Response:
        """Verify the first code and turn on two-step verification."""
        form = Form()
        if form.attempt(lambda: _turn_on(form, context)):
            next_url = _get_next_url()
            if current().restriction:  # only the next token opens the powers
                next_url = f"/session/renew?next={quote_local_url(next_url)}"
            return done(
                next_url,
                "两步验证已开启，其他设备已退出登录。",
                "Two-step verification is on. Your other devices were signed out.",
            )
        return _render_status(form, context)

    @routes.post("/me/second-factor/off")
    @allow("volunteer", secret=True)
    def turn_off() -> Response:
        """Turn off two-step verification."""
        form = Form()
        if form.attempt(
            lambda: turn_off_second_factor(_read_password(form), actor=current(), context=context)
        ):
            return done(
                "/me",
                "两步验证已关闭，其他设备已退出登录。",
                "Two-step verification is off. Your other devices were signed out.",
            )
        return _render_status(form, context)

    @routes.post("/office/people/<string:volunteer_id>/second-factor")
    @allow("coordinator")
    def reset_for_volunteer(volunteer_id: str) -> Response:
        """Reset two-step verification for a volunteer who has lost their device."""
        reset_second_factor(volunteer_id, actor=current(), context=context)
        url = f"/office/people/{volunteer_id}?tab=account"
        return done(
            url,
            "该志愿者的两步验证已关闭。",
            "Two-step verification is now off for this volunteer.",
        )

    return routes


def _render_status(form: Form, context: Context, secret: str = "", address: str = "") -> Response:
    factor = context.store.people.get(current().volunteer_id).get("second_factor")
    return show(
        "accounts/second_factor.html",
        title=t("两步验证", "Two-step verification"),
        status=form.status,
        back=("/me", t("我的资料", "My profile")),
        form=form,
        since=factor["since"] if factor else None,
        secret=secret,
        next_url=quote_local_url(_get_next_url()) if "next" in request.args else "",
        code=_render_qr_code(address) if address else "",
    )


def _turn_on(form: Form, context: Context) -> None:
    code = form.load(OneTimeCodeInput())["one_time_code"]
    set_second_factor(code, actor=current(), context=context)


def _get_next_url() -> str:
    return safe_local_url(request.args.get("next", "/me"))


def _read_password(form: Form) -> str | None:
    return form.load(PasswordAgainInput()).get("password")


def _render_qr_code(uri: str) -> Markup:
    svg = segno.make(uri, error="m", micro=False).svg_inline(scale=5, border=4, light="white")
    return Markup(svg)  # noqa: S704 - the SVG is generated locally
