"""Read the texts that an Excel or Word file keeps in parts of their own.

These are comments (批注), text boxes, and Word's page headers and footers.
"""

import posixpath
import re

from shared.spreadsheets.columns import column_index
from shared.spreadsheets.grid import Grid
from shared.spreadsheets.package import Package
from shared.spreadsheets.xml_reader import Attributes, XmlReader, local_name

_ADDRESS = re.compile(r"([A-Z]{1,3})(\d{1,7})")
_WORD_MARGIN = re.compile(r"word/(?:header|footer)\d+\.xml")


class _ElementReader(XmlReader):
    """A collector of the attributes and the text of all elements that have one name."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.elements: list[tuple[Attributes, str]] = []
        self._name = name
        self._attributes: Attributes = {}
        self._runs: list[str] = []

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        self.texts.clear()
        if local_name(tag) == self._name:
            self._attributes = attributes
        elif local_name(tag) == "textpath":  # a watermark
            self._runs.append(attributes.get("string", ""))

    def end(self, tag: str) -> None:
        self.depth -= 1
        if local_name(tag) == "t":
            self._runs += self.texts
        elif local_name(tag) == self._name:
            self.elements.append((self._attributes, "".join(self._runs)))
            self._runs.clear()


def add_worksheet_texts(grid: Grid, package: Package, sheet_path: str) -> None:
    """Add the comments and text boxes to which a worksheet's relationships lead."""
    folder, name = posixpath.split(sheet_path)
    links_path = posixpath.join(folder, "_rels", f"{name}.rels")
    for link, _ in _list_elements(package, links_path, "Relationship"):
        path = posixpath.join(folder, link.get("Target", ""))
        if link.get("Type", "").endswith("/comments"):
            for attributes, text in _list_elements(package, path, "comment"):
                if match := _ADDRESS.match(attributes.get("ref", "")):
                    grid.add_comment(int(match[2]), column_index(match[1]), text)
        elif link.get("Type", "").endswith("/drawing"):
            for _, text in _list_elements(package, path, "txBody"):
                grid.add_floating_text(text)


def read_word_comments(package: Package) -> dict[str, str]:
    """Return a document's comments by id."""
    comments = _list_elements(package, "comments.xml", "comment")
    return {attributes.get("w:id", ""): text for attributes, text in comments}


def add_word_margins(grid: Grid, package: Package) -> None:
    """Add the paragraphs of a document's page headers and footers, which hold its watermark too."""
    for path in filter(_WORD_MARGIN.fullmatch, package.paths):
        for _, text in _list_elements(package, path, "p"):
            grid.add_floating_text(text)


def _list_elements(package: Package, path: str, name: str) -> list[tuple[Attributes, str]]:
    reader = _ElementReader(name)
    reader.read(package.read(path, required=False))
    return reader.elements
