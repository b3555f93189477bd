"""Accepting what the page first proposes gives the true hours of rosters and sign-in forms."""

import pytest

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.former_readings import list_former_titles
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.files import option, read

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
        table = extract_table(COLUMNS, rules, file, interpret=interpret, for_review=True)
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
    assert read(SHIFTS.encode(), lambda question: option(question, "add them")).hours() == {"": 10}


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
    assert "周四" in map(str.strip, list_former_titles(read_amounts(row)[0], row))


def test_full_dates_beside_times_need_no_year_from_the_title():
    assert not review("2023年台账\n姓名,日期,开始时间,结束时间\n王兰,2023-07-06,8:00,9:00")[0]


def ticks(text):
    return [tick for question in review(text)[0] for tick in question.ticks]


@pytest.mark.parametrize(("leader", "listed"), [("带队", "参加队员"), ("负责人", "参加人员")])
def test_people_beside_a_list_get_hours_only_if_they_served(leader, listed):
    text = (
        f"{leader},{listed},每人时长,总时长\n何静,王兰 李梅,2,6\n同上,张芳,1,2\n王兰,王兰、张芳,3,6"
    )
    [tick] = [tick for tick in ticks(text) if "served too" in tick.en]
    assert tick.is_open
    before = entries(review(text)[1])
    after = entries(review(text, add_choices(None, tick.on))[1])
    assert [entry[2] for entry in before] == [120, 120, 60, 180, 180]
    assert sorted(after) == sorted([*before, ("何静", "", 120, ""), ("何静", "", 60, "")])


@pytest.mark.parametrize("heading", ["村里认定", "社区核定时长"])
def test_approved_hours_are_proposed_and_name_no_activity(heading):
    text = f"姓名,活动,自报时长,{heading}\n王兰,巡河,4,3"
    for rules in (None, add_choices(None, Choices({heading: "amounts", "自报时长": ""}))):
        assert entries(review(text, rules)[1]) == [("王兰", "", 180, "巡河")]


def test_a_rival_column_is_worded_in_its_own_unit():
    offered = " ".join(tick.zh for tick in ticks(CLAIMS.replace("认定(", "认定时长(")))
    offered += " ".join(tick.zh for tick in ticks(CLAIMS))
    assert "180 分钟" in offered
    assert "180 小时" not in offered


def test_hours_of_this_year_take_the_year_of_the_title():
    text = "2025年度星级评定表\n姓名,上年结转,本年服务(小时),累计时长\n王兰,100,36,136"
    served = ("王兰", "2025", 2160, "")
    assert entries(review(text)[1]) == [("王兰", "", 6000, "上年结转"), served]
    assert entries(review(text, add_choices(None, Choices({"上年结转": ""})))[1]) == [served]


def test_one_answer_gives_the_length_of_every_day():
    text = "2023年10月考勤\n姓名,12日,13日\n王兰,√,\n李梅,,√\n说明：每次按1.5小时计"
    asked, rows, _ = review(text)
    [question] = [question for question in asked if question.typed]
    assert [entry[2] for entry in entries(rows)] == [90, 90]
    rows = review(text, add_choices(None, Choices.of(question.typed, "2.5")))[1]
    assert [entry[2] for entry in entries(rows)] == [150, 150]
    asked = review(text, add_choices(None, question.options[-1].choices))[0]
    assert len({question.typed for question in asked if question.typed}) == 2


def test_the_column_that_says_volunteer_is_proposed():
    text = "点单群众,接单志愿者,时长\n李梅,王兰,1\n张芳,王兰,2"
    assert {entry[0] for entry in entries(review(text)[1])} == {"王兰"}
