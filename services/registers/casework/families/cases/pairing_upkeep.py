"""Update pairings when their helpers' accounts are closed or unmerged, or leave a team or role."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.families import PAIRINGS
from services.registers.casework.families.cases.screenings import destroy_checks_of
from services.registers.casework.families.cases.team_members import remove_decision
from services.registers.casework.families.store import (
    CONFIRMED,
    DECLINED,
    REGRANTS,
    held_by,
    suspension_changes,
)
from services.registers.context import Context
from shared.cases import SYSTEM, CaseChange, CaseRepository, Record
from shared.people.departures import Departure


def follow_closed_accounts(people: Iterable[Record], context: Context) -> None:
    """End the pairings of people who have died or were erased. Safe to rerun."""
    closed_ids: list[str] = []
    erased_ids: list[str] = []
    for person in people:
        ids = [person["volunteer_id"], *person.get("merged_ids", ())]
        if person.get("closed"):
            closed_ids += ids
        if person.get("closed") == "erased":
            erased_ids += ids
    if closed_ids:
        _end_pairings_of(closed_ids, context)
    if erased_ids:
        destroy_checks_of(erased_ids, context)


def drop_undone_regrants(people: Iterable[Record], context: Context) -> None:
    """Remove the regrants of undone merges, which no longer give access anyway. Safe to rerun."""

    def drop(change: CaseChange) -> None:
        change.record[REGRANTS] = [
            row
            for row in change.record[REGRANTS]
            if row["to_id"] in (context.store.replicas.person(row["from_id"]) or {})["merge_chain"]
        ]

    # ``merge_targets`` outlasts an undo, whereas ``merge_chain`` has only the merges in force.
    if ids := [person["volunteer_id"] for person in people if person.get("merge_targets")]:
        pairings = CaseRepository(PAIRINGS, context)
        where = {f"{REGRANTS}.from_id": {"$in": ids}, "status": "open"}
        for pairing in pairings.iterate(where, by=SYSTEM):
            pairings.update(pairing["_id"], drop, by=SYSTEM)


def drop_former_members(people: Iterable[Record], context: Context) -> None:
    """Remove the decisions on people who are no longer in a pairing's team. Safe to rerun.

    A merged profile keeps its own, which open nothing unless the merge is undone.
    """
    ids = [person["volunteer_id"] for person in people]
    pairings = CaseRepository(PAIRINGS, context)
    where = {"$or": [{name: {"$in": ids}} for name in (CONFIRMED, DECLINED)], "status": "open"}
    for pairing in pairings.iterate(where, by=SYSTEM):
        decided = {*pairing.get(CONFIRMED, ()), *pairing.get(DECLINED, ())}.intersection(ids)
        for key, person in context.store.replicas.people(decided).items():
            is_member = person.get("merged_into") or pairing["team_id"] in person["team_ids"]
            if person.get("closed") or not is_member:
                pairings.update(pairing["_id"], partial(remove_decision, key), by=SYSTEM)


def suspend_pairings(
    volunteer_id: str, departures: Sequence[Departure], context: Context, session: ClientSession
) -> None:
    """Suspend the pairings that a person had when she lost these roles."""

    def suspend(change: CaseChange) -> None:
        change.record.update(suspension_changes(change.record, volunteer_id))

    pairings = CaseRepository(PAIRINGS, context, session)
    for pairing in pairings.iterate(held_by(volunteer_id), by=SYSTEM):
        changed_at = _find_last_grant(pairing, pairings)
        if context.store.replicas.is_suspended_by(departures, pairing, pairing["at"], changed_at):
            pairings.update(pairing["_id"], suspend, by=SYSTEM)


def _find_last_grant(pairing: Record, pairings: CaseRepository) -> datetime:
    """Return a time after which nobody was named or confirmed as the pairing's visitor."""
    if pairing.get("locked_at"):  # its history cannot be read
        return datetime.max.replace(tzinfo=UTC)
    page = pairings.history(pairing["_id"], by=SYSTEM)
    times: list[datetime] = [
        entry.at
        for entry in page["items"]
        if entry.transition or entry.values.keys() & {"volunteer_id", "team_id", "visitors"}
    ]
    if page["next_cursor"]:  # the older entries are not read
        times.append(page["items"][-1].at)
    created_at: datetime = pairing["at"]
    return max([created_at, *times])


def _end_pairings_of(volunteer_ids: Sequence[str], context: Context) -> None:
    pairings = CaseRepository(PAIRINGS, context)
    where = {"volunteer_id": {"$in": volunteer_ids}, "status": "open"}
    for pairing in pairings.iterate(where, by=SYSTEM):
        pairings.apply(pairing["_id"], "end", by=SYSTEM)
