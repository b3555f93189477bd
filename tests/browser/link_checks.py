"""Follow every link that one user is shown, to find those that lead to a refusal."""

import re
from collections import deque
from collections.abc import Iterable, Iterator
from typing import NamedTuple
from urllib.parse import parse_qs, urldefrag, urljoin, urlsplit

from bs4 import BeautifulSoup
from playwright.sync_api import APIRequestContext

from tests.support.pages import parse_html

_REFUSING_NOTICE = ".alert-warning.notice[role=status]"  # from done(…, is_refusal=True)
# The previous and next periods would never end, and the guide has its own test of links.
_SIMILAR_PATHS = re.compile(r"/\d{4}(-\d\d){0,2}(?=/|$)|(?<=/guide)/.*")


class Link(NamedTuple):
    url: str
    label: str = ""
    source: str = ""
    """The path of the first page that showed the link."""


def find_refused_links(client: APIRequestContext, start_urls: Iterable[str]) -> list[str]:
    """Report the links to an error page or a refusing notice, also those in closed menus.

    A start page that is refused is no problem, because no link led there.
    """
    pending = deque(Link(url) for url in start_urls)
    queued: set[tuple[str, ...]] = set()
    problems = []
    while pending:
        link = pending.popleft()
        response = client.get(link.url, headers={"Accept": "text/html"})
        is_page = response.headers.get("content-type", "").startswith("text/html")
        html = parse_html(response.text() if is_page else "")
        response.dispose()
        if response.ok and not html.select_one(_REFUSING_NOTICE):
            for next_link in _list_links(html, response.url):
                if (key := _key(next_link.url)) not in queued:
                    queued.add(key)
                    pending.append(next_link)
        elif link.source:
            target = urlsplit(link.url).path
            problems.append(f"{link.source}: {link.label} ({target}) answers {response.status}")
    return problems


def _list_links(html: BeautifulSoup, page_url: str) -> Iterator[Link]:
    """Yield the links to the site's pages, except those that wait for a script to show them."""
    page = urlsplit(page_url)
    for anchor in html.select("a[href]"):
        url = urldefrag(urljoin(page_url, str(anchor["href"]))).url
        target = urlsplit(url)
        is_preference = {"lang", "size"} & parse_qs(target.query).keys()
        is_on_site = (target.scheme, target.netloc) == (page.scheme, page.netloc)
        if is_on_site and not is_preference and not anchor.find_parent(hidden=True):
            yield Link(url, " ".join(anchor.get_text().split()), page.path)


def _key(url: str) -> tuple[str, ...]:
    """Return what similar links share: ``/plan/2025?page=2`` stands for ``/plan/2026?page=3``.

    The tabs of a record count as different pages.
    """
    parts = urlsplit(url)
    query = parse_qs(parts.query)
    return _SIMILAR_PATHS.sub("/*", parts.path), *sorted(query), *query.get("tab", ())
