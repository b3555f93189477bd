"""Carry out the later endings of desk seats and confidential cases."""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.families.store import suspension_changes
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.context import Context
from services.registers.workspace.case_catalogue.cases import TIMED_TYPES
from services.registers.workspace.later_endings import store as endings
from services.registers.workspace.later_endings.store.differences import (
    EXCLUSIONS,
    CaseEnding,
    is_in_force,
)
from shared.cases import SYSTEM, CaseChange, CaseRepository, retention

_TYPES = {case_type.collection: case_type for case_type in (*TIMED_TYPES, DESK_MEMBERS)}


def repeat_later_endings(*, context: Context) -> None:
    """Carry out every pending ending. Call this before any case is destroyed."""
    for ending in endings.list_pending(context.store.database):
        context.store.transaction(partial(_repeat, ending, context))


def _repeat(ending: CaseEnding, context: Context, session: ClientSession) -> None:
    if not endings.complete(context.store.database, ending, session):
        return
    case_id = ending["case_id"]
    cases = CaseRepository(_TYPES[ending["collection"]], context, session)
    stored = cases.list_stored([case_id], by=SYSTEM).get(case_id)
    if stored is None:
        return
    if ending["retention"]:
        cases.unlock(case_id, by=SYSTEM)
    cases.update(case_id, partial(_restrict, ending), by=SYSTEM)
    if ending["has_ended"] and is_in_force(ending["collection"], stored):
        cases.apply(case_id, "end", by=SYSTEM)


def _restrict(ending: CaseEnding, change: CaseChange) -> None:
    record = change.record
    if removed_ids := ending["removed_adviser_ids"]:
        record["advisers"] = [row for row in record["advisers"] if row["id"] not in removed_ids]
    for volunteer_id in ending["suspended_ids"]:
        record.update(suspension_changes(record, volunteer_id))
    replicas = change.context.store.replicas
    for name, ids in ending["exclusions"].items():
        # Whoever was added after the backup is not in the restored data.
        known = replicas.people(ids) if name == "excluded_people" else replicas.organisations(ids)
        record[name] = [*(record.get(name) or ()), *({EXCLUSIONS[name]: key} for key in known)]
    if state := ending["retention"]:
        retention.protect(change, state["stage"], state.get("held_by"))
