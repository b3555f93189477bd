"""The optional areas of the activities service, which pages show once they have a record."""

from shared.replicas.usage import Users
from shared.storage.mongo import Db


def find_users(database: Db) -> Users:
    venues = {"_id": {"$in": database["kiosks"].distinct("place_id")}}
    return {
        "kiosks": database["cases"].distinct("organisation_id", venues),
        "archives": database["archives"].distinct("organisation_id"),
    }
