"""A member of staff, who uses the API and the pages.

Unlike the usual client, she waits for a slow response instead of sending the request again.
"""

import time
from typing import Any
from urllib.parse import urljoin

import requests
from bs4 import Tag

from deploy.county.users import User
from shared.json_types import JsonDict
from shared.pages import cookies
from tests.support.pages import fields_of, parse_html

PATIENCE_SECONDS = 600
_POLL_SECONDS = 0.25


class Staff:
    """Appends the seconds of each response to ``response_seconds``. A refusal is a RuntimeError."""

    def __init__(self, url: str, user: User, response_seconds: list[float]) -> None:
        self._url = url
        self._user = user
        self._response_seconds = response_seconds
        self._session = requests.Session()
        self._session.trust_env = False
        self._session.cookies.set(cookies.LANGUAGE, "en")
        user.token()

    def get(self, path: str, **query: object) -> JsonDict:
        return self.call("GET", path, params=query).json()

    def post(self, path: str, **body: object) -> JsonDict:
        return self.call("POST", path, json=body).json()

    def call(self, method: str, path: str, **options: Any) -> requests.Response:
        """Send a request to the API. ``options`` are those of ``requests.request``."""
        headers = {"Authorization": f"Bearer {self._user.token()}", "Accept-Language": "en"}
        headers |= options.pop("headers", {})
        return self._send(method, f"/api/v1/{path}", headers=headers, **options)

    def wait_while(self, path: str, field: str, *values: str) -> JsonDict:
        """Poll a record until it exists and its field has none of the values, and return it."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < deadline:
            response = self._user.send("GET", path, keyed=False)
            if response.status != 404 and response.checked(path)[field] not in values:
                return response.data
            time.sleep(_POLL_SECONDS)
        raise RuntimeError(f"{path} did not finish")

    def open(self, path: str, method: str = "GET", **options: Any) -> requests.Response:
        """Request a page or a download, following redirects."""
        self._session.cookies.set(cookies.SESSION, self._user.token())
        return self._send(method, path, **options)

    def submit(
        self,
        page: requests.Response,
        selector: str,
        typed: dict[str, str] | None = None,
        file: bytes | None = None,
    ) -> requests.Response:
        """Submit a page's form as a browser would, with the ``typed`` values and required ticks."""
        html = parse_html(page.text)
        form = html.select_one(selector)
        if not isinstance(form, Tag):
            raise RuntimeError(f"{page.url} has no {selector}: {_describe(page)}")
        if form.has_attr("id"):
            form.extend(html.select(f":is(input, textarea, select)[form='{form['id']}']"))
        for tick in form.select("input[type=checkbox][required]"):
            tick["checked"] = "checked"
        typed = typed or {}
        fields = [
            (name, value)
            for name, value in fields_of(form)
            if name not in typed and isinstance(value, str)
        ]
        return self.open(
            urljoin(page.url, str(form.get("action", ""))),
            "POST",
            data=[*fields, *typed.items()],
            files={"file": ("名单.xlsx", file)} if file else None,
        )

    def _send(self, method: str, path: str, **options: Any) -> requests.Response:
        started = time.perf_counter()
        url = urljoin(self._url, path)
        response = self._session.request(method, url, timeout=PATIENCE_SECONDS, **options)
        self._response_seconds.append(time.perf_counter() - started)
        if not response.ok:
            raise RuntimeError(f"{method} {path}: {response.status_code} {_describe(response)}")
        return response


def _describe(response: requests.Response) -> str:
    """Return the start of a response's text, and of a page that of its main part."""
    main = parse_html(response.text).find("main")
    return (main.get_text(" ", strip=True) if main else response.text)[:500]
