"""Build and parse a certificate's signed text, for offline verification.

The text is inside the PDF and on the verification page, and some printed certificates have it as a
second QR code. It is human-readable, and its last line holds the key id and the signature:

    志愿服务记录证明
    编号：20261121-7K3M9Q2XAB
    …
    Ed25519 3f2a9c0d1e4b5a67 <86 characters>

The signature covers every byte before it.
"""

import base64
import binascii
import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from services.hours.benefits.certificates.domain.lines import (
    count_times_served,
    stated_period,
    sum_uncounted_minutes,
)

# The groups are the signed message (up to the space after the key id), the key id and the
# signature.
_SIGNED = re.compile(r"(.+\nEd25519 ([0-9a-f]{16}) )([A-Za-z0-9_-]{86})", re.DOTALL)
_TITLES = {"zh": "志愿服务记录证明", "en": "Certificate of volunteer service"}
_IMPORTED = {"zh": "，导入 {} 分钟", "en": ", imported: {} min"}
_UNCOUNTED = {"zh": "（{} 分钟无具体日期，不计次数）", "en": " ({} min without a day add no times)"}
_PERIODS = {"zh": "{} 至 {}", "en": "{} to {}"}
_NO_PERIOD = {"zh": "未注明", "en": "not stated"}
_ROWS = {
    "zh": (
        "编号：{_id}",
        "志愿者：{name}，{number}",
        "期间：{period}",
        "服务时间：{minutes} 分钟，{services} 次",
        "其中签到 {checked_in} 分钟，补录 {back} 分钟{imported}",
        "出具单位：{issuer}",
        "出具日期：{issued_on}",
    ),
    "en": (
        "Number: {_id}",
        "Volunteer: {name}, {number}",
        "Period: {period}",
        "Service time: {minutes} min, times served: {services}",
        "Checked in: {checked_in} min, back-entered: {back} min{imported}",
        "Issued by: {issuer}",
        "Date: {issued_on}",
    ),
}


class SignedText(NamedTuple):
    """The parts of a signed text."""

    message: bytes
    key_id: str
    signature: bytes


class NotSigned(ValueError):
    """Raised when a text is not a complete signed certificate text."""


def text_to_sign(certificate: Mapping[str, Any], key_id: str) -> str:
    """Return the text to sign: eight lines of content and the prefix of the signature line."""
    back_minutes = certificate["back_minutes"]
    imported = certificate.get("imported_minutes", 0)
    language = certificate["language"]
    period = stated_period(certificate)
    values = {
        **{key: certificate[key] for key in ("_id", "issued_on", "minutes")},
        "period": _PERIODS[language].format(*period) if period else _NO_PERIOD[language],
        "name": _on_one_line(certificate["person"]["name"]),
        "number": certificate["person"]["number"],
        "services": count_times_served(certificate),
        "checked_in": certificate["minutes"] - back_minutes - imported,
        "imported": _describe_imported(certificate),
        "back": back_minutes,
        "issuer": _on_one_line(certificate["issuer"]["name"]),
    }
    rows = [_TITLES[language], *(row.format_map(values) for row in _ROWS[language])]
    return "\n".join([*rows, f"Ed25519 {key_id} "])


def _describe_imported(certificate: Mapping[str, Any]) -> str:
    """Word the imported minutes, and the part of them that adds nothing to the times served."""
    if not (minutes := certificate.get("imported_minutes")):
        return ""
    text = _IMPORTED[certificate["language"]].format(minutes)
    if uncounted := sum_uncounted_minutes(certificate):
        text += _UNCOUNTED[certificate["language"]].format(uncounted)
    return text


def encode_signature(signature: bytes) -> str:
    """Encode a signature as URL-safe base64 without padding."""
    return base64.urlsafe_b64encode(signature).decode().rstrip("=")


def decode_signature(encoded: str) -> bytes:
    """Decode a signature. Raises NotSigned unless the encoding is canonical."""
    try:
        signature = base64.urlsafe_b64decode(encoded + "=" * (-len(encoded) % 4))
    except (ValueError, binascii.Error):
        raise NotSigned("the signature cannot be read") from None
    if encode_signature(signature) != encoded:
        raise NotSigned("the signature cannot be read")
    return signature


def parse_signed_text(text: str) -> SignedText:
    """Split a signed text into message, key id and signature. Raises NotSigned."""
    match = _SIGNED.fullmatch(text)
    if match is None:
        raise NotSigned("this is not a certificate text, or it is incomplete")
    return SignedText(match[1].encode(), match[2], decode_signature(match[3]))


def _on_one_line(text: str) -> str:
    """Collapse white space, so that a name cannot add a line to the signed text."""
    return " ".join(text.split())
