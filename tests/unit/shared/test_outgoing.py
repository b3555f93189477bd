"""Which connections take a proxy, and which settings are refused. Nothing here connects."""

import socket
from base64 import b64decode

import pytest

from deploy.admin.settings_check import find_problems
from deploy.local.service_environment import ServiceEnvironments
from shared.outgoing import settings, sockets
from tests.support.proxies import clear_way_out


@pytest.fixture(autouse=True)
def _proxy(monkeypatch):
    clear_way_out(monkeypatch)
    monkeypatch.setenv("https_proxy", "proxy.test:3128")


@pytest.mark.parametrize(
    ("exempt", "host", "is_direct"),
    [
        ("", "sms.test", False),
        *(("", host, True) for host in ("localhost", "127.0.0.2", "[::1]")),
        *(
            (text, "Mail.Gov.test.", True)
            for text in ("*", "gov.test", "a, .GOV.test", "*.gov.test")
        ),
        ("gov.test", "notgov.test", False),
        ("sms.test.cn", "sms.test", False),
        ("gov.test:443", "gov.test", True),
        ("gov.test:25", "gov.test", False),
        ("10.0.0.0/8", "10.1.2.3", True),
        ("10.1.2.3", "110.1.2.3", False),
        ("10.0.0.0/8,fd00::/8", "[fd00::1]", True),
    ],
)
def test_no_proxy_covers_whole_names_and_networks(monkeypatch, exempt, host, is_direct):
    monkeypatch.setenv("NO_PROXY", exempt)
    assert (settings.proxy_for(host, 443) is None) is is_direct


def test_a_password_is_decoded_and_never_shown():
    proxy = settings.read_proxy("HTTP_PROXY", {"HTTP_PROXY": "http://office:a@b%23c@[fd00::1]/"})
    credentials = proxy.authorization.removeprefix("Basic ")
    assert (proxy.host, proxy.port, b64decode(credentials)) == ("fd00::1", 80, b"office:a@b#c")
    assert credentials not in repr(proxy)


@pytest.mark.parametrize(
    "line",
    [
        *("HTTPS_PROXY=socks5://a:hidden@b:1080", "HTTPS_PROXY=https://hidden:443"),
        *("HTTP_PROXY=http://a:1#hidden@b:3128", "HTTP_PROXY=hidden", "HTTP_PROXY=hidden:99999"),
        *("HTTPS_PROXY=http://hidden/proxy.pac", "NO_PROXY=10.*", "NO_PROXY=a.test，b.test"),
        *("SSL_CERT_FILE=/hidden.pem", "SSL_CERT_FILE=/dev/null"),
        *(f"WEBHOOK_TRUSTED_HOSTS={text}" for text in ("*.a.test", "10.0.0.1", "a.test/hidden")),
    ],
)
def test_a_bad_setting_is_named_without_its_value(line):
    name, value = line.split("=")
    [problem] = find_problems({"HTTPS_PROXY": "proxy.test:3128", name: value})
    assert problem.startswith(f"{name}: Must be ")
    assert "hidden" not in problem


@pytest.mark.parametrize("host", ["a.test\r\nX: 1", "a b", "a@b", "a/b", "a..b", ""])
def test_a_typed_name_adds_nothing_to_a_request_for_a_tunnel(host):
    with pytest.raises(socket.gaierror):
        sockets.host_and_port(host, 465)


def test_the_services_get_the_settings(monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", "/office.pem")
    uris = {"notifications": ""}
    services = ServiceEnvironments({"TOKEN_PUBLIC_KEY": ""}, uris, uris, "", {})
    expected = {"HTTPS_PROXY": "proxy.test:3128", "SSL_CERT_FILE": "/office.pem"}
    assert settings.given(services.for_service("notifications")) == expected
