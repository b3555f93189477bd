"""The cases of any type whose deadlines a coordinator has to meet."""

from datetime import datetime

from shared.cases import CaseRepository, CaseView
from shared.security.auth import Identity
from shared.storage.mongo import Document


def list_due(
    cases: CaseRepository, until: datetime | None, *, by: Identity, limit: int
) -> list[CaseView]:
    """List the cases that the caller's own organisations handle, earliest deadline first."""
    if not (cases.case_type.deadlines and (own := cases.handled_organisations(by=by))):
        return []
    where: Document = {"organisation_id": {"$in": own}}
    if until:
        where["next_due"] = {"$lte": until}
    return cases.page(by=by, where=where, order="due", limit=limit)["items"]
