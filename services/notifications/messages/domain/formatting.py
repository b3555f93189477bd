"""The type of a message template, and the wording of its times, durations, fields and verdicts."""

import re
from dataclasses import dataclass
from datetime import datetime, tzinfo

from shared.contracts.activity_fields import FIELD_LABELS

LANGUAGES = ("zh", "en")
CREDENTIAL_LABELS = {
    "zh": {"phone": "手机号", "email": "邮箱", "password": "密码", "second_factor": "两步验证"},
    "en": {
        "phone": "phone number",
        "email": "email address",
        "password": "password",
        "second_factor": "two-step verification",
    },
}
STAFF_ROLE_LABELS = {
    "zh": {"organiser": "活动负责人", "coordinator": "妇联干部", "administrator": "系统管理员"},
    "en": {
        "organiser": "organiser",
        "coordinator": "coordinator",
        "administrator": "administrator",
    },
}
_WEEKDAYS = {
    "zh": ("周一", "周二", "周三", "周四", "周五", "周六", "周日"),
    "en": ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"),
}
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_ISO_DATE = re.compile(r"(\d{4})-(0[1-9]|1[0-2])(?:-(\d\d))?")


@dataclass(frozen=True)
class MessageTemplate:
    """Title and body in one language: ``str.format`` templates."""

    title: str
    body: str


def format_time_range(start: datetime, end: datetime, language: str, zone: tzinfo) -> str:
    """Format a time range in ``zone``, repeating the date only if it ends on another day."""
    local_start = start.astimezone(zone)
    local_end = end.astimezone(zone)
    until = f"{local_end:%H:%M}"
    if local_end.date() != local_start.date():
        until = format_datetime(local_end, language)
    return f"{format_datetime(local_start, language)}–{until}"


def format_datetime(at: datetime, language: str) -> str:
    """Format a local time with its date and weekday."""
    weekday = _WEEKDAYS[language][at.weekday()]
    if language == "zh":
        return f"{at.year}年{at.month}月{at.day}日 {weekday} {at:%H:%M}"
    return f"{weekday} {at.day} {_MONTHS[at.month - 1]} {at.year}, {at:%H:%M}"


def format_date(text: str, language: str) -> str:
    """Write an ISO date in words: 2026-11-21 is 2026年11月21日, and 2026-11 is 2026年11月.

    Any other text, such as the year alone of an old honour, is returned as it is.
    """
    if not (match := _ISO_DATE.fullmatch(text)):
        return text
    year, month, day = (int(part or 0) for part in match.groups())
    if language == "zh":
        return f"{year}年{month}月{day}日" if day else f"{year}年{month}月"
    month_and_year = f"{_MONTHS[month - 1]} {year}"
    return f"{day} {month_and_year}" if day else month_and_year


def format_date_range(first: str, last: str, language: str) -> str:
    """Format a range of ISO dates."""
    between = "至" if language == "zh" else " to "
    return format_date(first, language) + between + format_date(last, language)


def format_duration(minutes: int, language: str) -> str:
    """Format a duration as hours and minutes, omitting a part that is zero."""
    hours, rest = divmod(minutes, 60)
    units = ("小时", "分钟") if language == "zh" else (" h", " min")
    parts = [f"{n}{unit}" for n, unit in zip((hours, rest), units, strict=True) if n]
    return ("" if language == "zh" else " ").join(parts) or f"0{units[1]}"


def field_names(fields: list[str], language: str) -> str:
    """Join the fields' labels, using the field name where there is no label."""
    labels = (FIELD_LABELS.get(name, (name, name))[LANGUAGES.index(language)] for name in fields)
    return ("、" if language == "zh" else ", ").join(dict.fromkeys(labels))


_VERDICTS = {
    "upheld": ("异议成立，时长已更正", "upheld: the hours were corrected"),
    "dismissed": ("异议不成立，时长不变", "dismissed: the hours are unchanged"),
    "accepted": ("已通过", "approved"),
    "declined": ("已驳回", "rejected"),
}


def verdict_label(value: str, language: str) -> str:
    """Translate a verdict."""
    return _VERDICTS[value][LANGUAGES.index(language)]


def overdue_clause(late: bool, language: str) -> str:
    """Return the clause saying that a deadline has passed, or ""."""
    if not late:
        return ""
    return "，现已逾期" if language == "zh" else ", which has passed"
