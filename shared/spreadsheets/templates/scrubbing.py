"""Remove example rows from a workbook, with every trace that its other parts keep of them.

The body of an uploaded template may still name real people. Emptying its cells is not enough: other
parts of the archive keep shared strings, comments and a thumbnail. In the XML, "c" is a cell, "f"
its formula, "v" its value, "si" a shared string, "is" an inline one and "t" a run of text. A cell
with t="s" holds the index of a shared string.

``clear_cell`` removes a value, but keeps the cell's style and formula.
"""

import re

from shared.parsing.identity_numbers import SPACED_NUMBER
from shared.spreadsheets.templates.book import WORKBOOK, Book, Worksheet, clear_cell
from shared.spreadsheets.templates.elements import (
    Element,
    child,
    drop,
    has_child,
    join_runs,
    name_of,
    relationship_id,
    text_of,
    walk,
)
from shared.spreadsheets.templates.errors import unusable
from shared.spreadsheets.templates.layout import Table, table_span
from shared.spreadsheets.templates.references import LAST_ROW, parse_area

_MASK = "*" * 18
_NUMBER = re.compile(r"[\d.]+")
# These parts keep their own copies of cells, or run code.
_UNSUPPORTED = {
    "vbaproject": ("宏", "macros"),
    "macrosheets/": ("宏", "macros"),
    "activex/": ("控件", "controls"),
    "pivotcache": ("数据透视表", "a pivot table"),
    "charts/": ("图表", "a chart"),
    "embeddings/": ("嵌入的文件", "an embedded file"),
    "externallinks/": ("指向其他文件的链接", "links to other files"),
    "revisions/": ("修订记录", "tracked changes"),
    "threadedcomments/": ("讨论式批注", "threaded comments"),
}


def mask_identity_numbers(text: str) -> str:
    return SPACED_NUMBER.sub(_MASK, text)


def refuse_unsupported_parts(book: Book) -> None:
    for marker, (zh, en) in _UNSUPPORTED.items():
        if any(marker in path.lower() for path in book.parts):
            raise unusable(
                f"含有{zh}。请删除后另存为 .xlsx 再上传",
                f"it has {en}. Remove that and save it as .xlsx",
            )


def clear_body(book: Book, sheet: Worksheet, table: Table) -> None:
    """Empty the body's cells, an example's remarks beside them, and the examples' typed totals."""
    layout = table.layout
    span = table_span(layout)
    body = range(layout["first_row"], layout["foot_row"] or LAST_ROW + 1)
    examples = set(table.example_rows)
    # A cell beside the table that spans several rows is the template's own note, and stays.
    notes = {(merge.top, merge.left) for merge in sheet.merges if merge.bottom > merge.top}
    for number, cells in sheet.cells.items():
        for position, cell in cells.items():
            is_beside = position in (span.start - 1, span.stop) and (number, position) not in notes
            is_example = number in body and (position in span or (is_beside and number in examples))
            is_total = number == layout["total_row"] and position in span and _is_number(cell)
            if is_example or is_total:
                clear_cell(cell)
    _clear_attachments(book, sheet, examples)


def _is_number(cell: Element) -> bool:
    value = child(cell, "v")
    return (
        cell.get("t", "n") == "n" and value is not None and bool(_NUMBER.fullmatch(text_of(value)))
    )


def _clear_attachments(book: Book, sheet: Worksheet, rows: set[int]) -> None:
    """Remove the links and the comments' texts of these rows, and the values of filters."""

    def is_in_rows(node: Element) -> bool:
        area = parse_area(node.get("ref", ""))
        return area is not None and area.top in rows

    if (links := child(sheet.root, "hyperlinks")) is not None:
        ids = {relationship_id(link) for link in links if is_in_rows(link)}
        drop(links, is_in_rows)
        # A link's target is stored apart, by id. Keep it if a remaining link shares it.
        ids -= {relationship_id(link) for link in links}
        drop(book.relationships(sheet.path), lambda link: link.attrib["Id"] in ids)
        if len(links) == 0:
            sheet.root.remove(links)
    for path in book.related(sheet.path, "comments"):
        for comment in filter(is_in_rows, walk(book.tree(path), "comment")):
            for text in walk(comment, "t"):
                text.text = ""
    for root in (sheet.root, *map(book.tree, book.related(sheet.path, "table"))):
        for node in root:
            if name_of(node) == "autoFilter":
                node[:] = []


def remove_traces(book: Book) -> None:
    """Remove unused texts, formulas' results and the preview picture, and mask ID numbers."""
    book.remove_related("", "thumbnail")
    book.remove_related(WORKBOOK, "calcChain")  # Excel rebuilds it, and refuses an outdated one
    used: list[Element] = []
    for sheet in book.sheets:
        for cells in sheet.cells.values():
            for cell in cells.values():
                if has_child(cell, "f"):
                    clear_cell(cell)
                elif cell.get("t") == "s":
                    used += walk(cell, "v")
    if (strings := book.workbook_part("sharedStrings")) is not None:
        _keep_strings(strings, [value for value in used if text_of(value).strip()])
    for path in book.parts:
        if re.fullmatch(r"(?:xl|docProps)/(?!theme/|styles).*\.xml", path):
            _mask_part(book.tree(path))


def _keep_strings(strings: Element, values: list[Element]) -> None:
    """Keep only the shared strings that ``values`` refer to, and renumber those references."""
    items = [node for node in strings if name_of(node) == "si"]
    indexes = {
        old: new for new, old in enumerate(sorted({int(text_of(value)) for value in values}))
    }
    strings[:] = [items[old] for old in indexes]
    strings.attrib.pop("count", None)
    strings.attrib["uniqueCount"] = str(len(indexes))
    for value in values:
        value.text = str(indexes[int(text_of(value))])


def _mask_part(root: Element) -> None:
    for node in list(root.iter()):
        if name_of(node) in ("si", "is", "text", "p"):  # a number may span several runs of text
            runs = list(walk(node, "t"))
            whole = join_runs(node)
            if (masked := mask_identity_numbers(whole)) != whole:
                for run in runs:
                    run.text = masked if run is runs[0] else ""
        elif name_of(node) == "c":
            value = child(node, "v")
            if value is not None and SPACED_NUMBER.fullmatch(text_of(value)):
                clear_cell(node)
        elif name_of(node) == "dataValidation":
            for key in set(node.attrib) & {"prompt", "error"}:
                node.attrib[key] = mask_identity_numbers(node.attrib[key])
        elif name_of(node) not in ("v", "f") and len(text_of(node)) >= len(_MASK):
            node.text = mask_identity_numbers(text_of(node))
