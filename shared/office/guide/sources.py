"""Read the guide's files and split them into sections, without loading a Markdown parser."""

import re
from collections import Counter
from functools import cache
from pathlib import Path
from typing import NamedTuple

DOCS = Path(__file__).parents[3] / "docs"
CONTENTS = "README"
"""The page that lists the others."""

_HEADING = re.compile(r"(#{1,6}) +(.+)")
_LANGUAGE_SWITCH = re.compile(r"^(?:[*\[]+(?:English|中文)(?:\*\*|\]\(\S+\))(?: · )?)+$", re.M)
_PICTURE = re.compile(r"!\[[^\]]*\]\([^)]*\)")
_LINK = re.compile(r"\[([^\]]*)\]\([^)]*\)")
_MARKS = re.compile(r"[*`]|^[-|: ]+$|^ *(?:-|\d+\.) ")


class Section(NamedTuple):
    """A heading and the plain text up to the next one. The first is the page's title."""

    level: int
    heading: str
    anchor: str
    line: int
    text: str


@cache
def page_names() -> tuple[str, ...]:
    names = (path.stem for path in (DOCS / "guide").glob("*.md"))
    return tuple(sorted(name for name in names if not name.endswith(".zh")))


def read_source(name: str, language: str) -> str:
    """Return a page's Markdown without its language switch, which the frame already has."""
    path = DOCS / "guide" / f"{name}{'.zh' if language == 'zh' else ''}.md"
    return _LANGUAGE_SWITCH.sub("", path.read_text(encoding="utf-8"))


@cache
def sections_of(name: str, language: str) -> tuple[Section, ...]:
    lines = read_source(name, language).split("\n")
    headings, is_code = dict[int, re.Match[str]](), False
    for number, line in enumerate(lines):
        is_code ^= line.lstrip().startswith("```")
        if not is_code and (match := _HEADING.fullmatch(line)):
            headings[number] = match
    sections, uses = [], Counter[str]()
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
