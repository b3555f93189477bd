"""The site's own address, which a proxy in front may have replaced in the Host header."""

from urllib.parse import urlsplit

from flask import Response, current_app, request

_USUAL_PORTS = {"http": 80, "https": 443}
_LOOPBACK = ("127.0.0.1", "::1", "localhost")


def is_own(url: str) -> bool:
    """Check that an Origin or Referer is PUBLIC_URL's, or names the host that was asked."""
    public_url: str = current_app.extensions["kindhours"].settings.public_url
    try:
        return urlsplit(url).netloc == request.host or _origin(url) == _origin(public_url)
    except ValueError:
        return False


def is_navigation() -> bool:
    """Check that a browser asks for a page, rather than for a picture or for data.

    Werkzeug's ``accept_mimetypes.best`` would not do: Chromium's "text/html,…,
    application/signed-exchange;v=b3;q=0.7" makes it the last type, which is the most specific.
    """
    return request.headers.get("Accept", "").startswith("text/html")


def is_direct_loopback() -> bool:
    """Check that the request comes from this machine, through no proxy but our nginx.

    Only nginx sees the client's own forwarding headers, so it reports on them in a header.
    The host check stops DNS rebinding and proxies that add no header.
    """
    return (
        request.headers.get("X-Direct-Loopback") == "1"
        and request.remote_addr in _LOOPBACK
        and urlsplit(f"//{request.host}").hostname in _LOOPBACK
    )


def make_redirect_relative(response: Response) -> Response:
    """Take the host out of the router's own redirects, such as the one that adds a slash."""
    if response.status_code == 308 and request.routing_exception:
        response.location = "/" + response.location.split("/", 3)[3].lstrip("/")
    return response


def _origin(url: str) -> tuple[str, bytes, int | None]:
    parts = urlsplit(url)
    if not parts.hostname:
        raise ValueError("no host")
    return parts.scheme, parts.hostname.encode("idna"), parts.port or _USUAL_PORTS.get(parts.scheme)
