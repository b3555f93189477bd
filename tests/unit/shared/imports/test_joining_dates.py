"""A list's column of dates is read or offered as the day on which each volunteer registered."""

import pytest

from tests.unit.shared.imports.reviewing import review


def read(table, *choices, **options):
    return review({"Sheet1": table}, *choices, **options)[0]


def list_dates(table):
    return [row.field_map.text("registered_on", row.cells) for row in table.rows]


@pytest.mark.parametrize(("heading", "text"), [("登记日期", "2026/4/8"), ("加入时间", "2020年3月")])
def test_a_usual_heading_is_read_unasked(heading, text):
    table = read(f"姓名,性别,{heading}|王兰,女,{text}")
    assert (list_dates(table), table.proposals) == ([text], [])
    assert heading in table.defaults["registered_on"][0]


@pytest.mark.parametrize(
    "source",
    [
        "姓名,打这个,入队|王兰,13800138000,2020年3月",
        "姓名,登记日期,加入时间|王兰,2020年3月,2019年1月",
        "姓名,加入时间|王兰,2020年3月|李梅,2020年4月|周红,很早",
    ],
)
def test_other_dates_are_offered_and_dropping_them_is_not_suggested(source):
    question = read(source).proposals[-1]
    assert (question.is_proposal, question.ticks) == (False, ())
    assert "注册日期" in question.options[1].zh
    assert list_dates(read(source, question.options[1].choices))[0] == "2020年3月"


def test_a_column_of_registration_dates_has_no_rival():
    table = read("姓名,注册日期,登记日期|王兰,2019年1月,2020年3月")
    assert (list_dates(table), len(table.proposals[0].options)) == (["2019年1月"], 1)
