"""Stream untrusted XML through expat in bounded memory."""

import time
from collections.abc import Iterator
from xml.parsers import expat

_CHUNK = 1 << 18
_MAX_DEPTH = 100
_MAX_NAMES = 10_000
_MAX_TAG_BYTES = 4_000_000

Attributes = dict[str, str]


class XmlReader:
    """A base for readers of one document. ``start`` and ``end`` must keep ``depth`` current.

    Text is appended to ``texts``. Tags keep their prefix, which ``local_name`` removes.
    """

    def __init__(self) -> None:
        self.depth = 0
        self.texts: list[str] = []

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1

    def end(self, tag: str) -> None:
        self.depth -= 1

    def read(self, data: bytes, encoding: str | None = None) -> None:
        """Read the whole document. Raises ValueError and ExpatError."""
        for _ in self.read_in_steps(data, encoding):
            pass

    def read_in_steps(self, data: bytes, encoding: str | None = None) -> Iterator[None]:
        """Read one piece of the document for each step."""
        names: dict[str, str] = {}
        parser = expat.ParserCreate(encoding, intern=names)
        parser.buffer_text = True
        parser.StartDoctypeDeclHandler = _refuse_doctype
        parser.StartElementHandler = self.start
        parser.EndElementHandler = self.end
        parser.CharacterDataHandler = self.texts.append
        for at in range(0, len(data), _CHUNK):
            parser.Parse(data[at : at + _CHUNK], at + _CHUNK >= len(data))
            is_stuck = at - parser.CurrentByteIndex > _MAX_TAG_BYTES
            if is_stuck or self.depth > _MAX_DEPTH or len(names) > _MAX_NAMES:
                raise ValueError("the XML is not that of a workbook")
            time.sleep(0)  # yield to a worker's other green threads
            yield


def local_name(name: str) -> str:
    return name.rpartition(":")[2]


def is_true(value: str | None) -> bool:
    return value in ("1", "true")


def _refuse_doctype(*_: object) -> None:
    """Stop before any entity is declared. The workbook formats do not allow a DTD."""
    raise ValueError("the XML has a document type declaration")
