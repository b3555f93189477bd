"""The addresses and wording that the duty pages share."""

from collections.abc import Iterable
from datetime import date

from flask import request

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain.filling import Gap, Obstacle
from services.activities.staffing.duties.domain.pattern import month_key, parse_month
from services.activities.staffing.duties.domain.periods import list_changes_after, settings_on
from services.activities.staffing.duties.domain.records import Closure, Duty, Entry, is_series
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.pages import t
from shared.pages.words import next_day, short_date
from shared.people.namesakes import Namesakes

PREFIX = "/office/schedule/duties"
_GAP_REASONS = {
    Obstacle.AT_LIMIT: (
        "有空的{}人本月都已排满，达到每月次数上限。",
        "Everyone free is at the monthly limit ({}).",
    ),
    Obstacle.BUSY: (
        "能来的{}人这个时间已有安排。",
        "Everyone who could come has another shift ({}).",
    ),
    Obstacle.ON_LEAVE: ("能来的{}人已请假。", "Everyone who could come is on leave ({})."),
    Obstacle.UNAVAILABLE: (
        "符合条件的{}人该时段均无空闲。",
        "Nobody eligible is available then ({}).",
    ),
    Obstacle.UNQUALIFIED: (
        "其余{}人都不符合条件或未成年。",
        "None of the others is an eligible adult ({}).",
    ),
}


def chosen_month(context: Context) -> date:
    """Return the first day of ``?month=``, or of this month. Raises NoSuchMonth."""
    return parse_month(request.args.get("month") or month_key(context.today))


def month_url(duty_id: str, first: date) -> str:
    return f"{PREFIX}/{duty_id}?month={month_key(first)}"


def attendance_url(duty_id: str, day: date) -> str:
    return f"{PREFIX}/{duty_id}/attendance?month={month_key(day)}"


def sheet_url(duty_id: str, day: date) -> str:
    return f"{PREFIX}/{duty_id}/sheet?month={month_key(day)}"


def sign_in_sheet_url(duty_id: str, day: date) -> str:
    return f"{PREFIX}/{duty_id}/sign-in-sheet?month={month_key(day)}"


def month_name(first: date) -> str:
    return t(f"{first.year}年{first.month}月", f"{first:%B %Y}")


def weekday_options() -> list[tuple[str, str]]:
    return [(key, t(*names)) for key, names in WEEKDAYS.items()]


def list_weekdays(keys: Iterable[str]) -> str:
    """Return 周一、三、五 or Mon, Wed, Fri."""
    names = [names for key, names in WEEKDAYS.items() if key in keys]
    return t("周" + "、".join(zh[1:] for zh, _ in names), ", ".join(en[:3] for _, en in names))


def local_text(text: str) -> str:
    """Return the user's half of a stored "中文 · English" text, such as a holiday's name."""
    zh, _, en = text.partition(" · ")
    return t(zh, en) if en and en.isascii() else text


def describe_duty(duty: Duty, day: date, today: date) -> list[str]:
    """Return the parts of the line under a duty's title, with the settings of this day."""
    if is_series(duty):
        return [duty["address"], t("每周重复的活动", "Weekly series")]
    settings = _describe_settings(settings_on(duty, day))
    first = date.fromisoformat(duty["starts_on"])
    period = t("长期", "No end date")
    if duty["ends_on"]:
        last = short_date(date.fromisoformat(duty["ends_on"]), today)
        period = t(f"至{last}", f"Until {last}")
    start = short_date(first, today)
    return [
        settings["address"],
        settings["times"],
        settings["places"],
        *([t(f"{start}起", f"From {start}")] if first > today else []),
        period,
        settings["holidays"],
    ]


def describe_changes(duty: Duty, day: date, today: date) -> list[str]:
    """Return a sentence for each later day on which the duty's settings change."""
    sentences = []
    for first, before, after in list_changes_after(duty, day):
        old = _describe_settings(before)
        parts = [text for name, text in _describe_settings(after).items() if text != old[name]]
        text = " · ".join(parts) or t("说明或要求有变", "other details")
        start = short_date(first, today)
        sentences.append(t(f"{start}起：{text}", f"From {start}: {text}"))
    return sentences


def _describe_times(start: str, end: str) -> str:
    is_overnight = "00:00" < end <= start
    return f"{start}–{next_day(end) if is_overnight else end}"


def _describe_settings(duty: Duty) -> dict[str, str]:
    times = t("、", ", ").join(_describe_times(row["start"], row["end"]) for row in duty["times"])
    holidays = t("节假日不值班", "Not on holidays")
    if duty["on_holidays"]:
        holidays = t("节假日照常", "Also on holidays")
    limit = t("每月次数不限", "No monthly limit")
    if count := duty["monthly_limit"]:
        limit = t(f"每人每月最多{count}次", f"At most {count} a month each")
    days = t("每", "") + list_weekdays(duty["weekdays"])
    if set(WEEKDAYS) <= set(duty["weekdays"]):
        days = t("每天", "Every day")
    return {
        "title": duty["title"],
        "address": duty["address"],
        "times": f"{days} {times}",
        "places": t(f"每班{duty['places']}人", f"{duty['places']} per shift"),
        "holidays": holidays,
        "limit": limit,
    }


def describe_days(period: Entry | Closure, today: date) -> str:
    """Return the days of leave or of a closure."""
    days = dict.fromkeys((period["first_day"], period["last_day"] or period["first_day"]))
    return "–".join(short_date(date.fromisoformat(day), today) for day in days)


def describe_gap(gap: Gap) -> str:
    if gap.reason is None:
        return t("值班人员不够，请添加人员。", "The duty has nobody else. Add more people.")
    return t(*_GAP_REASONS[gap.reason]).format(len(gap.obstacles[gap.reason]))


def distinct_names(people: Iterable[VolunteerReplica]) -> dict[str, str]:
    """Return names by id. Namesakes have their numbers."""
    by_id = {person["_id"]: person for person in people}
    namesakes = Namesakes(by_id.values())
    return {key: namesakes.label(person) for key, person in by_id.items()}
