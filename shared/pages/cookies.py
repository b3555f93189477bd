"""Cookie names, and helpers to read, set and delete cookies."""

from flask import Response, current_app, request

from shared.web.door import is_https

SESSION = "session"  # the access token: site-wide, kept while it can be renewed
RENEWAL = "renewal"  # the refresh token: sent to /session only
SIGNED = "signed"  # marks a browser that has signed in
LANGUAGE = "language"
SIZE = "size"
CSRF = "csrf"
NOTICE = "notice"

_PREFIXES = {
    SESSION: "__Host-",
    SIGNED: "__Host-",
    CSRF: "__Host-",
    RENEWAL: "__Secure-",  # __Host- requires the path "/"
}
_YEAR = 365 * 24 * 3600
_CHOICES = {LANGUAGE: ("zh", "en"), SIZE: ("normal", "large")}


def get(name: str) -> str | None:
    """Return a cookie, falling back to the unprefixed name used by earlier releases."""
    return request.cookies.get(_known_as(name)) or request.cookies.get(name)


def put(
    response: Response, name: str, value: str, *, seconds: int | None = None, path: str = "/"
) -> None:
    """Set an HttpOnly, SameSite=Lax cookie."""
    if _known_as(name) != name and name in request.cookies:
        response.delete_cookie(name, path=path)
    response.set_cookie(
        _known_as(name),
        value,
        max_age=seconds,
        path=path,
        httponly=True,
        samesite="Lax",
        secure=secure(),
    )


def drop(response: Response, name: str, *, path: str = "/") -> None:
    """Delete a cookie under both its prefixed and unprefixed names."""
    for variant in {name, _known_as(name)}:
        response.delete_cookie(variant, path=path, httponly=True, samesite="Lax", secure=secure())


def secure() -> bool:
    """Return whether the site is served over HTTPS, according to PUBLIC_URL or nginx."""
    return is_https(current_app, request.environ)


def _known_as(name: str) -> str:
    """Return the cookie name with its security prefix under HTTPS (RFC 6265bis, 4.1.3)."""
    return _PREFIXES.get(name, "") + name if secure() else name


def choice(name: str) -> str | None:
    """Return a language or text size preference from the query string, or else the cookie."""
    for value in (request.args.get({LANGUAGE: "lang"}.get(name, name)), request.cookies.get(name)):
        if value in _CHOICES[name]:
            return value
    return None


def remember_language(response: Response, language: str) -> None:
    """Show this browser's pages in ``language`` from now on."""
    put(response, LANGUAGE, language, seconds=_YEAR)


def keep_choices(response: Response) -> None:
    """Store the preferences given in the query string for a year."""
    for name in _CHOICES:
        chosen = choice(name)
        if chosen and chosen != request.cookies.get(name):
            put(response, name, chosen, seconds=_YEAR)
