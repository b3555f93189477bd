"""Personal QR codes, which identify a volunteer to an organiser's phone even offline.

A code is a volunteer id and local date, signed together with the account's generation. The offline
roster holds only hashes of the codes, so the phone can recognise them but not generate them. A code
only identifies the volunteer; the organiser records the attendance.

Raising the account's generation ends the codes that were signed before.
"""

import base64
import binascii
import hashlib
import hmac
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from shared.refusal import Conflict, Invalid

PREFIX = "KH1-"
CODE_LENGTH = len(PREFIX) + 36  # the 27 bytes of person, day and MAC, in Base64
_PERSON_BYTES = 12
_DAY_BYTES = 3
_MAC_BYTES = 12
_BODY_BYTES = _PERSON_BYTES + _DAY_BYTES
_HASH_LENGTH = 24


class PersonalCodeNotOurs(Invalid):
    """Raised when a personal code is malformed or its signature is invalid."""

    zh = "这不是有效的个人码，请志愿者打开“我的个人码”页面出示。"
    en = "That is not a valid personal code. Ask the volunteer to open their personal code page."


class PersonalCodeOver(Conflict):
    zh = "这是{day:date}的个人码，已失效。请志愿者出示今天的个人码。"
    en = "This personal code is for {day:date} and has expired. Ask the volunteer for today's code."


@dataclass(frozen=True, slots=True)
class PersonalCodes:
    """A generator and verifier of personal codes. ``zone`` determines the local date."""

    secret: bytes
    zone: ZoneInfo

    def generate(self, volunteer_id: str, day: date, generation: int = 0) -> str:
        """Return a volunteer's 40-character code for a local date. The id is 24 hex digits."""
        body = bytes.fromhex(volunteer_id) + day.toordinal().to_bytes(_DAY_BYTES, "big")
        raw = body + self._mac(body, generation)
        return PREFIX + base64.urlsafe_b64encode(raw).decode()

    def daily_hashes(
        self, volunteer_id: str, opens: datetime, closes: datetime, generation: int = 0
    ) -> list[str]:
        """Return the hash of the volunteer's code for each day from ``opens`` to ``closes``."""
        first, last = (moment.astimezone(self.zone).date() for moment in (opens, closes))
        days = (first + timedelta(days=n) for n in range((last - first).days + 1))
        return [hash_code(self.generate(volunteer_id, day, generation)) for day in days]

    def read(
        self,
        code: str,
        at: datetime,
        list_generations: Callable[[str], Iterable[int]] = lambda _: [0],
    ) -> str:
        """Verify a code presented at ``at`` and return the volunteer id.

        ``list_generations`` returns the generations to accept for a volunteer id.
        Raises PersonalCodeNotOurs, PersonalCodeOver.
        """
        try:
            raw = base64.b64decode(code.removeprefix(PREFIX), altchars=b"-_", validate=True)
        except (binascii.Error, ValueError):
            raise PersonalCodeNotOurs(field="code") from None
        body = raw[:_BODY_BYTES]
        mac = raw[_BODY_BYTES:]
        volunteer_id = body[:_PERSON_BYTES].hex()
        if not code.startswith(PREFIX) or not any(
            hmac.compare_digest(mac, self._mac(body, generation))
            for generation in list_generations(volunteer_id)
        ):
            raise PersonalCodeNotOurs(field="code")
        day = date.fromordinal(int.from_bytes(body[_PERSON_BYTES:], "big"))
        if day != at.astimezone(self.zone).date():
            raise PersonalCodeOver(field="code", day=day.isoformat())
        return volunteer_id

    def _mac(self, body: bytes, generation: int) -> bytes:
        suffix = str(generation).encode() if generation else b""
        return hmac.digest(self.secret, b"person\x1f" + body + suffix, "sha256")[:_MAC_BYTES]


def hash_code(code: str) -> str:
    """Hash a code for the offline roster. The hash must match the one computed in the browser."""
    return hashlib.sha256(code.encode()).hexdigest()[:_HASH_LENGTH]
