"""Accepting what the page first proposes gives the true hours of rosters and sign-in forms."""

import pytest

from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.history import _former_titles
from services.volunteers.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.earlier_hours.operations.reading.interpret import interpret
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.files import read

GRID = (
    "考勤\n2023年7月,,单位：小时\n姓名,6日(周四),7日 星期五,餐补（元）\n"
    "王兰,3,假,15\n李梅,,2,30\n张芳,,病假,0"
)
FORM = (
    "签到表\n活动名称,清扫,活动日期,2023年7月6日\n带队人,何静\n姓名,电话,服务时段\n王兰,,8:00-11:00"
)
CLAIMS = "姓名,申报(分钟),认定(分钟)\n王兰,120,120\n李梅,180,150"
SHIFTS = "姓名,上午(小时),下午(小时)\n王兰,2,2\n李梅,3,3"
ROSTER = (
    "值班表 2023年12月\n值班日期,值班志愿者,电话,替班人,时数\n"
    "12.1,王兰,,,2\n12.8,李梅,13800138000,张芳,3"
)


def review(text, rules=None):
    """Take every first option, and return the questions, the parsed rows and the choices."""
    asked, file = [], ("a.csv", text.encode())
    for _ in range(4):
        table = extract_table(
            COLUMNS, rules, file, interpret=interpret, for_review=True, on_page=True
        )
        for question in (*(table.problem.questions if table.problem else ()), *table.proposals):
            asked.append(question)
            rules = add_choices(rules, question.options[0].choices)
    parsed = [RowParser(COLUMNS).parse(row) for row in table.rows]
    assert not any(problems for _, problems in parsed)
    return asked, [row for row, _ in parsed], rules


def entries(rows):
    return [(row.values["name"], *item[1:4]) for row in rows for item in read_amounts(row)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (GRID, [("王兰", "2023-07-06", 180, ""), ("李梅", "2023-07-07", 120, "")]),
        (FORM, [("王兰", "2023-07-06", 180, "清扫")]),
        (CLAIMS, [("王兰", "", 120, ""), ("李梅", "", 150, "")]),
        (ROSTER, [("王兰", "2023-12-01", 120, ""), ("张芳", "2023-12-08", 180, "")]),
    ],
    ids=["grid", "form", "claims", "roster"],
)
def test_two_answers_give_the_true_hours(text, expected):
    asked, rows, _ = review(text)
    assert entries(rows) == expected
    assert len(asked) <= 2
    assert not any(row.values["phone"] for row in rows)


@pytest.mark.parametrize(("text", "field"), [(GRID, "year"), (FORM, "date")], ids=["grid", "form"])
def test_changing_the_meaning_of_a_title_keeps_its_dates(text, field):
    _, before, rules = review(text)
    for meaning in ("title", field):
        _, rows, rules = review(text, add_choices(rules, Choices({"(title)": meaning})))
        assert entries(rows)[0][1] == "2023-07-06"
    assert entries(rows) == entries(before)


def test_an_activity_is_typed_for_all_rows():
    assert next(column for column in COLUMNS if column.name == "title").same_for_all
    _, rows, _ = review(FORM, add_choices(review(FORM)[2], Choices(constants={"title": "巡河"})))
    assert entries(rows)[0][3] == "巡河"


def test_columns_that_repeat_each_other_may_be_alternatives():
    assert any("Only" in option.en for option in review(SHIFTS)[0][0].options)
    assert read(SHIFTS.encode()).hours() == {"": 10}
    with pytest.raises(Invalid, match="Which of them count"):
        read(CLAIMS.encode())


def test_weekdays_and_head_counts_are_not_offered_as_time():
    asked, *_ = review("姓名,星期,到1,走1,到2,走2,就餐人数\n王兰,一,8:00,9:00,13:00,15:00,42")
    offered = " ".join(option.zh for question in asked for option in question.options)
    assert "星期 一" not in offered
    assert "人数 42" not in offered


def test_a_word_in_place_of_a_time_is_not_called_a_date():
    with pytest.raises(Invalid, match="a time such as"):
        read("姓名,开始时间,结束时间\n王兰,8:00,9:00\n李梅,请假,".encode())


def test_hours_that_were_stored_under_their_weekday_are_recognised():
    row = review(GRID)[1][0]
    assert "周四" in map(str.strip, _former_titles(read_amounts(row)[0], row))


def test_full_dates_beside_times_need_no_year_from_the_title():
    assert not review("2023年台账\n姓名,日期,开始时间,结束时间\n王兰,2023-07-06,8:00,9:00")[0]
