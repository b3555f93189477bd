"""The pages that each role opens from its menu, and their response times."""

from collections.abc import Iterator
from typing import TypedDict
from urllib.parse import quote

from pymongo import MongoClient

from shared.pages.menu import MENU
from shared.storage.mongo import Document
from tests.benchmarks.decade.builder import ROLES, sign_in
from tests.benchmarks.installation import Installation
from tests.benchmarks.result import percentile
from tests.benchmarks.visitor import Page, Visitor
from tests.benchmarks.volunteers import person, sign_tokens
from tests.support.moments import START

_RANKS = ("organiser", "coordinator", "administrator")
_VOLUNTEER_TABS = ("/", "/my/shifts", "/c", "/messages", "/hours")
_REDIRECTS = {"/desk/report": f"/desk/report/{START.year - 1}"}
_SEARCHES = ("王", "wang", "4321", "敬老", "鼹鼠")


class PageFigures(TypedDict):
    """Milliseconds, and per request the database commands and the documents examined.

    ``first`` is the request before the others, which compiles templates and fills caches.
    """

    role: str
    path: str
    first: float
    p50: float
    p95: float
    cpu_ms: float
    commands: float
    examined: float


def list_paths(role: str) -> list[str]:
    """Return a role's menu, and for staff some searches. No initial account sits at a desk."""
    if role not in _RANKS:
        return list(_VOLUNTEER_TABS)
    menu = [
        page.href
        for section in MENU
        for tab in section.tabs
        for page in tab.pages
        if page.is_listed and not page.desk_only and _RANKS.index(page.role) <= _RANKS.index(role)
    ]
    menu = [_REDIRECTS.get(path, path) for path in menu]
    return [*menu, *(f"/office/search?word={quote(word)}" for word in _SEARCHES)]


def open_sessions(system: Installation, mongo: MongoClient[Document]) -> dict[str, str]:
    """Return a token by role. The volunteer is a regular, who has served every week."""
    regular = mongo["kindhours_volunteers"]["people"].find({"phone": f"+86{person(0)[2]}"})
    [token] = sign_tokens(system, regular)
    return {role: sign_in(system, role).token() for role in ROLES} | {"volunteer": token}


def time_page(visitor: Visitor, role: str, path: str, requests: int) -> PageFigures:
    page = Page(f"{path} as {role}", path, ("</html>",))
    first, _ = visitor.fetch(page)
    sample = visitor.sample(page, requests)
    return PageFigures(
        role=role,
        path=path,
        first=round(first, 1),
        p50=round(percentile(sample.milliseconds, 0.5), 1),
        p95=round(percentile(sample.milliseconds, 0.95), 1),
        cpu_ms=round(sample.cpu_ms, 1),
        commands=round(sample.operations),
        examined=round(sample.examined),
    )


def time_pages(system: Installation, requests: int) -> Iterator[PageFigures]:
    with MongoClient[Document](system.mongo_uri) as mongo:
        for role, token in open_sessions(system, mongo).items():
            visitor = Visitor(system, mongo, token)
            for path in list_paths(role):
                yield time_page(visitor, role, path, requests)
