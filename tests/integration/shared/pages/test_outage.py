"""Without MongoDB, every page answers 503 and explains itself.

The services here connect to a port on which nothing listens.
"""

import errno
import re
import socket
from dataclasses import replace
from datetime import timedelta
from importlib import import_module

import pymongo
import pytest
from pymongo.synchronous.topology import Topology

from deploy.local import keys
from deploy.local.service_environment import ServiceEnvironments
from shared.contracts.catalogue import SERVICES
from shared.pages import cookies
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.storage import disk
from tests.support.pages import open_browser

ID = "a" * 24
VOLUNTEER = Identity(ID, "1")
ADMINISTRATOR = replace(VOLUNTEER, grants=(Grant("administrator", "/"),))
SAFE = "Records that were already saved are safe."
DISK = "disk is full"
ON_THE_SERVER = {
    "REMOTE_ADDR": "127.0.0.1",
    "HTTP_HOST": "localhost",
    "HTTP_ACCEPT_LANGUAGE": "en",
    "HTTP_X_DIRECT_LOOPBACK": "1",
}


@pytest.fixture
def create_app(make_settings, clock, tmp_path, monkeypatch):
    def create(service):
        nobody = dict.fromkeys(SERVICES, "")
        secrets = keys.load_or_generate(tmp_path)
        environments = ServiceEnvironments(secrets, nobody, nobody, "http://here", {})
        for name, value in environments.for_service(service).items():
            monkeypatch.setenv(name, value)
        uri = f"mongodb://127.0.0.1:{reserved.getsockname()[1]}"
        settings = replace(make_settings(service), mongo_uri=uri, data_folder=str(tmp_path))
        apps.append(import_module(f"services.{service}.wsgi").create(settings, clock=clock))
        return apps[-1]

    # The driver would pause for half a second before it gives up on each page.
    monkeypatch.setattr("pymongo.common.MIN_HEARTBEAT_INTERVAL", 0.01)
    apps = []
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield create
    for app in apps:
        app.extensions["kindhours"].database.client.close()


@pytest.fixture
def token_of(token_keys, clock):
    return lambda identity, age=timedelta(): sign(
        identity, token_keys[0], at=clock() - age, minutes=15
    )


def visit(send, *arguments, **options):
    """Send a request without the five seconds that each query waits for a server."""
    with pymongo.timeout(0.001):
        return send(*arguments, status="*", **options)


def list_pages(app):
    """List a path for each page, except for /help, which keeps its form during an outage."""
    paths = (
        re.sub(r"<[^>]+>", ID, rule.rule)
        for rule in app.url_map.iter_rules()
        if "GET" in rule.methods and "_pages." in rule.endpoint
    )
    return [path for path in paths if "/parts/" not in path and not path.startswith("/help")]


@pytest.mark.parametrize("service", SERVICES)
def test_every_page_says_that_the_records_are_safe(create_app, token_of, service):
    app = create_app(service)
    explained = 0
    for token in (None, token_of(ADMINISTRATOR)):
        for path in ("/no-such-page", *list_pages(app)):
            page = visit(open_browser(app, token, "en").get, path)
            if page.status_int >= 400 and page.content_type == "text/html" and page.body:
                assert (path, page.status_int, SAFE in page.text) == (path, 503, True)
                explained += 1
            else:
                assert page.status_int != 500, path
    assert explained > 10


def test_the_page_is_in_the_visitors_language_and_leads_to_help(create_app):
    browser = open_browser(create_app("activities"))
    page = visit(browser.get, "/activities?kind=culture", headers={"Accept-Language": "zh"})
    page.mustcontain("已保存的记录不受影响", 'href="/help"', no=[SAFE, "刚才提交"])
    assert page.headers["Retry-After"]
    assert page.html.find("a", class_="btn-primary")["href"] == "/activities?kind=culture"


@pytest.mark.parametrize(("service", "path"), [("volunteers", "/me"), ("registers", "/help")])
def test_each_request_waits_for_the_database_once(create_app, token_of, monkeypatch, service, path):
    waits = []
    select_server = Topology.select_server

    def count_wait(*arguments, **options):
        waits.append(path)
        return select_server(*arguments, **options)

    app = create_app(service)
    app.extensions["kindhours"].gate.wanted = import_module(f"services.{service}.wsgi").FORMAT
    browser = open_browser(app, token_of(VOLUNTEER), "en")
    monkeypatch.setattr(Topology, "select_server", count_wait)
    visit(browser.get, path)
    assert len(waits) == 1
    visit(browser.get, path)
    assert len(waits) == 2


def test_a_form_is_not_said_to_be_saved(create_app, token_of):
    browser = open_browser(create_app("volunteers"), token_of(VOLUNTEER), "en")
    browser.set_cookie(cookies.CSRF, "secret")
    page = visit(browser.post, "/me", {"csrf": "secret", "name": "王丽"})
    assert page.status_int == 503
    page.mustcontain("may not have been saved", 'id="resend"', no=["Try again</a>"])


def test_a_full_disk_is_named_only_to_staff_and_on_the_server(create_app, token_of, monkeypatch):
    app = create_app("volunteers")

    def read(token=None, **options):
        page = visit(open_browser(app, token, "en").get, "/about", **options)
        return (visit(page.follow) if page.status_int == 307 else page).text

    assert DISK not in read(token_of(ADMINISTRATOR))
    monkeypatch.setattr(disk, "FULL_BELOW_BYTES", 2**62)
    assert DISK in read(token_of(ADMINISTRATOR))
    assert DISK in read(token_of(ADMINISTRATOR, age=timedelta(hours=12)))
    assert DISK in read(extra_environ=ON_THE_SERVER)
    for token in (None, token_of(VOLUNTEER), token_of(ADMINISTRATOR)[:-8]):
        text = read(token)
        assert SAFE in text
        assert not re.search("disk|database|mongo|server", text, re.IGNORECASE)


def test_a_file_that_finds_no_room_is_an_outage(create_app, monkeypatch):
    def spool():
        raise OSError(errno.ENOSPC, "No space left on device")

    app = create_app("volunteers")
    monkeypatch.setitem(app.view_functions, app.url_map.bind("").match("/about")[0], spool)
    page = visit(open_browser(app, language="en").get, "/about")
    assert (page.status_int, page.headers["Retry-After"]) == (503, "2")
