"""Apply a hand-over of work (工作交接) that the successor has accepted."""

from collections.abc import Sequence
from contextlib import suppress

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases.successors import pass_seats
from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.venues.cases.venues import VENUES
from shared.cases import SYSTEM, CaseChange, CaseRepository, CaseType, CaseView
from shared.cases.context import Filter
from shared.refusal import Refusal
from shared.replicas.work_handovers import HandedOverWork

IN_CHARGE_FIELDS = ((TASKS, "owner_id"), (VENUES, "keeper_id"))
REMINDING_TYPES = (PROJECTS, CALLS)
"""These name no person in charge. Their reminders go to ``taken_over_by``, or else the creator."""


def take_over_work(handover: HandedOverWork, session: ClientSession, *, context: Context) -> None:
    """Move the parts of the hand-over that this service keeps."""
    if "desk" in handover.parts:
        pass_seats(handover, context, session)
    if "charge" in handover.parts:
        _pass_records(handover, context, session)


def list_in_charge(
    case_type: CaseType, person_id: str, paths: Sequence[str], context: Context
) -> list[CaseView]:
    """Return the unfinished records in these subtrees that are a person's responsibility."""
    unfinished = [state for state in case_type.states if not case_type.is_final(state)]
    where = {"status": {"$in": unfinished}, **_responsibility_filter(case_type, person_id)}
    records = CaseRepository(case_type, context).iterate(where, by=SYSTEM)
    return [row for row in records if context.store.replicas.path_of(row).startswith(tuple(paths))]


def _responsibility_filter(case_type: CaseType, person_id: str) -> Filter:
    for known_type, field in IN_CHARGE_FIELDS:
        if known_type is case_type:
            return {field: person_id}
    return {"$or": [{"taken_over_by": person_id}, {"taken_over_by": None, "by": person_id}]}


def _pass_records(handover: HandedOverWork, context: Context, session: ClientSession) -> None:
    def redirect_reminders(change: CaseChange) -> None:
        change.record["taken_over_by"] = handover.successor_id

    for case_type, field in IN_CHARGE_FIELDS:
        records = CaseRepository(case_type, context, session)
        for row in list_in_charge(case_type, handover.predecessor_id, handover.paths, context):
            # A record that refuses every edit stays as it is, and does not hold up the desk.
            with suppress(Refusal):
                records.edit(row["_id"], {field: handover.successor_id}, by=SYSTEM)
    for case_type in REMINDING_TYPES:
        records = CaseRepository(case_type, context, session)
        for row in list_in_charge(case_type, handover.predecessor_id, handover.paths, context):
            records.update(row["_id"], redirect_reminders, by=SYSTEM)
