"""Connect to an external MongoDB and RabbitMQ over mutual TLS.

``authority`` is a test certificate authority or its certificate file. ``own`` is a PEM file with a
party's own certificate and key. `kindhours migrate` serves as a command that connects to both
servers.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest
from pymongo import MongoClient

from deploy.local import mongo, ports, rabbitmq, users
from deploy.local.keys import new_key
from deploy.local.processes import Process, wait_until
from deploy.local.service_environment import ROOT
from shared.storage import kernel
from tests.integration.deploy.certificates import Authority
from tests.integration.volunteers.worker_helpers import until

pytestmark = pytest.mark.system

_BROKER = """
listeners.ssl.1 = 127.0.0.1:{port}
ssl_options.cacertfile = {authority}
ssl_options.certfile = {own}
ssl_options.keyfile = {own}
ssl_options.verify = verify_peer
ssl_options.fail_if_no_peer_cert = true
"""


@dataclass(frozen=True)
class ExternalServers:
    """Ports of servers with certificates for ``localhost``, and the client's files."""

    mongo: int
    broker: int
    authority: Path
    own: Path

    def settings(
        self, host: str = "localhost", authority: Path | None = None, own: Path | None = None
    ) -> dict[str, str]:
        """MONGO_URI and AMQP_URI, as docs/operate/own-servers.md has them."""
        authority, own = authority or self.authority, own or self.own
        tls = f"tls=true&tlsCAFile={authority}&tlsCertificateKeyFile={own}"
        files = f"cacertfile={authority}&certfile={own}&keyfile={own}"
        return {
            "MONGO_URI": f"mongodb://{host}:{self.mongo}/?replicaSet={mongo.REPLICA_SET}&{tls}"
            "&serverSelectionTimeoutMS=3000",
            "AMQP_URI": f"amqps://operator:secret@{host}:{self.broker}//?{files}",
        }


@pytest.fixture(scope="module")
def external_servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ExternalServers]:
    folder = tmp_path_factory.mktemp("tls")
    authority = Authority(folder, "authority")
    numbers = {name: ports.free_port() for name in ("mongo", "tls", "amqp", "distribution", "epmd")}
    servers = ExternalServers(
        numbers["mongo"], numbers["tls"], authority.file, authority.certify("worker.example")
    )
    with ExitStack() as ending:
        ending.callback(ports.release, numbers.values())
        server = authority.certify("localhost")
        _start(_mongod(folder, servers, server), ending)
        _start(rabbitmq.port_mapper(folder / "epmd.log", numbers["epmd"]), ending)
        broker = _broker(folder, numbers, servers, server)
        _start(broker, ending)
        replica_set = {
            "_id": mongo.REPLICA_SET,
            "members": [{"_id": 0, "host": f"localhost:{servers.mongo}"}],
        }
        uri = servers.settings()["MONGO_URI"].replace(
            "replicaSet=kindhours", "directConnection=true"
        )
        with MongoClient(uri, serverSelectionTimeoutMS=60_000) as client:
            client.admin.command("replSetInitiate", replica_set)
            until(lambda: client.admin.command("hello")["isWritablePrimary"])
        wait_until(lambda: rabbitmq.can_connect(numbers["amqp"], "operator", "secret"), broker)
        yield servers


def _start(process: Process, ending: ExitStack) -> None:
    process.start()
    ending.callback(process.end)


def _mongod(folder: Path, servers: ExternalServers, own: Path) -> Process:
    server = mongo.process(folder / "mongo", folder / "mongod.log", servers.mongo)
    server.command = [*server.command, "--tlsMode", "requireTLS", "--tlsCAFile", servers.authority]
    server.command += ["--tlsCertificateKeyFile", own]
    return server


def _broker(folder: Path, numbers: dict[str, int], servers: ExternalServers, own: Path) -> Process:
    home = folder / "rabbitmq"
    everybody = users.definitions([users.operator("secret")])
    broker = rabbitmq.process(home, folder / "rabbitmq.log", numbers, everybody)
    with (home / "rabbitmq.conf").open("a") as file:
        file.write(_BROKER.format(port=servers.broker, authority=servers.authority, own=own))
    return broker


def migrate(settings: dict[str, str]) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "deploy.cli", "migrate"]
    environment = {**os.environ, **settings}
    return subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False, timeout=120
    )


def test_a_worker_runs_on_external_servers_over_tls(
    external_servers: ExternalServers, token_keys: tuple[str, str], tmp_path: Path
) -> None:
    settings = external_servers.settings()
    # The first address is not on the certificate, so the second must be checked by its own name.
    settings["AMQP_URI"] = settings["AMQP_URI"].replace(
        "@", f"@127.0.0.1:{external_servers.broker},"
    )
    prepared = migrate(settings)
    assert prepared.returncode == 0, prepared.stderr
    secrets = {"TOKEN_PUBLIC_KEY": token_keys[1], "SENDING_KEYS": f"1:{new_key()}"}
    environment = {**os.environ, **settings, **secrets}
    command = [sys.executable, "-m", "services.notifications.worker"]
    worker = Process("worker", command, tmp_path / "worker.log", environment, ROOT)
    worker.start()
    try:
        with MongoClient(settings["MONGO_URI"], tz_aware=True) as client:
            database = client["kindhours_notifications"]
            until(lambda: any(live["broker"] for live in kernel.live_workers(database)))
    finally:
        worker.end()


@pytest.mark.parametrize("server", ["MONGO_URI", "AMQP_URI"])
@pytest.mark.parametrize(
    ("wrong", "reason"),
    [
        ("name", "certificate is not valid for '127.0.0.1'"),
        ("authority", "certificate verify failed"),
        ("own", ("connection closed", "unknown ca", "trusts the issuer")),
    ],
)
def test_a_certificate_mismatch_is_refused_with_the_reason(
    external_servers: ExternalServers,
    tmp_path: Path,
    server: str,
    wrong: str,
    reason: str | tuple[str, ...],
) -> None:
    """Covers a wrong host name, an unknown server authority and an unknown client authority."""
    stranger = Authority(tmp_path, "stranger")
    changes = {
        "name": {"host": "127.0.0.1"},
        "authority": {"authority": stranger.file},
        "own": {"own": stranger.certify("worker.example")},
    }
    bad = external_servers.settings(**changes[wrong])  # type: ignore[arg-type]
    refused = migrate({**external_servers.settings(), server: bad[server]})
    assert refused.returncode == 1
    assert refused.stderr.startswith("Error: a server is not responding: ")
    reasons = (reason,) if isinstance(reason, str) else reason
    assert any(phrase in refused.stderr for phrase in reasons), refused.stderr
