"""Crawl a running example, and read the text of its pages and papers."""

import io
import re
import zipfile
from collections import deque
from urllib.parse import parse_qsl, urlencode, urljoin, urlsplit

import pypdfium2
from bs4 import BeautifulSoup

from tests.support.pages import fields_of

_ID = re.compile(r"[0-9a-f]{24}|\d+")
# The guide quotes both languages, and the API's pages are for programmers.
_SKIPPED = re.compile(
    r"/guide|^/api/docs|^/sign-out|^/session|[?&](lang|size)=|\.(zip|jpg|png|ics|json)"
)
_SELECTS_CONTENT = ("tab", "form", "format", "as", "download", "file")
_SHOWN_ATTRIBUTES = ("aria-label", "alt", "title", "placeholder", "data-initial")


def crawl(tourist, paths, seen):
    """Yield the path, type and text of one page or paper of each kind that is not yet ``seen``."""
    queue = deque(paths)
    while queue:
        path = queue.popleft()
        if _SKIPPED.search(path) or _kind_of(path) in seen:
            continue
        seen.add(_kind_of(path))
        response = tourist.session.get(tourist.url + path, timeout=120)
        assert response.status_code < 500, path
        if response.content.startswith(b"%PDF"):
            pages = pypdfium2.PdfDocument(response.content)
            yield path, "pdf", "\n".join(page.get_textpage().get_text_bounded() for page in pages)
        elif "officedocument" in (media_type := response.headers["Content-Type"]):
            yield path, "word" if "word" in media_type else "excel", _office_text(response.content)
        elif "html" in media_type:
            page = BeautifulSoup(response.text, "lxml")
            links = (urljoin(response.url, link) for link in _links(page))
            own = (link for link in links if link.startswith(f"{tourist.url}/"))
            queue += (link.removeprefix(tourist.url) for link in own)
            yield path, "page", _page_text(page)


def _kind_of(path):
    url = urlsplit(path)
    query = [pair for pair in parse_qsl(url.query) if pair[0] in _SELECTS_CONTENT]
    return _ID.sub("", url.path), *query


def _links(page):
    yield from (link["href"] for link in page.select("a[href]"))
    for form in page.select("main form[method=get]"):
        for button in form.select("button[name][value], button[formaction]"):
            pressed = [(button["name"], button["value"])] if button.get("name") else []
            action = button.get("formaction") or form.get("action", "")
            yield f"{action}?{urlencode([*fields_of(form), *pressed])}"


def _page_text(page):
    for element in page.select("code, pre"):
        element.extract()
    texts = [*page.stripped_strings]
    for element in page.find_all():
        texts += filter(None, map(element.get, _SHOWN_ATTRIBUTES))
        if element.name == "input" and element.get("type", "text") == "text":
            texts.append(element.get("value", ""))
    return "\n".join(texts)


def _office_text(content):
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        parts = [
            archive.read(name).decode() for name in archive.namelist() if name.endswith(".xml")
        ]
    return "\n".join(re.findall(r"<(?:w:)?t(?: [^>]*)?>([^<]*)", "".join(parts)))
