"""Withdraw a rule change that has not taken effect yet."""

from services.hours.context import Context
from services.hours.domain.rules.refusals import NoSuchRule, RuleInForce
from shared.auth import Identity
from shared.storage.mongo import Document


def withdraw_rules(row_id: str, *, by: Identity, context: Context) -> Document:
    """Mark the change as withdrawn, keeping it in the history. Idempotent.

    Raises NoSuchRule, OutOfScope, RuleInForce.
    """
    row, now = context.store.rules.find(row_id), context.clock()
    if row is None:
        raise NoSuchRule
    organisation = context.store.copies.organisation(row["organisation_id"])
    by.must_reach("coordinator", (organisation or row)["path"])
    if row.get("taken_back"):
        return row
    if row["from"] <= now.astimezone(context.zone).date().isoformat():
        raise RuleInForce
    return context.store.rules.withdraw(row_id, {"by": by.volunteer_id, "at": now})
