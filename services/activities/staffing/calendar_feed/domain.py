"""Signed keys that give read-only access to a volunteer's calendar feed.

A key signs the volunteer's id, a renewal count and the account's generation, so nothing is stored
for those who never use the feed. A renewal or a new generation invalidates all earlier keys.

The renewal count rises when the volunteer resets this link. The generation is a number that revokes
all of an account's links at once, as when its owner signs out everywhere.
"""

import base64
import binascii
import hmac
import json
from collections.abc import Iterable, Mapping
from datetime import timedelta
from typing import NamedTuple

from services.activities.core.programme.domain.typed_texts import SIGN_UP_TEXTS
from shared.refusal import NotFound, NotYet

FEED_PATH = "/my/shifts/calendar.ics"
MAX_REVOCATION_DELAY = timedelta(minutes=30)
_ID_BYTES = 12
_RENEWAL_BYTES = 4
_GENERATION_BYTES = 6
_MAC_BYTES = 20


class CalendarKey(NamedTuple):
    volunteer_id: str
    renewal_count: int
    generation: int


class CalendarPaused(NotYet):
    """Raised while this service cannot know whether a link has ended."""

    zh = "日历暂时无法更新，请稍后再试。"
    en = "The calendar cannot be updated at the moment. Try again later."


class NoSuchCalendar(NotFound):
    zh = "没有这个日历，或其地址已更换。请在“我的报名”中重新复制地址。"
    en = "This calendar link is invalid or has been reset. Copy it again from “My shifts”."


def calendar_key(secret: bytes, volunteer_id: str, renewal_count: int, generation: int = 0) -> str:
    """Return a URL-safe key of 48 characters, or 56 after generation 0. The id is 24 hex digits."""
    body = bytes.fromhex(volunteer_id) + renewal_count.to_bytes(_RENEWAL_BYTES, "big")
    if generation:
        body += generation.to_bytes(_GENERATION_BYTES, "big")
    return base64.urlsafe_b64encode(body + _mac(secret, body)).decode()


def read_calendar_key(secret: bytes, key: str) -> CalendarKey:
    """Verify a key and return what it signs. Raises NoSuchCalendar."""
    try:
        raw = base64.b64decode(key, altchars=b"-_", validate=True)
    except (binascii.Error, ValueError):
        raise NoSuchCalendar() from None
    body = raw[:-_MAC_BYTES]
    mac = raw[-_MAC_BYTES:]
    if not hmac.compare_digest(mac, _mac(secret, body)):
        raise NoSuchCalendar()
    counters = body[_ID_BYTES:]
    return CalendarKey(
        body[:_ID_BYTES].hex(),
        int.from_bytes(counters[:_RENEWAL_BYTES], "big"),
        int.from_bytes(counters[_RENEWAL_BYTES:], "big"),
    )


def digest_texts(secret: bytes, sign_ups: Iterable[Mapping[str, object]]) -> str:
    """Return a digest of the sign-ups' texts. It is keyed, so it confirms no guess at a name."""
    texts = {str(row["_id"]): [row.get(name) for name in SIGN_UP_TEXTS] for row in sign_ups}
    body = json.dumps(texts, sort_keys=True).encode()
    return hmac.digest(secret, b"calendar texts\x1f" + body, "sha256").hex()


def _mac(secret: bytes, body: bytes) -> bytes:
    return hmac.digest(secret, b"calendar\x1f" + body, "sha256")[:_MAC_BYTES]
