"""Decide whether a duty is held on a day, and why not."""

from datetime import date
from typing import NamedTuple

from services.activities.core.programme.domain.records import DropCause
from services.activities.staffing.duties.domain.pattern import is_in_period, weekday_key
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Closure, Duty
from shared.language.stored_texts import DUTY_CHANGED, DUTY_CLOSED, DUTY_HOLIDAY
from shared.refusal import Conflict, Invalid, NotFound
from shared.time.public_holidays import holiday_on
from shared.time.working_days import WorkingDays

MAX_CLOSURE_DAYS = 366
MAX_CLOSURES = 200


class ClosurePeriodInvalid(Invalid):
    zh = "暂停的第一天须是今天或以后，最后一天不能早于第一天，一次最长暂停{days}天。"
    en = (
        "A closure must start today or later, cannot end before it starts, "
        "and lasts at most {days} days."
    )


class AlreadyClosedThen(Conflict):
    zh = "这段时间已经暂停值班。"
    en = "The duty is already closed on those days."


class TooManyClosures(Conflict):
    zh = "一项值班最多登记{limit}次尚未结束的暂停。"
    en = "A duty can have at most {limit} closures that are not over."


class NoSuchClosure(NotFound):
    zh = "未找到这次暂停，或它已经结束。"
    en = "That closure was not found, or is over."


class DayOff(NamedTuple):
    """The cause of a day without duty, and the reason that its people are given."""

    cause: DropCause
    reason: str


def find_closure(duty: Duty, day: date) -> Closure | None:
    closures = duty.get("closures", ())
    text = day.isoformat()
    return next((row for row in closures if row["first_day"] <= text <= row["last_day"]), None)


def find_day_off(
    duty: Duty, day: date, calendar: WorkingDays, *, is_moved: bool = False
) -> DayOff | None:
    """Return why the duty is not held on this day, or None if it is.

    A day that staff moved to this date is held on any weekday or holiday, because they chose it.
    """
    settings = settings_on(duty, day)
    is_usual_weekday = weekday_key(day) in settings["weekdays"]
    if not is_in_period(duty, day) or not (is_usual_weekday or is_moved):
        return DayOff("settings", DUTY_CHANGED)
    if closure := find_closure(duty, day):
        return DayOff("closure", closure["reason"] or DUTY_CLOSED)
    if not (settings["on_holidays"] or is_moved) and holiday_on(day, calendar):
        return DayOff("holiday", DUTY_HOLIDAY)
    return None


def check_closure(duty: Duty, first_day: date, last_day: date, today: date) -> None:
    """Check that the duty can be closed from ``first_day`` to ``last_day``.

    Raises ClosurePeriodInvalid, AlreadyClosedThen, TooManyClosures.
    """
    if first_day < today:
        raise ClosurePeriodInvalid(field="first_day", days=MAX_CLOSURE_DAYS)
    if not 0 <= (last_day - first_day).days < MAX_CLOSURE_DAYS:
        raise ClosurePeriodInvalid(field="last_day", days=MAX_CLOSURE_DAYS)
    closure = find_closure(duty, first_day)
    if closure and last_day.isoformat() <= closure["last_day"]:
        raise AlreadyClosedThen(field="first_day")
    # A closure that is over cannot be removed, so it does not count.
    coming = [row for row in duty.get("closures", ()) if row["last_day"] >= today.isoformat()]
    if len(coming) >= MAX_CLOSURES:
        raise TooManyClosures(limit=MAX_CLOSURES)
