"""Build and sort the table of a list of cases.

Cells come only from the reader's list views, and rows are sorted by their cells. An order therefore
reveals nothing that is masked, encrypted or closed to that reader.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, value_at
from shared.cases.dates import day_formatter, due_cell, format_day
from shared.cases.display import (
    format_heading,
    format_state,
    format_value,
    stage_tone,
    summary_fields,
)
from shared.cases.fields import CaseField
from shared.cases.layout import STANDARD_COLUMNS, Cell, ListColumn
from shared.cases.names import PageNames
from shared.cases.repository import CaseRepository
from shared.cases.views import CaseView
from shared.language.pinyin import character_readings
from shared.pages import t
from shared.pages.example_texts import translate_lines
from shared.pages.tables import Column
from shared.security.auth import Identity

_NUMBERS = ("number", "minutes", "measure", "money")
_CELL_LENGTH = 60
_MIN_REPEATS = 3


class TableRow(NamedTuple):
    case: CaseView
    href: str
    cells: list[Cell]


class Table(NamedTuple):
    """The argument of the ``table`` macro in cases/parts.html."""

    columns: list[Column]
    rows: list[TableRow]
    sort: str


def columns_of(case_type: CaseType) -> list[ListColumn]:
    """Return the declared columns, or derive some from the fields."""
    if case_type.layout.columns:
        return case_type.layout.list_columns
    fields = summary_fields(case_type)
    names = ["number"] if case_type.number_prefix else []
    names += [field.name for field in fields]
    if case_type.deadlines:
        names.append("next_due")
    elif not any(field.kind in ("date", "moment") for field in fields):
        names.append("at")
    return [*map(ListColumn, dict.fromkeys([*names, "status"]))]


def link_labels(
    target: CaseType, ids: Sequence[str], by: Identity, context: CaseContext
) -> dict[str, str]:
    """Name linked cases as the reader's list of them would."""
    cases = CaseRepository(target, context).find_by_ids([*{*ids}], by=by)
    names = PageNames(target, cases, context)
    return {case["_id"]: format_heading(target, case, names) for case in cases}


def build_table(
    case_type: CaseType,
    cases: Sequence[CaseView],
    url: str,
    by: Identity,
    context: CaseContext,
    *,
    columns: Sequence[ListColumn] = (),
    sort: str | None = None,
    state_filter: str = "",
) -> Table:
    """Tabulate cases, leaving out the columns that say nothing about any row.

    ``sort`` is a column's name, after "-" for descending order. "" keeps the order of ``cases``,
    and None also offers no other. ``state_filter`` is the label of the list's chosen filter.
    """
    source = _Cells(case_type, cases, by, context)
    first, *others = columns or columns_of(case_type)
    if case_type.confidential and not any(case.has_content for case in cases):
        # The reader may see the content of none of these cases, so numbers identify the rows.
        first = replace(first, label=STANDARD_COLUMNS["number"])
    cells = {column: source.column(column) for column in (first, *others)}
    if case_type.layout.has_optional_first_column:
        # Lead with the first column that has any text.
        filled = [column for column in cells if any(cell.text for cell in cells[column])]
        first, *others = filled or [first]
        blank = Cell(t("（空）", "(empty)"))
        cells[first] = [cell if cell.text else blank for cell in cells[first]]
    cells[first] = source.fill_with_headings(cells[first])
    kept = [
        column for column in others if source.is_informative(column, cells[column], state_filter)
    ]
    shown = [first, *kept]
    rows = [
        TableRow(case, f"{url}/{case_type.id_of(case)}", [cells[column][row] for column in shown])
        for row, case in enumerate(cases)
    ]
    for index, column in enumerate(shown):
        if sort in (column.name, f"-{column.name}"):
            rows = _sort_rows(rows, index, is_descending=sort != column.name)
    headings = [source.heading(column, is_sortable=sort is not None) for column in shown]
    return Table(headings, rows, sort or "")


def _sort_rows(rows: Sequence[TableRow], index: int, *, is_descending: bool) -> list[TableRow]:
    """Sort by one column, Chinese by pinyin. Ties keep their order, and empty cells come last."""

    def key(row: TableRow) -> tuple[float, list[tuple[str, ...]]]:
        cell = row.cells[index]
        order = cell.text if cell.order is None else cell.order
        if isinstance(order, str):
            return 0, [(*character_readings(letter)[:1], letter) for letter in order.casefold()]
        return order, []

    filled = sorted((row for row in rows if row.cells[index].text), key=key, reverse=is_descending)
    return filled + [row for row in rows if not row.cells[index].text]


class _Cells:
    """The cells of some cases, a column at a time."""

    def __init__(
        self, case_type: CaseType, cases: Sequence[CaseView], by: Identity, context: CaseContext
    ) -> None:
        self._type = case_type
        self._cases = cases
        self._by = by
        self._context = context
        self._fields = {field.name: field for field in case_type.fields}
        self.names = PageNames(case_type, cases, context)

    def fill_with_headings(self, cells: Sequence[Cell]) -> list[Cell]:
        """Put the case's heading in each empty cell of the first column, which names the row."""
        return [
            cell if cell.text else Cell(format_heading(self._type, case, self.names))
            for cell, case in zip(cells, self._cases, strict=True)
        ]

    def heading(self, column: ListColumn, *, is_sortable: bool) -> Column:
        field = self._fields.get(column.name)
        return Column(
            t(*(column.label or (field.words if field else STANDARD_COLUMNS[column.name]))),
            ascending=column.name if is_sortable else "",
            descending=f"-{column.name}" if is_sortable else "",
            is_number=column.is_number or bool(field and field.kind in _NUMBERS),
        )

    def column(self, column: ListColumn) -> list[Cell]:
        """Return one cell for each case.

        ``otherwise`` names the field that fills empty cells. ``note`` names the field for a second
        line, which becomes the cell's text if it still has none.
        """
        cells = self._computed(column) if column.value or column.load else self._named(column.name)
        if column.otherwise:
            pairs = zip(cells, self._named(column.otherwise), strict=True)
            cells = [cell if cell.text else other for cell, other in pairs]
        if column.note:
            pairs = zip(cells, self._named(column.note), strict=True)
            cells = [cell._replace(note=note.text) if cell.text else note for cell, note in pairs]
        return cells

    def is_informative(self, column: ListColumn, cells: Sequence[Cell], state_filter: str) -> bool:
        """Reject an empty column, or one that repeats the filter, the usual state or her office."""
        if not any(cell.text for cell in cells):
            return False
        if column.name == "status" and all(self._is_implied(cell, state_filter) for cell in cells):
            return False
        if len(cells) < _MIN_REPEATS or len({*cells}) > 1:
            return True
        if column.name == "status":
            usual = t(*self._type.states[self._type.initial_state])
            # The tone "warning" marks a state that awaits action, which is shown even if all have
            # it.
            return cells[0].text != usual or cells[0].tone == "warning"
        is_own = self._cases[0].get(self._type.organisation.path) in self._by.paths("coordinator")
        return not (is_own and column.name in ("organisation", "organisation_id"))

    def _is_implied(self, status: Cell, state_filter: str) -> bool:
        """Check for the filter's own state, or one that is settled from the start, like "Valid"."""
        usual = t(*self._type.states[self._type.initial_state])
        return status.text == state_filter or (status.text, status.tone) == (usual, "success")

    def _computed(self, column: ListColumn) -> list[Cell]:
        readable = [case for case in self._cases if case.has_content]
        cells = {case["_id"]: column.value(case) for case in readable} if column.value else {}
        if column.load and readable:
            cells.update(column.load(readable, self._by, self._context))
        return [cells.get(case["_id"], Cell()) for case in self._cases]

    def _named(self, name: str) -> list[Cell]:
        field = self._fields.get(name)
        if field is None:
            return [self._standard(name, case) for case in self._cases]
        if field.kind == "case":
            ids = [case.get(field.stored_name) or "" for case in self._cases]
            target = self._type.links[name].case_type
            labels = link_labels(target, [*filter(None, ids)], self._by, self._context)
            return [Cell(labels.get(case_id, "")) for case_id in ids]
        if field.kind == "date":
            days = [value_at(case, field.stored_name) for case in self._cases]
            format_date = day_formatter(days)
            return [Cell(format_date(day), order=str(day)) if day else Cell() for day in days]
        return [self._field(field, case) for case in self._cases]

    def _field(self, field: CaseField, case: CaseView) -> Cell:
        value = value_at(case, field.stored_name)
        text = translate_lines(format_value(field, value, self.names))
        if not text or value is False:
            return Cell()
        if isinstance(value, datetime):
            return Cell(text, order=value.timestamp())
        if field.kind in _NUMBERS:
            return Cell(text, order=value)
        return Cell(text if len(text) <= _CELL_LENGTH else f"{text[:_CELL_LENGTH]}…")

    def _standard(self, name: str, case: CaseView) -> Cell:
        match name:
            case "status":
                state = self._type.state_of(case)
                label = format_state(self._type, case, self.names.context)
                order = [*self._type.states].index(state)
                return Cell(label, stage_tone(self._type, case, self._context), order=order)
            case "at":
                return Cell(format_day(case["at"]), order=case["at"].timestamp())
            case "next_due" if case.get("next_due"):
                return due_cell(case["next_due"])
            case "organisation" if organisation_id := self._type.organisation.id_of(case):
                return Cell(self.names.organisation(organisation_id))
            case _:
                return Cell(case.get(name) or "")
