"""Schedule a change to an organisation's hour rules."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from services.hours.context import Context
from services.hours.domain.rules.refusals import RuleTooEarly, RuleTooFar
from services.hours.domain.rules.validation import validate_rules
from shared.auth import Identity
from shared.ids import command_id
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
    organisation = context.store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    validated, now = validate_rules(values), context.clock()
    today = now.astimezone(context.zone).date()
    if first <= today:
        raise RuleTooEarly(field="from", earliest=today + timedelta(days=1))
    if first > (latest := today + timedelta(days=_MAX_DAYS_AHEAD)):
        raise RuleTooFar(field="from", latest=latest)
    row = {
        "_id": command_id(),
        "organisation_id": organisation_id,
        "path": organisation["path"],
        "from": first.isoformat(),
        "values": validated,
        "by": by.volunteer_id,
        "at": now,
        "confirmed": None,
    }
    return context.store.rules.add(row)
