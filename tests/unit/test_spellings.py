"""One table of spellings runs through every importer and every form that takes typed text."""

import re
from datetime import UTC, date, datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest

from services.activities.past.past_activities.domain import read_heading
from services.activities.workspace.import_export.domain.rows import activity_from_rows
from services.activities.workspace.import_export.operations.columns import (
    COLUMNS as ACTIVITY_COLUMNS,
)
from services.hours.reporting.handovers.domain.formats import find_example_format, format_moment
from services.registers.records.committee.cases.sheets.interpret import DATE_IN_TEXT
from services.registers.records.custom_registers.cases.reading.columns import parse_date_cell
from services.registers.records.custom_registers.cases.reading.options import find_option
from services.registers.records.venues.cases.sheet_columns import COLUMNS as VENUE_COLUMNS
from services.volunteers.core.records.domain.formats import parse_date as parse_typed_birth_date
from shared.imports.births import parse_birth
from shared.imports.columns import parse_count, parse_hours, parse_yes_no
from shared.parsing.amounts import amount_in
from shared.parsing.numbers import METRES, MINUTES, number_in
from shared.parsing.periods import parse_span
from shared.parsing.times_of_day import parse_time_of_day
from shared.refusal import Invalid
from shared.rotas.reading import read_rota
from shared.spreadsheets.sheets import Line, Sheet
from tests.unit.volunteers.earlier_hours.files import read, workbook

RANGES = {
    "傍晚5点-7点": "17:00-19:00",
    "晚上10点-12:30": "22:00-00:30",
    "下午两点到四点": "14:00-16:00",
    "9点一刻-11点": "09:15-11:00",
    "8：30～11：30": "08:30-11:30",
    "上午八点半至十一点": "08:30-11:00",
    "九点二十到十点三刻": "09:20-10:45",
    "9-11点": "09:00-11:00",
    "中午12点-1点半": "12:00-13:30",
    "上午9点—下午5点": "09:00-17:00",
    "凌晨4点-6点": "04:00-06:00",
    "早7点-9点": "07:00-09:00",
    "夜间8点-10点": "20:00-22:00",
    "晚上8点-次日6点": "20:00-06:00",
    "8时30分-11时": "08:30-11:00",
    "9am-1pm": "09:00-13:00",
    "2-4 pm": "14:00-16:00",
    "8:00-晚上9点": "08:00-21:00",
    "7:00-晚上9点": "07:00-21:00",
    "晚上19:00-9:00": "19:00-21:00",
    "晚上07:00-08:00": "19:00-20:00",
    "下午16:00-5:30": "16:00-17:30",
}
OVERNIGHT_RANGES = {
    "14:00-8:00": "14:00-08:00",
    "14:00-9:00": "14:00-09:00",
    "18:00-12:30": "18:00-12:30",
    "22:00-12:00": "22:00-12:00",
}
TIMES = {"9:30": "09:30", "１４：００": "14:00", "下午两点半": "14:30", "7:15 pm": "19:15"}
DATES = (
    *("2026-11-02", "2026/11/2", "2026.11.2", "2026年11月2日", "2026年11月2号", "20261102"),
    *(
        "二〇二六年十一月二日",
        "二○二六年十一月二日",
        "２０２６－１１－０２",
        "2026年11月2日（星期一）",
    ),
    *("2 Nov 2026", "November 2, 2026"),
)
PERIODS = {
    "2026年": "2026", "2026.11": "2026-11", "2026年11月2号": "2026-11-02", "2026年3-5月": "2026-03",
    "2026.3-2027.2": "2026-03", "2026-2027": "2026", "2026.11.2-11.5": "2026-11-02",
}  # fmt: skip
DURATIONS = {
    "2.5小时": 150, "2小时30分": 150, "两个半小时": 150, "150分钟": 150, "2h 30min": 150,
    "半小时": 30, "１小时２０分钟": 80,
}  # fmt: skip
COUNTS = {"20": 20, "２０": 20, "二十": 20, "20人": 20, "1,200": 1200, "1.2万": 12_000}
MARKS = dict.fromkeys(("√", "✓", "✔️", "☑", "✅", "是", "Y", "yes"), True) | dict.fromkeys(
    ("×", "✗", "✘", "❌", "否", "X", "no"), False
)


def import_activity(**cells):
    """Return the start and end of the shift that one row gives."""
    texts = {"title": "义诊", "kind": "健康", "date": "2026-11-02", "places": "5", **cells}
    values = {
        column.name: column.value(texts[column.name], ()) if column.name in texts else None
        for column in ACTIVITY_COLUMNS
    }
    now = datetime(2026, 10, 1, tzinfo=UTC)
    [shift] = activity_from_rows([values], ZoneInfo("Asia/Shanghai"), now)["shifts"]
    return shift["start"], shift["end"]


def import_rota(*rows):
    lines = [Line(number, row) for number, row in enumerate(rows, 1)]
    return read_rota([Sheet("", lines)], ["王兰", "李梅"]).turns


def import_hours(*rows):
    """Return the hours by day. A question is raised as a refusal."""
    return read(workbook(("", rows))).hours()


def count_hours(times):
    start, end = (60 * int(time[:2]) + int(time[3:]) for time in times.split("-"))
    return (end - start) % (24 * 60) / 60


@pytest.mark.parametrize(("text", "times"), RANGES.items())
def test_a_range_of_times_means_the_same_everywhere(text, times):
    assert "{:%H:%M}-{:%H:%M}".format(*import_activity(times=text)) == times

    [turn] = import_rota(["日期", "时间", "姓名"], ["11月2日", text, "王兰"])
    assert (turn.name, turn.slot.shifts) == ("王兰", (times,))

    hours = import_hours(["姓名", "日期", "服务时间"], ["王兰", "2026-11-02", text])
    assert hours == {"2026-11-02": count_hours(times)}

    heading = read_heading([f"11月2日 {text} 敬老院包饺子"], today=date(2026, 11, 3))
    assert "{:%H:%M}-{:%H:%M}".format(*heading.times) == times


@pytest.mark.parametrize(("text", "time"), TIMES.items())
def test_a_single_time_means_the_same_everywhere(text, time):
    assert f"{parse_time_of_day(text):%H:%M}" == time
    assert f"{import_activity(times=text, hours='1')[0]:%H:%M}" == time

    [turn] = import_rota(["日期", "时间", "姓名"], ["11月2日", text, "王兰"])
    assert turn.slot.shifts == (time,)

    hours = import_hours(
        ["姓名", "日期", "开始时间", "结束时间"], ["王兰", "2026-11-02", text, "20:00"]
    )
    assert hours == {"2026-11-02": count_hours(f"{time}-20:00")}


@pytest.mark.parametrize("text", ["9:00-5:00", "2:00-下午4:00", "晚上19:00-8:00"])
def test_a_range_with_two_lengths_is_refused_or_asked_about(text):
    with pytest.raises(Invalid, match="am or pm"):
        import_activity(times=text)
    with pytest.raises(Invalid) as refusal:
        import_hours(["姓名", "日期", "服务时间"], ["王兰", "2026-11-02", text])
    [question] = refusal.value.questions
    assert len(question.options) == 2


@pytest.mark.parametrize(("text", "times"), OVERNIGHT_RANGES.items())
def test_a_24_hour_range_ends_on_the_next_day_but_credits_no_hours_unasked(text, times):
    assert "{:%H:%M}-{:%H:%M}".format(*import_activity(times=text)) == times

    [turn] = import_rota(["日期", "时间", "姓名"], ["11月2日", text, "王兰"])
    assert turn.slot.shifts == (times,)

    with pytest.raises(Invalid) as refusal:
        import_hours(["姓名", "日期", "服务时间"], ["王兰", "2026-11-02", text])
    [question] = refusal.value.questions
    assert len(question.options) == 2


def test_hours_from_midnight_need_no_question():
    hours = import_hours(["姓名", "日期", "服务时间"], ["王兰", "2026-11-02", "晚上12点-7点"])
    assert hours == {"2026-11-02": 7}


@pytest.mark.parametrize("text", DATES)
def test_a_date_means_the_same_everywhere(text):
    assert import_activity(date=text, times="9:00-11:00")[0].date() == date(2026, 11, 2)
    assert import_hours(["姓名", "日期", "时长"], ["王兰", text, "2"]) == {"2026-11-02": 2}
    assert parse_birth(text).readings == ("2026-11-02",)
    assert parse_date_cell(text) == "2026-11-02"
    assert parse_typed_birth_date(text) == date(2026, 11, 2)

    [turn] = import_rota(["日期", "姓名"], [text, "王兰"])
    day = turn.slot.first
    assert (day.year or turn.slot.year, day.month, day.day) == (2026, 11, 2)


@pytest.mark.parametrize("text", [text for text in DATES if not re.search("Nov|－", text)])
def test_a_date_among_other_words_means_the_same(text):
    heading = read_heading([f"{text} 敬老院包饺子"], today=date(2027, 11, 3))
    assert (heading.day, heading.title) == (date(2026, 11, 2), "敬老院包饺子")


@pytest.mark.parametrize(("text", "period"), PERIODS.items())
def test_a_date_in_digits_is_found_whole(text, period):
    assert parse_span(DATE_IN_TEXT.search(f"{text}接任")[0]).first == period
    [opened] = [column for column in VENUE_COLUMNS if column.name == "since"]
    assert opened.looks_like(text)


@pytest.mark.parametrize("text", [*DATES[:6], "2026年11月", "202611", "2026/11/2 9:05", "09:05:00"])
def test_a_template_example_gives_the_format_that_writes_it(text):
    pattern, example = find_example_format(f"如{text}。")
    assert format_moment(datetime(2026, 11, 2, 9, 5, tzinfo=UTC), pattern) == example == text


@pytest.mark.parametrize(("text", "minutes"), DURATIONS.items())
def test_a_duration_means_the_same_everywhere(text, minutes):
    start, end = import_activity(times="9:00", hours=text)
    assert (end - start).total_seconds() == 60 * minutes
    assert import_activity(times=f"9:00 {text}") == (start, end)

    hours = import_hours(["姓名", "日期", "时长"], ["王兰", "2026-11-02", text])
    assert hours == {"2026-11-02": minutes / 60}

    assert round(60 * parse_hours(text)) == minutes
    assert number_in(text, MINUTES) == amount_in(text, MINUTES) == minutes


@pytest.mark.parametrize(("text", "count"), COUNTS.items())
def test_a_count_means_the_same_everywhere(text, count):
    assert parse_count(text) == amount_in(text, "人") == number_in(text) == Decimal(count)


@pytest.mark.parametrize("text", ["１２００", "1,200米", "1200 m", "1.2公里", "1.2千米"])
def test_a_distance_means_the_same_everywhere(text):
    [radius] = [column for column in VENUE_COLUMNS if column.name == "radius"]
    assert radius.value(text, ()) == number_in(text, METRES) == 1200


@pytest.mark.parametrize(("text", "is_yes"), MARKS.items())
def test_a_mark_means_the_same_everywhere(text, is_yes):
    assert parse_yes_no(text) is is_yes
    assert find_option(text, {"name": "党员", "choices": ["是", "否"]}) == (
        "是" if is_yes else "否"
    )

    turns = import_rota(["姓名", "11月2日", "11月3日"], ["王兰", text, "√"], ["李梅", "√", "√"])
    on_duty = {(turn.name, turn.slot.first.day) for turn in turns if not (turn.is_off or turn.mark)}
    assert (("王兰", 2) in on_duty) is is_yes
    assert not any(turn.mark for turn in turns)

    hours = import_hours(
        ["姓名", "2026-11-02（2小时）", "2026-11-03（3小时）"],
        ["王兰", text, "√"],
        ["李梅", "√", "√"],
    )
    assert hours == {"2026-11-02": 2 + 2 * is_yes, "2026-11-03": 6}


def test_the_numeral_zero_beside_ticks_is_asked_about():
    with pytest.raises(Invalid, match="How does “〇” count"):
        import_hours(
            ["姓名", "2026-11-02（2小时）", "2026-11-03（3小时）"],
            ["王兰", "〇", "√"],
            ["李梅", "√", "√"],
        )


def test_a_refusal_names_the_words_after_a_readable_amount():
    with pytest.raises(Invalid, match="without “左右”"):
        parse_count("20人左右")
    with pytest.raises(Invalid, match="without “含路途”"):
        import_hours(
            ["姓名", "日期", "时长"],
            ["王兰", "2026-11-02", "2"],
            ["李梅", "2026-11-02", "2小时含路途"],
        )
