"""The five services' handlers and jobs in one process, on a stopped installation's MongoDB."""

import gc
import logging
import os
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from datetime import datetime
from importlib import import_module
from itertools import count
from pathlib import Path
from typing import Any
from unittest.mock import patch

import orjson
import structlog
from pymongo import MongoClient

from deploy.local import keys
from deploy.local.mongo_only import run_mongo_only
from shared.background.jobs import Job
from shared.context import Context
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import Event, format_instant
from shared.messaging.batch import Handler, ReceivedEvent, process_received
from shared.messaging.outcomes import Done
from shared.settings import Settings
from shared.storage import outbox
from shared.storage.mongo import Db, Document
from tests.simulation.system import STORE_ARGUMENTS

_BATCH, _BACKLOG, _GATHERED = 1_000, 10, 250_000
_INBOX, _DIRECTORY = "notifications.tell_volunteer", "volunteers.replicate_service"
_CREDITS_ON_ROSTERS, _TURNOUT = "activities.keep_credit", "activities.count_turnout"
_SUBSCRIBED = {name: {kind.type for kind in kinds} for name, kinds in SUBSCRIPTIONS.items()}


class Services:
    """The services at the time ``now``.

    Nobody is notified of events before ``inbox_from``. Credits for the rosters are left in
    ``credits``, so that each sign-up is written only once. The statistics are updated in a second
    thread, and the directory for many weeks at once; ``finish`` completes both.
    """

    def __init__(
        self, client: MongoClient[Document], secrets: Mapping[str, str], now: datetime
    ) -> None:
        self.now = self.inbox_from = now
        self.databases: dict[str, Db] = {name: client[f"kindhours_{name}"] for name in SERVICES}
        self.contexts: dict[str, Context[Any, Any]] = {}
        self._handlers: dict[str, Handler] = {}
        self._jobs: dict[str, Job] = {}
        self._ids, self.counts_turnout = count(), True
        self.credits: list[Event] = []
        self._gathered: list[tuple[str, bytes]] = []
        self._thread, self._backlog = ThreadPoolExecutor(1), deque[Future[None]]()
        for service, database in self.databases.items():
            with patch.dict(os.environ, secrets):
                own = _module(service, "settings").read()
            store = _module(service, "store").Store(database, *STORE_ARGUMENTS[service](own))
            general = Settings(service, "", database.name, "", "", "http://kindhours.test")
            context = Context.from_settings(general, store, own, lambda: self.now)
            channels = {"by": tuple} if service == "notifications" else {}
            self.contexts[service] = context
            self._handlers |= _module(service, "consumers").handlers(context, **channels)
            jobs = _module(service, "jobs").jobs(context)
            self._jobs |= {f"{service}.{job.name}": job for job in jobs}

    def new_id(self) -> str:
        """Return an id that sorts by the simulated time."""
        return f"{int(self.now.timestamp()):08x}{next(self._ids):016x}"

    def publish(self, service: str, events: Sequence[Event]) -> None:
        """Add events to the service's history, and deliver them and all that follow from them."""
        if events:
            messages = outbox.build_messages([{outbox.FIELD: outbox.pack_events(events)}])
            outbox.archive_messages(self.databases[service], messages)
            self._deliver(events)
            self.relay()

    def relay(self) -> None:
        """Deliver the events in the outboxes until there are none."""
        while sum(map(self._relay_once, SERVICES)):
            pass

    def run_job(self, name: str) -> object:
        """Run a job such as ``hours.seal_books`` once, and return its result."""
        return self._jobs[name].work()

    def _relay_once(self, service: str) -> int:
        database = self.databases[service]
        waiting = outbox.list_pending_collections(database, _module(service, "store").OUTBOXES)
        for collection in waiting:
            records = outbox.pending(database, collection, _BATCH)
            outbox.archive_messages(database, outbox.build_messages(records))
            outbox.clear(database, collection, records)
            self._deliver(outbox.unpack_events(entry for row in records for entry in row["outbox"]))
        return len(waiting)

    def finish(self) -> None:
        """Complete the deliveries that were put off."""
        self._update_directory()
        while self._backlog:
            self._backlog.popleft().result()
        self.relay()

    def _deliver(self, events: Sequence[Event]) -> None:
        present = {event["type"] for event in events}
        for name in (name for name, types in _SUBSCRIBED.items() if types & present):
            own = [event for event in events if event["type"] in _SUBSCRIBED[name]]
            if name == _CREDITS_ON_ROSTERS:
                self.credits += own
            elif name == _TURNOUT and not self.counts_turnout:
                continue
            elif name == _DIRECTORY:
                self._gathered += ((row["data"]["volunteer_id"], _pack(row)) for row in own)
            elif name == _INBOX:
                since = format_instant(self.inbox_from)
                self._handle_later(name, [event for event in own if event["time"] >= since])
            elif name.startswith("registers."):
                self._handle_later(name, own)
            else:
                self._handle(name, own)
        if len(self._gathered) >= _GATHERED:
            self._update_directory()

    def _update_directory(self) -> None:
        gathered, self._gathered = sorted(self._gathered), []
        for first in range(0, len(gathered), _BATCH):
            events = [orjson.loads(body) for _, body in gathered[first : first + _BATCH]]
            self._handle_later(_DIRECTORY, events)

    def _handle_later(self, name: str, events: list[Event]) -> None:
        self._backlog.append(self._thread.submit(self._handle, name, events))
        if len(self._backlog) > _BACKLOG:
            self._backlog.popleft().result()

    def _handle(self, name: str, events: list[Event]) -> None:
        for first in range(0, len(events), _BATCH):
            received = [ReceivedEvent(event, None) for event in events[first : first + _BATCH]]
            outcomes = process_received(self._handlers[name], received)
            if failed := [outcome for outcome in outcomes if not isinstance(outcome, Done)]:
                raise RuntimeError(f"{name} refused an event: {failed[0]}")


def _pack(event: Event) -> bytes:
    """Serialise an event, and copy it out of the much larger buffer that orjson allocates."""
    return bytes(bytearray(orjson.dumps(event)))


def _module(service: str, name: str) -> Any:
    return import_module(f"services.{service}.{name}")


@contextmanager
def open_services(folder: Path, now: datetime) -> Iterator[Services]:
    """Start the MongoDB of the data folder, with a large cache, and the services on it."""
    with ExitStack() as stack:
        uri = stack.enter_context(run_mongo_only(folder))
        client = stack.enter_context(MongoClient[Document](uri, tz_aware=True, w=1))
        client.admin.command(
            "setParameter",
            wiredTigerEngineRuntimeConfig="cache_size=4G",
            transactionLifetimeLimitSeconds=600,
            minSnapshotHistoryWindowInSeconds=0,
        )
        services = Services(client, keys.load_or_generate(folder), now)
        stack.enter_context(patch("shared.ids.ObjectId", services.new_id))
        stack.callback(structlog.configure, **structlog.get_config())
        structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.WARNING))
        stack.callback(gc.set_threshold, *gc.get_threshold())
        gc.set_threshold(200_000)
        yield services
        client.admin.command("fsync")
