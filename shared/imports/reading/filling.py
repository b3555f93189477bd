"""Build a table's rows, filling in merged cells, 同上, blanks under a name and section titles.

Office tables often write a value once for several lines. Under 王芳 | 3月1日, the line 同上 (ditto)
| 3月8日 becomes 王芳 | 3月8日, and ``row.origins`` records the line that the name came from. Where
that would be a guess, ``row.doubt`` attaches an error, usually with a question.
"""

import re
import time
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from shared.imports.captions import SECTION_TITLE, numbering_style
from shared.imports.choices import ABOVE, EACH, EMPTY, KEEP, ONCE, SECTION, SKIP
from shared.imports.columns import Column, has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.mapping import FieldMap
from shared.imports.masking import mask_ids
from shared.imports.questions import Question, ask_to_choose
from shared.imports.reading.lines import BY_CHOICE, TOTAL_ROW, UNUSED_ONLY
from shared.imports.reading.statements import read_caption
from shared.imports.rows import HOME, Row
from shared.parsing.numbers import HOURS, MINUTES
from shared.refusal import Invalid
from shared.spreadsheets import Line

# Line number -> heading -> (the line that a merged value comes from, its text).
_Merged = dict[int, dict[str, tuple[int, str]]]
_DITTO = frozenset(("同上", "同前", "同上。", "ditto", "Ditto", "''", "’’", *'〃″々"”“＂〞〝'))
_AS_LEFT = "同左"
_KEEP = {KEEP: ("一条记录，要导入", "A record to import")}
_TOTAL_HEADING = re.compile("[合总小累共]|total|sum", re.I)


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


def is_ditto(text: str) -> bool:
    return text in _DITTO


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
        self._amounts = {heading: column for heading, column in used.items() if column.unit}
        self._identity = [heading.name for heading, column in used.items() if column.identifies]
        self._details = [h.name for h, c in used.items() if not (c.unit or c.identifies)]
        self._lines = {line.number: line for line in layout.below} if layout.merges else {}
        self._merged = self._find_merged_cells()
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
        for name, (origin, text) in self._merged.get(line.number, {}).items():
            row.inherit(name, origin, text)
        if layout.is_verbatim:
            return row
        if self._blanks or not _DITTO.isdisjoint(line.cells):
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
            if previous and previous.cells.get(name) and (is_blank or text in _DITTO):
                # Leave a blank name or phone to ``_continue_person``, which checks that the row is
                # not about someone else.
                if name not in self._identity or not is_blank:
                    row.inherit(name, previous.origin_of(name), previous.cells[name])
            elif text in _DITTO and name in self._field_map.used:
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

    def _find_merged_cells(self) -> _Merged:
        """Return the origin and text of merged cells, by line and heading. See ``Row.inherit``."""
        layout = self._layout
        merged: _Merged = {}
        lines = self._lines
        numbers = [line.number for line in layout.data]
        # Amounts come last, because ``_counts_once`` needs to know which names are merged.
        for heading in sorted(layout.headings, key=self._amounts.__contains__):
            spans = [
                (top, numbers[bisect_left(numbers, top) : bisect_right(numbers, bottom)])
                for top, _, bottom, _ in layout.merges_in(heading)
                if top in lines and has_text(heading.text_in(lines[top]))
            ]
            shared = [span for _, span in spans if len(span) > 1]
            is_once = heading in self._amounts and self._counts_once(heading, shared, merged)
            for top, span in spans:
                for number in (number for number in span if number != top):
                    text = "" if is_once and number != span[0] else heading.text_in(lines[top])
                    if not heading.text_in(lines[number]):
                        merged.setdefault(number, {})[heading.name] = top, text
        return merged

    def _counts_once(self, heading: Heading, spans: Sequence[list[int]], merged: _Merged) -> bool:
        """Decide whether a merged amount is the total of its rows, or ask.

        One person's total counts once, and the length of an activity counts for each participant.
        """
        layout = self._layout
        rule = layout.choices.merged.get(heading.name) or layout.merged_amounts.get(heading.name)
        if rule or not spans:
            return rule == ONCE
        identity = [item for item in layout.headings if item.name in self._identity]

        def people(span: Sequence[int]) -> int:
            named = {
                tuple(item.text_in(self._lines[number]) for item in identity)
                for number in span
                if not merged.get(number, {}).keys() & set(self._identity)
            }
            return len({person for person in named if set(person) - _DITTO - {""}})

        is_total = any(map(_TOTAL_HEADING.search, heading.parts))
        is_duration = self._amounts[heading].unit in (HOURS, MINUTES)
        if identity and is_total and all(people(span) == 1 for span in spans):
            layout.merged_amounts[heading.name] = ONCE
        elif (
            is_duration
            and not is_total
            and all(not identity or people(span) == len(span) for span in spans)
        ):
            layout.merged_amounts[heading.name] = EACH
        else:
            layout.ask(_ask_about_merged(layout, heading, spans[0]))
        return layout.merged_amounts.get(heading.name) == ONCE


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


def _ask_about_merged(layout: Layout, heading: Heading, span: Sequence[int]) -> Question:
    name = heading.name
    cell = layout.address(span[0], heading.position)
    zh = f"“{name}”列的 {cell} 合并了 {len(span)} 行。这个数是这几行的合计，还是每行都是这个数？"
    en = f"Cell {cell} of “{name}” is merged across {len(span)} rows. What does its amount mean?"
    labels = {
        ONCE: ("是合计，只计一次", "Their total: count it once"),
        EACH: ("每行都是这个数", "The amount of each row"),
    }
    return ask_to_choose(f"merged cells in {name}", zh, en, labels, ("merged", name))
