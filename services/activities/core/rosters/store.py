"""Look up the towns of the volunteers on a roster."""

from collections.abc import Collection

from shared.storage.mongo import Db


def find_towns(database: Db, volunteer_ids: Collection[str]) -> dict[str, str]:
    """Return each volunteer's town by name, in two queries. A deleted account has none.

    A village's volunteer gets the town above it. A volunteer of the county's own office is in no
    town, and gets the name of that office.
    """
    if not volunteer_ids:
        return {}
    query = {"_id": {"$in": [*volunteer_ids]}, "closed": {"$ne": "erased"}}
    lineages = {
        person["_id"]: person["organisation_path"].strip("/").split("/")
        for person in database["people"].find(query, ["organisation_path"])
    }
    ids = sorted({key for lineage in lineages.values() for key in lineage})
    rows = database["organisations"].find({"_id": {"$in": ids}}, ["name", "level"])
    organisations = {row["_id"]: row for row in rows}
    towns = {}
    for volunteer_id, lineage in lineages.items():
        known = [organisations[key] for key in lineage if key in organisations]
        if known:
            town = next((row for row in reversed(known) if row.get("level") == "town"), known[-1])
            towns[volunteer_id] = town["name"]
    return towns
