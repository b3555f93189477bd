"""A review asks only what matters, and its first proposal of a name is the likely one."""

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.unit.shared.imports.layouts_helpers import book
from tests.unit.shared.imports.likely_answers_helpers import (
    COMMITTEE,
    FAMILIES,
    FOR_REVIEW,
    HOURS,
    PEOPLE,
    PHONE,
    as_ticked,
    first_round,
)
from tests.unit.shared.imports.proposals_helpers import read, with_column


@pytest.mark.parametrize(
    ("heading", "values", "is_asked"),
    [
        ("网名", "花开,平安,萍,燕子,英,花开", False),
        ("值班", "周一,周二,周一", False),
        ("星期", "一,二,一", False),
        ("短号", "661201,661202,", False),
        ("政治面貌", "群众,群众,党员", False),
        ("工具领用", "扫把1,扫把1,", False),
        ("下次上门", "8月17日,,", False),
        ("原任职务", "执委,执委,", False),
        ("介绍人", "何静,何静,", False),
        ("马甲号", "L,M,L,XL", False),
        ("文化", "本科,本科,高中", False),
        ("验收人", "何静,何静,", False),
        ("务工地", "上海,上海,", False),
        ("是否党员", "是,否,否", False),
        ("替班人", "何静,,", False),
        ("星期", "一,一,停", True),
        ("学历审核", "甲,甲,乙", True),
        ("政治面貌", "群众,群众,群众,作废", True),
        ("标记", "甲,甲,乙,丙", False),
    ],
)
def test_details_do_not_ask_which_rows_count(heading, values, is_asked):
    proposals = read(with_column(heading, values.split(","))).proposals
    assert any(question.key != "unused columns" for question in proposals) == is_asked


def test_the_exception_comes_first():
    table = "姓名,班,意向|王兰,甲,愿意|李梅,甲,愿意|周红,乙,愿意|陈英,乙,暂不考虑"
    assert first_round(PEOPLE, table)[1][0].en == "陈英: “暂不考虑” under 意向"


@pytest.mark.parametrize(
    ("importer", "table", "proposed"),
    [
        (PEOPLE, "网格长,爱心妈妈,性别|何静,王兰,女|,李梅,女", ["爱心妈妈"]),
        (PEOPLE, "片长,户主,性别|何静,王兰,女|,李梅,女", []),
        (FAMILIES, "爱心妈妈,类别|王兰,低保", []),
        (HOURS, "值班志愿者,替班人,时长|王兰,,2|李梅,何静,2", ["值班志愿者"]),
        (HOURS, "甲方,乙方,时长|何静,王兰,2|,李梅,2", []),
        (COMMITTEE, f"执委公示|岗位,姓名及电话,AB岗|主席,王兰 {PHONE},李梅", ["姓名及电话"]),
    ],
)
def test_the_likeliest_of_several_columns_is_proposed_as_the_name(importer, table, proposed):
    [layout] = first_round(importer, table)[0].layouts
    assert [heading.name for heading in layout.headings_of("name")] == proposed


def test_a_group_about_relatives_needs_no_card_of_its_own():
    table = f"队员情况,,家属,,性别|姓名,手机,姓名,手机|王兰,,李强,13900139000,女|李梅,{PHONE},,,女"
    file = (
        "a",
        book(("a", [line.split(",") for line in table.split("|")], "A1:B1", "C1:D1", "E1:E2")),
    )
    [card] = extract_table(PEOPLE[0], None, file, **FOR_REVIEW).proposals
    saved = extract_table(PEOPLE[0], add_choices(None, as_ticked(card)), file, **FOR_REVIEW)
    assert (saved.problem, saved.proposals) == (None, [])
    assert [row.field_map.text("phone", row.cells) for row in saved.rows] == ["", PHONE]


def test_relatives_in_a_table_of_their_own_are_asked_about():
    table = f"队员情况,,家属,|姓名,手机,姓名,手机|王兰,,李强,13900139000|李梅,{PHONE},,"
    [tick] = first_round(PEOPLE, table)[1]
    assert (tick.is_open, len(first_round(PEOPLE, table, tick.off)[0].rows)) == (True, 2)


def test_merged_cells_of_a_waiting_table_are_not_blank():
    rows = [["片", "户主", "性别"], ["东", "王兰", "女"], ["", "李梅", "女"]]
    file = "a", book(("a", rows, "A2:A3"))
    assert extract_table(PEOPLE[0], None, file, **FOR_REVIEW).proposals == []


def test_leaving_rows_out_raises_no_question_about_another_column():
    table = "姓名,类,状态|王兰,甲,|李梅,甲,|周红,乙,|陈英,丙,|何静,丁,|吴娟,戊,已退出"
    [card] = first_round(PEOPLE, table)[0].proposals
    assert first_round(PEOPLE, table, as_ticked(card))[1] == []


def test_declined_amounts_do_not_ask_which_rows_count():
    assert not read(with_column("结转", ["100", "0", "60", ""]), Choices({"结转": ""})).proposals


def test_substitutes_are_asked_about_once():
    table = "姓名,替班人,时长|王兰,,2|李梅,何静,2|周红,,2"
    found, [tick] = first_round(HOURS, table)
    saved, later = first_round(HOURS, table, tick.on)
    assert (found.unused, saved.unused, later) == ({}, {}, [])


def test_an_upper_line_that_heads_the_serial_numbers_is_part_of_the_header():
    table = f"序号,甲方,,,乙方,,保费|,姓名,性别,电话,姓名,电话,|1,王兰,女,{PHONE},李强,,20"
    [layout] = first_round(PEOPLE, table)[0].layouts
    assert [layout.headings[at].label for at in (1, -1)] == ["甲方 / 姓名", "保费"]


def test_an_unused_sex_does_not_ask_which_rows_count():
    assert not read(with_column("性别", "女女男"), Choices({"性别": ""})).proposals
