"""Pages for changing the password and managing signed-in devices."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.http.inputs import PasswordInput, Secret
from services.volunteers.operations.accounts.set_password import change_password
from services.volunteers.operations.accounts.sign_in import SessionTokens
from services.volunteers.operations.accounts.sign_out import end_session, sign_out_everywhere
from services.volunteers.pages import cookies
from services.volunteers.pages.sign_in import check_password_confirmation, sign_in_with_password
from services.volunteers.views import sessions as views
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


class PasswordPage(PasswordInput):
    """The change password form, with a confirmation field."""

    password_again = Secret(required=True)


def pages(context: Context) -> Pages:
    """Build the blueprint for /me/password, /me/sessions and /me/sign-out."""
    routes = Pages("my_account", __name__, url_prefix="/me")

    @routes.route("/password", methods=["GET", "POST"])
    @allow("volunteer", secret=True, provisional=True)
    def password() -> Response:
        """Change the password and sign out all other devices."""
        form = Form()
        if form.sent and form.attempt(lambda: _change(form)):
            response = done(
                "/me",
                "密码已修改，其他设备已退出登录。",
                "Your password has been changed. Your other devices have been signed out.",
            )
            return cookies.start_session(response, form.result, context.settings)
        return show(
            "volunteers/password.html",
            title=t("修改密码", "Change password"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
        )

    def _change(form: Form) -> SessionTokens:
        fields = form.load(PasswordPage())
        check_password_confirmation(fields, "new_password")
        old, new = fields["old_password"], fields["new_password"]
        change_password(old, new, actor=current(), context=context)
        return sign_in_with_password(current().number, new, context, skip_second_factor=True)

    @routes.get("/sessions")
    @allow("volunteer")
    def list_devices() -> Response:
        """List the caller's sessions and recent sign-in attempts."""
        actor = current()
        return show(
            "volunteers/sessions.html",
            title=t("登录设备", "Signed-in devices"),
            back=("/me", t("我的资料", "My profile")),
            sessions=views.list_sessions(actor, context.store, context.clock()),
            tries=views.list_sign_in_attempts(actor, context.store),
        )

    @routes.post("/sessions/end")
    @allow("volunteer", secret=True, provisional=True)
    def sign_out_device() -> Response:
        """End the selected session, which may be the current one."""
        actor, session_id = current(), request.form.get("session_id", "")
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
