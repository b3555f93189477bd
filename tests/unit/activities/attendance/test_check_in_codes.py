"""Rotating check-in codes are valid while displayed, expire soon after and cannot be forged.

An organiser's screen shows a code that changes every 30 seconds, as a token (in a QR code) and as
six digits. ``shared_day`` says that another shift of the activity takes check-ins that day.
"""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.core.attendance.domain.codes import (
    TOKEN_LENGTH,
    CodeExpired,
    CodeNotOurs,
    Codes,
    WrongDigits,
)

SHIFT, OTHER = "64b0c0ffee64b0c0ffee64b0", "64b0c0ffee64b0c0ffee64b1"
CODES = Codes(b"k" * 32)
MOMENTS = st.integers(1_600_000_000_000, 3_000_000_000_000).map(
    lambda milliseconds: datetime.fromtimestamp(milliseconds / 1000, UTC)
)
AT = datetime(2025, 11, 22, 1, 0, 0, tzinfo=UTC)  # the first second of a step


@given(MOMENTS, st.booleans(), st.integers(0, 29_999))
def test_code_is_valid_for_at_least_30_seconds(
    displayed_at: datetime, shared_day: bool, later: int
) -> None:
    code = CODES.at(SHIFT, displayed_at, shared_day=shared_day)
    now = displayed_at + timedelta(milliseconds=later)
    assert CODES.read_token(CODES.token(code), now) == code
    assert CODES.read_digits(SHIFT, CODES.digits(code), now) == code


@given(MOMENTS, st.integers(60, 100_000))
def test_code_expires_within_60_seconds(displayed_at: datetime, later: int) -> None:
    code = CODES.at(SHIFT, displayed_at, shared_day=False)
    with pytest.raises(CodeExpired):
        CODES.read_token(CODES.token(code), displayed_at + timedelta(seconds=later))


@given(MOMENTS, st.integers(33, 100_000))
def test_a_code_from_the_future_is_refused(displayed_at: datetime, earlier: int) -> None:
    code = CODES.at(SHIFT, displayed_at, shared_day=False)
    with pytest.raises(CodeExpired):
        CODES.read_token(CODES.token(code), displayed_at - timedelta(seconds=earlier))


def test_server_clocks_may_differ_by_two_seconds() -> None:
    code = CODES.at(SHIFT, AT, shared_day=False)
    assert CODES.read_token(CODES.token(code), AT - timedelta(seconds=2)) == code
    with pytest.raises(CodeExpired):
        CODES.read_token(CODES.token(code), AT - timedelta(seconds=3))


def test_expired_code_is_explained_in_both_languages() -> None:
    code = CODES.at(SHIFT, AT, shared_day=False)
    with pytest.raises(CodeExpired) as refusal:
        CODES.read_token(CODES.token(code), AT + timedelta(minutes=5))
    assert "截图无效" in refusal.value.text("zh")
    assert "screenshot" in refusal.value.text("en")


@given(st.integers(0, TOKEN_LENGTH - 1), st.sampled_from("AZaz09-_"))
def test_token_with_one_changed_character_is_refused(place: int, letter: str) -> None:
    token = CODES.token(CODES.at(SHIFT, AT, shared_day=False))
    changed = token[:place] + letter + token[place + 1 :]
    if changed[:-1] == token[:-1]:
        return  # the last letter carries spare bits: the same bytes may have two spellings
    with pytest.raises(CodeNotOurs):
        CODES.read_token(changed, AT)


@given(st.text(max_size=80))
def test_arbitrary_text_is_refused_as_a_token(token: str) -> None:
    with pytest.raises(CodeNotOurs):
        CODES.read_token(token, AT)


@given(st.text(max_size=12))
def test_arbitrary_text_is_refused_as_digits(text: str) -> None:
    good = {CODES.digits(CODES.at(SHIFT, AT, shared_day=shared)) for shared in (False, True)}
    if text in good:
        return
    with pytest.raises(WrongDigits):
        CODES.read_digits(SHIFT, text, AT + timedelta(seconds=3))


def test_digits_are_valid_for_one_shift_only() -> None:
    code = CODES.at(SHIFT, AT, shared_day=False)
    with pytest.raises(WrongDigits):
        CODES.read_digits(OTHER, CODES.digits(code), AT)


def test_token_signed_with_another_key_is_refused() -> None:
    code = CODES.at(SHIFT, AT, shared_day=False)
    with pytest.raises(CodeNotOurs):
        Codes(b"another key").read_token(CODES.token(code), AT)


def test_token_is_short_and_url_safe() -> None:
    token = CODES.token(CODES.at(SHIFT, AT, shared_day=True))
    assert len(token) == TOKEN_LENGTH
    assert token.replace("-", "").replace("_", "").isalnum()
