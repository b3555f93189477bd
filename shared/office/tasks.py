"""The shape in which every service describes its tasks: things that await a member of staff."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from typing import Literal, get_args

from shared.pages import Bilingual, now, t, zone
from shared.security.auth import Identity

Urgency = Literal["urgent", "overdue", "soon", "normal", "advice"]
"""Most urgent first. Only what concerns somebody's safety is "urgent"; "advice" can wait."""
URGENCIES: tuple[Urgency, ...] = get_args(Urgency)
SOON = timedelta(days=7)
MAX_PER_KIND = 10


@dataclass(frozen=True, slots=True)
class Action:
    """A task's button: a link or, if it has ``values``, a form that posts them."""

    label: str
    href: str
    values: Mapping[str, str] = field(default_factory=dict)
    question: str = ""
    """The question to ask first, if the form cannot be undone."""


@dataclass(frozen=True, slots=True)
class Task:
    """A line of a task list, in the user's language. An empty ``href`` opens nothing."""

    kind: str
    subject_id: str
    title: str
    detail: str
    href: str
    symbol: str
    due: datetime | None
    urgency: Urgency
    is_decision: bool
    actions: Sequence[Action]
    more: int = 0
    """The number of unlisted tasks that this last line of its kind stands for."""
    is_capped: bool = False
    """Whether there may be more still, because counting stopped."""
    parts: Sequence["Task"] = ()
    """The tasks into which this line unfolds on Today."""


TaskSource = Callable[[Identity], Iterable[Task]]


@dataclass(frozen=True, slots=True)
class TaskKind:
    """A kind of task. ``href`` is the page that lists them all, and ``symbol`` their icon."""

    name: str
    label: Bilingual
    href: str
    symbol: str
    is_decision: bool = False

    def task(
        self,
        subject_id: str,
        title: str,
        *details: str | None,
        href: str,
        actions: Sequence[Action] | None = None,
        due: datetime | date | None = None,
        urgency: Urgency | None = None,
    ) -> Task:
        """Build a task. By default its button opens ``href`` and ``due`` sets its urgency.

        With ``actions=()`` it has no button, and does not count as a decision.
        """
        deadline = _end_of(due) if due else None
        label = t("审核", "Review") if self.is_decision else t("办理", "Open")
        return Task(
            kind=self.name,
            subject_id=subject_id,
            title=title,
            detail=" · ".join(filter(None, details)),
            href=href,
            symbol=self.symbol,
            due=deadline,
            urgency=urgency or _urgency_of(deadline),
            is_decision=self.is_decision and actions != (),
            actions=[Action(label, href)] if actions is None else actions,
        )

    def shorten(
        self,
        tasks: Iterable[Task],
        limit: int = MAX_PER_KIND,
        *,
        total: int | None = None,
        is_capped: bool = False,
    ) -> list[Task]:
        """Return the most urgent tasks, followed by one line for the rest of ``total``."""
        ordered = sort_tasks(tasks)
        listed = ordered[:limit]
        more = (len(ordered) if total is None else total) - len(listed)
        if more <= 0:
            return listed
        count = f"{more:,}{'+' if is_capped else ''}"
        rest = t(f"另有 {count} 项", f"{count} more") if listed else t(f"{count} 项", count)
        view_all = Action(t("查看全部", "See all"), self.href)
        line = self.task(
            "", f"{self.label}{t('：', ': ')}{rest}", href=self.href, actions=[view_all]
        )
        if listed:  # the same sort key keeps the line after the last listed task
            line = replace(line, due=listed[-1].due, urgency=listed[-1].urgency)
        return [*listed, replace(line, more=more, is_capped=is_capped)]


def sort_tasks(tasks: Iterable[Task]) -> list[Task]:
    """Sort by urgency and then by deadline. Equal tasks keep their order."""
    return sorted(
        tasks,
        key=lambda task: (URGENCIES.index(task.urgency), task.due is None, task.due or now()),
    )


def _end_of(due: datetime | date) -> datetime:
    return due if isinstance(due, datetime) else datetime.combine(due, time(23, 59, 59), zone())


def _urgency_of(due: datetime | None) -> Urgency:
    if due is None or due > now() + SOON:
        return "normal"
    return "overdue" if due < now() else "soon"
