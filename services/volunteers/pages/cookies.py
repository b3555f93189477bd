"""A session as the browser keeps it: begun, renewed and ended here only."""

from flask import Response

from services.volunteers.operations.accounts.sign_in import Signed
from services.volunteers.settings import VolunteerSettings
from shared.pages import cookies
from shared.tokens import short
from shared.web.problems import language

RENEWAL_PATH = "/session"
"""The one place that needs the refresh token, so the only one it is sent to."""


def keep(response: Response, signed: Signed, own: VolunteerSettings) -> Response:
    """Start a session in the language being read, which the account's would otherwise replace."""
    cookies.remember_language(response, language())
    return set_tokens(response, signed, own)


def set_tokens(response: Response, signed: Signed, own: VolunteerSettings) -> Response:
    """Store a session's tokens. The access token is over long before its cookie: so a page can
    tell "over, renew it" from "never signed in"."""
    seconds = own.session_days * 24 * 3600
    cookies.put(response, cookies.SESSION, short(signed.access_token), seconds=seconds)
    cookies.put(response, cookies.SIGNED, "1", seconds=seconds)
    cookies.put(response, cookies.RENEWAL, signed.refresh_token, seconds=seconds, path=RENEWAL_PATH)
    return response


def forget(response: Response) -> Response:
    """Take the session out of the browser, and the mark of its forms: on a phone that several use
    no form that was left open is sent in the name of the next."""
    for name in (cookies.SESSION, cookies.SIGNED, cookies.CSRF):
        cookies.drop(response, name)
    cookies.drop(response, cookies.RENEWAL, path=RENEWAL_PATH)
    return response
