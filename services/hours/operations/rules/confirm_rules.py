"""Confirm a rule change as the second approver, since its author might benefit from it."""

from services.hours.context import Context
from services.hours.domain.rules.refusals import (
    NoSuchRule,
    RuleInForce,
    RuleTakenBack,
    SamePersonTwice,
)
from shared.auth import Identity
from shared.storage.mongo import Document


def confirm_rules(row_id: str, *, by: Identity, context: Context) -> Document:
    """Confirm the change so that it takes effect on its start date. Idempotent.

    This must happen before that date, because hours are credited under the rules then in force.

    Raises NoSuchRule, OutOfScope, SamePersonTwice (a second person is required), RuleTakenBack
    (withdrawn), RuleInForce.
    """
    row, now = context.store.rules.find(row_id), context.clock()
    if row is None:
        raise NoSuchRule
    organisation = context.store.copies.organisation(row["organisation_id"])
    by.must_reach("coordinator", (organisation or row)["path"])
    if row["by"] == by.volunteer_id:
        raise SamePersonTwice
    if row.get("confirmed") or "confirmed" not in row:
        return row
    if row.get("taken_back"):
        raise RuleTakenBack
    if row["from"] <= now.astimezone(context.zone).date().isoformat():
        raise RuleInForce
    return context.store.rules.confirm(row_id, {"by": by.volunteer_id, "at": now})
