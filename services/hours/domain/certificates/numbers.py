"""Generate, parse and format certificate numbers and verification codes."""

import hashlib
import re
from datetime import date

# Crockford's base 32: no letter looks like a digit on paper.
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
CODE_LENGTH = 16
_LENGTH = 10
_LOOKALIKES = str.maketrans({"O": "0", "I": "1", "L": "1"})
NUMBER = re.compile(rf"[0-9]{{8}}-[{ALPHABET}]{{{_LENGTH}}}")


def certificate_number(issued_on: date, seed: str) -> str:
    """Return a number like "20261121-7K3M9Q2XAB": the date and 50 bits of the hash of ``seed``.

    The result is deterministic, so a command retried on the same day finds its certificate.
    """
    bits = int.from_bytes(hashlib.sha256(f"certificate\x1f{seed}".encode()).digest()[:8])
    return f"{issued_on:%Y%m%d}-{encode_base32(bits, _LENGTH)}"


def encode_base32(bits: int, length: int) -> str:
    """Encode the lowest ``5 * length`` bits in base 32."""
    return "".join(ALPHABET[bits >> 5 * place & 31] for place in reversed(range(length)))


def parse_number(user_input: str) -> str | None:
    """Return the certificate number a user entered, normalised, or None if it is malformed."""
    text = _normalise(user_input)
    number = f"{text[:8]}-{text[8:]}"
    return number if NUMBER.fullmatch(number) else None


def parse_code(user_input: str) -> str:
    """Normalise a verification code, ignoring case, spaces and hyphens."""
    return _normalise(user_input)


def format_code(code: str) -> str:
    """Format a code for printing: "7K3M 9Q2X AB4D 0WTP"."""
    return " ".join(code[start : start + 4] for start in range(0, len(code), 4))


def _normalise(user_input: str) -> str:
    return re.sub(r"[\s-]", "", user_input).upper().translate(_LOOKALIKES)[:64]
