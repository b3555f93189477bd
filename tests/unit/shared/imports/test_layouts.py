"""Read the layouts that offices use, or ask.

COLUMNS is a small import of service hours. ``read`` returns its rows as (name, year, minutes), and
answers each question with the option whose English label contains the next of ``answers``.
"""

import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from shared.imports.captions import stated_month, stated_year
from shared.imports.choices import BadMapping, Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.imports.questions import FileAmbiguous
from shared.refusal import Invalid
from shared.spreadsheets import write_csv
from tests.unit.shared.imports.layouts_helpers import COLUMNS, book

HEAD = ["姓名", "活动", "时长"]
HEADING, UNUSED = "(heading)", "(unused)"


def csv(*rows):
    return write_csv(rows[0], rows[1:])


def parse(data, mapping=None):
    table = extract_table(COLUMNS, mapping, ("a", data))
    parsed = [RowParser(COLUMNS).parse(row) for row in table.rows]
    for _, problems in parsed:
        for problem in problems:
            raise problem.error
    return [row for row, _ in parsed]


def read(data, *answers, **choices):
    mapping = json.dumps(choices).encode() if choices else None
    for label in answers:
        with pytest.raises(Invalid) as refused:
            parse(data, mapping)
        [option] = [one for one in refused.value.questions[0].options if label in one.en]
        mapping = add_choices(mapping, option.choices)
    values = (row.values for row in parse(data, mapping))
    return [(one["name"], one["year"], one["hours"] and one["hours"] * 60) for one in values]


@pytest.mark.parametrize(
    "rows",
    [
        [["姓名", "时长（单位：min）"], ["周兰", "90"]],
        [["姓名", "时长/分钟"], ["周兰", "90"]],
        [["Name", "Hours in minutes"], ["周兰", "90"]],
        [["姓名", "时长"], ["", "（分钟）"], ["周兰", "90"]],
        [["填报单位：青禾镇妇联  单位：人、分钟"], ["姓名", "时长"], ["周兰", "90"]],
        [["服务统计（分钟）"], ["姓名", "时长"], ["周兰", "90"]],
        [["姓名", "时长"], ["周兰", "90"], ["注：时长以分钟计。"]],
        [["单位：分钟"], ["姓名", "时长（小时）"], ["周兰", "1.5"]],
        [["姓名", "时长（分钟）"], ["周兰", "1.5小时"]],
        [["单位：天马镇妇联"], ["姓名", "时长"], ["周兰", "1.5"]],
    ],
)
def test_a_unit_applies_wherever_it_is_stated(rows):
    assert read(csv(*rows)) == [("周兰", None, 90)]


@pytest.mark.parametrize(
    "rows", [[["姓名", "时长（课时）"]], [["单位：小时、分钟"], ["姓名", "时长"]]]
)
def test_an_unclear_unit_is_a_question(rows):
    assert read(csv(*rows, ["周兰", "90"]), "minutes") == [("周兰", None, 90)]


def test_two_columns_for_one_field_are_a_question_unless_one_adds_nothing():
    assert read(csv(["姓名", "时长", "工时"], ["周兰", "1", "2"]), "工时") == [("周兰", None, 120)]
    assert read(csv(["姓名", "时长", "工时"], ["周兰", "", "2"])) == [("周兰", None, 120)]
    with pytest.raises(FileAmbiguous, match=r"“电话” \(B\), “联系电话” \(C\)"):
        read(csv(["姓名", "电话", "联系电话"], ["周兰", "1", "2"]))


def test_a_merged_total_counts_once_and_an_activitys_length_for_each_participant():
    total = [["姓名", "活动", "总时长"], ["周兰", "义诊", "9"], ["", "清河"]]
    assert read(book(("a", total, "A2:A3", "C2:C3"))) == [("周兰", None, 540), ("周兰", None, None)]
    shared = [HEAD, ["周兰", "义诊", "2"], ["李梅"]]
    assert read(book(("a", shared, "B2:B3", "C2:C3"))) == [("周兰", None, 120), ("李梅", None, 120)]


def test_any_other_merged_amount_is_a_question():
    data = book(("a", [HEAD, ["周兰", "义诊", "2"], ["", "清河"]], "A2:A3", "C2:C3"))
    assert [minutes for *_, minutes in read(data, "each row")] == [120, 120]
    assert [minutes for *_, minutes in read(data, "once")] == [120, None]


@pytest.mark.parametrize("below", ["", "同上", "〃"])
def test_a_name_need_only_stand_in_its_first_row(below):
    rows = [
        ["姓名", "电话", "活动"],
        ["周兰", "139", "义诊"],
        [below, "", "清河"],
        ["李梅", "", "植树"],
    ]
    people = [(row.values["name"], row.values["phone"]) for row in parse(csv(*rows))]
    assert people == [("周兰", "139"), ("周兰", "139"), ("李梅", None)]


@pytest.mark.parametrize(
    "rows",
    [
        [["周兰", "义诊", "1"], ["周兰", "清河", "1"], ["", "植树", "2"]],
        [["周兰", "义诊", "1"], ["", "", "2"]],
    ],
    ids=["others repeat their name", "only an amount"],
)
def test_a_blank_name_that_may_be_a_slip_or_a_subtotal_is_a_question(rows):
    assert read(csv(HEAD, *rows), "same person")[-1] == ("周兰", None, 120)


def test_a_ditto_mark_refers_to_a_skipped_row_and_never_to_nothing():
    data = csv(HEAD, ["周兰", "义诊", "1"], ["李梅", "义诊", "1"], ["同上", "清河", "2"])
    assert read(data, rows={"3": "skip"}) == [("周兰", None, 60), ("李梅", None, 120)]
    with pytest.raises(Invalid, match="the one above"):
        read(csv(HEAD, ["同上", "义诊", "1"]))


def test_the_year_comes_from_a_sheets_name_its_title_or_a_section():
    row = ["周兰", "义诊", "1"]
    data = book(
        ("2018年", [HEAD, row]),
        ("Sheet2", [["二〇一九年度服务时长"], ["填表日期：2024年1月5日"], HEAD, row]),
        ("其他", [HEAD, ["2020年"], ["一、助老"], row, ["2021年"], row]),
    )
    assert [year for _, year, _ in read(data)] == ["2018", "2019", "2020", "2021"]


def test_a_title_that_contradicts_the_sheets_name_is_a_question():
    data = book(("2020", [["2019年服务时长"], HEAD, ["周兰", "义诊", "1"]]))
    assert read(data, "2020") == [("周兰", "2020", 60)]


@pytest.mark.parametrize(
    "title",
    ["截至2019年底", "2015-2019年", "2019-20学年", "2019年以来", "制表：2019年3月", "2019年3月5日"],
)
def test_other_dates_in_a_title_are_not_the_year_of_the_rows(title):
    assert (stated_year(title), stated_month(title)) == (None, None)


def test_a_month_is_read_from_a_title_unless_it_is_a_range():
    titles = ("2019年3月服务时长", "十一月份", "2019.05", "2019年1-6月")
    assert [stated_month(title) for title in titles] == ["3", "11", "5", None]


def test_tables_below_each_other_keep_their_own_title_and_columns():
    data = csv(
        ["2019年服务时长"], HEAD, ["周兰", "义诊", "1"], ["合计", "", "1"], [],
        ["2020年服务时长"], ["时长（分钟）", "姓名"], ["30", "李梅"],
    )  # fmt: skip
    assert read(data) == [("周兰", "2019", 60), ("李梅", "2020", 30)]


def test_tables_side_by_side_are_both_read():
    data = csv(
        ["序号", "姓名", "时长"] * 2, ["1", "周兰", "1", "3", "王红", "3"], ["2", "李梅", "2"]
    )
    assert read(data) == [("周兰", None, 60), ("李梅", None, 120), ("王红", None, 180)]
    assert len(read(data, rows={"(D:F)!2": "skip"})) == 2


@pytest.mark.parametrize("merges", [(), ("A1:A3", "B1:E1", "B2:C2", "D2:E2")])
def test_a_header_of_three_lines_keeps_each_columns_groups(merges):
    rows = [
        ["姓名", "各月（分钟）"],
        ["", "2019年", "", "2020年"],
        ["", "11月", "12月", "1月", "2月"],
        ["周兰", "30", "", "90", "0"],
    ]
    mapping = Choices(dict.fromkeys(rows[2][1:], "monthly"))
    [row] = parse(book(("a", rows, *merges)), add_choices(None, mapping))
    assert [(part.heading.parts[1:], part.value) for part in row.parts] == [
        (("2019年", "11月"), 0.5),
        (("2020年", "1月"), 1.5),
        (("2020年", "2月"), 0),
    ]


def test_section_titles_examples_and_subtotals_are_no_records():
    rows = [
        ["序号", *HEAD],
        ["例", "张三", "义诊", "2"],
        ["镇级"],
        ["1", "周兰", "义诊", "1"],
        ["", "周兰 小计", "", "1"],
        ["二、村级"],
        ["2", "李梅", "义诊", "2"],
    ]
    assert [row.section for row in parse(book(("a", rows, "A3:D3")))] == ["镇级", "镇级 / 二、村级"]


def test_short_last_rows_are_records_but_the_offices_name_and_date_are_not():
    full = ["周兰", "139", "2019", "义诊", "1", "急救", "女"]
    header = ["姓名", "电话", "年份", "活动", "时长", "特长", "性别"]
    data = csv(header, full, ["李梅", "138"], ["王红"], ["青禾镇妇联"], ["2024年1月"])
    assert [name for name, *_ in read(data)] == ["周兰", "李梅", "王红"]
    assert read(csv(header, full, [], ["王红"]), "note") == [("周兰", "2019", 60)]


def test_a_user_can_edit_cells_skip_rows_and_replace_values():
    data = csv(["姓名", "性别", "特长"], ["周兰", "F", "急球、手语"], ["李梅"], ["合计"])
    assert len(read(data, "Female")) == 2
    choices = Choices(
        values={"skills": {"急球": "急救"}, "sex": {"f": "女"}},
        cells={"A2": "周岚"},
        rows={"3": "skip", "4": "keep"},
    )
    rows = [row.values for row in parse(data, add_choices(None, choices))]
    assert [(row["name"], row["skills"]) for row in rows] == [
        ("周岚", ["急救", "手语"]),
        ("合计", None),
    ]


@pytest.mark.parametrize(
    "choices",
    [
        {"cells": {"A9": "x"}},
        {"rows": {"2": "drop"}},
        {"units": {"时长": "km"}},
        {"values": {"a": {}}},
    ],
)
def test_an_invalid_choice_is_refused(choices):
    with pytest.raises(BadMapping):
        read(csv(HEAD, ["周兰", "义诊", "1"]), **choices)


CELLS = st.sampled_from(
    [
        "",
        "",
        *HEAD,
        "电话",
        "分钟",
        "合计",
        "一、甲",
        "2019年",
        "同上",
        "注：无",
        "周兰",
        "李梅",
        "2",
        "/",
    ]
)


def account(layout):
    """Yield each non-empty cell's address with its field, HEADING or UNUSED."""
    fields = {item.position: layout.fields.get(item.name, UNUSED) for item in layout.headings}
    data = [] if layout.problem else layout.data
    for line in (*layout.above, *layout.header, *layout.below):
        for position in (position for position, text in enumerate(line.cells) if text):
            use = fields.get(position, UNUSED) if line in data else UNUSED
            yield layout.address(line.number, position), HEADING if line in layout.header else use


@settings(max_examples=150, deadline=None, derandomize=True)
@given(
    st.lists(st.lists(CELLS, min_size=1, max_size=5), min_size=1, max_size=7),
    st.sets(st.sampled_from(["A2:A3", "C2:C4", "A5:C5", "D1:D2"])),
)
def test_every_cell_is_used_once_or_shown_as_unused(rows, merges):
    covered = {"A2:A3": ["A3"], "C2:C4": ["C3", "C4"], "A5:C5": ["B5", "C5"], "D1:D2": ["D2"]}
    hidden = {address for merge in merges for address in covered[merge]}
    rows = [
        [
            "" if f"{letter}{number}" in hidden else text
            for letter, text in zip("ABCDE", row, strict=False)
        ]
        for number, row in enumerate(rows, 2)
    ]
    data = book(("a", [HEAD, *rows], *sorted(merges)))
    try:
        table = extract_table(COLUMNS, None, ("a", data), for_review=True)
    except Invalid:
        return
    uses = [use for layout in table.layouts for use in account(layout)]
    filled = {
        f"{'ABCDE'[position]}{number}"
        for number, row in enumerate([HEAD, *rows], 1)
        for position, text in enumerate(row)
        if text
    }
    assert {address for address, _ in uses} == filled
    read_cells = {
        row.address(heading)
        for row in table.rows
        for heading in row.field_map.used
        if row.cells[heading] and heading not in row.origins
    }
    assert all(
        address in read_cells
        for address, use in uses
        if use in {c.name for c in COLUMNS}
        if _text_at(rows, address) != "同上"
    )
    assert not read_cells & {address for address, use in uses if use == UNUSED}


def _text_at(rows, address):
    return rows[int(address[1:]) - 2]["ABCDE".index(address[0])]


def lines(text):
    return csv(*(line.split(",") for line in text.split()))


@pytest.mark.parametrize(
    "text",
    [
        "活动,姓名,时长 年终总计,周兰,1 累计100小时表彰会,李梅,1",
        "活动,姓名 共100人包饺子,周兰 反家暴万人签名,李梅",
        "姓名,时长,备注 周兰,1,合计 李梅,1,全年合计 合计,2",
        "姓名,备注 周兰,待补充： 李梅,已签字",
        "姓名,性别,缺,还缺 周兰,女 李梅,女,手机号,特长",
        "姓名,电话 周兰,139 小计,1 二、新民村 李梅",
        "姓名,活动,时长 周兰,义诊,1 周兰,小计,1 李梅,义诊,1 ,本人累计,1 青禾村,小计,2",
    ],
)
def test_a_record_that_resembles_a_total_a_note_or_a_header_is_read(text):
    assert [name for name, *_ in read(lines(text))] == ["周兰", "李梅"]


def test_averages_and_extremes_under_a_list_are_nobodys_rows():
    assert len(read(lines("姓名,时长 周兰,1 合计,1 平均,1 最高值,1"))) == 1


def test_numbered_names_are_no_notes():
    assert len(read(lines("姓名,电话 1.周兰,139 2.李梅"))) == 2


@pytest.mark.parametrize(
    "row", ["周兰,以上合计,1", "周兰,汇总,1", "周兰,年终总计,1", "李梅,合计,1"]
)
def test_a_row_that_may_be_a_persons_total_is_a_question(row):
    data = lines(f"姓名,活动,时长 周兰,义诊,1 {row}")
    assert (len(read(data, "total")), len(read(data, "record"))) == (1, 2)


def test_a_lone_name_under_a_total_is_a_question():
    assert len(read(lines("姓名,电话 周兰,139 合计,1 李梅 王红"), "record")) == 3


@pytest.mark.parametrize(
    ("note", "minutes"),
    [
        ("注：不足1小时的按分钟计，折算为小时", 120),
        ("注：每次服务不足30分钟的按半天计", 120),
        ("说明：服务时长以小时计，培训以学时计", 120),
        ("注：表中数字均为分钟数", 2),
    ],
)
def test_a_note_gives_the_unit_only_if_it_is_about_the_column(note, minutes):
    assert read(csv(["姓名", "时长"], ["周兰", "2"], [note])) == [("周兰", None, minutes)]


def test_a_unit_may_stand_in_the_cell_after_its_label():
    assert read(lines("单位：,分钟 姓名,时长 周兰,90")) == [("周兰", None, 90)]


@pytest.mark.parametrize(
    "text",
    [
        "姓名,时长（单位：半小时） 周兰,2",
        "单位：10分钟 姓名,时长 周兰,2",
        "服务统计（天） 姓名,时长 周兰,2",
        "姓名,时长 周兰,2 注：培训时间以分钟为单位",
    ],
)
def test_an_odd_unit_or_that_of_another_subject_is_a_question(text):
    assert read(lines(text), "hours") == [("周兰", None, 120)]


@pytest.mark.parametrize(
    ("title", "year"),
    [
        ("2019级学生服务时长", None),
        ("2001班", None),
        ("迎接2022亚运志愿服务", None),
        ("青妇字[2020]3号附件", None),
        ("2019/20年度服务时长", None),
        ("2019年12月至次年2月", None),
        ("服务时长（2020年1月统计）", None),
        ("2020年推荐人选曾获荣誉", None),
        ("2019年五月花社区", "2019"),
        ("2019年上半年时长（7月报）", "2019"),
        ("2019年度服务时长（2020年1月10日）", "2019"),
    ],
)
def test_a_class_a_document_number_or_a_filing_date_does_not_date_the_rows(title, year):
    assert (stated_year(title), stated_month(title)) == (year, None)


def test_chosen_header_rows_replace_the_detected_ones():
    rows = [HEAD, ["姓名", "服务"], ["", "时长"], ["兰", "2"], ["工时", "姓名"], ["3", "梅"]]
    chosen = dict.fromkeys(("甲!2", "甲!3", "甲!5"), "header")
    data = book(("甲", rows), ("乙", [HEAD, ["芳", "", "1"]]))
    assert read(data, rows=chosen) == [("兰", None, 120), ("梅", None, 180), ("芳", None, 60)]
