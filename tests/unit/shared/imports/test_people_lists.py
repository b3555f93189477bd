"""A list of volunteers keeps its remarks, and is read under the headings that offices use."""

import pytest

from shared.imports.parsing import RowParser
from shared.imports.phone_notes import find_further_phones
from shared.imports.reading.remarks import join_remarks
from shared.imports.rows import RowLocation
from tests.unit.shared.imports.likely_answers_helpers import PEOPLE, first_round


@pytest.mark.parametrize(
    ("heading", "cell", "note"),
    [
        ("4、什么时候有空", "周末", "空闲时间：周末"),
        ("您哪天方便参加活动？", "周六", "空闲时间：周六"),
        ("5、什么时候没空", "周三", "什么时候没空：周三"),
        ("可以参加服务的时间", "上午", "可以参加服务的时间：上午"),
        ("特长爱好", "剪纸", "特长爱好：剪纸"),
        ("其他", "4点前走", "4点前走"),
        ("5、备注（空闲时间、特长等）", "周六上午可以", "周六上午可以"),
        ("给妇联的留言", "想学剪纸", "想学剪纸"),
        ("备注（没空的时间）", "周三", "备注（没空的时间）：周三"),
        ("其他", "12", ""),
        ("服务时间", "12小时", ""),
        ("提交时间", "2026/12/14 9:11", ""),
    ],
)
def test_evident_remarks_become_the_note(heading, cell, note):
    table, _ = first_round(PEOPLE, f"姓名,性别,{heading}|王兰,女,{cell}")
    row, _ = RowParser(PEOPLE[0]).parse(table.rows[0])
    assert join_remarks(row.parts, "note") == note


@pytest.mark.parametrize(
    ("cell", "further"),
    [
        ("13900001201/13900001202", "13900001202"),
        ("0575-88881234，13900001201", "0575-88881234"),
        ("13900001201 儿子13900001202", "儿子13900001202"),
        ("+86 139 0000 1201（微信同号）", ""),
    ],
)
def test_further_phones_keep_whose_they_are(cell, further):
    assert find_further_phones(cell) == further


def test_members_with_padded_names_and_roles_need_no_question():
    table, ticks = first_round(PEOPLE, "队员,手机|韩　雪,13900001201|朱凤仙（队长）,13900001202")
    assert (table.problem, ticks, len(table.rows)) == (None, [], 2)


def test_a_list_without_names_lacks_nothing_else():
    table, _ = first_round(PEOPLE, "性别,手机|女,13900001201")
    assert "缺少必填列：姓名。" in table.problem.text("zh")


def test_tables_side_by_side_are_named_by_their_columns_and_share_one_title():
    table, _ = first_round(PEOPLE, "通讯录 13900001201|姓名,性别,姓名,性别|王兰,女,李梅,女")
    assert [note["zh"].partition("：")[0] for note in table.left_out] == [
        "第 1 行 “通讯录 *********01”"
    ]
    assert f"{table.rows[1].location:zh}" == "C–D 列第 3 行"
    assert f"{RowLocation('名单 (C:D)', 3)}" == "3 of columns C–D of sheet “名单”"


def test_one_section_title_is_not_quoted_as_the_text_of_all():
    rows = "青禾村（1人）,,|1,王兰,女|桥头村（1人）,,|2,李梅,女"
    table, _ = first_round(PEOPLE, f"序号,姓名,性别|{rows}")
    assert [note["zh"].partition(" “")[2] for note in table.left_out] == [
        "青禾村（1人）”等：小标题"
    ]
