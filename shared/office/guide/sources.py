"""Read the guide's files and split them into sections, without loading a Markdown parser."""

import re
from collections import Counter
from functools import cache
from pathlib import Path
from typing import NamedTuple

DOCS = Path(__file__).parents[3] / "docs"
CONTENTS = "README"
"""The page that lists the others."""

_HOW_TO_FOLDER = "guide/how-to"
_HEADING = re.compile(r"(#{1,6}) +(.+)")
# A line such as "**English** · [中文](page.zh.md)".
_LANGUAGE_SWITCH = re.compile(r"^(?:[*\[]+(?:English|中文)(?:\*\*|\]\(\S+\))(?: · )?)+$", re.M)
_PICTURE = re.compile(r"!\[[^\]]*\]\([^)]*\)")
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")
# "- [Label](how-to/name.zh.md): summary". The groups are the fields of ``Entry``, in order.
_ENTRY = re.compile(r"^- \[(.+?)\]\((?:how-to/)?([\w-]+)[.\w]+\)[:： ]*(.*)", re.M)
# Emphasis and code marks, a table's rule, and a list's bullet or number.
_MARKS = re.compile(r"[*`]|^[-|: ]+$|^ *(?:-|\d+\.) ")


class Section(NamedTuple):
    """A heading and the plain text up to the next one. The first is the page's title."""

    level: int
    heading: str
    anchor: str
    line: int  # from 0, in the text of ``read_source``; the renderer places anchors by it
    text: str


class Entry(NamedTuple):
    """A page as the contents list it."""

    label: str
    name: str
    summary: str


class Group(NamedTuple):
    """A heading of the contents: a role's how-tos, or the reference pages on one subject."""

    heading: str
    entries: tuple[Entry, ...]

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(entry.name for entry in self.entries)


@cache
def page_folders() -> dict[str, str]:
    """Return each page's folder under docs/, by name, with the how-tos first."""
    return {
        path.stem: folder
        for folder in (_HOW_TO_FOLDER, "guide")
        for path in sorted((DOCS / folder).glob("*.md"))
        if not path.stem.endswith(".zh")
    }


def page_names() -> tuple[str, ...]:
    return tuple(page_folders())


def is_how_to(name: str) -> bool:
    return page_folders()[name] == _HOW_TO_FOLDER


@cache
def groups_of_contents(language: str) -> tuple[Group, ...]:
    return tuple(
        Group(part.partition("\n")[0], tuple(map(Entry._make, _ENTRY.findall(part))))
        for part in read_source(CONTENTS, language).split("\n## ")[1:]
    )


def read_source(name: str, language: str) -> str:
    """Return a page's Markdown without its language switch, which the frame already has."""
    path = DOCS / page_folders()[name] / f"{name}{'.zh' if language == 'zh' else ''}.md"
    return _LANGUAGE_SWITCH.sub("", path.read_text(encoding="utf-8"))


@cache
def sections_of(name: str, language: str) -> tuple[Section, ...]:
    lines = read_source(name, language).split("\n")
    headings = dict[int, re.Match[str]]()
    is_code = False
    for number, line in enumerate(lines):
        is_code ^= line.lstrip().startswith("```")
        if not is_code and (match := _HEADING.fullmatch(line)):
            headings[number] = match
    sections = []
    uses = Counter[str]()
    for (start, match), end in zip(headings.items(), [*headings, len(lines)][1:], strict=True):
        heading = _plain(match[2])
        slug = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")  # as on a git host
        anchor = f"{slug}-{uses[slug]}" if uses[slug] else slug
        uses[slug] += 1
        text = " ".join(filter(None, map(_plain, lines[start + 1 : end])))
        sections.append(Section(len(match[1]), heading, anchor, start, text))
    return tuple(sections)


def page_href(name: str, root: str, anchor: str = "") -> str:
    return (root if name == CONTENTS else f"{root}/{name}") + (f"#{anchor}" if anchor else "")


def _plain(line: str) -> str:
    text = _MARKS.sub("", _LINK.sub(r"\1", _PICTURE.sub("", line)))
    return " ".join(text.replace("|", " ").split())
