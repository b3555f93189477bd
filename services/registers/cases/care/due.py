"""The families that a coordinator has to visit."""

from services.registers.cases.care.families import FAMILIES
from services.registers.cases.care.policy import local_organisations
from services.registers.context import Context
from shared.auth import Identity
from shared.cases import CasePage, CaseRepository
from shared.cases.indexes import WAITING_SINCE
from shared.cases.repository import PAGE_SIZE


def families_to_visit(
    by: Identity, context: Context, cursor: str | None = None, limit: int = PAGE_SIZE
) -> CasePage:
    """List the coordinator's own families: never visited first, then the longest unvisited."""
    local = {"organisation_id": {"$in": local_organisations(by, context)}}
    return CaseRepository(FAMILIES, context).page(
        by=by,
        state="open",
        where={**local, WAITING_SINCE: {"$type": "date"}},
        order="waiting",
        cursor=cursor,
        limit=limit,
    )


def count_overdue_families(by: Identity, context: Context) -> int:
    local = {"organisation_id": {"$in": local_organisations(by, context)}}
    where = {**local, "next_due": {"$lt": context.clock()}}
    return CaseRepository(FAMILIES, context).count(where, by=by)
