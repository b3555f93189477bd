"""Build a table's rows, filling in merged cells, 同上, blanks under a name and section titles.

Office tables often write a value once for several lines. Under 王芳 | 3月1日, the line 同上 (ditto)
| 3月8日 becomes 王芳 | 3月8日, and ``row.origins`` records the line that the name came from. Where
that would be a guess, ``row.doubt`` attaches an error, usually with a question.
"""

import time
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from shared.imports.captions import SECTION_TITLE, numbering_style
from shared.imports.choices import ABOVE, EMPTY, KEEP, SECTION, SKIP
from shared.imports.columns import Column
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Layout
from shared.imports.mapping import FieldMap
from shared.imports.masking import mask_ids
from shared.imports.questions import Question, ask_to_choose
from shared.imports.reading.lines import BY_CHOICE, TOTAL_ROW, UNUSED_ONLY
from shared.imports.reading.merged_cells import DITTOS, MergedCells
from shared.imports.reading.statements import read_caption
from shared.imports.rows import HOME, Row
from shared.refusal import Invalid
from shared.spreadsheets import Line

_AS_LEFT = "同左"
_KEEP = {KEEP: ("一条记录，要导入", "A record to import")}


class NothingAbove(Invalid):
    zh = "这一格写着“同上”，但上一格是空的。请直接填写内容。"
    en = "This cell refers to the one above, which is empty. Enter the value itself."


class NameBlank(Invalid):
    zh = "此行没有填写姓名。如与上一行是同一人，请确认；否则请补填或跳过。"
    en = "This row names nobody. Confirm that it is the person above, fill it in or skip it."


class MayBeTitle(Invalid):
    zh = "该行只有一个单元格有内容，可能是标题或备注。"
    en = "Only one cell is filled in, so this row may be a heading or a note."


class MayBeTotal(Invalid):
    zh = "该行可能是其他行的合计。"
    en = "This row may be the total of other rows."


def _has_own_text(row: Row, headings: Sequence[str]) -> bool:
    """Check whether one of these cells is filled in itself, and not from a row above."""
    return any(row.cells[name] and name not in row.origins for name in headings)


class RowBuilder:
    """Turns a layout's ``data`` into rows. It may add questions and skipped lines to the layout."""

    def __init__(self, layout: Layout, columns: Sequence[Column], field_map: FieldMap) -> None:
        self._layout = layout
        self._field_map = field_map
        self._columns = {column.name: column for column in columns}
        used = {
            heading: self._columns[layout.fields[heading.name]]
            for heading in layout.headings
            if heading.name in layout.fields
        }
        # Used columns are amounts (hours), the person's identity (name, phone) or details (date).
        self._identity = [heading.name for heading, column in used.items() if column.identifies]
        self._details = [
            heading.name
            for heading, column in used.items()
            if not (column.unit or column.identifies)
        ]
        self._merged = MergedCells(layout, used).by_line
        # By heading, whether a blank cell is as ABOVE or EMPTY. The uploader's choice wins.
        self._blanks = {**layout.blanks, **layout.choices.blanks}
        self._blank_is_same_person = self._is_usual_to_leave_names_blank()

    def rows(self) -> Iterator[Row]:
        layout = self._layout
        previous = None
        sections: dict[int, str] = {}
        stated = self._stated(sections)
        data = {line.number for line in layout.data}
        for line in layout.below:
            if line.number % 1_000 == 0:
                time.sleep(0)  # yield to a worker's other green threads
            if title := layout.sections.get(line.number):
                sections = _open_section(sections, title)
                stated = self._stated(sections)
                previous = None
            elif layout.skipped.get(line.number) == TOTAL_ROW:
                previous = None
            elif line.number in data or line.hidden or layout.skipped[line.number] == BY_CHOICE:
                row = self._build(line, previous, stated, " / ".join(sections.values()))
                if line.number not in data:  # 同上 under a skipped row still refers to it
                    previous = row
                elif row.is_filled() or not self._field_map.used:
                    yield (previous := row)
                else:
                    layout.skipped[line.number] = UNUSED_ONLY
        layout.data = [line for line in layout.data if line.number not in layout.skipped]

    def _stated(self, sections: Mapping[int, str]) -> dict[str, str]:
        """Return by field the texts that the title, sheet name and open sections give a row.

        The innermost section wins. The key HOME holds the id of the title's organisation.
        """
        layout = self._layout
        stated = {name: statements[0].text for name, statements in layout.stated.items()}
        stated |= {HOME: layout.accepted_organisation_id} if layout.accepted_organisation_id else {}
        for name in layout.section_fields:
            is_chosen = layout.choices.headings.get(SECTION_TITLE) == name
            texts = (read_caption(self._columns[name], t, is_chosen) for t in sections.values())
            for text in filter(None, texts):
                stated[name] = text
        return stated

    def _build(self, line: Line, previous: Row | None, stated: dict[str, str], section: str) -> Row:
        layout = self._layout
        cells = {heading.name: heading.text_in(line) for heading in layout.headings}
        # A CSV file has no sheet name. Cells beyond its header go under "", which the parser
        # refuses.
        if not layout.sheet_name and not layout.label:
            beyond = " ".join(filter(None, line.cells[len(cells) :]))
            cells |= {"": beyond} if beyond else {}
        row = Row(layout.label, line.number, cells, self._field_map, stated, section)
        if previous:
            row.cells_above = previous.cells
        for name, (origin, text) in self._merged.get(line.number, {}).items():
            row.inherit(name, origin, text)
        if layout.is_verbatim:
            return row
        if self._blanks or not DITTOS.isdisjoint(line.cells):
            self._repeat_cells_above(row, previous)
        if _AS_LEFT in line.cells:
            self._repeat_cells_on_left(row)
        if self._identity and previous:
            self._continue_person(row, previous)
        if line.number in layout.possible_titles:
            row.doubt(MayBeTitle().asking(_ask_about_line(row)), ())
        elif line.number in layout.possible_totals:
            row.doubt(MayBeTotal().asking(_ask_about_total(row)), ())
        return row

    def _repeat_cells_above(self, row: Row, previous: Row | None) -> None:
        for name, text in row.cells.items():
            is_blank = not text and name not in row.origins and self._blanks.get(name) == ABOVE
            if previous and row.cells_above.get(name) and (is_blank or text in DITTOS):
                # Leave a blank name or phone to ``_continue_person``, which checks that the row is
                # not about someone else.
                if name not in self._identity or not is_blank:
                    row.inherit(name, previous.origin_of(name), row.cells_above[name])
            elif text in DITTOS and name in self._field_map.used:
                row.doubt(NothingAbove(), (name,))

    def _repeat_cells_on_left(self, row: Row) -> None:
        """Replace 同左 (as on the left). An ID number is not copied, nor is a remark changed."""
        for left, heading in pairwise(self._layout.headings):
            text = row.cells[left.name]
            is_wanted = row.cells[heading.name] == _AS_LEFT and heading.name in self._layout.fields
            if is_wanted and text and mask_ids(text) == text:
                row.cells[heading.name] = text

    def _continue_person(self, row: Row, previous: Row) -> None:
        """Copy the person from the row above, where a list names her only in her first row::

        王芳 | 3月1日 | 2
             | 3月8日 | 3    <- also 王芳
        """
        headings = self._identity
        if _has_own_text(row, headings):
            return
        if any(row.cells[name] not in ("", previous.cells[name]) for name in headings):
            return  # a merged cell names someone else
        if not any(previous.cells[name] for name in headings) or not row.is_filled():
            return
        names_nobody = not any(row.cells[name] for name in headings)
        if names_nobody:
            choice = next((self._blanks[name] for name in headings if name in self._blanks), None)
            if choice == EMPTY:
                return
            # A line with nothing but an amount may be a subtotal.
            is_same_person = self._blank_is_same_person and _has_own_text(row, self._details)
            if choice is None and not is_same_person:
                row.doubt(NameBlank().asking(_ask_about_blanks(headings[0])), (headings[0],))
        for name in headings:
            if previous.cells[name] and not row.cells[name]:
                row.inherit(name, previous.origin_of(name), previous.cells[name])

    def _is_usual_to_leave_names_blank(self) -> bool:
        """Distinguish a register that names each person once from a list with a forgotten name.

        Blanks are not deliberate if any name is written out twice in a row. They are if those lines
        also lack the serial number that the table has, or if they are at least a quarter of all
        lines. A single blank in a numbered line is never enough.
        """
        layout = self._layout
        headings = [heading for heading in layout.headings if heading.name in self._identity]
        if not headings or all(map(any, zip(*map(layout.texts, headings), strict=True))):
            return False
        people = list(zip(*map(layout.texts, headings), strict=True))
        if any(any(item) and item == other for item, other in pairwise(people)):
            return False
        serials = [item for item in layout.headings_of("") if is_serial_heading(item.name)]
        blank = [line for line, item in zip(layout.data, people, strict=True) if not any(item)]
        if serials and not any(serials[0].text_in(line) for line in blank):
            return True
        return (len(blank) > 1 or not serials) and 4 * len(blank) >= len(people)


def _open_section(sections: Mapping[int, str], title: str) -> dict[int, str]:
    """Return the open titles by style. A title closes the last of its style and those below it.

    A style is a kind of numbering. After 一、青山镇 and （一）青禾村, the title （二）桥头村
    replaces only the village, and 二、幸福镇 replaces both.
    """
    style = numbering_style(title)
    styles = list(sections)
    kept = styles[: styles.index(style)] if style in sections else styles
    return {key: sections[key] for key in kept} | {style: title}


def _ask_about_line(row: Row) -> Question:
    location = row.location
    text = row.beginning()[:30]
    zh = f"{location:zh}只有“{text}”。这是什么？"
    en = f"Row {location} has only “{text}”. What is it?"
    uses = {SECTION: ("小标题", "A section title"), **_KEEP, SKIP: ("备注，跳过", "A note to skip")}
    return ask_to_choose(f"row {row.reference}", zh, en, uses, ("rows", row.reference))


def _ask_about_total(row: Row) -> Question:
    zh = f"{row.location:zh}是合计，还是一条记录？"
    en = f"Is row {row.location} a total or a record?"
    uses = {SKIP: ("合计，跳过", "A total to skip"), **_KEEP}
    question = ask_to_choose(f"row {row.reference}", zh, en, uses, ("rows", row.reference))
    return question._replace(group=("这些行都是合计，跳过", "These rows are all totals: skip them"))


def _ask_about_blanks(name: str) -> Question:
    zh = f"有些行的“{name}”是空的。这些行与上一行是同一人吗？如有小计行，请先跳过。"
    en = f"“{name}” is blank in some rows. Are they about the person above? Skip any subtotals."
    yes = ("是同一人", "Yes, the same person")
    no = ("不是，是漏填了", "No, the name is missing")
    return ask_to_choose(f"blanks in {name}", zh, en, {ABOVE: yes, EMPTY: no}, ("blanks", name))
