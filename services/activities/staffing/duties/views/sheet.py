"""Collect what a month's duty sheet (值班表) shows, in the request's language.

The sheet leaves the office and may be forwarded. So it holds days, times and confirmed names, but
no address, phone, leave, absence, draft or link. Anybody who may be a minor, or whose name is to be
left off, appears as "A volunteer" (see ``may_be_named``).
"""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date, timedelta

from services.activities.context import Context
from services.activities.core.shared_texts.store.filters import MentionedPeople
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.month import Month
from shared.pages.words import next_day, t, weekday_name
from shared.people.shared_names import may_be_named
from shared.people.shared_text import Censor
from shared.replicas.branches import branch_id_of
from shared.replicas.site import load_site
from shared.time.public_holidays import holiday_on

_DEFAULT_ROLE = "志愿者"


@dataclass(frozen=True, slots=True)
class SheetLine:
    label: str  # the time and the role, as far as they differ between lines
    names: tuple[str, ...]
    note: str


@dataclass(frozen=True, slots=True)
class SheetDay:
    date: str
    weekday: str
    lines: tuple[SheetLine, ...]
    starts_week: bool


@dataclass(frozen=True, slots=True)
class Sheet:
    """Everything that is drawn or printed. Equal sheets share one cached picture."""

    title: str
    subtitle: str
    host: str
    days: tuple[SheetDay, ...]
    footer: str
    colour: str


def build_sheet(month: Month, context: Context) -> Sheet:
    times = {_format_times(cell) for cell in month.cells}
    has_roles = len({cell.role for cell in month.cells}) > 1
    shown = _list_names(month, context)
    censor = _build_censor(month, context)
    anonymous = t("志愿者", "A volunteer")
    lines: dict[date, list[SheetLine]] = defaultdict(list)
    for cell in month.cells:
        role = t(_DEFAULT_ROLE, "Volunteer") if cell.role == _DEFAULT_ROLE else cell.role
        label = f"{_format_times(cell) if len(times) > 1 else ''} {role if has_roles else ''}"
        names = tuple(
            shown[row.volunteer_id] for row in cell.confirmed if row.volunteer_id in shown
        )
        names += (anonymous,) * (len(cell.confirmed) - len(names))  # last, as the order is by name
        lines[cell.day].append(
            SheetLine(censor.clean(label.strip()), names, _describe_vacancies(cell))
        )
    # Only a holiday is named. A cancellation's reason was written for those signed up alone.
    for day in month.closed_days:
        lines[day].append(SheetLine("", (), _describe_closure(day, context)))
    days = sorted(lines)
    first = month.first
    today = context.today
    heading = t(f"{first.year}年{first.month}月值班表", f"Duty sheet, {first:%B} {first.year}")
    host = context.store.replicas.final_successor(month.duty["organisation_id"])
    branch_id = branch_id_of(host["path"]) if host else ""
    return Sheet(
        title=censor.clean(month.title),
        subtitle=" · ".join([heading, *times]) if len(times) == 1 else heading,
        host=host["name"] if host else "",
        days=tuple(
            SheetDay(
                t(f"{day.day}日", f"{day.day} {day:%b}"),
                weekday_name(day),
                tuple(lines[day]),
                starts_week=day.isocalendar().week != before.isocalendar().week,
            )
            for before, day in zip([*days[:1], *days], days, strict=False)
        ),
        footer=t(
            f"{today.month}月{today.day}日制表 · 仅供值班人员查看，请勿转发",
            f"As of {today.day} {today:%b} · For the people on duty. Please do not forward it.",
        ),
        colour=load_site(context.store.database, branch_id).colour,
    )


def _build_censor(month: Month, context: Context) -> Censor:
    """Return the filter for the title and the roles, which an organiser typed."""
    path = month.duty["organisation_path"]
    people = MentionedPeople(
        (), path, month.people, database=context.store.database, today=context.today
    )
    return people.build_censor([month.title, *{cell.role for cell in month.cells}])


def _list_names(month: Month, context: Context) -> dict[str, str]:
    """Return the names that may be shown, by id. Namesakes have the end of their numbers."""
    left_off_ids = context.store.left_off_names.ids()
    names = {
        seat.volunteer_id: seat.name
        for cell in month.cells
        for seat in cell.confirmed
        if may_be_named(month.people.get(seat.volunteer_id), left_off_ids, context.today)
    }
    counts = Counter(names.values())
    return {
        key: f"{name}({month.people[key]['number'][-3:]})" if counts[name] > 1 else name
        for key, name in names.items()
    }


def _describe_closure(day: date, context: Context) -> str:
    zh, _, en = holiday_on(day, context.store.calendar.days()).partition(" · ")
    return t(f"{zh}，不值班", f"{en or zh}: no duty") if zh else t("不值班", "No duty")


def _describe_vacancies(cell: Cell) -> str:
    missing = cell.places - len(cell.confirmed)
    if missing > 0 and cell.is_open:
        return t(f"缺{missing}人", f"{missing} needed")
    return "" if cell.confirmed else "—"


def _format_times(cell: Cell) -> str:
    last = cell.planned_end
    end = f"{last:%H:%M}"
    # Without the microsecond, a shift that ends at midnight would count as ending the next day.
    if (later := ((last - timedelta(microseconds=1)).date() - cell.day).days) == 1:
        end = next_day(end)
    elif later:
        end = t(f"{last.month}月{last.day}日{end}", f"{last.day} {last:%b} {end}")
    return f"{cell.start:%H:%M}–{end}"
