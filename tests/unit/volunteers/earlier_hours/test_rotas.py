"""A file of earlier hours that is a rota loses no column of names, and counts no leave."""

import pytest

from services.volunteers.imports.earlier_hours.operations.reading.rotas import SheetIsRota
from shared.imports.questions import FileAmbiguous
from tests.unit.volunteers.earlier_hours.files import option, read, workbook


def choosing(*labels):
    return lambda question: option(question, *labels)


def read_rows(rows, *labels):
    return read(workbook(("Sheet1", rows)), choosing(*labels) if labels else None)


@pytest.mark.parametrize(
    "names", [("沈桂芳", "顾玉兰"), ("张杨舒雅", "顾沈玉兰"), ("卓玛", "央金")]
)
def test_all_columns_of_names_get_the_hours(names):
    rows = [["日期", "白班", "夜班", "每班时长(小时)"], ["2025-09-08", *names, 3]]

    reading = read_rows(rows, "everyone", "Each person", "白班")

    assert [(name, amount.minutes) for name, amount in reading.amounts] == [
        (name, 180) for name in names
    ]


@pytest.mark.parametrize(
    "rows",
    [
        [["时段", "星期一", "星期二", "时长"], ["上午", "沈桂芳", "顾玉兰", 3]],
        [["日期", "白班", "时长", "夜班", "夜班时长"], ["2025-09-08", "沈桂芳", 3, "顾玉兰", 5]],
        [["日期", "上午", "下午", "时长"], ["2025-09-08", "沈桂芳", "沈桂芳", 3]],
    ],
)
def test_a_rota_whose_columns_cannot_be_joined_leads_to_the_duty(rows):
    with pytest.raises(SheetIsRota, match="Import a rota"):
        read_rows(rows)


@pytest.mark.parametrize(("label", "hours"), [("Every week", 9), ("Only once", 2)])
def test_ticks_under_weekdays_repeat_if_she_says_so(label, hours):
    rows = [
        ["2025年6月护学岗值班表"],
        ["姓名", "星期一", "星期二"],
        ["沈桂芳", "√"],
        ["顾玉兰", "", "√"],
    ]

    assert read_rows(rows, "1 h for", label).hours() == {"2025-06": hours}


def test_the_key_makes_a_circle_leave():
    rows = [["2025年5月值班考勤表"], ["姓名", "6日", "7日"], ["沈桂芳", "√", "√"]]
    rows += [["顾玉兰", "√", "○"], ["注：√出勤 ○请假"]]

    assert read_rows(rows, "3 h for").hours(7) == {"2025-05": 9}


def test_an_odd_mark_is_asked_about_and_its_day_is_kept():
    marks = zip(("沈桂芳", "顾玉兰", "陶春梅"), "√假△", strict=True)
    rows = [
        ["2025年5月值班考勤表"],
        ["姓名", "7日", "8日"],
        *([name, "√", mark] for name, mark in marks),
    ]

    with pytest.raises(FileAmbiguous, match="△"):
        read_rows(rows)
    assert read_rows(rows, "3 h for", "No hours").hours() == {"2025-05-07": 9, "2025-05-08": 3}


def test_marks_take_their_hours_from_the_key():
    rows = [["2025年11月排班表"], ["姓名", "3日", "4日", "5日"], ["沈桂芳", "上", "休", "全"]]
    rows.append(["说明：上=8:30-11:30，下=14:00-16:00，全=全天5小时"])

    assert read_rows(rows).hours() == {"2025-11-03": 3, "2025-11-05": 5}
