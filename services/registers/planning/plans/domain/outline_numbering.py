"""Resolve Word's paragraph styles and automatic numbering, whose markers are not in the text.

A paragraph's properties (``pPr``) name a list (``numId``) and a depth in it (``ilvl``). The list
(``num``) refers to a definition (``abstractNum``), which gives each depth a number format
(``numFmt``) and a template (``lvlText``). For example, "chineseCounting" with "%1、" gives the
third paragraph the marker 三、.
"""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

_HEADING_NAME = re.compile("(?:heading|标题) ?([1-9])")
_ROMAN = ((50, "L"), (40, "XL"), (10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I"))
_SERIES = {
    "decimalEnclosedCircle": "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
    "decimalEnclosedParen": "⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇",
    "decimalEnclosedFullstop": "⒈⒉⒊⒋⒌⒍⒎⒏⒐⒑⒒⒓⒔⒕⒖⒗⒘⒙⒚⒛",
    "ideographEnclosedCircle": "㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩",
    "ideographTraditional": "甲乙丙丁戊己庚辛壬癸",
    "chineseLegalSimplified": "壹贰叁肆伍陆柒捌玖拾",
    "lowerLetter": "abcdefghijklmnopqrstuvwxyz",
    "upperLetter": "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
}
_MAX_STYLE_DEPTH = 10


def value_of(element: Element | None, path: str) -> str | None:
    """Return the ``val`` attribute of the element at ``path``."""
    child = None if element is None else element.find(path)
    return None if child is None else child.get("val")


class Styles:
    """The paragraph styles of a document."""

    def __init__(self, styles: Element) -> None:
        self._styles = {style.get("styleId"): style for style in styles.iter("style")}

    def chain(self, paragraph: Element) -> Iterator[Element]:
        """Yield the paragraph, its style and the styles on which that is based."""
        yield paragraph
        name = value_of(paragraph, "pPr/pStyle")
        for _ in range(_MAX_STYLE_DEPTH):
            if name is None or (style := self._styles.get(name)) is None:
                return
            yield style
            name = value_of(style, "basedOn")

    def setting(self, paragraph: Element, path: str) -> str | None:
        """Return a paragraph property, which may be inherited."""
        values = (value_of(source, f"pPr/{path}") for source in self.chain(paragraph))
        return next(filter(None, values), None)

    def is_title(self, paragraph: Element) -> bool:
        return not {"title", "标题"}.isdisjoint(self._names(paragraph))

    def heading_level(self, paragraph: Element) -> int:
        """Return 1 to 9 for a heading, and 0 for body text."""
        if (level := self.setting(paragraph, "outlineLvl")) is not None:
            # Word numbers the heading levels 0 to 8, and uses 9 for body text.
            return (int(level) + 1) % 10
        matches = filter(None, map(_HEADING_NAME.fullmatch, self._names(paragraph)))
        return next((int(match[1]) for match in matches), 0)

    def _names(self, paragraph: Element) -> list[str]:
        return [(value_of(style, "name") or "").lower() for style in self.chain(paragraph)]


class Numbering:
    """The counters of a document's lists. Pass each paragraph to ``next_marker`` in order."""

    def __init__(self, numbering: Element, styles: Styles) -> None:
        self._styles = styles
        self._lists = {entry.get("numId"): entry for entry in numbering.findall("num")}
        definitions = numbering.findall("abstractNum")
        # A definition with ``numStyleLink`` only points to the one with the same ``styleLink``.
        linked = {value_of(entry, "styleLink"): entry for entry in definitions}
        self._definitions = {
            entry.get("abstractNumId"): linked.get(value_of(entry, "numStyleLink") or "", entry)
            for entry in definitions
        }
        # The latest number at each depth, by definition. Lists that share a definition count on
        # from one another.
        self._counters: dict[Element, dict[int, int]] = {}
        # The (list, depth) pairs seen so far. A ``startOverride`` applies only on first use.
        self._started: set[tuple[Element, int]] = set()

    def next_marker(self, paragraph: Element) -> str:
        """Count the paragraph, and return the marker that Word shows before it."""
        entry = self._lists.get(self._styles.setting(paragraph, "numPr/numId") or "0")
        definition = self._definitions.get(value_of(entry, "abstractNumId"))
        if entry is None or definition is None:
            return ""
        levels = {
            int(level.get("ilvl", 0)): level
            for level in (*definition.findall("lvl"), *entry.findall("lvlOverride/lvl"))
        }
        depth = int(self._styles.setting(paragraph, "numPr/ilvl") or 0)
        if depth not in levels:
            return ""
        counters = self._counters.setdefault(definition, {})
        counters[depth] = counters[depth] + 1 if depth in counters else _start(levels[depth])
        restart = value_of(entry, f"lvlOverride[@ilvl='{depth}']/startOverride")
        if restart and (entry, depth) not in self._started:
            counters[depth] = int(restart)
        self._started.add((entry, depth))
        # Deeper levels start again under each new number, unless their ``lvlRestart`` is 0.
        for deeper in [at for at in counters if at > depth]:
            if value_of(levels.get(deeper), "lvlRestart") != "0":
                del counters[deeper]
        return _format_marker(levels, depth, counters)


def _start(level: Element | None) -> int:
    return int(value_of(level, "start") or 1)


def _format_marker(levels: dict[int, Element], depth: int, counters: dict[int, int]) -> str:
    if value_of(levels[depth], ".//numFmt") == "bullet":
        return "•"

    def format_level(placeholder: re.Match[str]) -> str:
        at = int(placeholder[1]) - 1
        # Word's "legal" numbering shows all levels in Arabic digits.
        is_legal = levels[depth].find("isLgl") is not None
        style = "decimal" if is_legal else value_of(levels.get(at), ".//numFmt") or "decimal"
        return _format_number(counters.get(at, _start(levels.get(at))), style)

    return re.sub("%([1-9])", format_level, (value_of(levels[depth], "lvlText") or "")[:60])


def _format_number(number: int, style: str) -> str:
    series = _SERIES.get(style.removesuffix("Chinese"), "")
    if style == "none":
        return ""
    if 0 < number <= len(series):
        return series[number - 1]
    if 0 < number < 100 and ("Counting" in style or style == "ideographDigital"):
        tens, ones = divmod(number, 10)
        digits: list[str] = ["", *"一二三四五六七八九"]
        return digits[tens] * (tens > 1) + "十" * (tens > 0) + digits[ones]
    if 0 < number < 90 and style.endswith("Roman"):
        numeral = ""
        for size, letters in _ROMAN:
            count, number = divmod(number, size)
            numeral += letters * count
        return numeral.lower() if style == "lowerRoman" else numeral
    return f"{number:02}" if style == "decimalZero" else str(number)
