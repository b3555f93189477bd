"""Signed tokens that record who downloaded a shift's offline roster, and when.

The phone sends the token back when it syncs. This gives the server the organiser and the earliest
valid check-in time without storing anything.
"""

import base64
import binascii
import hmac
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from shared.refusal import Forbidden, Invalid

_ID_BYTES = 12
_TIME_BYTES = 6
_MAC_BYTES = 16
_BODY_BYTES = 2 * _ID_BYTES + _TIME_BYTES
MAX_TOKEN_LENGTH = 80
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


class NoPreparation(Invalid):
    """Raised when the roster token is invalid or belongs to another shift."""

    zh = "本机保存的名单无效，请联网后重新保存名单。"
    en = "The roster saved on this phone is not valid. Save it again when you are online."


class PreparedByAnother(Forbidden):
    zh = "名单由另一位负责人保存在本机，请由其本人登录后发送。记录仍保留在本机。"
    en = (
        "Another organiser saved this roster. Ask them to sign in and send the records, "
        "which are still saved on this phone."
    )


@dataclass(frozen=True, slots=True)
class RosterDownload:
    """A roster download: the shift, the organiser's volunteer id and the server time."""

    shift_id: str
    by: str
    at: datetime

    def check_matches(self, shift_id: str, by: str) -> None:
        """Check the shift and organiser. Raises NoPreparation, PreparedByAnother."""
        if self.shift_id != shift_id:
            raise NoPreparation(field="prepared")
        if self.by != by:
            raise PreparedByAnother(field="prepared")


def sign_roster_token(download: RosterDownload, secret: bytes) -> str:
    """Encode a download as a signed, URL-safe token."""
    ids = bytes.fromhex(download.shift_id) + bytes.fromhex(download.by)
    millis = (download.at - _EPOCH) // timedelta(milliseconds=1)
    body = ids + millis.to_bytes(_TIME_BYTES, "big")
    return base64.urlsafe_b64encode(body + _mac(body, secret)).decode().rstrip("=")


def read_roster_token(token: str, secret: bytes) -> RosterDownload:
    """Verify and decode a roster token. Raises NoPreparation."""
    try:
        raw = base64.b64decode(token + "=" * (-len(token) % 4), altchars=b"-_", validate=True)
    except (binascii.Error, ValueError):
        raise NoPreparation(field="prepared") from None
    body = raw[:_BODY_BYTES]
    mac = raw[_BODY_BYTES:]
    if not hmac.compare_digest(mac, _mac(body, secret)):
        raise NoPreparation(field="prepared")
    at = _EPOCH + timedelta(milliseconds=int.from_bytes(body[2 * _ID_BYTES :], "big"))
    return RosterDownload(body[:_ID_BYTES].hex(), body[_ID_BYTES : 2 * _ID_BYTES].hex(), at)


def _mac(body: bytes, secret: bytes) -> bytes:
    return hmac.digest(secret, b"prepared\x1f" + body, "sha256")[:_MAC_BYTES]
