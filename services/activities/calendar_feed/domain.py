"""Signed keys that give read-only access to a volunteer's calendar feed.

A key signs the volunteer's id and a renewal count, so nothing is stored for those who never use the
feed. Renewing invalidates all earlier keys.
"""

import base64
import binascii
import hmac

from shared.refusal import NotFound

_ID_BYTES, _RENEWAL_BYTES, _MAC_BYTES = 12, 4, 20


class NoSuchCalendar(NotFound):
    """Raised for an invalid or superseded calendar key."""

    zh = "没有这个日历，或其地址已更换。请在“我的报名”中重新复制地址。"
    en = "This calendar link is invalid or has been reset. Copy it again from “My shifts”."


def calendar_key(secret: bytes, volunteer_id: str, renewal_count: int) -> str:
    """Return a URL-safe key of 48 characters. ``volunteer_id`` is 24 hex digits."""
    body = bytes.fromhex(volunteer_id) + renewal_count.to_bytes(_RENEWAL_BYTES, "big")
    return base64.urlsafe_b64encode(body + _mac(secret, body)).decode()


def read_calendar_key(secret: bytes, key: str) -> tuple[str, int]:
    """Verify a key and return its volunteer id and renewal count. Raises NoSuchCalendar."""
    try:
        raw = base64.b64decode(key, altchars=b"-_", validate=True)
    except (binascii.Error, ValueError):
        raise NoSuchCalendar() from None
    body, mac = raw[: _ID_BYTES + _RENEWAL_BYTES], raw[_ID_BYTES + _RENEWAL_BYTES :]
    if not hmac.compare_digest(mac, _mac(secret, body)):
        raise NoSuchCalendar()
    return body[:_ID_BYTES].hex(), int.from_bytes(body[_ID_BYTES:], "big")


def _mac(secret: bytes, body: bytes) -> bytes:
    return hmac.digest(secret, b"calendar\x1f" + body, "sha256")[:_MAC_BYTES]
