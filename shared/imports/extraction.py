"""Extract the rows from the sheets of an uploaded file, and account for everything else."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, field, replace
from itertools import groupby

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import OWN_SOURCE, Column, has_text
from shared.imports.headings import HeadingIndex
from shared.imports.importer import ParsedRow
from shared.imports.layout import Interpret, Layout, Reason
from shared.imports.mapping import FieldMap, check_header, read_rules, variant_fields
from shared.imports.organisations import drop_report_places
from shared.imports.parsing import RowParser
from shared.imports.questions import FileAmbiguous, Question
from shared.imports.reading import meanings
from shared.imports.reading.cells import edit_cells, remove_merged_copies
from shared.imports.reading.facets import keep_counted, list_facets
from shared.imports.reading.filling import RowBuilder
from shared.imports.reading.lines import ABOVE_HEADER, BY_CHOICE, HIDDEN_SHEET, LineSorter
from shared.imports.reading.name_lists import split_rows
from shared.imports.reading.other_people import ask_about_other_people
from shared.imports.reading.proposals import list_proposals
from shared.imports.reading.tables import find_tables
from shared.imports.rows import Row, format_ranges, mask_long_numbers
from shared.imports.sheets import GUIDE
from shared.imports.units import size_of
from shared.memory import release_free_memory
from shared.people.names import is_full_name
from shared.refusal import Invalid
from shared.spreadsheets import NotATable, Sheet, iter_sheets
from shared.spreadsheets.sheets import MAX_ROWS, too_long
from shared.storage.mongo import Document

_SAMPLE_LINES = 40
_LINES_PER_ROW = 1.4  # allowance for the titles and subtotals of several sheets


class SheetSkipped(Invalid):
    zh, en = BY_CHOICE


class SheetIsGuide(SheetSkipped):
    zh, en = "这是模板的填写说明，无须导入。", "These are the template's instructions."


@dataclass
class ExtractedTable:
    """The data rows of a file.

    ``ignored`` lists unused columns. ``left_out`` explains skipped rows and sheets in Chinese and
    English. ``layouts`` and ``problem`` are kept only for a review.
    """

    rows: list[Row] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)
    left_out: list[Document] = field(default_factory=list)
    quotes_cells: bool = True
    layouts: list[Layout] = field(default_factory=list)
    replaced: dict[str, str] = field(default_factory=dict)
    """The former texts of edited cells, by address."""
    problem: Invalid | None = None
    """Why nothing can be imported yet. Its ``questions`` lead out of that."""
    proposals: list[Question] = field(default_factory=list)

    def record_skipped(
        self, sheet: str, reason: Reason, numbers: Sequence[int] = (), text: str = ""
    ) -> None:
        """Record skipped rows and their first text, or a whole sheet if ``numbers`` is empty."""
        rows, text = format_ranges(numbers), mask_long_numbers(text)[:30]
        zh = [f"工作表“{sheet}”"] * bool(sheet) + [f"第 {rows} 行"] * bool(rows)
        en = [f"sheet “{sheet}”"] * bool(sheet) + [f"row {rows}"] * bool(rows)
        excerpt = f" “{text}”" if text and self.quotes_cells else ""
        note = {"zh": f"{''.join(zh)}{excerpt}：{reason[0]}"}
        self.left_out.append(note | {"en": f"{', '.join(en)}{excerpt}: {reason[1]}"})


def extract_table(
    columns: Sequence[Column],
    mapping: bytes | None,
    file: tuple[str, bytes],
    max_rows: int = MAX_ROWS,
    *,
    quotes_cells: bool = True,
    interpret: Interpret | None = None,
    for_review: bool = False,
) -> ExtractedTable:
    """Read the rows of every table that has the required columns.

    Raises NotATable, TableTooLarge and BadMapping. Unless it is ``for_review``, it also raises
    FileAmbiguous, or ColumnsMissing if no table is usable.
    """
    rules, choices = read_rules(mapping, columns)
    table, index = ExtractedTable(quotes_cells=quotes_cells), HeadingIndex(columns)
    sheets = _read_within_limit(
        file, max_rows, lambda sheet: _has_columns(sheet, columns, index, rules, choices)
    )
    release_free_memory()  # the reader's buffers are as large as the rows built from here on
    for sheet in filter(lambda sheet: sheet.hidden, sheets):
        table.record_skipped(sheet.name, HIDDEN_SHEET)
    layouts = list(_find_layouts(sheets, columns, index, rules, choices, table.replaced))
    wanted = [layout for layout in layouts if not layout.problem]
    drop_report_places(wanted, columns)
    if interpret and not rules:
        interpret(wanted)
    for layout in () if rules else wanted:
        ask_about_other_people(layout, columns)
    read = [(layout, list(_read_rows(layout, columns, index, rules))) for layout in wanted]
    table.rows = [row for _, rows in read for row in rows]
    if len(table.rows) > max_rows:
        raise too_long(max_rows)
    inferred = [(item, rows) for item, rows in read if rows and not (rules or item.is_verbatim)]
    waiting = [*filter(_awaits_columns, wanted)] * (for_review and len(wanted) == 1)
    table.proposals = list_proposals([layout for layout, _ in inferred] or waiting, columns)
    inferred += ((layout, _unclaimed_cells(layout)) for layout in waiting)
    table.proposals += list_facets(inferred, has_amounts=any(c.unit for c in columns))
    tables = Counter(layout.sheet for layout in layouts)
    for layout in layouts:
        _report_unused(table, layout, is_alone=tables[layout.sheet] == 1)
    problem = _find_problem(layouts)
    if not (problem or table.rows):
        problem = NotATable(name=file[0], zh="没有数据行", en="it has no data rows", field="file")
    if problem and not (for_review and any(layout.below for layout in layouts)):
        raise problem
    if for_review:
        table.layouts, table.problem = layouts, problem
    return table


def _awaits_columns(layout: Layout) -> bool:
    """Check for a table that answers can complete, so that its proposals come with those."""
    questions = layout.problem.questions if layout.problem else ()
    return bool(questions) and all(question.options for question in questions)


def _unclaimed_cells(layout: Layout) -> list[Row]:
    """Return a waiting table's rows, blank in the columns that the likeliest answers use."""
    questions = (*layout.questions, *(layout.problem.questions if layout.problem else ()))
    used = {name for q in questions for first in q.options[:1] for name in first.choices.headings}
    rows, field_map = [], FieldMap({})
    for line in layout.data:
        cells = {h.name: "" if h.name in used else h.text_in(line) for h in layout.headings}
        rows.append(Row(layout.label, line.number, cells, field_map, {}, ""))
    return rows


def read_on_trial(layout: Layout, columns: Sequence[Column]) -> Iterator[ParsedRow]:
    """Yield the valid rows that a table has with its present meanings, without changing it."""
    changing = (
        "fields",
        "units",
        "merged_amounts",
        "skipped",
        "questions",
        "proposals",
        "uncounted",
    )
    trial = replace(layout, stated=deepcopy(layout.stated))
    for name in changing:
        setattr(trial, name, getattr(layout, name).copy())
    parser = RowParser(columns)
    for row in _read_rows(trial, columns, HeadingIndex(columns), None):
        parsed, problems = parser.parse(row)
        if not problems:
            yield parsed


def is_own_export(sheet: Sheet, layout: Layout) -> bool:
    """Recognise a sheet that Kindhours wrote, in which no text is a total or a title."""
    if layout.above or layout.merges or len(layout.header) > 1 or not layout.below:
        return False
    sources = layout.headings_of("source")
    return sheet.is_export or any(
        all(heading.text_in(line) == OWN_SOURCE for line in layout.below) for heading in sources
    )


def _read_within_limit(
    file: tuple[str, bytes], max_rows: int, is_wanted: Callable[[Sheet], bool]
) -> list[Sheet]:
    """Read the sheets, but raise TableTooLarge as soon as the wanted ones are far too long."""
    sheets: list[Sheet] = []
    limit, lines, checked, wanted_lines = _LINES_PER_ROW * max_rows, 0, 0, 0
    for sheet in iter_sheets(*file, max_rows):
        sheets.append(sheet)
        lines += len(sheet.lines)
        if lines > limit:
            wanted = filter(is_wanted, sheets[checked:])
            wanted_lines += sum(not line.hidden for long in wanted for line in long.lines)
            checked = len(sheets)
        if wanted_lines > limit:
            raise too_long(max_rows)
    return sheets


def _has_columns(
    sheet: Sheet,
    columns: Sequence[Column],
    index: HeadingIndex,
    rules: FieldMap | None,
    choices: Choices,
) -> bool:
    """Judge from a copy of its first lines whether a sheet will be imported."""
    lines = [replace(line, cells=[*line.cells]) for line in sheet.lines[:_SAMPLE_LINES]]
    sample, unedited = replace(sheet, lines=lines), replace(choices, cells={})
    layout = next(_find_layouts([sample], columns, index, rules, unedited, {}), None)
    if layout and not (rules or layout.problem):
        meanings.settle_fields(layout, columns, index)
    return bool(layout and not layout.problem)


def _find_layouts(
    sheets: Sequence[Sheet],
    columns: Sequence[Column],
    index: HeadingIndex,
    rules: FieldMap | None,
    choices: Choices,
    replaced: dict[str, str],
) -> Iterator[Layout]:
    """Yield the tables with proposed meanings and sorted lines. Edits are added to ``replaced``."""
    filled = [sheet for sheet in sheets if sheet.lines]
    by_name = {sheet.name if len(filled) > 1 else "": sheet for sheet in filled}
    for sheet in filled:
        remove_merged_copies(sheet)
    replaced |= edit_cells(by_name, choices.cells)

    def field_of(title: str) -> str | None:
        if rules:
            return title if title in rules.used else None
        match = index.find(title)
        return choices.headings.get(title) or (match.field if match else None)

    for name, sheet in by_name.items():
        is_one_table = rules or sheet.is_export
        for layout in find_tables(
            sheet, name, choices, field_of, None if is_one_table else index.words
        ):
            if rules:
                _apply_mapping(layout, rules, variant_fields(columns))
            else:
                meanings.propose_fields(layout, index)
            layout.is_verbatim = is_own_export(sheet, layout)
            LineSorter(layout, columns).run()
            if SKIP in (choices.sheets.get(sheet.name), choices.sheets.get(layout.key)):
                layout.problem = SheetSkipped(field="file")
            elif tuple(sheet.lines[0].cells) in GUIDE.values():
                layout.problem = SheetIsGuide(field="file")
            elif not (rules or layout.is_verbatim):
                meanings.propose_statements(layout, columns)
            yield layout


def _read_rows(
    layout: Layout, columns: Sequence[Column], index: HeadingIndex, rules: FieldMap | None
) -> Iterator[Row]:
    if not rules:
        meanings.settle_fields(layout, columns, index)
    if not layout.problem:
        meanings.settle_units(layout, columns)
        rows = RowBuilder(layout, columns, _build_field_map(layout, columns, rules)).rows()
        yield from split_rows(keep_counted(rows, layout), layout, columns)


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
    for heading in layout.headings:
        if name := layout.fields.get(heading.name):
            sources.setdefault(name, []).append({"in": heading.name})
    base, choices = rules or FieldMap(sources, checks_twins=False), layout.choices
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
        letters={
            heading.name: f"{layout.sheet}!" * bool(layout.sheet) + heading.letter
            for heading in layout.headings
        },
        answers=choices.answers,
        findings=layout.findings,
    )


def _report_unused(table: ExtractedTable, layout: Layout, *, is_alone: bool) -> None:
    if error := layout.problem:
        lines = [] if is_alone else (*layout.above, *layout.header, *layout.below)
        reason = error.text("zh"), error.text("en")
        table.record_skipped(layout.label, reason, [line.number for line in lines])
        return
    if layout.above:
        numbers = [line.number for line in layout.above]
        table.record_skipped(layout.label, ABOVE_HEADER, numbers, next(iter(layout.titles), ""))
    skipped = (line for line in layout.below if line.number in layout.skipped)
    for reason, group in groupby(skipped, key=lambda line: layout.skipped[line.number]):
        lines = list(group)
        names = (heading.text_in(lines[0]) for heading in layout.headings_of("name"))
        cells = (*filter(is_full_name, names), *lines[0].cells)
        text = "" if lines[0].hidden else next(filter(has_text, cells), "")
        if text or lines[0].hidden:
            table.record_skipped(layout.label, reason, [line.number for line in lines], text)
    filters = table.rows[0].field_map.where if table.rows else {}
    for heading in layout.headings_of(""):
        name = mask_long_numbers(heading.name)
        is_filled = heading.parts or any(layout.texts(heading))
        if is_filled and name not in table.ignored and heading.name not in filters:
            table.ignored.append(name)


def _find_problem(layouts: Sequence[Layout]) -> Invalid | None:
    """Return the open questions as an error, or else the error of the closest unusable table."""
    questions: dict[str, Question] = {}
    for layout in layouts:
        if not isinstance(layout.problem, SheetSkipped):
            questions |= {item.key: item for item in layout.questions if item.key not in questions}
    if questions:
        zh, en = (
            " ".join(getattr(q, name) for q in [*questions.values()][:3]) for name in ("zh", "en")
        )
        return FileAmbiguous(field="file", zh=zh, en=en).asking(*questions.values())
    errors = [layout.problem for layout in layouts if layout.problem]
    if len(errors) < len(layouts):
        return None
    errors = [error for error in errors if not isinstance(error, SheetSkipped)]
    return min(errors, key=lambda error: len(str(error)), default=None)
