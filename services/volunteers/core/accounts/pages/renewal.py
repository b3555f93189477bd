"""Pages that renew a session's tokens and sign out.

The refresh token is in the RENEWAL cookie, which the browser sends only to paths under /session.
"""

import hashlib
from datetime import timedelta
from urllib.parse import urlsplit

from flask import Response, current_app, g, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.sessions import (
    SessionIdle,
    refresh_session,
    sign_out,
)
from services.volunteers.core.accounts.operations.tokens import (
    SessionTokens,
    has_new_roles,
    is_newly_confirmed,
)
from services.volunteers.core.accounts.pages import consent, cookies
from shared.baseline import Purpose
from shared.pages import Pages, done, show, t
from shared.pages.cookies import RENEWAL, get
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.security.auth import Identity
from shared.security.tokens import NotSignedIn
from shared.web import allow, current_or_none, idempotency, problems
from shared.web.origin import is_navigation, is_own
from shared.web.staff_limits import get_purpose, is_unrecorded_action

_CLOCK_SKEW = timedelta(seconds=30)  # or a service whose clock is ahead would redirect in a loop


def renewal_pages(context: Context) -> Pages:
    """Build the blueprint for /session/renew, /sign-out and /session/end."""
    routes = Pages("renewal", __name__)

    @routes.route("/session/renew", methods=["GET", "POST"])
    @allow("public", secret=True)
    def renew() -> Response:
        """Refresh the tokens and redirect to ``next`` with 307, which preserves a form post."""
        next_url = safe_local_url(request.args.get("next"))
        caller = _unrevoked_caller()
        purpose = get_purpose(next_url)
        # A token that is still valid is also renewed to restart the staff idle limit.
        only_records_action = caller and is_unrecorded_action(
            caller, next_url, context.settings.baseline, context.clock() + _CLOCK_SKEW
        )
        if caller and not (
            only_records_action
            or is_newly_confirmed(caller, context.store)
            or has_new_roles(caller, context.store)
        ):
            return make_response(redirect(next_url, 307))  # another tab has just renewed it
        try:
            tokens = _refresh_tokens(get(RENEWAL) or "", purpose, context)
        except NotSignedIn as refusal:
            return _refuse_renewal(refusal, next_url, purpose)
        is_page_view = request.method == "GET" and is_navigation()
        if is_page_view and not only_records_action:
            next_url = consent.with_consent_prompt(next_url, tokens.volunteer_id, context)
        return cookies.set_tokens(make_response(redirect(next_url, 307)), tokens, context.settings)

    @routes.route("/sign-out", methods=["GET", "POST"])
    @allow("public", secret=True)
    def confirm_sign_out() -> Response:
        """Confirm sign-out, then redirect to the path that receives the refresh cookie."""
        if request.method == "POST":
            return make_response(redirect("/session/end", 307))
        return show("accounts/sign_out.html", title=t("退出登录", "Sign out"))

    @routes.post("/session/end")
    @allow("public", secret=True)
    def end_session() -> Response:
        """End the session and clear its cookies."""
        if token := get(RENEWAL):
            sign_out(token, context=context)
        return cookies.clear_session(done("/sign-in", "您已退出登录。", "You are signed out."))

    return routes


def _unrevoked_caller() -> Identity | None:
    """Return the caller, unless the stored revocations include her token.

    The process that redirected here may know of a revocation that this one has not yet cached.
    Sending the browser back to it would loop.
    """
    caller = current_or_none()
    if caller is None:
        return None
    revocations = current_app.extensions["kindhours"].revocations
    revocations.reload()
    return None if revocations.is_revoked(caller) else caller


def _refuse_renewal(refusal: NotSignedIn, next_url: str, purpose: Purpose) -> Response:
    """Clear the cookies and redirect, usually to the sign-in page.

    A background poll that passed the idle limit only gets an error. It leaves the cookies, because
    a check-in screen in another tab may still use the session.
    """
    sign_in_url = f"/sign-in?next={quote_local_url(_return_url(next_url))}"
    if not isinstance(refusal, SessionIdle):
        response = make_response(redirect(sign_in_url, 303))
    elif purpose == "poll":
        return problems.on_refusal(refusal)
    elif next_url.startswith(("/kiosk", "/sign-in")):  # these need no session
        response = make_response(redirect(next_url, 303))
    else:
        response = done(sign_in_url, refusal.zh, refusal.en, is_refusal=True)
    return cookies.clear_session(response, has_expired=True)


def _refresh_tokens(token: str, purpose: Purpose, context: Context) -> SessionTokens:
    """Refresh idempotently, so that concurrent tabs get the same tokens. Raises NotSignedIn."""
    if not token:
        raise NotSignedIn
    g.identity = None  # the command id must not depend on whether a tab's token is still valid
    key = "renewal " + hashlib.sha256(token.encode()).hexdigest()
    tokens: SessionTokens = idempotency.run_with_command_id(
        key, lambda: refresh_session(token, context=context, purpose=purpose)
    )
    return tokens


def _return_url(next_url: str) -> str:
    """Return the URL to open after sign-in: for a form post, the page containing the form."""
    referrer = request.headers.get("Referer", "")
    if request.method == "POST" and is_own(referrer):
        return safe_local_url(urlsplit(referrer).path)
    return next_url
