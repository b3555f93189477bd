"""Extract the rows from the sheets of an uploaded file, and report everything that is left out.

The rows' cells are still text: ``validation`` parses them afterwards.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable, report_left_out
from shared.imports.layout import Interpret, Layout
from shared.imports.mapping import FieldMap
from shared.imports.organisations import KnownPlaces
from shared.imports.questions import FileAmbiguous, Option, Question
from shared.imports.reading import column_units, meanings
from shared.imports.reading.annotations import (
    ask_about_annotations,
    ask_about_hidden_sheets,
    find_annotated_rows,
    list_partly_read,
    report_annotations,
)
from shared.imports.reading.defaults import review_defaults
from shared.imports.reading.facets import list_facets
from shared.imports.reading.filling import RowBuilder
from shared.imports.reading.lines import HIDDEN_SHEET
from shared.imports.reading.proposals import list_guesses, list_proposals
from shared.imports.reading.remarks import find_remarks
from shared.imports.reading.unread_remarks import ask_about_remarks, list_remarks
from shared.imports.reading.unused_columns import add_unused_columns
from shared.imports.reading.unused_text import (
    ask_about_unused_text,
    find_unused_text,
    offer_qualified_columns,
)
from shared.imports.rows import (
    Row,
)
from shared.imports.table_reader import SheetSkipped, TableReader, awaits_columns
from shared.memory import release_free_memory
from shared.refusal import Invalid
from shared.spreadsheets import NotATable, Sheet, iter_sheets
from shared.spreadsheets.packing import SheetPacker, unpack_sheets
from shared.spreadsheets.sheets import MAX_ROWS, too_long

# The name of a sheet without records: 填表说明 (instructions), 封面 (cover), 目录 (contents).
_NOT_DATA = re.compile("说明|封面|目录|guide|instructions|read ?me", re.I)
_LINES_PER_ROW = 1.4  # allowance for the titles and subtotals of several sheets


def extract_table(
    columns: Sequence[Column],
    mapping: bytes | None,
    file: tuple[str, bytes],
    max_rows: int = MAX_ROWS,
    *,
    quotes_cells: bool = True,
    interpret: Interpret | None = None,
    for_review: bool = False,
    places: KnownPlaces | None = None,
    packed_sheets: bytes = b"",
    importer_name: str = "",
    has_default_organisation: bool = False,
) -> ExtractedTable:
    """Read the rows of every table that has the required columns.

    Raises NotATable, TableTooLarge and BadMapping. Unless it is ``for_review``, it also raises
    FileAmbiguous, or ColumnsMissing if no table is usable.
    With the ``packed_sheets`` of an earlier result, the file is not parsed again.
    """
    table = ExtractedTable(quotes_cells=quotes_cells)
    reader = TableReader(columns, mapping, importer_name)
    packer = SheetPacker()
    source = (
        unpack_sheets(packed_sheets)
        if packed_sheets
        else packer.record(iter_sheets(*file, max_rows))
    )
    sheets = _read_within_limit(source, max_rows, reader.has_columns)
    table.packed_sheets = packed_sheets or packer.pack()
    del packer
    release_free_memory()  # the reader's buffers are as large as the rows built from here on
    for sheet in filter(lambda sheet: sheet.hidden, sheets):
        table.record_skipped(sheet.name, HIDDEN_SHEET)

    layouts = list(reader.find_layouts(sheets, table.replaced))
    wanted = [layout for layout in layouts if not layout.problem]
    # This gives a ``problem`` to tables that lack a column.
    reader.settle(wanted, interpret, places, has_default_organisation=has_default_organisation)
    read = [(layout, list(reader.rows(layout))) for layout in wanted if not layout.problem]
    table.rows = [row for _, rows in read for row in rows]
    if len(table.rows) > max_rows:
        raise too_long(max_rows)

    if for_review and not read:
        # No table is complete. Read those that answers can complete, so that the uploader gets
        # their proposals in the same round as their questions.
        read = [(item, _read_waiting(item, columns)) for item in wanted if awaits_columns(item)]
    _add_defaults_and_proposals(table, read, columns, places)
    if read:
        table.proposals += ask_about_hidden_sheets(sheets, layouts[0].choices)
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
        table.defaults |= layout.assumptions
        table.settled += layout.settled
    layouts = [layout for layout, _ in inferred]
    guesses = list_guesses(layouts, columns)
    table.unused_text = find_unused_text(inferred, columns, places)
    if layouts:
        offers = (tick for layout in layouts for tick in offer_qualified_columns(layout, columns))
        guesses += {str(tick.on): tick for tick in offers}.values()
        guesses += ask_about_unused_text(table.unused_text, layouts[0].choices)
    table.proposals = list_proposals(layouts, columns, guesses)
    table.proposals += list_facets(inferred, columns)
    if layouts:
        table.proposals += ask_about_remarks(inferred, columns, [*table.proposals])
        table.proposals = add_unused_columns(table.proposals, layouts, columns)
        table.remarks = list_remarks(layouts, columns)
    # An export of ours may have been struck through or filtered since.
    filled = [(layout, rows) for layout, rows in read if rows]
    annotated = find_annotated_rows(filled, columns, table.unused_text)
    for row in list_partly_read(annotated):
        row.has_left_out_text = True
    table.annotations = report_annotations(filled, annotated)
    if filled:
        table.proposals += ask_about_annotations(filled, annotated)


def _read_waiting(layout: Layout, columns: Sequence[Column]) -> list[Row]:
    """Return the rows of a table that still lacks a column, and set ``layout.units``."""
    column_units.settle_units(replace(layout, questions=[]), columns)
    return list(RowBuilder(layout.copy(), columns, FieldMap({})).rows())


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
    """Ask about a table that has rows but lacks a column, so that none is lost unnoticed."""
    problem = layout.problem
    count = len(layout.data)
    if not (isinstance(problem, meanings.ColumnsMissing) and count):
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
