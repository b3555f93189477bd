"""Text that reading did not use is asked about once on a page, and only reported to a program."""

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.reading.forms import FormIsNoList
from shared.imports.reading.ordinary_words import find_unknown_words
from tests.support.workbooks import parse_rows
from tests.unit.shared.imports.layouts_helpers import book
from tests.unit.shared.imports.likely_answers_helpers import HOURS, PEOPLE
from tests.unit.shared.imports.reviewing import review
from tests.unit.volunteers.earlier_hours.files import read

LIST = "姓名,性别|王兰,女"


@pytest.mark.parametrize(
    "title",
    [
        "青山镇青禾村巾帼志愿者花 名 册",
        "附件2：二〇二五年上半年志愿服务时长统计表",
        "柯桥街道和平社区妇联第五届执委名单（共12人）",
        "Volunteer hours, March 2025",
    ],
)
def test_ordinary_titles_have_no_unknown_words(title):
    assert find_unknown_words(title) == []


def test_a_void_sheet_is_asked_about_and_can_be_left_out():
    tables = {"名单": LIST, "原表（作废）": "姓名,性别|李梅,女"}
    _, [tick] = review(tables)
    assert "作废" in tick.zh
    assert tick.is_open
    for answer, names in ((tick.on, ["王兰", "李梅"]), (tick.off, ["王兰"])):
        table, ticks = review(tables, answer)
        assert ([row.cells["姓名"] for row in table.rows], ticks) == (names, [])


def test_one_answer_holds_for_all_sheets_and_other_dates_but_not_for_other_words():
    _, [tick] = review({f"{month}月": f"{month}月名单（作废）|{LIST}" for month in (3, 4)})
    assert review({"5月": f"5月名单（作废）|{LIST}"}, tick.on)[1] == []
    assert len(review({"5月": f"5月名单（已退出）|{LIST}"}, tick.on)[1]) == 1


def test_declining_a_section_title_leaves_out_only_its_rows():
    tables = {"名单": "姓名,性别|一、青禾村|王兰,女|二、旁听|李梅,女"}
    [tick] = [tick for tick in review(tables)[1] if "旁听" in tick.zh]
    table, ticks = review(tables, tick.off)
    assert [row.cells["姓名"] for row in table.rows] == ["王兰"]
    assert not any("旁听" in tick.zh for tick in ticks)


@pytest.mark.parametrize("title", ["候补", "后备队", "往届人员", "暂停组", "受助老人", "儿童"])
def test_a_section_of_people_who_may_not_belong_is_asked_about(title):
    tables = {"名单": f"姓名,性别|王兰,女|二、{title}|李梅,女"}
    [tick] = [tick for tick in review(tables)[1] if title in tick.zh]
    assert [row.cells["姓名"] for row in review(tables, tick.off)[0].rows] == ["王兰"]


def test_a_note_about_the_amounts_is_asked_about():
    def ask(note, *choices):
        return review({"台账": f"姓名,时长|王兰,2|{note}"}, *choices, importer=HOURS)[1]

    [tick] = ask("注：3月按双倍计")
    assert "双倍" in tick.zh
    assert ask("注：3月按双倍计", tick.on) == []
    assert len(ask("注：4月按双倍计", tick.on)) == 1


def test_signatures_and_slogans_are_listed_in_one_line():
    table, ticks = review({"名单": f"巾帼心向党，奉献新时代！|志愿者名单|{LIST}|填表人：何静"})
    [line] = table.describe_unused_text()
    assert ticks == []
    assert line["zh"] == "与各行无关的文字：巾帼心向党，奉献新时代！ · 填表人：何静"


def test_unused_text_is_reported_unless_the_file_is_confidential():
    table, _ = review({"作废": LIST})
    assert [line["zh"] for line in table.describe_unused_text()] == ["工作表名称“作废”未能识别"]
    assert review({"作废": LIST}, quotes_cells=False)[0].describe_unused_text() == []


@pytest.mark.parametrize("heading", ["minutes credited", "Minutes served", "分钟数（实际）"])
def test_minutes_anywhere_in_a_heading_are_its_unit(heading):
    data = f"name,{heading}\n王兰,120".encode()
    assert read(data, mapping={"headings": {heading: "hours"}}).hours() == {"": 2}


def test_the_minutes_credited_of_a_roster_are_minutes():
    data = "name,minutes present,minutes credited\n王兰,120,120".encode()
    assert read(data, mapping={"headings": {"minutes present": ""}}).hours() == {"": 2}


def test_a_heading_merged_into_the_total_row_takes_no_numbers():
    rows = parse_rows("序号,活动名称,受益人数,,备注|,,男性,女性,|总合计,,12,84,|1,亲子阅读,5,40")
    data = book(("Sheet1", rows, "A1:A2", "B1:B2", "C1:D1", "A3:B3", "E1:E3"))
    table = extract_table(HOURS[0], None, ("a.xlsx", data), for_review=True)
    assert [heading.parts[-1] for heading in table.layouts[0].headings[2:4]] == ["男性", "女性"]


def test_one_persons_form_is_refused():
    form = "登记表|姓名,韩梅,性别,女|民族,汉,政治面貌,群众|联系电话,13800138000,住址,3组|特长,理发"
    assert isinstance(review({"Sheet1": form})[0].problem, FormIsNoList)
    assert review({"Sheet1": "姓名,年龄|王兰,50|李梅,40|联系电话,"})[0].problem is None


def test_a_ticked_title_says_what_the_tick_does():
    _, [tick] = review({"Sheet1": f"志愿者名单（3月5日以后加入）|{LIST}"})
    assert tick.zh.endswith("各行仍按表中所写导入（否则整张表不导入）")


@pytest.mark.parametrize(
    ("header", "name_column"),
    [
        ("结对儿童/姓名,结对儿童/监护人电话,爱心妈妈/姓名,爱心妈妈/联系电话", "姓名 (2)"),
        ("姓名,监护人电话,志愿者姓名,联系电话", "志愿者姓名"),
    ],
)
def test_the_guardian_of_another_person_is_not_proposed(header, name_column):
    lines = zip(*(heading.split("/") for heading in header.split(",")), strict=True)
    rows = [*map(list, lines), ["王小宇", "13757310001", "范雪梅", "13757315501"]]
    merges = ("A1:B1", "C1:D1") if "/" in header else ()
    mapping = add_choices(None, Choices({"姓名": "", name_column: "name"}))
    file = "a.xlsx", book(("Sheet1", rows, *merges))
    table = extract_table(PEOPLE[0], mapping, file, for_review=True)
    ticks = [tick for question in table.proposals for tick in question.ticks]
    assert "监护人电话" not in table.layouts[0].fields
    assert not any(tick.is_on and "13757310001" in tick.zh for tick in ticks)


@pytest.mark.parametrize(
    ("title", "is_asked"),
    [
        ("2025年一季度志愿服务安排", False),
        ("2025年上半年志愿服务安排", False),
        ("2025年二季度志愿服务安排", True),
        ("2024年一季度志愿服务安排", True),
        ("2025年一季度志愿服务安排（3月除外）", True),
    ],
)
def test_a_titles_period_is_not_asked_about_if_all_rows_are_in_it(title, is_asked):
    rows = "姓名,日期,时长|王兰,2025-01-29,2|李梅,2025-03-05,3"
    _, ticks = review({"Sheet1": f"{title}|{rows}"}, importer=HOURS)
    assert any("未能识别" in tick.zh for tick in ticks) == is_asked
