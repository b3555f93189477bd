"""The confirmation that follows an action, carried to the next page in a cookie."""

import json
import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from typing import NamedTuple

from flask import Response, request

from shared.pages import cookies, words
from shared.pages.return_urls import safe_local_url

_MAX_COOKIE_LENGTH = 3000  # it shares a header of 8,000 characters with the session's cookie
_MAX_JSON_BYTES = 100_000
_KEPT_LENGTH = 100  # of each text, however large the Undo is
_NO_UNDO = ("本次改动较多，不能一键撤销。", " Too much was changed to undo it with one button.")


class Undo(NamedTuple):
    """The form that reverses an action: its URL and its fields."""

    action: str
    fields: Mapping[str, str] = {}


class NextStep(NamedTuple):
    """A link to what users often do after an action."""

    href: str
    zh: str
    en: str


class Notice(NamedTuple):
    text: str
    undo: Undo | None
    is_refusal: bool = False
    next_step: NextStep | None = None


def leave_notice(
    response: Response,
    zh: str,
    en: str,
    undo: Undo | None,
    *,
    is_refusal: bool = False,
    next_step: NextStep | None = None,
) -> None:
    """Set the cookie. If it would be too large, shorten the texts or else do without the Undo."""
    rest = (is_refusal, next_step)
    if undo and not _encode(zh[:_KEPT_LENGTH], en[:_KEPT_LENGTH], undo, *rest):
        undo = None
        zh += _NO_UNDO[0]
        en += _NO_UNDO[1]
    length = max(len(zh), len(en))
    while length:
        if payload := _encode(_shorten(zh, length), _shorten(en, length), undo, *rest):
            cookies.put(response, cookies.NOTICE, payload, seconds=60)
            return
        length = length * 3 // 4


def _shorten(text: str, length: int) -> str:
    return text if len(text) <= length else f"{text[:length]}…"


def _encode(*parts: object) -> str | None:
    """Return the cookie's value, or None if it would be too long."""
    content = json.dumps(parts, ensure_ascii=False).encode(errors="replace")
    payload = urlsafe_b64encode(zlib.compress(content)).decode()
    fits = len(payload) <= _MAX_COOKIE_LENGTH and len(content) <= _MAX_JSON_BYTES
    return payload if fits else None


def read_notice() -> Notice | None:
    """Return the notice that the previous request left, if any."""
    try:
        packed = urlsafe_b64decode(request.cookies[cookies.NOTICE])
        content = zlib.decompressobj().decompress(packed, _MAX_JSON_BYTES)
        zh, en, undo, is_refusal, link = json.loads(content)
        step = NextStep(*map(str, link)) if link else None
        return Notice(
            words.t(str(zh), str(en)),
            Undo(safe_local_url(str(undo[0])), dict(undo[1])) if undo else None,
            is_refusal=is_refusal is True,
            next_step=step._replace(href=safe_local_url(step.href)) if step else None,
        )
    except (LookupError, ValueError, TypeError, RecursionError, zlib.error):
        return None
