"""Measure what voiding an activity or reversing an import, in other services, does to totals.

A caller who does not coordinate the activity or import is told nothing.
"""

from collections import Counter
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.earlier_hours.operations import plan_reversal
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import last_journals
from services.hours.core.ledger.operations.falls import measure_falls
from shared.security.auth import Identity


class TotalFall(NamedTuple):
    """The minutes of the credits that would go, and those that each volunteer would lose."""

    credited: int
    lost: Counter[str]


def measure_voiding(activity_id: str, by: Identity, context: Context) -> TotalFall | None:
    """Return None if the ledger credits nothing for the activity."""
    store = context.store
    activity = store.replicas.activity(activity_id)
    if not (activity and by.reaches("coordinator", store.replicas.path_of(activity))):
        return None

    def read(session: ClientSession) -> TotalFall | None:
        attendance_ids = store.services.list_attendance_ids(activity, session)
        if not attendance_ids:
            return None
        lasts = last_journals(store.journals.chains(attendance_ids, session)).values()
        active = [last for last in lasts if last["kind"] == "credit" and not last["void"]]
        if not active:
            return None
        return TotalFall(sum(map(minutes_of, active)), measure_falls(active, (), context, session))

    return store.transaction(read)


def measure_import_reversal(import_id: str, by: Identity, context: Context) -> TotalFall | None:
    """Return None if the ledger credits nothing for the import. No row may pass to another."""
    store = context.store

    def read(session: ClientSession) -> TotalFall | None:
        rows = store.imported.list_for_import(import_id, session)
        if not (rows and by.reaches("coordinator", store.replicas.path_of(rows[0]))):
            return None
        falls = measure_falls((), plan_reversal(rows, context, session), context, session)
        return TotalFall(sum(map(imported_minutes, rows)), falls)

    return store.transaction(read)
