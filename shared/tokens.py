"""Access tokens: signed by the volunteers service, checked by all without a database read.

EdDSA (Ed25519) JSON web tokens (RFC 7519, RFC 8037). A checked token is remembered in memory, so
that its signature costs once a process. Several public keys, one PEM behind the other, hold at a
time: so a key is changed, and nobody is signed out (docs/operate.md).
"""

import re
import zlib
from contextlib import suppress
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

import jwt
from jwt.utils import base64url_decode, base64url_encode

from shared.auth import Grant, Identity
from shared.refusal import Refusal

ISSUER = "kindhours"
_PEM = re.compile("-----BEGIN PUBLIC KEY-----.+?-----END PUBLIC KEY-----", re.DOTALL)
_RAW = -15  # deflated, without zlib's own header
_LONGEST = 64 * 1024
_MAX_NAME_LENGTH = 20  # the token must fit a cookie
_HEADER = "eyJhbGciOiJFZERTQSIsInR5cCI6IkpXVCJ9"  # {"alg":"EdDSA","typ":"JWT"}


class NotSignedIn(Refusal):
    """Raised when there is no token, or none that holds now."""

    zh = "请先登录。"
    en = "Please sign in first."


def sign(identity: Identity, private_key: str, *, at: datetime, minutes: int) -> str:
    """A token for ``identity`` that holds from ``at`` for ``minutes``. It is dated ``since`` where
    that is later: so it is none of those that ended at that moment."""
    claims: dict[str, Any] = {
        "iss": ISSUER,
        "sub": identity.volunteer_id,
        "num": identity.number,
        "lang": identity.language,
        "grants": [[grant.role, grant.organisation_path] for grant in identity.grants],
        "iat": max(int(at.timestamp()), identity.since),
        "exp": int((at + timedelta(minutes=minutes)).timestamp()),
    }
    if identity.provisional:
        claims["provisional"] = True
    if identity.session_id:
        claims["sid"] = identity.session_id
    if name := identity.name:
        claims["name"] = name if len(name) <= _MAX_NAME_LENGTH else f"{name[:_MAX_NAME_LENGTH]}…"
    return jwt.encode(claims, private_key, algorithm="EdDSA")


def short(token: str) -> str:
    """The same token for a cookie, in half the room or less: a browser need not keep more than
    4,096 bytes, and each role takes 150 of a token."""
    _, payload, signature = token.split(".")
    packed = zlib.compress(base64url_decode(payload), level=9, wbits=_RAW)
    return f"{base64url_encode(packed).decode()}.{signature}"


def verify(token: str, public_keys: str, at: datetime) -> Identity:
    """Who holds this token, short or not. Raises NotSignedIn when it is forged, foreign or over."""
    try:
        identity, expires = _checked(token, public_keys)
    except (jwt.InvalidTokenError, LookupError, TypeError, ValueError, zlib.error):
        raise NotSignedIn from None
    if at.timestamp() >= expires:
        raise NotSignedIn
    return identity


@lru_cache(maxsize=20_000)
def _checked(token: str, public_keys: str) -> tuple[Identity, int]:
    """Who it names, and until when; ``verify`` looks at the clock, which a test may set."""
    claims = _claims(_whole(token), _PEM.findall(public_keys))
    grants = tuple(Grant(str(role), str(path)) for role, path in claims["grants"])
    identity = Identity(
        str(claims["sub"]),
        claims["num"],
        grants,
        claims["lang"],
        provisional="provisional" in claims,
        session_id=str(claims.get("sid", "")),
        since=int(claims.get("iat", 0)),
        name=str(claims.get("name", "")),
    )
    return identity, int(claims["exp"])


def _claims(token: str, keys: list[str]) -> dict[str, Any]:
    """What stands in a token that one of these keys has signed."""
    for key in keys:
        with suppress(jwt.InvalidSignatureError):
            return jwt.decode(
                token,
                key,
                algorithms=["EdDSA"],
                issuer=ISSUER,
                options={"verify_exp": False, "verify_iat": False},
            )
    raise NotSignedIn


def _whole(token: str) -> str:
    """The token that ``short`` has made shorter; any other as it is."""
    packed, *others = token.split(".")
    if len(others) != 1:
        return token
    payload = zlib.decompressobj(_RAW).decompress(base64url_decode(packed), _LONGEST)
    return f"{_HEADER}.{base64url_encode(payload).decode()}.{others[0]}"
