"""Temporary MongoDB and RabbitMQ servers for tests."""

import secrets
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psutil

from deploy.local import mongo, ports, rabbitmq, users
from deploy.local.processes import wait_until

_IN_MEMORY = Path("/dev/shm")  # noqa: S108 - a folder of our own is made in it
_GIGABYTE = 2**30


@contextmanager
def temporary_mongo(*, cache: str = "0.25", durable: bool = True) -> Iterator[str]:
    """Yield the URI of a new single-node replica set on loopback, without authentication.

    ``cache`` is in gigabytes. Unless ``durable``, writes do not wait for the disk, and data is kept
    in memory if there is room.
    """
    with _folder(None if durable else _ram_disk()) as folder:
        port = ports.free_port()
        log = folder / "mongod.log"
        server = mongo.process(folder, log, port, cache=cache, closes_idle_files=False)
        server.start()
        try:
            mongo.make_ready(server, port, durable=durable)
            yield mongo.uri(port)
        finally:
            server.end()
            ports.release([port])


@contextmanager
def temporary_rabbitmq(*, durable: bool = True) -> Iterator[str]:
    """Yield the URI of a new broker, for a user with all permissions.

    Unless ``durable``, data is kept in memory if there is room.
    """
    with _folder(None if durable else _ram_disk()) as folder:
        chosen = {name: ports.free_port() for name in ("amqp", "distribution", "epmd")}
        password = secrets.token_urlsafe(12)
        definitions = users.definitions([users.operator(password)])
        log = folder / "rabbitmq.log"
        mapper = rabbitmq.port_mapper(log, chosen["epmd"])
        broker = rabbitmq.process(folder, log, chosen, definitions)
        mapper.start()
        broker.start()
        try:
            wait_until(
                lambda: rabbitmq.can_connect(chosen["amqp"], users.OPERATOR, password), broker
            )
            yield f"amqp://{users.OPERATOR}:{password}@127.0.0.1:{chosen['amqp']}/%2F"
        finally:
            broker.end()
            mapper.end()
            ports.release(chosen.values())


@contextmanager
def _folder(where: Path | None = None) -> Iterator[Path]:
    with tempfile.TemporaryDirectory(prefix="kindhours-", dir=where) as name:
        yield Path(name)


def _ram_disk() -> Path | None:
    """Return /dev/shm if it has room to spare; in containers it is usually small."""
    roomy = _IN_MEMORY.is_dir() and shutil.disk_usage(_IN_MEMORY).free > 2 * _GIGABYTE
    return _IN_MEMORY if roomy and psutil.virtual_memory().available > 4 * _GIGABYTE else None
