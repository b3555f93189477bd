"""The probes of the broker, the certificate and the database, and the heartbeat.

A probe is one health check, with the status "ok", "warning", "failing" or "unknown". The heartbeat
is a request to an outside monitor (HEARTBEAT_URL), sent after each round in which nothing is
failing.
"""

import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from deploy.health import probes
from deploy.health.broker import BrokerProbe
from deploy.health.probes import Installation, Probe, run_checks
from deploy.health.watcher import check_health
from shared.health import store
from shared.health.checks import Check
from shared.pages import Bilingual
from tests.integration.notifications.conftest import free_port
from tests.support.moments import START

pytestmark = pytest.mark.slow


@contextmanager
def serve(tls: ssl.SSLContext | None = None) -> Iterator[tuple[int, list[str]]]:
    """Yield a web server's port and the paths requested from it."""
    paths = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            paths.append(self.path)
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
        yield server.server_port, paths
        server.shutdown()


def tls_expiring_in(days, folder):
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=test")
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), 1)
        .not_valid_before(START - timedelta(days=90))
        .not_valid_after(START + timedelta(days=days))
        .sign(key, hashes.SHA256())
    )
    pem, form = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8
    private = key.private_bytes(pem, form, serialization.NoEncryption())
    (folder / "server.pem").write_bytes(certificate.public_bytes(pem) + private)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem")
    return context


def statuses(folder, broker=None):
    """Return {check: status} for an installation whose database is down."""

    def database_of(_service):
        raise ConnectionRefusedError

    checks = run_checks(Installation(database_of, START, folder, broker))
    return {check.name: check.status for check in checks}


@pytest.mark.parametrize(
    ("days", "status"), [(60, "ok"), (10, "warning"), (2, "failing"), (-1, "failing")]
)
def test_the_served_certificate_is_judged_by_its_expiry(days, status, tmp_path, monkeypatch):
    with serve(tls_expiring_in(days, tmp_path)) as (port, _):
        monkeypatch.setenv("PUBLIC_URL", f"https://127.0.0.1:{port}")
        assert statuses(tmp_path)["certificate"] == status


def test_an_unreachable_public_url_gives_only_a_certificate_warning(tmp_path, monkeypatch):
    monkeypatch.setenv("PUBLIC_URL", f"https://127.0.0.1:{free_port()}")
    assert statuses(tmp_path)["certificate"] == "warning"


def test_a_database_outage_is_one_fault(tmp_path):
    results = statuses(tmp_path)
    assert results["database"] == "failing"
    assert "unknown" not in results.values()


def test_the_broker_is_probed_without_a_worker(tmp_path, amqp_uri: str):
    assert statuses(tmp_path, BrokerProbe(lambda: amqp_uri))["broker"] == "ok"
    stopped = BrokerProbe(lambda: f"amqp://127.0.0.1:{free_port()}//")
    assert statuses(tmp_path, stopped)["broker"] == "failing"


def test_the_heartbeat_stops_during_a_fault(make_database, monkeypatch):
    database, results = make_database("hours"), iter(["ok", "failing", "warning"])
    probe = Probe("disk", Bilingual("", ""), lambda _: (next(results), Bilingual("", "")))
    monkeypatch.setattr(probes, "PROBES", [probe])
    with serve() as (port, paths):
        for number in range(3):
            monkeypatch.setenv("HEARTBEAT_URL", f"http://127.0.0.1:{port}/{number}")
            check_health(Installation(lambda _: database, START))
    assert paths == ["/0", "/2"]


def test_outdated_servers_are_shown_to_the_operator_but_not_the_office(make_database, monkeypatch):
    database = make_database("hours")
    site = Installation(lambda _: database, START)
    monkeypatch.setattr(probes, "PROBES", [p for p in probes.PROBES if p.name == "servers"])
    monkeypatch.setattr(probes.support, "installed_versions", lambda _: {"nginx": (1, 31, 1)})
    [warning] = (check for check in run_checks(site) if check.name == "servers")
    store.record(database, warning, START, None)  # as an earlier release did
    check_health(site)
    assert "servers" not in [check.name for check in store.load_report(database, START).checks]
    assert warning in run_checks(site)


@pytest.mark.parametrize(
    ("days", "content", "status"),
    [(29, "mongo", None), (31, "mongo", "failing"), (31, "secrets.json", None)],
)
def test_records_that_were_set_aside_a_month_ago_are_a_fault(days, content, status, tmp_path):
    place = tmp_path / f"set-aside/{START - timedelta(days=days):%Y-%m-%d-%H%M}-example"
    (place / content).mkdir(parents=True)
    assert statuses(tmp_path).get("set_aside") == status


@pytest.mark.parametrize("days_stopped", [None, 3])
def test_the_checks_are_no_fault_while_their_first_round_is_due(make_database, days_stopped):
    database = make_database("hours")
    if days_stopped:
        then = START - timedelta(days=days_stopped)
        for name in ("watch", "contact"):
            check = Check(name, Bilingual("", ""), "ok", Bilingual("", ""))
            store.record(database, check, then, timedelta(minutes=5))
    store.record_watch_start(database, START)
    assert [check.status for check in store.load_report(database, START).checks] == ["ok"]
    assert store.load_report(database, START + timedelta(minutes=6)).has_fault
