"""A calendar key identifies one volunteer and one renewal, and cannot be guessed."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.staffing.calendar_feed.domain import (
    NoSuchCalendar,
    calendar_key,
    read_calendar_key,
)

VOLUNTEER = "0f" * 12
KEY = calendar_key(b"secret", VOLUNTEER, 3)


def test_key_contains_the_volunteer_and_the_renewal_number() -> None:
    assert len(KEY) == 48
    assert read_calendar_key(b"secret", KEY) == (VOLUNTEER, 3, 0)


def test_key_differs_by_volunteer_renewal_and_secret() -> None:
    keys = {
        calendar_key(secret, volunteer_id, renewal)
        for secret in (b"a", b"b")
        for volunteer_id in (VOLUNTEER, "1f" * 12)
        for renewal in (0, 1)
    }
    assert len(keys) == 8
    with pytest.raises(NoSuchCalendar):
        read_calendar_key(b"other", KEY)


@given(st.integers(0, len(KEY) - 1), st.sampled_from("ABCDwxyz0189-_"))
def test_key_with_one_changed_character_is_refused(position: int, letter: str) -> None:
    changed = KEY[:position] + letter + KEY[position + 1 :]
    if changed != KEY:
        with pytest.raises(NoSuchCalendar):
            read_calendar_key(b"secret", changed)


@given(st.text(max_size=80))
def test_arbitrary_text_is_refused_as_a_key(text: str) -> None:
    with pytest.raises(NoSuchCalendar):
        read_calendar_key(b"secret", text)
