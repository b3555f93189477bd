"""The shapes in which every service reports its search hits."""

import unicodedata
from collections.abc import Callable, Sequence
from typing import NamedTuple, TypedDict

from shared.pages import Bilingual
from shared.pages.example_texts import stored_phrases
from shared.parsing.text import clean_text
from shared.security.auth import Identity

MAX_WORD_LENGTH = 50
_MAX_EXAMPLE_PHRASES = 20
SHORT_LIMIT = 5
LONG_LIMIT = 50
"""The hits per group in a search of all kinds, and of one kind."""


class Kind(NamedTuple):
    label: Bilingual
    icon: str


KINDS = {
    "cases": Kind(Bilingual("按编号查到的记录", "Numbered records"), "hash"),
    "certificates": Kind(Bilingual("服务证明", "Certificates"), "patch-check"),
    "people": Kind(Bilingual("志愿者", "Volunteers"), "person"),
    "pages": Kind(Bilingual("页面", "Pages"), "window"),
    "activities": Kind(Bilingual("活动", "Activities"), "flag"),
    "teams": Kind(Bilingual("服务队", "Teams"), "people"),
    "organisations": Kind(Bilingual("组织机构", "Organisations"), "diagram-3"),
    "venues": Kind(Bilingual("阵地", "Venues"), "geo-alt"),
    "committee": Kind(Bilingual("执委与代表", "Members and delegates"), "people"),
    "plans": Kind(Bilingual("工作计划", "Work plans"), "file-earmark-text"),
    "plan_items": Kind(Bilingual("计划事项", "Plan items"), "bullseye"),
    "projects": Kind(Bilingual("项目", "Projects"), "kanban"),
    "awards": Kind(Bilingual("评选表彰", "Award rounds"), "award"),
    "notices": Kind(Bilingual("通知与报送", "Notices and returns"), "megaphone"),
    "registers": Kind(Bilingual("自建台账", "Custom registers"), "table"),
    "guide": Kind(Bilingual("使用指南", "Guide"), "question-circle"),
}
"""The kinds of hit, in the order of their groups on the page."""


class Hit(TypedDict):
    """A record or page that the user may open. It never holds a phone number."""

    title: str
    detail: str
    status: str
    href: str
    is_exact: bool
    """The word is this record's number, or this page's name."""


class Group(TypedDict):
    kind: str
    hits: list[Hit]
    has_more: bool


class Query(NamedTuple):
    word: str
    kind: str = ""
    """A key of ``KINDS``, or empty for all."""

    @property
    def limit(self) -> int:
        return LONG_LIMIT if self.kind else SHORT_LIMIT

    @property
    def is_searchable(self) -> bool:
        """False for no word, and for one Latin letter or digit among symbols, such as "<b>"."""
        letters = "".join(filter(str.isalnum, self.word))
        is_stray = len(letters) == 1 and letters.isascii() and letters != self.word
        return bool(self.word) and not is_stray

    def spellings(self) -> list[str]:
        """Return the word, and the example's stored names whose translation contains it."""
        return [self.word, *stored_phrases(self.word)[:_MAX_EXAMPLE_PHRASES]]

    def includes(self, kind: str) -> bool:
        return self.is_searchable and self.kind in ("", kind)

    def group(self, kind: str, hits: Sequence[Hit]) -> list[Group]:
        """Return the hits as a group, or none if empty. Pass more than ``limit`` if any exist."""
        group = Group(kind=kind, hits=[*hits[: self.limit]], has_more=len(hits) > self.limit)
        return [group] if hits else []


Finder = Callable[[Query, Identity], list[Group]]
"""A service's search. It is called only with a word."""


def parse_query(word: str, kind: str = "") -> Query:
    """Return a query with half-width characters and single spaces. An unknown kind means all."""
    text = " ".join(unicodedata.normalize("NFKC", clean_text(word)).split())
    return Query(text[:MAX_WORD_LENGTH].strip(), kind if kind in KINDS else "")


def hit(title: str, href: str, *details: str, status: str = "", is_exact: bool = False) -> Hit:
    """Return a hit. Empty and repeated ``details`` are left out."""
    detail = " · ".join(dict.fromkeys(filter(None, details)))
    return Hit(title=title, detail=detail, status=status, href=href, is_exact=is_exact)
