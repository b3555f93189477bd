"""The optional areas of the hours service, which pages show once they have a record."""

from shared.replicas.usage import TREE_SOURCES, Users
from shared.storage.mongo import Db

_COLLECTIONS = {
    "training": "trainings",
    "honours": "honours",
    "evaluations": "evaluations",
    "rewards": "offers",
    "simulations": "trials",
}
SOURCES = TREE_SOURCES | {name: ["organisation_id"] for name in _COLLECTIONS.values()}


def find_users(database: Db) -> Users:
    return {area: database[name].distinct("organisation_id") for area, name in _COLLECTIONS.items()}
