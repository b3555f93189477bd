"""Follow changes to people's accounts: end lapsed seats and invitations, and keep exclusions.

The access rules already ignore a lapsed seat or invitation. Ending it here records that and
notifies the desk.
"""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases.exclusions import exclude_people
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.casework.rights_desk.cases.policy import SUSPENDED, invitation_filter
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.casework.rights_desk.domain.desks import is_named_in
from services.registers.casework.rights_desk.domain.errors import NotAnAdviser
from services.registers.casework.rights_desk.domain.ties import deactivated_at
from services.registers.context import Context
from shared.cases import SYSTEM, CaseChange, CaseRepository, Record
from shared.cases.refusals import StepTaken
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.people.departures import Departure


def end_lapsed_seats(*, context: Context) -> None:
    """End the appointments of members who have lost the role, even briefly. Safe to rerun."""
    appointments = CaseRepository(DESK_MEMBERS, context)
    for seat_id in context.store.desks.lapsed_seat_ids():
        with suppress(StepTaken):
            appointments.apply(seat_id, "end", by=SYSTEM)


def end_lapsed_invitations(person_ids: Sequence[str], context: Context) -> None:
    """End the invitations of those of the people who were deactivated since. Safe to rerun."""
    for case_type in desk_types():
        cases = CaseRepository(case_type, context)
        where = {"advisers.id": {"$in": person_ids}, "locked_at": None}
        for case in cases.iterate(where, by=SYSTEM):
            for invitation in case["advisers"]:
                adviser = context.store.replicas.person(invitation["id"]) or {}
                if deactivated_at(adviser) > invitation["at"]:
                    with suppress(NotAnAdviser, StepTaken):
                        values = {"adviser_id": invitation["id"]}
                        cases.apply(case["_id"], "end_invitation", values, by=SYSTEM)


def suspend_invitations(
    adviser_id: str, departures: Sequence[Departure], context: Context, session: ClientSession
) -> None:
    """Suspend the invitations that an adviser had when she lost these roles."""

    def suspend(change: CaseChange) -> None:
        change.record[SUSPENDED] = [*change.record.get(SUSPENDED, ()), adviser_id]

    for case_type in desk_types():
        cases = CaseRepository(case_type, context, session)
        ids = [
            row["_id"] for row in cases.iterate(invitation_filter(adviser_id, context), by=SYSTEM)
        ]
        # Unlike a list's rows, these show a locked case's advisers, whom unlocking would let in.
        for case in cases.list_stored(ids, by=SYSTEM).values():
            since = next(row["at"] for row in case["advisers"] if row["id"] == adviser_id)
            if context.store.replicas.is_suspended_by(departures, case, since):
                cases.update(case["_id"], suspend, by=SYSTEM)


def exclude_before_renaming(states: Sequence[Record], context: Context) -> None:
    """Exclude by id those whom ``keep_from`` names, before a change loses the name.

    Call this before storing the states. A name is lost by a correction, an erasure or a merge.

    ``states`` are the data of incoming volunteer events. ``has_keep_from`` is a searchable flag for
    the encrypted text. Locked cases are skipped, because their text cannot be read.
    """
    if not (names := _changing_names(states, context)):
        return
    for case_type in desk_types():
        # Lists disclose an encrypted field only if ``list_fields`` names it.
        cases = CaseRepository(replace(case_type, list_fields=("keep_from",)), context)
        for case in cases.iterate({"has_keep_from": True, "locked_at": None}, by=SYSTEM):
            text = case.get("keep_from") or ""
            if ids := [key for key in names if any(is_named_in(name, text) for name in names[key])]:
                cases.update(case["_id"], partial(exclude_people, person_ids=ids), by=SYSTEM)


def _changing_names(states: Sequence[Record], context: Context) -> dict[str, set[str]]:
    """Return the old and new names of those who are renamed or merged into another."""
    names: dict[str, set[str]] = defaultdict(set)
    for state in states:
        names[state["volunteer_id"]].add(state["name"])
    for key, row in context.store.replicas.people(names).items():
        names[key].add(row["name"])
    merged = {state["volunteer_id"] for state in states if state.get("merged_into")}
    return {key: own - {ERASED_NAME} for key, own in names.items() if len(own) > 1 or key in merged}
