"""The award work that is waiting for a coordinator."""

from typing import NamedTuple

from services.registers.cases.awards.nominations import NOMINATIONS
from services.registers.cases.awards.notices import list_notices
from services.registers.cases.awards.objections import OBJECTIONS
from services.registers.context import Context
from services.registers.domain.awards import PENDING
from shared.auth import Identity
from shared.cases import CaseRepository


class AwardWork(NamedTuple):
    nominations: int
    objections: int


def count_award_work(by: Identity, context: Context) -> AwardWork:
    """Count the nominations now with the caller's organisations, and the open objections."""
    scope = {"$in": [row["_id"] for row in context.store.copies.within(by.paths("coordinator"))]}
    waiting = {
        "status": {"$in": PENDING},
        "by": {"$ne": by.volunteer_id},
        "_id": {"$nin": [notice["nomination_id"] for notice in list_notices(context)]},
        "$or": [{"pending_levels.0": scope}, {"host_id": scope}],
    }
    return AwardWork(
        CaseRepository(NOMINATIONS, context).count(waiting, by=by),
        CaseRepository(OBJECTIONS, context).count({"status": "open"}, by=by),
    )
