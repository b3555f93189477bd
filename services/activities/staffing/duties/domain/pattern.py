"""The days and shifts that a duty's weekdays and times describe.

A shift whose end is not after its start, such as 22:00 to 06:00, ends on the next day.
"""

import re
from collections.abc import Mapping
from datetime import date, datetime, time, timedelta, tzinfo
from itertools import pairwise

from services.activities.staffing.duties.domain.records import Duty
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.refusal import Invalid, NotFound

MAX_TIMES = 4
MAX_PLACES = 20
MONTHS_AHEAD = 12
_MAX_DAYS_BACK = 366
_DAY = timedelta(days=1)
_WEEKDAY_KEYS = tuple(WEEKDAYS)


class NoSuchMonth(NotFound):
    zh = "没有这个月份。月份的写法如 2027-04。"
    en = "No such month. A month is written like 2027-04."


class DutyTimesOverlap(Invalid):
    zh = "各班的时间不能重叠。"
    en = "The shifts of a day must not overlap."


class DutyTimeUnlikely(Invalid):
    zh = (
        "{start}至{end}不能作为一个班次：结束时间须晚于开始时间，每班最长{hours}小时；"
        "跨夜的班须在中午以后开始。"
    )
    en = (
        "{start} to {end} is not a valid shift. It must end after it starts, unless it starts "
        "after noon and runs overnight, and last at most {hours} hours."
    )


class DutyEndsEarly(Invalid):
    zh = "结束日期不能早于开始日期或今天。"
    en = "The last day cannot be before the first day or before today."


class DutyStartsLate(Invalid):
    zh = "开始日期须在{months}个月以内。"
    en = "The first day must be within {months} months."


class DutyStartsEarly(Invalid):
    zh = "开始日期最早可填{earliest:date}。更早的服务时长，请用“导入”迁入。"
    en = "The first day can be {earliest:date} at the earliest. Import any earlier hours."


class ChangeDayInvalid(Invalid):
    zh = "生效日期须是今天或以后，且在{months}个月以内。"
    en = "A change must take effect today or later, and within {months} months."


class ChangeAfterEnd(Invalid):
    zh = "这项值班到{last:date}结束，生效日期不能晚于这一天。"
    en = "The duty ends on {last:date}, so the change cannot take effect later than that."


def add_months(first: date, months: int) -> date:
    """Return the first day of the month that lies ``months`` after this date's."""
    year, month = divmod(first.year * 12 + first.month - 1 + months, 12)
    return date(year, month + 1, 1)


def month_key(day: date) -> str:
    return day.isoformat()[:7]


def parse_month(text: str) -> date:
    """Return the first day of a month written as 2027-04. Raises NoSuchMonth."""
    if not re.fullmatch(r"2[01][0-9]{2}-(0[1-9]|1[0-2])", text):
        raise NoSuchMonth()
    return date.fromisoformat(f"{text}-01")


def days_of_month(first: date) -> list[date]:
    return [first + _DAY * number for number in range((add_months(first, 1) - first).days)]


def weekday_key(day: date) -> str:
    return _WEEKDAY_KEYS[day.weekday()]


def is_in_period(duty: Duty, day: date) -> bool:
    # Days are ISO texts, so "9999" sorts after every one and stands for no end.
    return duty["starts_on"] <= day.isoformat() <= (duty["ends_on"] or "9999")


def period_on(day: date, shift: Mapping[str, object], zone: tzinfo) -> tuple[datetime, datetime]:
    """Return the start and end of a shift that begins on this day."""
    start, end = (
        datetime.combine(day, time.fromisoformat(str(shift[name])), zone)
        for name in ("start", "end")
    )
    return start, end if end > start else end + _DAY


def check_pattern(duty: Duty, today: date, longest_hours: int, zone: tzinfo) -> None:
    """Check that the duty's times are plausible and do not overlap, and that it starts in time.

    Raises DutyTimeUnlikely, DutyTimesOverlap, DutyStartsLate.
    """
    periods = sorted(period_on(today, shift, zone) for shift in duty["times"])
    for start, end in periods:
        # 22:00-06:00 is a night shift, but 11:00-09:00 and 17:00-14:00 are taken as mistakes.
        is_reversed = end.date() > start.date() and (start.hour < 12 or end.hour >= 12)
        if is_reversed or end - start > timedelta(hours=longest_hours):
            raise DutyTimeUnlikely(
                field="times", start=f"{start:%H:%M}", end=f"{end:%H:%M}", hours=longest_hours
            )
    # Each period is (start, end). Tomorrow's first shift is added, as a night shift may run into
    # it.
    next_morning = (periods[0][0] + _DAY, periods[0][1] + _DAY)
    if any(later[0] < earlier[1] for earlier, later in pairwise([*periods, next_morning])):
        raise DutyTimesOverlap(field="times")
    if duty["starts_on"] >= add_months(today, MONTHS_AHEAD + 1).isoformat():
        raise DutyStartsLate(field="starts_on", months=MONTHS_AHEAD)


def check_change_day(duty: Duty, day: date, today: date) -> None:
    """Check that a change to the duty can take effect on ``day``.

    Raises ChangeDayInvalid, ChangeAfterEnd.
    """
    if not today <= day < add_months(today, MONTHS_AHEAD + 1):
        raise ChangeDayInvalid(field="from_day", months=MONTHS_AHEAD)
    # A change from today is allowed even if the duty has already ended.
    if day > today and day.isoformat() > (duty["ends_on"] or "9999"):
        raise ChangeAfterEnd(field="from_day", last=duty["ends_on"])


def earliest_first_day(today: date) -> date:
    return today - timedelta(days=_MAX_DAYS_BACK)


def check_first_day(duty: Duty, today: date) -> None:
    """Raise DutyStartsEarly if the duty would get more than a year of past days."""
    earliest = earliest_first_day(today)
    if duty["starts_on"] < earliest.isoformat():
        raise DutyStartsEarly(field="starts_on", earliest=earliest)


def check_last_day(duty: Duty, today: date) -> None:
    """Raise DutyEndsEarly if the duty ends before its first day or before today."""
    if duty["ends_on"] and duty["ends_on"] < max(duty["starts_on"], today.isoformat()):
        raise DutyEndsEarly(field="ends_on")
