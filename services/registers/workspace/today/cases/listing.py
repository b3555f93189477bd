"""Turn the cases that match a filter into tasks."""

from collections.abc import Callable
from typing import Literal

from shared.cases import SYSTEM, CaseRepository, CaseView
from shared.cases.context import Filter
from shared.office.tasks import MAX_PER_KIND, Task, TaskKind
from shared.security.auth import Identity


def list_case_tasks(
    kind: TaskKind,
    cases: CaseRepository,
    where: Filter,
    build: Callable[[CaseView], Task],
    *,
    by: Identity,
    order: Literal["newest", "due"] = "newest",
) -> list[Task]:
    """List the first cases that the caller may read, and count the other visible ones.

    Like any list of cases, this is not a logged read. Opening one is.
    """
    if not cases.exists(where, by=SYSTEM):
        return []
    page = cases.page(by=by, where=where, order=order, limit=MAX_PER_KIND)
    total = cases.count(where, by=by) if page["next_cursor"] else len(page["items"])
    return kind.shorten((build(case) for case in page["items"] if case.has_content), total=total)
