"""Run a local mongod as a single-node replica set on loopback."""

import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from pymongo import MongoClient
from pymongo.errors import ConnectionFailure, OperationFailure, PyMongoError

from deploy.local import programs
from deploy.local.processes import Process, inherited_environment, wait_until
from shared.storage.client import PrimaryClient

REPLICA_SET = "kindhours"
_SMALL_DATA_BYTES = 250_000_000
_IDLE_FILE_SECONDS = 45
_FILE_SCAN_SECONDS = 10  # the default
_SCRIPTS = Path(__file__).parents[1] / "mongo"


def process(
    folder: Path,
    log: Path,
    port: int,
    *,
    key_file: Path | None = None,
    cache: str = "0.25",
    version: str = programs.VERSIONS["mongodb"],
    small: bool = False,
    expire: bool = True,
    closes_idle_files: bool = True,
) -> Process:
    """Build the mongod process for ``folder``/data. A key file enables authentication.

    ``cache`` is the WiredTiger cache size in gigabytes. If ``small``, a fifth of it is kept filled,
    and the rest is only for bursts and large transactions. Unless ``expire``, TTL indexes delete
    nothing. ``closes_idle_files`` saves memory, and costs time when a file is next used.
    """
    data = folder / "data"
    data.mkdir(parents=True, exist_ok=True)
    parameters = {
        # Abort a killed worker's open transaction sooner than the default minute.
        "transactionLifetimeLimitSeconds": "8",
        "shutdownTimeoutMillisForSignaledShutdown": "100",
        "diagnosticDataCollectionEnabled": "false",
        # Fixed limits disable throughput probing, which runs ten times a second.
        "wiredTigerConcurrentReadTransactions": "128",
        "wiredTigerConcurrentWriteTransactions": "128",
    }
    if closes_idle_files:
        # Each of the 1,000 collections and indexes takes 70 KB while open, and most are rarely
        # used. Close them before the cache fills, because the heap stays near its peak size, but
        # wait longer than the 40 seconds between an idle worker's counts of its outboxes.
        parameters["wiredTigerFileHandleCloseMinimum"] = "100"
        parameters["wiredTigerFileHandleCloseIdleTime"] = str(_IDLE_FILE_SECONDS)
        # Look for idle files every second from the start. ``closing_files_at_once`` needs that, but
        # cannot switch to it in time: a new interval applies only after the current one has passed,
        # and a first migration may be over by then. It sets the usual ten seconds when it ends.
        parameters["wiredTigerFileHandleCloseScanInterval"] = "1"
    if not expire:
        parameters["ttlMonitorEnabled"] = "false"
    program = programs.folder("mongodb", version) / "bin" / "mongod"
    # The script runs mongod and removes user data from its log.
    command: list[str | Path] = ["bash", _SCRIPTS / "redacted.sh", program]
    command += ["--dbpath", data, "--port", str(port), "--slowOpSampleRate", "0"]
    command += ["--bind_ip", "127.0.0.1", "--nounixsocket", "--replSet", REPLICA_SET]
    command += ["--wiredTigerCacheSizeGB", cache, "--oplogSize", "512", "--quiet"]
    # Majority writes flush the journal at once, so this interval does not delay them.
    command += ["--journalCommitInterval", "500"]
    # Start with one eviction thread. The default table of 33,000 sessions takes 55 MB; each of our
    # processes needs about twenty.
    engine = "eviction=(threads_min=1,threads_max=4),session_max=2000"
    # By default only 5% of the cache may hold changes. That is 13 MB here, so a large import would
    # write the same index pages over and over. The journal keeps changes durable either way.
    engine += ",eviction_dirty_target=40,eviction_dirty_trigger=60"
    if small:
        # These are percentages of the cache. This second eviction_dirty_target replaces the first.
        engine += ",eviction_target=20,eviction_dirty_target=15"
        engine += ",eviction_updates_target=8,eviction_updates_trigger=30"
    if version == programs.VERSIONS["mongodb"]:  # earlier ones only upgrade the data
        engine += ",prefetch=(available=false)"  # eight threads that wake every second
        parameters["tcmallocReleaseRate"] = "20000000"  # bytes per second; the default is none
    command += ["--wiredTigerEngineConfigString", engine]
    for name, value in parameters.items():
        command += ["--setParameter", f"{name}={value}"]
    if key_file is not None:
        command += ["--keyFile", key_file]
    return Process("mongod", command, log)


@contextmanager
def closing_files_at_once(mongo_uri: str) -> Iterator[None]:
    """Close each unused file after a second, for a server that ``closes_idle_files``.

    A first migration creates all 1,200 files within seconds. If they stayed open, the heap would
    grow by up to 80 MB more, and keep that size.
    """
    with PrimaryClient(mongo_uri, serverSelectionTimeoutMS=5_000) as client:
        _set_file_closing(client, idle_seconds=1, scan_seconds=1)
        try:
            yield
        finally:
            _set_file_closing(client, _IDLE_FILE_SECONDS, _FILE_SCAN_SECONDS)


def _set_file_closing(client: MongoClient[Any], idle_seconds: int, scan_seconds: int) -> None:
    setting = f"file_manager=(close_idle_time={idle_seconds},close_scan_interval={scan_seconds})"
    with suppress(ConnectionFailure):  # a server that has died restarts with the usual values
        client.admin.command("setParameter", wiredTigerEngineRuntimeConfig=setting)


@contextmanager
def without_journal_waits(mongo_uri: str) -> Iterator[None]:
    """Acknowledge writes before they reach the disk, and flush them all if the block succeeds.

    If it fails, the server stays this way, so the caller must discard the data.
    """
    with MongoClient[Any](mongo_uri) as client:
        _set_durable(client, durable=False)
        yield
        _set_durable(client, durable=True)


def _set_durable(client: MongoClient[Any], *, durable: bool) -> None:
    config = client.admin.command("replSetGetConfig")["config"]
    config |= {"version": config["version"] + 1, "writeConcernMajorityJournalDefault": durable}
    client.admin.command("replSetReconfig", config)
    # The change drops the committed snapshot, so reads wait or fail until the next write. On an
    # idle server that takes up to 20 seconds. Journaling this write also journals all before it,
    # whereas `fsync` would rewrite 1,000 files.
    client.admin.command(
        "appendOplogNote", data={"durable": durable}, writeConcern={"w": "majority", "j": True}
    )


def redact_earlier_logs(log: Path) -> None:
    """Remove user data from ``log`` and its rotated copies, which may be unredacted."""
    if logs := sorted(log.parent.glob(f"{log.stem}.*log")):
        command: list[str | Path] = ["sed", "-E", "-i", "-f", _SCRIPTS / "redact.sed", *logs]
        # A full disk must not prevent the start; the next one tries again.
        subprocess.run(command, env={**inherited_environment(), "LC_ALL": "C"}, check=False)


def has_little_data(folder: Path) -> bool:
    """Return whether the tables in ``folder``/data are small enough to need little cache."""
    return sum(file.stat().st_size for file in folder.glob("data/*.wt")) < _SMALL_DATA_BYTES


def uri(port: int, *, user: str = "", password: str = "", database: str = "") -> str:
    """Build a connection string for the local server; users are defined in ``admin``."""
    credentials = f"{user}:{password}@" if user else ""
    source = "&authSource=admin" if user else ""
    return f"mongodb://{credentials}127.0.0.1:{port}/{database}?replicaSet={REPLICA_SET}{source}"


def make_ready(
    server: Process, port: int, *, root: tuple[str, str] | None = None, durable: bool = True
) -> None:
    """Wait for mongod, creating the replica set and ``root`` (name, password) if it is new.

    Unless ``durable``, a new set acknowledges writes before they are journaled.
    """
    with connect_direct(port) as client:
        wait_until(lambda: _initiate_replica_set(client, port, durable), server)
        # A server that has moved to another port does not find itself in its stored replica set,
        # and would never become primary.
        if not _is_primary(client):
            _update_port(port, root)
        wait_until(lambda: _is_primary(client), server)
        if root is not None:
            _create_root(client, *root)


def declare_users(client: MongoClient[dict[str, Any]], services: Mapping[str, str]) -> None:
    """Create or update a user per service (name -> password), limited to ``kindhours_<name>``."""
    existing = {user["user"] for user in client.admin.command("usersInfo")["users"]}
    for name, password in services.items():
        verb = "updateUser" if name in existing else "createUser"
        roles = [{"role": "readWrite", "db": f"kindhours_{name}"}]
        client.admin.command(verb, name, pwd=password, roles=roles)


def logs_slow_operations(client: MongoClient[Any]) -> bool:
    """Return whether the server logs slow operations with their values, as far as it discloses."""
    try:
        sample_rate = client.admin.command("profile", -1)["sampleRate"]
        parameters = client.admin.command("getParameter", "*")
    except OperationFailure:  # hosted servers restrict these commands
        return False
    return sample_rate > 0 and not parameters.get("redactClientLogData")


def connect_direct(port: int, root: tuple[str, str] | None = None) -> MongoClient[dict[str, Any]]:
    user, password = root or (None, None)
    return MongoClient(
        "127.0.0.1",
        port,
        directConnection=True,
        username=user,
        password=password,
        serverSelectionTimeoutMS=1_000,
    )


def _initiate_replica_set(client: MongoClient[dict[str, Any]], port: int, durable: bool) -> bool:
    """Initiate the replica set if needed; return whether the server responded."""
    config = {
        "_id": REPLICA_SET,
        "members": [{"_id": 0, "host": f"127.0.0.1:{port}"}],
        "writeConcernMajorityJournalDefault": durable,
    }
    try:
        client.admin.command("replSetInitiate", config)
    except OperationFailure:  # already initiated (an authentication error implies that too)
        return True
    except PyMongoError:
        return False
    return True


def _is_primary(client: MongoClient[dict[str, Any]]) -> bool:
    return bool(client.admin.command("hello")["isWritablePrimary"])


def _update_port(port: int, root: tuple[str, str] | None) -> None:
    """Reconfigure the replica set if its port has changed."""
    host = f"127.0.0.1:{port}"
    with connect_direct(port, root) as client:
        try:
            config = client.admin.command("replSetGetConfig")["config"]
        except OperationFailure:  # a new server has no root yet
            return
        if config["members"][0]["host"] != host:
            config["members"][0]["host"] = host
            client.admin.command("replSetReconfig", config, force=True)


def _create_root(client: MongoClient[dict[str, Any]], name: str, password: str) -> None:
    """Create the first user through MongoDB's localhost exception, unless one exists."""
    try:
        client.admin.command("createUser", name, pwd=password, roles=["root"])
    except OperationFailure:
        return
