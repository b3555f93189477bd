"""Propose items and targets from a table: a schedule, a list of tasks or a list of indicators.

Under the headings 时间 | 工作任务, the row 3月 | 举办培训班2期 gives an item for March with a
target of 2 期.
"""

import re
from collections.abc import Iterator, Sequence

from services.registers.planning.plans.domain.outline import (
    Bound,
    ItemProposal,
    Months,
    Rows,
    Source,
    TargetProposal,
)
from services.registers.planning.plans.domain.outline_dates import is_schedule, read_digit_period
from services.registers.planning.plans.domain.outline_markers import find_markers
from services.registers.planning.plans.domain.outline_months import find_months
from services.registers.planning.plans.domain.outline_targets import find_targets
from services.registers.planning.plans.domain.outline_text import fold
from services.registers.planning.plans.domain.outline_titles import cut_title
from shared.parsing.numbers import number_in

_TIME = re.compile("时间|时限|期限|月份|季度|进度|日期|(?i:when|month|date|deadline|time)")
# Headings of the column of work, in order of preference: 任务名称 before 主要内容.
_WORK = (
    re.compile("名称|事项|任务|项目|指标$|(?i:task|activity|item|indicator)"),
    re.compile("内容|工作|活动|措施|安排|(?i:work|action)"),
)
_GOAL = re.compile("目标|数量|(?i:target)")
# The heading of a column of past values: 基期值 or 2025年实际, but not 目标值.
_BASELINE = re.compile("基[期数]|现状|完成值|实际|(?i:baseline)")
_UNIT = re.compile("(?:计量)?单位|(?i:unit)")
_BOUND_BY_SIGN: dict[str, Bound] = {
    "≥": "at_least",
    ">": "at_least",
    "≤": "at_most",
    "<": "at_most",
}
# A unit at the end of a heading or a name: 目标(万人), but not (一)目标.
_BRACKETED = re.compile(r"\(([^()]{1,4})\)$")

Row = tuple[ItemProposal | None, list[TargetProposal]]


def read_table(rows: Rows, block: int, section: int | None) -> Iterator[Row]:
    """Yield each item with its targets. A table that lists no work yields only targets.

    ``rows`` is a full grid, in which a merged cell has its text at its top left only. ``block`` and
    ``section`` are the indexes of the table and of its outermost heading among the plan's blocks.
    """
    first_row, headings = _read_header(rows)
    time_column, work_column = _find_columns(rows[first_row:], headings)
    time_cells: list[Source] = []  # the cell that dates the current row, if there is one
    time_end = 0  # the first row below that cell, which may be merged over several rows
    for at in range(first_row, len(rows)):
        cells = [Source(block, 0, cell.text, (at, column)) for column, cell in enumerate(rows[at])]
        if time_column >= 0 and cells[time_column].words:
            time_cells = [cells[time_column]]
            time_end = at + rows[at][time_column].rows
        if at >= time_end:
            time_cells = []
        targets = _find_targets_beside(work_column, cells, headings)
        if work_column is None or cells[work_column].words in ("", "合计", "总计"):
            yield None, targets
            continue
        work = cells[work_column]
        targets += _read_goals(cells, headings, work.words)
        for source in _split_cell(work):
            months = (
                find_months(time_cells) or _months_in_digits(time_cells) or find_months([source])
            )
            item = ItemProposal(cut_title(source.words), source, block, section, months)
            named = [target._replace(subject=target.subject or item.title) for target in targets]
            yield item, [*find_targets(source), *named]
            targets = []  # the other cells' targets go to the row's first item only


def _read_header(rows: Rows) -> tuple[int, list[str]]:
    """Return the index of the first row of data, and the headings, which are "" if it has none."""
    for at, row in enumerate(rows[:3]):
        if _is_header([cell.text for cell in row]):
            return at + 1, ["".join(fold(cell.text).split()) for cell in row]
    return 0, [""] * len(rows[-1])


def _find_targets_beside(
    work_column: int | None, cells: Sequence[Source], headings: Sequence[str]
) -> list[TargetProposal]:
    """Return the targets in a row's cells, except in the work's own cell and in baselines."""
    targets: list[TargetProposal] = []
    for column, cell in enumerate(cells):
        if column != work_column and not _BASELINE.search(headings[column]):
            targets.extend(find_targets(cell))
    return targets


def _months_in_digits(cells: Sequence[Source]) -> Months | None:
    for cell in cells:
        if period := read_digit_period(cell.words):
            return Months(period.first, period.last, cell, period.year, period.ends_next_year)
    return None


def _is_header(texts: Sequence[str]) -> bool:
    texts = ["".join(text.split()) for text in texts if text]
    names_work = any(pattern.search(text) for pattern in _WORK for text in texts)
    is_short = all(len(text) <= 16 and not is_schedule(text) for text in texts)
    return len(texts) > 1 and names_work and is_short


def _find_columns(rows: Rows, headings: Sequence[str]) -> tuple[int, int | None]:
    """Return the columns of the time (or -1) and the work, by their headings or their contents.

    Without a heading, the time column is the one with the most cells that only name a time. Among
    equally preferred work headings, the column with the most filled cells wins. If no heading names
    the work, it is the column with the most text, but only in a table that has a time column.
    """
    columns = range(len(headings))
    schedules = [sum(is_schedule(row[column].text) for row in rows) for column in columns]
    time = next((column for column in columns if _TIME.search(headings[column])), -1)
    if time < 0 and any(schedules):
        time = schedules.index(max(schedules))
    others = [column for column in columns if column != time]
    for pattern in _WORK:
        if named := [column for column in others if pattern.search(headings[column])]:
            return time, max(named, key=lambda column: sum(bool(row[column].text) for row in rows))
    if time < 0 or not others:
        return time, None
    return time, max(others, key=lambda column: sum(len(row[column].text) for row in rows))


def _split_cell(cell: Source) -> Iterator[Source]:
    """Yield the numbered parts of a cell, or the whole cell."""
    # Read the cell as one line, so that the positions of its numbers are offsets in the cell.
    markers = find_markers([cell.words.replace("\n", "。")])[0]
    if len(markers) < 2 or markers[0].start:
        yield cell
        return
    for marker, end in zip(markers, [*(after.start for after in markers[1:]), None], strict=True):
        words = cell.words[marker.end : end]
        if words.strip():
            start = marker.end + len(words) - len(words.lstrip())
            yield cell._replace(start=start, words=words.strip())


def _read_goals(
    cells: Sequence[Source], headings: Sequence[str], name: str
) -> Iterator[TargetProposal]:
    """Yield the bare numbers under a heading such as 2025年目标, if the table states their unit."""
    units = [
        cell.words for cell, head in zip(cells, headings, strict=True) if _UNIT.fullmatch(head)
    ]
    for cell, heading in zip(cells, headings, strict=True):
        number = fold(cell.words).lstrip("≥>≤<")
        if not _GOAL.search(heading) or not re.fullmatch("[0-9.,]+万?", number):
            continue
        bracketed = _BRACKETED.search(heading) or _BRACKETED.search(fold(name[-6:]))
        unit = bracketed[1] if bracketed else next((unit for unit in units if len(unit) <= 3), "")
        # Move the scale from the unit into the amount: 1.2 under 万人 is 12,000 人.
        amount = number_in(number + "万" * unit.startswith("万"))
        if amount is not None:
            year = re.search("20[0-9]{2}", heading)
            sign = cell.words[0]
            yield TargetProposal(
                amount,
                unit.removeprefix("万"),
                cut_title(name),
                cell,
                bound=_BOUND_BY_SIGN.get(sign, "exact"),
                by_year=int(year[0]) if year else None,
                quantity=cell.words + unit,
            )
