"""The task that reminds the office of the past shifts whose attendance nobody has recorded."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from services.activities.context import Context
from services.activities.sign_ups.domain.records import SignUp
from shared.language.english import agree
from shared.office.back_entry_links import RECORD_URL, RECORDED_URL
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.pages.words import day, on_day
from shared.replicas.counting_rules import STATUTORY_RECORDING

UNRECORDED = TaskKind(
    "unrecorded_attendance",
    Bilingual("待确认的考勤", "Attendance to confirm"),
    f"{RECORD_URL}?shift_id=",
    "check2-square",
)
_MAX_PARTS = 6


def list_unrecorded_tasks(
    rows: Sequence[SignUp], context: Context, *, is_capped: bool
) -> list[Task]:
    """Return one task for all the waiting sign-ups, which are in the order of their shifts.

    It unfolds into a part for each duty or activity, if there are several.
    """
    if not rows:
        return []
    groups: dict[tuple[str, str], list[SignUp]] = {}
    for row in rows:  # the days of a duty are activities with one title
        groups.setdefault((row["organisation_id"], row["activity_title"]), []).append(row)
    due_dates = _list_due_dates([group[0] for group in groups.values()], context)
    parts = [
        _build_task(group, group[0]["activity_title"], due, is_capped)
        for group, due in zip(groups.values(), due_dates, strict=True)
    ]
    parts.sort(key=lambda task: task.due or context.clock())
    if len(parts) == 1:
        return parts
    first_title = rows[0]["activity_title"]
    title = t(f"{first_title}等{len(parts)}项", f"{len(parts)} activities, including {first_title}")
    task = _build_task(rows, title, min(due_dates), is_capped)
    return [replace(task, parts=parts[:_MAX_PARTS])]


def _list_due_dates(rows: Sequence[SignUp], context: Context) -> list[date]:
    """Return the last day for recording each shift: ten working days on, under order 67."""
    book = context.store.counting_rules.book()
    calendar = context.store.calendar.days()
    due_dates = []
    for row in rows:
        ended_on = row["end"].astimezone(context.zone).date()
        rules = STATUTORY_RECORDING
        if book:
            rules = book.recording_rules_for(row["organisation_path"], ended_on)
        due_dates.append(calendar.after(ended_on, rules["recording_days"]))
    return due_dates


def _build_task(rows: Sequence[SignUp], title: str, due: date, is_capped: bool) -> Task:
    count = len({row["shift_id"] for row in rows})
    amount = f"{count}{'+' if is_capped else ''}"
    href = RECORDED_URL.format(shift_id=rows[0]["shift_id"])
    return UNRECORDED.task(
        rows[0]["shift_id"],
        t(f"确认考勤：{title}", f"Confirm attendance: {title}"),
        t(
            f"{amount}个班次还没有登记考勤",
            agree(f"{amount} [shift is|shifts are] not recorded", count),
        ),
        t(f"最早是{day(rows[0]['start'])}", f"from {day(rows[0]['start'])}"),
        t(f"应在{on_day(due)}前记录", f"record by {on_day(due)}"),
        href=href,
        actions=[Action(t("确认考勤", "Confirm attendance"), href)],
        due=due,
    )
