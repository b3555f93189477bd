"""Each grammar reads back what was written, and never drops a word that it does not know."""

import re
from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from shared.language.numerals import chinese_numeral
from shared.parsing.amounts import read_amount
from shared.parsing.clock_times import DAY_MINUTES, TIMES_IN_TEXT, Times, read_times
from shared.parsing.date_words import write_english_as_chinese
from shared.parsing.dates import read_date
from shared.parsing.days_in_text import DAYS_IN_TEXT, read_days, write_in_digits
from shared.parsing.durations import DURATION_IN_TEXT, read_duration
from shared.parsing.marks import CROSSES, TICKS, read_answer, read_attendance
from shared.parsing.partial_dates import split_when
from shared.parsing.times_of_day import parse_time_of_day

seeded = settings(max_examples=100, deadline=None, derandomize=True)
MADE_UP_WORD = "咕噜"


@st.composite
def clocks(draw, minutes):
    """Spell a time of day, on either clock, with or without its part of the day."""
    hour, minute = divmod(minutes % DAY_MINUTES, 60)
    face = hour % 12 or 12
    day_part = ("凌晨", "上午", "下午", "晚上")[hour // 6]
    spellings = [
        f"{hour}:{minute:02}",
        f"{face}:{minute:02}",
        f"{face}:{minute:02} {'am' if hour < 12 else 'pm'}",
        f"{day_part}{face}点{minute}分",
        f"{day_part}{chinese_numeral(face)}点{ {0: '', 15: '一刻', 30: '半', 45: '三刻'}[minute] }",
    ]
    # A bare 8:00 is never taken for the evening on its own, nor a bare 12:00 for midnight.
    if hour >= 18 or hour == 0:
        del spellings[1]
    return draw(st.sampled_from(spellings))


@st.composite
def ranges(draw):
    start = 15 * draw(st.integers(24, 95))
    end = start + 15 * draw(st.integers(1, 24))
    to = draw(st.sampled_from(["-", "～", "至", "到", " — "]))
    return draw(clocks(start)) + to + draw(clocks(end)), Times(start, end)


@st.composite
def dates(draw):
    day = draw(st.dates(date(2000, 1, 1), date(2099, 12, 31)))
    forms = [
        "%Y-%m-%d",
        "%Y年%-m月%-d日",
        "%Y%m%d",
        "%d/%m/%Y",
        "%y.%m.%d",
        "%-d %b %Y",
        "%B %-d, %Y",
    ]
    return day.strftime(draw(st.sampled_from(forms))), day


@st.composite
def durations(draw):
    hours = draw(st.integers(1, 20))
    minutes = draw(st.integers(1, 59))
    total = 60 * hours + minutes
    spellings = [f"{total}分钟", f"{hours}小时{minutes}分钟", f"{hours}h {minutes}min"]
    return draw(st.sampled_from(spellings)), total


@st.composite
def amounts(draw):
    yuan = draw(st.integers(1, 10**7))
    return draw(st.sampled_from([f"{yuan}元", f"¥{yuan:,}", f"{yuan / 10_000:.4f}万元"])), yuan


MARKS = st.sampled_from(
    [*((mark, True) for mark in (*TICKS, "yes")), *((mark, False) for mark in (*CROSSES, "no"))]
)
GRAMMARS = {
    "dates": (read_date, dates()),
    "durations": (read_duration, durations()),
    "amounts": (lambda text: read_amount(text, "元"), amounts()),
    "answers": (read_answer, MARKS),
    "attendance": (read_attendance, MARKS),
    "times": (read_times, ranges()),
}


@pytest.mark.parametrize("name", GRAMMARS)
@seeded
@given(st.data())
def test_what_was_meant_is_among_the_candidates(name, data):
    read, spellings = GRAMMARS[name]
    text, meaning = data.draw(spellings)

    reading = read(text)

    assert meaning in reading.candidates
    assert reading.unused == ""


@pytest.mark.parametrize("name", GRAMMARS)
@seeded
@given(st.data())
def test_a_made_up_word_is_returned_as_unused(name, data):
    read, spellings = GRAMMARS[name]
    text, _ = data.draw(spellings)
    position = data.draw(st.integers(0, len(text)))

    reading = read(text[:position] + MADE_UP_WORD + text[position:])

    assert MADE_UP_WORD in reading.unused
    assert reading.certain is None


@pytest.mark.parametrize("name", GRAMMARS)
@seeded
@given(st.text("0129:.-/ ,()年月日点半小时分万元十两下午次apmnov√²", min_size=1, max_size=14))
def test_any_text_has_a_meaning_or_is_unused(name, text):
    reading = GRAMMARS[name][0](text)

    assert reading.candidates or reading.unused == text.strip()


@seeded
@given(ranges(), durations())
def test_times_and_durations_are_found_whole_among_other_words(times, duration):
    assert re.search(TIMES_IN_TEXT, f"王兰 {times[0]} 值班")[0] == times[0]
    assert re.search(DURATION_IN_TEXT, f"每次{duration[0]}，")[0] == duration[0]


@seeded
@given(st.dates(date(2000, 1, 1), date(2099, 12, 31)), st.booleans())
def test_a_day_without_its_year_is_the_same_in_a_heading_and_in_running_text(day, is_in_words):
    spell = chinese_numeral if is_in_words else str
    text = f"{spell(day.month)}月{spell(day.day)}日河道清理"

    when, rest = split_when(text)
    first = read_days(re.match(DAYS_IN_TEXT, write_in_digits(text))[0]).first

    assert (when.month, when.day) == (first.month, first.day) == (day.month, day.day)
    assert rest == "河道清理"


@pytest.mark.parametrize(
    ("text", "rewritten"),
    [("nov 2 nov 9", "11月2日 11月9日"), ("12 nov 13 nov", "11月12日 11月13日")],
)
def test_listed_english_dates_take_no_number_from_each_other(text, rewritten):
    assert write_english_as_chinese(text) == rewritten


@pytest.mark.parametrize("text", ["", "9", "930", "9.5", "2点", "24:00", "9:00-10:00", "9:00左右"])
def test_a_field_for_one_time_refuses_anything_else(text):
    assert parse_time_of_day(text) is None
