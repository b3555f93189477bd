"""Only a current token with our signature and algorithm identifies the caller."""

import zlib
from base64 import urlsafe_b64encode
from datetime import UTC, datetime, timedelta
from unittest.mock import patch

import jwt
import pytest

from deploy.local.keys import token_pair
from shared.security.auth import Grant, Identity
from shared.security.tokens import NotSignedIn, compress_token, sign, verify

NOW = datetime(2026, 11, 21, 1, tzinfo=UTC)
IDENTITY = Identity("v" * 24, "1", (Grant("organiser", "/a/"),), "en")
CLAIMS = {
    "iss": "kindhours", "sub": "v", "num": "1", "lang": "zh", "grants": [], "exp": 2**40,
}  # fmt: skip


def is_refused(token: str, public_key: str) -> bool:
    with pytest.raises(NotSignedIn):
        verify(token, public_key, NOW)
    return True


def test_a_token_identifies_the_caller_until_it_expires(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(IDENTITY, private, at=NOW, minutes=10)
    assert verify(token, public, NOW + timedelta(minutes=9)) == IDENTITY
    with pytest.raises(NotSignedIn):
        verify(token, public, NOW + timedelta(minutes=10))


def test_token_issued_by_a_fast_clock_is_refused_when_it_returns(token_keys):
    private, public = token_keys
    token = sign(IDENTITY, private, at=NOW + timedelta(days=400), minutes=10)
    assert is_refused(token, public)


def test_both_keys_are_accepted_during_a_rotation(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    new_private, new_public = token_pair()
    before, after = (sign(IDENTITY, key, at=NOW, minutes=10) for key in (private, new_private))
    assert is_refused(after, public)
    for both in (new_public + public, public + "\n" + new_public):
        assert verify(before, both, NOW) == verify(after, both, NOW) == IDENTITY
    assert is_refused(before, new_public)
    assert is_refused(before, "-")


def test_the_compact_form_of_a_token_is_equally_valid(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(IDENTITY, private, at=NOW, minutes=10)
    assert verify(compress_token(token), public, NOW) == IDENTITY
    packed, signature = compress_token(token).split(".")
    other = compress_token(sign(Identity("w" * 24, "2"), private, at=NOW, minutes=10)).split(".")
    bomb = urlsafe_b64encode(zlib.compress(b"0" * 10**8, wbits=-15)).decode()
    forged = [
        f"{packed}.{other[1]}", f"{other[0]}.{signature}", f"{packed}.", f".{signature}",
        f"{packed[:-9]}.{signature}", f"{bomb}.{signature}",
    ]  # fmt: skip
    assert all(is_refused(forgery, public) for forgery in forged)


def test_another_jwt_library_can_read_the_token(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    theirs = jwt.encode(CLAIMS, private, algorithm="EdDSA")
    assert verify(theirs, public, NOW).volunteer_id == "v"
    ours = sign(IDENTITY, private, at=datetime.now(UTC), minutes=10)
    assert jwt.decode(ours, public, algorithms=["EdDSA"], issuer="kindhours")["sub"] == "v" * 24


def test_other_algorithms_are_refused(token_keys: tuple[str, str]) -> None:
    _, public = token_keys
    assert is_refused(jwt.encode(CLAIMS, "", algorithm="none"), public)
    assert is_refused(jwt.encode(CLAIMS, "x" * 32, algorithm="HS256"), public)


@pytest.mark.parametrize(
    "claims",
    [
        CLAIMS | {"iss": "others"},
        CLAIMS | {"aud": "others"},
        {name: value for name, value in CLAIMS.items() if name != "sub"},
        {name: value for name, value in CLAIMS.items() if name != "iss"},
        CLAIMS | {"sub": 1},
        CLAIMS | {"nbf": 2**39},
        CLAIMS | {"nbf": None},
        CLAIMS | {"exp": None},
        CLAIMS | {"exp": "soon"},
        CLAIMS | {"grants": [["organiser"]]},
        CLAIMS | {"grants": None},
    ],
)
def test_foreign_claims_are_refused(token_keys: tuple[str, str], claims: dict[str, object]) -> None:
    token = jwt.encode(claims, token_keys[0], algorithm="EdDSA")
    for _ in ("with a new signature", "with a known one"):
        assert is_refused(token, token_keys[1])


def test_an_unknown_critical_header_is_refused(token_keys):
    token = jwt.encode(CLAIMS, token_keys[0], "EdDSA", headers={"crit": ["new"], "new": 1})
    assert is_refused(token, token_keys[1])


def test_a_tampered_token_is_refused(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(IDENTITY, private, at=NOW, minutes=10)
    header, claims, signature = token.split(".")
    other = sign(Identity("w" * 24, "2"), private, at=NOW, minutes=10).split(".")
    forged = [
        "", ".", "..", "...", "a", "好", "\ud800", "a.b.c", token[:-2], f"{token}.", f".{token}",
        f"{header}.{claims}", f"{header}.{claims}.", f"{header}..{signature}",
        f"{header}.{other[1]}.{signature}", f"{header}.{claims}.{other[2]}", f"{claims}.{token}",
        f"{token}!!!!", f"{token}=", token[:-1] + chr(ord(token[-1]) + 1),
    ]  # fmt: skip
    assert all(is_refused(forgery, public) for forgery in forged)


def test_each_signature_is_verified_once_under_load(token_keys):
    private, public = token_keys
    people = [Identity(f"{number:024}", str(number), IDENTITY.grants) for number in range(300)]
    tokens = [sign(person, private, at=NOW, minutes=10) for person in people]
    with patch.object(jwt, "decode", side_effect=jwt.decode) as check:
        assert [verify(token, public, NOW) for token in tokens * 2] == people * 2
    assert check.call_count == len(people)
    with pytest.raises(NotSignedIn):
        verify(tokens[0], public, NOW + timedelta(minutes=10))
    assert is_refused(tokens[1], token_pair()[1])
