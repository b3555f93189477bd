"""Time Hours › Totals for totals.py, which runs this file in each of the two source trees.

Import only what the earlier release has too.
"""

import re
import time
from collections.abc import Mapping

from flask.testing import FlaskClient
from psutil import Process

from deploy.local.keys import token_pair
from services.activities import wsgi as activities_wsgi
from services.activities.settings import ActivitySettings
from services.hours import wsgi as hours_wsgi
from shared.garbage_collection import freeze_loaded_objects
from shared.ids import id_from
from shared.pages import cookies
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from tests.integration.hours.service import SETTINGS
from tests.unit.hours.attendances import at

NOW = at("14:10", -55)  # 9 March 2026
PAGES = {"Totals": "/office/reports", "Totals: by person": "/office/reports?period=2026-02"}
_REQUESTS = 5


def build_settings(service: str, uri: str, public_key: str = "") -> Settings:
    return Settings(service, uri, f"totals_{service}", "", public_key, "http://kindhours.test")


def open_clients(uri: str, path: str) -> dict[str, FlaskClient]:
    """Return each service's client, signed in as a coordinator of the organisation at ``path``."""
    private_key, public_key = token_pair()
    hours = hours_wsgi.create(
        build_settings("hours", uri, public_key), clock=lambda: NOW, own=SETTINGS
    )
    activities = activities_wsgi.create(
        build_settings("activities", uri, public_key),
        clock=lambda: NOW,
        own=ActivitySettings(code_secret="a secret of benchmarks"),
    )
    clients = {"hours": hours.test_client(), "activities": activities.test_client()}
    user = Identity(id_from("coordinator"), "", (Grant("coordinator", path),))
    for client in clients.values():
        client.set_cookie(cookies.SESSION, sign(user, private_key, at=NOW, minutes=60))
    freeze_loaded_objects()  # as a web process does
    return clients


def request_page(clients: Mapping[str, FlaskClient], url: str) -> str:
    """Return the page, followed by the fragments that nginx would gather for it."""
    page = clients["hours"].get(url).text
    for topic, state in re.findall(r'/parts/gathered/([\w-]+)\?lang=\w+&page=([^&"]+)', page):
        parts = re.findall(rf'/parts/ask/\w+(/(\w+)/parts/{topic}\?[^"]*)"', page)
        body = {service: clients[service].get(path).text for path, service in parts}
        page += clients["hours"].get(f"/parts/gathered/{topic}", data={"page": state, **body}).text
    assert "total-line" in page or 'id="deferred"' in page, url
    return page


def time_pages(uri: str, path: str, mongo_pid: int) -> dict[str, list[float]]:
    """Return each request's milliseconds of CPU in this process and MongoDB."""
    clients = open_clients(uri, path)
    mongo = Process(mongo_pid)

    def read_cpu_seconds() -> float:
        return time.process_time() + sum(mongo.cpu_times()[:2])

    times: dict[str, list[float]] = {title: [] for title in PAGES}
    for title, url in PAGES.items():
        request_page(clients, url)  # loads the templates
        for _ in range(_REQUESTS):
            start = read_cpu_seconds()
            request_page(clients, url)
            times[title].append(1000 * (read_cpu_seconds() - start))
    return times
