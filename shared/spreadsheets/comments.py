"""Read the comments (批注) of one XLSX worksheet, which are in a part of their own."""

import posixpath
import re

from shared.parsing.cells import clean_cell
from shared.spreadsheets.columns import column_index
from shared.spreadsheets.package import Package
from shared.spreadsheets.sheets import Annotation
from shared.spreadsheets.xml_reader import Attributes, XmlReader, local_name

_ADDRESS = re.compile(r"([A-Z]{1,3})(\d{1,7})")
_MAX_LENGTH = 200


class _CommentReader(XmlReader):
    """A reader of a worksheet's relationships, and then of the comments that they lead to."""

    def __init__(self) -> None:
        super().__init__()
        self.target = ""
        self.comments: list[Annotation] = []
        self._address = ""

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        if attributes.get("Type", "").endswith("/comments"):
            self.target = attributes.get("Target", "")
        elif local_name(tag) == "comment":
            self._address = attributes.get("ref", "")
            self.texts.clear()

    def end(self, tag: str) -> None:
        self.depth -= 1
        if local_name(tag) == "comment" and (match := _ADDRESS.match(self._address)):
            text = " ".join(clean_cell("".join(self.texts)).split())[:_MAX_LENGTH]
            if text:
                self.comments.append(Annotation(int(match[2]), column_index(match[1]), text))


def read_comments(package: Package, sheet_path: str) -> list[Annotation]:
    folder, name = posixpath.split(sheet_path)
    reader = _CommentReader()
    reader.read(package.read(posixpath.join(folder, "_rels", f"{name}.rels"), required=False))
    if reader.target:
        reader.read(package.read(posixpath.join(folder, reader.target), required=False))
    return reader.comments
