"""Queue a simulation for the background job, and apply it on a second coordinator's approval."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.rules.domain.refusals import SamePersonTwice
from services.hours.oversight.rule_simulations.domain import (
    ApproverWouldGain,
    NoSuchTrial,
    TrialNotCounted,
    TrialTooOld,
    validate_trial,
)
from services.hours.oversight.rule_simulations.operations.recount import simulate_volunteers
from services.hours.oversight.rule_simulations.store import APPLYING, COUNTED, COUNTING
from shared.context import request_id
from shared.ids import command_id
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.mongo import Document
from shared.time.clock import system_clock

RETENTION = timedelta(days=90)

MAX_TRIAL_AGE_DAYS = 7
_RULE_FIELDS = ("_id", "organisation_id", "path", "from", "to", "values")
PROPAGATION_DELAY = timedelta(seconds=15)
"""Time for every batch that read the earlier rules to end: longer than a transaction can keep
retrying.
"""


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
    organisation = context.store.replicas.known_organisation(organisation_id)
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


def apply_rules(trial_id: str, reason: str, *, by: Identity, context: Context) -> Document:
    """Store the rule change for the past period and queue the recount for the worker.

    The worker posts reversals and new credits with ``reason`` (recount_by_rules). An already
    applied simulation is returned unchanged.

    Raises NoSuchTrial, OutOfScope, SamePersonTwice (a second person is required), ApproverWouldGain
    (the caller would gain hours), TrialNotCounted (the simulation is unfinished), TrialTooOld.
    """

    def write(session: ClientSession) -> Document:
        trial = context.store.trials.find(trial_id, session)
        if trial is None:
            raise NoSuchTrial
        organisation = context.store.replicas.organisation(trial["organisation_id"]) or trial
        by.must_reach("coordinator", organisation["path"])
        if trial["state"] not in (COUNTING, COUNTED):
            return trial
        waiver = authorise_apply(trial, by, context)
        now = context.clock()
        if now - trial["at"] > timedelta(days=MAX_TRIAL_AGE_DAYS):
            raise TrialTooOld(days=MAX_TRIAL_AGE_DAYS)
        decide_alone(waiver, "rule_simulation", trial_id, session)
        approval = {"by": by.volunteer_id, "at": now, "reason": reason}
        row = {key: trial[key] for key in _RULE_FIELDS}
        context.store.rules.add(row | approval, session)
        sums = dict.fromkeys(("people", "gained", "lost", "journals"), 0)
        changes = {
            "state": APPLYING,
            "working": True,
            "cursor": "",
            "carried": 0,
            "done": 0,
            "total": context.store.recounts.count(),
            "request_id": request_id.get(),
            "applied": {**approval, **sums, "begins_at": now + PROPAGATION_DELAY},
        }
        return context.store.trials.apply(trial_id, changes, session)

    return context.store.transaction(write)


def authorise_apply(trial: Document, by: Identity, context: Context) -> Waiver | None:
    """Check that the caller may apply the simulation.

    Raises SamePersonTwice, TrialNotCounted, ApproverWouldGain.

    A coordinator with no colleague gets a waiver in place of the first and last of these errors.
    She may then apply it, and gives a reason if she would gain by it.
    """
    path = (context.store.replicas.organisation(trial["organisation_id"]) or trial)["path"]
    waiver = None
    if by.volunteer_id == trial["by"]:
        waiver = waive(SamePersonTwice(), by, path, context, for_others=True)
    if trial["state"] == COUNTING:
        raise TrialNotCounted
    # Her stored result may be days old, and applying recounts the hours that she has now.
    if any(
        line["difference"] > 0 for line in simulate_volunteers([by.volunteer_id], trial, context)
    ):
        return waive(ApproverWouldGain(), by, path, context)
    return waiver
