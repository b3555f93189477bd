"""Access tokens: signed by the volunteers service and verified without a database read.

They are EdDSA (Ed25519) JSON web tokens (RFC 7519, RFC 8037). Verification is cached per process.
Several concatenated PEM public keys can be valid at once, so keys can be rotated without signing
anyone out (docs/operate/daily.md).

Every token has ``iss``, ``exp``, ``iat`` (read back as ``Identity.since``), ``sub`` (the
volunteer's id), ``num`` (the volunteer number), ``lang`` and ``grants`` (pairs of a role and the
organisation subtree in which it applies). The other claims are left out when false, zero or empty,
and as noted.

provisional  Staff issued the code that set the password, or entered the phone number used to sign
             in, and no second person has confirmed the owner: no powers, only some commands.
limited      Signed in without a password, as by SMS code: no powers, no changes to the account.
proof        The evidence of identity, "phone" or "staff". Left out for "password", the only proof
             that allows powers.
gen          The account's generation (generations.py).
sid          The session's id.
children     The ids of the children linked to this guardian.
name         The name for the page header.
branch       The part of the organisation tree, such as a county, whose site the person sees. It
             grants no access. Left out if there are grants, since their paths then decide.
baseline     Present only under the security baseline. It lists three values:
             rank         "volunteer", "staff" or "administrator", which selects the rules;
             active_at    the last recorded action in Unix seconds, or 0 without an idle limit;
             restriction  "second_factor" if powers are withheld until one is set up, or None.
                          The other restriction, "network", is decided for each request.
"""

import re
import zlib
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

import jwt
from jwt.utils import base64url_decode, base64url_encode

from shared.refusal import Refusal
from shared.security.auth import Grant, Identity

ISSUER = "kindhours"
_PEM = re.compile("-----BEGIN PUBLIC KEY-----.+?-----END PUBLIC KEY-----", re.DOTALL)
_RAW = -15  # deflated, without zlib's own header
_MAX_PAYLOAD_BYTES = 64 * 1024
_MAX_NAME_LENGTH = 20  # the token must fit a cookie
_MAX_COOKIE_LENGTH = 4_080  # 4,096 bytes less the cookie's name
_MALFORMED_TOKEN_ERRORS = (jwt.InvalidTokenError, LookupError, TypeError, ValueError, zlib.error)
_MAX_AHEAD = timedelta(hours=1)
_MAX_CACHED_TOKENS = 2_000
_HEADER = "eyJhbGciOiJFZERTQSIsInR5cCI6IkpXVCJ9"  # {"alg":"EdDSA","typ":"JWT"}


class NotSignedIn(Refusal):
    """Raised when the access token is missing, invalid, expired or revoked."""

    zh = "请先登录。"
    en = "Please sign in first."


def sign(identity: Identity, private_key: str, *, at: datetime, minutes: int) -> str:
    """Issue a token for ``identity``, valid for ``minutes`` from ``at``.

    The caller sets ``identity.since`` to the account's revocation time: tokens issued before it
    are refused. The issue time is raised to it if need be, so that the new token is accepted.
    """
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
    if identity.limited:
        claims["limited"] = True
    if identity.proof != "password":
        claims["proof"] = identity.proof
    optional = {
        "gen": identity.generation,
        "sid": identity.session_id,
        "children": identity.child_ids,
        "branch": "" if identity.grants else identity.home_branch_id,
    }
    claims |= {key: value for key, value in optional.items() if value}
    if identity.rank:
        claims["baseline"] = [identity.rank, identity.active_at, identity.restriction]
    if name := identity.name:
        claims["name"] = name if len(name) <= _MAX_NAME_LENGTH else f"{name[:_MAX_NAME_LENGTH]}…"
    token = jwt.encode(claims, private_key, algorithm="EdDSA")
    if identity.child_ids and len(compress_token(token)) > _MAX_COOKIE_LENGTH:
        # Only near the limit on roles: signing in matters more than the oldest child's link.
        shorter = replace(identity, child_ids=identity.child_ids[:-1])
        return sign(shorter, private_key, at=at, minutes=minutes)
    return token


def compress_token(token: str) -> str:
    """Compress a token for a cookie. Cookies hold 4,096 bytes, and each grant adds about 150."""
    _, payload, signature = token.split(".")
    packed = zlib.compress(base64url_decode(payload), level=9, wbits=_RAW)
    return f"{base64url_encode(packed).decode()}.{signature}"


def verify(token: str, public_keys: str, at: datetime) -> Identity:
    """Return the identity in a plain or compressed token. Raises NotSignedIn if not valid now."""
    try:
        identity, expires = _decode_token(token, public_keys)
    except _MALFORMED_TOKEN_ERRORS:
        raise NotSignedIn from None
    # A token signed while the clock ran far ahead would stay valid long after the clock is reset.
    # ``< expires`` exempts one whose issue time alone is ahead, because ``sign`` raised it to a
    # revocation time in the future. Refusing that would lock the account out until near that time.
    is_from_fast_clock = (at + _MAX_AHEAD).timestamp() < identity.since < expires
    if at.timestamp() >= expires or is_from_fast_clock:
        raise NotSignedIn
    return identity


def was_issued_to_staff(token: str, public_keys: str) -> bool:
    """Return whether the token is genuine and has a staff role, even if it has expired.

    It only chooses the outage page's wording, when no session can be renewed. Never use it to
    grant access.
    """
    try:
        identity, _ = _decode_token(token, public_keys)
    except (NotSignedIn, *_MALFORMED_TOKEN_ERRORS):
        return False
    return identity.has("organiser")


@lru_cache(maxsize=_MAX_CACHED_TOKENS)
def _decode_token(token: str, public_keys: str) -> tuple[Identity, int]:
    """Verify the signature and return the identity and expiry, which the caller must check."""
    # The tickets of identity_tickets.py have an audience, so they are refused here.
    claims = read_claims(_expand_token(token), public_keys)
    if claims["iss"] != ISSUER:
        raise NotSignedIn
    grants = tuple(Grant(str(role), str(path)) for role, path in claims["grants"])
    rank, active_at, restriction = claims.get("baseline", (None, 0, None))
    identity = Identity(
        str(claims["sub"]),
        claims["num"],
        grants,
        claims["lang"],
        provisional="provisional" in claims,
        limited="limited" in claims,
        proof=claims.get("proof", "password"),
        generation=int(claims.get("gen", 0)),
        session_id=str(claims.get("sid", "")),
        since=int(claims.get("iat", 0)),
        name=str(claims.get("name", "")),
        child_ids=tuple(claims.get("children", ())),
        rank=rank,
        active_at=active_at,
        restriction=restriction,
        home_branch_id=str(claims.get("branch", "")),
    )
    return identity, int(claims["exp"])


def read_claims(token: str, public_keys: str, audience: str | None = None) -> dict[str, Any]:
    """Return the claims of a token that one of the keys signed for ``audience``.

    The caller checks the expiry against its own clock. Raises InvalidTokenError.
    """
    for key in _load_public_keys(public_keys):
        with suppress(jwt.InvalidSignatureError):
            return jwt.decode(
                token,
                key,
                algorithms=["EdDSA"],
                audience=audience,
                options={"verify_exp": False, "verify_iat": False},
            )
    raise jwt.InvalidSignatureError


@lru_cache(maxsize=4)
def _load_public_keys(public_keys: str) -> list[jwt.Key]:
    return [jwt.Key.load(pem, "EdDSA") for pem in _PEM.findall(public_keys)]


def _expand_token(token: str) -> str:
    """Expand a compressed token. Any other token is returned unchanged."""
    packed, *others = token.split(".")
    if len(others) != 1:
        return token
    payload = zlib.decompressobj(_RAW).decompress(base64url_decode(packed), _MAX_PAYLOAD_BYTES)
    return f"{_HEADER}.{base64url_encode(payload).decode()}.{others[0]}"
