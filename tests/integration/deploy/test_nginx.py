"""nginx routes every path to its service, enforces limits and responds when a service is down.

A real nginx runs with the product's configuration. Behind ``nginx_url`` only the hours service is
up, played by ``Echo``. ``KNOCKS`` are the sign-in, registration and password requests that share
one rate limit for each client address, and ``SLOW`` sets that limit to allow just that many. /help
is the public form for women in danger; 110 and 12338 are the police and women's hotlines.
"""

import json
import re
import socket
from collections.abc import Iterator
from contextlib import ExitStack, closing
from functools import partial
from http.client import HTTPConnection, HTTPResponse
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
import requests

from deploy.health.probes import Installation, run_checks
from deploy.local import keys, nginx, ports
from deploy.local.processes import wait_until
from deploy.local.service_environment import ServiceEnvironments
from shared.contracts.catalogue import SERVICES
from shared.security.api_keys import generate_key
from shared.web.caller import client_network
from shared.web.openapi import Problem
from tests.integration.deploy.nginx_helpers import Echo, start_nginx
from tests.support.moments import START

pytestmark = pytest.mark.system

get = partial(requests.get, timeout=10)


@pytest.fixture(scope="module")
def nginx_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with start_nginx("hours", tmp_path_factory.mktemp("nginx")) as address:
        yield address


def test_a_request_id_is_kept_or_generated(nginx_url: str) -> None:
    named = get(f"{nginx_url}/api/v1/hours/me?a=1", headers={"X-Request-Id": "mine-1234"})
    assert (named.json()["path"], named.json()["X-Request-Id"]) == (
        "/api/v1/hours/me?a=1",
        "mine-1234",
    )
    unnamed = get(f"{nginx_url}/hours/healthz").json()
    assert re.fullmatch(r"[0-9a-f]{32}", unnamed["X-Request-Id"])


def test_nginx_is_healthy_while_services_are_down(nginx_url: str) -> None:
    assert get(f"{nginx_url}/volunteers/healthz").status_code == 503
    assert get(f"{nginx_url}/healthz").status_code == 204


def test_a_client_cannot_set_its_own_forwarded_address(nginx_url: str) -> None:
    forged = {"X-Forwarded-For": "8.8.8.8", "X-Forwarded-Proto": "https"}
    answer = get(f"{nginx_url}/hours/healthz", headers=forged).json()
    assert (answer["X-Forwarded-For"], answer["X-Forwarded-Proto"]) == ("127.0.0.1", "http")


def test_a_stopped_service_gives_503_with_retry_after(nginx_url: str) -> None:
    answer = get(f"{nginx_url}/api/v1/activities")
    assert (answer.status_code, answer.headers["Retry-After"]) == (503, "2")
    assert answer.headers["Content-Type"] == "application/problem+json"
    assert answer.json()["type"] == "/problems/service-away"
    assert Problem().validate(answer.json()) == {}
    assert get(f"{nginx_url}/api/v1/hours/me").status_code == 200


@pytest.mark.parametrize("path", ["/api/v1/hoursx", "/api/v1/", "/elsewhere/metrics"])
def test_an_unknown_path_gives_a_404_problem(nginx_url: str, path: str) -> None:
    answer = get(nginx_url + path)
    assert (answer.status_code, answer.json()["status"]) == (404, 404)
    assert "frame-ancestors 'none'" in answer.headers["Content-Security-Policy"]
    assert answer.headers["Referrer-Policy"] == "same-origin"


def test_browsers_get_errors_as_html_pages(nginx_url: str) -> None:
    lost, away = get(f"{nginx_url}/nowhere"), get(f"{nginx_url}/activities/1")
    assert (lost.status_code, away.status_code) == (404, 503)
    assert "页面不存在" in lost.content.decode()
    assert "本页会自动重试" in away.content.decode()
    assert "已保存的记录不受影响" in away.content.decode()
    assert away.headers["Retry-After"] == "2"


@pytest.mark.parametrize("path", ["/nowhere", "/activities/1"])
def test_nginx_error_pages_match_the_sites_style(nginx_url: str, path: str) -> None:
    answer = get(nginx_url + path, cookies={"size": "large"})
    reply, policy = answer.content.decode(), answer.headers["Content-Security-Policy"]
    assert answer.headers["X-Content-Type-Options"] == "nosniff"
    assert policy.startswith("default-src 'none'; style-src 'self'")
    assert "frame-ancestors 'none'" in policy
    assert "unsafe" not in policy
    assert '<html lang="zh-CN" class="large">' in reply
    assert "<style" not in reply
    assert "<script" not in reply
    for asset in re.findall(r'(?:href|src)="(/assets/[^"]+)"', reply):
        assert get(nginx_url + asset).json()["path"] == asset
    assert '<a class="btn btn-primary" href="/">' in reply
    normal = get(nginx_url + path, cookies={"size": '"><b>'}).content.decode()
    assert normal.startswith('<!doctype html><html lang="zh-CN"><head>')


def test_error_pages_keep_their_style_and_logo_while_every_service_is_down(tmp_path: Path) -> None:
    with start_nginx(None, tmp_path) as address:
        style, logo = (
            get(f"{address}/assets/now/{name}") for name in ("kindhours.css", "icon.svg")
        )
    assert (style.status_code, style.headers["Content-Type"]) == (200, "text/css")
    assert ".btn" in style.text
    assert style.headers["Cache-Control"] == "no-store"
    icon = Path(__file__).parents[3] / "shared/pages/static/icon.svg"
    assert (logo.text, logo.headers["Content-Type"]) == (icon.read_text().strip(), "image/svg+xml")


def test_an_oversized_upload_gets_an_error_page(nginx_url: str) -> None:
    with socket.create_connection(("127.0.0.1", int(nginx_url.rpartition(":")[2])), 10) as line:
        length = 33 * 1024 * 1024
        line.sendall(f"POST /my/corrections/new HTTP/1.1\r\nHost: x\r\nContent-Length: {length}"
                     "\r\n\r\n".encode())  # fmt: skip
        answer = HTTPResponse(line)
        answer.begin()
        reply = answer.read().decode()
    assert (answer.status, answer.getheader("Content-Type")) == (413, "text/html; charset=utf-8")
    assert "default-src 'none'" in (answer.getheader("Content-Security-Policy") or "")
    assert "10 MB" in reply
    assert "The file is too large" in reply


def test_an_overlong_url_gets_the_sites_error_page(nginx_url: str) -> None:
    page = get(f"{nginx_url}/public?q={'x' * 9000}")
    assert (page.status_code, page.headers["Content-Type"]) == (414, "text/html; charset=utf-8")
    assert "8,000 characters" in page.content.decode()
    reply = get(f"{nginx_url}/api/v1/hours/me?q={'x' * 9000}")
    assert (reply.status_code, reply.json()["type"]) == (414, "/problems/address-too-long")
    assert get(f"{nginx_url}/api/v1/hours/me?q={'x' * 7900}").status_code == 200
    assert "8,000" in get(f"{nginx_url}/public", headers={"Cookie": "x" * 9000}).content.decode()


def test_shared_assets_come_from_any_running_service(nginx_url: str) -> None:
    assert get(f"{nginx_url}/assets/1/kindhours.css").json()["path"] == "/assets/1/kindhours.css"


def test_a_page_includes_other_services_fragments_and_omits_stopped_ones(nginx_url: str) -> None:
    held = ("/hours/parts/me", "/activities/parts/next")
    Echo.page = "".join(f'[<!--# include virtual="{path}" -->]' for path in held)
    try:
        page = get(f"{nginx_url}/hours/page", headers={"Cookie": "session=x"}).text
    finally:
        Echo.page = None
    mine, gone = re.findall(r"\[(.*?)\]", page)
    assert json.loads(mine)["Cookie"] == "session=x", "asked for with the reader's own cookies"
    assert json.loads(mine)["path"] == "/hours/parts/me"
    assert gone == ""


@pytest.mark.parametrize("service", SERVICES)
@pytest.mark.parametrize("path", ["/{}/metrics", "//{}//metrics", "/{}/%6detrics", "/{}/metrics/"])
def test_service_metrics_are_not_public(service: str, path: str, tmp_path: Path) -> None:
    with start_nginx(service, tmp_path) as nginx_url:
        assert get(f"{nginx_url}/{service}/healthz").status_code == 200
        assert get(nginx_url + path.format(service)).status_code == 404


KNOCKS = [
    ("POST", "/api/v1/sessions"),
    ("POST", "/api/v1/volunteers"),
    ("PUT", "/api/v1/volunteers/password"),
    ("POST", "/api/v1//sessions/"),
    ("POST", "/sign-in"),
    ("POST", "/me/password"),
]
SLOW = {"ADDRESS_RATE": "1r/m", "ADDRESS_BURST": str(len(KNOCKS) - 1)}


def test_a_client_is_rate_limited_and_gets_retry_after(tmp_path: Path) -> None:
    with start_nginx("volunteers", tmp_path, **SLOW) as nginx_url:

        def ask(method: str, path: str, **headers: str) -> requests.Response:
            return requests.request(method, nginx_url + path, headers=headers, timeout=10)

        assert [ask(*send_request).status_code for send_request in KNOCKS] == [200] * len(KNOCKS)
        for send_request in KNOCKS:
            no = ask(*send_request, **{"X-Forwarded-For": "8.8.8.8"})
            assert (no.status_code, no.headers["Retry-After"]) == (429, "5")
            if not send_request[1].startswith("/api/"):
                assert "请求过多" in no.content.decode()
                continue
            assert no.headers["Content-Type"] == "application/problem+json"
            assert no.json()["type"] == "/problems/too-often"
        for other in (
            ("GET", "/api/v1/volunteers/me"),
            ("POST", "/api/v1/sessions/refresh"),
            ("POST", "/api/v1/volunteers/enter"),
        ):
            assert ask(*other).status_code == 200


def request_from(source: str, url: str, path: str, **headers: str) -> tuple[int, str]:
    connection = HTTPConnection(url.removeprefix("http://"), timeout=10, source_address=(source, 0))
    with closing(connection):
        connection.request("GET", path, headers=headers)
        response = connection.getresponse()
        return response.status, response.read().decode()


def test_only_the_named_proxy_and_this_machine_are_served(tmp_path: Path) -> None:
    claim = {"X-Forwarded-For": "127.0.0.5", "X-Forwarded-Proto": "https"}
    with start_nginx("volunteers", tmp_path, TRUSTED_PROXIES="127.0.0.5") as url:
        for path in ("/sign-in", "/api/v1/volunteers/me", "/me/healthz/x", "/me/x%20/healthz"):
            status, text = request_from("127.0.0.9", url, path, **claim)
            assert status == 403
            assert "127.0.0.9 is not in TRUSTED_PROXIES" in text
            assert request_from("127.0.0.5", url, path, **{"X-Forwarded-For": "8.8.8.8"})[0] == 200
            assert request_from("127.0.0.1", url, path)[0] == 200
        for probe in ("/healthz", "/volunteers/healthz", "/proxy-check"):
            assert request_from("127.0.0.9", url, probe)[0] in (200, 204)


def test_without_a_named_proxy_every_address_is_served(nginx_url: str) -> None:
    assert request_from("127.0.0.9", nginx_url, "/api/v1/hours/me")[0] == 200


def test_a_key_is_not_passed_on_while_its_owner_cannot_be_asked(nginx_url: str) -> None:
    key = generate_key("a" * 24, START)
    answer = get(f"{nginx_url}/api/v1/hours/totals", headers={"Authorization": f"Bearer {key}"})
    assert (answer.status_code, answer.json()["type"]) == (503, "/problems/service-away")


def test_the_health_check_names_the_web_services_that_are_down(
    nginx_url: str, tmp_path: Path
) -> None:
    def database_of(_service: str) -> Any:
        raise ConnectionRefusedError

    checks = run_checks(Installation(database_of, START, tmp_path, nginx_url=nginx_url))
    [check] = (check for check in checks if check.name == "web")
    assert check.is_fault
    assert "Volunteers, Activities, Messages, Registers. Nobody can ask for help" in check.text.en


def test_a_trusted_proxy_can_forward_the_client_address(tmp_path: Path) -> None:
    trusting = {**SLOW, "ADDRESS_BURST": "1", "TRUSTED_PROXIES": "127.0.0.0/8"}
    with start_nginx("volunteers", tmp_path, **trusting) as nginx_url:

        def send_request(address: str) -> requests.Response:
            headers = {"X-Forwarded-For": address, "X-Forwarded-Proto": "https"}
            return requests.post(f"{nginx_url}/api/v1/sessions", headers=headers, timeout=10)

        echoed = send_request("6.6.6.6, 8.8.8.8").json()
        assert (echoed["X-Forwarded-For"], echoed["X-Forwarded-Proto"]) == ("8.8.8.8", "https")
        homes = ["8.8.8.8", "8.8.8.8", "9.9.9.9"]
        homes += ["2001:db8:1:2::1", "2001:db8:1:2:3::1", "2001:db8:1:2:4::1", "2001:db8:1:3::1"]
        answers = [send_request(home).status_code for home in homes]
        assert answers == [200, 429, 200, 200, 200, 429, 200]


def test_a_two_gigabyte_body_is_refused_before_it_is_sent(nginx_url: str) -> None:
    """The response follows the headers alone, and says what to do."""
    host, port = nginx_url.removeprefix("http://").split(":")
    head = (
        "POST /api/v1/back-entries/x/proof HTTP/1.1\r\nHost: here\r\n"
        f"Content-Type: multipart/form-data; boundary=x\r\nContent-Length: {2 * 1024**3}\r\n\r\n"
    )
    with socket.create_connection((host, int(port)), timeout=10) as line:
        line.sendall(head.encode())
        answer = HTTPResponse(line)
        answer.begin()
        reply = json.loads(answer.read())
    assert (answer.status, answer.headers["Content-Type"]) == (413, "application/problem+json")
    assert (reply["type"], "10 MB" in reply["title"]) == ("/problems/too-large", True)


def test_help_errors_give_the_hotlines_and_leave_no_trace(tmp_path):
    with start_nginx("hours", tmp_path) as address, requests.Session() as session:
        responses = [
            session.get(f"{address}/help"),
            session.get(f"{address}/desk/incidents/new"),
            session.post(f"{address}/help", data={"story": "求" * 60_000}),
            *(session.post(f"{address}/help", data={"story": "求" * 5000}) for _ in range(130)),
        ]
        assert session.post(f"{address}/sign-in").status_code == 503  # a separate allowance
    statuses = [response.status_code for response in responses]
    assert statuses[:100] == [503, 503, 413, *[503] * 97]
    assert 429 in statuses
    for response in responses:
        assert all(text in response.text for text in ("tel:110", "tel:12338", 'id="quick-exit"'))
        assert "not sent" in response.text or "may not have reached us" in response.text
        assert "http-equiv" not in response.text
        assert response.headers["Cache-Control"] == "no-store"
    assert "client:" not in (tmp_path / "log").read_text()


def test_a_failed_request_leaves_no_token_in_the_log(tmp_path):
    with start_nginx("hours", tmp_path) as address:
        assert get(f"{address}/my/shifts/calendar.ics?key=her-secret").status_code == 503
    assert "her-secret" not in (tmp_path / "log").read_text()


def test_a_saturated_service_admits_400_requests_and_the_rest_are_refused(tmp_path):
    with ExitStack() as cleanup:
        stuck = cleanup.enter_context(socket.create_server(("127.0.0.1", 0)))
        stuck.settimeout(30)
        port, webs = ports.free_port(), dict.fromkeys(SERVICES, stuck.getsockname()[1])
        cleanup.callback(ports.release, [port])
        process = nginx.process(tmp_path, tmp_path / "log", port, webs, {})
        process.start()
        cleanup.callback(process.end)
        wait_until(lambda: ports.accepts(port), process)

        def send_and_abandon(path):
            with socket.create_connection(("127.0.0.1", port)) as client:
                client.sendall(f"GET {path} HTTP/1.1\r\nHost: here\r\n\r\n".encode())
                assert path.encode() in cleanup.enter_context(stuck.accept()[0]).recv(4096)

        for path in ["/activities", "/places"] * 400:
            send_and_abandon(path)
        nginx_url = f"http://127.0.0.1:{port}"
        api, form = (
            requests.post(nginx_url + url, timeout=10) for url in ("/api/v1/check-ins", "/c/in")
        )
        page, help_page = get(f"{nginx_url}/c"), get(f"{nginx_url}/help")
        for path in ("/onsite/1/screen/now", "/api/v1/shifts/1/code", "/api/v1/hours/me"):
            send_and_abandon(path)  # separate allowances
    for response in (api, form, page, help_page):
        assert response.status_code == 503
        assert int(response.headers["Retry-After"]) > 0
    assert api.headers["Content-Type"] == "application/problem+json"
    assert re.search(r'http-equiv="refresh" content="[2-5]"', page.text)
    assert "http-equiv" not in form.text
    assert all(text in form.text for text in ("重新提交", "resend the form"))
    assert all(number in help_page.text for number in ("tel:110", "tel:12338"))


@pytest.mark.parametrize("service", SERVICES)
def test_every_service_limits_by_the_address_that_nginx_forwards(
    service, make_settings, tmp_path, monkeypatch
):
    nobody = dict.fromkeys(SERVICES, "")
    around = ServiceEnvironments(keys.load_or_generate(tmp_path), nobody, nobody, "http://here", {})
    for name, value in around.for_service(service).items():
        monkeypatch.setenv(name, value)
    app = import_module(f"services.{service}.wsgi").create(make_settings(service))
    app.add_url_rule("/address", view_func=client_network)
    response = app.test_client().get("/address", headers={"X-Forwarded-For": "203.0.113.7"})
    assert response.text == "203.0.113.7"
