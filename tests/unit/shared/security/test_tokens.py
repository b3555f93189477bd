"""Only a token that was signed here, as they are signed here, and for now, says who asks."""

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
HER = Identity("v" * 24, "1", (Grant("organiser", "/a/"),), "en")
CLAIMS = {
    "iss": "kindhours", "sub": "v", "num": "1", "lang": "zh", "grants": [], "exp": 2**40,
}  # fmt: skip


def refused(token: str, public_key: str) -> bool:
    with pytest.raises(NotSignedIn):
        verify(token, public_key, NOW)
    return True


def test_a_token_says_who_until_its_end(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(HER, private, at=NOW, minutes=10)
    assert verify(token, public, NOW + timedelta(minutes=9)) == HER
    with pytest.raises(NotSignedIn):
        verify(token, public, NOW + timedelta(minutes=10))


def test_token_issued_by_a_fast_clock_is_refused_when_it_returns(token_keys):
    private, public = token_keys
    token = sign(HER, private, at=NOW + timedelta(days=400), minutes=10)
    assert refused(token, public)


def test_two_keys_hold_while_one_takes_the_others_place(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    new_private, new_public = token_pair()
    before, after = (sign(HER, one, at=NOW, minutes=10) for one in (private, new_private))
    assert refused(after, public)
    for both in (new_public + public, public + "\n" + new_public):
        assert verify(before, both, NOW) == verify(after, both, NOW) == HER
    assert refused(before, new_public)
    assert refused(before, "-")


def test_the_short_form_of_a_token_holds_as_it_does(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(HER, private, at=NOW, minutes=10)
    assert verify(compress_token(token), public, NOW) == HER
    packed, signature = compress_token(token).split(".")
    other = compress_token(sign(Identity("w" * 24, "2"), private, at=NOW, minutes=10)).split(".")
    bomb = urlsafe_b64encode(zlib.compress(b"0" * 10**8, wbits=-15)).decode()
    forged = [
        f"{packed}.{other[1]}", f"{other[0]}.{signature}", f"{packed}.", f".{signature}",
        f"{packed[:-9]}.{signature}", f"{bomb}.{signature}",
    ]  # fmt: skip
    assert all(refused(one, public) for one in forged)


def test_it_is_a_json_web_token_that_others_can_read(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    theirs = jwt.encode(CLAIMS, private, algorithm="EdDSA")
    assert verify(theirs, public, NOW).volunteer_id == "v"
    ours = sign(HER, private, at=datetime.now(UTC), minutes=10)
    assert jwt.decode(ours, public, algorithms=["EdDSA"], issuer="kindhours")["sub"] == "v" * 24


def test_no_other_algorithm_is_taken(token_keys: tuple[str, str]) -> None:
    _, public = token_keys
    assert refused(jwt.encode(CLAIMS, "", algorithm="none"), public)
    assert refused(jwt.encode(CLAIMS, "x" * 32, algorithm="HS256"), public)


@pytest.mark.parametrize(
    "claims",
    [
        CLAIMS | {"iss": "others"},
        {name: value for name, value in CLAIMS.items() if name != "sub"},
        CLAIMS | {"exp": None},
        CLAIMS | {"exp": "soon"},
        CLAIMS | {"grants": [["organiser"]]},
        CLAIMS | {"grants": None},
    ],
)
def test_claims_that_are_not_ours_are_refused(
    token_keys: tuple[str, str], claims: dict[str, object]
) -> None:
    assert refused(jwt.encode(claims, token_keys[0], algorithm="EdDSA"), token_keys[1])


def test_what_was_changed_on_its_way_is_refused(token_keys: tuple[str, str]) -> None:
    private, public = token_keys
    token = sign(HER, private, at=NOW, minutes=10)
    header, claims, signature = token.split(".")
    other = sign(Identity("w" * 24, "2"), private, at=NOW, minutes=10).split(".")
    forged = [
        "", ".", "..", "...", "a", "好", "\ud800", "a.b.c", token[:-2], f"{token}.", f".{token}",
        f"{header}.{claims}", f"{header}.{claims}.", f"{header}..{signature}",
        f"{header}.{other[1]}.{signature}", f"{header}.{claims}.{other[2]}", f"{claims}.{token}",
    ]  # fmt: skip
    assert all(refused(one, public) for one in forged)


def test_each_signature_of_a_crowd_is_checked_once(token_keys):
    private, public = token_keys
    people = [Identity(f"{number:024}", str(number), HER.grants) for number in range(300)]
    tokens = [sign(person, private, at=NOW, minutes=10) for person in people]
    with patch.object(jwt, "decode", wraps=jwt.decode) as decode:
        assert [verify(token, public, NOW) for token in tokens * 2] == people * 2
    assert decode.call_count == len(people)
    with pytest.raises(NotSignedIn):
        verify(tokens[0], public, NOW + timedelta(minutes=10))
    assert refused(tokens[1], token_pair()[1])
