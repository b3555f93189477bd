"""A coordinator's monthly confirmation of visits, which takes the place of public notice.

The hours of a visit are withheld if its visitor and confirmer turn out to be one person, because
their two profiles are merged as duplicates.

The visit then awaits someone else's confirmation. Undoing the merge restores its hours. The result
depends only on the current merges, so events may repeat or come in any order.

A visit is "running" until the volunteer ends it, and "ended" until it is confirmed. ``credit``
describes the hours sent to the hours service, and its ``void`` means that they were taken back.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from functools import partial
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.visit_hours import (
    CONFIRM,
    RESTORE,
    TIMES,
    WITHHOLD,
    are_one_person,
    is_confirmed_alone,
)
from services.registers.casework.families.cases.visitors import Visitor
from services.registers.casework.families.cases.visits import VISITS
from services.registers.casework.families.domain import is_never_ended
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository, Record
from shared.cases.context import Filter
from shared.conditions import Unmet, hours_conditions
from shared.security.auth import Identity
from shared.storage.paging import CursorPage

BATCH_SIZE = 50


class PendingVisit(TypedDict):
    """The details needed to confirm hours, which higher levels see too. None names the family."""

    visit_id: str
    number: str
    organisation_id: str
    volunteer_id: str
    volunteer_name: str
    day: str
    started_at: datetime
    ended_at: datetime | None  # None if the visit was never ended
    minutes: int | None
    outcome: str | None
    is_corrected: bool
    is_withheld: bool  # its confirmation became the visitor's own through a merge
    is_own: bool
    unmet_conditions: list[Unmet]


def pending_visits(
    by: Identity, context: Context, month: str | None = None, cursor: str | None = None
) -> CursorPage[PendingVisit]:
    """List the visits that await confirmation or were never ended, newest first."""
    visits = CaseRepository(VISITS, context)
    where: Filter = {
        "status": {"$in": ["ended", "running"]},
        **({"day": {"$gte": f"{month}-01", "$lte": f"{month}-31"}} if month else {}),
    }
    page = visits.page(by=by, where=where, cursor=cursor, limit=BATCH_SIZE)
    now = context.clock()
    ids = [
        visit["_id"]
        for visit in page["items"]
        if visit["status"] == "ended" or is_never_ended(visit, now)
    ]
    # ``page`` has checked access, but gives higher levels only metadata. Read the same visits in
    # full; ``_summarise`` decides what is disclosed.
    records = visits.find({"_id": {"$in": ids}}, by=SYSTEM, limit=BATCH_SIZE)
    visitors = {key: Visitor(key, context) for key in {visit["volunteer_id"] for visit in records}}
    items = [_summarise(visit, visitors[visit["volunteer_id"]], by) for visit in records]
    return {"items": items, "next_cursor": page["next_cursor"]}


def _summarise(visit: Record, visitor: Visitor, by: Identity) -> PendingVisit:
    return {
        "visit_id": visit["_id"],
        "number": visit["number"],
        "organisation_id": visit["organisation_id"],
        "volunteer_id": visitor.person["_id"],
        "volunteer_name": visitor.person.get("name", ""),
        "day": visit["day"],
        "started_at": visit["started_at"],
        "ended_at": visit.get("ended_at"),
        "minutes": visit.get("minutes"),
        "outcome": visit.get("outcome"),
        "is_corrected": bool(visit.get("corrected")),
        "is_withheld": bool(visit.get("is_withheld")),
        "is_own": by.volunteer_id in visitor.ids,
        "unmet_conditions": [*hours_conditions(visitor.person, visit["day"])],
    }


def count_overdue(by: Identity, context: Context) -> int:
    """Count other people's visits of earlier months that still await confirmation."""
    visits = CaseRepository(VISITS, context)
    where = {"status": "ended", "day": {"$lt": context.today.replace(day=1).isoformat()}}
    # Usually there are none, which this finds out without building the caller's access rules.
    if not visits.exists(where, by=SYSTEM):
        return 0
    own = {**where, "volunteer_id": {"$in": Visitor(by.volunteer_id, context).ids}}
    return (total := visits.count(where, by=by)) and total - visits.count(own, by=by)


def confirm_visits(reviewed: Sequence[Record], *, by: Identity, context: Context) -> int:
    """Confirm all the visits or none. Each comes with the times that the coordinator saw."""
    times = {row["visit_id"]: {field.name: row[field.name] for field in TIMES} for row in reviewed}

    def write(session: ClientSession) -> None:
        visits = CaseRepository(VISITS, context, session)
        for visit_id, values in times.items():
            visits.apply(visit_id, CONFIRM.name, values, by=by)

    context.store.transaction(write)
    return len(times)


def review_confirmations(volunteer_ids: Iterable[str], context: Context) -> int:
    """Review the visits that these people's merges concern, and return how many changed."""
    # Collect the profiles that these merges connect, and those of their further merges.
    holders = {key for row in context.store.merges.involving(volunteer_ids) for key in row.holders}
    if not holders:
        return 0
    ids = [*holders.union(*(row.holders for row in context.store.merges.involving(holders)))]
    where = {
        "volunteer_id": {"$in": ids},
        "locked_at": None,
        "$or": [{"credit.confirmed_by": {"$in": ids}, "credit.void": False}, {"is_withheld": True}],
    }
    visits = CaseRepository(VISITS, context).iterate(where, by=SYSTEM)
    return sum(context.store.transaction(partial(_review, row["_id"], context)) for row in visits)


def review_all_confirmations(context: Context) -> int:
    """Catch up on merges that no event announces, such as those before an upgrade."""
    return review_confirmations(context.store.merges.merged_ids(), context)


def _review(visit_id: str, context: Context, session: ClientSession) -> bool:
    visits = CaseRepository(VISITS, context, session)
    visit = visits.get(visit_id, by=SYSTEM)
    is_own = are_one_person(visit["by"], visit["credit"]["confirmed_by"], context, session)
    # A visitor who openly confirmed her own visit, because nobody else could, keeps the hours.
    transition = WITHHOLD if is_own and not is_confirmed_alone(visit) else RESTORE
    if is_due := VISITS.is_applicable(transition, visit):
        visits.apply(visit_id, transition.name, by=SYSTEM)
    return is_due
