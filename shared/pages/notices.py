"""The confirmation that follows an action, carried to the next page in a cookie."""

import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping
from typing import NamedTuple

from flask import Response, request

from shared.pages import cookies, words
from shared.pages.return_urls import safe_local_url

_MAX_COOKIE_LENGTH = 3000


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
    parts = [zh, en, undo, is_refusal, next_step]
    payload = urlsafe_b64encode(json.dumps(parts).encode()).decode()
    cookies.put(response, cookies.NOTICE, payload[:_MAX_COOKIE_LENGTH], seconds=60)


def read_notice() -> Notice | None:
    """Return the notice that the previous request left, if any."""
    try:
        zh, en, *rest = json.loads(urlsafe_b64decode(request.cookies[cookies.NOTICE]))
        undo = rest[0] if rest else None
        step = NextStep(*map(str, rest[2])) if rest[2:] and rest[2] else None
        return Notice(
            words.t(str(zh), str(en)),
            Undo(safe_local_url(str(undo[0])), dict(undo[1])) if undo else None,
            is_refusal=rest[1:2] == [True],
            next_step=step._replace(href=safe_local_url(step.href)) if step else None,
        )
    except (LookupError, ValueError, TypeError):
        return None
