"""The explanation of each credit, as a volunteer reads it."""

from typing import Any

import pytest

from services.hours.core.ledger.domain.allocation import count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.explanations import explain, explain_in_all_languages
from services.hours.core.ledger.domain.journals import (
    build_credit,
    build_reversal,
    stint_from_journal,
)
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.rules.domain.values import Rules
from tests.unit.hours.attendances import ZONE, at, attendance


def explanations(
    data: dict[str, Any], rules: Rules | None = None, *others: dict[str, Any]
) -> list[str]:
    """The English and the Chinese explanation, given the person's other attendances."""
    stints = [
        build_stint(attendance_data, rules or Rules(), ZONE) for attendance_data in (data, *others)
    ]
    count = count_all(stints, DailyLimits(rules or Rules(), ZONE))[data["attendance_id"]]
    journal = build_credit(stints[0], count, 0, at("12:00"))
    both = explain_in_all_languages(journal, ZONE)
    assert both == {language: explain(journal, ZONE, language) for language in ("zh", "en")}
    return [both["en"], both["zh"]]


def test_ordinary_credit_states_times_shift_and_minutes() -> None:
    assert explanations(attendance("09:02", "11:47", ("09:00", "11:30"))) == [
        "Attended 09:02–11:47 (shift 09:00–11:30), 148 minutes credited",
        "09:00–11:30 的场次，09:02 签到、11:47 签退，计 148 分钟",
    ]


def test_long_overstay_is_explained() -> None:
    english, chinese = explanations(attendance("09:00", "12:00", ("09:00", "11:30")))
    assert english.endswith("; the 30 minutes after the shift ended do not count")
    assert chinese.endswith("计 150 分钟；场次结束后的 30 分钟不计")
    assert (
        "after the shift ended"
        not in explanations(attendance("09:00", "11:59", ("09:00", "11:30")))[0]
    )


def test_one_minute_counts_in_the_singular() -> None:
    assert explanations(attendance("09:02", "09:03"))[0].endswith(", 1 minute credited")


@pytest.mark.parametrize(
    ("data", "rules", "english", "chinese"),
    [
        (attendance("08:30", "11:30"), Rules(), "; counted from 08:45", "；自 08:45 起计"),
        (
            attendance("09:00", "12:00"),
            Rules(grace_after=15),
            "; counted until 11:45",
            "；计至 11:45",
        ),
        (
            attendance("07:00", "08:00"),
            Rules(),
            "0 minutes credited; the attendance was outside the shift",
            "计 0 分钟；在场时间不在场次时间内",
        ),
        (
            attendance("09:00", "10:00"),
            Rules(minimum_share=60),
            "0 minutes credited; attended for less than the required 90 minutes",
            "计 0 分钟；在场不足所要求的 90 分钟，不计时",
        ),
        (
            attendance("09:00", "10:10"),
            Rules(step=30),
            "60 minutes credited; rounded down to a multiple of 30 minutes",
            "计 60 分钟；按 30 分钟向下取整",
        ),
        (
            attendance("09:00", "10:25"),
            Rules(step=30, rounding="nearest"),
            "90 minutes credited; rounded to the nearest multiple of 30 minutes",
            "计 90 分钟；按 30 分钟就近取整",
        ),
        (
            attendance("09:00", "16:00", ("09:00", "16:00")),
            Rules(break_minutes=30),
            "390 minutes credited; 30 minutes deducted for breaks",
            "计 390 分钟；扣除休息 30 分钟",
        ),
        (
            attendance("09:00", "15:01", ("09:00", "16:00")),
            Rules(break_minutes=30),
            "360 minutes credited; 1 minute deducted for breaks",
            "计 360 分钟；扣除休息 1 分钟",
        ),
        (
            attendance("09:00", "11:30"),
            Rules(travel_minutes=20),
            "170 minutes credited; includes 20 minutes of travel time",
            "计 170 分钟；含路途 20 分钟",
        ),
        (
            attendance("09:00", "19:00", ("09:00", "19:00")),
            Rules(),
            (
                "480 minutes credited; 120 more are over the limit of 480 minutes a day "
                "and will count once approved"
            ),
            "计 480 分钟；另有 120 分钟超出每日 480 分钟的上限，经上级组织批准后计入",
        ),
        (
            attendance("09:00", "17:20", ("09:00", "18:00")),
            Rules(step=15, break_minutes=10, travel_minutes=11),
            (
                "480 minutes credited; 10 minutes deducted for breaks; "
                "rounded down to a multiple of 15 minutes; includes 11 minutes of travel time; "
                "11 more are over the limit of 480 minutes a day and will count once approved"
            ),
            (
                "计 480 分钟；扣除休息 10 分钟；按 15 分钟向下取整；含路途 11 分钟；"
                "另有 11 分钟超出每日 480 分钟的上限，经上级组织批准后计入"
            ),
        ),
        (
            attendance("09:00", "11:30", checked_out_by="system"),
            Rules(),
            "150 minutes credited; no check-out was recorded, so it was set automatically",
            "计 150 分钟；未签退，由系统代为签退",
        ),
        (
            attendance("09:00", "10:30", checked_out_by="system"),
            Rules(),
            (
                "90 minutes credited; no check-out was recorded, "
                "so it was set to the shift's end time as of check-in"
                " or to the latest check-in"
            ),
            "计 90 分钟；未签退，由系统按签到时的场次结束时间或最近一次签到时间代为签退",
        ),
        (
            attendance("09:00", "11:30", reason="扫码失败", revision=2),
            Rules(),
            "150 minutes credited; corrected: 扫码失败",
            "计 150 分钟；更正原因：扫码失败",
        ),
        (
            attendance("09:00", "11:30", void=True, reason="代签"),
            Rules(),
            "0 minutes credited; this attendance was voided: 代签",
            "计 0 分钟；此考勤已作废：代签",
        ),
    ],
)
def test_each_adjustment_is_explained(
    data: dict[str, Any], rules: Rules, english: str, chinese: str
) -> None:
    texts = explanations(data, rules)
    assert texts[0].endswith(english)
    assert texts[1].endswith(chinese)


def test_shared_minutes_are_named() -> None:
    other = attendance("08:50", "10:00", ("09:00", "12:00"), name="other")
    english, chinese = explanations(attendance("09:00", "11:30"), None, other)
    assert english.endswith("90 minutes credited; 60 more count towards an earlier check-in")
    assert chinese.endswith("计 90 分钟；另有 60 分钟已计入较早签到的服务")


def test_notes_use_the_singular_for_one_minute() -> None:
    other = attendance("08:50", "09:01", ("09:00", "12:00"), name="other")
    shared = explanations(attendance("09:00", "09:02"), None, other)[0]
    assert shared.endswith("1 minute credited; 1 more counts towards an earlier check-in")
    short = explanations(attendance("09:00", "09:00", ("09:00", "09:02")), Rules(minimum_share=50))[
        0
    ]
    assert short.endswith("attended for less than the required 1 minute")


def test_another_day_is_named() -> None:
    assert explanations(attendance("22:05", "26:10", ("22:00", "26:00"))) == [
        "Attended 22:05–next day 02:10 (shift 22:00–next day 02:00), 235 minutes credited",
        "22:00–次日 02:00 的场次，22:05 签到、次日 02:10 签退，计 235 分钟",
    ]
    late = explanations(attendance("24:10", "26:00", ("23:00", "26:00")))
    assert late[0].startswith("Attended 00:10–02:00 (shift the day before 23:00–02:00), 110")
    assert late[1].startswith("前一日 23:00–02:00 的场次")
    assert (
        "(shift 05-03 09:00–next day 09:00),"
        in explanations(attendance("57:00", "60:00", ("09:00", "81:00")))[0]
    )


def test_reversal_states_its_minutes_and_reason() -> None:
    stint = build_stint(attendance("09:00", "11:30"), Rules(), ZONE)
    count = count_all([stint], DailyLimits(Rules(), ZONE))[stint.attendance_id]
    written = build_credit(stint, count, 0, at("12:00"))
    undone = build_reversal(stint_from_journal(written), "不在现场", at("13:00"))
    assert explain(undone, ZONE, "en") == "150 minutes reversed: 不在现场"
    assert explain(undone, ZONE, "zh") == "冲销 150 分钟：不在现场"
    both = {language: explain(undone, ZONE, language) for language in ("zh", "en")}
    assert explain_in_all_languages(undone, ZONE) == both


def test_braces_in_a_reason_are_only_text() -> None:
    texts = explanations(attendance("09:00", "11:30", reason="{minutes.__class__} {0}", revision=2))
    assert texts[0].endswith("corrected: {minutes.__class__} {0}")
