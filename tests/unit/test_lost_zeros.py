"""A spreadsheet stores 8.10 as 8.1. No importer takes that for 1 August without evidence."""

import pytest

from services.activities.workspace.import_export.operations.columns import (
    COLUMNS as ACTIVITY_COLUMNS,
)
from services.activities.workspace.import_export.operations.columns import parse_date_cell
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS as HOURS_COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from shared.imports.extraction import extract_table
from shared.imports.parsing import RowParser
from shared.imports.years import read_with_year, restore_lost_zeros
from shared.parsing.dates import DayUnclear
from shared.rotas.reading import read_rota
from shared.spreadsheets.packing import SheetPacker, unpack_sheets
from shared.spreadsheets.reading import read_sheets
from tests.unit.volunteers.earlier_hours.files import read, workbook

SETTLED = pytest.mark.parametrize(
    ("cells", "days"),
    [
        ([8.1, 8.2, 8.5], [1, 2, 5]),
        ([8.1, 8.9, 8.1, 8.11], [1, 9, 10, 11]),
        ([(8.1, "0.00"), (8.17, "0.00")], [10, 17]),
        ([8.1, "8.20"], [1, 20]),
        ([(8.1, "0.00"), (8.5, "0.00")], [1, 5]),  # shown as 8.50, so the zeros mean nothing
    ],
)
UNCLEAR = pytest.mark.parametrize("cells", [[8.1], [8.1, 8.17], [8.1, 8.25, 8.5], [8.1, 8.2, 8.3]])


def read_duty_days(*rows):
    packer = SheetPacker()
    list(packer.record(read_sheets("a.xlsx", workbook(("", rows)))))
    turns = read_rota([*unpack_sheets(packer.pack())], ["王兰"]).turns
    return [(turn.slot.first.day, bool(turn.unused)) for turn in turns]


def build_hours(cells):
    rows = [["王兰", cell, hours] for hours, cell in enumerate(cells, 1)]
    return workbook(("", [["2025年服务时长"], ["姓名", "日期", "时长"], *rows]))


def review_hours(data):
    file = ("a.xlsx", data)
    return extract_table(HOURS_COLUMNS, None, file, interpret=interpret, for_review=True).proposals


def read_activity_days(cells):
    rows = [["义诊", "健康", 2025, cell, "9:00-11:00", 5] for cell in cells]
    data = workbook(("", [["活动名称", "活动类别", "年份", "日期", "时间", "名额"], *rows]))
    table = extract_table(
        ACTIVITY_COLUMNS,
        None,
        ("a.xlsx", data),
        interpret=lambda layouts: restore_lost_zeros(layouts, ["date"]),
    )
    parsed = (RowParser(ACTIVITY_COLUMNS).parse(row)[0] for row in table.rows)
    return [read_with_year(row, "date", parse_date_cell, 2026).first for row in parsed]


@SETTLED
def test_a_rota_takes_the_days_that_its_dates_settle(cells, days):
    expected = [(day, False) for day in days]
    assert read_duty_days(["日期", "姓名"], *([cell, "王兰"] for cell in cells)) == expected
    assert read_duty_days(["姓名", *cells], ["王兰", *"√" * len(cells)]) == expected


@UNCLEAR
def test_a_rota_doubts_the_other_days(cells):
    assert read_duty_days(["日期", "姓名"], *([cell, "王兰"] for cell in cells))[0] == (1, True)


def test_a_weekday_or_a_word_leaves_no_doubt_in_a_rota():
    assert read_duty_days(["日期", "星期", "姓名"], [8.1, "周六", "王兰"]) == [(1, False)]
    assert read_duty_days(["日期", "姓名"], ["8.1日", "王兰"]) == [(1, False)]


@SETTLED
def test_earlier_hours_propose_the_days_that_their_column_settles(cells, days):
    data = build_hours(cells)
    [proposal] = review_hours(data)
    hours = read(data, mapping=proposal.options[0].choices.to_json()).hours()
    assert [*hours] == [f"2025-08-{day:02}" for day in days]


@UNCLEAR
def test_earlier_hours_ask_about_the_other_days_only_on_the_page(cells):
    data = build_hours(cells)
    [question] = [item for item in review_hours(data) if "store 8.10 as 8.1" in item.en]
    answers = (read(data, mapping=option.choices.to_json()) for option in question.options)
    periods = [next(iter(file.hours())) for file in answers]
    assert periods == ["2025-08", "2025-08-01", "2025-08-10"]
    assert "2025-08" in read(data).hours()


@SETTLED
def test_activities_take_the_days_that_their_column_settles(cells, days):
    assert read_activity_days(cells) == [f"2025-08-{day:02}" for day in days]


@UNCLEAR
def test_activities_refuse_the_other_days_with_the_cause(cells):
    with pytest.raises(DayUnclear) as refusal:
        read_activity_days(cells)
    assert "8.10 is stored as 8.1" in refusal.value.text("en")
