"""A whole local installation of any release, with its CPU and memory use by process."""

import json
import os
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import psutil
from pymongo import MongoClient

from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.processes import inherited_environment
from tests.benchmarks.parts import family
from tests.benchmarks.releases import Release
from tests.support.moments import START
from tests.support.rush import Rush, rush_settings

_HOST = Path(__file__).with_name("host.py")
_SERVER_NAMES = {"mongod": "MongoDB", "rabbitmq": "RabbitMQ", "epmd": "RabbitMQ"}
_LAUNCHER = "launcher"
_QUIET_CORES = 0.18
_TIMEOUT_SECONDS = 180


@dataclass
class Installation:
    """A running installation. ``pids`` maps the supervisor's process names to their IDs."""

    release: Release
    folder: Path
    rush: Rush
    host_pid: int
    url: str
    mongo_uri: str
    amqp_uri: str
    pids: dict[str, int]

    @property
    def port(self) -> int:
        return int(urlsplit(self.url).port or 0)

    def cpu_seconds(self) -> Counter[str]:
        """Return the CPU time used so far, by process, with its children that have ended."""
        return self._by_process(lambda process: sum(process.cpu_times()[:4]))

    def memory_mib(self) -> Counter[str]:
        """Return the proportional set size (PSS), by process."""
        return self._by_process(lambda process: process.memory_full_info().pss / 2**20)

    def idle_cpu_percent(self, seconds: float) -> dict[str, float]:
        """Let the background work end, then return each process's use of one core."""
        self.wait_until_quiet()
        before = self.cpu_seconds()
        started = time.monotonic()
        time.sleep(seconds)
        used = self.cpu_seconds() - before
        elapsed = time.monotonic() - started
        return {name: round(100 * cpu / elapsed, 2) for name, cpu in used.items()}

    def wait_until_quiet(self) -> None:
        """Wait for a second with almost no CPU use. Raises TimeoutError."""
        for _ in range(_TIMEOUT_SECONDS):
            before = self.cpu_seconds().total()
            time.sleep(1)
            if self.cpu_seconds().total() - before < _QUIET_CORES:
                return
        raise TimeoutError("the background work did not finish")

    def verify(self) -> list[str]:
        """Run the release's own ``kindhours verify``; return its findings, or nothing."""
        self.wait_until_quiet()
        servers = {"MONGO_URI": self.mongo_uri, "AMQP_URI": self.amqp_uri}
        result = subprocess.run(
            [self.release.python, "-m", "deploy.verify.main"],
            cwd=self.release.root,
            env={**inherited_environment(), **servers, "PYTHONUTF8": "1"},
            capture_output=True,
            encoding="utf-8",
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
        if result.returncode == 0:
            return []
        findings = [line for line in result.stdout.splitlines() if line.startswith("✗")]
        return findings[:10] or [f"verify failed: {result.stderr[-300:]}"]

    def _by_process(self, read: Callable[[psutil.Process], float]) -> Counter[str]:
        """Add up ``read`` for each supervised process and its children."""
        names = {
            pid: _SERVER_NAMES.get(name, name.replace(".", " "))
            for name, pid in self.pids.items()
            if not name.endswith("template")
        }
        totals: Counter[str] = Counter()
        for process in family(self.host_pid):  # parents come before their children
            with suppress(psutil.NoSuchProcess):
                name = names.setdefault(process.pid, names.get(process.ppid(), _LAUNCHER))
                totals[name] += read(process)
        return totals


@contextmanager
def install(release: Release, log: Path, begins: datetime = START) -> Iterator[Installation]:
    """Run an empty installation in a temporary folder. Raises RuntimeError if it does not start."""
    with tempfile.TemporaryDirectory() as temporary:
        clock = RehearsalClock(Path(temporary, "clock.json"), begins)
        with run_installation(release, log, Path(temporary, "var"), clock) as system:
            yield system


@contextmanager
def run_installation(
    release: Release,
    log: Path,
    folder: Path,
    clock: RehearsalClock,
    more_settings: Mapping[str, str] | None = None,
) -> Iterator[Installation]:
    """Run the installation in a data folder. Raises RuntimeError if it does not start."""
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("a") as errors:
        settings = {**rush_settings(clock), **(more_settings or {})}
        environment = inherited_environment() | settings | {"PYTHONPATH": str(release.root)}
        command = [release.python, "-P", _HOST, folder, json.dumps(settings)]
        with subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "--", *map(os.fspath, command)],
            cwd=release.root,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            text=True,
        ) as host:  # leaving this block closes stdin, which stops the installation
            line = host.stdout.readline() if host.stdout else ""
            if not line:
                raise RuntimeError(f"{release.name} did not start; see {log}")
            ready = json.loads(line)
            with MongoClient[Any](ready["mongo_uri"]) as client:  # earlier releases leave it on
                client.admin.command("setParameter", ttlMonitorEnabled=False)
            yield Installation(
                release, folder, Rush(ready["url"], folder, clock), host.pid, **ready
            )
