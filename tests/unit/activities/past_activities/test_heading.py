"""What the heading of a 接龙 proposes. It is Saturday, 2 January 2027."""

from datetime import date

import pytest

from services.activities.past.past_activities.domain import read_heading

TODAY = date(2027, 1, 2)


def read(text):
    return read_heading(text.splitlines(), TODAY)


def describe(heading):
    times = "-".join(f"{moment:%H:%M}" for moment in heading.times)
    return "|".join((heading.title, str(heading.day or ""), times, heading.address))


@pytest.mark.parametrize(
    ("text", "expected", "unused"),
    [
        (
            "#接龙\n12月28日（周一）上午8:30-11:00 在文化礼堂开展普法宣传活动，请穿红马甲",
            "普法宣传活动|2026-12-28|08:30-11:00|文化礼堂",
            ["请穿红马甲"],
        ),
        (
            "活动名称：包饺子\n活动时间：2026年12月21日 下午2点-4点半\n活动地点：敬老院（二楼）",
            "包饺子|2026-12-21|14:00-16:30|敬老院（二楼）",
            [],
        ),
        (
            "各位姐妹们，定于12月26日上午9点在村委会举办家政培训班，12月24日前报名。",
            "家政培训班|2026-12-26|09:00|村委会",
            ["各位姐妹们", "12月24日前报名"],
        ),
        (
            "🌹12.26 河道清洁🌹\n⏰8:00集合，11:00结束\n📍集合地点：村口大桥",
            "河道清洁|2026-12-26|08:00-11:00|村口大桥",
            [],
        ),
        (
            "12月30日上午9点到11点，东河村文化礼堂，防诈骗宣传，需要志愿者8名",
            "防诈骗宣传|2026-12-30|09:00-11:00|东河村文化礼堂",
            ["需要志愿者8名"],
        ),
        ("#接龙 1月1日 文化礼堂 9-11点 写春联", "写春联|2027-01-01|09:00-11:00|文化礼堂", []),
        ("12月28日 打扫敬老院", "打扫敬老院|2026-12-28||", []),
        (
            "关于开展“迎新年”环境整治活动的通知\n1、时间：12月27日8:30\n2、地点：村口",
            "“迎新年”环境整治活动|2026-12-27|08:30|村口",
            [],
        ),
        (
            "十二月二十八日早上八点半到十一点 慰问老人（第二期）",
            "慰问老人（第二期）|2026-12-28|08:30-11:00|",
            [],
        ),
        (
            "River clean-up\nTime: 2026-12-28 9:00-11:00\nPlace: East bank",
            "River clean-up|2026-12-28|09:00-11:00|East bank",
            [],
        ),
        ("3.8妇女节活动报名接龙", "3.8妇女节活动|||", []),
        ("四点半课堂，献一点爱心", "四点半课堂|||", ["献一点爱心"]),
        ("周六上午敬老院包饺子", "敬老院包饺子|||", ["周六", "上午"]),
        ("义诊 2:00-4:00", "义诊|||", ["2:00-4:00"]),
        ("义诊 8:00-11:00，14:00-16:00", "义诊|||", ["8:00-11:00", "14:00-16:00"]),
        ("地点：王芳家13800138000", "|||", ["地点：王芳家13800138000"]),
    ],
)
def test_a_heading_gives_what_it_says_and_keeps_the_rest(text, expected, unused):
    heading = read(text)

    assert (describe(heading), heading.unused) == (expected, unused)


@pytest.mark.parametrize(
    "day",
    [
        *("明天", "周六", "28号", "1月5日", "2月30日", "12月26日周五", "农历12月8日"),
        *("12月26日至28日", "12月26日、27日", "12月26日和12月27日", "原定12月26日，改到周日"),
    ],
)
def test_an_uncertain_day_is_not_proposed(day):
    heading = read(f"义诊\n{day}")

    assert (heading.title, heading.day, heading.is_day_unclear) == ("义诊", None, True)
    assert heading.unused


@pytest.mark.parametrize(
    ("text", "guests"), [("受益群众120余人", 120), ("预计服务群众120人", None), ("招募12人", None)]
)
def test_only_the_people_who_were_reached_are_counted(text, guests):
    assert read(f"义诊，{text}").guests == guests
