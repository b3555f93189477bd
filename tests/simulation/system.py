"""All five services in one process, on a real MongoDB, with a clock and ids that a seed repeats."""

import logging
import os
import re
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from typing import Any
from unittest.mock import patch

import structlog
from flask.testing import FlaskClient

from deploy.local.keys import DATA_KEYS, token_pair
from deploy.verify.readers import Databases
from shared.background.jobs import Job
from shared.context import Context
from shared.contracts.catalogue import SERVICES
from shared.messaging.batch import Handler
from shared.settings import Settings
from shared.storage.client import PrimaryClient
from shared.storage.mongo import connect
from tests.simulation.writes import WriteListener
from tests.support.contexts import INDEX_KEYS
from tests.support.databases import Snapshot, restore, take_snapshot
from tests.support.moments import START
from tests.support.settable_clock import SettableClock
from tests.support.shared_apps import SharedApp

_NGINX = Path(__file__).parents[2] / "deploy/nginx/kindhours.conf.template"
_START = START.astimezone(UTC)
_KEY = "1:" + "A" * 43 + "="
STORE_ARGUMENTS = {
    "volunteers": lambda own: (own,),
    "activities": lambda own: (),
    "hours": lambda own: (own.master_keys,),
    "notifications": lambda own: (own,),
    "registers": lambda own: (own.case_keys,),
}
# This cache expires by the machine's clock, which would make a history depend on its speed.
_REVOCATION_DELAY = "shared.web.revocation_cache.RELOAD_SECONDS"


@dataclass(frozen=True)
class SystemState:
    """Everything that ``System.reset`` needs to return to an earlier moment."""

    documents: Mapping[str, Snapshot]
    now: datetime = _START
    ids_issued: int = 0


EMPTY = SystemState({service: {} for service in SERVICES})


class System:
    """The services' web applications, event handlers and jobs. Use ``open_system``."""

    def __init__(self, mongo_uri: str, database_names: Mapping[str, str], public_key: str) -> None:
        self.clock, self.writes = SettableClock(_START), WriteListener()
        self.public_key, self.ids_issued = public_key, 0
        self.logged_errors: list[BaseException] = []
        self.contexts: dict[str, Context] = {}
        self.handlers: dict[str, Handler] = {}
        self.jobs: dict[str, tuple[Job, ...]] = {}
        self.clients: dict[str, FlaskClient] = {}
        self.service_of_database = {name: service for service, name in database_names.items()}
        self._general = {
            service: Settings(
                service,
                mongo_uri,
                name,
                "",
                public_key,
                "http://kindhours.test",
                index_keys=INDEX_KEYS,
            )
            for service, name in database_names.items()
        }
        self._own = {service: _module(service, "settings").read() for service in SERVICES}
        # Reset codes are issued as events, but no service has a channel that could send them.
        self._own["volunteers"] = replace(self._own["volunteers"], code_channels={"sms": True})
        self._apps: dict[str, SharedApp] = {}
        listening_client = partial(PrimaryClient, event_listeners=[self.writes])
        with patch("shared.storage.mongo.PrimaryClient", listening_client):
            self.db = Databases(**{name: connect(row) for name, row in self._general.items()})

    def start(self) -> None:
        for service in SERVICES:
            store, wsgi = self._new_store(service), _module(service, "wsgi")
            store.prepare()
            create = partial(wsgi.create, self._general[service], own=self._own[service])
            self._apps[service] = SharedApp(wsgi, store, lambda clock, f=create: f(clock=clock))
            self.clients[service] = self._apps[service].app.test_client(use_cookies=False)
        self.reset(EMPTY)

    def new_id(self) -> str:
        """Return an id that sorts by time, as a real one does."""
        self.ids_issued += 1
        return f"{int(self.clock.now.timestamp()):08x}{self.ids_issued:016x}"

    def save(self) -> SystemState:
        documents = {service: take_snapshot(self.db.of(service)) for service in SERVICES}
        return SystemState(documents, self.clock.now, self.ids_issued)

    def reset(self, state: SystemState) -> None:
        self.clock.now, self.ids_issued = state.now, state.ids_issued
        for service in SERVICES:
            restore(self.db.of(service), state.documents[service])
            self.restart(service)
        self.writes.take()

    def restart(self, service: str) -> None:
        """Make a service forget what its store, handlers and jobs hold in memory."""
        store = self._new_store(service)
        self._apps[service].on(store, self.clock)
        context = self.contexts[service] = Context.from_settings(
            self._general[service], store, self._own[service], self.clock
        )
        channels = {"by": store.sending.channels} if service == "notifications" else {}
        self.handlers |= _module(service, "consumers").handlers(context, **channels)
        # The heartbeat follows the machine's clock, with which no history would repeat.
        jobs = _module(service, "jobs").jobs(context)
        self.jobs[service] = tuple(job for job in jobs if job.name != "confirm_generations")

    def _new_store(self, service: str) -> Any:
        arguments = STORE_ARGUMENTS[service](self._own[service])
        return _module(service, "store").Store(self.db.of(service), *arguments)

    def record_log(self, _logger, _level, entry):
        """Keep the exception behind a 500 response, and print nothing."""
        if isinstance(error := entry.get("exc_info"), BaseException):
            self.logged_errors.append(error)
        raise structlog.DropEvent


def _module(service: str, name: str) -> Any:
    return import_module(f"services.{service}.{name}")


@contextmanager
def open_system(mongo_uri: str, database_names: Mapping[str, str]) -> Iterator[System]:
    """Start the services on these databases, whose documents are deleted."""
    with start_system(mongo_uri, database_names) as system, take_over_process(system):
        yield system


@contextmanager
def start_system(mongo_uri: str, database_names: Mapping[str, str]) -> Iterator[System]:
    """Build the services, which takes seconds. Use them only within ``take_over_process``."""
    private_key, public_key = token_pair()
    environment = dict.fromkeys((*DATA_KEYS, "CODE_SECRET"), _KEY)
    environment |= {"TOKEN_PRIVATE_KEY": private_key, "PASSWORD_PROFILE": "quick"}
    environment["WEBHOOK_ALLOWED_NETWORKS"] = "127.0.0.1"  # no job here sends webhooks
    with patch.dict(os.environ, environment, clear=True):
        system = System(mongo_uri, database_names, public_key)
    with ExitStack() as stack:
        for service in SERVICES:
            stack.callback(system.db.of(service).client.close)
        with take_over_process(system):
            system.start()
        yield system


@contextmanager
def take_over_process(system: System) -> Iterator[None]:
    """Replace ids and logging in the whole process with the system's."""
    with ExitStack() as stack:
        stack.enter_context(patch("shared.ids.ObjectId", system.new_id))
        stack.enter_context(patch(_REVOCATION_DELAY, -1))
        stack.enter_context(patch("shared.observability.logs.configure"))
        stack.callback(structlog.configure, **structlog.get_config())
        structlog.configure(
            processors=[system.record_log],
            wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR),
            cache_logger_on_first_use=False,
        )
        yield


@cache
def _routing_table() -> list[tuple[re.Pattern[str], str]]:
    table = _NGINX.read_text().partition("map $uri $service {")[2].partition("}")[0]
    rows = re.findall(r"~(\S+)\s+(\S+);", table)
    return [(re.compile(pattern.replace("(?<", "(?P<")), service) for pattern, service in rows]


def service_of_path(path: str) -> str:
    """Return the service to which nginx sends a path."""
    if path.startswith("/parts/gathered/"):
        return "hours"  # nginx sends these to any service
    for pattern, service in _routing_table():
        if match := pattern.search(path):
            return match["named"] if service == "$named" else service
    raise LookupError(f"nginx does not route {path}")
