"""Records, secrets and rules of kiosks."""

import hashlib
import hmac
import secrets
from datetime import datetime, timedelta
from typing import Literal, NamedTuple, NotRequired, TypedDict

from services.activities.core.attendance.domain.check_in_rules import TooEarly
from shared.refusal import Conflict, Forbidden, Invalid, NotFound, TooMany

CODE_DIGITS = 10
PAIRING_DIGITS = 12
VOLUNTEER_NUMBER_DIGITS = 12
PAIRING_LIFETIME = timedelta(minutes=10)
MAX_WRONG_CODES = 10
WRONG_CODES_WINDOW = timedelta(minutes=2)
MAX_REVOCATION_DELAY = timedelta(hours=24)
"""How outdated this service's copy of the generations may be before kiosk codes are refused.

It is longer than for calendar links, so that check-in outlasts an outage of other services.
"""

KioskStatus = Literal["waiting", "expired", "active", "paused", "revoked"]


class Kiosk(TypedDict):
    """A document of ``kiosks``. It is never deleted, so it is also the log of who did what."""

    _id: str
    place_id: str
    name: str
    created_by: str
    created_at: datetime
    pairing_hash: str
    token_hash: NotRequired[str]
    paired_at: NotRequired[datetime]
    last_used_at: NotRequired[datetime]
    revoked_by: NotRequired[str]
    revoked_at: NotRequired[datetime]


class KioskCode(TypedDict):
    """A document of ``kiosk_codes``. The code is encrypted, to be shown again."""

    _id: str  # the volunteer's id
    encrypted: bytes
    code_hash: str  # keyed, to find the owner
    key_id: str
    created_at: datetime
    generation: NotRequired[int]  # of the owner's account


class CodeState(NamedTuple):
    """A person's valid kiosk code, if any, and whether hers ended with an earlier generation."""

    digits: str | None
    has_ended: bool


class NoSuchKiosk(NotFound):
    zh = "没有这台签到机。"
    en = "This kiosk does not exist."


class PairingCodeWrong(Invalid):
    zh = "配对码不正确、已使用或已过期，请工作人员重新添加签到机。"
    en = "That pairing code is incorrect, used or expired. Ask staff to add the kiosk again."


class KioskNotPaired(Forbidden):
    zh = "这台设备未配对或已停用，请联系工作人员。"
    en = "This device is not paired, or has been revoked. Ask a member of staff."


class KioskPaused(Conflict):
    zh = "该阵地已停用，签到机暂停使用。请找负责人签到、签退。"
    en = "This venue is out of use, so the kiosk is paused. Please ask the organiser."


class KioskCodesPaused(Conflict):
    """Raised while this service cannot know whether a kiosk code has ended."""

    zh = "签到号暂时不能使用，请扫描手机上的个人码，或找负责人签到、签退。"
    en = "Kiosk codes are paused. Scan the personal code on your phone, or ask the organiser."


class NoShiftAtKiosk(Conflict):
    """Raised alike for an unknown code and for a person without a shift at the venue."""

    zh = "号码不正确，或您今天在这里没有场次。请重试，或联系负责人。"
    en = "That code is incorrect, or you have no shift here today. Try again or ask the organiser."


class TooEarlyAtKiosk(TooEarly):
    """Raised in place of TooEarly, which would show bystanders when she will be back."""

    problem_type = TooEarly.problem_type
    zh = "现在不能签到。场次开始前{minutes}分钟起可以签到。"
    en = "You cannot check in now. Check-in opens {minutes} minutes before a shift."


class NotAKioskCode(Invalid):
    """Raised for digits with the length of a volunteer number, which are not looked up."""

    zh = "您输入的可能是志愿者编号。请输入10位签到号：在手机上点“签到”，再点“我的个人码”。"
    en = (
        "That looks like a volunteer number. Enter your 10-digit kiosk code: "
        "on your phone, tap Check in, then My personal code."
    )


class OwnKiosk(Forbidden):
    """Raised for the person who added the kiosk, who could have paired any device."""

    zh = "这台签到机是您添加的，您不能用它给自己签到。请另一位负责人为您点名。"
    en = "You added this kiosk, so you cannot use it. Ask another organiser for a roll call."


class TooManyWrongCodes(TooMany):
    """Raised after too many wrong codes from one kiosk or, for pairing, one address."""

    zh = "输错次数过多，请{seconds}秒后再试。"
    en = "Too many incorrect codes. Try again in {seconds} s."


class NoCodeForInactive(Conflict):
    zh = "该账号已停用、注销或合并，不能领取签到号。"
    en = "This account is suspended, closed or merged, so it cannot have a kiosk code."


def new_kiosk_code() -> str:
    return str(secrets.randbelow(10**CODE_DIGITS)).zfill(CODE_DIGITS)


def derive_pairing_code(key: bytes, kiosk_id: str) -> str:
    """Derive the pairing code, so that it can be shown again without being stored."""
    digest = hmac.digest(key, f"kiosk pairing\x1f{kiosk_id}".encode(), "sha256")
    return str(int.from_bytes(digest, "big") % 10**PAIRING_DIGITS).zfill(PAIRING_DIGITS)


def derive_token(key: bytes, kiosk_id: str, command: str) -> str:
    """Return a token that is random, except that a retry of ``command`` gets the same."""
    message = f"kiosk token\x1f{kiosk_id}\x1f{command or secrets.token_hex()}"
    return hmac.digest(key, message.encode(), "sha256").hex()


def hash_token(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()


def hash_digits(key: bytes, digits: str) -> str:
    """Hash a kiosk code or pairing code. Without a key, all digits could be tried."""
    return hmac.digest(key, f"kiosk digits\x1f{digits}".encode(), "sha256").hex()


def group_digits(code: str) -> str:
    """Format a code for reading aloud and typing: 1234 5678 90."""
    return " ".join(code[start : start + 4] for start in range(0, len(code), 4))


def mask_name(name: str) -> str:
    """Leave enough of a name for its owner to recognise: 王*英, 李*."""
    return f"{name[0]}*{name[-1]}" if len(name) > 2 else f"{name[:-1]}*"


def get_status(kiosk: Kiosk, now: datetime, *, is_venue_open: bool) -> KioskStatus:
    if "revoked_at" in kiosk:
        return "revoked"
    if "paired_at" not in kiosk:
        return "waiting" if now < kiosk["created_at"] + PAIRING_LIFETIME else "expired"
    return "active" if is_venue_open else "paused"
