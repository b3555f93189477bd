"""The rows that were extracted from a file, with a report of everything that was left out.

Without ``quotes_cells``, as for a confidential file, the report on skipped rows quotes no text.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from heapq import nsmallest
from itertools import groupby

from shared.imports.columns import has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout, Reason
from shared.imports.masking import mask_numbers
from shared.imports.questions import Question, Words
from shared.imports.reading.facets import is_settled_name
from shared.imports.reading.lines import ABOVE_HEADER
from shared.imports.reading.unused_text import (
    UnusedText,
    list_prose,
    report_unused_text,
)
from shared.imports.rows import (
    Row,
    format_ranges,
    mask_long_numbers,
    split_label,
    word_table,
)
from shared.people.names import is_full_name
from shared.refusal import Invalid
from shared.storage.mongo import Document

_MAX_EXAMPLES = 3
_MAX_QUOTED = 40


@dataclass
class ExtractedTable:
    """The data rows of a file.

    ``ignored`` names unused columns, and ``unused`` quotes those for which nothing is proposed.
    ``left_out`` explains skipped rows and sheets. Only a review keeps ``layouts`` and ``problem``.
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
    settled: list[Question] = field(default_factory=list)
    defaults: dict[str, Reason] = field(default_factory=dict)
    unused: dict[str, str] = field(default_factory=dict)
    unused_text: list[UnusedText] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)
    annotations: list[Words] = field(default_factory=list)
    """The strikes, comments, colours and hidden columns, reported with the unused text."""
    packed_sheets: bytes = b""
    """The file's sheets before any edit, from which it can be extracted again quickly."""
    # Positions in ``left_out``, by sheet, row numbers, quoted text and reason.
    _noted: dict[tuple[str, str, str, Reason], int] = field(default_factory=dict)

    def describe_unused_text(self) -> list[Document]:
        annotations = [{"zh": zh, "en": en} for zh, en in self.annotations]
        return [*annotations, *report_unused_text(self.unused_text)] if self.quotes_cells else []

    def list_prose(self) -> list[str]:
        """List whole the notes, titles and remarks that the review shows beside the result."""
        return [*list_prose(self.unused_text), *self.remarks]

    def record_skipped(
        self,
        sheet: str,
        reason: Reason,
        numbers: Sequence[int] = (),
        text: str = "",
        *,
        has_others: bool = False,
    ) -> None:
        """Record skipped rows and their first text, or a whole sheet if ``numbers`` is empty.

        A title or a footer that tables side by side share is listed once. ``has_others`` is whether
        some of the rows have another text.
        """
        rows = format_ranges(numbers)
        text = mask_numbers(mask_long_numbers(text))[:30]
        # The label of a table that stands beside another is its sheet's name plus its columns.
        whole = split_label(sheet)[0]
        index = len(self.left_out)
        if text and whole != sheet:
            index = self._noted.setdefault((whole, rows, text, reason), index)
        table_zh, table_en = word_table(whole if index < len(self.left_out) else sheet)
        zh = [table_zh] * bool(table_zh) + [f"第 {rows} 行"] * bool(rows)
        en = [table_en] * bool(table_en) + [f"row {rows}"] * bool(rows)
        excerpt = f" “{text}”" if text and self.quotes_cells else ""
        more_zh, more_en = ("等", " and others") if excerpt and has_others else ("", "")
        note = {"zh": f"{''.join(zh)}{excerpt}{more_zh}：" * bool(zh) + reason[0]}
        note["en"] = f"{', '.join(en)}{excerpt}{more_en}: " * bool(en) + reason[1]
        self.left_out[index : index + 1] = [note]  # appends, or replaces the shared line's note


def report_left_out(table: ExtractedTable, layout: Layout, *, is_alone: bool) -> None:
    """Record the parts of a table that are not imported. ``is_alone``: its sheet has no other."""
    error = layout.problem
    if not error:
        _report_skipped_lines(table, layout)
        _report_unused_columns(table, layout)
        return
    lines = [] if is_alone else [*layout.above, *layout.header, *layout.below]
    is_whole_file = not (layout.label or lines)
    if is_whole_file and error.questions:
        return  # the questions say what is wrong
    reason = error.text("zh"), error.text("en")
    table.record_skipped(layout.label, reason, [line.number for line in lines])


def _report_skipped_lines(table: ExtractedTable, layout: Layout) -> None:
    """Record the lines above the header, and each run of lines that is skipped for one reason."""
    if layout.above:
        numbers = [line.number for line in layout.above]
        table.record_skipped(layout.label, ABOVE_HEADER, numbers, next(iter(layout.titles), ""))
    skipped = (line for line in layout.below if line.number in layout.skipped)
    for reason, group in groupby(skipped, key=lambda line: layout.skipped[line.number]):
        lines = list(group)
        first = lines[0]
        # Quote the person's name, or else the first filled cell. A hidden line is not quoted.
        names = (heading.text_in(first) for heading in layout.headings_of("name"))
        cells = (*filter(is_full_name, names), *first.cells)
        text = "" if first.hidden else next(filter(has_text, cells), "")
        if text or first.hidden:
            numbers = [line.number for line in lines]
            has_others = any(text not in line.cells for line in lines)
            table.record_skipped(layout.label, reason, numbers, text, has_others=has_others)


def _report_unused_columns(table: ExtractedTable, layout: Layout) -> None:
    """Name the columns without a field, and quote those that the review shows nowhere else."""
    filters = table.rows[0].field_map.where if table.rows else {}
    offered = {name for tick in layout.offers for name in tick.on.headings}
    for heading in layout.headings_of(""):
        if heading.name in filters:
            continue  # the mapping file uses it to select rows
        if layout.meaning_of(heading):
            continue
        name = mask_long_numbers(heading.name)
        is_filled = heading.parts or any(layout.texts(heading))
        if is_filled and name not in table.ignored:
            table.ignored.append(name)
        is_shown = name in table.unused or heading.name in offered
        if is_shown or is_serial_heading(name) or is_settled_name(layout, heading):
            continue
        if values := _quote_rarest(layout, heading):
            label = mask_long_numbers(heading.label)
            if heading.parts and heading.parts[-1] != heading.name:  # such as a repeated heading
                label += f" ({heading.letter})"
            table.unused[name] = f"{label}: {values}"


def _quote_rarest(layout: Layout, heading: Heading) -> str:
    """Quote the values that most set their rows apart, each with its cell."""
    counts = Counter(texts := layout.texts(heading))
    quoted = []
    rarest = nsmallest(_MAX_EXAMPLES + 1, filter(has_text, counts), counts.__getitem__)
    for text in rarest[:_MAX_EXAMPLES]:
        address = layout.address(layout.data[texts.index(text)].number, heading.position)
        quoted.append(f"{mask_numbers(text)[:_MAX_QUOTED]} ({address})")
    return " · ".join(quoted) + " …" * (len(rarest) > _MAX_EXAMPLES)
