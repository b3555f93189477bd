"""Run the services in this process on an earlier release's data.

MongoDB, RabbitMQ and ``kindhours migrate`` are real. The workers' relays, handlers and jobs run in
turn whenever a test waits, so nothing runs in the background.
"""

import json
import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from importlib import import_module
from pathlib import Path
from typing import Any
from unittest.mock import patch

from click.testing import CliRunner
from flask import Flask
from kombu import Connection
from pymongo import MongoClient

from deploy.admin.refill import record_lost_queues
from deploy.commands import migrate
from deploy.first_people import create_initial_accounts
from deploy.local import keys
from deploy.local.banner import SignIn
from deploy.local.servers import Servers
from deploy.local.service_environment import ServiceEnvironments
from deploy.verify.verifier import Evidence, verify
from shared.context import Context
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS, dead_letter_queue_name
from shared.contracts.envelope import parse_body
from shared.messaging.batch import process_events
from shared.messaging.connection import connection_to
from shared.messaging.outcomes import Hold, Poison
from shared.messaging.relay import Relay
from shared.office.guide.pages import PUBLIC_ROOT
from shared.settings import read
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import connect
from tests.browser.routes import create_app
from tests.releases.installation import Installation, Reply, load_release, prepare_folder
from tests.simulation.system import STORE_ARGUMENTS, service_of_path
from tests.support.databases import temporary_test_mongo

_FREQUENT_JOB_SECONDS = 5
_MAX_ROUNDS = 100


class Worker:
    """A service's relay, handlers and jobs, built from the environment variables."""

    def __init__(self, service: str, broker: Connection) -> None:
        def module(name: str) -> Any:
            return import_module(f"services.{service}.{name}")

        general, own = read(service), module("settings").read()
        self.database = connect(general)
        store = module("store").Store(self.database, *STORE_ARGUMENTS[service](own))
        store.prepare()
        context = Context.from_settings(general, store, own)
        channels = {"by": store.sending.channels} if service == "notifications" else {}
        self._handlers = module("consumers").handlers(
            context, amqp_uri=general.amqp_uri, **channels
        )
        self._jobs = module("jobs").jobs(context)
        self._relay = Relay(self.database, module("store").OUTBOXES, lambda: broker, idle_seconds=0)
        self._channel = broker.channel()
        self._messages: dict[str, list[Any]] = {name: [] for name in self._handlers}
        self.holds: dict[str, Hold] = {}
        # The backup has the status of the release's own worker, which would now seem to be down.
        self.database[BUS_STATUS].delete_many({})

    def run_jobs(self, *, only_frequent: bool) -> None:
        for job in self._jobs:
            if job.seconds <= _FREQUENT_JOB_SECONDS or not only_frequent:
                job.work()

    def process_events(self) -> int:
        """Publish and consume the waiting events, and return their number."""
        return self._relay.pump() + sum(self._consume(name) for name in self._handlers)

    def _consume(self, name: str) -> int:
        messages = self._messages[name]
        # Counting is a read. Asking a quorum queue for a message is a write, even if it has none.
        for _ in range(self._channel.queue_declare(name, passive=True).message_count):
            messages.append(parse_body(self._channel.basic_get(name, no_ack=True).body))
        events = [row for body in messages for row in (body if isinstance(body, list) else [body])]
        if not events:
            return 0
        try:
            outcomes = process_events(name, self._handlers[name], events)
        except Hold as hold:  # it needs an event that another handler has yet to process
            self.holds[name] = hold
            return 0
        assert not (poison := [row for row in outcomes if isinstance(row, Poison)]), (name, poison)
        messages.clear()
        self.holds.pop(name, None)
        return len(events)


class InProcess(Installation):
    """``apps`` are the services' web applications. Requests follow nginx's routing table."""

    def __init__(
        self,
        release: Path,
        servers: Servers,
        people: list[SignIn],
        apps: Mapping[str, Flask],
        workers: list[Worker],
    ) -> None:
        super().__init__(release, servers.mongo_uri, servers.amqp_uri, people)
        self.apps = apps
        self._workers = workers
        self._clients = {name: app.test_client(use_cookies=False) for name, app in apps.items()}

    def _send(self, method: str, path: str, headers: Mapping[str, str], body: Any) -> Reply:
        route = path.partition("?")[0]
        try:  # the public guide is in no row of the table, as any service serves it
            service = "notifications" if route.startswith(PUBLIC_ROOT) else service_of_path(route)
        except LookupError:
            return Reply(404, "text/html", b"")
        client = self._clients[service]
        content = {} if body is None else {"json": body}
        with client.open(path, method=method, headers=dict(headers), **content) as response:
            return Reply(response.status_code, response.content_type or "", response.get_data())

    def settle(self, *, all_jobs: bool = False) -> None:
        """Process all events and run the frequent jobs. With ``all_jobs``, run each job once."""
        self._process_all_events()
        for worker in self._workers:
            worker.run_jobs(only_frequent=not all_jobs)
        self._process_all_events()

    def _process_all_events(self) -> None:
        for _ in range(_MAX_ROUNDS):
            if not sum(worker.process_events() for worker in self._workers):
                return
        raise AssertionError("events keep causing events")

    def wait_for(self, condition: Callable[[], object], what: str) -> None:
        super().wait_for(lambda: condition() or self.settle(), what)

    def list_findings(self, evidence: Evidence) -> list[Any]:
        for _ in range(3):  # one job's events may give another job work
            self.settle()
            holds = [hold for worker in self._workers for hold in worker.holds.items()]
            findings = [*holds, *verify(self.databases, self.amqp_uri, evidence).findings]
            if not findings:
                break
        return findings


@contextmanager
def open_in_process(release: Path, amqp_uri: str, folder: Path) -> Iterator[InProcess]:
    """Restore and migrate the data of ``release``, and process the events that this replays.

    The broker's queues must exist. They are emptied, so that releases can use it in turn.
    """
    with ExitStack() as cleanup:
        servers = _start_mongo(amqp_uri, cleanup)
        load_release(release, servers.mongo_uri)
        _lose_queues(servers)
        _migrate(servers)
        settings, secrets = prepare_folder(release, folder), keys.load_or_generate(folder)
        environments = ServiceEnvironments(
            secrets, servers.mongo_uris, servers.amqp_uris, "http://localhost", settings
        )
        apps = {}
        workers = []
        for service in SERVICES:
            broker = cleanup.enter_context(connection_to(servers.amqp_uri, heartbeat=0))
            with patch.dict(os.environ, environments.for_service(service)):
                apps[service] = create_app(service)
                workers.append(Worker(service, broker))
            cleanup.callback(apps[service].extensions["kindhours"].database.client.close)
            cleanup.callback(workers[-1].database.client.close)
        with patch.dict(os.environ, environments.for_service("volunteers")):
            people = _initial_accounts(secrets)
        installation = InProcess(release, servers, people, apps, workers)
        cleanup.callback(installation.databases.hours.client.close)
        installation.settle(all_jobs=True)
        yield installation


def _start_mongo(amqp_uri: str, cleanup: ExitStack) -> Servers:
    mongo_uri = cleanup.enter_context(temporary_test_mongo())
    return Servers(
        mongo_uri, amqp_uri, dict.fromkeys(SERVICES, mongo_uri), dict.fromkeys(SERVICES, amqp_uri)
    )


def _lose_queues(servers: Servers) -> None:
    """Empty the queues and record them as lost, so that migrating replays as on a new broker."""
    with connection_to(servers.amqp_uri) as broker:
        for handler in SUBSCRIPTIONS:
            broker.default_channel.queue_purge(handler)
            broker.default_channel.queue_purge(dead_letter_queue_name(handler))
    with MongoClient(servers.mongo_uri, tz_aware=True) as client:
        record_lost_queues(SUBSCRIPTIONS, lambda service: client[f"kindhours_{service}"])


def _migrate(servers: Servers) -> None:
    """Run ``kindhours migrate`` in this process, which has already imported the services."""
    environment = {"MONGO_URI": servers.mongo_uri, "AMQP_URI": servers.amqp_uri}
    result = CliRunner().invoke(migrate.command, env=environment, catch_exceptions=False)
    assert result.exit_code == 0, result.output


def _initial_accounts(secrets: Mapping[str, str]) -> list[SignIn]:
    passwords = json.dumps({role: secrets[f"FIRST_{role}"] for role in keys.FIRST_ROLES})
    return [
        SignIn(row["role"], row["name"], row["phone"], row["password"], row["organisation"])
        for row in json.loads(create_initial_accounts(passwords))
    ]
