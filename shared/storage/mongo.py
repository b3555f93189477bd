"""Connect a service to MongoDB, and choose the moment that its queries see."""

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NamedTuple

from bson import Timestamp
from pymongo import network_layer, timeout
from pymongo.collection import Collection
from pymongo.database import Database
from pymongo.read_concern import ReadConcern

from shared.security import common_keys
from shared.settings import Settings
from shared.storage.cached_collections import ServiceDatabase
from shared.storage.client import PrimaryClient
from shared.storage.read_cache import cached_reads
from shared.storage.transactions import RETRY_TIMEOUT_SECONDS as RETRY_TIMEOUT_SECONDS
from shared.storage.transactions import Busy as Busy
from shared.storage.transactions import transaction as transaction

Document = dict[str, Any]
Db = Database[Document]

_PIN_SECONDS = 240.0  # leaves the last query a minute of MongoDB's five minutes of history


class _Pin(NamedTuple):
    """The cluster time that queries read, until a time of the monotonic clock."""

    at: Timestamp
    until: float


_pin: ContextVar[_Pin | None] = ContextVar("pinned_snapshot", default=None)


class _Monitoring(NamedTuple):
    """The seconds that add up to the longest wait for a server that has gone silent."""

    between_checks: int
    for_reply: int
    # A blocked read wakes this often to see whether a failed check has cancelled it. The driver's
    # default of 0.5 seconds accounts for a third of an idle worker's CPU time.
    between_wake_ups: int


# Short limits cost idle CPU, so they apply only if there is another member to turn to.
_SINGLE_SERVER = _Monitoring(10, 5, 5)
_CLUSTER = _Monitoring(2, 3, 1)
_CLUSTER_URI = re.compile(r"mongodb\+srv://|mongodb://(?:[^/@]*@)?[^/@?]*,[^/@?]*(?:[/?]|$)")
network_layer._POLL_TIMEOUT = _SINGLE_SERVER.between_wake_ups


class _SnapshotReads(ReadConcern):
    """A read concern that is chosen when a query is sent, because stores keep their collections."""

    @property
    def document(self) -> Document:
        if (pin := _pin.get()) and time.monotonic() < pin.until:
            return {"level": "snapshot", "atClusterTime": pin.at}
        return {"level": "snapshot"}


def connect(settings: Settings, *, snapshot_reads: bool = True) -> Db:
    """Return the service's database, with UTC datetimes. Requests wait 5 seconds for a primary.

    Reads and writes use majority concern, so a failover cannot roll back data that has already
    appeared in events, emails or pages.

    With ``snapshot_reads``, each query also sees one moment, so a record that changes during a scan
    is neither repeated nor skipped. Its cursor must be read within MongoDB's five minutes of
    history; ``scans.scan`` serves slower loops.
    """
    if settings.index_keys:
        common_keys.use_keys(settings.index_keys)
    monitoring = _CLUSTER if _CLUSTER_URI.match(settings.mongo_uri) else _SINGLE_SERVER
    network_layer._POLL_TIMEOUT = monitoring.between_wake_ups
    client = PrimaryClient(
        settings.mongo_uri,
        tz_aware=True,
        readConcernLevel="majority",
        serverSelectionTimeoutMS=5000,
        heartbeatFrequencyMS=monitoring.between_checks * 1000,
        connectTimeoutMS=monitoring.for_reply * 1000,
        socketTimeoutMS=30000,
        # Streaming mode would add two threads per process that wake twice a second.
        serverMonitoringMode="poll",
        appname=settings.service,
        connect=False,
    )
    read_concern = _SnapshotReads("snapshot") if snapshot_reads else None
    return ServiceDatabase(
        client, settings.mongo_database, settings.service, read_concern=read_concern
    )


def without_snapshots(database: Db) -> Db:
    """Return the database for change streams, and for scans that may take any length of time.

    Such a scan must follow an order in which no record moves: by ``_id``, or as stored.
    """
    return database.with_options(read_concern=ReadConcern("majority"))


def committed_time(database: Db) -> Timestamp | None:
    """Return the time of the newest write that queries see, if the server reports it."""
    committed = database.command("hello").get("lastWrite", {}).get("majorityOpTime")
    return committed["ts"] if committed else None


@contextmanager
def one_snapshot(database: Db) -> Iterator[None]:
    """Let all queries outside transactions see the present moment, and none of the later writes.

    After four minutes, each query sees its own moment again, because MongoDB's history runs out.
    """
    at = committed_time(database)
    token = _pin.set(_Pin(at, time.monotonic() + _PIN_SECONDS) if at else None)
    try:
        with cached_reads(is_pinned=True):
            yield
    finally:
        _pin.reset(token)


@contextmanager
def query_deadline(deadline: float) -> Iterator[None]:
    """Let queries fail once the monotonic clock has passed ``deadline``."""
    with timeout(max(deadline - time.monotonic(), 1e-6)):  # 0 would mean no limit
        yield


def estimate_count(collection: Collection[Document]) -> int:
    """Estimate the number of documents without reading any, also on a snapshot connection."""
    return collection.with_options(read_concern=ReadConcern()).estimated_document_count()
