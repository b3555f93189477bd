"""Extract the rows from the sheets of an uploaded file, and report everything that is left out.

``extract_table`` is the entry point. It finds the tables of the file, each a ``Layout``, decides
which field each column holds, and builds the rows. Their cells are still text: ``validation``
parses them afterwards.

``interpret`` is the importer's hook for correcting which column holds which field. ``places`` are
the known organisations.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import OWN_SOURCE, Column
from shared.imports.extracted_table import ExtractedTable, report_left_out
from shared.imports.headings import HeadingIndex
from shared.imports.importer import ParsedRow
from shared.imports.layout import Interpret, Layout
from shared.imports.mapping import FieldMap, check_header, read_rules, variant_fields
from shared.imports.organisations import KnownPlaces, drop_report_places
from shared.imports.parsing import RowParser
from shared.imports.questions import FileAmbiguous, Option, Question
from shared.imports.reading import meanings, own_exports
from shared.imports.reading.addresses import read_addresses
from shared.imports.reading.cells import edit_cells, remove_merged_copies
from shared.imports.reading.defaults import propose_home, review_defaults
from shared.imports.reading.facets import keep_counted, list_facets
from shared.imports.reading.filling import RowBuilder
from shared.imports.reading.forms import refuse_form
from shared.imports.reading.lines import BY_CHOICE, HIDDEN_SHEET, LineSorter
from shared.imports.reading.masked_numbers import leave_out_masked_numbers
from shared.imports.reading.name_lists import split_rows
from shared.imports.reading.other_people import ask_about_other_people
from shared.imports.reading.proposals import list_guesses, list_proposals, propose_name
from shared.imports.reading.remarks import find_remarks
from shared.imports.reading.tables import find_tables
from shared.imports.reading.unused_text import (
    ask_about_unused_text,
    find_unused_text,
    is_declined,
    offer_qualified_columns,
)
from shared.imports.reading.void_values import find_subject
from shared.imports.rows import (
    CellProblem,
    Row,
)
from shared.imports.sheets import GUIDE
from shared.imports.units import size_of
from shared.memory import release_free_memory
from shared.refusal import Invalid
from shared.spreadsheets import NotATable, Sheet, iter_sheets
from shared.spreadsheets.packing import SheetPacker, unpack_sheets
from shared.spreadsheets.sheets import MAX_ROWS, too_long

# The name of a sheet without records: 填表说明 (instructions), 封面 (cover), 目录 (contents).
_NOT_DATA = re.compile("说明|封面|目录|guide|instructions|read ?me", re.I)
_SAMPLE_LINES = 40
_LINES_PER_ROW = 1.4  # allowance for the titles and subtotals of several sheets


class SheetSkipped(Invalid):
    zh, en = BY_CHOICE


class SheetIsGuide(SheetSkipped):
    zh = "这是模板的填写说明，无须导入。"
    en = "These are the template's instructions."


def extract_table(
    columns: Sequence[Column],
    mapping: bytes | None,
    file: tuple[str, bytes],
    max_rows: int = MAX_ROWS,
    *,
    quotes_cells: bool = True,
    interpret: Interpret | None = None,
    for_review: bool = False,
    on_page: bool = False,
    places: KnownPlaces | None = None,
    packed_sheets: bytes = b"",
    importer_name: str = "",
) -> ExtractedTable:
    """Read the rows of every table that has the required columns.

    Raises NotATable, TableTooLarge and BadMapping. Unless it is ``for_review``, it also raises
    FileAmbiguous, or ColumnsMissing if no table is usable. For ``on_page``, see ``Layout``.
    With the ``packed_sheets`` of an earlier result, the file is not parsed again.
    """
    table = ExtractedTable(quotes_cells=quotes_cells)
    reader = _Reader(columns, mapping, importer_name)
    packer = SheetPacker()
    if packed_sheets:
        source = unpack_sheets(packed_sheets)
    else:
        source = packer.record(iter_sheets(*file, max_rows))
    sheets = _read_within_limit(source, max_rows, reader.has_columns)
    table.packed_sheets = packed_sheets or packer.pack()
    del packer
    release_free_memory()  # the reader's buffers are as large as the rows built from here on
    for sheet in filter(lambda sheet: sheet.hidden, sheets):
        table.record_skipped(sheet.name, HIDDEN_SHEET)

    layouts = list(reader.find_layouts(sheets, table.replaced, on_page=on_page))
    wanted = [layout for layout in layouts if not layout.problem]
    reader.settle(wanted, interpret, places)  # gives a ``problem`` to tables that lack a column
    read = [(layout, list(reader.rows(layout))) for layout in wanted if not layout.problem]
    table.rows = [row for _, rows in read for row in rows]
    if len(table.rows) > max_rows:
        raise too_long(max_rows)

    if for_review and not read:
        # No table is complete. Read those that answers can complete, so that the uploader gets
        # their proposals in the same round as their questions.
        read = [(item, _read_waiting(item, columns)) for item in wanted if _awaits_columns(item)]
    _add_defaults_and_proposals(table, read, columns, places)
    tables_per_sheet = Counter(layout.sheet for layout in layouts)
    for layout in layouts:
        layout.fields |= find_remarks(layout, columns)
        report_left_out(table, layout, is_alone=tables_per_sheet[layout.sheet] == 1)

    problem = _find_problem(layouts)
    if not (problem or table.rows):
        problem = NotATable(name=file[0], zh="没有数据行", en="it has no data rows", field="file")
    can_be_reviewed = for_review and any(layout.below for layout in layouts)
    if problem and not can_be_reviewed:
        raise problem
    if for_review:
        table.layouts = layouts
        table.problem = problem
    return table


def _add_defaults_and_proposals(
    table: ExtractedTable,
    read: Sequence[tuple[Layout, list[Row]]],
    columns: Sequence[Column],
    places: KnownPlaces | None,
) -> None:
    """Collect the guesses to confirm. A mapping file or a Kindhours export needs no guessing."""
    inferred = [
        (layout, rows)
        for layout, rows in read
        if rows and not (layout.is_mapped or layout.is_verbatim)
    ]
    for layout, rows in inferred:
        defaults = dict(review_defaults(layout, rows, columns, places))
        table.defaults = defaults | table.defaults  # an earlier table's example stays
        table.defaults |= layout.assumed
    layouts = [layout for layout, _ in inferred]
    guesses = list_guesses(layouts, columns)
    table.unused_text = find_unused_text(inferred, columns, places)
    if layouts and layouts[0].is_on_page:
        offers = (tick for layout in layouts for tick in offer_qualified_columns(layout, columns))
        guesses += {str(tick.on): tick for tick in offers}.values()
        choices = layouts[0].choices
        guesses += ask_about_unused_text(table.unused_text, choices, find_subject(columns))
    table.proposals = list_proposals(layouts, columns, guesses)
    table.proposals += list_facets(inferred, columns)


def _awaits_columns(layout: Layout) -> bool:
    """Check for a table that answers can complete, so that its proposals come with those."""
    questions = layout.problem.questions if layout.problem else ()
    return bool(questions) and all(question.options for question in questions)


def _read_waiting(layout: Layout, columns: Sequence[Column]) -> list[Row]:
    """Return the rows of a table that still lacks a column, and set ``layout.units``."""
    meanings.settle_units(replace(layout, questions=[]), columns)
    return list(RowBuilder(layout.copy(), columns, FieldMap({})).rows())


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
    reader = _Reader(columns)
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


def _read_within_limit(
    source: Iterable[Sheet], max_rows: int, is_wanted: Callable[[Sheet], bool]
) -> list[Sheet]:
    """Read the sheets, but raise TableTooLarge as soon as the wanted ones are far too long."""
    sheets: list[Sheet] = []
    limit = _LINES_PER_ROW * max_rows
    lines = 0
    checked = 0
    wanted_lines = 0
    for sheet in source:
        sheets.append(sheet)
        lines += len(sheet.lines)
        # ``is_wanted`` has to find a sheet's tables, so it runs only once the file is long.
        if lines > limit:
            wanted = filter(is_wanted, sheets[checked:])
            wanted_lines += sum(not line.hidden for long in wanted for line in long.lines)
            checked = len(sheets)
        if wanted_lines > limit:
            raise too_long(max_rows)
    return sheets


class _Reader:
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
        lines = [replace(line, cells=[*line.cells]) for line in sheet.lines[:_SAMPLE_LINES]]
        layout = next(self.find_layouts([replace(sheet, lines=lines)]), None)
        if layout and not (self._rules or layout.problem):
            meanings.settle_fields(layout, self._columns, self.index)
        return bool(layout and not layout.problem)

    def find_layouts(
        self, sheets: Sequence[Sheet], edited: dict[str, str] | None = None, on_page: bool = False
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
                layout.is_on_page = on_page
                self._read_headings_and_lines(sheet, layout)
                is_skipped = SKIP in map(self._choices.sheets.get, (sheet.name, layout.key))
                if is_skipped or is_declined(layout):
                    layout.problem = SheetSkipped(field="file")
                elif tuple(sheet.lines[0].cells) in GUIDE.values():
                    layout.problem = SheetIsGuide(field="file")
                elif not (self._rules or layout.is_verbatim):
                    meanings.propose_statements(layout, self._columns)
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
        self, layouts: Sequence[Layout], interpret: Interpret | None, places: KnownPlaces | None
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
            if (
                places
                and not layout.is_verbatim
                and (not layout.problem or _awaits_columns(layout))
            ):
                propose_home(layout, places)
                read_addresses(layout, self._columns, places)

    def rows(self, layout: Layout) -> Iterator[Row]:
        columns = self._columns
        meanings.settle_units(layout, columns)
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


def _find_problem(layouts: Sequence[Layout]) -> Invalid | None:
    """Return the open questions as an error, or else the error of the closest unusable table."""
    wanted = [layout for layout in layouts if not isinstance(layout.problem, SheetSkipped)]
    asked = [question for layout in wanted for question in layout.questions]
    errors = [layout.problem for layout in wanted if layout.problem]
    if len(errors) == len(wanted) and not asked:
        # The shortest message stands for the table that lacks the fewest columns.
        return min(errors, key=lambda error: len(str(error)), default=None)
    if not any(layout.is_verbatim and not layout.problem for layout in wanted):
        asked += (q for layout in wanted for q in _ask_about_unread(layout, len(layouts) == 1))
    first_by_key: dict[str, Question] = {}
    for question in asked:
        first_by_key.setdefault(question.key, question)
    questions = list(first_by_key.values())
    zh = " ".join(q.zh for q in questions[:3])
    en = " ".join(q.en for q in questions[:3])
    return FileAmbiguous(field="file", zh=zh, en=en).asking(*questions) if questions else None


def _ask_about_unread(layout: Layout, is_alone: bool) -> Iterator[Question]:
    """Ask about a table that has rows but lacks a column, so that a page loses none unnoticed."""
    problem = layout.problem
    count = len(layout.data)
    if not (layout.is_on_page and isinstance(problem, meanings.ColumnsMissing) and count):
        return
    if is_alone:  # a missing column may follow from the other answers, but a constant does not
        yield from (q for q in problem.questions if any(o.choices.constants for o in q.options))
    elif not _NOT_DATA.search(layout.sheet_name):
        missing = problem.questions[0]
        name = layout.label if layout.label and layout.label == layout.sheet else layout.title
        skip = Option("跳过此表", "Skip this table", Choices(sheets={layout.key: SKIP}))
        yield missing._replace(
            key=f"unread {layout.key}",
            zh=f"“{name}”有 {count} 行无法读取：{missing.zh}",
            en=f"“{name}” has rows that cannot be read ({count}): {missing.en}",
            options=[skip, *missing.options],
            group=("跳过所有无法识别的表", "Skip all tables that were not recognised"),
        )
