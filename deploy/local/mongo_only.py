"""Start only the MongoDB of a stopped stack, to read its data."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local import keys, mongo, mongo_data, ports, run_file


@contextmanager
def run_mongo_only(folder: Path) -> Iterator[str]:
    """Lock ``folder``, start its MongoDB and yield a root URI.

    Raises AlreadyRunning, StartFailed.
    """
    with run_file.lock(folder) as lock_file, serve_mongo(folder, lock_file.fileno()) as uri:
        yield uri


@contextmanager
def serve_mongo(folder: Path, *handles: int) -> Iterator[str]:
    """Do the same for a folder that is locked already. MongoDB inherits the ``handles``."""
    secrets = keys.load_or_generate(folder)
    port = ports.free_port()
    key_file = keys.key_file(folder / "mongo", secrets["MONGO_KEY"])
    log = folder / "logs" / "mongod.log"
    root = ("root", secrets["MONGO_ROOT"])
    mongo.redact_earlier_logs(log)
    mongo_data.upgrade(folder / "mongo", log, port, key_file, root)
    server = mongo.process(folder / "mongo", log, port, key_file=key_file)
    server.keep_open = handles
    server.start()
    try:
        mongo.make_ready(server, port, root=root)
        yield mongo.uri(port, user=root[0], password=root[1])
    finally:
        server.end()
        ports.release([port])
