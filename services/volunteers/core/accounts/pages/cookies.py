"""Set and clear the browser's session cookies."""

from flask import Response

from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.store.pending import LIFETIME
from services.volunteers.settings import VolunteerSettings
from shared.pages import cookies
from shared.security.tokens import compress_token
from shared.web.problems import language

RENEWAL_PATH = "/session"
"""The only path to which the browser sends the refresh token."""


def start_session(
    response: Response, tokens: SessionTokens, settings: VolunteerSettings
) -> Response:
    """Set the session cookies and keep the current page language instead of the account's."""
    cookies.remember_language(response, language())
    return set_tokens(response, tokens, settings)


def set_tokens(response: Response, tokens: SessionTokens, settings: VolunteerSettings) -> Response:
    """Store the tokens in cookies.

    The cookie outlives the access token, so pages can distinguish an expired token from no session.
    """
    seconds = settings.session_days * 24 * 3600
    cookies.put(response, cookies.SESSION, compress_token(tokens.access_token), seconds=seconds)
    cookies.put(response, cookies.SIGNED, "1", seconds=seconds)
    cookies.put(response, cookies.RENEWAL, tokens.refresh_token, seconds=seconds, path=RENEWAL_PATH)
    return response


def clear_session(response: Response, *, has_expired: bool = False) -> Response:
    """Clear the session cookies and the CSRF token.

    On a shared device, a form left open then cannot be submitted as the next user.
    """
    if not has_expired:
        pause_wechat(response)
    for name in (cookies.SESSION, cookies.SIGNED, cookies.CSRF):
        cookies.drop(response, name)
    cookies.drop(response, cookies.RENEWAL, path=RENEWAL_PATH)
    return response


def put_pending(response: Response, secret: str) -> Response:
    """Bind a sign-in that spans requests to this browser."""
    cookies.put(response, cookies.PENDING, secret, seconds=int(LIFETIME.total_seconds()))
    return response


def pause_wechat(response: Response, seconds: int = 365 * 24 * 3600) -> Response:
    """Make WeChat sign-in wait for a tap, as after signing out. A pause is never shortened."""
    if not cookies.get(cookies.WECHAT_PAUSED) or seconds > LIFETIME.total_seconds():
        cookies.put(response, cookies.WECHAT_PAUSED, "1", seconds=seconds)
    return response
