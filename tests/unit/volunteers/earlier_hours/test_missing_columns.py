"""A table that lacks a column gets its other questions with the question for that column."""

import pytest

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from shared.imports.extraction import extract_table
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv
from tests.unit.volunteers.earlier_hours.files import read, workbook


@pytest.mark.parametrize(
    "table",
    [
        "2023年登记表|巾帼,到场,离场|王兰,8:00,11:00",
        "巾帼,积分,服务次数,每次时长|王兰,30,2,1.5",
        "巾帼,护河,敬老|王兰,1,2",
        "巾帼,时长,备注|王兰,3,|李梅,2,请假",
        "2023年登记表|姓名,打卡时间,到场,离场|王兰,8:30,8:00,11:00",
        "2023年登记表|姓名,服务次数,每次时长,奖励金,带队人|王兰,2,1.5,100,张强",
    ],
)
def test_the_first_options_give_the_hours_in_a_few_rounds(table):
    reading = read(csv(table), lambda question: question.options[0].choices, asks_proposals=True)
    assert reading.asked <= 3
    assert (reading.hours(0), reading.amounts[0][0]) == ({"": 3}, "王兰")


@pytest.mark.parametrize(
    "table", ["巾帼,到场,离场|王兰,8:00,11:00", "姓名：王兰|日期,时长,同行|2019-03-05,3,李梅"]
)
def test_a_page_proposes_the_only_names_unless_the_title_names_the_volunteer(table):
    [card] = extract_table(COLUMNS, None, ("a", csv(table)), interpret=interpret).proposals
    reading = read(csv(table), mapping=card.options[0].choices.to_json(), asks_proposals=True)
    assert (reading.hours(0), reading.amounts[0][0]) == ({"": 3}, "王兰")


def test_blank_name_cell_does_not_name_a_numbered_sheet() -> None:
    listed = [["姓名", "日期", "时长"], ["王兰", "2019-03-05", 3], ["", "2019-03-06", 1]]
    own = [["王兰同志的志愿服务"], ["日期", "时长"], ["2020-04-05", 2]]
    reading = read(workbook(("2019", listed, "A2:A3"), ("2020", own)))
    assert [name for name, _ in reading.amounts] == ["王兰"] * 3
