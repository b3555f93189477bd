"""Resolve a member's profile and villages across merges, and total her credited service."""

from collections.abc import Iterable

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Figure, period_of
from services.registers.records.committee.domain import Record
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.storage.rows import days_within


def profile_of(
    volunteer_id: str | None, context: Context, session: ClientSession | None = None
) -> Document | None:
    """Return the linked profile or, while that is merged, the one that was kept."""
    people = context.store.replicas.kept["people"]
    person = people.get(volunteer_id, session) if volunteer_id else None
    if person and person.get("merged_into"):
        return people.get(person["merged_into"], session) or person
    return person


def credited_hours(member: Record, year: int, context: Context) -> float | None:
    """Return the year's credited hours in any organisation, or None without a linked profile."""
    if (person := profile_of(member["volunteer_id"], context)) is None:
        return None
    figure = Figure("sum:minutes")
    rows = {"what": "presence", "who": person["_id"], "day": days_within(*period_of(year))}
    return figure.to_display_units(context.store.lines.sums.compute(figure, rows, rollup=None))


def villages_to_cover(organisation: Record, context: Context) -> list[OrganisationReplica]:
    """List the active villages at or below an organisation."""
    tree = context.store.replicas.within([organisation["path"]])
    return [row for row in tree if row["status"] == "active" and row["level"] == "village"]


def current_villages(ids: Iterable[str], context: Context) -> dict[str, OrganisationReplica]:
    """Map each village to itself or, after a merger, to its successor."""
    replicas = context.store.replicas
    return {
        key: (replicas.final_successor(key) or row) if row.get("successor_id") else row
        for key, row in replicas.organisations(sorted({*ids})).items()
    }


def village_names(members: Iterable[Record], context: Context) -> dict[str, list[str]]:
    """Map each member's id to the present names of her contact villages."""
    contacts = {member["_id"]: member["village_ids"] for member in members}
    villages = current_villages((key for ids in contacts.values() for key in ids), context)
    return {
        member_id: [*{villages[key]["_id"]: villages[key]["name"] for key in ids}.values()]
        for member_id, ids in contacts.items()
    }
