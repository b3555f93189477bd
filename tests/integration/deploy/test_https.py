"""Caddy in front of nginx: whose address the services see, and what is logged.

Requests come from the address ``VISITOR``, and the fake service ``Echo`` returns the headers it
receives. nginx sets X-Direct-Loopback to 1 only for a browser on the server itself. Only such a
browser is offered the example's guided tour, which signs in without a password.
"""

import socket
from contextlib import contextmanager
from http.server import ThreadingHTTPServer
from threading import Thread

import pytest
import requests
from requests.adapters import HTTPAdapter

from deploy.local import caddy, nginx, ports
from deploy.local.network import Https
from deploy.local.processes import wait_until
from shared.contracts.catalogue import SERVICES
from tests.integration.deploy.certificates import Authority
from tests.integration.deploy.nginx_helpers import Echo, start_nginx

pytestmark = pytest.mark.system

VISITOR = "127.0.0.9"


def visitor_session():
    session, adapter = requests.Session(), HTTPAdapter()
    adapter.init_poolmanager(1, 1, source_address=(VISITOR, 0))
    session.trust_env = False
    for scheme in ("http://", "https://"):
        session.mount(scheme, adapter)
    return session


@contextmanager
def caddy_before(nginx_port, folder, **settings):
    """Start Caddy with HTTPS in front of this port. Yield (the visitor's session, its URL)."""
    authority = Authority(folder, "office")
    pair, port = str(authority.certify("localhost")), ports.free_port()
    https = Https("localhost", port, "127.0.0.1", pair, pair, **settings)
    server = caddy.process(folder / "caddy", folder / "caddy.log", https, nginx_port)
    server.start()
    try:
        wait_until(lambda: ports.accepts(port), server)
        with visitor_session() as session:
            session.verify = str(authority.file)
            yield session, f"https://localhost:{port}"
    finally:
        server.end()
        ports.release([port])


@pytest.fixture(scope="module")
def nginx_port(tmp_path_factory):
    folder = tmp_path_factory.mktemp("nginx")
    with start_nginx("registers", folder, TRUSTED_PROXIES="127.0.0.1/32") as url:
        yield int(url.rpartition(":")[2])


@pytest.mark.parametrize(("trusted", "seen"), [("", VISITOR), (f"{VISITOR}/32", "203.0.113.7")])
def test_x_forwarded_for_is_believed_only_from_a_trusted_proxy(nginx_port, tmp_path, trusted, seen):
    claims = {"X-Forwarded-For": "198.51.100.1, 203.0.113.7", "X-Direct-Loopback": "1"}
    with caddy_before(nginx_port, tmp_path, trusted_proxies=trusted) as (session, url):
        received = session.get(f"{url}/help", headers=claims, timeout=20).json()
    assert received["X-Forwarded-For"] == seen
    assert received["X-Forwarded-Proto"] == "https"
    assert received["X-Direct-Loopback"] == "0"


def test_caddy_logs_nothing_about_a_failed_help_request(tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as broken:
        Thread(target=lambda: broken.accept()[0].close(), daemon=True).start()
        with caddy_before(broken.getsockname()[1], tmp_path) as (session, url):
            response = session.post(f"{url}/help", data={"text": "private"}, timeout=20)
    log = (tmp_path / "caddy.log").read_text()
    assert response.status_code == 502
    assert "serving initial configuration" in log
    assert [trace for trace in ("/help", VISITOR, "POST", "private") if trace in log] == []


def test_a_phone_on_the_network_is_not_offered_the_tour(tmp_path):
    port, service = ports.free_port(), ThreadingHTTPServer(("127.0.0.1", 0), Echo)
    Thread(target=service.serve_forever, daemon=True).start()
    webs = dict.fromkeys(SERVICES, service.server_port)
    server = nginx.process(tmp_path, tmp_path / "log", port, webs, {}, ("127.0.0.1", "127.0.0.2"))
    server.start()
    try:
        nginx.wait_for_port(server, tmp_path, port)
        claims = {"Host": "127.0.0.1", "X-Direct-Loopback": "1"}
        phone = visitor_session().get(f"http://127.0.0.2:{port}/", headers=claims, timeout=20)
        local = requests.get(f"http://127.0.0.1:{port}/", timeout=20)
    finally:
        server.end()
        service.shutdown()
        ports.release([port])
    assert [r.json()["X-Direct-Loopback"] for r in (phone, local)] == ["0", "1"]
