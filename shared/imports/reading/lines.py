"""Separate a table's records from its totals, section titles, notes and signatures.

A doubtful line counts as a record, so that it is imported or refused, and never dropped.

The results go into the ``Layout``: ``data`` has the records, ``skipped`` a reason by line number,
and ``sections`` the section titles. Lines in ``possible_titles`` or ``possible_totals`` stay in
``data``, and are refused until the uploader says what they are.
"""

import re
import time
from collections.abc import Collection, Sequence
from functools import cached_property

from shared.imports.captions import numbering_style, stated_year, without_numbering
from shared.imports.choices import HEADER, KEEP, SECTION, SKIP
from shared.imports.columns import Column, has_text
from shared.imports.layout import Layout, Reason
from shared.imports.reading.line_texts import (
    PLAIN_TOTAL,
    TOTAL_CELL,
    TOTAL_ENDING,
    TOTAL_WORD,
    is_form_line,
    is_signature,
    is_total,
)
from shared.imports.reading.name_cells import names_nobody
from shared.parsing.cells import strip_list_marker
from shared.parsing.date_forms import FULL_DATE, MONTH_AND_DAY
from shared.people.names import is_full_name
from shared.spreadsheets import Line

HIDDEN_SHEET = ("整张表被隐藏", "the sheet is hidden")
ABOVE_HEADER = ("在表头上方", "above the header")
BY_CHOICE = ("已选择跳过", "skipped by choice")
UNUSED_ONLY = ("仅未使用的列有内容", "only unused columns are filled in")
TOTAL_ROW = ("合计行", "total row")
_HIDDEN = ("被隐藏或筛选掉", "hidden or filtered out")
_BELOW = ("在名单下方", "below the list")
NOTE_ROW = ("备注或签字行", "note or signature")
_SECTION = ("小标题", "section title")
_EXAMPLE = ("示例行", "example row")
_REPEATED_HEADER = ("重复的表头", "repeated header")
_PLACEHOLDERS = ("只有占位符", "only placeholders")

# The text that a total row may have where a name belongs: 12人 (12 people), 红星村 (a village).
_COUNT_OR_GROUP = re.compile(
    r"共?[\d.]{1,5}\s*[人户名条场次个项]{0,2}|.*(?:[村镇乡队组]|社区|街道)"
)
# 2026-03-01 or 3月1日, but not the month 2026年3月.
_DAY = re.compile(f"{FULL_DATE}|{MONTH_AND_DAY}日")
# Two or three Chinese characters: 王秀英, "王 芳".
_NAME = re.compile(r"[\u4e00-\u9fff]\s*[\u4e00-\u9fff]{1,2}")
# A short numbered item, which may be a name or a note: "1. 王芳", "2、自带水".
_NUMBERED = re.compile(r"\d{1,2}[.、．]\s*(\D{2,4})")
# A person in one cell: "王芳 13800138000", "2. 王芳，女，138-0013-8000".
_WORD_AND_PHONE = re.compile(r"([\u4e00-\u9fff]+).{0,20}?(?:\d[ -]?){11}")
# A first word that is short enough for a name: "王芳 东湾村", but not 请各村核对后上报.
_SHORT_WORD = re.compile(r"[^\W\d]{2,4}(?![^\W\d]|[:：])")
# Prose: it has a full stop, a label with a colon, a list number, or more than 30 characters.
_SENTENCE = re.compile(r".*[。；]|[^:：\d]{1,20}[:：]|\d{1,2}[.、．]\s*\D|.{31}", re.S)
# The date under a list, filled in or not: 2026年3月1日, 二〇二六年三月, "年 月 日".
_DATE = re.compile(r"[\d〇零一二三四五六七八九]{4}\s*[-/.年].{1,8}|[年月日\s]{3,}")
# The office that issued the list: 青山镇妇联, 青山镇人民政府.
_ISSUER = re.compile(r"妇联$|联合会$|委员会$|政府$|办公室$|办事处$|制$")
# The label of a template's example row: 例, （示例）, "e.g.", but not 例会 (regular meeting).
_EXAMPLE_LABEL = re.compile(r"[(（]?(?:例如?|[示样范举]例|example|e\.g\.)[)）:：]?", re.I)


def list_note_lines(layout: Layout) -> list[Line]:
    """List the notes and signatures between and under the records."""
    return [line for line in layout.below if layout.skipped.get(line.number) in (NOTE_ROW, _BELOW)]


def sort_again(layout: Layout, columns: Sequence[Column]) -> None:
    """Sort the lines after ``interpret`` found more columns, which may make a line a record."""
    layout.data = []
    layout.skipped = {}
    layout.sections = {}
    layout.possible_titles = set()
    LineSorter(layout, columns).run()


def _find_positions(layout: Layout, field_names: Collection[str]) -> set[int]:
    """Return the positions of the columns that hold one of these fields."""
    return {heading.position for heading in layout.headings_of(*field_names)}


def _find_lines_merged_across(layout: Layout, width: int) -> set[int]:
    """Return the numbers of the lines in which one cell spans more than half of the table."""
    return {
        merge.top
        for merge in layout.merges
        if merge.top == merge.bottom and width > 1 and 2 * (merge.right - merge.left + 1) > width
    }


def _find_lines_merged_upward(layout: Layout) -> set[int]:
    """Return the numbers of the lines that share a merged cell with the line above.

    Such a line continues a record, however few cells of its own it has.
    """
    return {
        number
        for merge in layout.merges
        if merge.top < merge.bottom < merge.top + len(layout.below)
        for number in (merge.bottom, *range(merge.top + 1, merge.bottom)[:1000])
    }


class LineSorter:
    """Fills in a layout's ``data``, ``skipped``, ``sections`` and its doubtful lines."""

    def __init__(self, layout: Layout, columns: Sequence[Column]) -> None:
        self._layout = layout
        # The functions that recognise a field's value in a section title.
        self._readers = [column.stated_in for column in columns if column.stated_in]
        # A column that may replace a required one counts as required too.
        required = {
            name for column in columns if column.required for name in (column.name, *column.unless)
        }
        amounts = {column.name for column in columns if column.unit or column.repeats}
        people = {column.name for column in columns if column.names_person}

        # Positions of columns. The subjects say whom or what a record is about.
        self._used = {item.position for item in layout.headings if layout.fields.get(item.name)}
        self._required = _find_positions(layout, required)
        self._subjects = _find_positions(layout, required - amounts)
        self._names = _find_positions(layout, people)

        self._titles = {item.position: set(item.parts) for item in layout.headings}
        self._width = sum(bool(item.parts) for item in layout.headings)
        self._merged_across = _find_lines_merged_across(layout, self._width)
        self._merged_upward = _find_lines_merged_upward(layout)

    def run(self) -> None:
        layout = self._layout
        # Sparse lines wait here. They are records if a full record follows them.
        tail = list[Line]()
        layout.possible_totals = set()
        for line in layout.below:
            if line.number % 1_000 == 0:
                time.sleep(0)  # yield to a worker's other green threads
            filled = {at: text for at, text in enumerate(line.cells) if text and has_text(text)}
            choice = self._choice(line)
            if reason := self._find_reason_to_skip(line, filled, choice):
                layout.skipped[line.number] = reason
                if reason == _SECTION:
                    layout.sections[line.number] = " ".join(filled.values())
            elif choice == KEEP or layout.is_verbatim or self._is_full_record(line, filled):
                layout.data += [*tail, line]
                tail.clear()
            else:
                tail.append(line)
        self._sort_tail(tail)

    def _choice(self, line: Line) -> str | None:
        rows = self._layout.choices.rows
        return rows.get(self._layout.reference(line.number)) if rows else None

    def _find_reason_to_skip(
        self, line: Line, filled: dict[int, str], choice: str | None
    ) -> Reason | None:
        """Return why a line is no record, or None. ``filled`` has its texts by position.

        The first rule that applies wins, starting with the uploader's ``choice`` for the line.
        Totals come before lone cells, or a 合计 that is merged across the table would start a
        section.
        """
        if choice:
            return {SKIP: BY_CHOICE, SECTION: _SECTION, KEEP: None, HEADER: None}[choice]
        if line.hidden:
            return _HIDDEN
        if not filled:
            return _PLACEHOLDERS
        texts = list(filled.values())
        if self._layout.is_verbatim:
            # An export may carry a note of its own, alone on its line.
            is_alone = len(texts) == 1 and self._width > 1
            return NOTE_ROW if is_alone and texts[0].startswith(("注：", "Note: ")) else None
        if self._is_total_row(line, filled):
            return TOTAL_ROW
        if self._repeats_header(filled):
            return _REPEATED_HEADER
        if min(filled) not in self._required and _EXAMPLE_LABEL.fullmatch(texts[0]):
            return _EXAMPLE
        if len(texts) == 1 and line.number not in self._merged_upward:
            return self._classify_lone_cell(line, filled)
        if len(texts) == 2 and self._is_labelled_note(line, filled):
            return NOTE_ROW
        is_note = len(texts) <= 6 and line.number not in self._merged_upward and is_form_line(texts)
        is_subject_first = min(filled) in self._subjects and not (
            is_form_line(texts[:1]) or _ISSUER.search(texts[0])
        )
        return NOTE_ROW if is_note and not is_subject_first else None

    def _is_labelled_note(self, line: Line, filled: dict[int, str]) -> bool:
        """Check for a label and its text where a name belongs. A doubtful line is recorded."""
        (first, label), (second, text) = filled.items()
        is_prose = line.number in self._merged_across or text.endswith("。")
        if not is_prose or label.isdecimal() or line.number in self._merged_upward:
            return False
        if first in self._names and line.number in self._merged_across and not is_full_name(label):
            self._layout.possible_titles.add(line.number)
        return first not in self._required and second in self._names and names_nobody(text)

    def _is_total_row(self, line: Line, filled: dict[int, str]) -> bool:
        """Tell a total from a record with such a word. An unclear line is recorded as such."""
        if not TOTAL_WORD.search(" ".join(filled.values())):
            return False
        labels = {at: text for at, text in filled.items() if is_total(text)}
        if not labels:
            return False

        # 合计 | | 35: a certain label in the first filled cell, or in the first that is imported.
        first_used = min(self._used.intersection(filled), default=-1)
        leading = [labels[at] for at in (min(filled), first_used) if at in labels]
        if any(map(PLAIN_TOTAL.fullmatch, leading)):
            return True
        is_plain = any(map(TOTAL_CELL.fullmatch, labels.values()))
        subjects = {
            (at, text)
            for at, text in filled.items()
            if at in self._subjects and at not in labels and not _COUNT_OR_GROUP.fullmatch(text)
        }
        # 红星村小计 | 12人 | 35: the line is about nobody.
        if not subjects:
            return is_plain or bool(leading)
        # 王芳 | 小计 | 6: a subtotal, provided that 王芳 has other lines to add up.
        has_details = subjects <= self._subjects_of_details
        if is_plain and has_details:
            return True
        if self._may_be_total(filled, labels, has_details=has_details):
            self._layout.possible_totals.add(line.number)
        return False

    def _may_be_total(
        self, filled: dict[int, str], labels: dict[int, str], *, has_details: bool
    ) -> bool:
        """Check whether a line with a subject and a word for total is worth a question."""
        relevant = [text for at, text in labels.items() if at in self._used or at == min(filled)]
        if any(map(TOTAL_CELL.fullmatch, relevant)):
            return True
        is_dated = any(map(_DAY.search, filled.values()))  # a day suggests a single record
        return has_details and not is_dated and any(map(TOTAL_ENDING.fullmatch, relevant))

    @cached_property
    def _subjects_of_details(self) -> set[tuple[int, str]]:
        """The positions and texts that say whom or what the lines without a total are about."""
        return {
            (at, line.cells[at])
            for line in self._layout.below
            if not any(map(is_total, filter(None, line.cells)))
            for at in self._subjects
            if at < len(line.cells)
        }

    def _repeats_header(self, filled: dict[int, str]) -> bool:
        """Check for the header again, or the line in which a statistical form numbers columns."""
        return all(text in self._titles.get(at, ()) for at, text in filled.items()) or (
            len(filled) > 3 and all(text == str(at + 1) for at, text in filled.items())
        )

    def _classify_lone_cell(self, line: Line, filled: dict[int, str]) -> Reason | None:
        """Classify a line with one cell. A doubtful one is recorded as such."""
        [(position, text)] = filled.items()
        if is_signature(text):  # but 主席： may head the chairs
            is_label = text.endswith((":", "：")) and any(read(text) for read in self._readers)
            return _SECTION if is_label else NOTE_ROW
        if line.number in self._merged_across or numbering_style(text):
            return _SECTION
        if self._width > 1 and len(text) <= 10 and stated_year(text):
            return _SECTION
        # A text such as 青禾村 may head a section. In a required column it may be a record too.
        if self._width > 1 and any(read(without_numbering(text)) for read in self._readers):
            if position not in self._required:
                return _SECTION if position not in self._used or position == 0 else None
            self._layout.possible_titles.add(line.number)
        return NOTE_ROW if is_form_line([text]) else None

    def _is_full_record(self, line: Line, filled: dict[int, str]) -> bool:
        """Check for a line that is a record wherever it stands."""
        if line.number in self._merged_upward:
            return True
        if len(filled) == 2 and _ISSUER.search(filled[min(filled)]):
            return not (_DATE.fullmatch(filled[max(filled)]) and self._follows_gap(line))
        required = self._required or self._used  # a custom register need not require any column
        return len(filled) > 1 and not (required.isdisjoint(filled) and self._follows_gap(line))

    def _follows_gap(self, line: Line) -> bool:
        """Check for a line that is not a record between the last record and this line."""
        data = self._layout.data
        return bool(data) and line.number > data[-1].number + 1

    def _sort_tail(self, tail: Sequence[Line]) -> None:
        """Classify the sparse lines after the last full record."""
        layout = self._layout
        has_full_records = bool(layout.data)
        first_note = self._find_after_records(NOTE_ROW)
        first_note_or_total = self._find_after_records(NOTE_ROW, TOTAL_ROW)
        for line in tail:
            # A note or a total ends the list, but a name alone still counts under a total.
            end = first_note if self._is_lone_name(line) else first_note_or_total
            is_closed = has_full_records and end is not None and line.number > end
            if layout.data and (is_closed or self._is_closing(line)):
                if not self._resembles_record(line):
                    layout.skipped[line.number] = _BELOW
                    layout.possible_titles.discard(line.number)
                    continue
                layout.possible_titles.add(line.number)
            if has_full_records and self._follows_gap(line) and not layout.sections:
                layout.possible_titles.add(line.number)
            layout.data.append(line)
        # A section title with no record under it heads nothing.
        last = layout.data[-1].number if layout.data else 0
        for number, reason in layout.skipped.items():
            if number > last and reason in (NOTE_ROW, _SECTION):
                layout.skipped[number] = _BELOW
                layout.sections.pop(number, None)

    def _find_after_records(self, *reasons: Reason) -> int | None:
        """Return the number of the first line under the records that has one of these reasons."""
        layout = self._layout
        last_record = layout.data[-1].number if layout.data else 0
        numbers = (number for number, reason in layout.skipped.items() if reason in reasons)
        return min((number for number in numbers if number > last_record), default=None)

    def _is_lone_name(self, line: Line) -> bool:
        filled = [(at, text) for at, text in enumerate(line.cells) if has_text(text)]
        return all(at in self._subjects and _NAME.fullmatch(text) for at, text in filled)

    def _resembles_record(self, line: Line) -> bool:
        """Check for a name with a phone, or a list number as in the last record's name."""
        position, text = next((at, text) for at, text in enumerate(line.cells) if has_text(text))
        if position not in self._names:
            return False
        above = "".join(self._layout.data[-1].cells[position : position + 1])
        content = strip_list_marker(text)
        person = _WORD_AND_PHONE.match(content)
        if content != text and strip_list_marker(above) != above:
            return bool(person or _SHORT_WORD.match(content))
        return bool(person and is_full_name(person[1]))

    def _is_closing(self, line: Line) -> bool:
        """Check for a note, a date or the issuing office under the list."""
        position, text = next((at, text) for at, text in enumerate(line.cells) if has_text(text))
        above = self._layout.data[-1].cells[position : position + 1]
        if numbered := _NUMBERED.fullmatch(text):
            is_name = position in self._names and is_full_name(numbered[1])
            return not (is_name or any(map(_NUMBERED.fullmatch, above)))
        if _SENTENCE.match(text) or _DATE.fullmatch(text):
            return True
        if position not in self._required:
            return position not in self._used or self._follows_gap(line)
        return bool(_ISSUER.search(text)) and not any(map(_ISSUER.search, above))
