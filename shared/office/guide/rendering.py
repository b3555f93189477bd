"""Render a page of the guide as HTML. Import this module late: it loads the Markdown parser.

A link to another page of the guide or to the web stays a link. The rest of the manual and the
source files are not served, so a link to one becomes its text; staff also see the manual's name.
"""

import posixpath
import re
import struct
from collections.abc import Collection, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markupsafe import Markup

from shared.office.guide.sources import DOCS, page_folders, page_href, read_source, sections_of
from shared.pages.words import translator_for

_PAGE = re.compile(r"docs/guide/(?:how-to/)?([\w-]+)(?:\.zh)?\.md")
_CHINESE = re.compile(r"[\u3000-\u303f\u4e00-\u9fff\uff00-\uffef]+")
_TEXT = re.compile(r"(?<=>)[^<]+")
_MANUALS = {
    "docs/operate": ("（见运维手册）", " (see the operator's manual)"),
    "docs/develop": ("（见开发手册）", " (see the developer's manual)"),
    "docs/api": ("（见开发手册）", " (see the developer's manual)"),
}
_PNG_SIZE = struct.Struct(">16xII")  # a PNG's width and height follow its first 16 bytes


class Edition(NamedTuple):
    """The guide as one audience reads it."""

    root: str  # the URL prefix, such as "/guide"
    names: Collection[str]  # the pages that this audience may open
    names_manuals: bool  # whether to add "(see the operator's manual)" in place of a link to it


@lru_cache(maxsize=8)
def render(name: str, language: str, edition: Edition) -> Markup:
    """Return a page without its title. Raw HTML in the source is escaped."""
    parser = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"])
    tokens = parser.parse(read_source(name, language))
    anchors = {section.line: section.anchor for section in sections_of(name, language)}
    folder = page_folders()[name]
    for token in tokens:
        if token.type == "heading_open" and token.map and token.map[0] in anchors:
            token.attrSet("id", anchors[token.map[0]])
        token.attrs.pop("style", None)  # a column's alignment, which the CSP would refuse
        token.children = token.children and [
            *_rewrite_links(token.children, folder, edition, language)
        ]
    for picture in _pictures(tokens):
        _resolve_picture(picture, folder)
    parts = []
    for block in _blocks(tokens):
        html = parser.renderer.render(block, parser.options, {})
        if block[0].tag == "table":
            html = f'<div class="guide-table" tabindex="0">{html}</div>'
        if block[0].tag != "h1":
            parts.append(html.replace("<pre>", '<pre tabindex="0">'))
    page = "".join(parts)
    return Markup(page if language == "zh" else _tag_chinese(page))  # noqa: S704 - escaped


def _blocks(tokens: Sequence[Token]) -> Iterator[list[Token]]:
    """Yield the tokens of each top-level heading, paragraph, list or table."""
    block = []
    for token in tokens:
        block.append(token)
        if token.level == 0 and token.nesting <= 0:
            yield block
            block = []


def _pictures(tokens: Sequence[Token]) -> Iterator[Token]:
    return (child for token in tokens for child in token.children or () if child.type == "image")


def _resolve_picture(picture: Token, folder: str) -> None:
    """Point a picture at its route and reserve its space."""
    name = _repository_path(folder, str(picture.attrs["src"])).removeprefix("docs/")
    picture.attrs |= {"src": f"/guide/{name}", "loading": "lazy"}
    content = (DOCS / name).read_bytes()
    if name.endswith(".png"):
        picture.attrs["width"], picture.attrs["height"] = _PNG_SIZE.unpack_from(content)


def _rewrite_links(
    tokens: Sequence[Token], folder: str, edition: Edition, language: str
) -> Iterator[Token]:
    """Point links at the guide's routes, and reduce those that are not served to their text.

    For the latter, the opening token is dropped and ``closing`` replaces the closing one.
    """
    closing = None
    for token in tokens:
        if token.type == "link_close" and closing:
            yield closing
            closing = None
            continue
        if token.type == "link_open":
            url = urlsplit(str(token.attrs["href"]))
            path = _repository_path(folder, url.path)
            if url.scheme:
                token.attrSet("rel", "noreferrer")
            elif (page := _PAGE.fullmatch(path)) and page[1] in edition.names:
                token.attrSet("href", page_href(page[1], edition.root, url.fragment))
            elif url.path:
                note = _name_manual(path, language) if edition.names_manuals else ""
                closing = Token("text", "", 0, content=note)
                continue
        yield token


def _name_manual(path: str, language: str) -> str:
    return translator_for(language)(*_MANUALS.get(posixpath.dirname(path), ("", "")))


def _repository_path(folder: str, link: str) -> str:
    return posixpath.normpath(posixpath.join("docs", folder, unquote(link)))


def _tag_chinese(html: str) -> str:
    """Mark the Chinese terms of an English page for screen readers."""
    return _TEXT.sub(lambda text: _CHINESE.sub(r'<span lang="zh-CN">\g<0></span>', text[0]), html)
