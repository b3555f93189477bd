"""A title's year completes the rows' months and days unasked, unless it is doubtful."""

import pytest

from tests.unit.shared.imports.likely_answers_helpers import HOURS
from tests.unit.shared.imports.reviewing import review

DAYS = "姓名,日期,时长|王兰,3月5日,2|李梅,6月6日,3"
QUARTERS = "姓名,一季度,二季度|王兰,2,4|李梅,3,5"
TOTALS = "姓名,时长|王兰,2|李梅,3"


def asks_about_year(table):
    _, ticks = review({"Sheet1": table}, importer=HOURS)
    return any("年份" in tick.zh for tick in ticks)


@pytest.mark.parametrize("table", [DAYS, QUARTERS, TOTALS])
def test_the_year_of_a_title_is_not_confirmed(table):
    assert not asks_about_year(f"2024年度志愿服务时长统计表|{table}")


@pytest.mark.parametrize(
    "table",
    [
        f"2025年1月志愿服务时长统计表|{DAYS}",
        f"2025年星级志愿者申报表|{DAYS}",
        "2024年志愿服务时长统计表|姓名,日期,时长|王兰,12月5日,2|李梅,1月6日,3",
        f"2024年3月志愿服务时长统计表|{TOTALS}",
    ],
)
def test_a_year_that_may_not_be_the_rows_is_confirmed(table):
    assert asks_about_year(table)


@pytest.mark.parametrize(("second", "is_asked"), [("10月18日", False), ("11月2日", True)])
def test_a_titles_month_is_no_doubt_if_all_rows_are_in_it(second, is_asked):
    rows = f"姓名,日期,时长|王兰,10月9日,2|李梅,{second},3"
    assert asks_about_year(f"志愿服务时长登记表（2024年10月）|{rows}") == is_asked
