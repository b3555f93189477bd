"""An XLSX workbook that is opened for editing. Parts that nobody asks for are copied unread.

An XLSX file is a ZIP archive whose files are called *parts*. In a worksheet's XML, a cell reads
<c r="B2" s="1"><f>A2*2</f><v>6</v></c>: its reference, style, formula and value.
"""

import io
import posixpath
import re
from collections.abc import Iterator
from functools import cached_property
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from lxml import etree

from shared.spreadsheets.columns import column_index, column_name
from shared.spreadsheets.sheets import Merge
from shared.spreadsheets.templates.elements import (
    Element,
    add,
    child,
    children_of,
    drop,
    join_runs,
    name_of,
    parse,
    relationship_id,
    serialise,
    text_of,
    walk,
)
from shared.spreadsheets.templates.errors import MAX_UNPACKED_MEGABYTES, too_large
from shared.spreadsheets.templates.references import parse_area

WORKBOOK = "xl/workbook.xml"
_CONTENT_TYPES = "[Content_Types].xml"
_WORKBOOK_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"
_LETTERS = re.compile("[A-Za-z]+")


class Worksheet:
    """A sheet's cells by row number and column index. ``save`` puts them back in order."""

    def __init__(self, name: str, path: str, root: Element, *, is_hidden: bool) -> None:
        self.name = name
        self.path = path
        self.root = root
        self.is_hidden = is_hidden
        self.rows: dict[int, Element] = {}
        self.cells: dict[int, dict[int, Element]] = {}
        data = child(root, "sheetData")
        self._data = etree.Element("sheetData") if data is None else data  # as in a chart sheet
        number = 0
        for row in self._data:
            number = int(row.get("r") or number + 1)
            self.rows[number] = row
            self.cells[number] = _index_cells(row)

    @property
    def merges(self) -> list[Merge]:
        areas = (parse_area(node.attrib["ref"]) for node in children_of(self.root, "mergeCells"))
        return [area for area in areas if area]

    def row(self, number: int) -> Element:
        """Return a row, which is added if it is missing."""
        if number not in self.rows:
            self.rows[number] = add(self._data, "row")
            self.cells[number] = {}
        return self.rows[number]

    def cell(self, number: int, position: int) -> Element:
        """Return a cell, which is added if it is missing."""
        row = self.row(number)
        if position not in self.cells[number]:
            self.cells[number][position] = add(row, "c")
        return self.cells[number][position]

    def style_of(self, number: int, position: int) -> str:
        """Return a cell's style, which a missing cell takes from its row or else its column."""
        row = self.row(number)
        if (cell := self.cells[number].get(position)) is not None:
            return cell.get("s", "0")
        if (style := row.get("s", "0")) != "0":
            return style
        for column in children_of(self.root, "cols"):
            if int(column.attrib["min"]) <= position + 1 <= int(column.attrib["max"]):
                return column.get("style", "0")
        return "0"

    def formulas(self) -> Iterator[tuple[int, int, Element]]:
        """Yield the row, the column and the element of each formula."""
        for number, cells in self.cells.items():
            for position, cell in cells.items():
                if len(cell) and (formula := child(cell, "f")) is not None:
                    yield number, position, formula

    def save(self) -> None:
        for number, row in self.rows.items():
            row.attrib.pop("spans", None)
            _set_reference(row, str(number))
            cells = sorted(self.cells[number].items())
            for position, cell in cells:
                _set_reference(cell, f"{column_name(position)}{number}")
            row[:] = [cell for _, cell in cells]
        self._data[:] = [row for _, row in sorted(self.rows.items())]
        dimension = child(self.root, "dimension")
        if dimension is not None and self.rows:  # some readers stop at its end
            width = max(max(cells, default=0) for cells in self.cells.values())
            dimension.attrib["ref"] = f"A1:{column_name(width)}{max(self.rows)}"


def _set_reference(element: Element, reference: str) -> None:
    """Set the attribute "r", and make it the first, where some readers look for it."""
    attributes = {"r": "", **element.attrib} | {"r": reference}
    element.attrib.clear()
    element.attrib.update(attributes)


def _index_cells(row: Element) -> dict[int, Element]:
    cells = {}
    position = -1
    for cell in row:
        if name_of(cell) == "c":
            letters = _LETTERS.match(cell.get("r", ""))
            position = column_index(letters[0]) if letters else position + 1
            cells[position] = cell
    return cells


def clear_cell(cell: Element) -> None:
    """Remove a cell's value, and keep its style and formula."""
    for key in set(cell.attrib) - {"r", "s"}:
        del cell.attrib[key]
    drop(cell, lambda node: name_of(node) != "f")


class Book:
    """The parts of a workbook. Raises TemplateUnusable, and other errors if it is damaged."""

    def __init__(self, data: bytes) -> None:
        with ZipFile(io.BytesIO(data)) as archive:
            entries = [entry for entry in archive.infolist() if not entry.is_dir()]
            self.size = sum(entry.file_size for entry in entries)
            is_bounded = all(entry.compress_type <= ZIP_DEFLATED for entry in entries)
            if self.size > MAX_UNPACKED_MEGABYTES * 1_000_000 or not is_bounded:
                raise too_large()
            self.parts: dict[str, bytes] = {}
            for entry in entries:
                with archive.open(entry) as part:  # the declared size may be false
                    self.parts[entry.filename.replace("\\", "/")] = part.read(entry.file_size + 1)
        self._trees: dict[str, Element] = {}
        self.sheets = list(self._open_sheets())

    def tree(self, path: str) -> Element:
        """Return a part's root. Changes to it are saved."""
        if path not in self._trees:
            self._trees[path] = parse(self.parts[path])
        return self._trees[path]

    def relationships(self, path: str) -> Element:
        """Return the root of a part's relationships; those of "" belong to the whole file."""
        folder, name = posixpath.split(path)
        listing = posixpath.join(folder, "_rels", f"{name}.rels")
        return self.tree(listing) if listing in self.parts else etree.Element("Relationships")

    def related(self, path: str, kind: str) -> list[str]:
        """Return the paths of a part's related parts of one kind, such as "table"."""
        links = (link for link in self.relationships(path) if _is_kind(link, kind))
        return [target for link in links if (target := _resolve(path, link)) in self.parts]

    def workbook_part(self, kind: str) -> Element | None:
        return next(map(self.tree, self.related(WORKBOOK, kind)), None)

    def read_text(self, cell: Element) -> str:
        """Return a cell's text, or its number as stored."""
        value = child(cell, "v")
        stored = "" if value is None else text_of(value)
        if value is not None and cell.get("t") != "s":
            return stored
        if stored.strip() and self._shared_strings:
            return join_runs(self._shared_strings[int(stored)])
        return join_runs(cell)

    @cached_property
    def _shared_strings(self) -> list[Element]:
        strings = self.workbook_part("sharedStrings")
        return [] if strings is None else list(strings)

    def declare_as_xlsx(self) -> None:
        """Drop the content type of an .xltx or .xlsm file, with which Excel refuses an .xlsx."""
        if _CONTENT_TYPES in self.parts:
            for node in self.tree(_CONTENT_TYPES):
                if node.get("ContentType", "").endswith(".main+xml"):
                    node.attrib["ContentType"] = _WORKBOOK_TYPE

    def remove_related(self, path: str, kind: str) -> None:
        for target in self.related(path, kind):
            del self.parts[target]
            types = self.tree(_CONTENT_TYPES)
            types[:] = [node for node in types if node.get("PartName") != f"/{target}"]
        drop(self.relationships(path), lambda link: _is_kind(link, kind))

    def to_bytes(self) -> bytes:
        for sheet in self.sheets:
            sheet.save()
        out = io.BytesIO()
        with ZipFile(out, "w") as archive:
            for path, content in self.parts.items():
                data = serialise(self._trees[path]) if path in self._trees else content
                archive.writestr(ZipInfo(path), data, ZIP_DEFLATED)
        return out.getvalue()

    def _open_sheets(self) -> Iterator[Worksheet]:
        links = {link.attrib["Id"]: link for link in self.relationships(WORKBOOK)}
        for entry in walk(self.tree(WORKBOOK), "sheet"):
            path = _resolve(WORKBOOK, links[relationship_id(entry)])
            is_hidden = entry.get("state", "visible") != "visible"
            yield Worksheet(entry.attrib["name"], path, self.tree(path), is_hidden=is_hidden)


def _is_kind(link: Element, kind: str) -> bool:
    return link.get("Type", "").endswith(f"/{kind}")


def _resolve(source: str, link: Element) -> str:
    folder = posixpath.dirname(source)
    return posixpath.normpath(posixpath.join("/", folder, link.attrib["Target"]))[1:]
