"""Offline taps get server times despite a wrong phone clock; codes and tokens are signed.

An organiser downloads the roster to a phone (at PREPARED), taps volunteers in and out without a
network, and uploads the taps (at SENT). ``Tap`` takes an id, "in" or "out", and the phone's time.
``ClockReadings`` takes the server's and the phone's time at download, then both at upload. A
personal code is a volunteer's daily QR code; a roster token is the signed record of a download.
"""

from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.on_site.offline_roll_call.domain.personal_codes import (
    PersonalCodeNotOurs,
    PersonalCodes,
)
from services.activities.on_site.offline_roll_call.domain.roster_tokens import (
    NoPreparation,
    RosterDownload,
    read_roster_token,
    sign_roster_token,
)
from services.activities.on_site.offline_roll_call.domain.taps import (
    ClockReadings,
    Tap,
    TapAfterSending,
    TapBeforeRoster,
    pair_into_visits,
)

PREPARED = datetime(2026, 11, 22, 0, 40, tzinfo=UTC)
SENT = PREPARED + timedelta(hours=6)
minutes = st.integers(0, 360).map(lambda count: timedelta(minutes=count))
offsets = st.integers(-3000, 3000).map(lambda count: timedelta(minutes=count))
SHANGHAI = ZoneInfo("Asia/Shanghai")


@given(came=minutes, left=minutes, before=offsets, after=offsets, moved=minutes)
def test_changing_the_phone_clock_never_adds_minutes(
    came: timedelta, left: timedelta, before: timedelta, after: timedelta, moved: timedelta
) -> None:
    """The clock's offset is ``before`` until ``moved``, and ``after`` from then on."""

    def phone_time(true: datetime) -> datetime:
        return true + (before if true < PREPARED + moved else after)

    clocks = ClockReadings(PREPARED, PREPARED + before, SENT, SENT + after)
    begin, end = sorted((PREPARED + came, PREPARED + left))
    counted_in = clocks.to_server_time(Tap("1", "in", phone_time(begin)))
    counted_out = clocks.to_server_time(Tap("2", "out", phone_time(end)))
    assert begin <= counted_in <= SENT
    assert PREPARED <= counted_out <= end
    if before == after:
        assert (counted_in, counted_out) == (begin, end)


@given(wrong=offsets)
def test_taps_before_download_or_after_upload_are_refused(wrong: timedelta) -> None:
    clocks = ClockReadings(PREPARED, PREPARED + wrong, SENT, SENT + wrong)
    with pytest.raises(TapBeforeRoster):
        clocks.to_server_time(Tap("1", "in", PREPARED + wrong - timedelta(minutes=1)))
    with pytest.raises(TapAfterSending):
        clocks.to_server_time(Tap("1", "in", SENT + wrong + timedelta(minutes=1)))


def test_check_in_and_check_out_taps_are_paired_into_visits() -> None:
    def tap(name: str, action: str, minute: int) -> tuple[Tap, datetime]:
        at = PREPARED + timedelta(minutes=minute)
        return Tap(name, action, at), at

    visits = pair_into_visits(
        [tap("c", "in", 30), tap("b", "out", 20), tap("a", "in", 10), tap("z", "out", 5)]
    )
    assert [(visit.tap.tap_id, visit.out and visit.out.tap_id) for visit in visits] == [
        ("z", None), ("a", "b"), ("c", None),
    ]  # fmt: skip


@given(
    person=st.binary(min_size=12, max_size=12), position=st.integers(4, 39), by=st.integers(1, 63)
)
def test_personal_code_with_one_changed_character_is_refused(
    person: bytes, position: int, by: int
) -> None:
    letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
    codes, at = PersonalCodes(b"key", SHANGHAI), datetime(2026, 11, 22, 1, tzinfo=UTC)
    code = codes.generate(person.hex(), date(2026, 11, 22))
    assert (codes.read(code, at), len(code)) == (person.hex(), 40)
    other = letters[(letters.index(code[position]) + by) % 64]
    with pytest.raises(PersonalCodeNotOurs):
        codes.read(code[:position] + other + code[position + 1 :], at)


@pytest.mark.parametrize("broken", ["", "KH1-", "KH1-中文", "kh1-" + "A" * 36, "A" * 5000, "=" * 9])
def test_malformed_personal_code_or_roster_token_is_refused(broken: str) -> None:
    with pytest.raises(PersonalCodeNotOurs):
        PersonalCodes(b"key", SHANGHAI).read(broken, PREPARED)
    with pytest.raises(NoPreparation):
        read_roster_token(broken, b"key")


def test_roster_token_is_readable_only_with_its_key() -> None:
    download = RosterDownload("a1" * 12, "b2" * 12, PREPARED.replace(microsecond=123_000))
    assert read_roster_token(sign_roster_token(download, b"key"), b"key") == download
    with pytest.raises(NoPreparation):
        read_roster_token(sign_roster_token(download, b"key"), b"another")
