"""The sections, tabs and pages from which the office menu is built.

A section has tabs, and a tab has pages: Hours › Rewards › Reservations. A page with ``once_used``
is listed only when its *area*, an optional feature such as "kiosks", has a record. The reach says
whose records count: those of the user's organisation ("own"), also those below it ("within"), or
also those above it ("above").
"""

from typing import NamedTuple

from shared.replicas.usage import Reach

ROOT_ADMINISTRATOR = "root administrator"
"""The role in the menu of those who administer the whole installation, not only a county."""


class OnceUsed(NamedTuple):
    """The condition for listing a page: a record in one of the ``areas``, within its reach."""

    areas: tuple[tuple[str, Reach], ...]
    starter: str = ""
    """The lowest role that can add the first record. That role finds the unused page under More."""
    always_for: str = ""
    """The lowest role whose main job it is, and for which it is always listed."""


class MenuPage(NamedTuple):
    """An office page, with every address under ``href``. ``role`` is the lowest that opens it."""

    href: str
    zh: str
    en: str
    role: str = "coordinator"
    is_listed: bool = True
    """False for a page that is reached from its tab's pages, such as an import."""
    desk_only: bool = False
    """Listed only for the members of a rights desk."""
    has_years: bool = False
    """The page is also served at ``href/<year>``."""
    icon: str = "gear"
    about: tuple[str, str] = ("", "")
    """The page's purpose in Chinese and English, for the index of settings."""
    once_used: OnceUsed | None = None
    not_for: str = ""
    """The lowest role that has a better page instead."""
    changed_by: str = ""
    """The lowest role that can change these settings, if above ``role``. Others get no link."""


class Tab(NamedTuple):
    """A tab. If it has several listed pages, they appear as a switch under the tabs."""

    zh: str
    en: str
    pages: tuple[MenuPage, ...]
    key: str = ""
    """The stored name of a tab that an office may hide."""


class Section(NamedTuple):
    """A menu entry. It opens ``home`` if given, and otherwise the user's first tab."""

    key: str
    icon: str
    zh: str
    en: str
    tabs: tuple[Tab, ...]
    home: str = ""
    is_optional: bool = False
    """An office may hide it."""


def tab(first: MenuPage, *others: MenuPage, key: str = "") -> Tab:
    """Build a tab that is named after its first page."""
    return Tab(first.zh, first.en, (first, *others), key)


def unlisted(href: str, zh: str, en: str, *, role: str = "coordinator") -> MenuPage:
    """Build a page that is reached only from the other pages of its tab."""
    return MenuPage(href, zh, en, role, is_listed=False)


def once_used(area: str, *, starter: str = "") -> OnceUsed:
    """Require a record of the area in the user's organisation or below it."""
    return OnceUsed(((area, "within"),), starter)
