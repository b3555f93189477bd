"""Every sender goes through a real proxy, trusts the office's authority and names each fault.

``outside`` has the mocks, as "localhost" with a certificate from that authority. The proxy is on
loopback too, and is therefore used for them.
"""

import socket
import ssl
from contextlib import ExitStack
from datetime import UTC, datetime
from threading import Thread
from types import SimpleNamespace

import pytest
from aiosmtpd.controller import Controller

from deploy.health import way_out
from deploy.local import ports, readiness
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.domain.wechat_errors import WeChatError
from services.notifications.channels.senders import ServerDown
from services.notifications.channels.senders.factory import create_sender
from services.notifications.channels.senders.wechat import WeChatClient
from services.notifications.settings import Group, Mail, NotificationSettings, Sms, WeChat
from services.notifications.webhooks import senders as webhooks
from services.notifications.webhooks.domain import destinations
from shared.outgoing import authorities, sockets
from shared.outgoing.faults import ProxyRefused
from shared.outgoing.settings import Proxy
from tests.integration.deploy.certificates import Authority
from tests.integration.notifications.conftest import SmtpServer
from tests.integration.notifications.vendors import ROBOT_KEY, vendors
from tests.integration.notifications.webhooks.conftest import Receiver
from tests.support.proxies import PASSWORD, ForwardProxy, clear_way_out, reverse_proxy, tls_site

pytestmark = pytest.mark.system

NOW = datetime(2027, 3, 1, tzinfo=UTC)
CHANNELS = ("sms", "group", "wechat", "tls", "starttls")


@pytest.fixture(scope="module")
def outside(tmp_path_factory):
    folder = tmp_path_factory.mktemp("outside")
    authority, tls = Authority(folder, "office"), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate := authority.certify("localhost"))
    numbers = {name: ports.free_port() for name in ("vendor", "receiver", "tls", "starttls")}
    with ExitStack() as stack:
        stack.callback(ports.release, numbers.values())
        vendor, receiver = stack.enter_context(vendors()), stack.enter_context(Receiver())
        receiver.response = b'HTTP/1.0 200 OK\r\n\r\n{"openid": "o1"}'
        Thread(target=receiver.serve_forever, args=[0.01], daemon=True).start()
        stack.callback(receiver.shutdown)
        sites = [
            tls_site(f"127.0.0.1:{numbers[name]}", certificate, f"http://127.0.0.1:{port}")
            for name, port in (("vendor", vendor.port), ("receiver", receiver.server_port))
        ]
        stack.enter_context(reverse_proxy(folder / "nginx", *sites))
        for name, option in (("tls", "ssl_context"), ("starttls", "tls_context")):
            server = Controller(SmtpServer(0), "127.0.0.1", numbers[name], **{option: tls})
            server.start()
            stack.callback(server.stop)
        yield SimpleNamespace(authority=authority, ports=numbers, vendor=vendor, receiver=receiver)


@pytest.fixture
def proxy(request, outside, tmp_path, monkeypatch):
    clear_way_out(monkeypatch)
    with ForwardProxy(tmp_path, getattr(request, "param", ["localhost", "127.0.0.1"])) as running:
        monkeypatch.setenv("HTTPS_PROXY", running.url)
        monkeypatch.setenv("SSL_CERT_FILE", str(outside.authority.file))
        yield running


def send(channel, outside):
    """Return None, or the error as the administrator reads it."""
    vendor, wechat = (f"https://localhost:{outside.ports[name]}" for name in ("vendor", "receiver"))
    configs = {
        "sms": Sms("our-id", "our-secret", "1400006666", "爱心", "1110", vendor),
        "plain": Sms("our-id", "our-secret", "1400006666", "爱心", "1110", outside.vendor.address),
        "group": Group(ROBOT_KEY, f"{vendor}/cgi-bin/webhook/send", "zh"),
        **{
            name: Mail("localhost", outside.ports[name], "a@example.test", "", "", name, 30)
            for name in ("tls", "starttls")
        },
    }
    to = "b@example.test" if "tls" in channel else "+8613800138001"
    try:
        if channel == "wechat":
            assert WeChatClient(WeChat("1", "wx", "s", "k", {}, wechat, 30)).identify("c") == "o1"
        else:
            with create_sender(configs[channel]).connect() as connection:
                connection.send(OutgoingMessage("m1", to, "题", "文", NOW))
    except WeChatError as error:
        return error.explain("en")
    except ServerDown as error:
        return error.user_error(reason=str(error), **error.facts).text("en")
    return None


def assert_all_fail(outside, cause):
    for channel in CHANNELS:
        [line] = send(channel, outside).splitlines()
        assert cause in line, channel
        assert PASSWORD not in line


def post_webhook(outside, resolve, *trusted):
    url = f"https://localhost:{outside.ports['receiver']}/"
    found = webhooks.find_destination(url, NotificationSettings(webhook_hosts=trusted), resolve)
    return webhooks.post(found, "d1", b"{}", [webhooks.new_secret()])


def test_each_channel_takes_a_tunnel_by_name(outside, proxy):
    assert [send(channel, outside) for channel in CHANNELS] == [None] * len(CHANNELS)
    targets = [line.partition(":")[0] for line in proxy.requests()]
    assert targets == ["CONNECT localhost"] * len(CHANNELS)
    assert way_out.examine()[0] == "ok"


def test_plain_http_is_forwarded_but_not_that_to_our_own_servers(outside, proxy, monkeypatch):
    monkeypatch.setenv("http_proxy", proxy.url)
    assert send("plain", outside) is None
    assert readiness.is_ready(outside.receiver.url)
    assert proxy.requests() == [f"POST {outside.vendor.address}/"]
    monkeypatch.setenv("http_proxy", proxy.url.rpartition("@")[2])
    assert "password: check HTTP_PROXY" in send("plain", outside)


def test_a_proxy_that_is_down_is_named_and_only_no_proxy_goes_past_it(outside, proxy, monkeypatch):
    proxy.stop()
    assert_all_fail(outside, "The outgoing proxy does not answer")
    assert post_webhook(outside, lambda _: [], "localhost").failure == "proxy"
    assert way_out.examine()[0] == "failing"
    monkeypatch.setenv("NO_PROXY", "localhost")
    assert not any(send(channel, outside) for channel in CHANNELS)


def test_a_wrong_password_is_named(outside, proxy, monkeypatch):
    monkeypatch.setenv("HTTPS_PROXY", proxy.url.replace("office", "other"))
    assert_all_fail(outside, "user name and password: check HTTPS_PROXY")


@pytest.mark.parametrize("proxy", [["127.0.0.1"]], indirect=True)
def test_a_host_that_the_proxy_does_not_allow_is_named(outside, proxy):
    assert_all_fail(outside, "did not connect to localhost:")


def test_a_silent_proxy_is_given_up():
    with socket.create_server(("127.0.0.1", 0)) as silent:
        host, port = silent.getsockname()
        with pytest.raises(ProxyRefused, match="timed out"):
            sockets.connect(host, port, 0.2, Proxy("HTTPS_PROXY", host, port))


def test_an_authority_is_untrusted_until_the_system_has_it(outside, proxy, monkeypatch):
    monkeypatch.delenv("SSL_CERT_FILE")
    assert_all_fail(outside, "certificate is not trusted")
    assert post_webhook(outside, lambda _: [], "localhost").failure == "tls"
    monkeypatch.setattr(authorities, "SYSTEM_FILES", [outside.authority.file])
    assert not any(send(channel, outside) for channel in CHANNELS)
    assert post_webhook(outside, lambda _: [], "localhost").status == 200


def test_the_proxy_gets_a_webhooks_checked_address_and_no_name(outside, proxy, monkeypatch):
    with pytest.raises(destinations.WebhookAddressInternal):
        post_webhook(outside, lambda _: ["127.0.0.1"])
    with pytest.raises(destinations.WebhookHostUnknown):
        post_webhook(outside, lambda _: [], "other.test")
    for module in (destinations, webhooks):  # our own listener stands for a public one
        monkeypatch.setattr(module, "is_public", lambda _: True)
    assert post_webhook(outside, lambda _: ["127.0.0.1"]).status == 200
    assert proxy.requests() == [f"CONNECT 127.0.0.1:{outside.ports['receiver']}"]


def test_a_trusted_name_is_still_checked_where_no_proxy_is_used(outside, proxy, monkeypatch):
    monkeypatch.setenv("NO_PROXY", "localhost")
    with pytest.raises(destinations.WebhookAddressInternal):
        post_webhook(outside, lambda _: ["127.0.0.1"], "localhost")
