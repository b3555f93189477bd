"""Hours that a table does not state are built as the user says, from the options on offer."""

import pytest

from shared.imports.choices import Choices
from shared.imports.columns import parse_hours
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv
from tests.unit.volunteers.earlier_hours.files import option, read, workbook

DAY = "2023-05-06"
PAIRS = "姓名,上午,,下午,|,签到,签退,签到,签退|王兰,"
ANSWERED = {
    f"{PAIRS}8:30,11:30,14:00,16:30|李梅,,,2:00,4:00": (["→ 5.5 h"], {"": 7.5}),
    f"{PAIRS}8:00,12:00,11:00,14:00": (["Add:", "once"], {"": 6}),
    "姓名,到1,走1,到2,走2,到3,走3|王兰,8:00,9:00,13:00,15:00,19:00,19:30": (["→ 3.5 h"], {"": 3.5}),
    "姓名,签到时间,签退时间,下午到,下午走|王兰,8:00,9:00,13:00,15:00": (["→ 3 h"], {"": 3}),
    "姓名,值班时间|王兰,8:30-11:30 14:00-16:00|李梅,晚上10点至次日6点": (["→ 5 h"], {"": 13}),
    "姓名,开始时间,结束时间|王兰,22:00,6:00": (["next day → 8 h"], {"": 8}),
    "姓名,开始时间,结束时间|王兰,9:00,2:00": (["that day → 5 h"], {"": 5}),
    "姓名,服务次数,每次服务时长（分钟）|王兰,12,90|李梅,0,": (["→ 18 h"], {"": 18}),
    "姓名,参加场次,时长（小时/次）|王兰,12,2": (["→ 24 h"], {"": 24}),
    "姓名,服务次数|王兰,12次": (["type next", "2 h"], {"": 24}),
    "姓名,服务时长,实际时长|王兰,3,2": (["实际时长 2 → 2 h"], {"": 2}),
    "姓名,签到时间,签退时间,服务时长|王兰,8:00,10:00,": (["→ 2 h"], {"": 2}),
    "签到表|活动名称：劝导  活动日期：2023年5月6日 填表人：李梅|姓名,时长|王兰,2": ([], {DAY: 2}),
    "签到表|地点：村口 时间：2023年5月6日|姓名,时长|王兰,2": (["Yes"], {DAY: 2}),
    f"2023年台账|姓名,日期,时长|王兰,{DAY},2|王兰,2022-01-05,3": (["Skip"], {DAY: 2}),
    # Registers in the manner of township offices.
    f"防汛值班表|值班日期,带班领导,姓名,值班时段|{DAY},张强,王兰,20:00-08:00": (
        ["值班时段", "Yes", "next day"],
        {DAY: 12},
    ),
    "2023年护学岗|姓名,5月6日,5月7日|王兰,7:00-8:00,7:00-7:30|李梅,,7:00-8:00": (
        ["Add:"],
        {DAY: 1, "2023-05-07": 1.5},
    ),
    "2023年卡口值守|姓名,5月6日,,5月7日,|,到岗,离岗,到岗,离岗|王兰,8:00,12:00,8:00,10:00": (
        ["→ 6 h"],
        {DAY: 4, "2023-05-07": 2},
    ),
    "妇女之家排班|姓名,周一,周三|王兰,9:00-11:00,9:00-11:00": (["Add:", "Different days"], {"": 4}),
    "2023年送餐次数统计|姓名,1月,2月,合计|王兰,10,8,18": (
        ["count services", "1 h"],
        {"2023-01": 10, "2023-02": 8},
    ),
    "误餐补贴发放表|姓名,出勤天数,每天小时数,标准,合计|王兰,5,4,30,150": (["→ 20 h"], {"": 20}),
    f"结对走访记录|儿童姓名,爱心妈妈,走访日期,陪伴时长|李小明,王兰,{DAY},1.5": (
        ["Yes"],
        {DAY: 1.5},
    ),
    "2023年服务时长|姓名,护河,电话回访,敬老|王兰,3,2,6": (["→ 11 h"], {"2023": 11}),
    f"姓名,日期,上班打卡,下班打卡,迟到分钟|王兰,{DAY},08:05,11:35,5": (["→ 3.5 h"], {DAY: 3.5}),
    "积分超市台账|姓名,服务时长,折合积分,已兑换,剩余|王兰,12,120,50,70": ([], {"": 12}),
}


def picking(labels):
    """Answer with one of these options, and accept any other proposal."""
    return lambda question: option(question, *labels, *[""] * question.is_proposal)


@pytest.mark.parametrize("table", ANSWERED, ids=range(len(ANSWERED)))
def test_the_true_hours_are_on_offer(table):
    labels, hours = ANSWERED[table]
    assert read(csv(table), picking(labels), asks_proposals=True).hours() == hours


@pytest.mark.parametrize(
    "rows",
    [
        [["姓名", "打卡时间"], ["王兰", "08:30"]],
        [["姓名", "到场时间"], ["王兰", (0.375, "h:mm")]],
        [["时长统计表"], ["姓名", "护河", "奖励金"], ["王兰", 3, 100]],
        [["时长统计表"], ["姓名", "实发"], ["王兰", (100, '"¥"0.00')]],
        [["姓名", "服务次数", "每次服务时长"], ["王兰", 12, 2]],
        [["姓名", "志愿者", "时长"], ["李梅", "王兰", 2]],
    ],
)
def test_a_likely_misreading_stops_a_script_too(rows):
    with pytest.raises(Invalid) as caught:
        read(workbook(("Sheet1", rows)))
    assert caught.value.questions


@pytest.mark.parametrize("cell", ["8:30", (8.5, "[$¥-804]0.00")])
def test_declared_hours_that_look_like_a_clock_or_money_are_confirmed(cell):
    data = workbook(("Sheet1", [["姓名", "服务时长"], ["王兰", cell]]))
    assert read(data).hours() == {"": 8.5}
    assert read(data, picking([]), asks_proposals=True).asked == 1


@pytest.mark.parametrize(
    "table",
    [
        f"姓名,日期,签到时间,签退时间,服务时长|王兰,{DAY},8:00,10:00,2",
        f"姓名,日期,签到时间,签退时间|王兰,{DAY},8:00,10:00",
        "姓名,服务时长,累计时长|王兰,2,2",
        "姓名,2019年,2020年,合计|王兰,1,1,2",
    ],
)
def test_a_clean_table_needs_no_answer(table):
    assert read(csv(table), asks_proposals=True).hours(0) == {"": 2}


def test_half_a_pair_refuses_its_row():
    with pytest.raises(Invalid, match="14:00 lacks its start or its end"):
        read(csv(f"{PAIRS}8:30,11:30,14:00,|李梅,8:00,9:00,13:00,14:00"), picking(["Add:"]))


def test_each_sign_in_sheet_gets_its_own_typed_length():
    rows = [["姓名", "签到时间"], ["王兰", "8:30"]]
    data, lengths = (
        workbook(("2023年5月6日", rows), ("2023年5月7日", rows)),
        {False: "2", True: "90分钟"},
    )
    reading = read(data, lambda q: Choices.of(q.typed, lengths["5月7日" in q.key]))
    assert reading.hours() == {DAY: 2, "2023-05-07": 1.5}


@pytest.mark.parametrize(
    "mapping",
    [
        {"fields": {"name": "{姓名}", "start": "{a}:00", "end": "{b}:{c}"}},
        {"fields": {"name": "{姓名}", "service_counts": "{a}", "service_length": "1.25"}},
        {"headings": {"a": "service_counts"}, "answers": {"length of one service": "1.25"}},
        {"headings": {"a": "", "b": "", "c": ""}, "constants": {"hours": "2.5"}},
        {"headings": {"a": "service_counts"}, "constants": {"service_length": "1.25"}},
    ],
)
def test_a_mapping_builds_hours(mapping):
    assert read(csv("姓名,a,b,c|王兰,2,4,30"), mapping=mapping).hours() == {"": 2.5}


def test_the_volunteer_gets_the_hours_of_a_visit():
    table = "服务对象,,志愿者,,时长|姓名,电话,姓名,电话,|李梅,13800000001,王兰,13800000002,2"
    [(name, _)] = read(csv(table), picking(["志愿者"])).amounts
    assert name == "王兰"


def test_a_duration_with_seconds_is_rounded_to_the_minute():
    assert [round(60 * parse_hours(text)) for text in ("1:33:10", "01:59:30")] == [93, 120]
