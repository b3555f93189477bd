"""The reporter's view of an incident: whether each desk has acknowledged it, and nothing else.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from datetime import datetime
from typing import TypedDict

from services.registers.cases.desk_policy import exclusion_filters
from services.registers.cases.incidents import INCIDENTS
from services.registers.context import Context
from services.registers.views.alerts import AlertStatus, alert_statuses
from shared.auth import Identity
from shared.cases import SYSTEM, CaseRepository
from shared.cases.repository import PAGE_SIZE
from shared.paging import CursorPage


class Progress(TypedDict):
    number: str
    at: datetime
    alerts: list[AlertStatus]


def reported_by(
    user: Identity, context: Context, cursor: str | None = None, limit: int = PAGE_SIZE
) -> CursorPage[Progress]:
    """List the user's reports, newest first, except those from which the user is excluded."""
    person, tree = context.store.desks.person(user.volunteer_id), context.store.desks.tree()
    if user.provisional or not person.is_active:
        return {"items": [], "next_cursor": None}
    where = {"by": person.id, "locked_at": None, "$nor": exclusion_filters(person)}
    page = CaseRepository(INCIDENTS, context).page(
        by=SYSTEM, where=where, cursor=cursor, limit=limit
    )
    items = [
        Progress(number=case["number"], at=case["at"], alerts=alert_statuses(case, tree))
        for case in page["items"]
    ]
    return {"items": items, "next_cursor": page["next_cursor"]}
