"""A template's hints and lists are followed, or reported."""

from datetime import date

import pytest

from services.hours.reporting.handovers.operations.templates import VOCABULARY
from shared.spreadsheets import read_sheets
from shared.spreadsheets.templates.blanking import Hints, make_blank
from shared.spreadsheets.templates.filling import fill
from shared.spreadsheets.templates.guidance import read_guidance
from shared.spreadsheets.templates.labels import FormFacts, LabelRow, list_kept_periods
from tests.support.form_templates import plain, read_parts, replace_in_part
from tests.unit.hours.handovers.reviewing import HEAD, START, VALUES, blank_of, review

FOLLOWED = [
    ([HEAD, ["必填", "必填", "必填，单位：分钟，整数"]], ["2026-05-04", "148"]),
    ([HEAD, ["", "yyyy/M/d", "保留一位小数"]], ["2026/5/4", "2.5"]),
    ([HEAD, ["", "如：20240131", "分钟"]], ["20260504", "148"]),
    ([HEAD, ["张三", "2024.01.05", "3"]], ["2026.05.04", "2.47"]),
    ([["必填", "格式：YYYY年MM月DD日", "以分钟为单位"], HEAD], ["2026年05月04日", "148"]),
    ([["时长统计表"], ["填报单位：", "", "单位：分钟"], HEAD], ["2026-05-04", "148"]),
    ([["说明：1.带*为必填项；2.时长单位为分钟；3.日期格式为yyyyMMdd"], HEAD], ["20260504", "148"]),
    ([HEAD, [], ["注：服务时长按分钟填写。"]], ["2026-05-04", "148"]),
    ([["姓名", "服务日期", "服务时长(HH:mm)"]], ["2026-05-04", "02:28"]),
    ([HEAD, ["name", "date", "serviceMinutes"]], ["2026-05-04", "148"]),
    ([["姓名", "服务时长\n单位：分钟"]], ["148"]),
    ([["姓名", "小时", "分钟"]], ["2", "28"]),
    (
        [["姓名", "签到时间(yyyy-MM-dd HH:mm:ss)", "服务日期"]],
        ["2026-05-04 09:02:00", "2026-05-04"],
    ),
    ([["姓名", "签到时间(HH:mm)", "服务时长（小时）"]], ["09:02", "2.47"]),
    ([["Name", "Date (DD/MM/YYYY)", "Duration (minutes)"]], ["04/05/2026", "148"]),
    ([HEAD, ["必填", "必填", "单位：小时，如2.5"]], ["2026-05-04", "2.47"]),
    ([["姓名", "出生年月", "服务次数"], ["例：李四", 1980.01, 3]], ["1967.03", "1"]),
    ([["服务人员", "服务时长"]], ["2.47"]),
]


@pytest.mark.parametrize(("rows", "cells"), FOLLOWED)
def test_a_stated_unit_or_format_is_followed_without_a_question(rows, cells):
    assert review(*rows) == (cells, [])


@pytest.mark.parametrize(
    "rows",
    [
        [HEAD, ["必填", "必填", "必填，单位：呣呿分钟"]],
        [HEAD, ["", "yyyy/M/d呣呿", ""]],
        [HEAD, ["张三", "", "3呣呿"]],
        [["姓名", "服务时长（呣呿）"]],
        [["说明：时长呣呿单位为分钟"], HEAD],
        [HEAD, [], ["注：不含呣呿。"]],
        [["单位：呣呿"], HEAD],
        [["时长折算成呣呿"], HEAD],
    ],
)
def test_a_made_up_word_in_a_hint_is_reported(rows):
    assert "呣呿" in str(review(*rows)[1])


@pytest.mark.parametrize(
    ("hint", "cell", "reason"),
    [
        ("请勿填写分钟", "2.47", "not_understood"),
        ("必填，不足30分钟不计", "2.47", "not_understood"),
        ("必填，以0.5小时为单位", "2.47", "not_understood"),
        ("单位：0.5小时", "2.47", "not_understood"),
        ("请填写0.5", "2.47", "not_understood"),
        ("请填写整数", "2.47", "outside_limit"),
    ],
)
def test_a_hint_that_is_not_followed_is_reported(hint, cell, reason):
    cells, unused = review(["姓名", "服务时长"], ["", hint])
    assert (cells, [found[0] for found in unused]) == ([cell], [reason])


def test_an_example_that_looks_like_minutes_is_reported():
    assert review(["姓名", "服务时长"], ["张三", 120]) == (["2.47"], [("not_understood", "120")])


@pytest.mark.parametrize(
    "rows",
    [
        [["姓名", "服务时长（0.5小时）"]],
        [["姓名", "服务时长（分钟）"], ["", "单位：10分钟"]],
        [["姓名", "服务时长"], ["张三", "2.5小时"]],
        [["姓名", "服务次数"], ["张三", "3次"]],
        [["姓名", "出生年月"], ["张三", "80.1"]],
    ],
)
def test_an_unused_number_or_an_example_of_another_shape_is_reported(rows):
    assert [reason for reason, _ in review(*rows)[1]] == ["not_understood"]


def test_a_row_that_states_an_amount_as_the_unit_stays():
    blank = blank_of(HEAD, ["", "", "单位：0.5小时"])
    assert blank.layout["first_row"] == 3


def test_only_the_shape_of_an_examples_birth_date_is_stored():
    blank = blank_of(["姓名", "出生日期"], ["张三", "1980.01.23"])
    assert blank.layout["columns"][1]["example"] == "yyyy.MM.dd"


def test_an_example_from_the_drop_down_list_is_followed():
    def add_list(_, sheet):
        sheet.data_validation("B2:B9", {"validate": "list", "source": ["M", "F"]})

    rows = (["姓名", "性别"], ["张三", "M"])
    assert review(*rows, extra=add_list) == (["F"], [])
    assert review(*rows) == (["女"], [("not_understood", "M")])


@pytest.mark.parametrize(
    ("group", "is_reported"),
    [("本月服务", False), ("上月服务", True), ("上月服务情况", True), ("Last month", True)],
)
def test_an_upper_heading_is_used_if_it_completes_the_columns_name(group, is_reported):
    def merge(book, sheet):
        sheet.merge_range("A1:A2", "姓名", book.add_format())
        sheet.merge_range("B1:C1", group, book.add_format())

    assert bool(review([], ["", "次数", "时长（小时）"], extra=merge)[1]) == is_reported


def test_hours_and_minutes_under_one_heading_add_up_to_the_time_served():
    def merge(book, sheet):
        sheet.merge_range("A1:A2", "姓名", book.add_format())
        sheet.merge_range("B1:C1", "服务时长", book.add_format())

    assert review([], ["", "小时", "分钟"], extra=merge) == (["2", "28"], [])


def test_comments_prompts_and_a_sheet_of_notes_are_hints():
    def add_hints(book, sheet):
        sheet.write_comment("B1", "张三:\n格式：yyyy/MM/dd")
        sheet.data_validation("C2:C9", {"validate": "any", "input_message": "单位：分钟"})
        book.add_worksheet("填写说明").write_row("A1", ["姓名", "不超过2个字"])

    assert review(HEAD, extra=add_hints) == (
        ["2026/05/04", "148"],
        [("outside_limit", "姓名，不超过2个字")],
    )


@pytest.mark.parametrize(
    ("source", "cell", "unused"),
    [
        (["内地居民身份证", "外国人永久居留身份证"], "内地居民身份证", []),
        (["护照", "军官证"], "居民身份证", [("outside_list", "护照 / 军官证")]),
        ("='选 项'!$A$1:$A$2", "01-身份证", []),
        ("='选 项'!$A:$A", "01-身份证", []),
        ("=证件", "01-身份证", []),
        ("=INDIRECT(A2)", "居民身份证", [("not_understood", "INDIRECT(A2)")]),
    ],
)
def test_a_drop_down_list_gives_its_word_or_is_reported(source, cell, unused):
    def add_list(book, sheet):
        book.add_worksheet("选 项").write_column("A1", ["01-身份证", "02-护照"])
        book.define_name("证件", "='选 项'!$A$1:$A$2")
        sheet.data_validation("B2:B9", {"validate": "list", "source": source})

    assert review(["姓名", "证件类型"], extra=add_list) == ([cell], unused)


def test_a_list_in_excels_extension_is_read():
    extension = (
        '<extLst><ext xmlns:x14="a" xmlns:xm="b"><x14:dataValidations>'
        '<x14:dataValidation type="list"><x14:formula1><xm:f>时长!$A$1:$B$1</xm:f></x14:formula1>'
        "<xm:sqref>B2:B9</xm:sqref></x14:dataValidation></x14:dataValidations></ext></extLst>"
    )
    end = "</worksheet>"
    data = replace_in_part(plain(), "xl/worksheets/sheet1.xml", end, extension + end)
    blank = make_blank("模板", data, VOCABULARY, Hints())
    guidance = read_guidance("xlsx", blank.content, blank.layout)
    assert guidance.columns[1].validation.options == ("序号", "姓名")


def test_a_validations_limits_are_checked():
    def add_limits(_, sheet):
        sheet.data_validation("B2:B9", {"validate": "date", "criteria": ">", "value": START.date()})
        sheet.data_validation("C2:C9", {"validate": "decimal", "criteria": "<=", "value": 8})

    assert review(HEAD, extra=add_limits)[1] == [("outside_limit", "> 2026-05-04")]


@pytest.mark.parametrize("note", ["填写说明：从第4行开始填写", "说明：示例行请勿删除"])
def test_filling_begins_below_an_example_that_must_stay(note):
    rows = [[note], HEAD, ["张三（示例）", "2024-01-01", "2.5"]]
    text = "\n".join(map(",".join, rows))
    for blank in (blank_of(*rows), make_blank("a.csv", text.encode(), VOCABULARY, Hints())):
        data = fill(blank.extension, blank.content, blank.layout, [{0: "王秀英"}], {})
        lines = read_sheets("", data)[0].lines
        assert [line.number for line in lines if "王秀英" in line.cells] == [4]


@pytest.mark.parametrize(
    "rows",
    [
        [["合计"], ["共", "", "人次"]],
        [["本月共", "", "人次"]],
        [["合计"], ["人数", "", "平均时长"]],
    ],
)
def test_a_line_of_counts_belongs_to_the_foot(rows):
    assert blank_of(HEAD, [], *rows).layout["foot_row"] == 3


def test_a_filled_file_declares_itself_an_ordinary_workbook():
    types = "[Content_Types].xml"
    data = replace_in_part(plain(), types, "sheet.main+xml", "template.main+xml")
    blank = make_blank("模板.xltx", data, VOCABULARY, Hints())
    assert "sheet.main+xml" in read_parts(fill("xlsx", blank.content, blank.layout, [], {}))[types]


@pytest.mark.parametrize(
    ("text", "is_kept"),
    [
        ("统计期间：2026年10月1日至10月31日", True),
        ("统计月份：十月", True),
        ("2026年1-12月统计表", True),
        ("统计月份：2026年10月  填报日期：  年  月  日", False),
        ("志愿服务月报表", False),
    ],
)
def test_a_period_that_cannot_be_replaced_is_reported(text, is_kept):
    facts = FormFacts("青山镇妇联", "2026年12月", "2027年1月4日", "周敏", date(2026, 12, 1))
    assert bool(list_kept_periods([LabelRow(1, {0: text}, is_title=True)], facts)) == is_kept


@pytest.mark.parametrize(
    ("example", "born", "cell", "is_reported"),
    [
        ("1980.01", "1968-05", "1968.05", False),
        ("1980.01", "1968", "1968", True),
        ("1980.01.23", "1968-05", "1968-05", True),
    ],
)
def test_a_partial_birth_date_is_formatted_or_reported(
    monkeypatch, example, born, cell, is_reported
):
    monkeypatch.setitem(VALUES, "birth_date", born)
    cells, unused = review(["姓名", f"出生年月（如{example}）"])
    assert (cells, bool(unused)) == ([cell], is_reported)
