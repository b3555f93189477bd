"""Word the phrases and optional sentences that fill the templates of sign-up notifications.

In event data, ``was`` is the status before a sign-up ended, so its presence means an ending.
``lessons`` and ``dates`` count the affected shifts of a course or series.
"""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.messages.domain.formatting import format_datetime

Data = Mapping[str, Any]
_SIGN_UP_AGAIN = {"zh": "如仍想参加，可以再次报名。", "en": "You can sign up again."}
_UNMET = {
    "qualification_missing": {"zh": "缺少资格「{}」", "en": "you need the qualification “{}”"},
    "too_young": {"zh": "未达到年龄要求", "en": "you are below the minimum age"},
    "age_unknown": {"zh": "出生日期不全", "en": "your full date of birth is needed"},
    "too_old": {"zh": "超过年龄上限", "en": "you are above the maximum age"},
    "not_in_team": {"zh": "不在指定服务队", "en": "you are not in a required team"},
}
_TEAM_DISSOLVED = {"zh": "所在服务队已解散", "en": "your team has been dissolved"}


def sign_up_placeholders(
    data: Data, event_time: datetime, language: str, zone: tzinfo
) -> dict[str, str]:
    """Return the placeholder values for a sign-up notification.

    ``who`` names the organiser and ``unmet`` lists unmet requirements. An offered place also has
    the times ``claim_at`` and ``open_at``. The others are whole sentences, or "" if none applies.
    """
    texts = {
        "unless": _cancellation_sentence(data, event_time, language, zone),
        "unmet": _unmet_requirements(data, language),
        "extent": _extent_sentence(data, language),
        "dates": _dates_sentence(data.get("dates"), language),
        "clash": _overlap_sentence(data.get("overlaps"), language),
        "again": _SIGN_UP_AGAIN[language] if data.get("again") else "",
        "bring": _items_to_bring_sentence(data.get("bring"), language),
        "left": _auto_check_out_sentence(data.get("left_at"), language, zone),
    }
    if language != "zh":
        # English templates leave no space before an optional text, so each brings its own.
        texts = {name: f" {text}" if text else "" for name, text in texts.items()}
    times = {
        name: _format_time(data[name], language, zone)
        for name in data.keys() & {"claim_at", "open_at"}
    }
    return {"who": _organiser_phrase(data, language), **texts, **times}


def _format_time(timestamp: str, language: str, zone: tzinfo) -> str:
    return format_datetime(datetime.fromisoformat(timestamp).astimezone(zone), language)


def _organiser_phrase(data: Data, language: str) -> str:
    name = data.get("done_by_name", "")
    return f"负责人{name}" if language == "zh" else f"The organiser {name}".strip()


def _cancellation_sentence(data: Data, event_time: datetime, language: str, zone: tzinfo) -> str:
    """Return the sentence on how to cancel, or "" once the shift has started."""
    if "start" not in data or datetime.fromisoformat(data["start"]) <= event_time:
        return ""
    if "withdraw_until" not in data:
        if language == "zh":
            return "如不能参加，请尽早取消报名。"
        return "If you cannot attend, please cancel as soon as possible."
    until = _format_time(data["withdraw_until"], language, zone)
    if language == "zh":
        return f"如不能参加，请在{until}前取消报名。"
    return f"If you cannot attend, please cancel by {until}."


def _extent_sentence(data: Data, language: str) -> str:
    """Say how many lessons of a course, or dates of a series, the notification covers."""
    return (
        _partial_course_sentence(data, language)
        or _lessons_sentence(data.get("lessons"), language, ended="was" in data)
        or _dates_sentence(data.get("dates"), language)
    )


def _lessons_sentence(number: int | None, language: str, *, ended: bool) -> str:
    if not number:
        return ""
    if language == "zh":
        return f"以上是第一节课的时间，共{number}节课{'的报名都已结束' if ended else '都已报名'}。"
    all_of_them = "your sign-up has ended for all" if ended else "you are signed up for all"
    return f"This is the first lesson: {all_of_them} {number}."


def _dates_sentence(number: int | None, language: str) -> str:
    if not number:
        return ""
    if language == "zh":
        return f"本通知适用于该系列活动中的{number}天，详见“我的报名”。"
    return f"This covers {number} dates of the series; see My shifts."


def _partial_course_sentence(data: Data, language: str) -> str:
    """Describe a partial sign-up. ``lessons_held`` counts the lessons in which she has a place."""
    if "lessons_held" not in data:
        return ""
    held = data["lessons_held"]
    total = data.get("lessons_total")
    needed = data.get("lessons_needed")
    if language == "zh":
        return f"课程共{total}节，您有其中{held}节的名额；到课{needed}节才能结业。"
    return f"You have a place in {held} of the {total} lessons. You must attend {needed} to pass."


def _unmet_requirements(data: Data, language: str) -> str:
    comma = "，" if language == "zh" else ", "
    missing = comma.join(data.get("missing_qualifications", ()))
    phrases = _UNMET | {"not_in_team": _TEAM_DISSOLVED} if data.get("team_dissolved") else _UNMET
    return comma.join(
        phrases[name][language].format(missing) if name in phrases else name
        for name in data.get("unmet", ())
    )


def _overlap_sentence(title: str | None, language: str) -> str:
    if not title:
        return ""
    if language == "zh":
        return (
            f"新的时间与您报名的「{title}」重叠，两个名额均为您保留，"
            "请在“我的报名”中选择保留哪一个。"
        )
    return (
        f"This now overlaps with your shift in “{title}”. You are still signed up for "
        "both: choose which to keep in “My shifts”."
    )


def _items_to_bring_sentence(items: str | None, language: str) -> str:
    if not items:
        return ""
    text = " ".join(items.split()).rstrip("。.！! ")
    return f"请携带：{text}。" if language == "zh" else f"Please bring: {text}."


def _auto_check_out_sentence(left_at: str | None, language: str, zone: tzinfo) -> str:
    if not left_at:
        return ""
    clock = f"{datetime.fromisoformat(left_at).astimezone(zone):%H:%M}"
    if language == "zh":
        return f"您的服务时间记录至{clock}，无需签退即可离开。"
    return f"Your attendance is recorded until {clock}. You can leave without checking out."
