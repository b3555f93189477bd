"""Record the services' faults where ``kindhours watch`` does not run, as with the example.

The status page asks each service for its state. The API cannot, and reads these records.
"""

import threading
from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta

import pymongo
from pymongo.errors import PyMongoError

from shared.contracts.catalogue import SERVICES
from shared.health import store
from shared.health.checks import TIMEOUT_SECONDS
from shared.health.services import check_service
from shared.storage.client import PrimaryClient
from shared.storage.mongo import Document
from shared.time.clock import system_clock

_INTERVAL = timedelta(seconds=15)


def record_until(
    stop_requested: threading.Event,
    mongo_uri: str,
    each_round: Callable[[pymongo.MongoClient[Document]], None],
) -> None:
    """Keep the records current until the event is set, and leave none behind."""
    with PrimaryClient(mongo_uri, tz_aware=True, appname="run") as client:
        _forget_all(client)
        while not stop_requested.wait(_INTERVAL.total_seconds()):
            record_faults(client)
            each_round(client)
        _forget_all(client)


def record_faults(client: pymongo.MongoClient[Document]) -> None:
    """Record each service that is not healthy. Without MongoDB, the API itself fails."""
    records = client[f"kindhours_{store.SERVICE}"]
    with suppress(PyMongoError), pymongo.timeout(TIMEOUT_SECONDS):
        for service in SERVICES:
            now = system_clock()
            check = check_service(service, client[f"kindhours_{service}"], now)
            if check.status == "ok":
                store.forget(records, service)
            else:
                store.record(records, check, now, valid_for=None)


def record_watch_start(mongo_uri: str) -> None:
    """Record that ``kindhours watch`` takes over. Its first round may be half a minute away."""
    with PrimaryClient(mongo_uri, appname="run") as client:
        store.record_watch_start(client[f"kindhours_{store.SERVICE}"], system_clock())


def _forget_all(client: pymongo.MongoClient[Document]) -> None:
    with suppress(PyMongoError), pymongo.timeout(TIMEOUT_SECONDS):
        for service in SERVICES:
            store.forget(client[f"kindhours_{store.SERVICE}"], service)
