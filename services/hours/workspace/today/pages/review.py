"""The "To review" page, which lists the pending tasks of all hours queues.

A queue is one kind of pending decision, such as back-entries or objections. A chip is a filter
button above the list. Its key is a queue's name, "overdue", or "" for all tasks.
"""

from flask import Response, request

from services.hours.context import Context
from services.hours.oversight.deadlines.views import MAX_PER_KIND
from services.hours.workspace.today.pages import kinds
from services.hours.workspace.today.pages.held_hours import list_held_hours
from services.hours.workspace.today.pages.tasks import (
    list_frozen_wallets,
    load_queues,
    shorten_queues,
)
from shared.office.task_lists import Chip, count_tasks, is_overdue, present_tasks
from shared.office.tasks import Task, sort_tasks
from shared.pages import Pages, show, t
from shared.security.auth import is_root_administrator
from shared.web import allow, current

URL = "/office/hours"
_OVERDUE = "overdue"
_ROWS_PER_QUEUE = 20


def pages(context: Context) -> Pages:
    routes = Pages("hours_review", __name__)

    @routes.get(URL)
    @allow("organiser")
    def show_queues() -> Response:
        by = current()
        chosen = request.args.get("kind", "")
        tasks, warning = load_queues(by, context)
        tasks += list_frozen_wallets(by, context)
        tasks += list_held_hours(by, context)
        queues = kinds.QUEUES if by.has("coordinator") else kinds.ORGANISERS_QUEUES
        groups = _group(tasks)
        chosen = chosen if chosen in groups else ""
        limit = MAX_PER_KIND - 1 if chosen else _ROWS_PER_QUEUE
        lines = {name: shorten_queues(group, tasks, limit) for name, group in groups.items()}
        labels = {"": t("全部", "All"), _OVERDUE: t("逾期", "Overdue")}
        labels |= {kind.name: str(kind.label) for kind in kinds.ALL_QUEUES}
        chips = [
            Chip(
                f"{URL}?kind={name}" if name else URL,
                labels[name],
                name == chosen,
                count_tasks(rows),
            )
            for name, rows in lines.items()
            if rows or name == chosen
        ]
        return show(
            "today/review.html",
            title=t("待审核", "To review"),
            rows=present_tasks(sort_tasks(lines[chosen]), URL),
            chips=chips if tasks else [],
            queues=queues,
            chosen_queue=next((kind for kind in queues if kind.name == chosen), None),
            warning=warning,
            can_edit_calendar=is_root_administrator(by),
        )

    return routes


def _group(tasks: list[Task]) -> dict[str, list[Task]]:
    """Return the tasks under each chip."""
    by_kind = {
        kind.name: [task for task in tasks if task.kind == kind.name] for kind in kinds.ALL_QUEUES
    }
    return {"": tasks, _OVERDUE: [*filter(is_overdue, tasks)], **by_kind}
