"""The labels around a form's table are completed, and nothing else changes."""

from datetime import date

import pytest

from services.hours.reporting.handovers.domain.contents import recognise
from shared.spreadsheets.templates.labels import (
    FormFacts,
    LabelRow,
    complete_cells,
    complete_text,
    list_empty_labels,
)

FACTS = FormFacts("青山镇妇联", "2026年12月", "2027年1月4日", "周敏", date(2026, 12, 1))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("填报单位：", "填报单位：青山镇妇联"),
        ("填报单位：________（盖章）", "填报单位：青山镇妇联（盖章）"),
        ("填报单位:××镇妇联", "填报单位:青山镇妇联"),
        ("填表人：    联系电话：", "填表人：周敏    联系电话："),
        ("负责人：   填表人：", "负责人：   填表人：周敏"),
        ("统计月份：2026.10", "统计月份：2026年12月"),
        ("月份：10月份", "月份：2026年12月"),
        ("填报日期：20__年__月__日", "填报日期：2027年1月4日"),
        ("    年    月    日", "2027年1月4日"),
        ("（2026年 10 月）", "（2026年12月）"),
        ("单位：      年度：____年", "单位：青山镇妇联      年度：2026年"),
        ("Prepared by:", "Prepared by:周敏"),
    ],
)
def test_a_blank_or_an_old_date_is_filled(text, expected):
    assert complete_text(text, FACTS) == expected


@pytest.mark.parametrize(
    "text",
    [
        "填报单位：东河村妇联",
        "填表人： 李梅",
        "注：请各填报单位：于每月5日前报送。",
        "填报日期：每月5日前",
        "自2025年3月起执行",
        "负责人：",
        "单位：分钟",
        "单位：（人）",
        "接收单位：",
        "年度：2025",
    ],
)
def test_other_text_stays(text):
    assert complete_text(text, FACTS) == text


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("青山镇2026年10月志愿服务月报表", "青山镇2026年12月志愿服务月报表"),
        ("志愿服务月报表（  月）", "志愿服务月报表（12月）"),
        ("2026年1-10月志愿服务统计表", "2026年1-10月志愿服务统计表"),
        ("2026年3月8日活动登记表", "2026年3月8日活动登记表"),
        ("2026年月报表", "2026年月报表"),
    ],
)
def test_a_title_gets_the_month_only_where_it_names_one(title, expected):
    assert complete_text(title, FACTS, is_title=True) == expected


def test_a_value_in_the_next_cell_is_filled_there_or_kept():
    row = {0: "填报单位：", 1: "东河村妇联", 2: "统计月份", 3: "2026年10月", 4: "填表人", 5: ""}
    assert complete_cells(row, FACTS, is_title=False) == {3: "2026年12月", 5: "周敏"}


@pytest.mark.parametrize(
    ("heading", "content"),
    [
        ("本年累计（小时）", "year_hours"),
        ("服务时长 / 本年累计", "year_hours"),
        ("年度累计服务时长", "year_hours"),
        ("累计服务时长", None),
        ("服务次数 / 本年累计", None),
        ("本年累计（分钟）", None),
        ("本年累计次数", None),
        ("村（社区）", "village"),
        ("本月服务人次", "times"),
    ],
)
def test_a_monthly_forms_headings_are_recognised(heading, content):
    assert recognise(heading) == content


def test_a_column_of_the_month_served_holds_the_period():
    assert recognise("服务月份") == "month"


@pytest.mark.parametrize("label", ["乡镇（街道）：", "乡镇（盖章）：", "镇街名称：", "街道:"])
def test_a_towns_label_is_filled_only_by_an_office_that_has_a_town(label):
    assert complete_text(f"{label}____", FACTS) == f"{label}____"
    assert complete_text(f"{label}____", FACTS._replace(town="青山镇")) == f"{label}青山镇"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("单位：   联系人：____  电话：", ["联系人：", "电话："]),
        ("镇（街道）：   月份：", ["镇（街道）："]),
        ("联系人： 李梅  时间：9:00", []),
        ("附件1：", []),
        ("填表说明：", []),
    ],
)
def test_the_labels_that_get_no_value_are_listed(text, expected):
    assert list_empty_labels([LabelRow(1, {0: text}, is_title=False)], FACTS) == expected
