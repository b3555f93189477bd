"""Assemble a gathered fragment as nginx does, for a browser that reaches the services directly."""

import re
from collections.abc import Collection
from urllib.parse import urlencode

from bs4 import BeautifulSoup
from webtest import TestApp, TestResponse

from shared.office.task_transport import load_share
from shared.pages.gathering import contribute, decode
from tests.support.pages import parse_html


def gather(
    browser: TestApp,
    page: TestResponse,
    topic: str,
    stopped: Collection[str] = (),
    **given: object,
) -> BeautifulSoup:
    """Return the fragment that ``page`` asks for. The ``stopped`` services do not respond.

    ``given`` has the data of the services that the browser does not reach.
    """
    body = {
        service: browser.get(path).text
        for service, path in _find_parts(page, topic).items()
        if service not in (*stopped, *given)
    }
    body |= {service: contribute(data).get_data(as_text=True) for service, data in given.items()}
    return _assemble(browser, page, topic, body).html


def open_tasks(browser: TestApp, service: str) -> TestResponse:
    """Return Today's whole list and no cards, as if no other service had a task."""
    page = browser.get("/office?all=1")
    body = dict.fromkeys(_find_parts(page, "tasks"), contribute([]).get_data(as_text=True))
    body[service] = browser.get(f"/{service}/parts/tasks").text
    assert body[service], f"{service} refused or failed"
    return _assemble(browser, page, "tasks", body)


def list_task_titles(browser: TestApp, service: str) -> list[str]:
    share = load_share(decode(browser.get(f"/{service}/parts/tasks").text))
    return [task.title for task in share.tasks]


def read_card(browser: TestApp, service: str, name: str) -> BeautifulSoup:
    """Return one of the cards that the service contributes to Today. It may be empty."""
    share = load_share(decode(browser.get(f"/{service}/parts/tasks?cards=1").text))
    assert share.cards[name] is not None, f"{name} failed or took too long"
    return parse_html(share.cards[name])


def search(browser: TestApp, service: str, word: str) -> list[dict]:
    """Return the hits that the service contributes to the search page."""
    groups = decode(browser.get(f"/{service}/parts/hits", {"word": word}).text)
    return [hit for group in groups for hit in group["hits"]]


def _find_parts(page: TestResponse, topic: str) -> dict[str, str]:
    """Return the address at which the page asks each service."""
    parts = re.findall(rf'/parts/ask/\w+(/(\w+)/parts/{topic}\?[^"]*)"', page.text)
    return {service: path for path, service in parts}


def _assemble(
    browser: TestApp, page: TestResponse, topic: str, body: dict[str, str]
) -> TestResponse:
    pattern = rf'virtual="(/parts/gathered/{topic}\?lang=\w+)&page=([^&"]+)'
    [(url, state)] = re.findall(pattern, page.text)
    return browser.request(
        f"http://kindhours.test{url}",
        body=urlencode({"page": state, **body}).encode(),
        content_type="application/x-www-form-urlencoded",
    )
