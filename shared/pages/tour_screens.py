"""The guided tour's two screens: frames in which one browser is two example accounts at once.

A request belongs to a screen if its URL, or else its Referer, has ``?tour_screen=ROLE``. It then
reads and writes that screen's cookies, such as ``tour_volunteer_session``, in place of the
visitor's own, and only this site may frame its page. The pages themselves know nothing of it.

Only an installation with the example data installs these hooks. They do nothing unless
``current_tour`` admits the visitor.
"""

import re
from contextlib import suppress
from urllib.parse import parse_qs, parse_qsl, urldefrag, urlsplit

from flask import Flask, Response, current_app, g, make_response, redirect, request
from werkzeug.datastructures import ImmutableMultiDict

from shared.pages import cookies
from shared.pages.return_urls import safe_local_url
from shared.pages.tour import current_tour, is_tour_configured
from shared.security.tokens import NotSignedIn
from shared.web.access import authenticate_token
from shared.web.origin import is_navigation, is_own
from shared.web.problems import language

SCREENS = ("organiser", "volunteer")
STAGE_PATH = "/activities/tour"
"""The page that frames the screens."""
_PARAMETER = "tour_screen"
_SESSION_COOKIES = (cookies.SESSION, cookies.SIGNED, cookies.RENEWAL)
_PAGE_COOKIES = (cookies.NOTICE, cookies.SIZE)
SCREEN_COOKIES = (*_SESSION_COOKIES, *_PAGE_COOKIES)
_MARKER = re.compile(rf"(^|&){_PARAMETER}=[^&]*".encode())
# The URL of a fragment ("/parts/") that nginx will insert into the page.
_INCLUDE = re.compile(r'(?<=<!--# include virtual=")[^"]*')


def install_screens(app: Flask) -> None:
    """Add the hooks to an example's application, and nothing to any other."""
    if is_tour_configured(app):
        app.before_request(_enter_screen)
        app.after_request(_finish_response)


def screen_url(url: str, screen: str) -> str:
    """Return a URL in a screen: "/c?x=1#top" gives "/c?x=1&tour_screen=volunteer#top"."""
    address, anchor = urldefrag(url.removesuffix("?"))
    separator = "&" if "?" in address else "?"
    return f"{address}{separator}{_PARAMETER}={screen}{'#' if anchor else ''}{anchor}"


def screen_cookie(screen: str, name: str) -> str:
    return f"tour_{screen}_{name}"


def give_cookies_to(screen: str, response: Response) -> None:
    """Rename the session cookies that a response has set so far, so that they are a screen's."""
    lines = [
        screen_cookie(screen, line) if _name_in(line) in SCREEN_COOKIES else line
        for line in response.headers.getlist("Set-Cookie")
    ]
    response.headers.setlist("Set-Cookie", lines)


def leave_screen() -> None:
    """Let this response's cookies and redirect apply to the visitor, outside any screen."""
    g.pop("screen", None)


def _enter_screen() -> Response | None:
    """Rewrite a screen's request: drop ``tour_screen``, and swap in the screen's cookies."""
    screen = _find_screen()
    page_language = _admit_visitor() if screen else None
    if not (screen and page_language):
        return None
    is_page = is_navigation() and "/parts/" not in request.path
    if is_page and _PARAMETER not in request.args:  # its own links will need it as their Referer
        return make_response(redirect(screen_url(safe_local_url(request.full_path), screen), 307))
    g.screen = screen
    request.query_string = _MARKER.sub(b"", request.query_string).lstrip(b"&")
    request.args = ImmutableMultiDict(
        parse_qsl(request.query_string.decode(errors="replace"), True)
    )
    vars(request).pop("full_path", None)  # Werkzeug has cached it with the old query
    jar = {name: value for name, value in request.cookies.items() if name not in SCREEN_COOKIES}
    for name in SCREEN_COOKIES:
        if value := jar.get(screen_cookie(screen, name)):
            jar[name] = value
    request.cookies = ImmutableMultiDict(jar | {cookies.LANGUAGE: page_language})
    return None


def _find_screen() -> str | None:
    """Return the screen that a request names. A page opened in a tab of its own is in none."""
    is_own_tab = request.method == "GET" and request.headers.get("Sec-Fetch-Dest") == "document"
    if is_own_tab or "/assets/" in request.path or request.path.startswith("/api/"):
        return None
    screen = request.args.get(_PARAMETER)
    if screen is None and request.referrer and is_own(request.referrer):
        screen = parse_qs(urlsplit(request.referrer).query).get(_PARAMETER, [""])[0]
    return screen if screen in SCREENS else None


def _admit_visitor() -> str | None:
    """Return the visitor's language if her own session, or the lack of one, may have the tour."""
    g.identity = None
    if token := cookies.get(cookies.SESSION):
        with suppress(NotSignedIn):
            kernel = current_app.extensions["kindhours"]
            g.identity = authenticate_token(token, kernel, request.environ)
    chosen = cookies.get_preference(cookies.LANGUAGE) or (g.identity and g.identity.language)
    page_language = (chosen or language()) if current_tour() else None
    # Only ``current_tour`` needed the visitor. The page then uses the screen's own session.
    del g.identity
    return page_language


def _finish_response(response: Response) -> Response:
    if screen := g.get("screen"):
        _keep_in_screen(response, screen)
        if current_tour():
            _change_policy(response, "frame-ancestors 'none'", "frame-ancestors 'self'")
            response.headers["X-Frame-Options"] = "SAMEORIGIN"
            response.headers["Referrer-Policy"] = "same-origin"
    elif request.path == STAGE_PATH and current_tour():
        _change_policy(response, "default-src 'none'", "default-src 'none'; frame-src 'self'")
    return response


def _keep_in_screen(response: Response, screen: str) -> None:
    """Confine a response's cookies, redirect and fragments to the screen.

    A screen can renew or end its session, but nobody can sign in to it with a password.
    """
    allowed = SCREEN_COOKIES if request.path.startswith("/session/") else _PAGE_COOKIES
    lines = [line for line in response.headers.getlist("Set-Cookie") if _name_in(line) in allowed]
    response.headers.setlist("Set-Cookie", lines)
    give_cookies_to(screen, response)
    if (response.location or "").startswith("/"):
        response.location = screen_url(response.location, screen)
    if response.mimetype == "text/html" and not response.is_streamed:
        html = response.get_data(as_text=True)
        response.set_data(_INCLUDE.sub(lambda path: screen_url(path[0], screen), html))


def _change_policy(response: Response, old: str, new: str) -> None:
    if policy := response.headers.get("Content-Security-Policy"):
        response.headers["Content-Security-Policy"] = policy.replace(old, new)


def _name_in(set_cookie: str) -> str:
    return set_cookie.partition("=")[0]
