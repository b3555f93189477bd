"""The organisations and people that take part in notices."""

from collections.abc import Iterable

from services.registers.context import Context
from services.registers.core.figures.domain.rows import organisation_id_of
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


def own_organisation_ids(by: Identity, context: Context) -> list[str]:
    """Return the organisations that the caller coordinates, and those merged into them."""
    replicas = context.store.replicas
    paths = by.paths("coordinator")
    ids = [organisation_id_of(path) for path in paths if path != "/"]
    if "/" in paths and (root := replicas.root()):
        ids.append(root["_id"])
    elif all(key in "".join(paths) for key in replicas.lineage(paths)):
        return ids  # nothing was merged into the lineage, which the search has cached
    return replicas.with_predecessors(ids)


def active_below(organisation: OrganisationReplica, context: Context) -> list[OrganisationReplica]:
    rows = context.store.replicas.within([organisation["path"]])
    return [row for row in rows if row["status"] == "active" and row["_id"] != organisation["_id"]]


def coordinators_of(
    organisations: Iterable[OrganisationReplica], context: Context
) -> dict[str, list[str]]:
    """Map each organisation to its active coordinators or, after a merger, its successor's."""
    replicas = context.store.replicas
    offices = {
        row["_id"]: (row.get("successor_id") and replicas.final_successor(row["_id"])) or row
        for row in organisations
    }
    staff = replicas.coordinators_by_organisation({office["_id"] for office in offices.values()})
    return {key: staff.get(office["_id"], []) for key, office in offices.items()}


def names_of(volunteer_ids: Iterable[str], context: Context) -> dict[str, str]:
    """Map people to their names, following merges. An erased person has none."""
    replicas = context.store.replicas
    people = replicas.people({*volunteer_ids})
    holders = replicas.people({key for row in people.values() if (key := row.get("merged_into"))})
    return {
        key: holders.get(row.get("merged_into") or "", row).get("name") or ""
        for key, row in people.items()
    }
