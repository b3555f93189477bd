"""Inline Chinese and English translations, and formatting of dates, times and durations."""

import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import cast
from zoneinfo import ZoneInfo

from flask import current_app, g
from markupsafe import Markup, escape

from shared.language.numerals import star_name
from shared.refusal import write_amount
from shared.time.periods import first_day, is_day
from shared.web.problems import language

_WEEKDAYS = (
    ("周一", "Mon"),
    ("周二", "Tue"),
    ("周三", "Wed"),
    ("周四", "Thu"),
    ("周五", "Fri"),
    ("周六", "Sat"),
    ("周日", "Sun"),
)


@dataclass(frozen=True, slots=True)
class Bilingual:
    """A bilingual text constant that renders in the user's language."""

    zh: str
    en: str

    def __str__(self) -> str:
        return t(self.zh, self.en)


def t(zh: str, en: str) -> str:
    """Return the text in the user's language."""
    return zh if language() == "zh" else en


def translator_for(lang: str) -> Callable[[str, str], str]:
    """Return a version of ``t`` bound to one language."""
    return (lambda zh, _: zh) if lang == "zh" else (lambda _, en: en)


def zone() -> ZoneInfo:
    """Return the time zone in which dates and times are displayed."""
    return ZoneInfo(current_app.extensions["kindhours"].settings.timezone)


def now() -> datetime:
    """Return the application's current time, fixed for the whole request."""
    if "now" not in g:
        g.now = current_app.extensions["kindhours"].clock()
    return cast(datetime, g.now)


def day(at: datetime) -> str:
    """Format the local date as 11月22日 周日 or Sun 22 Nov, with the year if it differs."""
    return on_day(at.astimezone(zone()).date())


def on_day(local: date | str) -> str:
    """Format a date or its ISO text as ``day`` does. "2019-03" and "2019" keep their precision."""
    value = first_day(local) if isinstance(local, str) else local
    if isinstance(local, str) and not is_day(local):
        month = t(f"{value.year}年{value.month}月", f"{value:%b} {value.year}")
        return month if "-" in local else t(f"{local}年", local)
    weekday = weekday_name(value)
    is_other_year = value.year != now().astimezone(zone()).year
    year = t(f"{value.year}年", f" {value.year}") if is_other_year else ""
    return t(
        f"{year}{value.month}月{value.day}日 {weekday}", f"{weekday} {value.day} {value:%b}{year}"
    )


def full_date(value: date | str) -> str:
    """Format a date or its ISO text with its year and no weekday: 1981年3月13日 or 13 Mar 1981."""
    if isinstance(value, str):
        return full_date(first_day(value)) if is_day(value) else on_day(value)
    return t(f"{value.year}年{value.month}月{value.day}日", f"{value.day} {value:%b} {value.year}")


def short_date(value: date, today: date) -> str:
    """Format a date as 3月13日 or 13 Mar, with the year unless it is today's."""
    if value.year != today.year:
        return full_date(value)
    return t(f"{value.month}月{value.day}日", f"{value.day} {value:%b}")


def weekday_name(value: date) -> str:
    """Return 周日 or Sun."""
    return t(*_WEEKDAYS[value.weekday()])


def clock(at: datetime) -> str:
    """Format the local time as 09:02."""
    return f"{at.astimezone(zone()):%H:%M}"


def when(at: datetime) -> str:
    """Format the local date and time."""
    return f"{day(at)} {clock(at)}"


def end_time(start: datetime, end: datetime) -> str:
    """Format the end of a shift or attendance: 11:00, 次日06:00, or with its day after 24 hours."""
    if end - start > timedelta(days=1):
        return when(end)
    # Without the microsecond, a shift that ends at midnight would count as ending the next day.
    last_day = (end - timedelta(microseconds=1)).astimezone(zone()).date()
    return next_day(clock(end)) if last_day > start.astimezone(zone()).date() else clock(end)


def next_day(time_of_day: str) -> str:
    """Return 次日06:00 or 06:00 next day."""
    return t(f"次日{time_of_day}", f"{time_of_day} next day")


def period_end(at: datetime) -> str:
    """Format the end of a period as ``when`` does, or as its last day if it ends at midnight."""
    local = at.astimezone(zone())
    if local.time() != time.min:
        return when(at)
    return short_date(local.date() - timedelta(days=1), now().astimezone(zone()).date())


def stars(star: int) -> str:
    """Name a star rating in the user's language."""
    return star_name(star, language())


def dial(phone: str) -> str:
    """Return the text's first phone number as digits and +, or "" if it has none.

    Extensions, names and control codes are left out.
    """
    text = unicodedata.normalize("NFKC", phone).strip()
    if re.fullmatch(r"1[0-9]{2}", text):  # an emergency or service number
        return text
    for written in re.findall(r"\+?[0-9][0-9\s().·\u2010-\u2015\u2212-]*", text):
        for candidate in (written, written.split()[0]):  # a space may separate two numbers
            number = re.sub(r"[^+0-9]", "", candidate)
            if re.fullmatch(r"\+?[0-9]{5,15}", number):
                return number
    return ""


def phone_link(phone: str, css_class: str, text: str = "") -> Markup:
    """Return a tel: link, or only the text if it holds nothing to dial."""
    if number := dial(phone):
        return Markup('<a class="{}" href="tel:{}">{}</a>').format(css_class, number, text or phone)
    return escape(text or phone)


def amount(value: float) -> str:
    """Format money or a count: 20,000 or 1,200.50."""
    return write_amount(value)


def minutes(count: int) -> str:
    """Format a duration: 148 becomes 2小时28分 or 2 h 28 min."""
    hours, rest = divmod(abs(count), 60)
    sign = "-" if count < 0 else ""
    parts = [t(f"{hours:,}小时", f"{hours:,} h")] if hours else []
    if rest or not hours:
        parts.append(t(f"{rest}分钟" if not hours else f"{rest}分", f"{rest} min"))
    return sign + t("", " ").join(parts)
