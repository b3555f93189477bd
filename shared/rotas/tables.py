"""Read a rota's table: give each name the days and shifts of its cell, its row and its column.

The cells under the days and shifts hold either names or *marks*::

    日期    | 上午 | 下午          姓名 | 1日 | 2日
    11月2日 | 王芳 | 李娟          王芳 | √   | 休

On the right, 王芳 is the *owner* of the marks in her row. The *sides* of a row are its cells that
are neither names nor marks, such as 11月2日. A table may repeat its columns, for example to put
the two halves of a month next to each other. Each repetition is a *block*, and is read by itself.

The result is *turns*: one name each, with its *slot*, the days and shifts (records.py). To *doubt*
a turn is to put the unclear words into its ``remark``. The *key* is the sheet's legend for marks.

A turn's ``role`` is "" for ordinary duty. A mention ``is_settled`` if its own cell says for certain
whether she serves. ``replaces == ()`` marks a stand-in for someone unnamed. ``a.over(b)`` fills in
what slot ``a`` lacks from ``b``, and only a range has ``last``. AXIS_KINDS are the tokens that say
when, and REMARK_KINDS those for leave, stand-ins and changes.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from shared.parsing.days_in_text import continue_day
from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.clauses import says_leave
from shared.rotas.headers import Headers
from shared.rotas.lines import LineReader
from shared.rotas.marks import Key
from shared.rotas.mentions import ROLES, Mention, quote, read_mentions
from shared.rotas.records import Slot, Turn, list_minutes
from shared.rotas.slots import build_slots, combine
from shared.rotas.structure import DAYS, find_name_columns
from shared.rotas.tokens import AXIS_KINDS, DAY_KINDS, NEGATION, REMARK_KINDS, Token, select

# These patterns match a column's heading. Remarks include changes of shift: 备注, 换班.
_REMARKS = re.compile("备注|说明|[替代顶换调]班|变动|remark|note")
_STAND_INS = re.compile("[替代顶]班")
_ABSENTEES = re.compile("请假|缺[勤席岗]|休息人")
# Attendance: 出勤 and 是否到岗, but not 出勤人员 (the people) or 到岗时间 (the time).
_STATUS = re.compile("[出考]勤(?![人次天])|状态|[到在]岗(?!时)|是否")
_SIGNED = re.compile(f"{_STATUS.pattern}|签到")
# Dates and numbers that are not the day of duty: 农历 (lunar date), 出生 (born), 序号 (row number).
_OTHER_DATES = re.compile("农历|出生|加入|入[队党]|登记|注册|填[报表]|更新|[合小总]计|时长|序号")
_PLACES = re.compile("地点|岗位|点位|场所|值[班勤]点|站点")
# The last day of a range: 结束日期.
_END = re.compile("结束|截止|终止|止$")
_MAX_MARK = 20
_FAR = 10**6  # beyond every column
Cells = dict[int, Cell]


class _Found(NamedTuple):
    column: int
    mention: Mention
    turn: Turn


class TableReader:
    """Reads one table from the top. Its titles and notes go to the sheet's ``lines``."""

    def __init__(self, table: Sequence[Row], lines: LineReader, key: Key) -> None:
        self._table = table
        self._lines = lines
        self._key = key
        self._name_columns = find_name_columns(table)
        self._headers = Headers(self._name_columns)
        self._starts = _find_block_starts(table, self._name_columns)
        self._has_marks = self._find_marks()
        body = (row for row in table if not (row.is_line or row.is_header))
        self._filled = sorted({column for row in body for column in row.cells})
        # The previous row's side cells and names, by column, which blank cells may continue.
        self._carried: Cells = {}
        self._owners: Cells = {}

    def _find_marks(self) -> bool:
        """Return whether the columns of days and shifts hold marks, and not names."""
        headers = Headers(self._name_columns)
        balance = 0
        is_continued = False
        for row in self._table:
            if row.is_header:
                headers.add(row, is_continued=is_continued)
            elif not row.is_line:
                for column, cell in row.cells.items():
                    if headers.has(column, DAYS + kinds.SHIFT) and not cell.has(kinds.DIGITS):
                        # A name outweighs three other cells.
                        balance += -3 if cell.has(kinds.NAME) else 1
            is_continued = row.is_header
        return balance > 0

    def read(self) -> Iterator[Turn]:
        above = None
        for row in self._table:
            is_apart = above is not None and row.number > above.number + 1 and not above.is_header
            if row.is_line or row.is_header or is_apart:
                self._carried = {}
                self._owners = {}
            if row.is_line:
                yield from self._lines.read(row)
            elif row.is_header:
                self._headers.add(row, is_continued=bool(above and above.is_header))
            else:
                # A lone name after a blank row may not belong to the table, so it gets no day.
                is_stray = is_apart and len(row.distinct) == 1 and not row.has(AXIS_KINDS)
                for start, end in zip(self._starts, [*self._starts[1:], _FAR], strict=True):
                    block = {at: cell for at, cell in row.cells.items() if start <= at < end}
                    for turn in self._read_block(block, range(start, end)):
                        self._lines.has_names = True
                        yield replace(turn, slot=Slot()) if is_stray else turn
            above = row

    def _is_mark_column(self, column: int) -> bool:
        return self._has_marks and self._headers.has(column, DAYS + kinds.SHIFT)

    def _read_block(self, block: Cells, columns: range) -> Iterator[Turn]:
        """Yield the turns of one row, within one block of columns."""
        sides = self._fill_down(block, columns)
        named = self._carry_names(block, columns, sides)
        found = [
            _Found(column, mention, self._describe(mention, column, cell, sides))
            for column, cell in named.items()
            for mention in read_mentions(cell.tokens)
        ]
        # The people on duty in this row, to whom its remarks and signatures refer.
        people = [row.turn for row in found if not (row.turn.role or self._is_aside(row.column))]
        for column, mention, described in found:
            turn: Turn | None = described
            if described.role != "signer" and self._headers.says(column, _REMARKS):
                turn = self._read_remark(mention, described, column, named[column], people)
            elif people and self._is_aside(column):
                # A signature adds nothing if the row lists that person. Any other is doubtful.
                others = {row.turn.name for row in found if row.column != column}
                label = self._headers.label(column)[:_MAX_MARK]
                turn = None if described.name in others else replace(described, remark=label)
            elif not mention.is_settled:
                turn = self._apply_remarks(described, block, people)
            if turn:
                slots = combine(mention.slots, self._list_row_slots(column, sides))
                yield from self._place(turn, slots, column, block)

    def _carry_names(self, block: Cells, columns: range, sides: Cells) -> Cells:
        """Return the row's cells with names, and remember them for the next row.

        In a table of marks, a person may have a row for each shift, and her name only in the first.
        """
        named = {at: cell for at, cell in block.items() if cell.has(kinds.NAME)}
        if self._has_marks and not named and any(cell.has(kinds.SHIFT) for cell in sides.values()):
            named = {at: cell for at, cell in self._owners.items() if at in columns}
        in_other_blocks = {at: cell for at, cell in self._owners.items() if at not in columns}
        self._owners = in_other_blocks | named
        return named

    def _is_aside(self, column: int) -> bool:
        """Return whether a column has remarks or signatures, which are about the row's people."""
        is_signed = self._headers.says(column, _SIGNED)
        is_turn = self._headers.has(column, DAYS + kinds.SHIFT)
        return self._headers.says(column, _REMARKS) or (is_signed and not is_turn)

    def _read_remark(
        self, mention: Mention, turn: Turn, column: int, cell: Cell, people: Sequence[Turn]
    ) -> Turn | None:
        """Read a name among the remarks. One that only explains her leave is no further turn."""
        if mention.is_settled:
            return turn
        own = [person for person in people if person.name == turn.name]
        is_explained = own and all(person.is_off for person in own)
        if is_explained and not cell.has(AXIS_KINDS + kinds.INSTEAD + kinds.ARROW + kinds.CHANGE):
            return None
        is_stand_in = cell.shape == kinds.NAME and self._headers.says(column, _STAND_INS)
        if not (mention.is_known or is_stand_in or cell.has(REMARK_KINDS)):
            return None
        if people and (is_stand_in or turn.replaces == ()):
            turn = replace(turn, replaces=tuple(person.name for person in people))
        return replace(turn, remark=quote(cell.tokens))

    def _fill_down(self, block: Cells, columns: range) -> Cells:
        """Return the row's cells that are no names or marks, with those that blanks continue.

        A new day ends what stood to its right, such as the weekday and shift of the day before.
        """
        own = {
            at: cell
            for at, cell in block.items()
            if not (at in self._name_columns or self._is_mark_column(at))
        }
        carried = {at: cell for at, cell in self._carried.items() if at in columns}
        renewed = [
            at for at in own if any(c.has(AXIS_KINDS) for c in (own[at], carried.get(at)) if c)
        ]
        # Carry only the cells to the left of both the first new day or shift and the first name.
        limit = min([*renewed, *(at for at in self._name_columns if at in columns), columns.stop])
        kept = {
            at: cell for at, cell in carried.items() if at < limit and not cell.has(REMARK_KINDS)
        }
        kept = {at: cell for at, cell in kept.items() if not cell.has(kinds.LEADER)}
        sides = dict(sorted((kept | own).items()))
        self._carried = {at: c for at, c in self._carried.items() if at not in columns} | sides
        return sides

    def _describe(self, mention: Mention, column: int, cell: Cell, sides: Cells) -> Turn:
        """Add what the headings of a name's row and column say about her role and post."""
        turn = mention.turn
        labels = self._headers.label_tokens(column)
        places = [token.text for token in select(labels, kinds.PLACE)]
        hint = turn.hint
        for at, side in sides.items():
            if self._headers.says(at, _PLACES):
                places.append(quote(side.tokens))
            elif at < column and not self._headers.label(at).endswith(("村", "社区", "单位")):
                labels += select(side.tokens, kinds.LEADER)
                is_post = not self._headers.label(at) or not self._has_marks
                if is_post:
                    places += (token.text for token in select(side.tokens, kinds.PLACE))
            elif at == column + 1 and side.shape == kinds.DIGITS and cell.shape == kinds.NAME:
                hint = re.sub(r"\D", "", side.text)[-4:]  # a phone's end tells namesakes apart
        place = " ".join(filter(None, (self._lines.place, *places, turn.place)))
        turn = replace(turn, where=cell.where, place=place, hint=hint)
        roles = select(labels, "".join(ROLES))
        if roles and not turn.role:
            turn = replace(turn, role=ROLES[roles[0].kind], label=roles[0].text)
        if self._headers.says(column, _ABSENTEES):
            turn = replace(turn, is_off=True)
        return replace(turn, role="hidden", label="") if cell.is_hidden else turn

    def _apply_remarks(self, turn: Turn, block: Cells, people: Sequence[Turn]) -> Turn:
        """Apply a remark in another cell of the row, unless it is about somebody by name."""
        for column, cell in block.items():
            is_remark = self._headers.says(column, _REMARKS)
            is_side = column not in self._name_columns and not self._is_mark_column(column)
            if not (is_remark or is_side) or self._headers.says(column, _STATUS):
                continue
            names = {token.text for token in select(cell.tokens, kinds.NAME)}
            is_negative = is_remark and NEGATION.search(cell.text)
            is_stand_in = names and re.search("[替代顶换调]班", self._headers.label(column))
            is_doubt = cell.has(REMARK_KINDS) or is_negative or is_stand_in
            if not is_doubt or cell.text == "无":
                continue
            if not names.isdisjoint([turn.name, *(person.name for person in people)]):
                continue
            if says_leave(cell.tokens) and len(people) == 1 and not self._has_marks:
                return turn if turn.role else replace(turn, is_off=True)
            turn = replace(turn, remark=quote(cell.tokens))
        return turn

    def _list_row_slots(self, column: int, sides: Cells) -> list[Slot]:
        """Return the days and shifts that a row's side cells give the name in ``column``."""
        cells = {at: cell for at, cell in sides.items() if self._states_duty_time(at, cell)}
        date_columns = [at for at, cell in cells.items() if cell.has(kinds.DATE)]
        if len(date_columns) > 1:
            return self._join_dates(cells, date_columns)
        if sum(cell.has(kinds.WEEKDAY) for cell in cells.values()) > 1:
            return build_slots([token for cell in cells.values() for token in cell.tokens])
        # In 11月2日 | 上午 | 王芳 | 下午 | 李娟, both have the day, but each only her own shift.
        shift_columns = [at for at, cell in cells.items() if cell.has(kinds.SHIFT)]
        own_shift_columns = _find_nearest(column, shift_columns, self._name_columns)
        tokens: list[Token] = []
        for at, cell in cells.items():
            tokens += select(cell.tokens, AXIS_KINDS if at in own_shift_columns else DAY_KINDS)
        if len(cells) > 1:
            tokens = _put_days_first(tokens, cells)
        return build_slots(tokens)

    def _states_duty_time(self, column: int, cell: Cell) -> bool:
        """Check for a day or shift whose heading gives it no other meaning, such as a birthday."""
        other_meanings = (_OTHER_DATES, _REMARKS, _STATUS)
        return cell.has(AXIS_KINDS) and not any(
            self._headers.says(column, pattern) for pattern in other_meanings
        )

    def _join_dates(self, cells: Cells, dated: list[int]) -> list[Slot]:
        """Read a row's several dates: a first and a last day, a week and its day, or a list."""
        first, second = (select(cells[at].tokens, kinds.DATE)[0].slot for at in dated[:2])
        tokens = [token for cell in cells.values() for token in cell.tokens]
        if self._headers.says(dated[1], _END) and first.first and second.first:
            period = Slot(first.first, continue_day(second.first, first.first, is_later=True))
            others = [token for token in tokens if token.kind != kinds.DATE]
            return build_slots([Token(kinds.DATE, "", period), *others])
        if first.last and not second.last:
            return combine(build_slots([token for token in tokens if not token.slot.last]), [first])
        return build_slots(tokens)

    def _place(self, turn: Turn, slots: list[Slot], column: int, block: Cells) -> Iterator[Turn]:
        """Yield the name's own turns, or else one for each mark in her row."""
        is_owner = not self._headers.has(column, DAYS + kinds.SHIFT)
        if not (self._has_marks and is_owner and not self._headers.says(column, _REMARKS)):
            status = self._find_status(column, block)
            turn = self._doubt_unsigned(turn, column, block)
            for slot in self._complete(slots, column):
                own = replace(turn, slot=slot)
                yield from self._apply_mark(own, status) if status else [own]
            return
        end = self._find_end_of_marks(column)
        for at, cell in block.items():
            if column < at < end and self._is_mark_column(at):
                marked = replace(turn, where=cell.where)
                marked = replace(marked, role="hidden", label="") if cell.is_hidden else marked
                # A cell may list days instead of a mark, such as 2日、9日 under 上午.
                is_days = cell.has(DAYS) and not self._headers.has(at, DAYS)
                own_slots = combine(build_slots(cell.tokens), slots) if is_days else slots
                for slot in self._complete(own_slots, at):
                    own = replace(marked, slot=slot)
                    yield from [own] if is_days else self._apply_mark(own, cell)

    def _find_end_of_marks(self, column: int) -> int:
        """Return the next column of names, at which the marks of the name in ``column`` end."""
        others = (at for at in self._name_columns if at > column and not self._is_mark_column(at))
        after_marks = (at for at in others if any(map(self._is_mark_column, range(column, at))))
        return min(after_marks, default=_FAR)

    def _doubt_unsigned(self, turn: Turn, column: int, block: Cells) -> Turn:
        """Doubt a name whose column of attendance is blank, or has somebody else's signature."""
        after = (at for at in self._filled if at > column and self._headers.says(at, _SIGNED))
        at = next(after, None)
        if at is None or turn.remark or turn.is_off or turn.role:
            return turn
        signed = "—"
        if at in block:
            names = [token.text for token in select(block[at].tokens, kinds.NAME)]
            if not names or turn.name in names:
                return turn
            signed = "、".join(names)
        return replace(turn, remark=f"{self._headers.label(at)[:_MAX_MARK]}: {signed}")

    def _find_status(self, column: int, block: Cells) -> Cell | None:
        for at, cell in block.items():
            if at > column and self._headers.says(at, _STATUS):
                return cell
        return None

    def _complete(self, slots: list[Slot], column: int) -> Iterator[Slot]:
        """Add the column's days and shift, then the heading above the row, then the title."""
        for own in slots:
            across = self._headers.slots(column)
            if own.first and not own.last:  # the row's day counts, and 1, 2, 3 number its people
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
        meaning = self._key.read(cell.text)
        mark = re.sub(r"\d{5,}", "…", " ".join(cell.text.split())).upper()[:_MAX_MARK]
        if meaning.kind == "unknown":
            yield replace(turn, mark=mark, mark_words=meaning.words)
        elif meaning.kind != "blank":
            slot = replace(turn.slot, shifts=meaning.shifts or turn.slot.shifts)
            is_off = turn.is_off or meaning.kind == "off"
            yield replace(turn, slot=slot, is_off=is_off, mark_words=mark)


def _put_days_first(tokens: list[Token], cells: Cells) -> list[Token]:
    """Let a row's shift cell hold for all its days, wherever it stands."""
    if any(cell.has(DAYS) and cell.has(kinds.SHIFT) for cell in cells.values()):
        return tokens
    return [*select(tokens, DAY_KINDS), *select(tokens, kinds.SHIFT)]


def _is_narrower(shifts: Sequence[str], others: Sequence[str]) -> bool:
    """Return whether a column's 上午 divides a row's 8:30-17:00 or 全天."""
    is_wide = any(list_minutes(shift) or "全" in shift for shift in others)
    return bool(shifts) and is_wide and not any("全" in shift for shift in shifts)


def _find_nearest(column: int, others: Sequence[int], name_columns: set[int]) -> list[int]:
    """Pick a name's shift columns from ``others``: on its left, or right if shifts follow names."""
    if not others:
        return []
    first_name = min(name_columns)
    leads = any(at < column for at in others) and not (
        min(others) > first_name and max(others) > max(name_columns)
    )
    side = [at for at in others if (at < column) == leads]
    nearest = min(side, key=lambda at: abs(at - column), default=column)
    return [
        at
        for at in side
        if not any(min(at, nearest) < other < max(at, nearest) for other in name_columns)
    ]


def _find_block_starts(table: Sequence[Row], name_columns: set[int]) -> list[int]:
    """Return the first column of each block that has days and names of its own, side by side."""
    body = [row for row in table if not (row.is_line or row.is_header)]
    day_columns = {at for row in body for at, cell in row.cells.items() if cell.has(DAYS)}
    day_columns -= name_columns

    def is_whole(start: int, end: int) -> bool:
        return all(any(start <= at < end for at in used) for used in (day_columns, name_columns))

    candidates = _find_repeated_heading(table)
    if not candidates and day_columns and name_columns:
        is_day_first = min(day_columns) < min(name_columns)
        candidates = sorted(day_columns if is_day_first else name_columns)
    # Split only where both sides keep a column of days and a column of names.
    starts = [0]
    for column in candidates:
        if is_whole(starts[-1], column) and is_whole(column, _FAR):
            starts.append(column)
    return starts


def _find_repeated_heading(table: Sequence[Row]) -> list[int]:
    """Return the columns that repeat a header's first cell: [2] for 日期 | 姓名 | 日期 | 姓名."""
    for row in table:
        if not row.is_header:
            continue
        first, *others = row.distinct
        twins = [cell for cell in others if cell.text == first.text]
        if twins:  # a merged cell is in several columns, of which the first counts
            return [min(at for at, cell in row.cells.items() if cell is twin) for twin in twins]
    return []
