"""A county's form gets the figures that it asks for, and is taken with its notes and blanks."""

import pytest

from services.hours.reporting.handovers.operations.templates import VOCABULARY
from shared.spreadsheets import read_sheets
from shared.spreadsheets.templates.blanking import Hints, make_blank
from shared.spreadsheets.templates.errors import TemplateUnusable
from shared.spreadsheets.templates.filling import fill
from tests.support.form_templates import read_parts
from tests.unit.hours.handovers.proposals import proposed
from tests.unit.hours.handovers.reviewing import HEAD, blank_of, review


@pytest.mark.parametrize(
    ("headings", "held"),
    [
        ("活动次数 志愿者人数 参与人次", "activities people times"),
        ("开展志愿服务活动次数 参加活动人数 乡镇（街道）", "activities people town"),
        ("开展活动（次） 志愿者（人） 参加人数（人次）", "activities people times"),
        ("服务次数 服务人次", "empty times"),
        ("服务次数（场） 参加活动次数", "activities times"),
        ("参加活动次数", "empty"),
    ],
)
def test_a_villages_column_gets_its_own_figure_or_none(headings, held):
    blank = blank_of(["村（社区）", *headings.split(), "服务时长"])
    assert proposed(blank) == ["village", *held.split(), "hours"]


@pytest.mark.parametrize(
    ("group", "held"), [("开展活动", ["activities", "times"]), ("受益群众", ["empty", "empty"])]
)
def test_a_bare_count_is_named_by_the_heading_above_it(group, held):
    def merge(book, sheet):
        sheet.merge_range("A1:A2", "村别", book.add_format())
        sheet.merge_range("B1:C1", group, book.add_format())
        sheet.merge_range("D1:D2", "服务时长", book.add_format())

    assert proposed(blank_of([], ["", "次数", "人次"], extra=merge))[1:3] == held


@pytest.mark.parametrize(
    ("note", "unread"),
    [
        ("注：本表一式两份，经负责人签字并加盖公章后，于每月5日前报县妇联。", []),
        ("说明：电子版发至fl@example.org，纸质版寄至县妇联，联系电话：0575-1234567。", []),
        ("注：只报送党员，盖章后扫描。", ["注：只报送党员，盖章后扫描"]),
        ("注：盖章后报送，时长不含路途。", ["注：盖章后报送，时长不含路途"]),
        ("填表说明：1.从下一行开始填写；2.日期格式为yyyy-mm-dd；3.请勿改动表头。", []),
        ("注：各乡镇要高度重视，如实填报。", []),
        ("注：报送日期为每月5日前。", []),
        ("注：呣呿。", []),
        ("注：请勿改动表头。时长必填，四舍五入。", ["时长必填，四舍五入"]),
        ("注：从1月1日算起，请认真核对。", ["注：从1月1日算起，请认真核对"]),
        ("本月共开展活动____场，受益群众____人。", ["本月共开展活动____场，受益群众____人"]),
    ],
)
def test_only_a_sentence_that_may_change_a_value_is_reported_and_whole(note, unread):
    assert [text for _, text in review([*HEAD, "联系电话"], [], [note])[1]] == unread


def test_a_note_that_addresses_the_towns_demands_nothing_of_their_column():
    assert review([*HEAD, "乡镇"], [], ["注：各乡镇盖章后报县妇联。"])[1] == []


@pytest.mark.parametrize(
    ("group", "held"),
    [
        ("全年服务情况", ["times", "year_hours"]),
        ("年度志愿服务情况", ["times", "year_hours"]),
        ("服务情况", ["times", "hours"]),
        ("第一季度服务情况", ["empty", "empty"]),
        ("本年上半年情况", ["empty", "empty"]),
        ("2025年服务情况", ["empty", "empty"]),
        ("上年度服务情况", ["empty", "empty"]),
        ("去年服务情况", ["empty", "empty"]),
    ],
)
def test_a_group_heading_withholds_its_figures_only_if_it_names_another_period(group, held):
    def merge(book, sheet):
        sheet.merge_range("A1:A2", "姓名", book.add_format())
        sheet.merge_range("B1:C1", group, book.add_format())

    blank = blank_of([], ["", "参加活动次数", "服务时长（小时）"], extra=merge)
    assert proposed(blank)[1:] == held


@pytest.mark.parametrize(
    ("note", "remark"),
    [
        ("说明：第3行为示例，请勿删除", ""),
        ("说明：第3行为示例，不会导入", ""),
        ("时长统计表", "此行请勿删除"),
        ("时长统计表", "此行请勿修改或删除"),
        ("时长统计表", "示例行，系统不导入"),
    ],
)
def test_an_example_that_must_not_be_deleted_stays(note, remark):
    example = ["张三", "2024-01-01", "2.5", remark]
    rows = [[note], [*HEAD, "备注"], example]
    text = "\n".join(map(",".join, rows))
    for blank in (blank_of(*rows), make_blank("a.csv", text.encode(), VOCABULARY, Hints())):
        data = fill(blank.extension, blank.content, blank.layout, [{0: "王秀英"}], {})
        *_, kept, filled = read_sheets("", data)[0].lines
        assert (kept.cells, kept.hidden, filled.cells[0]) == (example, False, "王秀英")
    assert review(*rows)[1] == []


def test_a_kept_example_gives_its_formula_but_is_not_added_up():
    example = ["示例（勿删）", "", 2.5, "=C2*60"]
    blank = blank_of([*HEAD, "折算"], example, [], ["合计", "", "=SUM(C2:C3)"])
    data = fill("xlsx", blank.content, blank.layout, [{2: 1}, {2: 2}], {})
    sheet = read_parts(data)["xl/worksheets/sheet1.xml"]
    assert "SUM(C3:C4)" in sheet
    assert "C4*60" in sheet


def test_an_example_of_many_hours_is_no_doubt_under_a_stated_unit():
    assert review(["村别", "服务时长（小时）"], ["例：东河村", 120])[1] == []


def test_an_example_goes_if_only_the_headings_must_stay():
    assert blank_of(["说明：示例请删除，表头不要删"], HEAD, ["张三", "", "2"]).removed_rows == 1


@pytest.mark.parametrize(
    "line",
    [
        ["开展活动", "____场", "____人次"],
        ["______", "______"],
        ["参加", "", "人次"],
        ["活动    场", "志愿者    人"],
        ["（单位）", "", "年  月  日"],
    ],
)
def test_a_line_of_blanks_under_the_total_is_no_person(line):
    assert blank_of(HEAD, [], ["合计"], line).layout["total_row"] == 3


def test_a_person_with_a_blank_under_the_total_is_refused():
    with pytest.raises(TemplateUnusable):
        blank_of(HEAD, [], ["合计"], ["李梅", "____", "2"])
