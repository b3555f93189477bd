"""``doctor`` tries the public address, where someone else's nginx stands in front of ours."""

import re
from pathlib import Path

import pytest

from deploy.health import public_address
from deploy.local import ports
from shared.outgoing import http
from tests.integration.deploy.certificates import Authority
from tests.integration.deploy.nginx_helpers import start_nginx
from tests.support.proxies import clear_way_out, reverse_proxy, tls_site

pytestmark = pytest.mark.system

TRUSTED = "proxy_bind 127.0.0.5;"
ADDRESS = "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;"
SCHEME = "proxy_set_header X-Forwarded-Proto https;"
SIZE = "client_max_body_size 32m;"


def forwarding(value):
    return f'{TRUSTED}{SCHEME}{SIZE} proxy_set_header X-Forwarded-For "{value}";'


@pytest.fixture(scope="module")
def ours(tmp_path_factory):
    with start_nginx("hours", tmp_path_factory.mktemp("ours"), TRUSTED_PROXIES="127.0.0.5") as url:
        yield url


@pytest.fixture(scope="module")
def authority(tmp_path_factory):
    return Authority(tmp_path_factory.mktemp("authority"), "office")


@pytest.fixture
def examine(ours, authority, tmp_path, monkeypatch):
    clear_way_out(monkeypatch)
    monkeypatch.setenv("SSL_CERT_FILE", str(authority.file))
    port = ports.free_port()

    def behind(directives, name="localhost", **settings):
        site = tls_site(f"127.0.0.1:{port}", authority.certify(name), ours, directives)
        with reverse_proxy(tmp_path / "theirs", site):
            return public_address.examine({"PUBLIC_URL": f"https://localhost:{port}", **settings})

    yield behind
    ports.release([port])


@pytest.mark.parametrize("value", ["$proxy_add_x_forwarded_for", "$remote_addr"])
def test_a_proxy_that_follows_the_advice_passes(examine, value):
    assert [result.status for result in examine(forwarding(value))] == ["ok"]


@pytest.mark.parametrize(
    ("directives", "title", "advice"),
    [
        (TRUSTED + SCHEME + SIZE, "Client address", f"claim another. In its nginx: {ADDRESS}"),
        (TRUSTED + ADDRESS + SIZE, "Scheme", SCHEME),
        (TRUSTED + ADDRESS + SCHEME, "Upload size", SIZE),
        (ADDRESS + SCHEME + SIZE, "Client address", "The proxy is not in TRUSTED_PROXIES"),
        (forwarding(""), "Client address", ADDRESS),
        (forwarding("$proxy_add_x_forwarded_for, 127.0.0.9"), "Client address", "A second proxy"),
        ("return 502;", "Public address", "(HTTP 502) is not from Kindhours"),
    ],
)
def test_each_fault_is_named_alone(examine, directives, title, advice):
    [result] = examine(directives)
    assert (result.title, result.status) == (title, "warning")
    assert advice in result.text


def test_a_wrong_address_is_an_error_where_administrators_are_limited_by_it(examine):
    results = examine(TRUSTED, ADMIN_NETWORKS="10.0.0.0/8")
    assert [result.status for result in results] == ["failing", "warning", "warning"]


def test_a_certificate_for_another_name_is_named(examine):
    [result] = examine("", "other.test")
    assert "The certificate is not trusted (Hostname mismatch" in result.text


def test_without_a_proxy_nothing_is_reported_and_its_headers_are_ignored(ours, monkeypatch):
    clear_way_out(monkeypatch)
    assert public_address.examine({"PUBLIC_URL": ours}) == []
    claims = {"X-Forwarded-For": "127.0.0.9", "X-Forwarded-Proto": "https"}
    with http.local_session() as client:
        seen = client.get(f"{ours}/hours/healthz", headers=claims, timeout=30).json()
    assert [seen[name] for name in claims] == ["127.0.0.1", "http"]


@pytest.mark.parametrize("page", ["government-cloud.md", "government-cloud.zh.md"])
def test_the_documented_block_logs_no_request_even_in_an_outage(page, tmp_path):
    text = (Path(__file__).parents[3] / "docs/operate" / page).read_text()
    block = text.partition("```nginx")[2].partition("```")[0]
    block = re.sub(r"http://[^;]+", "http://unix:stopped.sock", block)
    port, log = ports.free_port(), tmp_path / "requests.log"
    site = f"server {{ listen 127.0.0.1:{port}; access_log {log}; error_log {log}; {block} }}"
    with reverse_proxy(tmp_path / "theirs", site), http.local_session() as client:
        for path in ("/help", "/setup?token=secret"):
            assert client.get(f"http://127.0.0.1:{port}{path}", timeout=30).status_code == 502
    ports.release([port])
    assert log.read_text() == ""
