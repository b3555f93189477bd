"""The view model of a duty's month page: the calendar, and the list of its members."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from services.activities.core.sign_ups.domain.eligibility import AgeUnknown
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.filling import Gap, Obstacle
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import is_series
from services.activities.staffing.duties.operations.choices import CellCandidate
from services.activities.staffing.duties.operations.closures import list_coming_closures
from services.activities.staffing.duties.pages import labels
from shared.pages import t
from shared.pages.words import short_date, weekday_name
from shared.refusal import Refusal
from shared.web.problems import language


class Day(NamedTuple):
    date: date
    cells: list[Cell]
    closed: str  # why there is no shift
    on_leave: list[str]  # names


class Member(NamedTuple):
    volunteer_id: str
    name: str
    notes: list[str]
    shifts: str


class Option(NamedTuple):
    volunteer_id: str
    name: str
    note: str
    is_allowed: bool


@dataclass(frozen=True, slots=True)
class MonthView:
    url: str
    name: str
    previous_url: str
    next_url: str
    subtitle: str
    is_series: bool
    weekdays: dict[int, str]
    weeks: list[list[Day | None]]
    shows_times: bool
    shows_roles: bool
    names: dict[str, str]
    members: list[Member]
    drafted: int  # unconfirmed changes that can be confirmed
    problems: int  # those that cannot
    missing: int  # free places
    can_fill: bool  # whether the duty's people could take any of them
    can_end: bool
    unknown_ages: int
    gaps: list[str]
    usual_address: str
    changes: list[str]
    closures: list[tuple[str, str]]  # the URL that reopens each, and its days and reason


def build_view(month: Month, gaps: list[Gap], today: date) -> MonthView:
    duty_id = month.duty["_id"]
    changes = [seat for _, seat in month.changes()]
    names = labels.distinct_names(month.people.values())
    columns, weeks = _build_weeks(month, names)
    shown_day = today if pattern.month_key(today) == month.key else month.first
    settings = settings_on(month.duty, shown_day)
    usual = [(time["start"], time["end"]) for time in settings.get("times", ())]
    times = {(f"{cell.start:%H:%M}", f"{cell.planned_end:%H:%M}") for cell in month.cells}
    missing = sum(cell.missing for cell in month.cells)
    first_open = next((cell for cell in month.cells if cell.is_open), None)
    unmet = (
        {key: month.find_unmet_requirement(key, first_open) for key in month.members}
        if first_open
        else {}
    )
    return MonthView(
        url=labels.month_url(duty_id, month.first),
        name=labels.month_name(month.first),
        previous_url=labels.month_url(duty_id, pattern.add_months(month.first, -1)),
        next_url=labels.month_url(duty_id, pattern.add_months(month.first, 1)),
        subtitle=" · ".join(filter(None, labels.describe_duty(month.duty, shown_day, today))),
        is_series=is_series(month.duty),
        weekdays={day.weekday(): weekday_name(day) for day in columns},
        weeks=weeks,
        shows_times=len(usual) != 1 or times != {*usual},
        shows_roles=len({cell.role for cell in month.cells}) > 1,
        names=names,
        members=_list_members(month, names, unmet, today),
        drafted=sum(not seat.problem for seat in changes),
        problems=sum(bool(seat.problem) for seat in changes),
        missing=missing,
        can_fill=bool(month.members) and missing > sum(gap.missing for gap in gaps),
        # A weekly series has no usual times. "9" sorts after any ISO date, and stands for no end.
        can_end=month.can_edit and bool(usual) and (month.duty["ends_on"] or "9") > str(today),
        unknown_ages=sum(isinstance(refusal, AgeUnknown) for refusal in unmet.values()),
        gaps=_describe_gaps(month, gaps),
        usual_address=settings["address"],
        changes=labels.describe_changes(month.duty, shown_day, today),
        closures=_describe_closures(month, today),
    )


def _describe_closures(month: Month, today: date) -> list[tuple[str, str]]:
    closures = []
    for closure in list_coming_closures(month.duty, max(today, month.first)):
        days = labels.describe_days(closure, today)
        text = " · ".join(filter(None, (t(f"{days}暂停值班", f"Closed {days}"), closure["reason"])))
        path = f"{labels.PREFIX}/{month.duty['_id']}/closures/{closure['closure_id']}"
        closures.append((f"{path}/reopen?month={month.key}", text))
    return closures


def _build_weeks(month: Month, names: dict[str, str]) -> tuple[list[date], list[list[Day | None]]]:
    """Return a date for each weekday in use, and the weeks that have any day."""
    cells: dict[date, list[Cell]] = defaultdict(list)
    for cell in month.cells:
        cells[cell.day].append(cell)
    away = [key for key in month.members if month.entries_of("leave", key)]
    days = {
        day: Day(
            day,
            cells.get(day, []),
            labels.local_text(month.closed_days.get(day, "")),
            [
                names[key]
                for key in away
                if any(month.find_leave(key, cell) for cell in cells.get(day, ()))
            ],
        )
        for day in {*cells, *month.closed_days}
    }
    columns = sorted({day.weekday(): day for day in days}.items())
    mondays = sorted({day - timedelta(days=day.weekday()) for day in days})
    weeks = [[days.get(first + timedelta(days=n)) for n, _ in columns] for first in mondays]
    return [day for _, day in columns], weeks


def _list_members(
    month: Month, names: dict[str, str], unmet: dict[str, Refusal | None], today: date
) -> list[Member]:
    keys = sorted(month.members, key=lambda key: (-month.count(key), month.people[key]["pinyin"]))
    members = []
    for key in keys:
        limit = month.limit(key)
        count = month.count(key)
        shifts = str(count) if limit is None else f"{count}/{limit}"
        notes = _describe_member(month, key, today)
        if refusal := unmet.get(key):
            notes.append(_describe_unmet(refusal))
        elif month.cells and month.may_be_minor(key, month.cells[0]):
            notes.append(t("未成年，不自动排班", "Under 18: placed only by hand"))
        members.append(Member(key, names[key], notes, shifts))
    return members


def _describe_member(month: Month, key: str, today: date) -> list[str]:
    notes: list[str] = []
    if month.entries_of("standing", key):
        for cell in month.cells:
            if standing := month.find_standing(key, cell):
                day = weekday_name(cell.day)
                if standing["weeks"] == 1:
                    notes.append(t(f"每{day}", f"Every {day}"))
                else:
                    notes.append(t(f"隔{day}", f"Every other {day}"))
    if weekdays := month.members[key]["weekdays"]:
        listed = labels.list_weekdays(weekdays)
        notes.append(t(f"{listed}有空", f"Free {listed}"))
    for leave in month.entries_of("leave", key):
        if leave["first_day"] < pattern.add_months(month.first, 1).isoformat():
            period = labels.describe_days(leave, today)
            notes.append(t(f"{period}请假", f"Leave {period}"))
    return list(dict.fromkeys(notes))


def _describe_unmet(refusal: Refusal) -> str:
    """Return the text that says why a volunteer is barred.

    An unknown age is only named, as the page explains it once for everybody.
    """
    is_explained = isinstance(refusal, AgeUnknown)
    return t("年龄不明", "Age unknown") if is_explained else refusal.text(language())


def _describe_gaps(month: Month, gaps: list[Gap]) -> list[str]:
    """Return one sentence per reason, with its days."""
    days_by_reason: dict[str, dict[str, None]] = defaultdict(dict)
    for gap in gaps:
        day = month.cells_by_id[gap.shift_id].day  # a gap's ``shift_id`` holds its cell's id
        days_by_reason[labels.describe_gap(gap)][t(f"{day.day}日", short_date(day, day))] = None
    return [
        t("{}无法补齐：{}", "{} cannot be filled. {}").format(t("、", ", ").join(days), reason)
        for reason, days in days_by_reason.items()
    ]


def build_options(month: Month, choices: list[CellCandidate]) -> list[Option]:
    names = labels.distinct_names([*month.people.values(), *(row.person for row in choices)])
    return [
        Option(row.person["_id"], names[row.person["_id"]], _note(month, row), not row.refusal)
        for row in choices
    ]


def _note(month: Month, choice: CellCandidate) -> str:
    key = choice.person["_id"]
    if choice.refusal:
        return choice.refusal.text(language())
    if key not in month.members:
        return t("将加入值班人员", "Will be added to this duty")
    warnings = {
        Obstacle.UNQUALIFIED: t("未成年 · ", "Under 18 · "),  # other reasons come with a refusal
        Obstacle.UNAVAILABLE: t("该时段可能无空闲 · ", "May not be available · "),
        Obstacle.AT_LIMIT: t("已达上限 · ", "At her limit · "),
    }
    warning = warnings.get(choice.obstacle, "") if choice.obstacle else ""
    return warning + t("本月{}次", "{} this month").format(month.count(key))
