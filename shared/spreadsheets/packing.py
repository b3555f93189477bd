"""Pack sheets that have been read, so that another process need not parse their file again.

Each distinct text is stored once and cells refer to it by index, as in a workbook. A long text in
many cells therefore takes no more room, or memory, than it did in the file.
"""

import dataclasses
import json
import zlib
from collections.abc import Iterable, Iterator

from shared.parsing.shortened_days import TwoDecimals
from shared.spreadsheets.number_formats import Money
from shared.spreadsheets.sheets import Annotation, ColouredCell, Line, Merge, Sheet

_KINDS: dict[str, type[str]] = {"Money": Money, "TwoDecimals": TwoDecimals}
_FASTEST_COMPRESSION = 1
_SHEET_FIELDS = [field.name for field in dataclasses.fields(Sheet)]


class SheetPacker:
    """A packer of the sheets that pass through ``record``, as they are before anyone edits them."""

    def __init__(self) -> None:
        # A text of one of the _KINDS equals the plain text of its number, so its key is a tuple.
        self._indexes: dict[str | tuple[str, str], int] = {}
        self._sheets: list[str] = []

    def record(self, sheets: Iterable[Sheet]) -> Iterator[Sheet]:
        for sheet in sheets:
            lines = [(line.number, self._index(line.cells), line.hidden) for line in sheet.lines]
            fields = {
                "name": sheet.name,
                "lines": lines,
                "hidden": sheet.hidden,
                "merged": sheet.merged,
                "hidden_columns": sorted(sheet.hidden_columns),
                "is_export": sheet.is_export,
                "annotations": sheet.annotations,
                "coloured": sheet.coloured,
                "floating_texts": sheet.floating_texts,
            }
            self._sheets.append(json.dumps(fields))
            yield sheet

    def pack(self) -> bytes:
        """Return compressed lines of JSON: first the texts, and then each sheet."""
        documents = [json.dumps([*self._indexes]), *self._sheets]
        return zlib.compress("\n".join(documents).encode(), _FASTEST_COMPRESSION)

    def _index(self, cells: list[str]) -> list[int]:
        indexes = self._indexes
        return [
            indexes.setdefault(
                text if type(text) is str else (type(text).__name__, text), len(indexes)
            )
            for text in cells
        ]


def unpack_sheets(packed: bytes) -> Iterator[Sheet]:
    """Yield new copies of the sheets that ``SheetPacker.pack`` returned."""
    documents = map(json.loads, zlib.decompress(packed).splitlines())
    texts = [
        text if isinstance(text, str) else _KINDS[text[0]](text[1]) for text in next(documents)
    ]
    for fields in documents:
        fields["lines"] = [
            Line(number, [texts[index] for index in cells], hidden)
            for number, cells, hidden in fields["lines"]
        ]
        fields["merged"] = tuple(Merge(*merge) for merge in fields["merged"])
        fields["hidden_columns"] = frozenset(fields["hidden_columns"])
        fields["annotations"] = tuple(Annotation(*item) for item in fields.get("annotations", ()))
        fields["coloured"] = tuple(ColouredCell(*item) for item in fields.get("coloured", ()))
        fields["floating_texts"] = tuple(fields.get("floating_texts", ()))
        yield Sheet(**{name: fields[name] for name in _SHEET_FIELDS if name in fields})
