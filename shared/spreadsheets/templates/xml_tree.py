"""An editable XML tree that keeps prefixes and namespace declarations as they were written.

Excel refuses a part whose unused declarations were dropped, which ElementTree would do.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from xml.sax.saxutils import escape

from shared.spreadsheets.xml_reader import Attributes, XmlReader, local_name

_DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
_IN_ATTRIBUTE = {'"': "&quot;", "\n": "&#10;", "\r": "&#13;", "\t": "&#9;"}


@dataclass(slots=True, eq=False)
class Node:
    """An element with either text or children. Methods take names without a prefix."""

    tag: str
    attributes: Attributes = field(default_factory=dict)
    children: list["Node"] = field(default_factory=list)
    text: str = ""

    @property
    def name(self) -> str:
        return local_name(self.tag)

    def child(self, name: str) -> "Node | None":
        return next((node for node in self.children if node.name == name), None)

    def walk(self, *names: str) -> Iterator["Node"]:
        """Yield this element and its descendants: those with one of the names, or all."""
        if not names or self.name in names:
            yield self
        for node in self.children:
            yield from node.walk(*names)

    def new(self, name: str, attributes: Attributes | None = None, text: str = "") -> "Node":
        """Build an element in this one's namespace."""
        return Node(self.tag.removesuffix(self.name) + name, attributes or {}, text=text)

    def drop(self, is_unwanted: Callable[["Node"], bool]) -> None:
        """Remove the matching children."""
        self.children = [node for node in self.children if not is_unwanted(node)]

    def local_attribute(self, name: str) -> str:
        return next((text for key, text in self.attributes.items() if local_name(key) == name), "")


class _Builder(XmlReader):
    def __init__(self) -> None:
        super().__init__()
        self.open = [Node("")]

    def start(self, tag: str, attributes: Attributes) -> None:
        self.depth += 1
        node = Node(tag, attributes)
        self.open[-1].children.append(node)
        self.open.append(node)
        self.texts.clear()

    def end(self, tag: str) -> None:
        self.depth -= 1
        node = self.open.pop()
        if not node.children:
            node.text = "".join(self.texts)
        self.texts.clear()


def parse(data: bytes) -> Node:
    """Return a document's root. Raises ValueError, IndexError and ExpatError."""
    builder = _Builder()
    builder.read(data)
    return builder.open[0].children[0]


def serialise(root: Node) -> bytes:
    pieces = [_DECLARATION]
    _write(root, pieces)
    return "".join(pieces).encode()


def _write(node: Node, pieces: list[str]) -> None:
    pieces.append(f"<{node.tag}")
    for key, text in node.attributes.items():
        pieces.append(f' {key}="{text if text.isalnum() else escape(text, _IN_ATTRIBUTE)}"')
    if not (node.children or node.text):
        pieces.append("/>")
        return
    pieces.append(f">{escape(node.text)}")
    for child in node.children:
        _write(child, pieces)
    pieces.append(f"</{node.tag}>")
