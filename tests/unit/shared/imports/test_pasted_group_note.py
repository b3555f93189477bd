"""The text around a pasted, numbered list is shown, and is neither a person nor a header."""

from datetime import date

import pytest

from shared.imports.extraction import extract_table
from shared.imports.pasted import PastedCells, build_table
from tests.unit.shared.imports.likely_answers_helpers import FOR_REVIEW, PEOPLE

HEADINGS = PastedCells("姓名", "性别", "手机号", "年龄", "所在村", "备注")
EXAMPLE = "例 张三 东湾村 13800000000"


@pytest.mark.parametrize(
    "people", ["1. 朱婷婷 东湾村 13757523288\n2. 何佳宁 石桥村 13757523425", "1. 朱婷婷\n2. 何佳宁"]
)
@pytest.mark.parametrize(
    "heading",
    [
        f"#接龙\n巾帼志愿者招募，有意向的姐妹请接龙，写清姓名、村、电话，谢谢大家！\n{EXAMPLE}\n",
        "#接龙\n巾帼志愿者报名",
        EXAMPLE,
    ],
)
def test_only_the_numbered_lines_are_people(heading, people):
    text = build_table(f"{heading}\n{people}", HEADINGS, date(2026, 1, 1))
    table = extract_table(PEOPLE[0], None, ("a.csv", text.encode()), **FOR_REVIEW)
    assert [row.cells["姓名"] for row in table.rows] == ["朱婷婷", "何佳宁"]
    assert (table.problem, table.proposals) == (None, [])
    assert all(line in text for line in heading.splitlines())


def read(text):
    table = build_table(text, HEADINGS, date(2026, 1, 1))
    return table, extract_table(PEOPLE[0], None, ("a.csv", table.encode()), **FOR_REVIEW)


@pytest.mark.parametrize(
    "people",
    [
        "1. 朱婷婷 13757523288\n2. 何佳宁 13757523425",
        "1、朱婷婷\n2、何佳宁",
        "①朱婷婷\n②何佳宁",
        "1朱婷婷13757523288\n2何佳宁13757523425",
        "1. 姓名：朱婷婷 电话：13757523288\n2. 姓名：何佳宁 电话：13757523425",
    ],
)
@pytest.mark.parametrize(
    ("above", "below"),
    [
        ("新丰社区巾帼志愿者报名接龙", ""),
        ("新丰社区巾帼志愿者报名接龙\n请有意向的姐妹写上姓名和电话，谢谢大家支持！", ""),
        ("", "谢谢大家"),
        ("#接龙\n报名", "谢谢\n新丰社区妇联"),
        ("请写上 姓名 电话", ""),
        ("报名\n序号 姓名 电话", ""),
        ("高山村", "欢迎继续报名🌹"),
        ("38节志愿者报名", "20人报满为止"),
        ("请写清村、姓名、电话，谢谢", ""),
        ("Please add your name", "Thank you"),
        ("【通知】\n各位姐妹：", "联系人：王芳 13800138000"),
        ("一、报名名单", "以上"),
    ],
)
def test_the_lines_around_a_numbered_list_are_notes(above, people, below):
    text, table = read(f"{above}\n{people}\n{below}")
    assert [row.cells["姓名"] for row in table.rows] == ["朱婷婷", "何佳宁"]
    assert (table.problem, table.proposals) == (None, [])
    assert not any(row.doubts for row in table.rows)
    assert all(line in text for line in f"{above}\n{below}".splitlines())


@pytest.mark.parametrize("form", ["{}\n{}", "#接龙\n{}\n{}", "{1}\n谢谢大家\n{0}"])
@pytest.mark.parametrize(
    ("line", "name", "is_asked"),
    [
        ("王芳 13800138000", "王芳", False),
        ("王芳", "王芳", True),
        ("王芳 1380013800", "王芳 1380013800", True),
        ("有事请找王主任 13800138000", "有事请找王主任", True),
    ],
)
def test_an_unnumbered_person_is_read_or_asked_about(form, line, name, is_asked):
    _, table = read(form.format(line, "1. 朱婷婷 13757523288\n2. 何佳宁 13757523425"))
    found = {row.cells["姓名"]: bool(row.doubts) for row in table.rows}
    assert found == {"朱婷婷": False, "何佳宁": False, name: is_asked}


def test_each_doubtful_line_beside_bare_names_is_asked_about():
    _, table = read("有事请找王主任 13800138000\n1. 朱婷婷\n2. 何佳宁\n王芳\n李梅")
    assert [bool(row.doubts) for row in table.rows] == [False, False, True, True, True]


@pytest.mark.parametrize("separator", ["\t", ","])
def test_a_row_of_headings_stays_the_header(separator):
    text = "报名表\n序号|姓名|电话\n1|朱婷婷|13757523288\n2|何佳宁|13757523425"
    text = text.replace("|", separator)
    assert build_table(text, HEADINGS, date(2026, 1, 1)) == text


@pytest.mark.parametrize(
    "text",
    [
        "姓名\n1. 朱婷婷 13757523288\n2. 何佳宁 东湾村\n3. 吕梦洁 13757523562",
        "姓名,性别\n朱婷婷,女\n何佳宁,女\n注：以下为补报\n吕梦洁 13757523562",
    ],
)
def test_a_line_like_the_lists_own_is_not_left_below_it(text):
    table = extract_table(PEOPLE[0], None, ("a.csv", text.encode()), **FOR_REVIEW)
    assert len(table.rows) == 3
    assert table.rows[-1].doubts


@pytest.mark.parametrize("number", ["1. ", "1、"])
@pytest.mark.parametrize("remark", ["会开车", "党员", "会开车，擅长理发。", "周末可以", "周六有空"])
def test_prose_after_a_name_and_phone_is_a_remark(number, remark):
    _, table = read(f"{number}倪晓云 13857316425 {remark}\n2. 何佳宁 13757523425")
    cells = table.rows[0].cells
    assert (cells["姓名"], cells["手机号"], cells["备注"]) == ("倪晓云", "13857316425", remark)
    assert (table.problem, table.proposals) == (None, [])
    assert not any(row.doubts for row in table.rows)


@pytest.mark.parametrize(
    "rest",
    [
        "带2人",
        "两次",
        "不参加",
        "没空",
        "已退出",
        "请假",
        "×",
        "否",
        "会开车 ❌",
        "3月8日",
        "周六没空",
        "李梅",
        "会开车 李梅",
        "会开车 东湾村",
        "儿子的",
        "婆婆的",
        "妈妈电话",
        "替人报名",
    ],
)
def test_a_line_whose_rest_may_change_the_row_stays_whole(rest):
    _, table = read(f"1. 倪晓云 13857316425 {rest}\n2. 何佳宁 13757523425")
    assert table.rows[0].cells["姓名"] == f"倪晓云 13857316425 {rest}"


@pytest.mark.parametrize("mark", ["❌", " ✖️", "🌹✗"])
def test_a_line_with_a_cross_stays_whole_but_a_flower_is_dropped(mark):
    text, _ = read(f"1. 倪晓云 13857316425{mark}\n2. 何佳宁 13757523425🌹")
    assert text.splitlines()[1:] == [f"倪晓云 13857316425{mark},", "何佳宁,13757523425"]
