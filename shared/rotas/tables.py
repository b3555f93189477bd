"""Read a rota's table: give each name the days and shifts of its cell, its row and its column.

The cells under the days and shifts hold either names or marks::

    日期    | 上午 | 下午          姓名 | 1日 | 2日
    11月2日 | 王芳 | 李娟          王芳 | √   | 休

On the right, 王芳 is the owner of the marks in her row. A row's ``sides`` are its cells that are
neither names nor marks, such as 11月2日.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice, takewhile
from typing import NamedTuple

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row, join_cells
from shared.rotas.columns import (
    ABSENTEES,
    COUNTS,
    MAX_MARK,
    REMARKS,
    VENUES,
    Cells,
    Columns,
)
from shared.rotas.lines import LineReader
from shared.rotas.marks import Legend
from shared.rotas.mentions import ROLES, VACANT, Mention, find_unused, read_mentions
from shared.rotas.records import Slot, Turn, list_minutes
from shared.rotas.row_days import list_row_slots
from shared.rotas.row_remarks import (
    apply_remarks,
    doubt_cancelled,
    doubt_unsigned,
    find_status,
    read_remark,
    select_day_remarks,
)
from shared.rotas.slots import build_slots, combine
from shared.rotas.structure import DAYS
from shared.rotas.table_texts import TableTexts
from shared.rotas.tokens import AXIS_KINDS, REMARK_KINDS, quote, select
from shared.rotas.unused import UnusedFinder

_MAX_ROWS_ABOUT_DAYS = 10  # each is searched for every mark
_MAX_COUNTED = 1_000  # turns of one row, which are read before the size limit can stop them


class _NameInRow(NamedTuple):
    column: int
    mention: Mention
    turn: Turn


class TableReader:
    """Reads one table from the top. Its titles and notes go to the sheet's ``lines``."""

    def __init__(
        self, table: Sequence[Row], lines: LineReader, legend: Legend, finder: UnusedFinder
    ) -> None:
        self._finder = finder
        self._table = table
        self._lines = lines
        self._legend = legend
        self._columns = Columns(table)
        self._headers = self._columns.headers
        self._texts = TableTexts(self._columns, finder)
        # The previous row's side cells and names, by column, which blank cells may continue.
        self._carried: Cells = {}
        self._owners: Cells = {}
        # By block, the latest row with a day but no name. It is about the names under it.
        self._day_rows: dict[range, Cells] = {}
        # By block, the latest day's row, whose remarks also concern the undated rows under it.
        self._dated_rows: dict[range, Cells] = {}
        self._rows_about_days: list[Row] = []

    def read(self) -> Iterator[Turn]:
        above = None
        for position, row in enumerate(self._table):
            is_apart = above is not None and row.number > above.number + 1 and not above.is_header
            if row.is_line or row.is_header or is_apart:
                self._carried = {}
                self._owners = {}
                self._day_rows = {}
                self._dated_rows = {}
            if row.is_line:
                yield from self._lines.read(row)
            elif row.is_header:
                self._headers.add(row, is_continued=bool(above and above.is_header))
                self._rows_about_days = self._list_rows_about_days(position)
            else:
                # A lone name after a blank row may not belong to the table, so it gets no day.
                is_stray = is_apart and len(row.distinct) == 1 and not row.has(AXIS_KINDS)
                if not row.has(kinds.NAME) and not row.distinct[0].has(AXIS_KINDS + kinds.NUMBER):
                    self._lines.add_note(join_cells(row))
                for span in self._columns.blocks:
                    block = {at: cell for at, cell in row.cells.items() if at in span}
                    for turn in self._read_counted_block(block, span):
                        self._lines.note_entry()
                        yield replace(turn, slot=Slot()) if is_stray else turn
            above = row

    def _read_counted_block(self, block: Cells, span: range) -> Iterator[Turn]:
        """Read a row, and doubt its turns if its 人数 (people) or 次数 (times) disagrees."""
        turns = self._read_block(block, span)
        if not any(cell.has(AXIS_KINDS) for cell in block.values()):
            block = self._day_rows.get(span, {}) | block
        if not any(self._headers.says(at, COUNTS) for at in block):
            return turns
        listed = list(islice(turns, _MAX_COUNTED))
        texts = self._texts.list_for_counts(block, listed)
        return (turn.with_unused(texts) for turn in chain(listed, turns))

    def _list_rows_about_days(self, header_position: int) -> list[Row]:
        """Return the rows under a header that belong to no person, day or shift, such as 备注.

        A word that is taken for a name only by its position, as 核对 (checked) is, may head one.
        """
        below = islice(self._table, header_position + 1, None)
        return [
            row
            for row in takewhile(lambda row: not row.is_header, below)
            if not (row.is_line or _has_person(row) or row.distinct[0].has(AXIS_KINDS))
            and not self._columns.holds_marks(min(row.cells))
        ][:_MAX_ROWS_ABOUT_DAYS]

    def _read_block(self, block: Cells, span: range) -> Iterator[Turn]:
        """Yield the turns of one row, within one block of columns."""
        sides = self._fill_down(block, span)
        named = self._carry_names(block, span, sides)
        if any(cell.has(AXIS_KINDS) for cell in block.values()):
            self._day_rows[span] = {} if named else block
        day_remarks = self._carry_remarks(block, span)
        beside = self._day_rows.get(span, {}) | day_remarks | sides | block
        found = [
            _NameInRow(column, mention, self._describe(mention, column, cell, sides))
            for column, cell in named.items()
            for mention in read_mentions(cell.tokens)
        ]
        # The people on duty in this row, to whom its remarks and signatures refer.
        people = [
            row.turn for row in found if not (row.turn.role or self._columns.is_aside(row.column))
        ]
        for column, mention, described in found:
            turn: Turn | None = described
            own_cells = self._columns.drop_other_slots(column, block)
            if described.role != "signer" and self._headers.says(column, REMARKS):
                turn = read_remark(self._columns, mention, described, column, named[column], people)
            elif people and self._columns.is_aside(column):
                # A signature adds nothing if the row lists that person. Any other is doubtful.
                others = {row.turn.name for row in found if row.column != column}
                label = self._headers.label(column)[:MAX_MARK]
                turn = None if described.name in others else replace(described, remark=label)
            elif not mention.is_settled:
                turn = apply_remarks(self._columns, described, own_cells, people)
                turn = doubt_cancelled(turn, self._columns.drop_other_slots(column, day_remarks))
            if turn:
                slots = combine(mention.slots, list_row_slots(self._columns, column, sides))
                texts = self._lines.list_unused(has_own_days=False)
                texts += self._texts.list_for_name(turn, column, beside)
                texts += self._texts.list_for_attendance(turn, column, block)
                texts += find_unused(mention, turn.where, self._finder)
                yield from self._list_own_or_marked(turn.with_unused(texts), slots, column, block)
        yield from self._list_unread(block, sides)

    def _list_unread(self, block: Cells, sides: Cells) -> Iterator[Turn]:
        """Yield a turn for each cell that has other words where names are expected."""
        for column, cell in block.items():
            is_for_names = column in self._columns.with_names and not self._columns.is_aside(column)
            if not is_for_names or cell.has(kinds.NAME + REMARK_KINDS) or VACANT.search(cell.text):
                continue
            slot = next(self._complete(list_row_slots(self._columns, column, sides), column))
            if slot.has_days and self._finder.find(cell, "cell"):
                yield Turn(cell.where, quote(cell.tokens), slot, role="unread")

    def _carry_remarks(self, block: Cells, span: range) -> Cells:
        """Return the remarks about a day, if this row continues it under a blank or merged date."""
        days = {at: cell for at, cell in block.items() if cell.has(kinds.DAY_KINDS)}
        dated = self._dated_rows.get(span, {})
        if any(at not in dated or dated[at].where != cell.where for at, cell in days.items()):
            self._dated_rows[span] = block
            return {}
        return select_day_remarks(self._columns, dated)

    def _carry_names(self, block: Cells, span: range, sides: Cells) -> Cells:
        """Return the row's cells with names, and remember them for the next row.

        In a table of marks, a person may have a row for each shift, and her name only in the first.
        """
        named = {at: cell for at, cell in block.items() if cell.has(kinds.NAME)}
        if (
            self._columns.has_marks
            and not named
            and any(cell.has(kinds.SHIFT) for cell in sides.values())
        ):
            named = {at: cell for at, cell in self._owners.items() if at in span}
        in_other_blocks = {at: cell for at, cell in self._owners.items() if at not in span}
        self._owners = in_other_blocks | named
        return named

    def _fill_down(self, block: Cells, span: range) -> Cells:
        """Return the row's cells that are no names or marks, with those that blanks continue.

        A new day ends what stood to its right, such as the weekday and shift of the day before.
        """
        own = {
            at: cell
            for at, cell in block.items()
            if not (at in self._columns.with_names or self._columns.holds_marks(at))
        }
        carried = {at: cell for at, cell in self._carried.items() if at in span}
        renewed = [
            at for at in own if any(c.has(AXIS_KINDS) for c in (own[at], carried.get(at)) if c)
        ]
        # Carry only the cells to the left of both the first new day or shift and the first name.
        limit = min([*renewed, *(at for at in self._columns.with_names if at in span), span.stop])
        kept = {
            at: cell for at, cell in carried.items() if at < limit and not cell.has(REMARK_KINDS)
        }
        kept = {at: cell for at, cell in kept.items() if not cell.has(kinds.LEADER)}
        sides = dict(sorted((kept | own).items()))
        self._carried = {at: c for at, c in self._carried.items() if at not in span} | sides
        return sides

    def _describe(self, mention: Mention, column: int, cell: Cell, sides: Cells) -> Turn:
        """Add what the headings of a name's row and column say about her role and post."""
        turn = mention.turn
        labels = self._headers.label_tokens(column)
        venues = [token.text for token in select(labels, kinds.VENUE)]
        hint = turn.hint
        for at, side in sides.items():
            if self._headers.says(at, VENUES):
                venues.append(quote(side.tokens))
            elif at < column and not self._headers.label(at).endswith(("村", "社区", "单位")):
                labels += select(side.tokens, kinds.LEADER)
                is_post = not self._headers.label(at) or not self._columns.has_marks
                if is_post:
                    venues += (token.text for token in select(side.tokens, kinds.VENUE))
            elif at == column + 1 and side.shape == kinds.DIGITS and cell.shape == kinds.NAME:
                hint = re.sub(r"\D", "", side.text)[-4:]  # a phone's end tells namesakes apart
        venue = " ".join(filter(None, (self._lines.venue, *venues, turn.venue)))
        turn = replace(turn, where=cell.where, venue=venue, hint=hint)
        roles = select(labels, "".join(ROLES))
        if roles and not turn.role:
            turn = replace(turn, role=ROLES[roles[0].kind], label=roles[0].text)
        if self._headers.says(column, ABSENTEES):
            turn = replace(turn, is_off=True)
        return replace(turn, role="hidden", label="") if cell.is_hidden else turn

    def _list_own_or_marked(
        self, turn: Turn, slots: list[Slot], column: int, block: Cells
    ) -> Iterator[Turn]:
        """Yield the name's own turns, or else one for each mark in her row."""
        is_owner = not self._headers.has(column, DAYS + kinds.SHIFT)
        if not (self._columns.has_marks and is_owner and not self._headers.says(column, REMARKS)):
            status = find_status(self._columns, column, block)
            turn = doubt_unsigned(self._columns, turn, column, block)
            for slot in self._complete(slots, column):
                own = replace(turn, slot=slot)
                yield from self._apply_mark(own, status) if status else [own]
            return
        end = self._columns.find_end_of_marks(column)
        for at, cell in block.items():
            if column < at < end and self._columns.holds_marks(at):
                marked = replace(turn, where=cell.where).with_unused(
                    self._texts.list_for_column(at)
                    + self._texts.list_for_day(at, self._rows_about_days)
                )
                marked = replace(marked, role="hidden", label="") if cell.is_hidden else marked
                # A cell may list days instead of a mark, such as 2日、9日 under 上午.
                is_days = cell.has(DAYS) and not self._headers.has(at, DAYS)
                if is_days:
                    marked = marked.with_unused(self._finder.find(cell, "cell"))
                own_slots = combine(build_slots(cell.tokens), slots) if is_days else slots
                for slot in self._complete(own_slots, at):
                    own = replace(marked, slot=slot)
                    yield from [own] if is_days else self._apply_mark(own, cell)

    def _complete(self, slots: list[Slot], column: int) -> Iterator[Slot]:
        """Add the column's days and shift, then the heading above the row, then the title."""
        for own in slots:
            across = self._headers.slots(column)
            if own.is_one_date:  # the row's day counts, and 1, 2, 3 number its people
                across = [replace(slot, first=None, last=None) for slot in across]
            for other in across:
                slot = own.over(other)
                if _is_narrower(other.shifts, own.shifts):
                    slot = replace(slot, shifts=other.shifts)
                slot = slot.with_whole_week().over(self._headers.corner)
                is_undated = not (slot.has_days or self._headers.has(column, DAYS))
                for complete in combine([slot], self._lines.days * is_undated or [Slot()]):
                    caption = self._lines.caption
                    yield complete.over(caption if complete.has_days else caption.without_days())

    def _apply_mark(self, turn: Turn, cell: Cell) -> Iterator[Turn]:
        meaning = self._legend.read(cell.text)
        mark = re.sub(r"\d{5,}", "…", " ".join(cell.text.split())).upper()[:MAX_MARK]
        if meaning.kind == "unknown":
            yield replace(turn, mark=mark, mark_words=meaning.words)
        elif meaning.kind != "blank":
            slot = replace(turn.slot, shifts=meaning.shifts or turn.slot.shifts)
            is_off = turn.is_off or meaning.kind == "off"
            yield replace(turn, slot=slot, is_off=is_off, mark_words=mark)


def _has_person(row: Row) -> bool:
    names = (token for cell in row.distinct for token in select(cell.tokens, kinds.NAME))
    return any(not token.is_guessed for token in names)


def _is_narrower(shifts: Sequence[str], others: Sequence[str]) -> bool:
    """Return whether a column's 上午 divides a row's 8:30-17:00 or 全天."""
    is_wide = any(list_minutes(shift) or "全" in shift for shift in others)
    return bool(shifts) and is_wide and not any("全" in shift for shift in shifts)
