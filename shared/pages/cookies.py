"""The cookies of the pages: their names, and how each is set."""

from flask import Response, current_app, request

from shared.web.door import is_https

SESSION = "session"  # the access token: everywhere, for as long as it can be renewed
RENEWAL = "renewal"  # the refresh token: sent to /session only
SIGNED = "signed"  # says that a session was begun here
LANGUAGE = "language"
SIZE = "size"
CSRF = "csrf"
NOTICE = "notice"

_PREFIXES = {
    SESSION: "__Host-",
    SIGNED: "__Host-",
    CSRF: "__Host-",
    RENEWAL: "__Secure-",  # the other one is only for cookies of the whole site
}
_YEAR = 365 * 24 * 3600
_CHOICES = {LANGUAGE: ("zh", "en"), SIZE: ("normal", "large")}


def get(name: str) -> str | None:
    """What the browser keeps. A session begun before cookies had their prefixes goes on: at its
    next renewal it gets them."""
    return request.cookies.get(_known_as(name)) or request.cookies.get(name)


def put(
    response: Response, name: str, value: str, *, seconds: int | None = None, path: str = "/"
) -> None:
    """Set a cookie no script reads and no other site sends along with a form."""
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
    """Take a cookie out of the browser, under either name."""
    for one in {name, _known_as(name)}:
        response.delete_cookie(one, path=path, httponly=True, samesite="Lax", secure=secure())


def secure() -> bool:
    """Whether readers come by https: as PUBLIC_URL says it, whatever stands between, or nginx."""
    return is_https(current_app, request.environ)


def _known_as(name: str) -> str:
    """The name in the browser. By its prefix the browser knows that only this very site may have
    set it, by https (RFC 6265bis, section 4.1.3)."""
    return _PREFIXES.get(name, "") + name if secure() else name


def choice(name: str) -> str | None:
    """What the reader chose: in this address, else before."""
    for found in (request.args.get({LANGUAGE: "lang"}.get(name, name)), request.cookies.get(name)):
        if found in _CHOICES[name]:
            return found
    return None


def remember_language(response: Response, language: str) -> None:
    """Show this browser's pages in ``language`` from now on."""
    put(response, LANGUAGE, language, seconds=_YEAR)


def keep_choices(response: Response) -> None:
    """Remember for a year what this address chose."""
    for name in _CHOICES:
        chosen = choice(name)
        if chosen and chosen != request.cookies.get(name):
            put(response, name, chosen, seconds=_YEAR)
