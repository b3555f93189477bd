"""Pages for signing in with WeChat (/sign-in/wechat) and for linking it (/me/wechat)."""

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.limited_sessions import Proof
from services.volunteers.core.accounts.operations.wechat import (
    Authorisation,
    begin_linking,
    begin_sign_in,
    find_link,
    finish_authorisation,
    link_wechat,
    unlink_wechat,
)
from services.volunteers.core.accounts.pages.choose import continue_with
from services.volunteers.core.accounts.pages.cookies import pause_wechat, put_pending
from services.volunteers.core.accounts.pages.wechat_offers import can_use_wechat, is_in_wechat
from services.volunteers.core.accounts.schemas import PasswordAgainInput
from services.volunteers.core.accounts.store.pending import PendingSignIn
from services.volunteers.core.accounts.store.sessions import WECHAT
from shared.pages import Form, Pages, cookies, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.security.wechat_tickets import FINISH_PATH
from shared.web import allow, current, current_or_none

HERE = "/me/wechat"
_RETRY_SECONDS = 60


def sign_in_pages(context: Context) -> Pages:
    """Build the routes that lead to WeChat and back."""
    routes = Pages("wechat_sign_in", __name__)

    @routes.get("/sign-in/wechat")
    @allow("public")
    def begin() -> Response:
        """Ask WeChat who is using this browser."""
        next_url = safe_local_url(request.args.get("next"))
        if not can_use_wechat(context):
            return make_response(redirect(_password_url(next_url), 303))
        response = _go_to_wechat(begin_sign_in(next_url, context=context), _password_url(next_url))
        # If WeChat shows an error and she goes back, the sign-in page must stay.
        return pause_wechat(response, _RETRY_SECONDS)

    @routes.get(FINISH_PATH)
    @allow("public")
    def finish() -> Response:
        """Redeem the ticket: link the profile that asked for it, or else sign in."""
        secret, ticket = (cookies.get(name) or "" for name in (cookies.PENDING, cookies.TICKET))
        pending, open_id = finish_authorisation(secret, ticket, context=context)
        if pending and "volunteer_id" in pending:
            response = _finish_linking(pending, open_id, context)
        else:
            response = _finish_sign_in(pending["next_url"] if pending else "/", open_id, context)
        cookies.drop(response, cookies.TICKET)
        return response

    return routes


def _password_url(next_url: str) -> str:
    return f"/sign-in?wechat=no&next={quote_local_url(next_url)}"


def _go_to_wechat(authorisation: Authorisation, way_back: str) -> Response:
    """Send the browser to WeChat. The content policy forbids redirecting there after a form."""
    if request.method == "GET" and not request.referrer:
        return put_pending(make_response(redirect(authorisation.url, 303)), authorisation.secret)
    response = show(
        "accounts/wechat_wait.html",
        title=t("正在连接微信", "Connecting to WeChat"),
        url=authorisation.url,
        way_back=way_back,
    )
    response.headers["Refresh"] = f"0; url={authorisation.url}"
    return put_pending(response, authorisation.secret)


def _finish_sign_in(next_url: str, open_id: str | None, context: Context) -> Response:
    if open_id is None:
        return done(
            _password_url(next_url),
            "微信登录没有成功，请再试一次，或用其他方式登录。",
            "WeChat sign-in did not work. Try again, or sign in another way.",
            is_refusal=True,
        )
    if response := continue_with(Proof(WECHAT, open_id), next_url, context):
        cookies.drop(response, cookies.WECHAT_PAUSED)
        return response
    return make_response(redirect(f"/sign-in?wechat=new&next={quote_local_url(next_url)}", 303))


def _finish_linking(pending: PendingSignIn, open_id: str | None, context: Context) -> Response:
    actor = current_or_none()
    next_url = pending["next_url"]
    if open_id is None or actor is None or actor.session_id != pending["session_id"]:
        return done(
            next_url,
            "微信没有绑定成功，请在“我的资料”中再试一次。",
            "WeChat was not linked. Try again from your profile.",
            is_refusal=True,
        )
    link_wechat(open_id, actor=actor, context=context)
    response = done(
        next_url,
        "已绑定微信，今后在微信里不用再输密码。",
        "WeChat is linked. You no longer need your password inside WeChat.",
    )
    cookies.drop(response, cookies.WECHAT_PAUSED)
    return response


def link_pages(context: Context) -> Pages:
    """Build the routes with which a volunteer links and unlinks WeChat."""
    routes = Pages("wechat_link", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def link() -> Response:
        """Show whether WeChat is linked, and begin linking it."""
        actor = current()
        form = Form()
        next_url = safe_local_url(request.args.get("next", HERE))

        def begin() -> Authorisation:
            password = form.load(PasswordAgainInput()).get("password")
            return begin_linking(next_url, password, actor=actor, context=context)

        if form.sent and form.attempt(begin):
            return _go_to_wechat(form.result, next_url)
        return show(
            "accounts/wechat.html",
            title=t("绑定微信", "Link WeChat"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            link=find_link(actor.volunteer_id, context),
            is_on=context.store.channels.wechat_account() is not None,
            is_in_wechat=is_in_wechat(),
            skip_url=None if next_url == HERE else next_url,
        )

    @routes.post(f"{HERE}/unlink")
    @allow("volunteer")
    def unlink() -> Response:
        """Remove the link."""
        unlink_wechat(actor=current(), context=context)
        return done(HERE, "已解除绑定。", "WeChat is no longer linked.")

    return routes
