"""Apply the security baseline's idle limit and address ranges to a request.

A staff token carries the time of its session's last recorded action, so every service enforces the
limit without a database read. Pages record a newer action by renewing the token.
"""

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any
from urllib.parse import unquote, urlsplit

from flask import request

from shared.baseline import Baseline, Purpose
from shared.security.auth import Identity
from shared.security.tokens import NotSignedIn

_SCREEN = re.compile(r"/onsite/[^/]+/screen(/now|/code\.svg)?")
_POLL = re.compile(
    r"/onsite/([^/]+/(list|now|fresh|prepare|offline)|worker\.js)"
    r"|/c/attendances/[^/]+/now"
    r"|.*/parts/.*"
)
_RECORD_SECONDS = 60
_MAX_RENEWED_URL_LENGTH = 2_000


def apply_limits(
    identity: Identity, baseline: Baseline, environ: Mapping[str, Any], at: datetime
) -> Identity:
    """Return the identity that counts for this request. Raises NotSignedIn.

    ``rank`` is "volunteer", "staff" or "administrator". ``active_at`` is the last recorded action
    in Unix seconds, or 0 without an idle limit. An administrator outside the allowed networks stays
    signed in, but has no roles for this request.
    """
    if identity.rank is None:  # issued before the baseline was turned on
        raise NotSignedIn
    is_idle = (
        identity.active_at and at.timestamp() - identity.active_at > baseline.idle_minutes * 60
    )
    if is_idle and not _SCREEN.fullmatch(environ["PATH_INFO"]):
        raise NotSignedIn
    address = environ.get("REMOTE_ADDR", "")
    if identity.rank == "administrator" and not baseline.admits_administrator(address):
        return identity.restrict("network")
    return identity


def get_purpose(url: str) -> Purpose:
    """Classify the current request, which is for ``url`` or renews the token on its way there."""
    path = url.partition("?")[0]
    if _SCREEN.fullmatch(path):
        return "screen"
    if _POLL.fullmatch(path):
        return "poll"
    is_reload = path == "/kiosk" or (request.method == "GET" and _is_referrer(url))
    return "reload" if is_reload else "action"


def _is_referrer(url: str) -> bool:
    try:
        referrer = urlsplit(request.headers.get("Referer", ""))
    except ValueError:
        return False
    return unquote(f"{referrer.path}?{referrer.query}").rstrip("?") == unquote(url).rstrip("?")


def is_unrecorded_action(
    identity: Identity, url: str, baseline: Baseline | None, at: datetime
) -> bool:
    """Return whether the request should renew the token, to restart the idle limit.

    A renewal sends the request again. An upload therefore leaves it to the next page if it can.
    """
    if not (baseline and identity.active_at) or len(url) > _MAX_RENEWED_URL_LENGTH:
        return False
    is_upload = request.mimetype == "multipart/form-data"
    seconds = baseline.idle_minutes * 60 // 2 if is_upload else _RECORD_SECONDS
    return at.timestamp() - identity.active_at >= seconds and get_purpose(url) == "action"
