"""Assemble a gathered fragment as nginx does, for a browser that reaches the services directly."""

import re
from collections.abc import Collection
from urllib.parse import urlencode

from bs4 import BeautifulSoup
from webtest import TestApp, TestResponse


def gather(
    browser: TestApp, page: TestResponse, topic: str, stopped: Collection[str] = ()
) -> BeautifulSoup:
    """Return the fragment that ``page`` asks for. The ``stopped`` services do not respond."""
    pattern = rf'virtual="(/parts/gathered/{topic}\?lang=\w+)&page=([^&"]+)'
    [(url, state)] = re.findall(pattern, page.text)
    body = {"page": state}
    for path, service in re.findall(rf'/parts/ask/\w+(/(\w+)/parts/{topic}\?[^"]*)"', page.text):
        if service not in stopped:
            body[service] = browser.get(path).text
    return browser.request(
        f"http://kindhours.test{url}",
        body=urlencode(body).encode(),
        content_type="application/x-www-form-urlencoded",
    ).html
