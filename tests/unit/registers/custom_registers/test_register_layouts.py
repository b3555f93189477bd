"""An office's own sheet fills a register correctly, with few questions."""

from functools import cache
from statistics import median

import pytest

from shared.imports.units import stated_units
from tests.unit.registers.custom_registers.office_layouts import LAYOUTS, LOANS
from tests.unit.registers.custom_registers.sheets import accept_all, define, read_once, workbook

STOCK = "stock 名称 +产值:万元 @成立日期"


@cache
def read(name):
    layout = LAYOUTS[name]
    return accept_all(define(layout.register), workbook(layout.sheet, layout.merges))


@pytest.mark.parametrize("name", LAYOUTS)
def test_accepting_every_answer_imports_the_right_rows(name):
    assert read(name).rows == LAYOUTS[name].rows.split(", ")


def test_the_usual_layout_needs_at_most_one_question():
    assert median(len(read(name).questions) for name in LAYOUTS) <= 1


@pytest.mark.parametrize(
    ("caption", "native", "units"),
    [
        ("单位：亩、元、人", "万元", {"元"}),
        ("单位：羽、万元、户", "元", {"万元"}),
        ("单位：人民币元", "亿元", {"元"}),
        ("单 位：万 元  2025年12月", "元", {"万元"}),
        ("单位：元、万元", "元", {"元", "万元"}),
        ("单位：吨，元", "公斤", {"吨"}),
        ("填报单位：元山村妇联", "万元", set()),
    ],
)
def test_a_column_takes_its_own_unit_from_a_list(caption, native, units):
    assert stated_units([caption], native) == units


@pytest.mark.parametrize(
    ("sheet", "row"),
    [
        ("名称|年龄|电话\n甲|40|13800138000", "甲 - -"),
        ("2025年名册\n名称|总投资|成立日期\n甲|30|2019.5", "甲 - 2019-05"),
        ("单位：亩、元、人\n名称|产值\n甲|850000", "甲 85 -"),
        ("2025年名册\n名称|成立日期\n甲|3月5日", "甲 - 2025-03-05"),
    ],
)
def test_a_clear_file_only_needs_its_reading_confirmed(sheet, row):
    assert accept_all(define(STOCK), workbook(sheet)) == ([row], ["meanings"])


@pytest.mark.parametrize(
    ("sheet", "key"),
    [
        ("名称|产值\n甲|850000", "unit of 产值"),
        ("单位：美元\n名称|产值\n甲|3", "unit of 产值"),
        ("名称|产值\n甲|1200", "unit of 产值"),
        ("名称|产值（万元）\n甲|50000", "unit of 产值（万元）"),
        ("名称|成立日期\n甲|2024.3\n乙|2025.1", "dates in B3"),
    ],
)
def test_a_doubtful_value_is_asked_about(sheet, key):
    _, questions = read_once(define(STOCK), workbook(sheet))
    assert [question.key for question in questions if question.key != "meanings"] == [key]


def test_an_import_asks_before_a_sum_stays_empty():
    reading = accept_all(define("stock 名称 +产值:万元"), workbook("名称|产值\n甲|"))
    assert reading == (["甲 -"], ["meanings"])


def test_a_summary_sheet_is_not_added_to_its_details():
    summary = "汇总", [["所在村", "贷款金额", "发放日期"], ["青禾村", "5", "2025-03"]]
    file = workbook("姓名|贷款金额|发放日期\n王秀英|5|2025-03-05", "", summary)
    assert accept_all(define(LOANS), file).rows == ["王秀英 5 2025-03-05"]
