"""The entry point of a service's worker, which runs its consumers, outbox relay and jobs.

Import this module first: it applies eventlet's monkey patching.
"""

from shared.background.patching import patch

patch()  # before the imports below
# ruff: noqa: E402

import os
import signal
import socket
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import eventlet
from kombu import Connection
from nameko.runners import ServiceRunner
from prometheus_client import start_http_server

from shared import settings
from shared.background.heartbeat import Heartbeat
from shared.background.jobs import Job, JobRunner
from shared.garbage_collection import collect_rarely, freeze_loaded_objects
from shared.health.monitor import QueueMonitor
from shared.messaging.batch import Handler
from shared.messaging.batch_handler import (
    BackgroundLoop,
    LoopEntrypoint,
    consumer_method,
    list_consumers,
)
from shared.messaging.connection import connection_to, node_uris
from shared.messaging.probes import Prober
from shared.messaging.relay import Relay
from shared.observability import logs, traces, watchdog
from shared.settings import Settings
from shared.storage import kernel, leases, revocations
from shared.storage.clock_guard import ClockGuard, Hold
from shared.storage.expiry import delete_expired
from shared.storage.format import Format, find_incompatibility
from shared.storage.mongo import Db, connect
from shared.time import clock

_MONITOR_SECONDS = 3.0
_MONITOR_REST_SECONDS = 40.0
_FORMAT_POLL_SECONDS = 1.0
_EXPIRY_SECONDS = 60.0


def owner() -> str:
    """Return this process's unique name, used for leases and heartbeats."""
    return os.environ.get("WORKER_NAME") or f"{socket.gethostname()}:{os.getpid()}"


@dataclass(frozen=True, slots=True)
class WorkerConfig:
    """The components of a service's worker.

    ``outboxes`` are the collections with embedded events, busiest first. Set ``urgent`` if other
    processes write to the first one and its latency matters. ``can_continue`` is called at each
    heartbeat; if it returns False, the process exits immediately. ``on_clock_change`` is called
    when the clock guard begins or ends its hold on the jobs.
    """

    database: Db
    handlers: dict[str, Handler] = field(default_factory=dict)
    outboxes: tuple[str, ...] = ()
    urgent: bool = False
    jobs: tuple[Job, ...] = ()
    can_continue: Callable[[], bool] = lambda: True
    on_clock_change: Callable[[Hold | None], None] = lambda _: None


def _start_guard(config: Settings, components: WorkerConfig) -> ClockGuard:
    """Build the clock guard, and check the clock once before any event is consumed.

    A confirmation of the time that is already queued then finds the hold that it is to end.
    """
    now = partial(clock.read_time, config)
    is_simulated = partial(clock.is_simulated, config)
    guard = ClockGuard(components.database, now, is_simulated, components.on_clock_change)
    guard.check()
    return guard


def _build_expiry_job(config: Settings, database: Db, required_format: Format) -> Job:
    """Build the job that deletes expired documents.

    It does nothing under a simulated clock, where stored times mix real and simulated ones.
    """
    now = clock.create_clock(config)

    def work() -> None:
        if not clock.is_simulated(config):
            moment = now()
            delete_expired(database, required_format.indexes, moment)
            revocations.redate_future(database, moment)

    return Job("delete_expired_documents", _EXPIRY_SECONDS, work)


def _choose_probed_handlers(config: Settings, components: WorkerConfig) -> set[str]:
    """Return all the handlers in a cluster, and otherwise only the urgent ones.

    A single node does not stall, and probes cost idle CPU. One address may hide a cluster, though.
    """
    is_cluster = len(node_uris(config.amqp_uri)) > 1
    return {name for name, handler in components.handlers.items() if is_cluster or handler.urgent}


def _build_service_class(
    config: Settings, components: WorkerConfig, owner: str, required_format: Format
) -> type:
    """Build the nameko service class, with one method per handler and per background loop."""

    def connect(heartbeat: int = 30) -> Connection:
        return connection_to(config.amqp_uri, heartbeat=heartbeat)

    def leads() -> bool:
        return heartbeat.leads

    def accepts_writes() -> bool:
        return kernel.accepts_writes(components.database, owner)

    heartbeat = Heartbeat(
        components.database, owner, required_format, can_continue=components.can_continue
    )
    monitor = QueueMonitor(
        components.database, tuple(components.handlers), components.outboxes, config.amqp_uri
    )
    monitor_job = Job(
        "watch_bus", _MONITOR_SECONDS, monitor, rest=_MONITOR_REST_SECONDS, on_any_clock=True
    )
    guard = _start_guard(config, components)
    expiry_job = _build_expiry_job(config, components.database, required_format)
    jobs = [JobRunner(job, leads, guard) for job in (*components.jobs, monitor_job, expiry_job)]

    def notify_jobs() -> None:
        for job in jobs:
            job.notify_write()

    relay = heartbeat.relay = Relay(
        components.database,
        components.outboxes,
        # Between events the relay reads nothing, so heartbeats would look missed to it.
        lambda: connect(heartbeat=0),
        idle_seconds=config.relay_idle_seconds,
        urgent=components.urgent,
        leads=leads,
        stirred=notify_jobs,
    )
    loops: dict[str, BackgroundLoop] = {"relay": relay, "beat": heartbeat}
    if probed := _choose_probed_handlers(config, components):
        loops["prober"] = Prober(
            connect(),
            lambda: [consumer for consumer in list_consumers() if consumer.handler in probed],
        )
    loops |= {f"job_{loop.job.name}": loop for loop in jobs}
    body: dict[str, Any] = {"name": config.service}
    # nameko attaches entrypoints to methods, so each loop gets one that does nothing.
    body |= {name: LoopEntrypoint.decorator(loop)(lambda _: None) for name, loop in loops.items()}
    for name, handler in components.handlers.items():
        method = consumer_method(
            name,
            handler,
            connect=connect,
            max_events=config.batch_events,
            on_processed=relay.note_batch,
            accepts_writes=accepts_writes,
        )
        body[method.__name__] = method
    return type(config.service.capitalize(), (), body)


def _wait_for_format(required_format: Format, config: Settings) -> None:
    """Block until the database has the required format, logging why. A restart would not help."""
    database = connect(config)
    logged = None
    while reason := find_incompatibility(database, required_format):
        if reason != logged:
            logs.logger().error("waiting for other data", reason=reason)
        logged = reason
        time.sleep(_FORMAT_POLL_SECONDS)
    database.client.close()


def run(service: str, build: Callable[[Settings], WorkerConfig], required_format: Format) -> None:
    """Run until SIGTERM or SIGINT, then finish the work in progress and exit.

    Processing starts only once the database has the required format.
    """
    eventlet.hubs.use_hub()  # a forked process must not share its parent's hub
    logs.configure(service)
    traces.start(service)
    watchdog.start()
    config = settings.read(service)
    if port := int(os.environ.get("METRICS_PORT", "0")):
        start_http_server(port, addr=os.environ.get("METRICS_HOST", "127.0.0.1"))
    _wait_for_format(required_format, config)
    components = build(config)
    kernel.remove_heartbeat(components.database, owner())  # left over if a predecessor was killed
    runner = ServiceRunner(config={"max_workers": 32})
    runner.add_service(_build_service_class(config, components, owner(), required_format))
    signal.signal(signal.SIGTERM, lambda *_: eventlet.spawn_n(runner.stop))
    signal.signal(signal.SIGINT, lambda *_: eventlet.spawn_n(runner.stop))
    freeze_loaded_objects()
    collect_rarely()
    runner.start()
    logs.logger().info("worker ready", handlers=list(components.handlers))
    runner.wait()
    kernel.remove_heartbeat(components.database, owner())
    leases.release_all(components.database, owner())
