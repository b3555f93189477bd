"""Open every page of the five services, and submit edit forms as a browser does."""

from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, urljoin, urlsplit

from werkzeug.exceptions import HTTPException

from tests.access.office import Office
from tests.access.probes import build_probes
from tests.simulation.cast import Person
from tests.simulation.system import service_of_path
from tests.support.pages import open_browser

_CALLERS = ("coordinator", "administrator", "desk seat", "owner")
_NOT_PAGES = ("/api/", "/session/", "/sign-out", "/guide", "/assets/")


@dataclass
class Page:
    """A page, as the first caller who may open it got it."""

    url: str
    caller: Person
    response: Any


def open_page(office: Office, caller: Person, url: str, language: str = "zh") -> Page:
    county = office.county
    app = county.system.clients[service_of_path(urlsplit(url).path)].application
    browser = open_browser(app, county.token(caller), language=language)
    return Page(url, caller, browser.get(url, expect_errors=True))


def crawl(office: Office, first_urls: Iterable[str] = ()) -> Iterator[Page]:
    """Yield each route's page, and one page for each kind of link. Server errors are included."""
    for url in first_urls:
        yield open_page(office, office.callers[_CALLERS[0]], url)
    probes = (probe for probe in build_probes(office) if probe.method == "GET" and probe.has_record)
    waiting = deque(probe.path for probe in probes if probe.policy)
    opened, tried = set(), set()
    while waiting:
        url = waiting.popleft()
        if url in tried or not (kind := _kind_of(office, url)) or kind in opened:
            continue
        tried.add(url)
        for caller in _CALLERS:
            page = open_page(office, office.callers[caller], url)
            if page.response.status_int not in (401, 403, 404):
                break
        status, is_html = page.response.status_int, page.response.content_type == "text/html"
        if status >= 500 or (status == 200 and is_html):
            opened.add(kind)
            yield page
        if status == 200 and is_html:
            links = page.response.html.select("main a[href^='/'], main a[href^='?']")
            waiting += (urljoin(url, link["href"]).partition("#")[0] for link in links)


def _kind_of(office: Office, url: str) -> tuple[str, ...] | None:
    """Return a page's route and the names of its query parameters, or None if it is no page."""
    parts = urlsplit(url)
    if parts.path.startswith(_NOT_PAGES) or "/parts/" in parts.path or "." in parts.path:
        return None
    try:
        routes = office.county.system.clients[service_of_path(parts.path)].application.url_map
        rule, _ = routes.bind("").match(parts.path, return_rule=True)
    except (HTTPException, LookupError):
        return None
    ids = [name for name in parse_qs(parts.query) if name.endswith("_id") or name == "from"]
    return None if "<string:kind>" in rule.rule else (rule.rule, *sorted(ids))


def list_choices(page: Page) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the name of each drop-down and group of boxes, with its labels by value."""
    html = page.response.html
    for select in html.select("select[name]"):
        options = select.find_all("option")
        yield select["name"], {option.get("value", ""): option.text for option in options}
    for group in html.select("fieldset"):
        if boxes := group.select("input[type=checkbox][name][value], input[type=radio][name]"):
            yield boxes[0]["name"], {box.get("value", ""): box.parent.text for box in boxes}


def submit_untouched(form: Any) -> Any:
    """Press the form's first button, as Enter does. WebTest's own choice of options is the same."""
    button = form.html.select_one("button:not([type=button])")
    fields = form.submit_fields()
    if button and button.get("name"):
        fields.append((button["name"], button.get("value", "")))
    url = urljoin(form.response.request.url, form.action)
    client = form.response.test_app
    return client.post(url, fields, content_type=form.enctype, expect_errors=True)
