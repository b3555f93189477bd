"""Apply simulated rules retroactively, on a second coordinator's approval.

A trial is a rule simulation: a dry run of changed hour rules over a past period.
"""

from datetime import timedelta

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.rules.refusals import (
    ApproverWouldGain,
    NoSuchTrial,
    SamePersonTwice,
    TrialNotCounted,
    TrialTooOld,
)
from services.hours.store import Store
from services.hours.store.rules.trials import APPLYING, COUNTED, COUNTING
from shared.auth import Identity
from shared.context import request_id
from shared.storage.mongo import Document

MAX_TRIAL_AGE_DAYS = 7
_RULE_FIELDS = ("_id", "organisation_id", "path", "from", "to", "values")
PROPAGATION_DELAY = timedelta(seconds=15)
"""Time for every process to load the new row: three times the rule book's cache lifetime, and
longer than an earlier transaction can keep retrying.
"""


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
        organisation = context.store.copies.organisation(trial["organisation_id"]) or trial
        by.must_reach("coordinator", organisation["path"])
        if trial["state"] not in (COUNTING, COUNTED):
            return trial
        authorise_apply(trial, by, context.store)
        now = context.clock()
        if now - trial["at"] > timedelta(days=MAX_TRIAL_AGE_DAYS):
            raise TrialTooOld(days=MAX_TRIAL_AGE_DAYS)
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


def authorise_apply(trial: Document, by: Identity, store: Store) -> None:
    """Check that the caller may apply the simulation.

    Raises SamePersonTwice, TrialNotCounted, ApproverWouldGain.
    """
    if by.volunteer_id == trial["by"]:
        raise SamePersonTwice
    if trial["state"] == COUNTING:
        raise TrialNotCounted
    own_result = store.trials.line(trial["_id"], by.volunteer_id)
    if own_result and own_result["difference"] > 0:
        raise ApproverWouldGain
