"""The optional areas of the registers service, which pages show once they have a record."""

from shared.replicas.usage import TREE_SOURCES, Users
from shared.storage.mongo import Db

_COLLECTIONS = {
    "venues": "places",
    "awards": "awards",
    "committee": "committee_terms",
    "projects": "projects",
    "calls": "calls",
    "proposals": "applications",
    "notices": "office_notices",
    "returns": "returns",
    "archives": "archives",
}
SOURCES = {
    **TREE_SOURCES,
    **{name: ["organisation_id"] for name in _COLLECTIONS.values()},
    **{name: ["organisation_id", "year", "end_year"] for name in ("plans", "tasks")},
}


def find_users(database: Db, year: int) -> Users:
    """Return the organisations by area. Only the plan of ``year`` counts: the menu opens that."""
    users = {
        area: database[name].distinct("organisation_id") for area, name in _COLLECTIONS.items()
    }
    # Sending notices is a main job, but only with an organisation below to receive them.
    users["notices"] += filter(None, database["organisations"].distinct("parent_id"))
    annual = {"year": year, "end_year": None}
    users["plan"] = [
        key
        for name in ("plans", "tasks")
        for key in database[name].distinct("organisation_id", annual)
    ]
    return users
