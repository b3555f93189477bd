"""The wording of notifications, in Chinese and English.

``render(contract, language, **data)`` returns the title and body for an example event, with
``data`` overriding its fields. The example is the activity 重阳敬老 on 21 November 2026,
08:30–11:30 in Shanghai, with the role 陪护; the event itself is from the day before. ``KINDS``
lists the events that notify a volunteer, and ``KINDS_WITH_WORDS`` those that have a template.
"""

import re
from datetime import UTC, datetime
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from services.notifications.messages.domain.builders import build_message
from services.notifications.messages.domain.catalogue import KINDS as KINDS_WITH_WORDS
from services.notifications.messages.domain.formatting import format_date
from shared.contracts import activities_sign_ups, hours
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Contract
from shared.language.stored_texts import NEVER_ACCEPTED
from tests.unit.notifications.events import AT, KINDS, event

SHANGHAI = ZoneInfo("Asia/Shanghai")


def render(contract: type[Contract], language: str, **data: Any) -> str:
    text = build_message(event(contract, **data), SHANGHAI).texts[language]
    return f"{text.title}\n{text.body}"


def test_templates_match_the_subscribed_events() -> None:
    subscribed = {kind.type.split(".")[1] for kind in SUBSCRIPTIONS["notifications.tell_volunteer"]}
    assert subscribed == set(KINDS_WITH_WORDS) == {kind.type.split(".")[1] for kind in KINDS}


@pytest.mark.parametrize("contract", KINDS, ids=lambda kind: kind.type)
def test_every_event_renders_completely_in_both_languages(contract: type[Contract]) -> None:
    message = build_message(event(contract), SHANGHAI)
    assert (message.volunteer_id, message.at) == ("v1", AT)
    assert message.kind == contract.type.split(".")[1]
    for text in message.texts.values():
        assert text.title
        assert text.body
        assert "None" not in text.title + text.body
        assert "{" not in text.title + text.body
        assert "  " not in text.body
        assert not re.search(r"\d{4}-\d\d-\d\d", text.title + text.body), "dates are in words"
        assert "\n" not in text.title


def test_acceptance_names_the_activity_time_place_and_role() -> None:
    zh = render(activities_sign_ups.SignUpAccepted, "zh")
    for part in ("重阳敬老", "陪护", "2026年11月21日 周六 08:30–11:30", "东门街道"):
        assert part in zh
    assert "Sat 21 Nov 2026, 08:30–11:30" in render(activities_sign_ups.SignUpAccepted, "en")


def test_over_midnight_both_days_are_named() -> None:
    end = "2026-11-21T18:00:00.000+00:00"
    assert "08:30–2026年11月22日 周日 02:00" in render(
        activities_sign_ups.SignUpAccepted, "zh", end=end
    )


def test_waitlist_message_gives_the_position() -> None:
    assert "候补第4位" in render(activities_sign_ups.SignUpWaitlisted, "zh")
    assert "number 4" in render(activities_sign_ups.SignUpWaitlisted, "en")


def test_a_course_is_one_message_that_says_how_many_lessons() -> None:
    assert "共3节课都已报名" in render(activities_sign_ups.SignUpMovedUp, "zh", lessons=3)
    left = render(activities_sign_ups.SignUpWithdrawn, "en", lessons=3, was="accepted")
    assert "your sign-up has ended for all 3. Thank you" in left


def test_a_reason_is_given_once_and_with_one_full_stop() -> None:
    assert render(activities_sign_ups.SignUpCancelled, "zh").endswith("已取消。原因：台风。")
    assert render(activities_sign_ups.SignUpCancelled, "en").endswith("Reason: 台风.")
    assert "原因" not in render(activities_sign_ups.SignUpDeclined, "zh")
    assert "名额给了新人" in render(activities_sign_ups.SignUpDeclined, "zh", reason="名额给了新人")


def test_a_duty_message_gives_each_shift_its_own_location_if_they_differ() -> None:
    monday = {"start": "2026-11-23T01:00:00.000+00:00", "end": "2026-11-23T03:00:00.000+00:00"}
    tuesday = {"start": "2026-11-24T01:00:00.000+00:00", "end": "2026-11-24T03:00:00.000+00:00"}
    added = [monday | {"address": "图书室"}, tuesday | {"address": "活动室"}]

    text = render(activities_sign_ups.DutyRosterChanged, "zh", added=added)

    assert "周一 09:00–11:00（图书室）、2026年11月24日 周二 09:00–11:00（活动室）" in text
    assert "地点：" not in text


@pytest.mark.parametrize(
    ("effects", "subject"),
    [({"added"}, "值班安排"), ({"removed"}, "值班取消"), ({"added", "removed"}, "值班有变")],
)
def test_a_duty_messages_title_says_what_happened(effects: set[str], subject: str) -> None:
    shift = {"start": "2026-11-23T01:00:00.000+00:00", "end": "2026-11-23T03:00:00.000+00:00"}
    names = ("added", "removed", "changed", "clashing", "ineligible")
    data = {name: [shift] if name in effects else [] for name in names}
    assert render(activities_sign_ups.DutyRosterChanged, "zh", **data).startswith(f"{subject}：")


def test_a_duty_message_gives_the_reason_of_a_closure() -> None:
    assert "原因：装修。" in render(activities_sign_ups.DutyRosterChanged, "zh", reason="装修")


def test_what_changed_is_named_and_an_unknown_field_still_shows() -> None:
    assert "地点、场次时间" in render(activities_sign_ups.SignUpRescheduled, "zh")
    assert "location, parking" in render(
        activities_sign_ups.SignUpRescheduled, "en", changes=["address", "parking"]
    )


UNTIL = "2026-11-20T02:30:00.000+00:00"


@pytest.mark.parametrize(
    "contract",
    [
        activities_sign_ups.SignUpAccepted,
        activities_sign_ups.SignUpMovedUp,
        activities_sign_ups.SignUpRescheduled,
    ],
)
def test_accepted_volunteer_is_given_the_cancellation_deadline(contract: type[Contract]) -> None:
    assert "请在2026年11月20日 周五 10:30前取消报名" in render(contract, "zh", withdraw_until=UNTIL)
    assert "by Fri 20 Nov 2026, 10:30." in render(contract, "en", withdraw_until=UNTIL)
    assert "请尽早取消报名" in render(contract, "zh"), "an event of the first release"


def test_volunteer_added_on_site_is_not_asked_to_cancel() -> None:
    begun = {"start": "2026-11-20T01:00:00.000+00:00", "done_by": "organiser"}
    text = render(activities_sign_ups.SignUpAccepted, "en", done_by_name="王芳", **begun)
    assert "The organiser 王芳 signed you up as 陪护" in text
    assert "please cancel" not in text


@pytest.mark.parametrize(
    ("contract", "data", "expected", "unexpected"),
    [
        (activities_sign_ups.SignUpWithdrawn, {}, "Thank you for letting us know", "organiser"),
        (
            activities_sign_ups.SignUpWithdrawn,
            {"done_by": "volunteer"},
            "Thank you for letting us know",
            "at your request",
        ),
        (
            activities_sign_ups.SignUpWithdrawn,
            {"done_by": "suspension"},
            "You are suspended",
            "Thank you",
        ),
        (
            activities_sign_ups.SignUpWithdrawn,
            {"done_by": "leaving"},
            "no longer registered",
            "Thank you",
        ),
        (
            activities_sign_ups.SignUpWithdrawn,
            {"done_by": "organiser"},
            "The organiser cancelled your sign-up",
            "Thank",
        ),
        (activities_sign_ups.SignUpDeclined, {}, "not selected", "removed you"),
        (activities_sign_ups.SignUpDeclined, {"was": "applied"}, "not selected", "removed you"),
        (
            activities_sign_ups.SignUpDeclined,
            {"was": "accepted"},
            "removed you from the roster",
            "not selected",
        ),
        (
            activities_sign_ups.SignUpDeclined,
            {"was": "waitlisted", "reason": NEVER_ACCEPTED},
            "closed before anybody confirmed your arrival",
            "removed you",
        ),
        (
            activities_sign_ups.SignUpDeclined,
            {"was": "waitlisted", "again": True},
            "sign up again",
            "Sorry",
        ),
        (
            activities_sign_ups.SignUpAccepted,
            {"restored": True},
            "restored: Sat 21 Nov",
            "signed you up",
        ),
        (
            activities_sign_ups.SignUpRescheduled,
            {"overlaps": "讲座"},
            "You are still signed up for both",
            "cancelled",
        ),
        (
            activities_sign_ups.SignUpCancelled,
            {"left_at": UNTIL},
            "is recorded until 10:30",
            "check in",
        ),
    ],
)
def test_each_message_says_who_did_what(
    contract: type[Contract], data: dict[str, Any], expected: str, unexpected: str
) -> None:
    text = render(contract, "en", **data)
    assert expected in text
    assert unexpected not in text
    assert "  " not in text + render(contract, "zh", **data)


def test_hours_come_with_their_explanation() -> None:
    assert "2小时5分钟。全程在场。" in render(hours.HoursCredited, "zh")
    assert "with 2 h 5 min for “重阳敬老” (Sat 21 Nov 2026, 08:30–10:35). Present" in render(
        hours.HoursCredited, "en"
    )
    assert "with 1 min for “重阳敬老” (Sat 21 Nov 2026, 08:30–10:35). Present" in render(
        hours.HoursCredited, "en", minutes=1
    )
    assert render(hours.HoursCredited, "zh", minutes=0).startswith("本次服务未计入时长：")
    assert "1小时" in render(hours.HoursCredited, "zh", minutes=60)


def test_a_correction_says_before_after_and_why() -> None:
    assert "由3小时更正为2小时5分钟。原因：签退时间有误。" in render(hours.HoursCorrected, "zh")
    assert "from 3 h to 2 h 5 min. Reason: 签退时间有误." in render(hours.HoursCorrected, "en")


def test_a_credit_gives_its_total_in_one_unit_and_its_reason_once() -> None:
    explanation = {
        "zh": "08:30–10:35 走访，计 125 分钟；更正原因：签退时间有误",
        "en": "Visited 08:30–10:35, 125 minutes credited; corrected: 签退时间有误",
    }
    zh = render(hours.HoursCorrected, "zh", explanation=explanation)
    en = render(hours.HoursCorrected, "en", explanation=explanation)
    assert zh.endswith("更正为2小时5分钟。08:30–10:35 走访；更正原因：签退时间有误。")
    assert en.endswith("to 2 h 5 min. Visited 08:30–10:35; corrected: 签退时间有误.")


def test_a_correction_says_when_the_hours_are_gone_or_unchanged() -> None:
    gone = render(hours.HoursCorrected, "zh", minutes=0, journal_id="t1-001")
    assert gone.startswith("服务时长减少3小时：")
    assert gone.endswith("的3小时服务时长已取消。原因：签退时间有误。")
    assert "服务时长仍为3小时" in render(hours.HoursCorrected, "zh", minutes=180)


@pytest.mark.parametrize(
    ("text", "zh", "en"),
    [
        ("2026-03-08", "2026年3月8日", "8 Mar 2026"),
        ("2019-12", "2019年12月", "Dec 2019"),
        ("2019", "2019", "2019"),
    ],
)
def test_a_date_keeps_its_precision(text: str, zh: str, en: str) -> None:
    assert (format_date(text, "zh"), format_date(text, "en")) == (zh, en)


def test_star_message_gives_the_total_hours() -> None:
    assert render(hours.StarReached, "zh").startswith(
        "恭喜您成为一星级志愿者\n您的服务时长已累计100小时"
    )


def test_braces_and_dollars_in_a_title_are_not_interpreted() -> None:
    text = render(
        activities_sign_ups.SignUpAccepted, "zh", activity_title="{0.__class__}\r\n$gt {role}"
    )
    assert "报名成功：{0.__class__} $gt {role}" in text


def test_the_same_event_gives_the_same_message() -> None:
    accepted = event(activities_sign_ups.SignUpAccepted, at=datetime(2026, 1, 1, tzinfo=UTC))
    assert build_message(accepted, SHANGHAI) == build_message(dict(accepted), SHANGHAI)
