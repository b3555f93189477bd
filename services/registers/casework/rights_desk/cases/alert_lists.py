"""List the cases that await a user's acknowledgement, and those that the user reported."""

from datetime import timedelta

from services.registers.casework.rights_desk.cases.policy import exclusion_filters, own_desks
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository, CaseType, CaseView
from shared.cases.views import CasePage
from shared.security.auth import Identity
from shared.storage.mongo import Document

# How long after the first escalation is due a reporter without a password sign-in still sees the
# case.
_TIME_TO_CALL = timedelta(minutes=90)


def awaiting_user(cases: CaseRepository, user: Identity, context: Context) -> list[CaseView]:
    """List the cases that the user's desks have yet to acknowledge."""
    if not (own := [desk.id for desk in own_desks(user, context)]):
        return []
    waiting = {"alerts": {"$elemMatch": {"desk_id": {"$in": own}, "acknowledged_at": None}}}
    # The user may have only the metadata, which cannot be filtered by alerts.
    ids = [case["_id"] for case in cases.iterate({**waiting, "locked_at": None}, by=SYSTEM)]
    return cases.find_by_ids(ids, by=user) if ids else []


def reported_cases(
    case_type: CaseType, user: Identity, context: Context, cursor: str | None, limit: int
) -> CasePage:
    """List the cases that the user entered and is not excluded from. The user may not read them.

    A relative may hold the phone, so without a full password sign-in only recent cases are listed.
    """
    person = context.store.desks.person(user.volunteer_id)
    # In the first two cases, a member of staff may control the account instead of its owner.
    if user.provisional or user.proof == "staff" or not person.is_active:
        return {"items": [], "next_cursor": None}
    where: Document = {"by": person.id, "locked_at": None, "$nor": exclusion_filters(person)}
    if not user.opens_powers:
        shown_for = timedelta(minutes=context.settings.alert_minutes) + _TIME_TO_CALL
        where["at"] = {"$gte": context.clock() - shown_for}
    cases = CaseRepository(case_type, context)
    return cases.page(by=SYSTEM, where=where, cursor=cursor, limit=limit)
