"""Void the open check-ins that are dated after a recorded death."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.intervals import (
    close_interval_early,
    first_check_in_time,
)
from services.activities.core.sign_ups.store.changes import Change
from shared.conditions import DatedAfterDeath, lifetime_conditions
from shared.language import stored_texts

_REASON = stored_texts.AFTER_DEATH


def void_check_ins_after_death(
    person: VolunteerReplica, context: Context, session: ClientSession
) -> None:
    """Close them as void, so that no later check-out credits them. Raises Changed.

    The times stay on the roster, in case the date of death is what is wrong.
    """
    store = context.store
    now = context.clock()
    for row in store.merged_sign_ups.list_for_people([person["_id"]], session):
        if (interval := close_interval_early(row, now, _REASON)) is None:
            continue
        day = interval["check_in_at"].astimezone(context.zone).date().isoformat()
        unmet = lifetime_conditions(person, day)
        if not any(isinstance(condition.reason, DatedAfterDeath) for condition in unmet):
            continue
        interval["void"] = True
        first_check_in = first_check_in_time({**row, "open": None}, row["intervals"])
        change = Change(row, {}, now, closed_interval=interval)
        store.sign_ups.apply(change.with_first_check_in(first_check_in), session)
