"""Describe a table's columns, captions and lines as the review shows them.

The input is a ``Layout``, a table found in an uploaded file. The output is the stored types of
model.py, with ID numbers and secret values masked.

``layout.choices`` holds the uploader's corrections, which override what was detected:

    sheets  "skip" or "keep", by sheet name or table key
    rows    "skip", "keep", "section" or "header", by row reference, such as 2019年!9
    cells   the replacement text, by cell address, such as 2019年!C7
    blanks  by heading name, whether a blank cell repeats the one "above" or stays "empty"
    merged  by heading name, whether an amount merged over rows counts "once" or in "each" row
"""

from collections.abc import Mapping, Sequence

from shared.imports.captions import SECTION_TITLE
from shared.imports.choices import SKIP
from shared.imports.columns import Column
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers, mask_secret
from shared.imports.review.model import Caption, Result, SheetColumn, SheetRow, SheetTable, Text
from shared.imports.rows import Row
from shared.refusal import Refusal
from shared.spreadsheets import Line
from shared.spreadsheets.columns import column_name

_MAX_HEAD_LINES = 30
_MAX_UNNAMED_COLUMNS = 20


def masked_text(zh: str, en: str) -> Text:
    return {"zh": mask_ids(zh), "en": mask_ids(en)}


def error_text(error: Refusal) -> Text:
    return masked_text(error.text("zh"), error.text("en"))


class SheetDescriber:
    """Describes one table. ``indexes`` numbers the whole file's headings, and is added to."""

    def __init__(self, layout: Layout, columns: Sequence[Column], indexes: dict[str, int]) -> None:
        self._layout = layout
        self._indexes = indexes
        self._headings = [*layout.headings, *_unnamed_columns(layout)]
        self._positions = {heading.name: heading.position for heading in layout.headings}
        secret = {column.name for column in columns if column.secret}
        self._secret = {h.position for h in layout.headings if layout.fields.get(h.name) in secret}
        self._used = {h.position for h in layout.headings if layout.fields.get(h.name)}
        # The last row of each merged range, by the row and position of its first cell.
        self._bottoms = {(merge.top, merge.left): merge.bottom for merge in layout.merges}
        self._spans: dict[int, list[list[int]]] = {}
        for merge in (merge for merge in layout.merges if merge.left < merge.right):
            self._spans.setdefault(merge.top, []).append([merge.left, merge.right])

    def table(self, is_alone: bool) -> SheetTable:
        """Describe the table. ``is_alone`` is whether its sheet has no other.

        A layout has five names. For a table in A3:C20 of 2019年, one of several sheets, they are:

        sheet_name  "2019年", the name on the sheet's tab. It is "" for a CSV file.
        key         "2019年!A3", which identifies this one table in ``choices.sheets``.
        title       "2019年 (A3:C20)", which is only for display.
        sheet       "2019年", the prefix of cell addresses. It is "" if the file has one sheet.
        label       The prefix of row references. It equals ``sheet``, but tables that stand side
                    by side share row numbers, so each adds its column letters.

        Only the title is masked, because choices must match the other names exactly.
        """
        layout = self._layout
        sheets = self._layout.choices.sheets
        titles = [self._line(line, "title") for line in layout.above[-_MAX_HEAD_LINES:]]
        return {
            "key": layout.sheet_name if is_alone else layout.key,
            "title": mask_ids(layout.sheet_name if is_alone else layout.title),
            "sheet": layout.sheet,
            "label": layout.label,
            "columns": [self._column(heading) for heading in self._headings],
            "captions": [caption for caption in self._captions() if caption["text"]],
            "head": [*titles, *(self._line(line, "header") for line in layout.header)],
            "lines": len(layout.below),
            "refused": 0,  # the recorder counts these once the rows are checked
            "problem": error_text(layout.problem) if layout.problem else None,
            "is_skipped": SKIP in (sheets.get(layout.sheet_name), sheets.get(layout.key)),
            "is_mapped": layout.is_mapped,
        }

    def row(self, line: Line, row: Row | None) -> SheetRow:
        """Describe a line under the header, before its row is checked.

        "unread" marks a line that is no record, such as a total. ``row.origins`` maps a heading to
        the earlier row that supplied its text, through a merged cell, a ditto or a blank.
        """
        layout = self._layout
        reason = layout.skipped.get(line.number)
        described = self._line(line, "unread" if reason else "unchecked")
        if reason:
            described["text"] = masked_text(*reason)
        if row and row.origins:
            described["inherited"] = [
                {
                    "position": (position := self._positions[name]),
                    "row": origin,
                    "text": self._mask(row.cells[name], position),
                    "is_merged": self._bottoms.get((origin, position), 0) >= line.number,
                }
                for name, origin in row.origins.items()
            ]
            for cell in described["inherited"]:
                if cell["text"] not in row.cells.values():  # masking has changed it
                    described.setdefault("masked", []).append(cell["position"])
        return described

    def _mask(self, text: str, position: int) -> str:
        """Mask a cell. In an unused column, phones are masked too, as they may be anybody's."""
        if position not in self._used:
            return mask_numbers(text)
        return mask_secret(text) if position in self._secret else mask_ids(text)

    def _line(self, line: Line, result: Result) -> SheetRow:
        layout = self._layout
        is_head = result in ("title", "header")
        described: SheetRow = {"number": line.number, "cells": [], "result": result}
        for heading in self._headings:
            text = heading.text_in(line)
            position = heading.position
            shown = mask_ids(text) if is_head else self._mask(text, position)
            described["cells"].append(shown)
            if shown != text:
                described.setdefault("masked", []).append(position)
            edits = layout.choices.cells
            if edits and layout.address(line.number, position) in edits:
                described.setdefault("edited", []).append(position)
        if choice := layout.choices.rows.get(layout.reference(line.number)):
            described["choice"] = choice
        if spans := self._spans.get(line.number):
            described["spans"] = spans
        return described

    def _column(self, heading: Heading) -> SheetColumn:
        """Describe a column.

        "blanks" is "above" or "empty", and "merged" is "once" or "each". Either is "" if no rule
        was chosen or detected. "index" names the column's inputs in the review form, and is shared
        by equal headings in all tables.
        """
        layout = self._layout
        name = heading.name
        merged: Mapping[str, str] = {**layout.merged_amounts, **layout.choices.merged}
        return {
            "name": name,
            "index": self._indexes.setdefault(name, len(self._indexes)) if name else -1,
            "position": heading.position,
            "letter": column_name(heading.position),
            "field": layout.meaning_of(heading),
            "unit": layout.units.get(name, ""),
            "blanks": layout.choices.blanks.get(name) or layout.blanks.get(name, ""),
            "has_blanks": not all(heading.text_in(line) for line in layout.data),
            "merged": merged.get(name, "") if layout.merges_in(heading) else "",
            "is_hidden": heading.position in layout.hidden_columns,
        }

    def _captions(self) -> list[Caption]:
        layout = self._layout
        captions = list[Caption]()
        for name, texts in layout.captions.items():
            shown = " / ".join(texts[:3]) + " …" * (len(texts) > 3)
            text = shown if name == SECTION_TITLE else "".join(texts[:1])
            stated = {
                field: mask_ids(statement.text)
                for field, statements in layout.stated.items()
                for statement in statements
                if statement.caption == name
            }
            fields = sorted(layout.section_fields) if name == SECTION_TITLE else [*stated]
            values = [*stated.values()]
            captions.append(
                {"name": name, "text": mask_ids(text), "fields": fields, "values": values}
            )
        return captions


def _unnamed_columns(layout: Layout) -> list[Heading]:
    """List the positions that a CSV file fills to the right of its header."""
    if layout.sheet_name or layout.label:
        return []
    first = len(layout.headings)
    width = max((len(line.cells) for line in layout.below if any(line.cells[first:])), default=0)
    return [Heading("", at, ()) for at in range(first, min(width, first + _MAX_UNNAMED_COLUMNS))]
