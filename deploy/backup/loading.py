"""Load a backup into an empty installation. An interrupted restore starts again from scratch.

During a restore, a "restore" marker in each database's ``format`` collection blocks the services.
"""

import time
from collections.abc import Callable, Iterator
from importlib import import_module

from pymongo import WriteConcern
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from deploy.backup.contents import Document, Manifest, Part
from deploy.backup.moment import Client
from deploy.backup.sealing import Unreadable
from deploy.backup.writing import DATABASES, Progress
from services.volunteers.store import setup
from shared.contracts.catalogue import SERVICES
from shared.storage import kernel, leases
from shared.storage.format import Format

_FORMAT, _MARK = "format", "restore"
_OF_ITSELF = {_FORMAT, kernel.BEATS, leases.COLLECTION, kernel.SEEN, setup.COLLECTION}
"""Collections that the services write to even in an unused installation."""
_PATIENCE_SECONDS = 20.0
_ADDED_BY_THE_SERVER = ("v", "ns")


class NotEmpty(Exception):
    """Raised when a restore would overwrite data; the message lists that data."""


def must_be_known(manifest: Manifest) -> None:
    """Raise Unreadable if a newer release wrote the data."""
    for name in SERVICES:
        supported: Format = import_module(f"services.{name}.store.format").FORMAT
        if (version := manifest.formats.get(f"kindhours_{name}", 0)) > supported.version:
            raise Unreadable(
                f"a newer release of Kindhours wrote this backup: its {name} data has "
                f"format {version}, but this release supports {supported.version}. Restore it "
                "with the newer release"
            )


def must_be_empty(client: Client) -> None:
    """Raise NotEmpty if there is data, or if services are still running after a short wait."""
    deadline = time.monotonic() + _PATIENCE_SECONDS
    while processes := [
        heartbeat["_id"] for name in DATABASES for heartbeat in kernel.beats(client[name])
    ]:
        if time.monotonic() > deadline:
            raise NotEmpty(f"services are still running ({', '.join(processes)}): stop them first")
        time.sleep(0.5)
    if any(client[name][_FORMAT].find_one(_MARK) for name in DATABASES):
        return  # an earlier restore was interrupted
    if existing := [line for name in DATABASES for line in _standing(client, name)]:
        raise NotEmpty(f"this installation is not empty: it has {', '.join(existing)}")


def load(client: Client, manifest: Manifest, parts: Iterator[Part], progress: Progress) -> None:
    """Insert all documents, then build the indexes. The installation must be empty."""
    _everywhere(
        client, lambda rows, session: rows.replace_one({"_id": _MARK}, {}, True, session=session)
    )
    _make_room(client, manifest)
    done = 0
    for part in parts:
        database, _, name = part.of.partition(".")
        rows = client[database].get_collection(name, write_concern=WriteConcern(1))
        rows.insert_many(part.documents(), ordered=False)
        done += len(part.data)
        progress(done, manifest.bytes)
    for collection in manifest.collections:
        indexes = [_plain(index) for index in collection["indexes"] if index["name"] != "_id_"]
        if indexes:
            client[collection["database"]].command(
                "createIndexes", collection["name"], indexes=indexes
            )
    _everywhere(client, lambda rows, session: rows.delete_one({"_id": _MARK}, session=session))


def _standing(client: Client, database: str) -> Iterator[str]:
    """Describe each collection that holds user data, such as ``4 kindhours_volunteers.people``."""
    for name in sorted(client[database].list_collection_names()):
        if name not in _OF_ITSELF and (count := client[database][name].estimated_document_count()):
            yield f"{count:,} {database}.{name}"


def _make_room(client: Client, manifest: Manifest) -> None:
    """Delete everything but the restore markers, then create the backup's collections."""
    for database in DATABASES:
        for name in set(client[database].list_collection_names()) - {_FORMAT}:
            client[database].drop_collection(name)
        client[database][_FORMAT].delete_many({"_id": {"$ne": _MARK}})
    for collection in manifest.collections:
        if collection["name"] != _FORMAT:
            client[collection["database"]].create_collection(
                collection["name"], **collection["options"]
            )


def _everywhere(
    client: Client, work: Callable[[Collection[Document], ClientSession], object]
) -> None:
    """Change the marker in all databases in one transaction.

    The majority write concern also makes all earlier writes durable.
    """

    def change(session: ClientSession) -> None:
        for name in DATABASES:
            work(client[name][_FORMAT], session)

    with client.start_session() as session:
        session.with_transaction(change, write_concern=WriteConcern("majority", j=True))


def _plain(index: Document) -> Document:
    return {key: value for key, value in index.items() if key not in _ADDED_BY_THE_SERVER}
