"""The local stack's lock file, and ``run.json``, which records its ports and URIs.

``run.json`` outlives the stack and is copied with its folder, and a copy has the same passwords.
Its addresses may then lead to another installation. So the stack keeps the file locked while they
are its own, and only ``read_running`` may be used to connect.
"""

import fcntl
import json
import os
import time
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import IO

from deploy.local.keys import write_private
from deploy.local.ports import PortTaken, accepts, free_port, release
from shared.contracts.catalogue import SERVICES

DEFAULT_HTTP_PORT = 8080
SHUTDOWN_SECONDS = 20


class AlreadyRunning(RuntimeError):
    """Raised when another process runs the stack of this folder."""


@dataclass
class RunFile:
    """The stack's ports by listener name, its URL and the operator's server URIs."""

    ports: dict[str, int] = field(default_factory=dict)
    url: str = ""
    mongo_uri: str = ""
    amqp_uri: str = ""

    def choose_ports(
        self, *, preferred_port: int | None = None, required_port: int | None = None
    ) -> None:
        """Reserve ports until ``release_ports``, reusing the previous ones where they are free.

        Both arguments are for the HTTP port. Raises PortTaken if ``required_port`` is in use.
        """
        names = ["nginx", "mongod", "amqp", "distribution", "epmd"]
        names += [f"{service}.web" for service in SERVICES]
        candidates = {"nginx": preferred_port, **self.ports}
        if required_port:
            candidates["nginx"] = required_port
        self.ports = {}
        self.url = ""
        for name in names:
            self.ports[name] = free_port(preferred_port=candidates.get(name))
        if required_port and self.ports["nginx"] != required_port:
            raise PortTaken(required_port)
        self.url = f"http://127.0.0.1:{self.ports['nginx']}"

    def uses_own_rabbitmq(self) -> bool:
        """Check whether ``amqp_uri`` names the RabbitMQ that the stack itself starts."""
        return f"@127.0.0.1:{self.ports.get('amqp')}/" in self.amqp_uri

    def release_ports(self) -> None:
        release(self.ports.values())


def read(folder: Path) -> RunFile:
    """Read ``run.json``. A damaged file counts as missing, since each start writes it again."""
    try:
        return _parse((folder / "run.json").read_bytes())
    except FileNotFoundError:
        return RunFile()


def read_running(folder: Path) -> RunFile:
    """Read ``run.json`` if a stack runs in this very folder, and otherwise return an empty one."""
    with suppress(FileNotFoundError), (folder / "run.json").open("rb") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return _parse(file.read())
    return RunFile()


def _parse(content: bytes) -> RunFile:
    try:
        run = RunFile(**json.loads(content))
        ports_are_valid = all(isinstance(n, int) and 0 < n < 2**16 for n in run.ports.values())
    except (ValueError, TypeError, AttributeError):
        return RunFile()
    return run if ports_are_valid else RunFile()


def publish(folder: Path, run: RunFile) -> IO[str]:
    """Write ``run.json``. Commands use its addresses until the returned file is closed."""
    write_private(folder / "run.json", json.dumps(asdict(run), indent=1))
    file = (folder / "run.json").open("r+")  # on NFS, an exclusive lock needs write access
    fcntl.flock(file, fcntl.LOCK_EX)
    return file


def is_running(folder: Path) -> bool:
    """Check whether a stack holds the folder's lock. ``run.json`` outlives the stack."""
    try:
        with (folder / "lock").open() as lock_file:
            fcntl.flock(lock_file, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    except FileNotFoundError:
        pass
    return False


def has_stale_secrets(folder: Path) -> bool:
    """Check whether the running stack was started before its secrets last changed."""
    run = folder / "run.json"
    secrets = folder / "secrets.json"
    if not run.exists() or not secrets.exists() or launcher_pid(folder) is None:
        return False
    return secrets.stat().st_mtime > run.stat().st_mtime


def launcher_pid(folder: Path) -> int | None:
    """Return the PID in the lock file, if that process still has the file open.

    After a power cut or a kill, the PID may belong to an unrelated process.
    """
    try:
        lock_file = (folder / "lock").stat()
        pid = int((folder / "lock").read_text())
        user = Path(f"/proc/{pid}").stat().st_uid
        descriptors = list(Path(f"/proc/{pid}/fd").iterdir()) if user == os.getuid() else None
    except (OSError, ValueError):
        return None
    if descriptors is None:  # another user's open files are hidden, in a container even from root
        return pid if user == lock_file.st_uid and is_running(folder) else None
    for descriptor in descriptors:
        with suppress(OSError):  # closed meanwhile
            if os.path.samestat(descriptor.stat(), lock_file):
                return pid
    return None


def _describe_holder(run: RunFile) -> str:
    if "nginx" in run.ports and accepts(run.ports["nginx"]):
        return f"already running at {run.url}"
    return "another command, such as a start or a restore, is using this data folder"


def lock(folder: Path) -> IO[str]:
    """Lock the folder until this process and its children have closed the returned file.

    Raises AlreadyRunning. If only the children of the last holder remain, waits for them to exit.
    """
    deadline = time.monotonic() + SHUTDOWN_SECONDS
    while True:
        lock_file = (folder / "lock").open("a+")
        try:
            fcntl.flock(lock_file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            # While it is open, a process that held the lock before would pass for the launcher.
            lock_file.close()
            if (launcher_pid(folder) and is_running(folder)) or time.monotonic() > deadline:
                raise AlreadyRunning(_describe_holder(read(folder))) from None
            time.sleep(0.1)
        else:
            lock_file.truncate(0)
            lock_file.write(str(os.getpid()))
            lock_file.flush()
            return lock_file
