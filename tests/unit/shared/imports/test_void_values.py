"""Remarks and other unused columns are asked about if they speak against a row."""

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.organisations import OrganisationNames, OrganisationNotListed
from shared.imports.parsing import RowParser
from shared.imports.reading.remarks import join_remarks
from tests.unit.shared.imports.defaults_helpers import TREE, review
from tests.unit.shared.imports.layouts_helpers import book
from tests.unit.shared.imports.likely_answers_helpers import (
    FAMILIES,
    HOURS,
    PEOPLE,
    PHONE,
    first_round,
)
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv

LEFT_OUT = "left out"
UNDECIDED = "undecided"
SHOWN = "shown, and proposed to be kept"


def outcome(importer, heading, value, usual=""):
    """Return what is proposed for 李梅, whose cell differs from the others', or None."""
    known = ("时长", "2") if importer is HOURS else ("性别", "女")
    rows = (("王兰", usual), ("李梅", value), ("周红", usual))
    table = f"姓名,{known[0]},{heading}" + "".join(f"|{n},{known[1]},{text}" for n, text in rows)
    ticks = [t for t in first_round(importer, table)[1] if t.on.counted and "李梅" in t.zh]
    if not ticks:
        return None
    if ticks[0].is_open:
        return UNDECIDED
    return SHOWN if ticks[0].is_on else LEFT_OUT


@pytest.mark.parametrize(
    ("expected", "remarks"),
    [
        (None, "周末有空 周三不行 无手机 随儿子住 已退休 丈夫去世 父母已故 未退出 退出现役"),
        (None, "周三请假 2023年迁入 曾退出，现已归队 党员，会开车 外出务工 离异"),
        (LEFT_OUT, "已退出 作废 去世 迁出 2023年5月因病去世 热心，已搬走 与第2行重复 户口已迁出"),
        (LEFT_OUT, "今年不再参加了 已调离本镇 不要导入 录错了 Deceased"),
        (UNDECIDED, "想退出 联系不上 随女儿迁往杭州 暂停服务 待核实 身体不好，退了 本人不同意"),
    ],
)
def test_a_remark_about_a_person(expected, remarks):
    outcomes = {text: outcome(PEOPLE, "备注", text) for text in remarks.split()}
    assert outcomes == dict.fromkeys(outcomes, expected)


@pytest.mark.parametrize(
    ("expected", "remarks"),
    [
        (None, "表现很好 已退出 已去世 自带工具 暑假"),
        (LEFT_OUT, "请假 没去 下雨取消 重复登记 不算 已驳回"),
        (UNDECIDED, "提前1小时离开 由金丽华代班 请假1次 迟到"),
    ],
)
def test_a_remark_about_hours(expected, remarks):
    outcomes = {text: outcome(HOURS, "备注", text) for text in remarks.split()}
    assert outcomes == dict.fromkeys(outcomes, expected)


@pytest.mark.parametrize(
    ("heading", "usual", "value", "expected"),
    [
        ("类别", "社会团体", "民办非企业", None),
        ("婚姻状态", "已婚", "丧偶", None),
        ("健康状况", "正常", "高血压", None),
        ("致困原因", "因病", "去世", None),
        ("审核人", "何静", "陈英", None),
        ("是否愿意夜间值班", "愿意", "不愿意", None),
        ("状态", "正常", "在岗", None),
        ("状态", "正常", "", None),
        ("离任时间", "2029.12", "2029.11", None),
        ("状态", "在册", "休眠", UNDECIDED),
        ("人员状态", "甲", "乙", UNDECIDED),
        ("类", "在岗", "借调", UNDECIDED),
        ("审核结果", "通过", "", UNDECIDED),
        ("是否在岗", "是", "否", LEFT_OUT),
        ("5.是否愿意加入", "愿意", "暂不考虑", LEFT_OUT),
        ("是否退出", "否", "是", LEFT_OUT),
        ("退出日期", "", "2023.5", LEFT_OUT),
        ("户口性质", "农业", "已去世", LEFT_OUT),
    ],
)
def test_a_column_of_categories(heading, usual, value, expected):
    assert outcome(PEOPLE, heading, value, usual) == expected


def test_the_question_names_her_and_not_the_harmless_remarks():
    table = "姓名,性别,备注|周阿妹,女,周末有空|杨丽,女,已退出|马兰,女,"
    [question] = first_round(PEOPLE, table)[0].proposals
    assert (question.zh, len(question.ticks)) == ("杨丽的备注是“已退出”，是否导入？", 1)
    saved, later = first_round(PEOPLE, table, question.options[0].choices)
    assert ([row.number for row in saved.rows], later) == ([2, 4], [])


@pytest.mark.parametrize(
    ("remark", "is_held"), [("已去世", True), ("想退出", False), ("丈夫已去世", False)]
)
def test_a_program_is_stopped_only_for_someone_who_is_plainly_gone(remark, is_held):
    table = extract_table(PEOPLE[0], None, ("a", csv(f"姓名,性别,备注|王兰,女,{remark}")))
    assert bool(table.rows[0].doubts) == is_held


def test_a_filter_that_she_sets_herself_raises_no_question():
    table = "姓名,性别,班|王兰,女,甲|李梅,女,乙|周红,女,丙"
    result, ticks = first_round(PEOPLE, table, Choices(counted={"班": {"乙": "skip"}}))
    assert (len(result.rows), ticks) == (2, [])


def test_remarks_are_read_without_ever_refusing_a_row():
    table = "姓名,性别,备注,空闲时间|王兰,女,同意加入,周末|,,以上为一组,|李梅,女,#N/A,|周红,女,无,"
    result = extract_table(PEOPLE[0], None, ("a", csv(table)))
    rows = [RowParser(PEOPLE[0]).parse(row) for row in result.rows]
    notes = [(join_remarks(row.parts, "note"), problems) for row, problems in rows]
    assert notes == [("同意加入\n空闲时间：周末", []), ("", []), ("", [])]
    assert result.ignored == []
    assert first_round(PEOPLE, table, Choices({"备注": ""}))[0].ignored == ["备注"]


ORDINARY_LISTS = (
    "序号,姓名,联系电话,空闲时间,备注|1,王兰,13800138001,周末,|2,李梅,,,无",
    "姓名,性别,民族,政治面貌,学历,是否党员|王兰,女,汉,群众,初中,否|李梅,女,回,党员,大专,是",
    "姓名,服务队,职务|王兰,助老队,队长|李梅,助老队,|周红,助老队,",
    "姓名,性别|王兰（队长）,女|李梅,女",
    "姓名,性别|一、助老组|王兰,女|二、护河组|李梅,女|联络员：王兰",
    "姓名,监护人,民族|王小兰,陈英,汉|李小梅,何静,汉",
    "姓名,身份证号,邮编|王兰,330603197105011428,312030",
    "姓名,手机号|王兰,138****8001",
)


def test_ordinary_lists_raise_no_question():
    asked = {}
    for table in ORDINARY_LISTS:
        result, ticks = review(PEOPLE, table)
        errors = [error for row in result.rows for error in RowParser(PEOPLE[0]).parse(row)[1]]
        asked[table] = [result.problem, *ticks, *errors]
    assert asked == {table: [None] for table in ORDINARY_LISTS}


def test_a_clerk_or_a_venue_beside_the_hours_raises_no_question():
    assert review(HOURS, "姓名,服务地点,时长,记录人|王兰,青禾村,2,何静")[1] == []


def test_an_emergency_phone_is_not_offered_beside_her_own():
    [tick] = review(PEOPLE, f"姓名,本人电话,紧急联系电话|王兰,{PHONE},13900139000")[1]
    assert tick.on.headings == {"本人电话": "phone"}


def test_what_is_not_asked_is_said_among_the_defaults():
    result, _ = review(PEOPLE, "姓名,手机号|王兰（队长）,138****8001")
    said = " ".join(words[0] for words in result.defaults.values())
    assert "1 个号码带星号" in said
    assert "王兰（队长） → 王兰" in said


def test_a_section_of_those_who_left_is_asked_about_by_name():
    [tick] = review(PEOPLE, "姓名,性别|王兰,女|二、已退出人员|李梅,女|周红,女")[1]
    assert (tick.zh, tick.is_on) == ("李梅、周红：“二、已退出人员”", False)


def test_an_upper_heading_that_adds_nothing_needs_no_answer():
    rows = [
        ["基本信息", "", "联系方式", ""],
        ["姓名", "性别", "手机号", "邮箱"],
        ["王兰", "女", PHONE],
    ]
    file = "a", book(("a", rows, "A1:B1", "C1:D1"))
    assert extract_table(PEOPLE[0], None, file, for_review=True).proposals == []


@pytest.mark.parametrize("group", ["爱心妈妈信息", "帮扶人", "联系人"])
def test_a_sponsors_phone_is_never_the_childs(group):
    rows = [
        ["儿童信息", "", "", group, ""],
        ["姓名", "出生年月", "困境类别", "姓名", "联系电话"],
        ["童小兰", "2015.06", "孤儿", "韩梅", PHONE],
    ]
    file = "a", book(("a", rows, "A1:C1", "D1:E1"))
    choices = Choices(constants={"consent": "履行法定职责"})
    options = {"interpret": FAMILIES[1], "for_review": True}
    table = extract_table(FAMILIES[0], add_choices(None, choices), file, **options)
    if group == "联系人":  # only here it is unclear whom a row is about
        choices |= table.problem.questions[0].options[0].choices
        table = extract_table(FAMILIES[0], add_choices(None, choices), file, **options)
    assert (table.problem, PHONE in str(table.proposals)) == (None, False)
    assert {*table.layouts[0].fields.values()} == {"name", "birth_date", "types"}


@pytest.mark.parametrize(
    "cell",
    ["{}（儿子）", "老伴：{}", "{}（丈夫） 13900139000", "{} 儿子13900139000", "{}（白天打）"],
)
def test_a_phone_with_a_note_is_not_read_until_the_uploader_says_whose_it_is(cell):
    table = extract_table(PEOPLE[0], None, ("a", csv(f"姓名,电话|王兰,{cell.format(PHONE)}")))
    row, [problem] = RowParser(PEOPLE[0]).parse(table.rows[0])
    assert row.values["phone"] is None
    assert problem.error.questions[0].options[0].zh == "不填这个电话"


@pytest.mark.parametrize(
    ("text", "first"), [("清河村", "青禾村妇联 · 读音相同"), ("红旗村", "青山镇")]
)
def test_the_first_option_for_an_unknown_village_is_no_other_village(text, first):
    with pytest.raises(OrganisationNotListed) as refusal:
        OrganisationNames(TREE, "t").find(text)
    assert refusal.value.questions[0].options[0].zh == first
