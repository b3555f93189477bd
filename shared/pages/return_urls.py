"""Validate return URLs to prevent open redirects."""

from urllib.parse import quote, urlsplit


def quote_local_url(url: str) -> str:
    """Return ``url`` quoted for a query string, or "/" if it points to another site."""
    return quote(safe_local_url(url), safe="/")


def safe_local_url(url: str | None) -> str:
    """Return ``url`` if it is a path on this site, otherwise "/"."""
    url = (url or "").rstrip("?")
    parts = urlsplit(url)
    is_relative = not parts.scheme and not parts.netloc and "\\" not in url
    is_clean = url.isprintable() and not url.startswith("//")
    return url if is_relative and is_clean and url.startswith("/") else "/"
