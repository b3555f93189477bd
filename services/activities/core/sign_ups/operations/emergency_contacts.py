"""Show emergency contacts to the person in charge, and delete them after the shift."""

from services.activities.context import Context
from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.operations import require_managed_activity
from services.activities.core.sign_ups.domain.originals import list_contacts
from services.activities.core.sign_ups.domain.questions import CONTACT_RETENTION
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from shared.refusal import Forbidden
from shared.security.auth import Identity


class NotInCharge(Forbidden):
    zh = "紧急联系人仅本活动的负责人可见。"
    en = "Only this activity's person in charge can see emergency contacts."


def list_emergency_contacts(activity_id: str, by: Identity, *, context: Context) -> list[SignUp]:
    """Return the sign-ups of those who have a place or attended, and log the access.

    A volunteer whose merged profiles gave different contacts is listed once with each.
    Raises NoSuchActivity, OutOfScope, NotInCharge.
    """
    activity = require_managed_activity(activity_id, by, store=context.store)
    if not by.holds(charge_holder_id(activity)):
        raise NotInCharge()
    criteria = Criteria(activity_id=activity_id)
    access = authorise_roster(criteria, by, context=context)
    cutoff = context.clock() - CONTACT_RETENTION
    rows: list[SignUp] = [
        {**row, "emergency_contact": contact}
        for row in context.store.rosters.all(access.query, "start")
        if row["end"] > cutoff
        and (row["status"] in ("accepted", "no_show") or row.get("first_in_at"))
        for contact in list_contacts(row)
    ]
    phones = sum(bool(row.get("emergency_contact")) for row in rows)
    log_roster_access(criteria, access, by, "emergency", len(rows), phones, context)
    return rows


def delete_expired_contacts(*, context: Context) -> None:
    cutoff = context.clock() - CONTACT_RETENTION
    context.store.sign_ups.delete_emergency_contacts(cutoff)
