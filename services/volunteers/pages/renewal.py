"""Browser routes for refreshing a session and signing out."""

import hashlib
from urllib.parse import urlsplit

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.operations.accounts.refresh_session import refresh_session
from services.volunteers.operations.accounts.sign_in import SessionTokens
from services.volunteers.operations.accounts.sign_out import sign_out
from services.volunteers.pages import consent, cookies
from shared.pages import Pages, done, show, t
from shared.pages.cookies import RENEWAL, get
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.tokens import NotSignedIn
from shared.web import allow, current_or_none, idempotency


def pages(context: Context) -> Pages:
    """Build the blueprint for /session/renew, /sign-out and /session/end."""
    routes = Pages("renewal", __name__)

    @routes.route("/session/renew", methods=["GET", "POST"])
    @allow("public", secret=True)
    def renew() -> Response:
        """Refresh the tokens and redirect to ``next`` with 307, which preserves a form post."""
        next_url = safe_local_url(request.args.get("next"))
        if current_or_none():  # another tab has just renewed it
            return make_response(redirect(next_url, 307))
        try:
            tokens = _refresh_tokens(get(RENEWAL) or "", context)
        except NotSignedIn:
            sign_in_url = f"/sign-in?next={quote_local_url(_return_url(next_url))}"
            return cookies.clear_session(make_response(redirect(sign_in_url, 303)))
        if request.method == "GET" and request.accept_mimetypes.best == "text/html":
            next_url = consent.with_consent_prompt(next_url, tokens.volunteer_id, context)
        return cookies.set_tokens(make_response(redirect(next_url, 307)), tokens, context.settings)

    @routes.route("/sign-out", methods=["GET", "POST"])
    @allow("public", secret=True)
    def confirm_sign_out() -> Response:
        """Confirm sign-out, then redirect to the path that receives the refresh cookie."""
        if request.method == "POST":
            return make_response(redirect("/session/end", 307))
        return show("volunteers/sign_out.html", title=t("退出登录", "Sign out"))

    @routes.post("/session/end")
    @allow("public", secret=True)
    def end_session() -> Response:
        """End the session and clear its cookies."""
        if token := get(RENEWAL):
            sign_out(token, context=context)
        return cookies.clear_session(done("/sign-in", "您已退出登录。", "You are signed out."))

    return routes


def _refresh_tokens(token: str, context: Context) -> SessionTokens:
    """Refresh idempotently, so that concurrent tabs get the same tokens. Raises NotSignedIn."""
    if not token:
        raise NotSignedIn
    key = "renewal " + hashlib.sha256(token.encode()).hexdigest()
    tokens: SessionTokens = idempotency.run_with_command_id(
        key, lambda: refresh_session(token, context=context)
    )
    return tokens


def _return_url(next_url: str) -> str:
    """Return the URL to open after sign-in: for a form post, the page containing the form."""
    referrer = urlsplit(request.headers.get("Referer", ""))
    if request.method == "POST" and referrer.netloc == request.host:
        return safe_local_url(referrer.path)
    return next_url
