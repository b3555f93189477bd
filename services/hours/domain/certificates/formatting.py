"""Format durations, dates and times in a certificate's language."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, tzinfo

from services.hours.domain.times import to_epoch_minute, to_local_time

LANGUAGES = ("zh", "en")
_MONTHS = (
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
)
_SEXES = {"female": {"zh": "女", "en": "female"}, "male": {"zh": "男", "en": "male"}}


def format_duration(minutes: int, language: str) -> str:
    """Format minutes without rounding: 2 小时 28 分钟, 2 h 28 min."""
    hours, rest = divmod(minutes, 60)
    units = (" 小时", " 分钟") if language == "zh" else (" h", " min")
    parts = [f"{n}{unit}" for n, unit in zip((hours, rest), units, strict=True) if n]
    return " ".join(parts) or f"0{units[1]}"


def format_date(iso: str, language: str) -> str:
    """Format "2026-05-03" as 2026年5月3日 or 3 May 2026."""
    parsed = date.fromisoformat(iso)
    if language == "zh":
        return f"{parsed.year}年{parsed.month}月{parsed.day}日"
    return f"{parsed.day} {_MONTHS[parsed.month - 1]} {parsed.year}"


def format_spans(spans: Iterable[Sequence[datetime]], zone: tzinfo, language: str) -> list[str]:
    """Format each interval as 09:02–11:30, marking an end on the next day."""
    return [_format_span(start, end, zone, language) for start, end in spans]


def format_gender(value: str | None, language: str) -> str | None:
    """Return the gender label, or None if it is unknown or hidden."""
    return _SEXES[value][language] if value in _SEXES else None


def _format_span(start: datetime, end: datetime, zone: tzinfo, language: str) -> str:
    first, start_time = to_local_time(to_epoch_minute(start), zone)
    last, end_time = to_local_time(to_epoch_minute(end), zone)
    if last == first:
        return f"{start_time}–{end_time}"
    return (
        f"{start_time}–次日{end_time}"
        if language == "zh"
        else f"{start_time}–{end_time} (next day)"
    )
