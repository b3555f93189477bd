"""Fill an empty installation from a backup. Cut off, it is begun again from the start.

Meanwhile each database has the record "restore" in its collection ``format``: nobody serves then.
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
"""What a service writes that nobody uses."""
_PATIENCE_SECONDS = 20.0
_ADDED_BY_THE_SERVER = ("v", "ns")


class NotEmpty(Exception):
    """Raised when somebody's data would be lost; says what stands there."""


def must_be_known(manifest: Manifest) -> None:
    """Raises Unreadable when a newer release made this data."""
    for name in SERVICES:
        wanted: Format = import_module(f"services.{name}.store.format").FORMAT
        if (found := manifest.formats.get(f"kindhours_{name}", 0)) > wanted.version:
            raise Unreadable(
                f"a newer release of Kindhours wrote this backup: its {name} have format {found}, "
                f"this release knows {wanted.version}. Restore it with the newer one"
            )


def must_be_empty(client: Client) -> None:
    """Raises NotEmpty, also when services are at work; those just ending are waited for."""
    deadline = time.monotonic() + _PATIENCE_SECONDS
    while found := [one["_id"] for name in DATABASES for one in kernel.beats(client[name])]:
        if time.monotonic() > deadline:
            raise NotEmpty(f"services are at work here ({', '.join(found)}): end them first")
        time.sleep(0.5)
    if any(client[name][_FORMAT].find_one(_MARK) for name in DATABASES):
        return  # a restore was cut off
    if standing := [line for name in DATABASES for line in _standing(client, name)]:
        raise NotEmpty(f"this installation is not empty: it has {', '.join(standing)}")


def load(client: Client, manifest: Manifest, parts: Iterator[Part], progress: Progress) -> None:
    """Write all of it, then its indexes. ``must_be_empty`` was asked before."""
    _everywhere(client, lambda rows, at: rows.replace_one({"_id": _MARK}, {}, True, session=at))
    _make_room(client, manifest)
    done = 0
    for part in parts:
        database, _, name = part.of.partition(".")
        rows = client[database].get_collection(name, write_concern=WriteConcern(1))
        rows.insert_many(part.documents(), ordered=False)
        done += len(part.data)
        progress(done, manifest.bytes)
    for one in manifest.collections:
        indexes = [_plain(index) for index in one["indexes"] if index["name"] != "_id_"]
        if indexes:
            client[one["database"]].command("createIndexes", one["name"], indexes=indexes)
    _everywhere(client, lambda rows, at: rows.delete_one({"_id": _MARK}, session=at))


def _standing(client: Client, database: str) -> Iterator[str]:
    """What people have put there: ``4 kindhours_volunteers.people``."""
    for name in sorted(client[database].list_collection_names()):
        if name not in _OF_ITSELF and (count := client[database][name].estimated_document_count()):
            yield f"{count:,} {database}.{name}"


def _make_room(client: Client, manifest: Manifest) -> None:
    """Only the marks stay, and all collections are made, with their options."""
    for database in DATABASES:
        for name in set(client[database].list_collection_names()) - {_FORMAT}:
            client[database].drop_collection(name)
        client[database][_FORMAT].delete_many({"_id": {"$ne": _MARK}})
    for one in manifest.collections:
        if one["name"] != _FORMAT:
            client[one["database"]].create_collection(one["name"], **one["options"])


def _everywhere(
    client: Client, work: Callable[[Collection[Document], ClientSession], object]
) -> None:
    """Change the mark in all databases at once, by everybody known: what came before is, too."""

    def change(session: ClientSession) -> None:
        for name in DATABASES:
            work(client[name][_FORMAT], session)

    with client.start_session() as session:
        session.with_transaction(change, write_concern=WriteConcern("majority", j=True))


def _plain(index: Document) -> Document:
    return {key: value for key, value in index.items() if key not in _ADDED_BY_THE_SERVER}
