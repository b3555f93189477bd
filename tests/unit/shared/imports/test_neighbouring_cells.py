"""A row gets nothing that is another person's, table's or year's, and no remark is passed over."""

import pytest

from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.imports.earlier_hours.operations.reading.side_by_side import (
    PeopleSideBySide,
)
from shared.imports.choices import Choices
from shared.imports.parsing import RowParser
from tests.unit.shared.imports.likely_answers_helpers import HOURS, PEOPLE, first_round

HERS, HIS = "13800138000", "13900139000"
SIDE_BY_SIDE = "日期,姓名,到岗,离岗,姓名,到岗,离岗|2021-08-02,王兰,8:00,11:00,李梅,13:00,17:00"


def list_amounts(table):
    rows = (RowParser(HOURS[0]).parse(row)[0] for row in table.rows)
    return [(item.period, item.minutes) for row in rows for item in read_amounts(row)]


@pytest.mark.parametrize("remark", ["每天", "两次，每次2小时", "含路上1小时", "另加半天", "twice"])
def test_a_quantity_in_a_remark_makes_its_row_doubtful(remark):
    table = f"姓名,时长,备注|王兰,4,{remark}|李梅,2,表现良好|张芳,2,一直很热心|刘英,2,{remark}"
    [tick] = first_round(HOURS, table)[1]
    assert tick.is_open
    assert tick.on.counted == {"备注": {remark: "keep"}}
    assert first_round(HOURS, table, tick.on)[1] == []


def test_many_remarks_with_quantities_share_a_tick():
    rows = "|".join(f"王兰,2,共{count}次" for count in range(30))
    assert len(first_round(HOURS, f"姓名,时长,备注|{rows}")[1]) == 6


@pytest.mark.parametrize(
    "dates",
    [
        ("12月28日", "1月5日"),
        ("2020年12月20日", "12.28", "1.5"),
        ("9月1日", "12-28", "1-5"),
        ("12月28日", "1月5日", "12月28日", "1月5日"),
    ],
)
def test_dates_that_run_over_new_year_are_asked_about(dates):
    table = "姓名,日期,时长|" + "|".join(f"王兰,{text},2" for text in dates)
    year = Choices(answers={"year of 1": "2020"})
    [question] = first_round(HOURS, table, year)[0].problem.questions
    answered, _ = first_round(HOURS, table, year | question.options[0].choices)
    assert not answered.problem
    assert list_amounts(answered)[-2:] == [("2020-12-28", 120), ("2021-01-05", 120)]


def test_a_year_listed_by_person_is_not_asked_about():
    rows = "|".join(
        f"{name},{month}月5日,2" for name in ("王兰", "李梅", "张芳") for month in (1, 6, 12)
    )
    assert not first_round(HOURS, f"2020年服务时长|姓名,日期,时长|{rows}")[0].problem


@pytest.mark.parametrize(
    "other", ["户主电话", "丈夫电话", "儿子电话", "家长电话", "联系人电话", "非本人电话"]
)
def test_only_her_own_number_is_proposed_as_her_phone(other):
    table = f"姓名,{other},本人电话|王兰,{HIS},{HERS}"
    [tick] = first_round(PEOPLE, table)[1]
    assert (tick.on.headings, tick.is_on) == ({"本人电话": "phone"}, True)
    assert not first_round(PEOPLE, table, tick.off)[1]
    alone, ticks = first_round(PEOPLE, f"姓名,{other}|王兰,{HIS}")
    assert not alone.layouts[0].headings_of("phone")
    assert not any(tick.is_on or tick.is_open for tick in ticks)


def test_tables_side_by_side_each_have_their_own_caption():
    table = (
        "通讯录|青禾村,,,溪南村|填表人：何静,,,日期：3月5日|姓名,性别,,姓名,性别|王兰,女,,李梅,女"
    )
    left, right = first_round(PEOPLE, table)[0].layouts
    assert left.titles == ["通讯录", "青禾村", "填表人：何静", "日期：3月5日"]
    assert right.titles == ["通讯录", "溪南村", "填表人：何静", "日期：3月5日"]


def test_own_captions_keep_the_hash_by_which_a_file_is_known_again():
    table = "青禾村,,溪南村|姓名,时长,姓名,时长|王兰,2,李梅,3"
    left, right = first_round(HOURS, table)[0].layouts
    assert left.findings.caption == right.findings.caption


def test_people_side_by_side_who_share_a_column_are_refused():
    assert isinstance(first_round(HOURS, SIDE_BY_SIDE)[0].problem, PeopleSideBySide)


@pytest.mark.parametrize(("name", "minutes"), [("姓名", 180), ("姓名 (2)", 240)])
def test_a_chosen_name_gets_only_the_times_of_its_block(name, minutes):
    chosen = Choices({"姓名": "", "姓名 (2)": "", name: "name"})
    table, _ = first_round(HOURS, SIDE_BY_SIDE, chosen)
    assert list_amounts(table) == [("2021-08-02", minutes)]


def test_as_on_the_left_repeats_that_cell():
    found, _ = first_round(PEOPLE, f"姓名,户主电话,手机号,备注|王兰,{HIS},同左,同左")
    assert [*found.rows[0].cells.values()] == ["王兰", HIS, HIS, "同左"]


def test_a_row_of_another_year_is_named_by_its_columns():
    table = "2020年服务时长|姓名,日期,时长,,姓名,日期,时长|王兰,2020-03-05,2,,李梅,2019-03-05,2"
    texts = [question.zh for question in first_round(HOURS, table)[0].proposals]
    assert any("如E–G 列第 3 行" in text for text in texts), texts
