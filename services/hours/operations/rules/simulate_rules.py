"""Start a simulation (trial) that shows who would gain or lose past hours under other rules."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from services.hours.context import Context
from services.hours.domain.rules.trials import validate_trial
from services.hours.store.rules.trials import COUNTING
from shared.auth import Identity
from shared.clock import system_clock
from shared.context import request_id
from shared.ids import command_id
from shared.storage.mongo import Document

RETENTION = timedelta(days=90)


def simulate_rules(
    organisation_id: str,
    first: date,
    last: date,
    values: Mapping[str, Any],
    *,
    by: Identity,
    context: Context,
) -> Document:
    """Queue a simulation for the worker (recount_by_rules). No hours change.

    A None in ``values`` simulates removing a value applied to the period earlier. Raises
    NoSuchOrganisation, OutOfScope, RulesEmpty, RuleUnknown, RuleInvalid, RuleNotForThePast,
    TrialPeriodInvalid.
    """
    organisation = context.store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    now = context.clock()
    validated = validate_trial(values, first, last, now.astimezone(context.zone).date())
    trial = {
        "organisation_id": organisation_id,
        "path": organisation["path"],
        "values": validated,
        "from": first.isoformat(),
        "to": last.isoformat(),
        "by": by.volunteer_id,
        "at": now,
        "total": context.store.recounts.count(),
    }
    return context.store.trials.start(trial | _initial_state())


def _initial_state() -> Document:
    return {
        "_id": command_id(),
        "state": COUNTING,
        "working": True,
        "cursor": "",
        **dict.fromkeys(("done", "people", "gained", "lost", "tries", "carried"), 0),
        "applied": None,
        "request_id": request_id.get(),
        # MongoDB expires documents by real time, even when the service's clock is simulated.
        "expires_at": system_clock() + RETENTION,
    }
