"""Carry out the later endings of desk seats and confidential cases, and the later pauses."""

from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.pauses import PAUSES
from services.registers.casework.families.store import suspension_changes
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.casework.rights_desk.domain.desks import ids_on_path
from services.registers.casework.rights_desk.store.pauses import RETURNS, SOURCES
from services.registers.context import Context
from services.registers.workspace.case_catalogue.cases import TIMED_TYPES
from services.registers.workspace.later_endings import store as endings
from services.registers.workspace.later_endings.store.differences import (
    EXCLUSIONS,
    CaseEnding,
    is_in_force,
)
from services.registers.workspace.later_endings.store.pauses import LaterPause
from shared.cases import SYSTEM, CaseChange, CaseRepository, retention

_TYPES = {case_type.collection: case_type for case_type in (*TIMED_TYPES, DESK_MEMBERS)}
_LOST_REASON = (
    "此项暂停在备份之后作出，恢复备份时予以保留，原理由未能恢复。"
    "Ordered after the backup and kept by the restore, without its reason."
)


def repeat_later_endings(*, context: Context) -> None:
    """Carry out every pending ending. Call this before any case is destroyed."""
    for ending in endings.list_pending(context.store.database):
        context.store.transaction(partial(_repeat, ending, context))


def _repeat(ending: endings.Ending, context: Context, session: ClientSession) -> None:
    if not endings.complete(context.store.database, ending, session):
        return
    if "person_ids" in ending:
        _order_pause(cast(LaterPause, ending), context, session)
    else:
        _end_case(ending, context, session)


def _order_pause(pause: LaterPause, context: Context, session: ClientSession) -> None:
    """Order the pause again, unless she registered after the backup and so has no account.

    If its desk has no member in the restored data, ``maintain_pauses`` moves it up.
    """
    replicas = context.store.replicas
    accounts = replicas.people(pause["person_ids"])
    if not accounts:
        return
    path = ids_on_path(pause["organisation_path"])
    organisations = replicas.organisations(path)
    values = {
        "volunteer_id": next(key for key in pause["person_ids"] if key in accounts),
        "organisation_id": next(key for key in path if key in organisations),
        "reason": _LOST_REASON,
    }

    def link(change: CaseChange) -> None:
        change.record |= {"at": pause["at"], "person_ids": sorted(accounts)}
        change.record |= {SOURCES: pause["source_ids"], RETURNS: []}
        _exclude(pause["exclusions"], change)

    pauses = CaseRepository(PAUSES, context, session)
    pauses.create(values, by=SYSTEM, case_id=pause["case_id"])
    pauses.update(pause["case_id"], link, by=SYSTEM)


def _end_case(ending: CaseEnding, context: Context, session: ClientSession) -> None:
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
    _exclude(ending["exclusions"], change)
    if state := ending["retention"]:
        retention.protect(change, state["stage"], state.get("held_by"))


def _exclude(exclusions: dict[str, list[str]], change: CaseChange) -> None:
    record = change.record
    replicas = change.context.store.replicas
    for name, ids in exclusions.items():
        # Whoever was added after the backup is not in the restored data.
        known = replicas.people(ids) if name == "excluded_people" else replicas.organisations(ids)
        record[name] = [*(record.get(name) or ()), *({EXCLUSIONS[name]: key} for key in known)]
