"""Cookie names, and helpers to read, set and delete cookies."""

from flask import Response, current_app, request

from shared.web.middleware import is_https

SESSION = "session"  # the access token: site-wide, kept while it can be renewed
RENEWAL = "renewal"  # the refresh token: sent to /session only
SIGNED = "signed"  # marks a browser that has signed in
LANGUAGE = "language"
SIZE = "size"
CSRF = "csrf"
NOTICE = "notice"
PENDING = "pending"  # the secret of a sign-in that spans requests
TICKET = "ticket"  # see shared/security/wechat_tickets.py
DOOR = "door"  # the secret of a browser that scanned a check-in code before signing in
KIOSK = "kiosk"  # a kiosk's token: sent to /kiosk only
KIOSK_QUESTION = "kiosk_question"  # encrypted, and bound to the kiosk's token
WECHAT_PAUSED = "wechat_paused"  # stops WeChat from signing this browser in unasked

_PREFIXES = {
    SESSION: "__Host-",
    SIGNED: "__Host-",
    CSRF: "__Host-",
    PENDING: "__Host-",
    TICKET: "__Host-",
    DOOR: "__Host-",
    KIOSK: "__Secure-",
    RENEWAL: "__Secure-",  # __Host- requires the path "/"
}
_YEAR = 365 * 24 * 3600
_PREFERENCES = {LANGUAGE: ("zh", "en"), SIZE: ("normal", "large")}


def get(name: str) -> str | None:
    """Return a cookie. Under HTTPS only its prefixed name counts, which no subdomain can set."""
    return request.cookies.get(_prefixed_name(name))


def put(
    response: Response, name: str, value: str, *, seconds: int | None = None, path: str = "/"
) -> None:
    """Set an HttpOnly, SameSite=Lax cookie."""
    response.set_cookie(
        _prefixed_name(name),
        value,
        max_age=seconds,
        path=path,
        httponly=True,
        samesite="Lax",
        secure=is_secure(),
    )


def drop(response: Response, name: str, *, path: str = "/") -> None:
    response.delete_cookie(
        _prefixed_name(name), path=path, httponly=True, samesite="Lax", secure=is_secure()
    )


def is_secure() -> bool:
    """Return whether the site is served over HTTPS, according to PUBLIC_URL or nginx."""
    return is_https(current_app, request.environ)


def _prefixed_name(name: str) -> str:
    """Return the cookie name with its security prefix under HTTPS (RFC 6265bis, 4.1.3)."""
    return _PREFIXES.get(name, "") + name if is_secure() else name


def get_preference(name: str) -> str | None:
    """Return a language or text size preference from the query string, or else the cookie."""
    for value in (request.args.get({LANGUAGE: "lang"}.get(name, name)), request.cookies.get(name)):
        if value in _PREFERENCES[name]:
            return value
    return None


def remember_language(response: Response, language: str) -> None:
    """Show this browser's pages in ``language`` from now on."""
    put(response, LANGUAGE, language, seconds=_YEAR)


def save_preferences(response: Response) -> None:
    """Store the preferences given in the query string for a year."""
    for name in _PREFERENCES:
        chosen = get_preference(name)
        if chosen and chosen != request.cookies.get(name):
            put(response, name, chosen, seconds=_YEAR)
