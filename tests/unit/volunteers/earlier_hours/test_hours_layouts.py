"""The layouts of registers of hours give the true hours in the true periods, or a question.

A table is written as CSV with ``|`` between its lines. 兰 and 梅 are two volunteers.
"""

import pytest

from shared.imports.choices import Choices
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.files import option, read, workbook


def csv(table):
    return table.replace("|", "\n").encode()


def sheet(name, table, *merges):
    return name, [line.split(",") for line in table.split("|")], *merges


CLEAR = {
    "2019年3月服务时长|2019年3月|姓名,时长|兰,2": {"2019-03": 2},
    "服务时长统计表|2024年3月|姓名,日期,时长|兰,2019-03-05,2": {"2019-03-05": 2},
    "姓名,2019年11月,12月,1月|兰,4,6,3": {"2019-11": 4, "2019-12": 6, "2020-01": 3},
    "姓名,2019.9,2019.1,2019.11|兰,1,2,3": {"2019-09": 1, "2019-10": 2, "2019-11": 3},
    "2019年志愿服务|姓名,十一月,Dec,年龄,合计|兰,1,2,50,3|梅,,,60,": {"2019-11": 1, "2019-12": 2},
    "姓名,年份,1月,2月,3月,一季度,全年|兰,2019,1,2,,3,3|梅,2020,,,,4,4": {
        "2019-01": 1,
        "2019-02": 2,
        "2020": 4,
    },
    "2019年|姓名,1月,,2月,|,次数,时长,次数,时长|兰,7,1,8,2": {"2019-01": 1, "2019-02": 2},
    "2019年|姓名,次数,,时长,|,1月,2月,1月,2月|兰,7,8,1,2": {"2019-01": 1, "2019-02": 2},
    "2019年3月|姓名,1,2,3,4|兰,1,,,2": {"2019-03-01": 1, "2019-03-04": 2},
    "2019年度|姓名,上半年,下半年|兰,10,20": {"2019": 30},
    "2019年|姓名,3月5日河道清理(2小时),敬老探访(3小时)|兰,√,√|梅,√,": {"2019-03-05": 4, "2019": 3},
    "2019年|姓名,敬老探访,河道清理,积分,总时长|兰,2,3,50,5": {"2019": 5},
    "姓名,敬老探访,河道清理,服务时长|兰,√,√,5": {"": 5},
    "2020年|姓名,上年结转,本年时长,累计时长|兰,100,20,120": {"": 100, "2020": 20},
    "2020年|姓名,往年累计,1月,2月,合计|兰,100,1,2,103": {"": 100, "2020-01": 1, "2020-02": 2},
    "姓名,2018年及以前,2019年,合计|兰,100,2,102": {"": 100, "2019": 2},
    "2020年|姓名,日期,活动,时长|兰,,上年结转,100|兰,3月5日,探访,2": {"": 100, "2020-03-05": 2},
    "姓名,年,月,日,时长|兰,2019,3,5,2": {"2019-03-05": 2},
    "姓名,日期,,,时长|,年,月,日,|兰,2019,3,5,2": {"2019-03-05": 2},
    "姓名,年份,月份,时长|兰,2019,3,8|兰,2019,四月,8": {"2019-03": 8, "2019-04": 8},
    "2019年台账|姓名,日期,时长|兰,3月5日,2|兰,2018-12-30,3": {"2019-03-05": 2, "2018-12-30": 3},
    "2019年3月5日河道清理签到表|姓名,时长|兰,2": {"2019-03-05": 2},
    "姓名,时长,单位|兰,90,分钟|梅,2,小时": {"": 3.5},
    "2020年|姓名,上年结转,本年累计|兰,100,20": {"": 100, "2020": 20},
    "Name,Hours,Minutes|兰,2,30|兰,0,45": {"": 3.25},
    "姓名,时长,时长(分钟)|兰,2.5,150|兰,0.5,30": {"": 3},
    "姓名,服务时长,|,时,分|兰,2,30": {"": 2.5},
    "姓名,年份,服务时长（单位：min）|兰,2019,90": {"2019": 1.5},
    "姓名,本次服务时长,累计服务时长|兰,2,2|兰,3,5|兰,4,9": {"": 9},
    "姓名,新增,服务时长|兰,2,2|兰,3,5|兰,4,9": {"": 9},
    "姓名,日期,开始时间,结束时间|兰,2019-03-05,9:00,11:30": {"2019-03-05": 2.5},
    "姓名,签到时间,签退时间|兰,2019-03-05 22:00,2019-03-06 01:00": {"2019-03-05": 3},
    "姓名,日期,服务时间|兰,2019-03-05,下午2:00-4:30": {"2019-03-05": 2.5},
    "姓名,日期|兰,2019-03-05 9:00-11:30": {"2019-03-05": 2.5},
    "姓名,服务时间,时长|兰,2019年3月5日,2": {"2019-03-05": 2},
    "姓名,日期,时长,日期,时长|兰,2019-03-05,2,2020-01-02,3": {"2019-03-05": 2, "2020-01-02": 3},
    "姓名,日期,总时长|兰,2019-03-05,9|兰,2019-04-05,": {"2019": 9},
    "姓名：王小兰 手机号：13800000002|日期,时长|2019-03-05,2": {"2019-03-05": 2},
}
WARNED = {
    "姓名,时长,累计时长|兰,2,102|兰,3,105": ({"": 5}, "earlier_balance"),
    "姓名,时长,累计时长|兰,2,2|兰,3,6": ({"": 5}, "running_differs"),
    "姓名,时长|兰,2|梅,3|合计,6": ({"": 5}, "total_row_differs"),
    "姓名,服务时长,培训时长|兰,2,3": ({"": 2}, "unused_hours"),
    "姓名,时长,次数,总时长|兰,2,3,6": ({"": 6}, "unused_hours"),
    "姓名,1月,2月,合计|兰,1,2,3": ({"": 3}, "year_unknown"),
    "2023年志愿者名单|姓名,累计时长|兰,900": ({"": 900}, "year_not_applied"),
}
UNCLEAR = {
    "服务时长统计表|2024年3月|姓名,时长|兰,20": ("from then", {"2024-03": 20}),
    "服务时长统计表|（二〇二四年三月）|姓名,时长|兰,20": ("made", {"": 20}),
    "2019年度服务时长|2020.1|姓名,时长|兰,20": ("made", {"2019": 20}),
    "2019年服务时长|12月|姓名,时长|兰,20": ("made", {"2019": 20}),
    "服务时长统计表|2024年3月|姓名,日期,时长|兰,2月5日,2": ("from then", {"2024-02-05": 2}),
    "姓名,1月,2月|兰,1,2": ("Unknown", {"": 3}),
    "2020年度|姓名,12月,1月|兰,1,2": ("2019", {"2019-12": 1, "2020-01": 2}),
    "姓名,敬老探访,河道清理|兰,2,3": ("Yes", {"": 5}),
    "姓名,敬老探访,河道清理,合计|兰,√,√,2": ("3 h", {"": 6}),
    "2019年服务次数统计|姓名,1月,2月|兰,1,2": ("Yes", {"2019-01": 1, "2019-02": 2}),
    "2020年|姓名,历年累计,本年时长|兰,100,20": ("as well", {"": 100, "2020": 20}),
    "姓名,时长,分钟|兰,2,90": ("Add", {"": 3.5}),
    "姓名,年份,累计时长|兰,2019,30|兰,2020,50": ("from zero", {"2019": 30, "2020": 20}),
    "姓名,截至2019年,截至2020年|兰,30,50": ("undated", {"": 30, "2020": 20}),
    "姓名,活动,总时长|兰,探访,9|兰,巡河,9": ("last", {"": 9}),
    "日期,活动,姓名,时长|2019-03-05,探访,兰,2|,,梅,3": ("same as above", {"2019-03-05": 5}),
}


@pytest.mark.parametrize("table", CLEAR)
def test_a_clear_layout_needs_no_answer(table):
    reading = read(csv(table))
    assert (reading.hours(), reading.warnings) == (CLEAR[table], set())


@pytest.mark.parametrize("table", WARNED)
def test_numbers_that_are_not_imported_raise_a_warning(table):
    reading, (hours, warning) = read(csv(table)), WARNED[table]
    assert (reading.hours(), reading.warnings) == (hours, {warning})


@pytest.mark.parametrize("table", UNCLEAR)
def test_an_unclear_layout_is_a_question(table):
    label, hours = UNCLEAR[table]
    reading = read(csv(table), lambda question: option(question, label))
    assert (reading.hours(), reading.asked) == (hours, 1)


@pytest.mark.parametrize(
    "table",
    [
        "2019年|姓名,1月,2月,合计|兰,1,2,4",
        "2019年|姓名,1月,2月,小计,4月,小计|兰,1,2,4,1,1",
        "姓名,开始时间,结束时间|兰,9:00,2:00",
        "姓名,年,月,日,时长|兰,2019,2,30,2",
    ],
)
def test_a_row_that_contradicts_itself_is_refused(table):
    with pytest.raises(Invalid):
        read(csv(table))


def test_a_typed_year_dates_the_days_that_have_none():
    def type_year(question):
        return Choices(answers={question.key: "2019"})

    assert read(csv("姓名,日期,时长|兰,3月5日,2"), type_year).hours() == {"2019-03-05": 2}


def test_a_merged_total_counts_once_for_all_of_its_rows():
    table = "姓名,日期,活动,总时长|兰,2019-03-05,探访,9|,2019-04-05,巡河,"
    [(_, amount)] = read(workbook(sheet("表", table, "A2:A3", "D2:D3"))).amounts
    assert (amount.period, amount.title, amount.minutes) == ("2019", "探访、巡河", 540)


def test_a_balance_does_not_repeat_the_sheet_of_the_year_before():
    head = "姓名,上年结转,时长|"
    data = workbook(sheet("2020年", f"{head}兰,130,20"), sheet("2019年", f"{head}兰,100,30"))
    assert read(data).hours() == {"": 100, "2019": 30, "2020": 20}


def test_a_summary_is_left_out_if_it_equals_the_details_and_is_otherwise_a_question():
    years = sheet("2019", "姓名,时长|兰,30"), sheet("2020", "姓名,时长|兰,20")
    for name, total, asked in (("汇总", 50, 0), ("汇总", 55, 1), ("Sheet1", 50, 1)):
        data = workbook(sheet(name, f"姓名,总时长|兰,{total}"), *years)
        reading = read(data, lambda question: option(question, "other tables"))
        assert (reading.hours(), reading.asked) == ({"2019": 30, "2020": 20}, asked)


def test_released_mappings_still_name_the_columns_of_years():
    data = csv("Who,A,B|兰,1,2")
    for mapping in (
        {"headings": {"Who": "name", "A": "in_2018", "B": "in_2019"}},
        {"fields": {"name": "{Who}", "in_2018": "{A}", "in_2019": "{B}"}},
    ):
        assert read(data, mapping=mapping).hours() == {"2018": 1, "2019": 2}


@pytest.mark.parametrize("heading", ["服务量", "工作量", "服务数额"])
def test_a_word_for_a_quantity_is_no_part_of_the_activity(heading):
    data = csv(f"姓名,日期,{heading},活动名称|兰,2019-03-05,2,入户宣传")
    [(_, amount)] = read(data, mapping={"headings": {heading: "amounts"}}).amounts
    assert amount.title == "入户宣传"


def test_the_times_beside_a_merged_duration_add_nothing_to_it():
    table = "姓名,日期,开始时间,结束时间,时长|兰,2019-03-05,9:00,11:00,3|兰,2019-03-06,9:00,10:00,"
    mapping = {"merged": {"时长": "once"}}
    assert read(workbook(sheet("表", table, "E2:E3")), mapping=mapping).hours(4) == {"2019": 3}


def test_an_activity_that_is_too_long_with_its_columns_heading_is_refused_and_not_cut():
    table = "2019年|姓名,活动名称,敬老探访(2小时),河道清理(3小时)|兰,{},√,√"
    amounts = read(csv(table.format("好" * 190))).amounts
    assert [amount.title.split()[-1] for _, amount in amounts] == ["敬老探访", "河道清理"]
    with pytest.raises(Invalid, match="195 characters or fewer"):
        read(csv(table.format("好" * 198)))
