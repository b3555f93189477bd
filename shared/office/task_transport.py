"""Convert to and from JSON what a service sends through nginx to Today, the office's start page.

Only our own services write it, so it is not validated: a schema would take longer than most
services need to find their tasks.
"""

from collections.abc import Iterable, Sequence
from dataclasses import fields
from datetime import datetime
from typing import NamedTuple

from shared.json_types import JsonDict
from shared.office.month_end import MonthStep
from shared.office.tasks import Action, Task
from shared.web.schemas import Instant

_INSTANT = Instant()
_TASK_FIELDS = [field.name for field in fields(Task)]


class Share(NamedTuple):
    tasks: list[Task]
    cards: dict[str, str | None]
    """The HTML of each card beside the list, by name. None if it failed or took too long."""
    month_steps: Sequence[MonthStep] = ()


def dump_share(share: Share) -> JsonDict | list[JsonDict]:
    """Return the share as JSON data: without cards or steps, only the list of tasks."""
    tasks = dump_tasks(share.tasks)
    if not (share.cards or share.month_steps):
        return tasks
    return {"tasks": tasks, "cards": share.cards, "month_steps": share.month_steps}


def load_share(data: JsonDict | list[JsonDict]) -> Share:
    if isinstance(data, list):
        return Share(_load_tasks(data), {})
    month_steps = [MonthStep(*values) for values in data.get("month_steps", ())]
    return Share(_load_tasks(data["tasks"]), data["cards"], month_steps)


def dump_tasks(tasks: Iterable[Task]) -> list[JsonDict]:
    return [
        {
            **{name: getattr(task, name) for name in _TASK_FIELDS},
            "title": str(task.title),
            "due": _INSTANT.serialize("due", task),
            "actions": [_dump_action(action) for action in task.actions],
            "parts": dump_tasks(task.parts),
        }
        for task in tasks
    ]


def _dump_action(action: Action) -> JsonDict:
    return {
        "label": str(action.label),
        "href": action.href,
        "values": dict(action.values),
        "question": action.question,
    }


def _load_tasks(rows: Iterable[JsonDict]) -> list[Task]:
    return [_load_task(row) for row in rows]


def _load_task(row: JsonDict) -> Task:
    converted: JsonDict = {
        "due": row["due"] and datetime.fromisoformat(row["due"]),
        "actions": [Action(**action) for action in row["actions"]],
        "parts": _load_tasks(row.get("parts", ())),
    }
    return Task(**row | converted)
