"""Meanings that are not known are proposed, and unused columns ask which rows count."""

import pytest

from tests.unit.shared.imports.proposals_helpers import read, with_column


def guess_hours(layouts):
    """Stand for an importer that guesses without saying so."""
    for heading in layouts[0].headings_of(""):
        layouts[0].assign(heading, "monthly")


def test_declared_headings_need_no_answer():
    rows = [["序号", "姓 名*", "工时（分钟）"], ["1", "王芳", "90"], ["2", "李梅", "30"]]
    assert read(rows).proposals == []


def test_any_guess_is_proposed_with_a_real_cell_and_decided_by_column():
    rows = [["姓名", "护河", "奖励金"], ["王芳", "3", "100"]]
    [proposal] = read(rows, interpret=guess_hours).proposals
    river, bonus = proposal.ticks
    assert bonus.zh == "奖励金 100 → 各月时长 100 小时（C2）"
    table = read(rows, river.on, bonus.off, interpret=guess_hours)
    assert (table.proposals, table.ignored) == ([], ["奖励金"])


def test_confirmation_holds_only_under_the_same_upper_line():
    def under(group, *choices):
        rows = [[group, "", "时长"], ["姓名", "电话"], ["王芳", "13800138000", "2"]]
        return read(rows, *choices, merged=["A1:B1", "C1:C2"]).proposals

    answers = [tick.on for tick in under("甲方")[0].ticks]
    assert (len(answers), under("甲方", *answers), len(under("乙方", *answers))) == (2, [], 1)


def test_unfit_values_make_a_known_heading_a_proposal_and_a_guess_a_question():
    declared = read([["姓名", "时长"], ["王芳", "08:30"]])
    assert (len(declared.proposals), declared.problem) == (1, None)
    rows = [["姓名", "打卡"], ["王芳", "08:30"]]
    [question] = read(rows, interpret=guess_hours).problem.questions
    for option in question.options:
        table = read(rows, option.choices, interpret=guess_hours)
        assert (table.proposals, table.problem) == ([], None)


def test_title_is_proposed_until_its_wording_is_confirmed():
    def titled(title, *choices):
        return read([[title], ["姓名", "时长"], ["王芳", "2"]], *choices)

    [tick] = titled("2023年台账").proposals[0].ticks
    assert titled("2024年台账", tick.on).proposals == []
    assert titled("2024年入队人员", tick.on).proposals
    assert titled("2023年台账", tick.off).rows[0].stated == {}


def test_rows_are_left_out_by_value_also_in_merged_cells():
    rows = with_column("状态", ["甲", "乙", "", ""])
    ticks = {
        min(tick.on.counted["状态"]): tick
        for tick in read(rows, merged=["C3:C4"]).proposals[0].ticks
    }
    assert list(ticks) == ["甲", "乙", ""]
    table = read(rows, *(t.on for t in ticks.values()), ticks["乙"].off, merged=["C3:C4"])
    assert ([row.number for row in table.rows], table.proposals) == ([2, 5], [])
    assert "left out by column “状态”" in table.left_out[0]["en"]


@pytest.mark.parametrize(
    ("values", "is_asked"),
    [
        (["甲", "乙"], True),
        (["0", "1"], True),
        (["2023-05-06", "2023-06-07", ""], False),
        (["甲"] * 300 + ["乙"], True),
        (["甲", "甲"], False),
        (["60", "12"], False),
        (["08:30", "09:00"], False),
    ],
)
def test_a_status_is_asked_about_only_if_it_divides_the_rows(values, is_asked):
    keys = [question.key for question in read(with_column("状态", values)).proposals]
    assert ("counted in 状态" in keys) == is_asked


@pytest.mark.parametrize(
    ("heading", "value", "is_held"),
    [("状态", "已驳回", True), ("是否当选", "否", True), ("是否党员", "否", False)],
)
def test_plainly_void_row_waits_for_an_answer(heading, value, is_held):
    table = read(with_column(heading, ["是", value]))
    assert [bool(row.doubts) for row in table.rows] == [False, is_held]


def test_proposals_quote_no_id_number():
    rows = with_column("其他", ["作废，旧证330603197105011428", "330603197105011428", ""])
    assert "33060319" not in str(read(rows).proposals[0])
    assert "33060319" not in str(read(rows, interpret=guess_hours).problem.questions)


def test_unit_in_a_title_is_proposed():
    rows = [["台账（单位：分钟）"], ["姓名", "时长"], ["王芳", "90"]]
    [tick] = read(rows).proposals[0].ticks
    for choices, unit in ((tick.on, "分钟"), (tick.off, "小时")):
        table = read(rows, choices)
        assert table.layouts[0].units == {"时长": unit}
    assert read(rows, tick.on).proposals == []


@pytest.mark.parametrize(
    ("heading", "value", "is_held"),
    [
        ("医保", "未参加", False),
        ("培训情况", "未参加", False),
        ("急救考试", "未通过", False),
        ("低保状态", "已取消", False),
        ("出勤情况", "未参加", True),
        ("镇妇联审核", "未通过", True),
        ("其他", "作废", True),
    ],
)
def test_only_a_value_about_the_row_itself_holds_it(heading, value, is_held):
    table = read(with_column(heading, ["是", value]))
    is_asked = f"counted in {heading}" in [question.key for question in table.proposals]
    assert (bool(table.rows[1].doubts), is_asked) == (is_held, is_held or "状态" in heading)
