"""Find the tables in an upload's sheets, give their columns fields, and build their rows.

An importer's ``interpret`` can also read a table on trial, to compare its rows with other tables.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from shared.imports.choices import SKIP
from shared.imports.columns import OWN_SOURCE, Column
from shared.imports.headings import HeadingIndex
from shared.imports.importer import ParsedRow
from shared.imports.layout import Interpret, Layout
from shared.imports.mapping import FieldMap, check_header, read_rules, variant_fields
from shared.imports.organisations import KnownPlaces, drop_report_places
from shared.imports.parsing import RowParser
from shared.imports.reading import column_units, meanings, own_exports, statements
from shared.imports.reading.addresses import read_addresses, report_unknown_village
from shared.imports.reading.cells import edit_cells, remove_merged_copies
from shared.imports.reading.defaults import propose_home
from shared.imports.reading.facets import keep_counted
from shared.imports.reading.filling import RowBuilder
from shared.imports.reading.forms import refuse_form
from shared.imports.reading.joining_dates import read_joining_dates
from shared.imports.reading.lines import BY_CHOICE, LineSorter
from shared.imports.reading.masked_numbers import leave_out_masked_numbers
from shared.imports.reading.name_rows import split_rows
from shared.imports.reading.other_people import ask_about_other_people
from shared.imports.reading.proposals import propose_name
from shared.imports.reading.remarks import find_remarks
from shared.imports.reading.tables import find_tables
from shared.imports.reading.unused_text import (
    is_declined,
)
from shared.imports.rows import (
    CellProblem,
    Row,
)
from shared.imports.sheets import GUIDE
from shared.imports.units import size_of
from shared.refusal import Invalid
from shared.spreadsheets import Sheet

SAMPLE_LINES = 40


class SheetSkipped(Invalid):
    zh, en = BY_CHOICE


class SheetIsGuide(SheetSkipped):
    zh = "这是模板的填写说明，无须导入。"
    en = "These are the template's instructions."


def awaits_columns(layout: Layout) -> bool:
    """Check for a table that answers can complete, so that its proposals come with those."""
    questions = layout.problem.questions if layout.problem else ()
    return bool(questions) and all(question.options for question in questions)


def read_on_trial(layout: Layout, columns: Sequence[Column]) -> Iterator[ParsedRow]:
    """Yield the valid rows that a table has with its present meanings, without changing it."""
    rows = () if layout.problem else parse_on_trial(layout, columns)
    return (parsed for parsed, problems in rows if not problems)


def parse_on_trial(
    layout: Layout, columns: Sequence[Column]
) -> Iterator[tuple[ParsedRow, list[CellProblem]]]:
    """Yield all rows with their problems, even if the table itself is left out."""
    trial = layout.copy()
    trial.problem = None
    reader = TableReader(columns)
    meanings.settle_fields(trial, columns, reader.index)
    yield from map(RowParser(columns).parse, () if trial.problem else reader.rows(trial))


def is_own_export(sheet: Sheet, layout: Layout) -> bool:
    """Recognise a sheet that Kindhours wrote, in which no text is a total or a title."""
    if layout.above or layout.merges or len(layout.header) > 1 or not layout.below:
        return False
    sources = layout.headings_of("source")
    return sheet.is_export or any(
        all(heading.text_in(line) == OWN_SOURCE for line in layout.below) for heading in sources
    )


class TableReader:
    """Reads tables by a mapping file's ``fields`` if it has any, or else by their headings."""

    def __init__(
        self, columns: Sequence[Column], mapping: bytes | None = None, importer_name: str = ""
    ) -> None:
        self._columns = columns
        self._importer_name = importer_name
        self.index = HeadingIndex(columns)
        self._rules, self._choices = read_rules(mapping, columns)

    def has_columns(self, sheet: Sheet) -> bool:
        """Judge from a copy of its first lines whether a sheet will be imported."""
        lines = [replace(line, cells=[*line.cells]) for line in sheet.lines[:SAMPLE_LINES]]
        layout = next(self.find_layouts([replace(sheet, lines=lines)]), None)
        if layout and not (self._rules or layout.problem):
            meanings.settle_fields(layout, self._columns, self.index)
        return bool(layout and not layout.problem)

    def find_layouts(
        self, sheets: Sequence[Sheet], edited: dict[str, str] | None = None
    ) -> Iterator[Layout]:
        """Yield the tables, with proposed fields and with records told apart from other lines.

        The sheets are changed in place. The uploader's cell edits are applied only if ``edited`` is
        given, which then receives those cells' former texts by address.
        """
        filled = [sheet for sheet in sheets if sheet.lines]
        by_name = {sheet.name if len(filled) > 1 else "": sheet for sheet in filled}
        for sheet in filled:
            remove_merged_copies(sheet)
        if edited is not None:
            edited |= edit_cells(by_name, self._choices.cells)
        for name, sheet in by_name.items():
            words = None if self._rules or sheet.is_export else self.index.words
            for layout in find_tables(sheet, name, self._choices, self._field_of, words):
                self._read_headings_and_lines(sheet, layout)
                is_skipped = SKIP in map(self._choices.sheets.get, (sheet.name, layout.key))
                if is_skipped or is_declined(layout):
                    layout.problem = SheetSkipped(field="file")
                elif tuple(sheet.lines[0].cells) in GUIDE.values():
                    layout.problem = SheetIsGuide(field="file")
                elif not (self._rules or layout.is_verbatim):
                    statements.propose_statements(layout, self._columns)
                    refuse_form(layout, self.index)
                yield layout

    def _read_headings_and_lines(self, sheet: Sheet, layout: Layout) -> None:
        """Give the columns their first meanings, and tell the records from the other lines."""
        export = None if self._rules else own_exports.find_own_export(layout)
        if export:
            own_exports.choose_export_fields(layout, export, self._importer_name)
        if self._rules:
            _apply_mapping(layout, self._rules, variant_fields(self._columns))
        else:
            meanings.propose_fields(layout, self.index)
        layout.is_verbatim = is_own_export(sheet, layout)
        LineSorter(layout, self._columns).run()
        if export:
            own_exports.leave_out_misfits(layout, export, self._importer_name)

    def settle(
        self,
        layouts: Sequence[Layout],
        interpret: Interpret | None,
        places: KnownPlaces | None,
        *,
        has_default_organisation: bool = False,
    ) -> None:
        """Give the columns their final meanings. A table that lacks one gets a ``problem``."""
        if self._rules:
            return
        drop_report_places(layouts, self._columns)
        if interpret:
            interpret(layouts)
        propose_name(layouts, self._columns)
        for layout in layouts:
            ask_about_other_people(layout, self._columns)
            meanings.settle_fields(layout, self._columns, self.index)
            leave_out_masked_numbers(layout, self._columns)
            may_be_read = not layout.problem or awaits_columns(layout)
            if may_be_read and not layout.is_verbatim:
                read_joining_dates(layout, self._columns)
            if places and may_be_read and not layout.is_verbatim:
                propose_home(layout, places, has_default_organisation=has_default_organisation)
                read_addresses(layout, self._columns, places)
                report_unknown_village(layout, self._columns, places)

    def rows(self, layout: Layout) -> Iterator[Row]:
        columns = self._columns
        column_units.settle_units(layout, columns)
        rows = RowBuilder(layout, columns, _build_field_map(layout, columns, self._rules)).rows()
        rows = keep_counted(rows, layout)
        if layout.split_row:
            rows = chain.from_iterable(map(layout.split_row, rows))
        return split_rows(rows, layout, columns)

    def _field_of(self, title: str) -> str | None:
        if self._rules:
            return title if title in self._rules.used else None
        match = self.index.find(title)
        return self._choices.headings.get(title) or (match.field if match else None)


def _apply_mapping(layout: Layout, rules: FieldMap, variants: dict[str, str]) -> None:
    layout.is_mapped = True
    try:
        check_header(rules, [heading.name for heading in layout.headings])
    except Invalid as error:
        layout.problem = error
        return
    for name in rules.fields:
        for heading in rules.names(name):
            layout.fields.setdefault(heading, variants.get(name, name))


def _build_field_map(layout: Layout, columns: Sequence[Column], rules: FieldMap | None) -> FieldMap:
    sources: dict[str, list[dict[str, str]]] = {}
    remarks = find_remarks(layout, columns)
    for heading in layout.headings:
        if name := layout.fields.get(heading.name) or remarks.get(heading.name):
            sources.setdefault(name, []).append({"in": heading.name})
    base = rules or FieldMap(sources, checks_twins=False)
    choices = layout.choices
    native = {column.name: column.unit for column in columns}
    return replace(
        base.with_values(choices.values),
        constants={n: text for n, text in choices.constants.items() if n not in base.fields},
        units={
            heading: unit
            for heading, unit in layout.units.items()
            if size_of(unit, native[layout.fields[heading]]) != 1
        },
        lists=frozenset(column.name for column in columns if column.holds_list),
        stated=frozenset((*layout.stated, *layout.section_fields)),
        headings={heading.name: heading for heading in layout.headings},
        sheet=layout.sheet,
        answers=choices.answers,
        findings=layout.findings,
        remarks=frozenset(remarks),
    )
