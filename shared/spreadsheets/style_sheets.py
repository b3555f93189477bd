"""Find out whether an element of a web page is struck or hidden, by its style or by a class.

Only the selectors that exports use are read: ``.old``, ``span.old`` and ``tr.old td``.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

_STYLE = re.compile(r"<style([^<>]*+)>(.*?)(?:</style|\Z)", re.IGNORECASE | re.DOTALL)
_COMMENT = re.compile(r"/\*.*?(?:\*/|\Z)|<!--|-->", re.DOTALL)
_UP_TO_BRACE = re.compile(r"([^{}]*+)([{}]|\Z)")
_FOR_SCREENS = re.compile(r"@media\s+(?:screen|all)", re.IGNORECASE)
_SELECTOR = re.compile(r"(\w*+)\.([\w-]++)([\s>]++td)?")
_DECLARATION = re.compile(
    r"(?<![\w-])(display|text-decoration)(?:-line)?\s*+:([^;\"']{0,100})", re.IGNORECASE
)
_CLASSES = re.compile(r"""\sclass\s*+=\s*+(?:["']([^"']*+)|(\S++))""", re.IGNORECASE)


class Look(NamedTuple):
    """The formatting of an element that keeps its text out of a value."""

    is_hidden: bool = False
    is_struck: bool = False


class StyleSheet:
    """The rules in a page's ``style`` elements."""

    def __init__(self, page: str) -> None:
        # By tag (or "") and class, each property's value after the rank of its rule.
        self._rules: dict[tuple[str, str], dict[str, tuple[tuple[bool, int], str]]] = {}
        for order, (selector, declarations) in enumerate(_list_rules(page)):
            if match := _SELECTOR.fullmatch(selector):
                tag, name, cells = match.groups()
                if cells and tag.lower() not in ("", "tr"):
                    continue
                rank = bool(tag or cells), order  # a more specific rule outranks a later one
                rule = self._rules.setdefault(("tr" if cells else tag.lower(), name), {})
                rule.update((key, (rank, value)) for key, value in declarations.items())

    def find_look(self, tag: str, attributes: str) -> Look:
        """Return an element's look. Its own ``style`` outranks its classes."""
        if not attributes:
            return Look()
        match = _CLASSES.search(attributes) if self._rules else None
        names = (match[1] or match[2] or "").split() if match else ()
        rules = (self._rules.get((owner, name), {}) for name in names for owner in ("", tag))
        ranked = sorted(item for rule in rules for item in rule.items())
        values = {key: value for key, (_, value) in ranked} | _read_declarations(attributes)
        return Look(
            is_hidden="none" in values.get("display", ""),
            is_struck="line-through" in values.get("text-decoration", ""),
        )


def _list_rules(page: str) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each selector that hides, shows or strikes on a screen, with its declarations."""
    for attributes, text in _STYLE.findall(page):
        if "print" in attributes and "screen" not in attributes:
            continue
        open_blocks: list[str] = []  # the text before each, such as "@media print" and ".old"
        for content, brace in _UP_TO_BRACE.findall(_COMMENT.sub(" ", text)):
            if brace == "{":
                open_blocks.append(content.rpartition(";")[2].strip())  # after any @import
            elif open_blocks:
                selectors = open_blocks.pop()
                applies = not open_blocks or _FOR_SCREENS.fullmatch(open_blocks[-1])
                if applies and (declarations := _read_declarations(content)):
                    yield from ((item.strip(), declarations) for item in selectors.split(","))


def _read_declarations(text: str) -> dict[str, str]:
    return {key.lower(): value.lower() for key, value in _DECLARATION.findall(text)}
