"""Find out whether an element of a web page is struck or hidden, by its style or by a class.

Only the selectors that exports use are read: ``.old``, ``span.old`` and ``tr.old td``.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any, NamedTuple

import tinycss2

_SELECTOR = re.compile(r"(\w*+)\.([\w-]++)([\s>]++td)?")
_PROPERTIES = {
    "display": "display",
    "text-decoration": "text-decoration",
    "text-decoration-line": "text-decoration",
}


class Look(NamedTuple):
    """The formatting of an element that keeps its text out of a value."""

    is_hidden: bool = False
    is_struck: bool = False


class StyleSheet:
    """The rules in a page's ``style`` elements."""

    def __init__(self, texts: Iterable[str]) -> None:
        # By tag (or "") and class, each property's value after the rank of its rule.
        self._rules: dict[tuple[str, str], dict[str, tuple[tuple[bool, int], str]]] = {}
        rules = (rule for text in texts for rule in _list_rules(tinycss2.parse_stylesheet(text)))
        for order, (selector, declarations) in enumerate(rules):
            if match := _SELECTOR.fullmatch(selector):
                tag, name, cells = match.groups()
                if cells and tag.lower() not in ("", "tr"):
                    continue
                rank = bool(tag or cells), order  # a more specific rule outranks a later one
                rule = self._rules.setdefault(("tr" if cells else tag.lower(), name), {})
                rule.update((key, (rank, value)) for key, value in declarations.items())

    def find_look(self, tag: str, attributes: Mapping[str, str]) -> Look:
        """Return an element's look. Its own ``style`` outranks its classes."""
        if not attributes:
            return Look()
        names = attributes.get("class", "").split()
        rules = (self._rules.get((owner, name), {}) for name in names for owner in ("", tag))
        ranked = sorted(item for rule in rules for item in rule.items())
        values = {key: value for key, (_, value) in ranked}
        values |= _read_style(attributes.get("style", ""))
        return Look(
            is_hidden="none" in values.get("display", ""),
            is_struck="line-through" in values.get("text-decoration", ""),
        )


def _list_rules(rules: Iterable[Any]) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each selector that hides, shows or strikes on a screen, with its declarations."""
    for rule in rules:
        if rule.type == "at-rule" and rule.lower_at_keyword == "media" and rule.content:
            if tinycss2.serialize(rule.prelude).strip().lower().startswith(("screen", "all")):
                yield from _list_rules(tinycss2.parse_rule_list(rule.content))
        elif rule.type == "qualified-rule" and (declarations := _read_declarations(rule.content)):
            selectors = tinycss2.serialize(part for part in rule.prelude if part.type != "comment")
            yield from ((selector.strip(), declarations) for selector in selectors.split(","))


@lru_cache(maxsize=100)  # an export repeats a few styles in every cell
def _read_style(attribute: str) -> dict[str, str]:
    return _read_declarations(attribute)


def _read_declarations(block: Any) -> dict[str, str]:
    return {
        _PROPERTIES[item.lower_name]: tinycss2.serialize(item.value).lower()
        for item in tinycss2.parse_blocks_contents(block)
        if item.type == "declaration" and item.lower_name in _PROPERTIES
    }
