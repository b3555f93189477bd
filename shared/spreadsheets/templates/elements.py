"""Parse the XML parts of a workbook with lxml, and find and add elements without naming namespaces.

lxml keeps unused namespace declarations, without which Excel refuses a part.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import TypeAlias

from lxml import etree

Element: TypeAlias = etree._Element


def parse(data: bytes) -> Element:
    """Return a document's root. Raises SyntaxError and ValueError."""
    parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
    root = etree.fromstring(data, parser)
    if root.getroottree().docinfo.doctype:
        raise ValueError("the XML has a document type declaration")
    return root


def serialise(root: Element) -> bytes:
    return etree.tostring(root, encoding="UTF-8", xml_declaration=True, standalone=True)


def name_of(element: Element) -> str:
    return str(element.tag).rpartition("}")[2]


def child(parent: Element, name: str) -> Element | None:
    return next(parent.iterchildren("{*}" + name), None)


def has_child(parent: Element, name: str) -> bool:
    return child(parent, name) is not None


def children_of(parent: Element | None, name: str) -> list[Element]:
    """Return the items of a list that may be missing, such as a sheet's "mergeCells"."""
    listed = None if parent is None else child(parent, name)
    return [] if listed is None else list(listed)


def walk(root: Element, *names: str) -> Iterator[Element]:
    """Yield the element and its descendants that have one of the names."""
    return root.iter(*("{*}" + name for name in names))


def text_of(element: Element) -> str:
    return element.text or ""


def join_runs(element: Element) -> str:
    """Return the text of a cell, a shared string or a comment, which is stored in runs ("t")."""
    return "".join(map(text_of, walk(element, "t")))


def add(
    parent: Element, name: str, attributes: Mapping[str, str] | None = None, text: str | None = None
) -> Element:
    """Append an element in its parent's namespace."""
    namespace = str(parent.tag).removesuffix(name_of(parent))
    element = etree.SubElement(parent, namespace + name, attributes)
    element.text = text
    return element


def drop(parent: Element, is_unwanted: Callable[[Element], bool]) -> None:
    for element in list(filter(is_unwanted, parent)):
        parent.remove(element)


def relationship_id(element: Element) -> str:
    """Return the attribute "r:id", whose namespace differs between the dialects of XLSX."""
    return next((text for key, text in element.items() if key.endswith("}id")), "")
