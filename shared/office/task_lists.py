"""View models of a task list: its rows with their due badges, and its filter buttons (chips).

A task with ``more`` above 0 is a summary line, such as "12 more", for the unlisted tasks of a kind.
A task's ``parts`` are the subtasks that its row unfolds into.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from shared.language.english import agree
from shared.office.tasks import SOON, Action, Task
from shared.pages import now, t, zone
from shared.pages.return_urls import quote_local_url
from shared.pages.words import short_date

_DAYS_WITHOUT_YEAR = 90
_TONES = {"urgent": "danger", "overdue": "danger", "soon": "warning", "normal": "info"}


class Badge(NamedTuple):
    text: str
    tone: str


class TaskRow(NamedTuple):
    task: Task
    tone: str
    badge: Badge | None
    actions: list[Action]
    parts: list["TaskRow"]
    is_open: bool


class Chip(NamedTuple):
    href: str
    label: str
    is_on: bool
    number: str


def present_tasks(tasks: Iterable[Task], return_url: str, opened: str = "") -> list[TaskRow]:
    """Return a row for each task. Its forms lead back to ``return_url``.

    ``opened`` is the ``subject_id`` of the row to unfold. A subtask's form returns with that id in
    ``?open=``, so that its parent stays unfolded.
    """
    reopen = f"{return_url}{'&' if '?' in return_url else '?'}open="
    then = f"?then={quote_local_url(return_url)}"
    return [
        TaskRow(
            task,
            tone=_TONES.get(task.urgency, "secondary"),
            badge=None if task.more else _due_badge(task),
            actions=[
                replace(action, href=action.href + then) if action.values else action
                for action in task.actions
            ],
            parts=present_tasks(task.parts, reopen + task.subject_id) if task.parts else [],
            is_open=task.subject_id == opened,
        )
        for task in tasks
    ]


def is_overdue(task: Task) -> bool:
    """Check whether the deadline has passed. A summary line has that of the last listed task."""
    return task.due is not None and task.due < now()


def count_tasks(tasks: Sequence[Task]) -> str:
    """Count the tasks, including the unlisted ones."""
    total = sum(task.more or 1 for task in tasks)
    return f"{total:,}{'+' if any(task.is_capped for task in tasks) else ''}"


def count_overdue(tasks: Sequence[Task]) -> str:
    """Count the listed overdue tasks, with "+" if unlisted ones may be overdue too."""
    overdue = [task for task in tasks if is_overdue(task)]
    listed = sum(not task.more for task in overdue)
    return f"{listed}{'+' if listed < len(overdue) else ''}"


def _due_badge(task: Task) -> Badge | None:
    today = now().astimezone(zone()).date()
    day = task.due and task.due.astimezone(zone()).date()
    if day and is_overdue(task):
        days = (today - day).days
        late = t(f"逾期 {days} 天", agree(f"{days} day[s] late", days))
        return Badge(late if days else t("已逾期", "Overdue"), "danger")
    if day == today:
        return Badge(t("今天", "Today"), "danger")
    if task.urgency == "urgent":
        return Badge(t("优先", "Priority"), "danger")
    if day is None:
        return None
    days = (day - today).days
    if days == 1:
        return Badge(t("明天", "Tomorrow"), "warning")
    if days <= SOON.days:
        return Badge(t(f"还有 {days} 天", f"In {days} days"), "warning")
    is_near = days <= _DAYS_WITHOUT_YEAR
    return Badge(short_date(day, day if is_near else today), "secondary")
