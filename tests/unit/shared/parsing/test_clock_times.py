"""Times of day in imported spreadsheets are parsed completely or refused."""

from contextlib import suppress
from datetime import datetime, time, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from shared.parsing.times_of_day import (
    DayIsOver,
    NoTimes,
    SeveralPeriods,
    TimesUnclear,
    parse_times,
)
from shared.refusal import Invalid


@pytest.mark.parametrize(
    ("text", "times"),
    [
        ("09:00-12:00", "9:00 12:00"),
        ("9：00～11：30", "9:00 11:30"),
        ("9.30-11.30", "9:30 11:30"),
        ("0900-1130", "9:00 11:30"),
        ("09:00 12:00", "9:00 12:00"),
        ("9am-1pm", "9:00 13:00"),
        ("9 AM to 1:30 P.M.", "9:00 13:30"),
        ("9-11pm", "21:00 23:00"),
        ("10-2pm", "10:00 14:00"),
        ("PM 2:00-4:00", "14:00 16:00"),
        ("12pm", "12:00"),
        ("12am", "0:00"),
        ("17:00:00", "17:00"),
        ("9点至11点30", "9:00 11:30"),
        ("上午9点半-11点半", "9:30 11:30"),
        ("九点至十一点一刻", "9:00 11:15"),
        ("下午两点到四点半", "14:00 16:30"),
        ("下午2:00至5:00", "14:00 17:00"),
        ("下午14:00-16:00", "14:00 16:00"),
        ("上午9点—下午5点", "9:00 17:00"),
        ("上午10:00-1:00", "10:00 13:00"),
        ("早8点-晚8点", "8:00 20:00"),
        ("中午1点-3点", "13:00 15:00"),
        ("晚上7:00-9:00", "19:00 21:00"),
        ("晚上10点-2点", "22:00 2:00"),
        ("晚上10点-12点", "22:00 0:00"),
        ("晚上10点-12:30", "22:00 0:30"),
        ("上午9点-12:30", "9:00 12:30"),
        ("9:00-下午5:00", "9:00 17:00"),
        ("22:00-24:00", "22:00 0:00"),
        ("22:00-2:00", "22:00 2:00"),
        ("18:00-8:00", "18:00 8:00"),
        ("14:00-5:00", "14:00 17:00"),
        ("14:00-08:00", "14:00 8:00"),
        ("07:00-晚上9点", "7:00 21:00"),
        ("8:00-0:00", "8:00 0:00"),
        ("0:00-6:00", "0:00 6:00"),
        ("9:00 2小时", "9:00 11:00"),
        ("9:00开始，1个半小时", "9:00 10:30"),
        ("9:00-11:00（2小时）", "9:00 11:00"),
    ],
)
def test_common_time_formats_are_parsed(text: str, times: str) -> None:
    assert [f"{moment.hour}:{moment:%M}" for moment in parse_times(text)] == times.split()


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        *((text, NoTimes) for text in ("all day", "25:00", "9:75", "13pm", "0am", "上午14:00")),
        *((text, NoTimes) for text in ("约9:00-11:00", "9:00-11:00（3小时）", "下午")),
        *((text, TimesUnclear) for text in ("9:00-5:00", "09:00-05:00", "2:00-4:00", "12:00-1:00")),
        *((text, TimesUnclear) for text in ("2:00", "2:00-下午4:00", "9:00-9:00", "0:00-0:00")),
        *((text, DayIsOver) for text in ("24:00-2:00", "晚上12点-1点", "24:00", "24:00 2小时")),
        ("9:00-11:00, 14:00-16:00", SeveralPeriods),
        ("上午9:00-11:00 下午2:00-4:00", SeveralPeriods),
    ],
)
def test_invalid_or_ambiguous_times_are_refused(text: str, refusal: type[Invalid]) -> None:
    with pytest.raises(refusal):
        parse_times(text)


@settings(max_examples=300, deadline=None, derandomize=True)
@given(st.integers(0, 1439), st.integers(1, 720), st.sampled_from("-~至到–"))
def test_formatted_shift_times_are_parsed_back(start: int, length: int, to: str) -> None:
    """Both the 12-hour and the 24-hour format are parsed."""
    begins = datetime(2027, 3, 12) + timedelta(minutes=start)  # noqa: DTZ001  a clock's face
    ends = begins + timedelta(minutes=length)
    expected = [begins.time(), ends.time()]
    spoken = to.join(f"{moment:%I:%M %p}" for moment in (begins, ends))
    assert parse_times(spoken) == expected
    try:
        assert parse_times(f"{begins:%H:%M}{to}{ends:%H:%M}") == expected
    except TimesUnclear:  # a morning shift that would end the next day
        assert ends.time() <= begins.time() < time(13)


@settings(max_examples=500, deadline=None, derandomize=True)
@given(st.text(st.sampled_from("0123456789:.- apm上下午晚点半至小时两十,()"), max_size=14))
def test_arbitrary_text_gives_times_or_a_validation_error(text: str) -> None:
    with suppress(Invalid):
        assert 1 <= len(parse_times(text)) <= 2
