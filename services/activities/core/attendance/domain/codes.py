"""Rotating check-in codes, and the verification of signed values during key rotation.

A code derives from the shift and the server time, so generating and verifying it needs no database
access. It has two forms: a token for the QR code's URL, and six digits to type. Both are valid for
the current time step and the next (30 to 60 seconds by default), so a forwarded screenshot soon
expires.

A code shows that the volunteer can see the organiser's screen. For key rotation, see
docs/operate/daily.md.
"""

import base64
import binascii
import hmac
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import TypeVar

from shared.refusal import Conflict, Invalid, Refusal

DIGITS = 6
TOKEN_LENGTH = 39
MAX_SCREEN = 127  # it shares one byte with ``shared_day``
_SKEW = timedelta(seconds=2)  # tolerated clock difference between servers
_SHIFT_BYTES = 12
_STEP_BYTES = 4
_MAC_BYTES = 12
_BODY_BYTES = _SHIFT_BYTES + _STEP_BYTES + 1

T = TypeVar("T")


class CodeNotOurs(Invalid):
    """Raised when a token is malformed or its signature is invalid."""

    zh = "这不是有效的签到码，请扫描活动现场屏幕上的二维码。"
    en = "That is not a valid check-in code. Scan the QR code on the screen at the activity."


class CodeExpired(Conflict):
    zh = "签到码已过期（定时更换，截图无效），请扫描现场屏幕上的最新二维码。"
    en = (
        "That code has expired. It changes regularly, so screenshots do not "
        "work. Scan the code currently on the screen."
    )


class WrongDigits(Conflict):
    """Raised when digits match no shift that the volunteer can reach by typing.

    They may be the right ones of another county's activity, or of a shelter's. The message
    therefore does not call them wrong, and is the same as for a typing mistake.
    """

    zh = (
        "这组数字用不了。请核对现场屏幕上最新的6位数字；"
        "如果没有输错，请扫描二维码，或找现场负责人。"
    )
    en = (
        "Those digits did not work. Compare them with the 6 digits now on the screen. If they are "
        "the same, scan the QR code or ask the organiser."
    )


@dataclass(frozen=True, slots=True)
class Code:
    """The payload of a check-in code for one time step.

    ``shared_day`` means that the activity has other shifts that day, so the daily check-in limit
    spans several sign-ups. Carrying it in the code saves a read at check-in.

    ``screen`` is the number of whoever displays the code among the shift's presenters, or 0 if that
    is unknown. Only the token carries it.
    """

    shift_id: str
    step: int
    shared_day: bool
    screen: int = 0

    def body(self) -> bytes:
        shift = bytes.fromhex(self.shift_id)
        last_byte = 2 * self.screen + self.shared_day
        return shift + self.step.to_bytes(_STEP_BYTES, "big") + bytes([last_byte])


@dataclass(frozen=True, slots=True)
class Codes:
    """A generator and verifier of check-in codes. ``seconds`` is the length of a time step."""

    secret: bytes
    seconds: int = 30

    def at(self, shift_id: str, now: datetime, *, shared_day: bool, screen: int = 0) -> Code:
        """Return the code to display at ``now``. ``shift_id`` is 24 hex digits."""
        return Code(shift_id, self._step(now), shared_day, screen)

    def next_at(self, code: Code) -> datetime:
        """Return when the next code appears. ``code`` stays valid for one more step."""
        return datetime.fromtimestamp((code.step + 1) * self.seconds, UTC)

    def token(self, code: Code) -> str:
        """Encode the code as a URL-safe token of 39 characters."""
        body = code.body()
        raw = body + self._mac(b"token", body)[:_MAC_BYTES]
        return base64.urlsafe_b64encode(raw).decode()[:TOKEN_LENGTH]

    def digits(self, code: Code) -> str:
        """Return the code's six-digit form, which is the same on every screen."""
        body = replace(code, screen=0).body()
        number = int.from_bytes(self._mac(b"digits", body)[:8], "big")
        return str(number % 10**DIGITS).zfill(DIGITS)

    def read_token(self, token: str, now: datetime) -> Code:
        """Verify and decode a token. Raises CodeNotOurs, CodeExpired."""
        try:
            raw = base64.b64decode(token + "=", altchars=b"-_", validate=True)
        except (binascii.Error, ValueError):
            raise CodeNotOurs(field="token") from None
        body = raw[:_BODY_BYTES]
        mac = raw[_BODY_BYTES:]
        if not hmac.compare_digest(mac, self._mac(b"token", body)[:_MAC_BYTES]):
            raise CodeNotOurs(field="token")
        code = Code(
            shift_id=body[:_SHIFT_BYTES].hex(),
            step=int.from_bytes(body[_SHIFT_BYTES:-1], "big"),
            shared_day=bool(body[-1] % 2),
            screen=body[-1] // 2,
        )
        if code.step not in self._valid_steps(now):
            raise CodeExpired(field="token")
        return code

    def read_digits(self, shift_id: str, digits: str, now: datetime) -> Code:
        """Return the current code that matches the digits. Raises WrongDigits."""
        if code := self.match_digits(shift_id, digits, now):
            return code
        raise WrongDigits(field="digits")

    def match_digits(self, shift_id: str, digits: str, now: datetime) -> Code | None:
        """Return the current code that matches the digits, if any."""
        for step in reversed(self._valid_steps(now)):
            for shared_day in (False, True):
                code = Code(shift_id, step, shared_day)
                if hmac.compare_digest(self.digits(code).encode(), digits.encode()):
                    return code
        return None

    def _step(self, at: datetime) -> int:
        return int(at.timestamp()) // self.seconds

    def _valid_steps(self, now: datetime) -> range:
        """Return the previous and current steps, plus the next if it is within the clock skew."""
        return range(self._step(now) - 1, self._step(now + _SKEW) + 1)

    def _mac(self, purpose: bytes, body: bytes) -> bytes:
        # Not hmac.digest, which hands the interpreter to another thread even for a few bytes.
        return hmac.new(self.secret, purpose + b"\x1f" + body, "sha256").digest()


def read_with_any_key(keys: Sequence[bytes], read: Callable[[bytes], T]) -> T:
    """Return ``read(key)`` for the first key that works, or raise the newest key's error."""
    first_error: Refusal | None = None
    for key in keys:
        try:
            return read(key)
        except Refusal as error:
            first_error = first_error or error
    raise first_error or ValueError("there is no key")
