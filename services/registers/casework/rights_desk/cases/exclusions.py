"""Exclude people from a case, by id or because its ``keep_from`` names them.

``keep_from`` is the reporter's free text on who must not know. An exclusion is permanent.
"""

from collections.abc import Iterable
from dataclasses import replace

from services.registers.casework.rights_desk.domain.desks import excluded_ids, is_named_in
from shared.cases import SYSTEM, CaseChange, CaseRepository, CaseType, Record


def exclude_where_named(appointment: CaseChange, case_type: CaseType) -> None:
    """Exclude a new desk member from the earlier cases that name them in ``keep_from``.

    A locked case's text cannot be read, so it counts as naming them: they could unlock it.
    """
    # Lists disclose an encrypted field only if ``list_fields`` names it.
    listing = replace(case_type, list_fields=("keep_from",))
    cases = CaseRepository.joining(appointment, listing)
    member = appointment.context.store.desks.person(appointment.record["volunteer_id"])
    for case in cases.iterate({"has_keep_from": True, "destroyed_at": None}, by=SYSTEM):
        if not case.has_content or must_not_know(member.name, case):
            cases.update(case["_id"], lambda change: exclude_people(change, [member.id]), by=SYSTEM)


def must_not_know(name: str, case: Record) -> bool:
    """Return whether a name appears in the case's text on who must not know of it."""
    return is_named_in(name, case.get("keep_from") or "")


def exclude_people(change: CaseChange, person_ids: Iterable[str]) -> None:
    """Add people to the case's exclusions."""
    new = sorted({*person_ids} - excluded_ids(change.record))
    rows = change.record.get("excluded_people") or []
    change.record["excluded_people"] = rows + [{"person_id": key} for key in new]
