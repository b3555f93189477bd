"""Ask about what a workbook says besides its cells' text: strikes, comments and hidden parts.

Only the review page asks. The API and the command read struck text and hidden columns like any
other, and are told so in ``unused_text``. Hidden rows and sheets are listed as left out.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from shared.imports.choices import KEEP, SKIP, Choices, digest
from shared.imports.columns import Column
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.questions import Question, Tick, Words, answer, ask_with_ticks
from shared.imports.reading.facets import Tables
from shared.imports.reading.naming import name_row, name_some
from shared.imports.rows import Row, RowLocation, format_ranges
from shared.spreadsheets import Sheet

COMMENTS_KEY = "comments"
_MAX_LISTED = 100
_MAX_QUOTED = 200
_HIDDEN_SHEETS_KEY = "hidden sheets"


class _Annotated(NamedTuple):
    """The rows under one comment or, if ``comment`` is empty, all those with struck text."""

    comment: str
    rows: Sequence[Row]

    def describe(self, columns: Sequence[Column]) -> Words:
        who_zh, who_en = name_some(self.rows, lambda row: name_row(row, columns))
        if not self.comment:
            return f"{who_zh}：有文字被划掉（删除线）", f"{who_en}: text is struck through"
        quoted = mask_numbers(self.comment)[:_MAX_QUOTED]
        return f"{who_zh}：批注“{quoted}”", f"{who_en}: the comment “{quoted}”"


def report_annotations(tables: Tables, columns: Sequence[Column]) -> list[Words]:
    """Word the strikes, comments and hidden columns of the rows that are read."""
    lines = [item.describe(columns) for item in _list_annotated(tables)[:_MAX_LISTED]]
    return lines + [(tick.zh, tick.en) for tick in _offer_hidden_columns(tables)]


def ask_about_annotations(tables: Tables, columns: Sequence[Column]) -> Iterator[Question]:
    """Yield one question for the struck rows, one for the comments and one for hidden parts."""
    answers = tables[0][0].answers
    struck: list[Tick] = []
    commented: list[Tick] = []
    for item in _list_annotated(tables):
        key = f"annotation {digest(item.comment)}"
        if key not in answers:
            keep = Choices(answers={key: KEEP})
            leave_out = Choices(rows={row.reference: SKIP for row in item.rows})
            tick = Tick(*item.describe(columns), keep, leave_out, is_open=not item.comment)
            (commented if item.comment else struck).append(tick)
    hidden = [*_offer_hidden_rows(tables), *_offer_hidden_columns(tables)]
    if struck:
        zh = "被划掉的行是否导入？"
        yield ask_with_ticks("struck", zh, "Import the rows that are struck through?", struck)
    if commented:
        zh = "以下各行有批注，勾选的按表中所写导入，其余不导入。"
        en = "These rows have comments. Ticked ones are imported as written, and others left out."
        yield ask_with_ticks(COMMENTS_KEY, zh, en, commented[:_MAX_LISTED])
    if hidden:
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


def _list_annotated(tables: Tables) -> list[_Annotated]:
    rows_by_comment: dict[str, dict[tuple[str, int, int], Row]] = defaultdict(dict)
    for layout, rows in tables:
        for comment, governed in _find_governed(layout, rows):
            rows_by_comment[comment].update((row.key, row) for row in governed)
    return [_Annotated(text, [*rows.values()]) for text, rows in rows_by_comment.items() if rows]


def _find_governed(layout: Layout, rows: Sequence[Row]) -> Iterator[tuple[str, Sequence[Row]]]:
    """Yield each annotation's comment with its rows. One on a heading or title governs all rows."""
    if not layout.annotations:
        return
    rows_by_number: dict[int, list[Row]] = defaultdict(list)
    for row in rows:
        # A row also depends on the rows above whose merged cells or 同上 it has.
        for number in {row.number, *row.origins.values()}:
            rows_by_number[number].append(row)
    positions = {heading.position for heading in layout.headings}
    is_alone = layout.label == layout.sheet
    about_table: dict[str, None] = {}
    for number, position, comment in layout.annotations:
        if not (is_alone or position in positions):
            continue
        if number in rows_by_number:
            yield comment, rows_by_number[number]
        elif number <= layout.header[-1].number:
            about_table[comment] = None
    for comment in [*about_table][:_MAX_LISTED]:
        yield comment, rows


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
