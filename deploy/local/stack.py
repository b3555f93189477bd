"""Start, supervise and stop the complete system on this machine.

A ``Template`` is a fork server: it imports the shared code once, and the web or worker processes
are forked from it. The optional "waiting room" is a page that nginx shows on the public port until
``admit_visitors``. Meanwhile the real site is served on a private port.
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO

from deploy.local import caddy, keys, mongo, nginx, ports, readiness, run_file, servers
from deploy.local.forks import Fork, Task, Template
from deploy.local.migration import migrate
from deploy.local.network import LOOPBACK, Https, Network
from deploy.local.processes import Process, StartFailed, wait_until
from deploy.local.run_file import RunFile
from deploy.local.servers import ServerConfig
from deploy.local.service_environment import (
    LOW_MEMORY_ENV,
    ROOT,
    ServiceEnvironments,
    web_concurrency,
)
from deploy.local.supervisor import Supervisor
from deploy.local.waiting_room import WaitingRoom
from shared import live_work
from shared.contracts.catalogue import SERVICES
from shared.storage import disk

TextCallback = Callable[[str], None]
_SERVER_TITLES = {"mongod": "MongoDB", "rabbitmq": "RabbitMQ"}


class Stack:
    """The supervised processes of a local installation, with their state in one folder.

    The processes are ``mongod``, ``epmd``, ``rabbitmq``, ``nginx``, ``<service>.web`` and
    ``<service>.worker``, and ``caddy`` for HTTPS. Any that dies is restarted.

    mongo_uri, amqp_uri  external servers to use instead of starting local ones
    environment          extra variables for the services
    preferred_port       the HTTP port to use if it is free
    required_port        the HTTP port to use, or else fail
    network              how visitors reach the stack; by default only on loopback
    on_status            receives progress messages
    prepare              called once the folder is locked; returns more variables
    before_services      called with the operator's MongoDB URI once MongoDB is ready
    backs_up             whether to back up data that needs migrating; see upgrade_backup.py
    before_migrating     called after that backup, while the data is still unchanged
    is_disposable        whether a killed MongoDB may lose data, which makes tests faster
    """

    def __init__(
        self,
        folder: Path,
        *,
        mongo_uri: str | None = None,
        amqp_uri: str | None = None,
        environment: Mapping[str, str] | None = None,
        preferred_port: int | None = None,
        required_port: int | None = None,
        network: Network | None = None,
        on_status: TextCallback = lambda _: None,
        prepare: Callable[[], Mapping[str, str]] = dict,
        before_services: TextCallback = lambda _: None,
        backs_up: bool = False,
        before_migrating: Callable[[], None] = lambda: None,
        is_disposable: bool = False,
    ) -> None:
        self.folder = folder.resolve()
        self.run = RunFile()
        self._external_uris = (mongo_uri, amqp_uri)
        self._extra_env = dict(environment or {})
        # MongoDB expires documents by the system clock, so it must not in a simulation. The clock
        # that ``prepare`` may set for the example catches up with the system's and does not count.
        self._is_simulated = bool({**os.environ, **self._extra_env}.get("KINDHOURS_CLOCK_FILE"))
        self.network = network or Network()
        self._preferred_port = preferred_port
        self._required_port = required_port or self.network.port
        self.on_status = on_status
        self._prepare = prepare
        self._before_services = before_services
        self._backs_up = backs_up
        self._before_migrating = before_migrating
        self._is_disposable = is_disposable
        self._supervisor: Supervisor | None = None
        self._environments: ServiceEnvironments | None = None
        self._lock: IO[str] | None = None
        self._published: IO[str] | None = None
        self._webs = Template("web", self._log("web.template"))
        self._postponed: set[str] = set()
        self._waiting_room: WaitingRoom | None = None
        self._on_listening: TextCallback = lambda _: None

    def __enter__(self) -> "Stack":
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def url(self) -> str:
        """The loopback address at which nginx leads to the services."""
        if self._waiting_room:
            return f"http://{LOOPBACK}:{self._waiting_room.inner_port}"
        return self.run.url

    @property
    def public_url(self) -> str:
        """The address that people open."""
        return self.network.url(self.run.ports["nginx"])

    @property
    def names(self) -> list[str]:
        """The names of all processes."""
        return self._running.names

    def process(self, name: str) -> Process:
        return self._running.process(name)

    def restarts(self, name: str) -> int:
        """Return how often the process has been restarted."""
        return self._running.restarts(name)

    def without_workers(self, *services: str) -> AbstractContextManager[None]:
        """Stop the services' workers for a block. Their events wait in the queues."""
        return self._running.suspended([f"{service}.worker" for service in services])

    def postpone_workers(self, *services: str) -> None:
        """Start these workers only when a ``without_workers`` block for them ends.

        Call this from ``prepare``. Until then, the services do not count as ready.
        """
        self._postponed.update(services)

    def keep_visitors_waiting(self, on_listening: TextCallback) -> None:
        """Start with a waiting room on the public port, until ``admit_visitors``.

        Call this from ``prepare``. ``on_listening`` receives the public URL as soon as it answers.
        """
        self._waiting_room = WaitingRoom()
        self._on_listening = on_listening

    def admit_visitors(self) -> None:
        """Put the site in the place of the waiting room, if there is one."""
        if (room := self._waiting_room) is None:
            return
        proxy = self.process("nginx")
        site = self._site(self.run.ports["nginx"], self.network.listen_addresses)
        nginx.reload(proxy, self.folder / "nginx", site)
        # nginx's earlier worker closes this port together with its share of the public one.
        wait_until(lambda: not ports.accepts(room.inner_port), proxy)
        self._close_waiting_room()

    def _close_waiting_room(self) -> None:
        if self._waiting_room:
            self._waiting_room.close()
            self._waiting_room = None

    def change_settings(self, settings: Mapping[str, str]) -> None:
        """Restart the services with these settings, and wait until they respond."""
        self._extra_env |= settings
        names = [f"{service}.{part}" for service in SERVICES for part in ("web", "worker")]
        with self._running.suspended(names):
            for process in map(self.process, names):
                process.environment = {**process.environment, **settings}
        for name in names:
            self._running.wait_for_start(name)
        self._wait_for_services()

    def run_module(self, service: str, module: str, **environment: str) -> str:
        """Run ``python -m module`` with the service's environment and return its output.

        Raises StartFailed with its error output if it fails.
        """
        variables = {
            "PATH": os.environ["PATH"],
            **self._environment_of(service),
            **environment,
        }
        command = [sys.executable, "-m", module]
        result = subprocess.run(
            command, env=variables, cwd=ROOT, capture_output=True, text=True, check=False
        )
        if result.returncode != 0:
            raise StartFailed(f"{module} failed:\n{result.stderr}")
        return result.stdout

    def fork_module(self, service: str, module: str, **environment: str) -> str:
        """Do as ``run_module``, but reuse the web processes' imports, which rule out eventlet."""
        variables = self._environment_of(service) | environment
        command = [sys.executable, "-m", module]
        with self._scratch() as scratch:
            errors = scratch / "errors"
            output = scratch / "output"
            task = Task(
                module,
                command,
                errors,
                variables,
                template=self._webs,
                scratch=scratch,
                output=output,
            )
            if task.run() != 0:
                raise StartFailed(f"{module} failed:\n{errors.read_text(errors='replace')}")
            return output.read_text()

    def _environment_of(self, service: str) -> dict[str, str]:
        if self._environments is None:
            raise RuntimeError("the stack is not started")
        return self._environments.for_service(service)

    @contextmanager
    def _scratch(self) -> Iterator[Path]:
        """Yield a private folder, which the next start deletes if this process is killed."""
        with TemporaryDirectory(dir=self.folder / "tmp", ignore_cleanup_errors=True) as name:
            yield Path(name)

    def start_watcher(self, *module: str) -> None:
        """Supervise ``kindhours watch`` or another module, with the operator's settings."""
        variables = {**os.environ, **self._extra_env, "KINDHOURS_DATA": str(self.folder)}
        if first_port := int(variables.get("METRICS_PORT") or 0):
            variables["METRICS_PORT"] = str(first_port + len(SERVICES))
        command = [sys.executable, "-m", *(module or ("deploy.cli", "watch"))]
        environment = LOW_MEMORY_ENV | variables
        self._running.supervise(Process("watch", command, self._log("watch"), environment, ROOT))

    @property
    def _running(self) -> Supervisor:
        if self._supervisor is None:
            raise RuntimeError("the stack is not started")
        return self._supervisor

    def start(self) -> None:
        """Start all processes and wait until every service responds and every queue has a consumer.

        Raises AlreadyRunning, PortTaken, StartFailed (with the end of the log) or FileNotFoundError
        (a program is not installed), leaving nothing running.
        """
        self.folder.mkdir(parents=True, exist_ok=True)
        self._lock = run_file.lock(self.folder)
        self._extra_env |= self._prepare()
        self._supervisor = Supervisor(self._report_restart)
        try:
            self._start(self._lock.fileno())
        except BaseException:
            self.stop()
            raise

    def stop(self) -> None:
        """Stop all processes: the services first, then the servers they write to."""
        if self._published is not None:
            self._published.close()
            self._published = None
        if self._supervisor is not None:
            services = [n for n in self._supervisor.names if n.endswith((".web", ".worker"))]
            self._supervisor.stop(["watch", "caddy", "nginx"], services, ["rabbitmq", "mongod"])
            self._supervisor = None
            self.run.release_ports()
        self._close_waiting_room()
        if self._lock is not None:
            self._lock.close()
            self._lock = None

    def _start(self, lock: int) -> None:
        keys.make_private_folder(self.folder / "logs")
        self._choose_ports()
        if self._waiting_room:
            self._start_proxies()
            self._on_listening(self.public_url)
        secrets = keys.load_or_generate(self.folder)
        self.on_status("starting MongoDB and RabbitMQ")
        webs = self._running.supervise(self._webs)
        workers = self._running.supervise(Template("worker", self._log("worker.template")))
        config = ServerConfig(
            self.folder,
            self.run.ports,
            secrets,
            self._running.supervise,
            (lock,),
            expire=not self._is_simulated,
            is_disposable=self._is_disposable,
        )
        uris = servers.start(config, *self._external_uris)
        self.run.mongo_uri = uris.mongo_uri
        self.run.amqp_uri = uris.amqp_uri
        self._published = run_file.publish(self.folder, self.run)
        with self.explaining_lost_servers():
            self._start_services(uris, webs, workers)

    @contextmanager
    def explaining_lost_servers(self) -> Iterator[None]:
        """Raise StartFailed with plain advice if a step of the start fails after a server's exit.

        The step's own error, such as the driver's "KeyNotFound", would only be a consequence.
        """
        try:
            yield
        except Exception as error:
            for name, title in _SERVER_TITLES.items():
                if name in self.names and (self.restarts(name) or not self.process(name).alive):
                    raise StartFailed(
                        f"{title} stopped during the start, and no saved record is lost. "
                        f"Start again. If it stops again, read {self._log(name)}"
                    ) from error
            raise

    def _start_services(self, uris: servers.Servers, webs: Template, workers: Template) -> None:
        self._before_services(uris.mongo_uri)
        secrets = keys.load_or_generate(self.folder)  # a restore may have brought its own
        self.on_status("starting the services")
        shutil.rmtree(self.folder / "tmp", ignore_errors=True)
        (self.folder / "tmp").mkdir()
        more = {live_work.SETTING: str(self.folder.absolute() / "tmp/live-work"), **self._extra_env}
        environments = self._environments = ServiceEnvironments(
            secrets, uris.mongo_uris, uris.amqp_uris, self.public_url, more
        )
        for service in SERVICES:  # web processes need only MongoDB, so do not wait for RabbitMQ
            self._running.supervise(self._web(service, webs, environments.for_service(service)))
        # Until the workers are up, so that they do not open their files on top of the new ones.
        with mongo.closing_files_at_once(uris.mongo_uri) if self._closes_files else nullcontext():
            self._migrate(uris)
            for service in SERVICES:
                worker = self._worker(service, workers, environments.for_service(service))
                self._running.supervise(worker, is_suspended=service in self._postponed)
            if not self._waiting_room:
                self._start_proxies()
            self._wait_for_services([name for name in SERVICES if name not in self._postponed])

    @property
    def _closes_files(self) -> bool:
        """Whether MongoDB is our own and closes idle files."""
        external_mongo_uri, _ = self._external_uris
        return not (external_mongo_uri or self._is_disposable)

    def _migrate(self, uris: servers.Servers) -> None:
        with self._scratch() as scratch:
            migrate(
                uris,
                self._webs,
                self._log("migrate"),
                scratch,
                backing_up=self.folder if self._backs_up else None,
                before_migrating=self._before_migrating,
            )

    def _choose_ports(self) -> None:
        self.run = run_file.read(self.folder)
        self.run.choose_ports(
            preferred_port=self._preferred_port, required_port=self._required_port
        )
        self._require_public_ports()

    def _start_proxies(self) -> None:
        proxy = self._running.supervise(self._nginx())
        nginx.wait_for_port(proxy, self.folder / "nginx", self.run.ports["nginx"])
        if self.network.https:
            self._start_caddy(self.network.https)

    def _require_public_ports(self) -> None:
        if self.network.address != LOOPBACK:
            advice = "set HTTP_PORT to a free port"
            ports.require_free(self.run.ports["nginx"], self.network.address, advice)
        if https := self.network.https:
            for port in https.ports:
                ports.require_free(port, https.address, "HTTPS needs it")

    def _start_caddy(self, https: Https) -> None:
        server = caddy.process(
            self.folder / "caddy", self._log("caddy"), https, self.run.ports["nginx"]
        )
        self._running.supervise(server)
        wait_until(partial(ports.accepts, https.port, https.address or LOOPBACK), server)

    def _nginx(self) -> Process:
        port = self.run.ports["nginx"]
        addresses = self.network.listen_addresses
        if room := self._waiting_room:
            site = self._site(room.inner_port, (LOOPBACK,)) + room.configuration(port, addresses)
        else:
            site = self._site(port, addresses)
        return nginx.serve(self.folder / "nginx", self._log("nginx"), site)

    def _site(self, port: int, addresses: Sequence[str]) -> str:
        webs = {service: self.run.ports[f"{service}.web"] for service in SERVICES}
        settings = {**os.environ, **self._extra_env}
        if self.network.https:  # Caddy passes the visitor's address on
            settings["TRUSTED_PROXIES"] = f"{LOOPBACK}/32"
        return nginx.configuration(port, webs, settings, addresses)

    def _web(self, service: str, template: Template, environment: dict[str, str]) -> Process:
        name = f"{service}.web"
        command: list[str | Path] = [sys.executable, "-m", "gunicorn"]
        command += ["-c", ROOT / "deploy/gunicorn.conf.py", f"services.{service}.wsgi:app"]
        environment["BIND"] = f"127.0.0.1:{self.run.ports[name]}"
        environment = web_concurrency(service) | environment
        if not environment.get("REQUEST_LOG_FOLDER"):
            environment["REQUEST_LOG_FOLDER"] = str(self.folder.absolute() / "logs" / "requests")
        # This folder is emptied at each start, which cleans up after a killed gunicorn.
        environment["TMPDIR"] = str(self.folder / "tmp")
        environment["KINDHOURS_DATA"] = str(self.folder)
        return Fork(name, command, self._log(name), environment, ROOT, template=template)

    def _worker(self, service: str, template: Template, environment: dict[str, str]) -> Process:
        name = f"{service}.worker"
        command = [sys.executable, "-m", f"services.{service}.worker"]
        if first_port := int(environment.get("METRICS_PORT") or 0):
            environment["METRICS_PORT"] = str(first_port + SERVICES.index(service))
        return Fork(name, command, self._log(name), environment, ROOT, template=template)

    def _wait_for_services(self, services: Sequence[str] = SERVICES) -> None:
        for service in services:
            address = f"{self.url}/{service}/readyz"
            wait_until(partial(readiness.is_ready, address), self.process(f"{service}.web"))
        for service in services:
            wait_until(partial(self._is_consuming, service), self.process(f"{service}.worker"))

    def _is_consuming(self, service: str) -> bool:
        return not readiness.queues_without_consumer(self.run.amqp_uri, service)

    def _report_restart(self, name: str, times: int) -> None:
        restart = f"{name} exited and is being restarted (restart {times})"
        self.on_status(". ".join([restart, *disk.list_warnings(self.folder)]))

    def _log(self, name: str) -> Path:
        return self.folder / "logs" / f"{name}.log"
