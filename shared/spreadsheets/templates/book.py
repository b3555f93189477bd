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

from shared.spreadsheets.columns import column_index, column_name
from shared.spreadsheets.sheets import Merge
from shared.spreadsheets.templates.errors import MAX_UNPACKED_MEGABYTES, too_large
from shared.spreadsheets.templates.references import parse_area
from shared.spreadsheets.templates.xml_tree import Node, parse, serialise

WORKBOOK = "xl/workbook.xml"
_CONTENT_TYPES = "[Content_Types].xml"
_WORKBOOK_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"
_LETTERS = re.compile("[A-Za-z]+")


class Worksheet:
    """A sheet's cells by row number and column index. ``save`` puts them back in order."""

    def __init__(self, name: str, path: str, root: Node, *, is_hidden: bool) -> None:
        self.name = name
        self.path = path
        self.root = root
        self.is_hidden = is_hidden
        self.rows: dict[int, Node] = {}
        self.cells: dict[int, dict[int, Node]] = {}
        self._data = root.child("sheetData") or root.new("sheetData")
        number = 0
        for row in self._data.children:
            number = int(row.attributes.get("r") or number + 1)
            self.rows[number] = row
            self.cells[number] = _index_cells(row)

    @property
    def merges(self) -> list[Merge]:
        listed = self.root.child("mergeCells")
        areas = (parse_area(node.attributes["ref"]) for node in listed.children) if listed else ()
        return [area for area in areas if area]

    def row(self, number: int) -> Node:
        """Return a row, which is added if it is missing."""
        if number not in self.rows:
            self.rows[number] = self.root.new("row")
            self.cells[number] = {}
        return self.rows[number]

    def cell(self, number: int, position: int) -> Node:
        """Return a cell, which is added if it is missing."""
        self.row(number)
        if position not in self.cells[number]:
            self.cells[number][position] = self.root.new("c")
        return self.cells[number][position]

    def style_of(self, number: int, position: int) -> str:
        """Return a cell's style, which a missing cell takes from its row or else its column."""
        row = self.row(number)
        if cell := self.cells[number].get(position):
            return cell.attributes.get("s", "0")
        if (style := row.attributes.get("s", "0")) != "0":
            return style
        listed = self.root.child("cols")
        if not listed:
            return "0"
        for column in listed.children:
            if int(column.attributes["min"]) <= position + 1 <= int(column.attributes["max"]):
                return column.attributes.get("style", "0")
        return "0"

    def formulas(self) -> Iterator[tuple[int, int, Node]]:
        """Yield the row, the column and the element of each formula."""
        for number, cells in self.cells.items():
            for position, cell in cells.items():
                if cell.children and (formula := cell.child("f")):
                    yield number, position, formula

    def save(self) -> None:
        self._data.children = []
        for number, row in sorted(self.rows.items()):
            row.attributes.pop("spans", None)
            # The empty "r" only makes that attribute come first.
            row.attributes = {"r": "", **row.attributes} | {"r": str(number)}
            row.children = []
            for position, cell in sorted(self.cells[number].items()):
                reference = f"{column_name(position)}{number}"
                cell.attributes = {"r": "", **cell.attributes} | {"r": reference}
                row.children.append(cell)
            self._data.children.append(row)
        if (
            dimension := self.root.child("dimension")
        ) and self.rows:  # some readers stop at its end
            width = max(max(cells, default=0) for cells in self.cells.values())
            dimension.attributes["ref"] = f"A1:{column_name(width)}{max(self.rows)}"


def _index_cells(row: Node) -> dict[int, Node]:
    cells = {}
    position = -1
    for cell in row.children:
        if cell.name == "c":
            letters = _LETTERS.match(cell.attributes.get("r", ""))
            position = column_index(letters[0]) if letters else position + 1
            cells[position] = cell
    return cells


def clear_cell(cell: Node) -> None:
    """Remove a cell's value, and keep its style and formula."""
    cell.attributes = {key: text for key, text in cell.attributes.items() if key in ("r", "s")}
    cell.drop(lambda node: node.name != "f")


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
        self._trees: dict[str, Node] = {}
        self.sheets = list(self._open_sheets())

    def tree(self, path: str) -> Node:
        """Return a part's root. Changes to it are saved."""
        if path not in self._trees:
            self._trees[path] = parse(self.parts[path])
        return self._trees[path]

    def relationships(self, path: str) -> Node:
        """Return the root of a part's relationships; those of "" belong to the whole file."""
        folder, name = posixpath.split(path)
        listing = posixpath.join(folder, "_rels", f"{name}.rels")
        return self.tree(listing) if listing in self.parts else Node("Relationships")

    def related(self, path: str, kind: str) -> list[str]:
        """Return the paths of a part's related parts of one kind, such as "table"."""
        links = (link for link in self.relationships(path).children if _is_kind(link, kind))
        return [target for link in links if (target := _resolve(path, link)) in self.parts]

    def workbook_part(self, kind: str) -> Node | None:
        return next(map(self.tree, self.related(WORKBOOK, kind)), None)

    def read_text(self, cell: Node) -> str:
        """Return a cell's text, or its number as stored."""
        value = cell.child("v")
        if value and cell.attributes.get("t") != "s":
            return value.text
        if value and value.text.strip() and self._shared_strings:
            cell = self._shared_strings.children[int(value.text)]
        return "".join(run.text for run in cell.walk("t"))

    @cached_property
    def _shared_strings(self) -> Node | None:
        return self.workbook_part("sharedStrings")

    def declare_as_xlsx(self) -> None:
        """Drop the content type of an .xltx or .xlsm file, with which Excel refuses an .xlsx."""
        if _CONTENT_TYPES in self.parts:
            for node in self.tree(_CONTENT_TYPES).children:
                if node.attributes.get("ContentType", "").endswith(".main+xml"):
                    node.attributes["ContentType"] = _WORKBOOK_TYPE

    def remove_related(self, path: str, kind: str) -> None:
        for target in self.related(path, kind):
            del self.parts[target]
            types = self.tree(_CONTENT_TYPES)
            types.children = [
                node for node in types.children if node.attributes.get("PartName") != f"/{target}"
            ]
        self.relationships(path).drop(lambda link: _is_kind(link, kind))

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
        links = {link.attributes["Id"]: link for link in self.relationships(WORKBOOK).children}
        for entry in self.tree(WORKBOOK).walk("sheet"):
            path = _resolve(WORKBOOK, links[entry.local_attribute("id")])
            is_hidden = entry.attributes.get("state", "visible") != "visible"
            yield Worksheet(entry.attributes["name"], path, self.tree(path), is_hidden=is_hidden)


def _is_kind(link: Node, kind: str) -> bool:
    return link.attributes.get("Type", "").endswith(f"/{kind}")


def _resolve(source: str, link: Node) -> str:
    folder = posixpath.dirname(source)
    return posixpath.normpath(posixpath.join("/", folder, link.attributes["Target"]))[1:]
