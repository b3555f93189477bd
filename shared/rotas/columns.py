"""Tell what each column of a rota's table holds: names, marks, days, remarks or other details."""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

from shared.rotas import tokens as kinds
from shared.rotas.cells import Cell, Row
from shared.rotas.headers import Headers
from shared.rotas.structure import DAYS, NO_PEOPLE, find_name_columns
from shared.rotas.tokens import AXIS_KINDS

# These patterns match a column's heading. Remarks include changes of shift: 备注, 换班.
REMARKS = re.compile("备注|说明|[替代顶换调]班|变动|remark|note")
STAND_INS = re.compile("[替代顶]班")
ABSENTEES = re.compile("请假|缺[勤席岗]|休息人")
# Attendance: 出勤 and 是否到岗, but not 出勤人员 (the people) or 到岗时间 (the time).
STATUS = re.compile("[出考]勤(?![人次天])|状态|[到在]岗(?!时)|是否")
SIGNED = re.compile(f"{STATUS.pattern}|签到")
# Dates and numbers that are not the day of duty: 农历 (lunar date), 出生 (born), 序号 (row number).
_OTHER_DATES = re.compile("农历|出生|加入|入[队党]|登记|注册|填[报表]|更新|[合小总]计|时长|序号")
VENUES = re.compile("地点|岗位|点位|场所|值[班勤]点|站点")
# The last day of a range: 结束日期.
END = re.compile("结束|截止|终止|止$")
# The number of a row's people or turns: 人数, 次数.
COUNTS = re.compile("[次天人]数|.场次|shifts")
# Details that say nothing about when somebody serves: 电话 (phone), 年龄 (age), 次数 (count).
DETAILS = re.compile(
    f"{NO_PEOPLE.pattern}|{_OTHER_DATES.pattern}|{VENUES.pattern}|{SIGNED.pattern}"
    f"|{COUNTS.pattern}|电话|手机|联系|年龄|身份|编号|地址|政治|签[名字退]|phone|number"
)
WHEN = re.compile("日期|星期|时间|时段|班次|周次")
MAX_MARK = 20
_FAR = 10**6  # beyond every column
Cells = dict[int, Cell]


class Columns:
    """A table's columns. The caller adds each header row to ``headers`` as it reads down.

    A table may repeat its columns, for example to put the two halves of a month side by side.
    ``blocks`` has the range of each repetition.
    """

    def __init__(self, table: Sequence[Row]) -> None:
        self.with_names = find_name_columns(table)
        self.headers = Headers(self.with_names)
        starts = _find_block_starts(table, self.with_names)
        self.blocks = [range(start, end) for start, end in pairwise([*starts, _FAR])]
        self.has_marks = self._find_marks(table)
        body = [row for row in table if not (row.is_line or row.is_header)]
        self.filled = sorted({column for row in body for column in row.cells})
        self.names_beside = _count_names_beside(body)

    def _find_marks(self, table: Sequence[Row]) -> bool:
        """Return whether the columns of days and shifts hold marks, and not names."""
        headers = Headers(self.with_names)
        balance = 0
        is_continued = False
        for row in table:
            if row.is_header:
                headers.add(row, is_continued=is_continued)
            elif not row.is_line:
                for column, cell in row.cells.items():
                    if headers.has(column, DAYS + kinds.SHIFT) and not cell.has(kinds.DIGITS):
                        # A name outweighs three other cells.
                        balance += -3 if cell.has(kinds.NAME) else 1
            is_continued = row.is_header
        return balance > 0

    def holds_marks(self, column: int) -> bool:
        return self.has_marks and self.headers.has(column, DAYS + kinds.SHIFT)

    def is_aside(self, column: int) -> bool:
        """Return whether a column has remarks or signatures, which are about the row's people."""
        is_signed = self.headers.says(column, SIGNED)
        is_turn = self.headers.has(column, DAYS + kinds.SHIFT)
        return self.headers.says(column, REMARKS) or (is_signed and not is_turn)

    def drop_other_slots(self, column: int, row: Cells) -> Cells:
        """Return a row without the cells under other days or shifts than those of ``column``.

        In a calendar, 休息 (closed) under Saturday says nothing about the name under Friday.
        """
        if not self.headers.has(column, DAYS + kinds.SHIFT):
            return row
        own = self.headers.slots(column)
        # A last heading such as 下午 also covers the blanks after it, which have no day.
        kind = DAYS if self.headers.has(column, DAYS) else DAYS + kinds.SHIFT
        return {
            at: cell
            for at, cell in row.items()
            if not self.headers.has(at, kind) or self.headers.slots(at) == own
        }

    def states_duty_time(self, column: int, cell: Cell) -> bool:
        """Check for a day or shift whose heading gives it no other meaning, such as a birthday."""
        other_meanings = (_OTHER_DATES, REMARKS, STATUS)
        return cell.has(AXIS_KINDS) and not any(
            self.headers.says(column, pattern) for pattern in other_meanings
        )

    def find_end_of_marks(self, column: int) -> int:
        """Return the next column of names, at which the marks of the name in ``column`` end."""
        others = (at for at in self.with_names if at > column and not self.holds_marks(at))
        after_marks = (at for at in others if any(map(self.holds_marks, range(column, at))))
        return min(after_marks, default=_FAR)


def _count_names_beside(body: Sequence[Row]) -> Counter[Cell]:
    """Count the names in each cell's rows, and in the undated rows that continue its day."""
    counts: Counter[Cell] = Counter()
    dated: list[Cell] = []
    for row in body:
        if row.has(DAYS):
            dated = row.distinct
        name_count = sum(cell.shape.count(kinds.NAME) for cell in row.distinct)
        counts.update(dict.fromkeys((*dated, *row.distinct), name_count))
    return counts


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
