"""Ask about what a file says besides its cells' text: strikes, comments, colours and hidden parts.

The signs of the rows that are read are also reported in ``unused_text``. Hidden rows and sheets are
listed as left out.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain, takewhile
from typing import NamedTuple

from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import Column
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.questions import Question, Tick, Words, answer, ask_with_ticks
from shared.imports.reading.colours import find_legends, list_coloured_rows
from shared.imports.reading.facets import Tables
from shared.imports.reading.lines import TOTAL_ROW, list_note_lines
from shared.imports.reading.naming import name_row, name_some
from shared.imports.reading.unused_text import UnusedText
from shared.imports.rows import Row, RowLocation, format_ranges
from shared.spreadsheets import Sheet
from shared.spreadsheets.visible_text import HIDDEN, PHONETIC, STRUCK

COMMENTS_KEY = "comments"
_STRUCK_KEY = "struck"
_COLOURS_KEY = "colours"
_HIDDEN_SHEETS_KEY = "hidden sheets"
_QUESTIONS = {
    _STRUCK_KEY: ("被划掉的行是否导入？", "Import the rows that are struck through?"),
    _COLOURS_KEY: ("标有颜色的行是否导入？", "Import the coloured rows?"),
    COMMENTS_KEY: (
        "以下各行有批注，勾选的按表中所写导入，其余不导入。",
        "These rows have comments. Ticked ones are imported as written, and others left out.",
    ),
}
_MAX_LISTED = 100
_MAX_QUOTED = 200


class _Sign(NamedTuple):
    """A strike, one comment or one colour. ``text`` is the comment or the colour's name."""

    question_key: str
    text: str
    wording: Words


class AnnotatedRows(NamedTuple):
    """All rows of a file that have one sign, worded with their names."""

    sign: _Sign
    rows: Sequence[Row]
    wording: Words


def find_annotated_rows(
    tables: Tables, columns: Sequence[Column], unused: Sequence[UnusedText]
) -> list[AnnotatedRows]:
    """Group the rows by their signs. A colour counts only if some text may give it a meaning."""
    rows_by_sign: dict[_Sign, dict[tuple[str, int, int], Row]] = defaultdict(dict)
    for layout, rows in tables:
        if not (layout.annotations or layout.coloured):
            continue
        rows_by_number = _index_rows(rows)
        for sign, numbers in chain(_find_annotations(layout), _find_colours(layout, unused)):
            for number in numbers:
                rows_by_sign[sign].update((row.key, row) for row in rows_by_number[number])
    annotated = []
    for sign, rows_by_key in rows_by_sign.items():
        if signed_rows := list(rows_by_key.values()):
            who_zh, who_en = name_some(signed_rows, lambda row: name_row(row, columns))
            zh, en = sign.wording
            annotated.append(
                AnnotatedRows(sign, signed_rows, (f"{who_zh}：{zh}", f"{who_en}: {en}"))
            )
    return annotated


def list_partly_read(annotated: Sequence[AnnotatedRows]) -> list[Row]:
    """List the rows whose values leave out struck, hidden or phonetic text."""
    signs = (item for item in annotated if item.sign.text.startswith((STRUCK, HIDDEN, PHONETIC)))
    return [row for item in signs for row in item.rows]


def report_annotations(tables: Tables, annotated: Sequence[AnnotatedRows]) -> list[Words]:
    """Word the signs and the hidden columns of the rows that are read."""
    lines = [item.wording for item in annotated[:_MAX_LISTED]]
    return lines + [(tick.zh, tick.en) for tick in _offer_hidden_columns(tables)]


def ask_about_annotations(tables: Tables, annotated: Sequence[AnnotatedRows]) -> Iterator[Question]:
    """Yield one question for each kind of sign, and one for the hidden parts."""
    answers = tables[0][0].answers
    ticks: dict[str, list[Tick]] = defaultdict(list)
    for sign, rows, wording in annotated:
        key = f"annotation {digest(sign.text)}"
        if key not in answers:
            keep = Choices(answers={key: KEEP})
            leave_out = Choices(rows={row.reference: SKIP for row in rows})
            is_open = sign.question_key != COMMENTS_KEY
            ticks[sign.question_key].append(Tick(*wording, keep, leave_out, is_open=is_open))
    for key, (zh, en) in _QUESTIONS.items():
        if ticks[key]:
            yield ask_with_ticks(key, zh, en, ticks[key][:_MAX_LISTED])
    if hidden := [*_offer_hidden_rows(tables), *_offer_hidden_columns(tables)]:
        zh = "表中隐藏的内容也导入，对吗？"
        yield ask_with_ticks("hidden", zh, "Import these hidden parts too?", hidden)


def ask_about_hidden_sheets(sheets: Sequence[Sheet], choices: Choices) -> Iterator[Question]:
    """Have the uploader confirm that the hidden sheets, which are never read, are not needed."""
    names = mask_numbers("、".join(sheet.name for sheet in sheets if sheet.hidden))[:_MAX_QUOTED]
    if names and _HIDDEN_SHEETS_KEY not in choices.answers:
        yield Question(
            _HIDDEN_SHEETS_KEY,
            f"隐藏的工作表“{names}”不导入，可以吗？如需导入，请取消隐藏后重新上传。",
            f"Go on without the hidden sheets “{names}”? To import one, unhide it first.",
            [answer(_HIDDEN_SHEETS_KEY, SKIP, "不导入隐藏的工作表", "Leave the hidden sheets out")],
            is_proposal=True,
        )


def _index_rows(rows: Sequence[Row]) -> dict[int, list[Row]]:
    """List each row under its number, and under those of rows whose merged cells or 同上 it has."""
    rows_by_number: dict[int, list[Row]] = defaultdict(list)
    for row in rows:
        for number in {row.number, *row.origins.values()}:
            rows_by_number[number].append(row)
    return rows_by_number


def _find_annotations(layout: Layout) -> Iterator[tuple[_Sign, Sequence[int]]]:
    """Yield each strike and comment with the numbers of the records that it governs.

    One on a section title governs that section, and one on a heading or a title all records. So
    does a comment on a note, a total or an empty row.
    """
    records = [line.number for line in layout.data]
    notes = {line.number for line in list_note_lines(layout)}
    notes |= {number for number, reason in layout.skipped.items() if reason == TOTAL_ROW}
    other_lines = {line.number for line in layout.below} - notes
    positions = {heading.position for heading in layout.headings}
    is_alone = layout.label == layout.sheet
    about_table: dict[_Sign, None] = {}
    for number, position, comment in layout.annotations:
        if not (is_alone or position in positions):
            continue
        if number in layout.sections:
            yield _describe(comment), _list_section(layout, number)
        elif number in other_lines:
            yield _describe(comment), [number]
        elif comment or number <= layout.header[-1].number:
            about_table[_describe(comment)] = None
    for sign in [*about_table][:_MAX_LISTED]:
        yield sign, records


def _describe(comment: str) -> _Sign:
    if not comment:
        return _Sign(_STRUCK_KEY, "", ("有文字被划掉（删除线）", "text is struck through"))
    quoted = mask_numbers(comment)[:_MAX_QUOTED]
    return _Sign(COMMENTS_KEY, comment, (f"批注“{quoted}”", f"the comment “{quoted}”"))


def _list_section(layout: Layout, title_number: int) -> list[int]:
    later = (line.number for line in layout.below if line.number > title_number)
    return list(takewhile(lambda number: number not in layout.sections, later))


def _find_colours(
    layout: Layout, unused: Sequence[UnusedText]
) -> Iterator[tuple[_Sign, Sequence[int]]]:
    """Yield each telling colour with its records' numbers, and quote what may be its legend."""
    if not layout.coloured:
        return
    legends = find_legends(layout)
    notes = legends or [text.text for text in unused if text.may_explain_colours]
    if not notes:
        return
    quoted = mask_numbers(" · ".join(dict.fromkeys(notes)))[:_MAX_QUOTED]
    wording = f"标有颜色，表上又写着“{quoted}”", f"coloured, and the file says “{quoted}”"
    for colour, numbers in list_coloured_rows(layout, is_colour_named=bool(legends)).items():
        yield _Sign(_COLOURS_KEY, colour, wording), sorted(numbers)


def _offer_hidden_rows(tables: Tables) -> Iterator[Tick]:
    """Offer each table's hidden rows, which stay out unless the uploader wants them."""
    for layout, _ in tables:
        hidden = {
            layout.reference(line.number): line.number for line in layout.below if line.hidden
        }
        undecided = {
            key: number for key, number in hidden.items() if key not in layout.choices.rows
        }
        if undecided:
            location = RowLocation(layout.label, format_ranges(undecided.values())[:_MAX_QUOTED])
            keep, leave_out = (Choices(rows=dict.fromkeys(undecided, use)) for use in (KEEP, SKIP))
            zh = f"{location:zh}被隐藏或筛选掉"
            yield Tick(zh, f"Row {location}: hidden or filtered out", keep, leave_out, is_on=False)


def _offer_hidden_columns(tables: Tables) -> Iterator[Tick]:
    """Offer each hidden column that is being read."""
    headings = {
        heading.name: heading
        for layout, _ in tables
        for heading in layout.headings
        if heading.position in layout.hidden_columns
        and layout.fields.get(heading.name)
        and not layout.is_chosen(heading)
    }
    for name, heading in headings.items():
        key = f"hidden column {digest(name)}"
        if key not in tables[0][0].answers:
            zh = f"隐藏的“{heading.label}”列也已读取"
            en = f"The hidden column “{heading.label}” was read too"
            yield Tick(zh, en, Choices(answers={key: KEEP}), Choices({name: ""}))
