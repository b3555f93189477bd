"""A service's contribution to Today: its tasks and its cards.

Today joins the tasks of all services (shared/pages/gathering.py). A card is a box of HTML beside
that list, such as the shifts that are short of people.
"""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager

from flask import Response, request

from shared.observability import logs
from shared.office.month_end import MonthStep
from shared.office.task_transport import Share, dump_share
from shared.office.tasks import Task, TaskSource
from shared.pages import Pages
from shared.pages.gathering import contribute
from shared.security.auth import Identity
from shared.storage.mongo import query_deadline
from shared.web import allow, current

_CARD_SECONDS = 1.6  # nginx waits two seconds for the tasks, which may be urgent
_DEFAULT_CARD_SECONDS = 1.0

CardSources = Mapping[str, Callable[[Identity], str]]
"""The functions that render a service's cards, by their names in today/gathered.html."""
WorkSource = Callable[[Identity], tuple[list[Task], Sequence[MonthStep]]]
"""Returns a service's steps for the month's card, after the tasks that those do not replace."""


def task_pages(
    service: str,
    list_tasks: TaskSource,
    cards: CardSources | None = None,
    *,
    list_work: WorkSource | None = None,
) -> Pages:
    """Build the service's contribution to Today."""
    routes = Pages("tasks", __name__, url_prefix=f"/{service}/parts")

    @routes.get("/tasks")
    @allow("organiser")
    def contribute_tasks() -> Response:
        deadline = time.monotonic() + _CARD_SECONDS
        tasks, month_steps = list_work(current()) if list_work else ([*list_tasks(current())], ())
        rendered = _render_cards(cards, deadline) if cards and "cards" in request.args else {}
        return contribute(dump_share(Share(tasks, rendered, month_steps)))

    return routes


def _render_cards(cards: CardSources, deadline: float) -> dict[str, str | None]:
    rendered: dict[str, str | None] = dict.fromkeys(cards)
    for name, render in cards.items():
        with guard_card(name, deadline):
            rendered[name] = render(current())
    return rendered


@contextmanager
def guard_card(name: str, deadline: float | None = None) -> Iterator[None]:
    """Log and swallow the failure of a card, because a broken or slow one must not hide tasks."""
    try:
        with query_deadline(deadline or time.monotonic() + _DEFAULT_CARD_SECONDS):
            yield
    except Exception as error:
        logs.logger().error("card not rendered", card=name, exc_info=error)
