"""Error handlers that render exceptions as translated HTML error pages.

A refusal is a domain error. A URL with "/parts/" is a fragment that is embedded in another page,
so it fails with an empty body. A client that prefers JSON gets the API's problem document.
Confirmation means that staff verify in person who owns an account.

An account is *provisional* (NotVouched) while staff have helped to set its password or phone and
nobody has confirmed it. An error with ``can_decide_alone`` is a two-person rule that the user may
waive by giving a reason, because no colleague could decide.
"""

from typing import Any

from flask import Response, g, redirect, request
from marshmallow import ValidationError
from pymongo.errors import PyMongoError
from werkzeug.exceptions import HTTPException

from shared.context import request_id
from shared.observability.logs import logger
from shared.pages.outage_page import RETRY_SECONDS, is_outage, show_outage
from shared.pages.rendering import empty_fragment, show
from shared.pages.return_urls import quote_local_url
from shared.pages.words import t
from shared.refusal import NotYet, Refusal, TooMany
from shared.security.auth import (
    ALONE_REASON,
    ConfirmationNeeded,
    NotVouched,
    PasswordSignInNeeded,
    RoleMissing,
    SecondFactorNeeded,
)
from shared.security.tokens import NotSignedIn
from shared.web import problems
from shared.web.messages import TITLES
from shared.web.problems import language
from shared.web.problems import status_of as status_of

_MAX_WANTED_LENGTH = 1_000


def retry_after(error: Refusal) -> int | None:
    """Return the seconds after which the same request may succeed, if waiting helps."""
    if isinstance(error, TooMany):
        return error.seconds
    if isinstance(error, NotYet):
        return 2
    return None


def redirect_to_sign_in(_: NotSignedIn) -> Any:
    """Redirect to the sign-in page, returning to the current page afterwards."""
    if "/parts/" in request.path:
        return empty_fragment()
    if request.accept_mimetypes.best == "application/json":
        return problems.on_refusal(_)
    return_url = request.full_path if request.method == "GET" else request.path
    return redirect(f"/sign-in?next={quote_local_url(return_url)}", 303)


def on_refusal(error: Refusal) -> Any:
    """Render a refusal that no form has handled."""
    if isinstance(error, PasswordSignInNeeded) and _is_page_view():
        return redirect(f"/sign-in?next={quote_local_url(request.full_path)}", 303)
    if isinstance(error, SecondFactorNeeded) and _is_page_view():
        return redirect(f"/me/second-factor?next={quote_local_url(request.full_path)}", 303)
    if error.can_decide_alone and request.accept_mimetypes.best != "application/json":
        return _ask_for_alone_reason(error)
    return _render_error(error, status_of(error), explain(error), retry_after(error))


def explain(error: Refusal) -> str:
    """Return a refusal's text for a page, which adds ``find_confirmation_part`` below it."""
    if isinstance(error, NotVouched):
        return t(
            "您的密码或手机号是经妇联干部办理设置的，此事须先请另一位妇联干部当面确认是您本人。"
            "报名、签到、签退和查看不受影响。",
            "A coordinator helped to set your password or phone number, so another coordinator "
            "must first confirm your identity in person. You can still sign up, check in and out, "
            "and view pages.",
        )
    if _needs_confirmation(error):
        return t(
            "为防止他人冒用您的账号，此事须先当面确认是您本人。",
            "To keep others out of your account, your identity must first be confirmed in person.",
        )
    return error.text(language())


def find_confirmation_part(error: Exception) -> str | None:
    """Return the path of the fragment that says who can confirm the caller, if that would help."""
    if not _needs_confirmation(error):
        return None
    return f"/volunteers/parts/confirmation?next={_quote_wanted_page()}"


def _ask_for_alone_reason(error: Refusal) -> Response:
    """Ask why the user decides without a second person, and resend the form, except passwords."""
    submitted = [
        (name, value)
        for name, value in request.form.items(multi=True)
        if name not in ("csrf", "command", ALONE_REASON) and "password" not in name
    ]
    return show(
        "decide_alone.html",
        title=t("单独办理", "Decide alone"),
        status=status_of(error),
        action=request.full_path.rstrip("?"),
        submitted=submitted,
        lost_files=[name for name, upload in request.files.items() if upload],
        problem=error.text(language()) if error.field == ALONE_REASON else "",
    )


def _is_page_view() -> bool:
    is_fragment = "/parts/" in request.path or request.accept_mimetypes.best == "application/json"
    return request.method == "GET" and not is_fragment


def on_http(error: HTTPException) -> Any:
    """Render a framework error, such as an unknown URL or an oversized upload."""
    if error.code and error.code < 400:
        return error
    status = error.code or 500
    if status in (404, 405):
        message = t("该地址不存在。", "Page not found. Check the web address.")
        return _render_error(error, status, message)
    titles = TITLES[language()]
    return _render_error(error, status, titles.get(status, titles[500]))


def on_validation_error(error: ValidationError) -> Any:
    """Render invalid input that reached a route without a form to show it beside."""
    if request.accept_mimetypes.best == "application/json":
        return problems.on_validation_error(error)
    return _render_error(error, 422, next(problems.flat_messages(error.messages))["message"])


def on_unexpected_error(error: Exception) -> Any:
    """Log an unexpected exception or an outage, and render a generic message."""
    if refusal := problems.find_refusal(error):
        return on_refusal(refusal)
    if is_outage(error):
        logger().warning("database trouble", reason=error)
        return _render_error(error, 503, TITLES[language()][503], RETRY_SECONDS)
    logger().error("fault", exc_info=error, path=request.path)
    return _render_error(error, 500, TITLES[language()][500])


def _render_error(error: Exception, status: int, text: str, wait: int | None = None) -> Response:
    if "/parts/" in request.path:
        return empty_fragment()
    if request.accept_mimetypes.best == "application/json":
        if isinstance(error, Refusal):
            return problems.on_refusal(error)
        return problems.problem(status, "page", text, retry_after=wait)
    if is_outage(error):
        return show_outage()
    try:
        return _show_error_page(error, status, text, wait)
    except PyMongoError as outage:  # the layout reads the site's name and menus
        logger().warning("database trouble", reason=outage)
        return show_outage()


def _show_error_page(error: Exception, status: int, text: str, wait: int | None) -> Response:
    titles = {
        403: t("您无权查看", "You do not have permission"),
        404: t("未找到相关内容", "Not found"),
        405: t("未找到相关内容", "Not found"),
        429: t("请稍候", "Try again shortly"),
        503: t("请稍候", "Try again shortly"),
        500: t("系统异常", "Something went wrong"),
    }
    is_refused_form = request.method == "POST" and status == 403
    # The Chinese title for 403 says "may not view", which does not suit a refused action.
    if is_refused_form:
        del titles[403]
    title = titles.get(status, t("操作未完成", "There is a problem"))
    if confirmation_part := find_confirmation_part(error):
        title = t("当面确认", "Confirmation in person")
    g.retry_after = wait
    return show(
        "error.html",
        title=title,
        status=status,
        text=text,
        wait=wait,
        name=request_id.get(),
        confirmation_part=confirmation_part,
        is_refused_form=is_refused_form,
        is_forbidden=status == 403,
    )


def _needs_confirmation(error: Exception) -> bool:
    """Return whether the request was refused for lack of a confirmation.

    A provisional account's token has no roles, so its owner is refused as if she had none.
    """
    if isinstance(error, RoleMissing):
        return bool((identity := g.get("identity")) and identity.provisional)
    return isinstance(error, ConfirmationNeeded | NotVouched)


def _quote_wanted_page() -> str:
    """Return the refused page's URL for a fragment's path, whose length nginx limits."""
    quoted = quote_local_url(request.full_path).replace("~", "%7E")
    return quoted if request.method == "GET" and len(quoted) <= _MAX_WANTED_LENGTH else "/me"
