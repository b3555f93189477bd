"""The task that reminds the office of the past shifts whose attendance nobody has recorded."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime

from services.activities.context import Context
from services.activities.core.sign_ups.domain.records import SignUp
from shared.language.english import agree
from shared.language.stored_texts import DUTY_ROTA
from shared.office.back_entry_links import RECORD_URL, RECORDED_URL
from shared.office.tasks import Action, Task, TaskKind, sort_tasks
from shared.pages import Bilingual, t
from shared.pages.words import day, on_day, short_date
from shared.replicas.counting_rules import STATUTORY_RECORDING

UNRECORDED = TaskKind(
    "unrecorded_attendance",
    Bilingual("待确认的考勤", "Attendance to confirm"),
    f"{RECORD_URL}?shift_id=",
    "check2-square",
)
_MAX_PARTS = 6


def list_unrecorded_tasks(
    rows: Sequence[SignUp], context: Context, *, is_capped: bool, calm_since: date | None = None
) -> list[Task]:
    """Return one task for all the waiting sign-ups, which are in the order of their shifts.

    It unfolds into a part for each duty or activity, if there are several. A rota's attendance is
    entered monthly, so its shifts since ``calm_since`` state the legal date without being due.
    """
    if not rows:
        return []
    groups: dict[tuple[str, str], list[SignUp]] = {}
    for row in rows:  # the days of a duty are activities with one title
        groups.setdefault((row["organisation_id"], row["activity_title"]), []).append(row)
    parts = []
    due_dates = []
    pressing_dates = []
    for group in groups.values():
        due = find_legal_date(group[0]["organisation_path"], group[0]["end"], context)
        is_calm = _is_monthly(group, calm_since, context)
        parts.append(
            _build_task(group, group[0]["activity_title"], due, is_capped, is_calm=is_calm)
        )
        due_dates.append(due)
        if not is_calm:
            pressing_dates.append(due)
    parts = sort_tasks(parts)
    if len(parts) == 1:
        return parts
    first_title = rows[0]["activity_title"]
    title = t(f"{first_title}等{len(parts)}项", f"{len(parts)} activities, including {first_title}")
    task = _build_task(
        rows, title, min(pressing_dates or due_dates), is_capped, is_calm=not pressing_dates
    )
    return [replace(task, parts=parts[:_MAX_PARTS])]


def find_legal_date(path: str, end: datetime, context: Context) -> date:
    """Return the last day for recording a shift: ten working days on, under order 67."""
    ended_on = end.astimezone(context.zone).date()
    rules = STATUTORY_RECORDING
    if book := context.store.counting_rules.book():
        rules = book.recording_rules_for(path, ended_on)
    return context.store.calendar.days().after(ended_on, rules["recording_days"])


def describe_legal_date(due: date) -> str:
    last_day = short_date(due, due)
    return t(f"最早一班的法定记录期限为{last_day}", f"the legal date for the first is {last_day}")


def _is_monthly(rows: Sequence[SignUp], since: date | None, context: Context) -> bool:
    """Return whether the shifts belong to a rota, and to a month that is not yet past closing."""
    is_rota = any(row.get("word") == DUTY_ROTA for row in rows)
    return (
        is_rota and since is not None and rows[0]["start"].astimezone(context.zone).date() >= since
    )


def _build_task(
    rows: Sequence[SignUp], title: str, due: date, is_capped: bool, *, is_calm: bool
) -> Task:
    count = len({row["shift_id"] for row in rows})
    amount = f"{count}{'+' if is_capped else ''}"
    href = RECORDED_URL.format(shift_id=rows[0]["shift_id"])
    deadline = t(f"应在{on_day(due)}前记录", f"record by {on_day(due)}")
    return UNRECORDED.task(
        rows[0]["shift_id"],
        t(f"确认考勤：{title}", f"Confirm attendance: {title}"),
        t(
            f"{amount}个班次还没有登记考勤",
            agree(f"{amount} [shift is|shifts are] not recorded", count),
        ),
        t(f"最早是{day(rows[0]['start'])}", f"from {day(rows[0]['start'])}"),
        describe_legal_date(due) if is_calm else deadline,
        href=href,
        actions=[Action(t("确认考勤", "Confirm attendance"), href)],
        due=None if is_calm else due,
    )
