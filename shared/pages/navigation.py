"""The menu, tabs and breadcrumbs that a user sees on an office page.

menu.py declares all sections, tabs and pages; this module filters them for one user. An area is
unused until the user's organisations have a record in it. Its pages are then left out of the tabs,
or offered under More to those who can add one.

A user's ``roles`` include all lower ones.
"""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import groupby
from typing import NamedTuple

from shared.pages.menu import MENU, RIGHTS_DESK, TODAY
from shared.pages.menu_entries import ROOT_ADMINISTRATOR, MenuPage, Section, Tab
from shared.pages.settings_menu import SETTINGS
from shared.pages.words import t
from shared.replicas.usage import Usage
from shared.security.auth import ROLES, Identity, is_root_administrator

OFFICE_PREFIXES = ("/office", "/organise", "/onsite", "/desk", "/hours/people")
"""URL prefixes of the pages that show the office menu."""
_ACCOUNT_PREFIXES = ("/me/", "/messages/")  # the office's top bar leads here, so staff keep it
_SHARING = re.compile(r"/activities/[^/]+/poster")  # public, but also the step after publishing

_YEAR = re.compile(r"/\d{4}$")


class Link(NamedTuple):
    """A link of a menu, a row of tabs or a breadcrumb trail."""

    href: str
    label: str
    is_current: bool = False
    number: int | str = 0
    """A count to show beside the label."""


class FoldedLink(Link):
    """A link that a row of tabs keeps under More."""

    is_folded = True


class Location(NamedTuple):
    section: Section
    tab: Tab
    page: MenuPage


_LOCATIONS = sorted(
    (
        Location(section, tab, page)
        for section in MENU
        for tab in section.tabs
        for page in tab.pages
    ),
    key=lambda location: -len(location.page.href),
)


def locate(path: str) -> Location | None:
    """Return the menu page with the longest address that contains ``path``."""
    if path == SETTINGS.home:
        return None
    if path.startswith("/onsite/") or _SHARING.fullmatch(path):  # these belong to an activity
        path = "/organise"
    return next((candidate for candidate in _LOCATIONS if _is_within(path, candidate.page)), None)


def _is_within(path: str, page: MenuPage) -> bool:
    return path == page.href or (page.href != "/office" and path.startswith(f"{page.href}/"))


@dataclass(frozen=True)
class Navigation:
    """The navigation of the page at ``path`` for a user with ``roles``.

    ``hidden`` are the keys of the sections and tabs that the office does not use. They are listed
    under More. Their pages, and those that ``usage`` leaves out, show their own place in the menu.
    """

    path: str
    roles: Collection[str]
    location: Location | None
    hidden: Collection[str] = ()
    is_desk_member: Callable[[], bool] = bool  # of a rights desk; ``bool()`` is False
    usage: Callable[[], Usage] = Usage

    @property
    def section(self) -> Section | None:
        """The section of the current page."""
        if self.location:
            return self.location.section
        return SETTINGS if self.path == SETTINGS.home else None

    @property
    def is_tab_page(self) -> bool:
        """Whether the current page is listed in its section's tabs, unlike a record or form."""
        if self.location is None or self.location.section in (TODAY, SETTINGS):
            return False
        page = self.location.page
        path = _YEAR.sub("", self.path) if page.has_years else self.path
        return page.href == path and self._is_listed(page)

    def sections(self) -> list[tuple[Section, Link]]:
        """Return the user's menu."""
        return [
            (section, self._section_link(section))
            for section in MENU
            if section.key not in self.hidden or section is self.section
            if self._has_entry(section)
        ]

    def hidden_sections(self) -> list[tuple[Section, Link]]:
        """Return the entries that the user's menu keeps under More."""
        listed = [section for section, _ in self.sections()]
        everything = replace(self, hidden=()).sections() if self.hidden else []
        return [(section, link) for section, link in everything if section not in listed]

    def pages(self, tab: Tab) -> list[MenuPage]:
        """Return the pages of a tab that are listed for the user."""
        if tab.key in self.hidden and not (self.location and self.location.tab is tab):
            return []
        return [page for page in tab.pages if self._is_listed(page)]

    def unused_pages(self, sections: Sequence[Section] = MENU) -> list[MenuPage]:
        """Return the unused pages where the user can add the first record.

        If all of a tab's listed pages belong to one area, the page takes the tab's name.
        """
        return [
            page._replace(zh=tab.zh, en=tab.en) if _is_one_area(tab) else page
            for section in sections
            for tab in section.tabs
            if section.key not in self.hidden and tab.key not in self.hidden
            for page in tab.pages
            if page.once_used and page.once_used.starter in self.roles
            if not self._is_used(page)
        ]

    def tabs(self, queries: Mapping[str, str] | None = None) -> list[Link]:
        """Return the current section's tabs, if this page is one of them.

        ``queries`` holds query strings by a tab's path, to carry filters over to it.
        """
        if not (self.location and self.is_tab_page):
            return []
        urls = {path: f"{path}?{query}" for path, query in (queries or {}).items() if query}
        tabs = [
            Link(
                urls.get(pages[0].href, pages[0].href), t(tab.zh, tab.en), tab is self.location.tab
            )
            for tab in self.location.section.tabs
            if (pages := self.pages(tab))
        ]
        unused = self.unused_pages([self.location.section])
        folded = (FoldedLink(page.href, t(page.zh, page.en)) for page in unused)
        return [*tabs, *folded, *self._link_hidden_tabs(self.location)]

    def _link_hidden_tabs(self, here: Location) -> list[Link]:
        everything = replace(self, hidden=())
        links: list[Link] = []
        for tab in here.section.tabs:
            if tab.key in self.hidden and tab is not here.tab:
                alone = here.section._replace(tabs=(tab,))
                if pages := everything.pages(tab) or everything.unused_pages([alone]):
                    links.append(FoldedLink(pages[0].href, t(tab.zh, tab.en)))
        return links

    def views(self) -> list[Link]:
        """Return the pages of the current tab, if it has several."""
        pages = self.pages(self.location.tab) if self.location and self.is_tab_page else []
        links = [Link(page.href, t(page.zh, page.en), page.href == self.path) for page in pages]
        return links if len(links) > 1 else []

    def breadcrumbs(self, back: Sequence[object] | None) -> list[Link]:
        """Return the way from the section to the page that ``back`` names by URL and label."""
        if self.is_tab_page:
            return []
        if back and back[1] == t("返回", "Back"):  # it names no place, so it ends no trail
            return [Link(str(back[0]), str(back[1]))]
        section = self.section
        links = [self._section_link(section)] if section and self._has_entry(section) else []
        if self.location:
            page = self.location.page
            siblings = self.pages(self.location.tab)
            if page.is_listed:
                parents = [page]
            elif len(siblings) == 1:
                parents = [siblings[0]]
            else:
                parents = []
            links += [Link(row.href, t(row.zh, row.en)) for row in parents if self._is_listed(row)]
        if back:
            links.append(Link(str(back[0]), str(back[1])))
        # Of several links to one path, keep the first one's place and label, and the last one's
        # URL.
        by_href: dict[str, Link] = {}
        for link in links:
            path = link.href.partition("?")[0]  # ``back`` may add the list's filters
            by_href[path] = by_href.get(path, link)._replace(href=link.href)
        trail = [link for link in by_href.values() if link.href != self.path]
        # Of neighbours with one label, such as Families and its tab Families, keep the nearer page.
        return [list(same)[-1] for _, same in groupby(trail, key=lambda link: link.label)]

    def is_offered(self, page: MenuPage) -> bool:
        """Return whether the user's roles give her something to do on the page."""
        if page.not_for in self.roles and page.href != self.path:
            return False
        return (page.changed_by or page.role) in self.roles

    def _has_entry(self, section: Section) -> bool:
        if any(map(self.pages, section.tabs)):
            return True
        return section is SETTINGS and bool(self.unused_pages())  # its index offers them

    def _is_listed(self, page: MenuPage) -> bool:
        if not (page.is_listed and self.is_offered(page) and self._is_used(page)):
            return False
        return not page.desk_only or (self.section is RIGHTS_DESK and self.is_desk_member())

    def _is_used(self, page: MenuPage) -> bool:
        condition = page.once_used
        if condition is None or condition.always_for in self.roles:
            return True
        here = self.location
        if here and (page is here.page or (page in here.tab.pages and _is_one_area(here.tab))):
            return True
        return any(self.usage().has(area, reach) for area, reach in condition.areas)

    def _section_link(self, section: Section) -> Link:
        first = next((page.href for tab in section.tabs for page in self.pages(tab)), "/office")
        return Link(section.home or first, t(section.zh, section.en), section is self.section)


def _is_one_area(tab: Tab) -> bool:
    listed = (page.once_used for page in tab.pages if page.is_listed)
    return len({condition.areas if condition else () for condition in listed}) == 1


def is_office_page(path: str, user: Identity | None) -> bool:
    has_frame = (
        path.startswith(OFFICE_PREFIXES)
        or f"{path}/".startswith(_ACCOUNT_PREFIXES)
        or _SHARING.fullmatch(path) is not None
    )
    return has_frame and user is not None and user.has("organiser")


def build_navigation(
    path: str,
    user: Identity,
    hidden: Collection[str] = (),
    *,
    is_desk_member: Callable[[], bool] = bool,
    usage: Callable[[], Usage] = Usage,
) -> Navigation:
    roles = frozenset(filter(user.has, ROLES))
    if is_root_administrator(user):
        roles |= {ROOT_ADMINISTRATOR}
    return Navigation(path, roles, locate(path), hidden, cache(is_desk_member), usage)
