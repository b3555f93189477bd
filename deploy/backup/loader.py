"""Load a backup into an empty installation. An interrupted restore starts again from scratch.

During a restore, a "restore" marker in each database's ``format`` collection blocks the services.
"""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from importlib import import_module
from itertools import groupby

from pymongo import WriteConcern
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from deploy.backup.contents import Document, DocumentBatch, Manifest
from deploy.backup.encryption import Unreadable
from deploy.backup.snapshot import Client
from deploy.backup.writer import DATABASES, Progress
from deploy.data_folder.contents import list_own_records, summarise
from deploy.data_folder.removal import drop_databases
from shared.contracts.catalogue import SERVICES
from shared.storage import kernel
from shared.storage.format import Format

_FORMAT = "format"
_RESTORE_MARKER = "restore"
_TIMEOUT_SECONDS = 20.0
_INDEX_BUILDS = 2
_ADDED_BY_THE_SERVER = ("v", "ns")
_WAY_BACK = (
    "Nothing was changed.\n"
    "To go back to this backup, add --replace, which first backs up the present data "
    '(docs/operate/backup.md, "Go back to a backup").'
)


class NotEmpty(Exception):
    """Raised when a restore would overwrite data; the message says how to go on."""


def require_supported_format(manifest: Manifest) -> None:
    """Raise Unreadable if a newer release wrote the data."""
    for name in SERVICES:
        supported: Format = import_module(f"services.{name}.store.format").FORMAT
        if (version := manifest.formats.get(f"kindhours_{name}", 0)) > supported.version:
            raise Unreadable(
                f"a newer release of Kindhours wrote this backup: its {name} data has "
                f"format {version}, but this release supports {supported.version}. Restore it "
                "with the newer release"
            )


def require_stopped(client: Client) -> None:
    """Raise NotEmpty if services are still running after a short wait."""
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while processes := [
        heartbeat["_id"] for name in DATABASES for heartbeat in kernel.live_workers(client[name])
    ]:
        if time.monotonic() > deadline:
            raise NotEmpty(f"services are still running ({', '.join(processes)}): stop them first")
        time.sleep(0.5)


def require_empty(client: Client) -> None:
    """Raise NotEmpty if there is data, or if services are still running after a short wait."""
    require_stopped(client)
    if records := list_own_records(client):
        raise NotEmpty(f"this installation is not empty: it has {summarise(records)}. {_WAY_BACK}")


def load(
    client: Client,
    manifest: Manifest,
    parts: Iterator[DocumentBatch],
    progress: Progress,
    before_release: Callable[[], object] = lambda: None,
    *,
    is_backed_up: bool = False,
) -> None:
    """Insert all documents into an installation that is empty, or whose data ``is_backed_up``.

    Reading the next batch, inserting, and indexing the finished collections happen side by side.
    The services stay blocked until ``before_release`` has returned. Raises HoldsRecords.
    """

    def block_services() -> None:
        _update_markers(
            client,
            lambda rows, session: rows.replace_one(
                {"_id": _RESTORE_MARKER}, {}, upsert=True, session=session
            ),
        )

    drop_databases(client, is_backed_up=is_backed_up, before_dropping=block_services)
    _create_collections(client, manifest)
    indexes = {
        f"{collection['database']}.{collection['name']}": collection["indexes"]
        for collection in manifest.collections
    }
    done = 0
    builds = []
    with _pool(1) as inserter, _pool(_INDEX_BUILDS) as indexer:
        for name, batches in groupby(parts, lambda part: part.of):
            inserted: Future[None] | None = None
            for part in batches:
                previous = inserted
                inserted = inserter.submit(_insert, client, part)
                if previous:
                    previous.result()
                done += len(part.data)
                progress(done, manifest.bytes)
            if inserted:
                inserted.result()
            builds.append(indexer.submit(_build_indexes, client, name, indexes.pop(name, [])))
        # The collections that are left had no batch of documents.
        builds += [indexer.submit(_build_indexes, client, *empty) for empty in indexes.items()]
        for build in builds:
            build.result()
    before_release()
    _update_markers(
        client, lambda rows, session: rows.delete_one({"_id": _RESTORE_MARKER}, session=session)
    )


@contextmanager
def _pool(threads: int) -> Iterator[ThreadPoolExecutor]:
    """Yield a pool that starts no more work after an error."""
    pool = ThreadPoolExecutor(threads)
    try:
        yield pool
    finally:
        pool.shutdown(cancel_futures=True)


def _insert(client: Client, part: DocumentBatch) -> None:
    database, _, name = part.of.partition(".")
    # Do not wait for a majority: the final ``_update_markers`` makes these writes durable.
    rows = client[database].get_collection(name, write_concern=WriteConcern(1))
    rows.insert_many(part.documents(), ordered=False)


def _build_indexes(client: Client, full_name: str, indexes: list[Document]) -> None:
    database, _, name = full_name.partition(".")
    if specs := [_index_spec(index) for index in indexes if index["name"] != "_id_"]:
        client[database].command("createIndexes", name, indexes=specs)


def _create_collections(client: Client, manifest: Manifest) -> None:
    for collection in manifest.collections:
        if collection["name"] != _FORMAT:
            client[collection["database"]].create_collection(
                collection["name"], **collection["options"]
            )


def _update_markers(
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


def _index_spec(index: Document) -> Document:
    return {key: value for key, value in index.items() if key not in _ADDED_BY_THE_SERVER}
