"""Schedule, confirm and withdraw changes to an organisation's hour rules.

A second person confirms each change, since its author might benefit from it.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from services.hours.context import Context
from services.hours.core.rules.domain.refusals import (
    NoSuchRule,
    RuleInForce,
    RuleSuperseded,
    RuleTakenBack,
    RuleTooEarly,
    RuleTooFar,
    SamePersonTwice,
)
from services.hours.core.rules.domain.validation import validate_rules
from services.hours.core.rules.store import to_rule_row
from shared.ids import command_id
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.mongo import Document

_MAX_DAYS_AHEAD = 3 * 366


def set_rules(
    organisation_id: str, first: date, values: Mapping[str, Any], *, by: Identity, context: Context
) -> Document:
    """Store a rule change that starts on the local date ``first``, tomorrow at the earliest.

    It needs a second person's confirmation (confirm_rules). Past hours can be changed only by
    applying a simulation. Raises NoSuchOrganisation, OutOfScope, RulesEmpty, RuleUnknown,
    RuleInvalid, RuleTooEarly, RuleTooFar.
    """
    return context.store.rules.add(propose_rules(organisation_id, first, values, by, context))


def propose_rules(
    organisation_id: str, first: date, values: Mapping[str, Any], by: Identity, context: Context
) -> Document:
    """Check and return the row that ``set_rules`` stores."""
    organisation = context.store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    validated = validate_rules(values)
    now = context.clock()
    today = now.astimezone(context.zone).date()
    if first <= today:
        raise RuleTooEarly(field="from", earliest=today + timedelta(days=1))
    if first > (latest := today + timedelta(days=_MAX_DAYS_AHEAD)):
        raise RuleTooFar(field="from", latest=latest)
    return {
        "_id": command_id(),
        "organisation_id": organisation_id,
        "path": organisation["path"],
        "from": first.isoformat(),
        "values": validated,
        "by": by.volunteer_id,
        "at": now,
        "confirmed": None,
    }


def confirm_rules(row_id: str, *, by: Identity, context: Context) -> Document:
    """Confirm the change so that it takes effect on its start date. Idempotent.

    This must happen before that date, because hours are credited under the rules then in force.

    Raises NoSuchRule, OutOfScope, SamePersonTwice (a second person is required), RuleTakenBack
    (withdrawn), RuleInForce, RuleSuperseded.
    """
    row = context.store.rules.find(row_id)
    now = context.clock()
    if row is None:
        raise NoSuchRule
    organisation = context.store.replicas.organisation(row["organisation_id"])
    path = (organisation or row)["path"]
    by.must_reach("coordinator", path)
    # ``waive`` raises the error unless the author has no colleague who could confirm.
    waiver = None
    if row["by"] == by.volunteer_id:
        waiver = waive(SamePersonTwice(), by, path, context, for_others=True)
    # None means pending. A row without the key, as from a simulation, needs no confirmation.
    if row.get("confirmed") or "confirmed" not in row:
        return row
    if row.get("taken_back"):
        raise RuleTakenBack
    if row["from"] <= now.astimezone(context.zone).date().isoformat():
        raise RuleInForce
    if context.store.rules.book().is_superseded(to_rule_row(row)):
        raise RuleSuperseded
    return context.store.rules.confirm(
        row_id, {"by": by.volunteer_id, "at": now, **decide_alone(waiver, "rule_change", row_id)}
    )


def withdraw_rules(row_id: str, *, by: Identity, context: Context) -> Document:
    """Mark the change as withdrawn, keeping it in the history. Idempotent.

    Raises NoSuchRule, OutOfScope, RuleInForce.
    """
    row = context.store.rules.find(row_id)
    now = context.clock()
    if row is None:
        raise NoSuchRule
    organisation = context.store.replicas.organisation(row["organisation_id"])
    by.must_reach("coordinator", (organisation or row)["path"])
    if row.get("taken_back"):
        return row
    if row["from"] <= now.astimezone(context.zone).date().isoformat():
        raise RuleInForce
    return context.store.rules.withdraw(row_id, {"by": by.volunteer_id, "at": now})


def keep_requiring_identity(organisation_id: str, *, by: Identity, context: Context) -> None:
    """Record that an upgraded office goes on holding the hours of people without an ID number.

    No rule changes, so no second person is needed.

    Raises NoSuchOrganisation, OutOfScope (also for a coordinator below the top organisation).
    """
    path = context.store.replicas.known_organisation(organisation_id)["path"]
    by.must_reach("coordinator", f"/{path.split('/')[1]}/")
    context.store.rules.keep_upgrade_defaults({"by": by.volunteer_id, "at": context.clock()})
