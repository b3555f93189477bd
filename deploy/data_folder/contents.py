"""Ask the databases what they hold. Files beside them are no evidence: they outlive the data."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from pymongo import MongoClient
from pymongo.errors import PyMongoError

from deploy.local.mongo_only import serve_mongo
from deploy.local.processes import StartFailed
from shared.contracts.catalogue import SERVICES
from shared.health import stored_secrets
from shared.replicas import counting_rules
from shared.storage import cache_version, kernel, leases, outbox
from shared.storage import format as storage_format
from shared.storage.client import PrimaryClient
from shared.storage.mongo import Db, Document, estimate_count

Client = MongoClient[Document]
UNREADABLE = "databases that could not be opened"

_SYSTEM_COLLECTIONS = {
    storage_format.COLLECTION,
    cache_version.COLLECTION,
    kernel.HEARTBEATS,
    leases.COLLECTION,
    kernel.BUS_STATUS,
    "setup",
    stored_secrets.COLLECTION,
}
"""Collections that any service may write to even in an unused installation."""
_WRITTEN_BY_JOBS = {
    "volunteers": {counting_rules.COLLECTION},
    "activities": {counting_rules.COLLECTION},
    "hours": {counting_rules.COLLECTION, outbox.HISTORY, "looks"},
    "notifications": {"retention"},
    "registers": {"case_releases"},
}
"""Collections that a service's jobs fill by themselves, seconds or hours after the first start."""
_UNFINISHED_EXAMPLE = {"_id": "unfinished_example"}


class Unreadable(Exception):
    """Raised when a folder's databases cannot be opened, so that they may hold anything."""


def has_databases(folder: Path) -> bool:
    return (folder / "mongo").exists()


def has_data_files(folder: Path) -> bool:
    """Return whether MongoDB has written anything. Raises OSError if that cannot be seen."""
    data = folder / "mongo/data"
    return data.is_symlink() or (data.exists() and any(data.iterdir()))


@contextmanager
def open_stopped(folder: Path) -> Iterator[Client]:
    """Open the databases of a folder whose lock the caller holds. Raises Unreadable."""
    try:
        with serve_mongo(folder) as uri, PrimaryClient(uri, tz_aware=True) as client:
            yield client
    except (StartFailed, PyMongoError) as error:
        raise Unreadable(str(error)) from error


def find_own_records(folder: Path) -> list[str]:
    """Do as ``list_own_records`` for a folder whose lock the caller holds."""
    if not has_data_files(folder):
        return []
    try:
        with open_stopped(folder) as client:
            return list_own_records(client)
    except Unreadable:
        return [UNREADABLE]


def list_own_records(client: Client) -> list[str]:
    """Describe the records that may be somebody's own, which is all of them, with two exceptions.

    Nobody has been let into an unfinished example or a partly loaded backup.
    """
    databases = {service: client[f"kindhours_{service}"] for service in SERVICES}
    if is_unfinished_example(client) or all(map(storage_format.is_restoring, databases.values())):
        return []
    return [
        line
        for service, database in databases.items()
        for line in describe_user_data(service, database)
    ]


def describe_user_data(service: str, database: Db) -> Iterator[str]:
    """Describe each collection that holds user data, such as ``4 kindhours_volunteers.people``."""
    names = set(database.list_collection_names()) - _SYSTEM_COLLECTIONS - _WRITTEN_BY_JOBS[service]
    for name in sorted(names):
        rows = database[name]
        if rows.find_one({}, ["_id"]):  # the estimate can be 0 after a power cut
            yield f"{estimate_count(rows) or rows.count_documents({}):,} {database.name}.{name}"


def summarise(records: list[str]) -> str:
    if len(records) > 2:
        return f"{records[0]} and {len(records) - 1} more collections"
    return " and ".join(records)


def is_unfinished_example(client: Client) -> bool:
    return client.kindhours_volunteers[kernel.BUS_STATUS].find_one(_UNFINISHED_EXAMPLE) is not None


def record_example_begun(client: Client) -> None:
    """Note in the new databases that they are closed to visitors and get only made-up records."""
    status = client.kindhours_volunteers[kernel.BUS_STATUS]
    status.replace_one(_UNFINISHED_EXAMPLE, {}, upsert=True)


def record_opening(client: Client) -> None:
    """Withdraw that note. This must come before the first visitor."""
    client.kindhours_volunteers[kernel.BUS_STATUS].delete_one(_UNFINISHED_EXAMPLE)
