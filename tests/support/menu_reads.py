"""Count the documents that a service examines for the staff menu."""

from functools import partial

from flask import Flask

from shared.pages.menu import MENU
from shared.storage.mongo import Db
from tests.support.database_commands import count_examined
from tests.support.pages import PageClient


def count_menu_reads(app: Flask, browser: PageClient, database: Db, *more: str) -> dict[str, int]:
    """Open the service's listed pages, its parts of shared ones and ``more`` as a coordinator."""
    service, routes = app.extensions["pages"][0], app.url_map.bind("")
    pages = (page for section in MENU for tab in section.tabs for page in tab.pages)
    paths = [
        *(
            page.href
            for page in pages
            if page.is_listed and page.role != "administrator" and not page.desk_only
        ),
        *(f"/{service}/parts/{name}" for name in ("tasks?cards=1", "overview")),
        *more,
    ]
    return {
        path: count_examined(database, partial(browser.get, path)).documents
        for path in paths
        if routes.test(path.partition("?")[0], "GET") and _is_served(browser, path)
    }


def _is_served(browser: PageClient, path: str) -> bool:
    """Open a page once. A route's variable may match a page that is another service's."""
    return bool(browser.get(path, status=(200, 302, 303, 404)).status_code == 200)
