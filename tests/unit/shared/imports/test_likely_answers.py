"""Saving a review as it stands gives the likely reading, with few answers."""

from functools import partial

import pytest

from services.volunteers.core.registration.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from shared.imports.display import suggest_import
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.imports.questions import unknown_value
from shared.imports.review.listing import list_choices
from shared.imports.review.open_questions import OpenQuestions
from shared.imports.rows import format_ranges
from shared.imports.sheets import template
from tests.unit.shared.imports.layouts_helpers import book
from tests.unit.shared.imports.likely_answers_helpers import (
    COMMITTEE,
    DAY,
    FAMILIES,
    FOR_REVIEW,
    HOURS,
    PEOPLE,
    PHONE,
    as_ticked,
    first_round,
)
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv
from tests.unit.volunteers.earlier_hours.files import read


def save_one_card(importer, table):
    extract = partial(extract_table, importer[0], interpret=importer[1], **FOR_REVIEW)
    [card] = extract(None, ("a", csv(table))).proposals
    saved = extract(add_choices(None, as_ticked(card)), ("a", csv(table)))
    assert (saved.problem, saved.proposals) == (None, [])
    return saved


@pytest.mark.parametrize(
    ("table", "period"),
    [
        ("姓名,上午时长,餐补|王兰,3,15", ""),
        ("姓名,上午时长,鸡蛋|王兰,3,15", ""),
        ("2025年台账|日期,服务对象,上门人员,时间,满意度|4.12,李梅,王兰,8:00-11:00,5", DAY),
        ("2025年台账|姓名,日期,时长|王兰,4.23,3", "2025-04-23"),
        ("姓名,到场,离场|王兰,8:00,11:00", ""),
        ("每次按1.5小时计|姓名,参加次数,积分|王兰,2,10", ""),
        (f"姓名,发放日期,帮厨日期,时长|王兰,2025-07-01,{DAY},3", DAY),
    ],
)
def test_ticked_hours_are_the_likely_ones(table, period):
    reading = read(csv(table), as_ticked, asks_proposals=True)
    assert (reading.hours(), reading.amounts[0][0]) == ({period: 3}, "王兰")


@pytest.mark.parametrize(
    ("importer", "table", "unused"),
    [
        (PEOPLE, f"姓名,长号,男女,号码|王兰,{PHONE},女,330603197105011428", []),
        (PEOPLE, f"姓名,丈夫电话|王兰,{PHONE}", ["丈夫电话"]),
        (PEOPLE, f"姓名,介绍人,长号|王兰,李梅,{PHONE}", ["介绍人", "长号"]),
        (FAMILIES, "姓名,建档依据,致困原因,门牌|王兰,本人同意,单亲,西岸1号", []),
        (
            COMMITTEE,
            f"职务,执委,,联系户,|,姓名,电话,姓名,电话|主席,王兰,{PHONE},李梅,13900139000",
            ["姓名", "电话 (2)"],
        ),
    ],
)
def test_columns_are_proposed_by_their_values(importer, table, unused):
    assert len(save_one_card(importer, table).ignored) == len(unused)


@pytest.mark.parametrize("status", ["请假", "已退出", "已去世"])
def test_only_the_status_is_asked_about_and_an_absence_is_unticked(status):
    table = f"姓名,状态,介绍人|王兰,,张芳|李梅,{status},陈英|周红,,吴娟"
    assert [row.number for row in save_one_card(PEOPLE, table).rows] == [2, 4]
    rows = extract_table(COLUMNS, None, ("a", csv(table))).rows
    assert any(row.doubts for row in rows) == (status != "请假")


def test_the_guide_of_a_template_lacks_no_column():
    table = extract_table(COLUMNS, None, ("a", template(COLUMNS, "zh", "xlsx")), for_review=True)
    assert "instructions" in table.left_out[0]["en"]


@pytest.mark.parametrize("heading", ["项目", "内容", "干了啥"])
def test_a_likely_column_is_offered_as_the_activity(heading):
    table = csv(f"姓名,活动地点,{heading},实际时长|王兰,礼堂,义卖,3")
    assert read(table, as_ticked, asks_proposals=True).amounts[0][1].title == "义卖"
    assert read(table).hours() == {"": 3}


def test_an_activity_cut_from_a_heading_is_shown():
    asked = []
    read(
        csv("姓名,护河时长|王兰,3"), lambda q: asked.append(q) or as_ticked(q), asks_proposals=True
    )
    assert "活动名称“护河”" in asked[0].ticks[0].zh


def test_not_having_joined_something_else_is_no_absence():
    assert first_round(PEOPLE, "姓名,医保|王兰,已参加|李梅,未参加")[1] == []


def test_a_skipped_row_is_called_by_its_own_name():
    table = save_one_card(PEOPLE, "特点,姓名,状态|热心,王兰,|热心,李梅,已退出")
    assert "李梅" in table.left_out[0]["zh"]


def test_a_row_with_several_people_is_listed_once():
    assert format_ranges([3, 3, 4, 4, 5]) == "3–5"


def test_a_list_of_children_is_not_taken_for_volunteers():
    assert suggest_import("families", ["姓名", "性别", "年龄", "困境类型"]) is None


@pytest.mark.parametrize(
    ("table", "title", "cards"),
    [
        ("姓名,年龄,做了什么,用时(分),满意度(分)|王兰,86,打扫,180,95", "打扫", 1),
        ("姓名,年龄,陪伴时长|王兰,86,3", "陪伴", 1),
        ("活动名称：义卖  负责人：高敏|姓名,申报时长,核定时长|王兰,4,3", "义卖", 1),
        ("存折（截至2025年12月31日）|户号,姓名,累计服务小时,结余小时|101,王兰,3,2", "", 0),
        ("姓名,时长,路口,兑换物品|王兰,1,东,米|李梅,2,西,", "", 0),
        ("姓名,时长,标记,备注|王兰,3,甲,|李梅,2,乙,台风取消", "", 1),
    ],
)
def test_hours_need_one_card_at_most(table, title, cards):
    asked = []
    reading = read(csv(table), lambda q: asked.append(q) or as_ticked(q), asks_proposals=True)
    assert (reading.hours(), reading.amounts[0][1].title, len(asked)) == ({"": 3}, title, cards)


@pytest.mark.parametrize("cell", ["王兰{}", "王兰：{}", "王兰（{}）", "王兰/{}", "王 兰，电话{}"])
def test_a_phone_beside_the_name_is_hers(cell):
    [row] = save_one_card(PEOPLE, f"姓名,性别|{cell.format(PHONE)},女").rows
    parsed, problems = RowParser(COLUMNS).parse(row)
    assert (parsed.values["name"].replace(" ", ""), problems) == ("王兰", [])
    assert parsed.values["phone"].endswith(PHONE)


@pytest.mark.parametrize(
    "line", [f"王兰{PHONE},13900139000", f"王兰（丈夫{PHONE}）,", f"王兰丈夫{PHONE},"]
)
def test_a_phone_that_may_be_anothers_is_asked_about(line):
    assert extract_table(COLUMNS, None, ("a", csv(f"姓名,手机号|{line}"))).rows[0].doubts


def test_the_recipient_is_proposed_over_the_head_in_the_first_round():
    file = "a", csv("户主,慰问对象,类别|李强,王兰,低保")
    table = extract_table(FAMILIES[0], None, file, interpret=FAMILIES[1], **FOR_REVIEW)
    assert "慰问对象 王兰 → 姓名" in table.proposals[0].options[0].zh


def test_a_missing_name_is_one_question():
    file = "a", csv(f"介绍人,队员及电话,性别|李梅,王兰{PHONE},女")
    [question] = extract_table(COLUMNS, None, file, for_review=True).proposals
    assert "队员及电话" in question.options[0].zh


def test_the_rows_with_an_unknown_value_can_be_skipped():
    questions = OpenQuestions()
    for row in extract_table(COLUMNS, None, ("a", csv("姓名,性别|王兰,女|李梅,女"))).rows:
        questions.add([unknown_value("post", "落选", [])], row)
    assert questions.to_json()[0]["options"][-1]["choices"] == {"rows": {"2": "skip", "3": "skip"}}


@pytest.mark.parametrize(
    ("importer", "table", "unused"),
    [
        (PEOPLE, f"介绍人,被保险人,长号,性别|李梅,王兰,{PHONE},女", ["介绍人"]),
        (COMMITTEE, f"当选人,当选职务,手机,监票人|王兰,主席,{PHONE},李梅", ["监票人"]),
        (PEOPLE, f"姓名,长号,推荐人,电话|王兰,{PHONE},李梅,13900139000", ["推荐人", "电话"]),
        (PEOPLE, f"姓名,介绍人电话|王兰,{PHONE}", ["介绍人电话"]),
    ],
)
def test_whose_a_column_is_takes_no_question_of_its_own(importer, table, unused):
    assert save_one_card(importer, table).ignored == unused


@pytest.mark.parametrize(
    "table", ["甲方,乙方,性别|王兰,李梅,女", "户主,性别|王兰,女", "王兰,女|李梅,女"]
)
def test_a_doubtful_column_of_names_is_not_proposed(table):
    problem = extract_table(COLUMNS, None, ("a", csv(table)), **FOR_REVIEW).problem
    assert problem.questions[0].key == "missing name"


@pytest.mark.parametrize(
    ("importer", "table"),
    [
        (PEOPLE, f"姓名,电话（父/母）|王兰,{PHONE}"),
        (PEOPLE, f"姓名,电话（单位）|王兰,{PHONE}"),
        (FAMILIES, f"姓名,类别,建档依据,丈夫姓名,电话|王兰,低保,本人同意,李强,{PHONE}"),
    ],
)
def test_a_declared_phone_that_may_be_anothers_is_shown(importer, table):
    read = extract_table(importer[0], None, ("a", csv(table)), interpret=importer[1])
    assert any(tick.zh.startswith("电话") for card in read.proposals for tick in card.ticks)


def test_a_status_is_asked_about_together_with_a_missing_constant():
    file = "a", csv("姓名,类别,备注|王兰,低保,|李梅,低保,已迁出")
    table = extract_table(FAMILIES[0], None, file, interpret=FAMILIES[1], **FOR_REVIEW)
    keys = [question.key for question in (*table.problem.questions, *table.proposals)]
    assert (keys, table.rows) == (["missing consent", "meanings", "counted in 备注"], [])


def test_no_phone_is_offered_before_it_is_known_whom_a_row_is_about():
    file = "a", csv(f"甲方,长号,乙方,性别|王兰,{PHONE},李梅,女")
    assert extract_table(COLUMNS, None, file, **FOR_REVIEW).proposals == []


def test_whose_a_phone_is_holds_only_after_the_same_person():
    plain = [["姓名", "电话"], ["王兰", PHONE]]
    other = [["姓名", "推荐人", "电话"], ["周红", "李梅", "13900139000"]]
    file = "a", book(("a", plain), ("b", other))
    [card] = extract_table(COLUMNS, None, file, **FOR_REVIEW).proposals
    saved = extract_table(COLUMNS, add_choices(None, as_ticked(card)), file, **FOR_REVIEW)
    assert [row.field_map.text("phone", row.cells) for row in saved.rows] == [PHONE, ""]


@pytest.mark.parametrize(
    ("importer", "table", "count"),
    [
        (PEOPLE, "姓名,性别,备注|王兰,女,|李梅,女,联系不上", 1),
        (HOURS, "姓名,时长,其他|王兰,2,|李梅,2,由金丽华代班", 1),
        (HOURS, "姓名,时长,说明" + "".join(f"|王兰,2,|李梅,2,早走{n}分" for n in range(20)), 20),
        (PEOPLE, f"姓名,电话（父/母）|王兰,{PHONE}", 1),
        (PEOPLE, f"姓名,常用电话|王兰,{PHONE}", 1),
        (PEOPLE, f"姓名,长号|王兰,{PHONE}", 0),
        (HOURS, f"姓名,时长,丈夫姓名,电话|王兰,2,李强,{PHONE}", 1),
        (FAMILIES, f"姓名,类别,丈夫姓名,电话|王兰,低保,李强,{PHONE}", 1),
    ],
)
def test_remarks_and_doubtful_phones_are_left_undecided(importer, table, count):
    assert sum(tick.is_open for tick in first_round(importer, table)[1]) == count


def test_a_nearest_situation_is_proposed_from_the_column_that_holds_it():
    table = "姓名,建档依据,困难情况|王兰,本人同意,独居老人"
    _, (column, value) = first_round(FAMILIES, table)
    for choices, types in ((value.on, ["elderly"]), (value.off, ["other"])):
        found, ticks = first_round(FAMILIES, table, column.on | choices)
        assert (RowParser(FAMILIES[0]).parse(found.rows[0])[0].values["types"], ticks) == (
            types,
            [],
        )


def test_a_missing_field_offers_only_columns_that_could_hold_it():
    found, _ = first_round(FAMILIES, "序号,姓名,情形|1,王兰,低保|2,李梅,房屋漏雨")
    offered = [n for q in found.problem.questions for o in q.options for n in o.choices.headings]
    assert (offered, found.left_out) == (["情形"], [])
    assert first_round(PEOPLE, "姓名,入队时间|王兰,2024.3")[1] == []


def test_a_waiting_table_is_worded_in_its_own_unit():
    _, ticks = first_round(HOURS, "甲方,乙方,活动,计入时长(分钟)|王兰,李梅,义卖,120")
    assert "120 分钟（" in ticks[0].zh


@pytest.mark.parametrize(
    "table",
    [
        f"用户姓名,活动,提交时间,开始时间,计入时长(分钟)|王兰,义卖,2025-05-01 10:11,{DAY} 9:00,180",
        f"姓名,活动,日期,星期,值班时段|王兰,义卖,{DAY},六,8:30-11:30",
    ],
)
def test_a_start_or_a_weekday_is_no_source_of_hours(table):
    [row] = save_one_card(HOURS, table).rows
    [amount] = read_amounts(RowParser(HOURS[0]).parse(row)[0])
    assert (amount.period, amount.minutes, amount.title) == (DAY, 180, "义卖")


def test_whom_a_row_is_about_is_asked_once_and_settles_her_phone():
    table = f"服务对象,,爱心妈妈,,时长|姓名,电话,姓名,电话,|李梅,13900139000,王兰,{PHONE},2"
    found, ticks = first_round(HOURS, table)
    [question] = found.problem.questions
    saved, later = first_round(HOURS, table, choices := question.options[0].choices)
    [row] = saved.rows
    assert (ticks, later, row.field_map.text("phone", row.cells)) == ([], [], PHONE)
    assert "爱心妈妈 / 姓名 (C)" in next(list_choices(choices, saved, HOURS[0], {}))["zh"]


def test_a_kind_of_hours_stays_in_the_name_that_identifies_repeats():
    [row] = save_one_card(HOURS, f"姓名,活动,日期,线上时长|王兰,义卖,{DAY},2").rows
    [amount] = read_amounts(RowParser(HOURS[0]).parse(row)[0])
    assert amount.title == "义卖 线上"
