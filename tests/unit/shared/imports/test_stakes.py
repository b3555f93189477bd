"""A page asks about unused figures, answers, marks and dates, and only shows other prose."""

import pytest

from shared.imports.choices import Choices
from tests.unit.shared.imports.likely_answers_helpers import HOURS, PEOPLE
from tests.unit.shared.imports.reviewing import review

LIST = "姓名,性别|王兰,女|李梅,女"
LEDGER = "姓名,日期,时长|王兰,2025-03-05,2|李梅,2025-03-06,3"


def add_column(table, heading, *cells):
    lines = zip(table.split("|"), (heading, *cells), strict=True)
    return "|".join(f"{line},{cell}" for line, cell in lines)


def read(table, *choices, **options):
    return review({"Sheet1": table}, *choices, **options)[0]


@pytest.mark.parametrize(("importer", "table"), [(PEOPLE, LIST), (HOURS, LEDGER)])
@pytest.mark.parametrize(
    "note",
    [
        "注：本表需加盖公章，表格不够可自行加页。",
        "说明：数据来源于各村每月上报的签到表，不足半小时的按半小时计。",
        "注：请如实填写，不得弄虚作假，请勿重复填报。",
        "注：请于2025年3月25日前将电子版发至镇妇联邮箱。",
        "填表说明：日期格式如2025-03-01。",
        "注：王兰表现积极。",
        "注：1.时长以实际签到为准，每天最多不超过8小时；2.涂改无效。",
        "说明：根据《志愿服务条例》（2017年12月1日施行）记录，弄虚作假者取消评优资格。",
    ],
)
def test_a_note_is_shown_whole_and_asks_nothing(importer, table, note):
    extracted = read(f"{table}|{note}", importer=importer)
    assert extracted.proposals == []
    assert note in extracted.list_prose()


@pytest.mark.parametrize(("importer", "table"), [(PEOPLE, LIST), (HOURS, LEDGER)])
def test_a_title_and_remarks_ask_nothing(importer, table):
    with_remarks = add_column(table, "备注", "党员", "表现积极")
    extracted = read(f"绿色家庭示范户登记表|{with_remarks}", importer=importer)
    assert extracted.proposals == []
    assert {"绿色家庭示范户登记表", "备注：党员"} <= set(extracted.list_prose())


@pytest.mark.parametrize(
    "note", ["注：服务时间为4月8日至4月20日。", "注：数据来源于签到表，周末除外。", "注：本表作废"]
)
def test_a_note_with_a_period_or_a_cancellation_is_quoted_whole(note):
    [question] = read(f"{LEDGER}|{note}", importer=HOURS).proposals
    assert f"“{note}”" in question.ticks[0].zh
    assert question.ticks[0].zh.count("“") == 1


@pytest.mark.parametrize("remark", ["实为孙丽萍参加", "应是周六"])
def test_a_remark_that_gives_hours_another_person_or_day_is_asked_about(remark):
    [question] = read(add_column(LEDGER, "备注", remark, "党员"), importer=HOURS).proposals
    assert [remark in tick.zh for tick in question.ticks] == [True]


@pytest.mark.parametrize(
    "cells", [("12", "30"), ("约80人", "20余人"), ("是", "否"), ("√", ""), ("2025-03-01", "")]
)
def test_an_unused_column_is_asked_about_once(cells):
    table = add_column(LIST, "蓝鲸", *cells)
    [question] = read(table).proposals
    assert "蓝鲸" in question.zh
    assert read(table, question.options[0].choices).proposals == []


@pytest.mark.parametrize(
    ("heading", "cells"), [("是否志愿者", ("是", "否")), ("签到", ("√", "×")), ("签到", ("√", ""))]
)
def test_no_answer_is_suggested_for_a_no_about_the_row_itself(heading, cells):
    table = add_column(LIST, heading, *cells)
    [question] = read(table).proposals
    [tick] = [tick for tick in question.ticks if tick.is_open or not tick.is_on]
    answers = Choices.combine(other.on for other in question.ticks) | tick.off
    answered = read(table, answers)
    assert ([row.cells["姓名"] for row in answered.rows], answered.proposals) == (["王兰"], [])


@pytest.mark.parametrize(
    ("heading", "cells"),
    [("年龄", ("45", "52")), ("是否志愿者", ("是", "是")), ("档案编号", ("101", "102"))],
)
def test_a_column_that_decides_nothing_is_not_asked_about(heading, cells):
    assert read(add_column(LEDGER, heading, *cells), importer=HOURS).proposals == []


def test_unused_columns_join_the_readings_that_are_confirmed_anyway():
    table = "姓名,打这个,蓝鲸|王兰,13800138000,12"
    [readings] = read(table).proposals
    phone, unused = readings.ticks
    assert read(table, phone.on, unused.on).proposals == []
    [question] = read(table, phone.on, unused.off).proposals
    assert "蓝鲸" in question.zh
