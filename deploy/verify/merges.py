"""Check that hours are with the right profile after merges of duplicates (invariants I3, I7)."""

from collections.abc import Iterator

from deploy.verify.findings import check
from deploy.verify.readers import Databases, Document, active_credit, journals


def _merged_people(databases: Databases) -> dict[str, Document]:
    rows = databases.volunteers["people"].find(
        {"merge_targets.0": {"$exists": True}},
        ["merged_into", "merge_targets", "merge_history"],
        session=databases.session,
    )
    return {row["_id"]: row for row in rows}


@check("I3")
def check_moves_supported(databases: Databases) -> Iterator[str]:
    """Check that hours only moved to a profile that their original one was merged into."""
    people = _merged_people(databases)
    moved = {"merged_from": {"$exists": True}, **databases.scope.journals}
    for row in databases.hours["journals"].find(moved, session=databases.session):
        origin = row["merged_from"]
        if row["volunteer_id"] not in (origin, *people.get(origin, {}).get("merge_targets", ())):
            yield f"journal {row['_id']} moved to {row['volunteer_id']} without a merge"


@check("I7")
def check_merges_followed(databases: Databases) -> Iterator[str]:
    """Check that the hours credited before a merge, or its undoing, have been moved."""
    people = _merged_people(databases)
    if not people:
        return
    for origin, chains in journals(databases, by_origin=True):
        if (person := people.get(origin)) and person.get("merge_history"):  # erasure removes it
            holder = person["merged_into"] or origin
            since = person["merge_history"][-1]["at"]
            for credit in filter(None, map(active_credit, chains.values())):
                if credit["volunteer_id"] != holder and credit["at"] < since:
                    yield f"journal {credit['_id']} has not moved to {holder}"
