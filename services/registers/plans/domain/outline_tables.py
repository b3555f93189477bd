"""Propose items and targets from a table: a schedule, a list of tasks or a list of indicators."""

import re
from collections.abc import Iterator, Sequence

from services.registers.plans.domain.outline import (
    ItemProposal,
    Months,
    Rows,
    Source,
    TargetProposal,
)
from services.registers.plans.domain.outline_dates import is_schedule, read_digit_period
from services.registers.plans.domain.outline_items import find_months
from services.registers.plans.domain.outline_markers import find_markers
from services.registers.plans.domain.outline_targets import find_targets
from services.registers.plans.domain.outline_text import fold
from services.registers.plans.domain.outline_titles import cut_title
from shared.parsing.numbers import number_in

_TIME = re.compile("时间|时限|期限|月份|季度|进度|日期|(?i:when|month|date|deadline|time)")
_WORK = (
    re.compile("名称|事项|任务|项目|指标$|(?i:task|activity|item|indicator)"),
    re.compile("内容|工作|活动|措施|安排|(?i:work|action)"),
)
_GOAL = re.compile("目标|数量|(?i:target)")
_BASELINE = re.compile("基[期数]|现状|完成值|实际|(?i:baseline)")
_UNIT = re.compile("(?:计量)?单位|(?i:unit)")
_BRACKETED = re.compile(r"\(([^()]{1,4})\)$")

Row = tuple[ItemProposal | None, list[TargetProposal]]


def read_table(rows: Rows, block: int, section: int | None) -> Iterator[Row]:
    """Yield each item with its targets. A table that lists no work yields only targets."""
    header = next((at for at, row in enumerate(rows[:3]) if _is_header([c.text for c in row])), -1)
    headings = ["".join(fold(cell.text).split()) if header >= 0 else "" for cell in rows[header]]
    time, work = _find_columns(rows[header + 1 :], headings)
    merged: dict[int, tuple[int, Source]] = {}
    for at in range(header + 1, len(rows)):
        cells = [Source(block, 0, cell.text, (at, column)) for column, cell in enumerate(rows[at])]
        merged |= {
            column: (at + cell.rows, cells[column])
            for column, cell in enumerate(rows[at])
            if cell.text
        }
        when = [merged[time][1]] if time in merged and at < merged[time][0] else []
        others = [
            cell
            for column, cell in enumerate(cells)
            if column != work and not _BASELINE.search(headings[column])
        ]
        targets = [target for cell in others for target in find_targets(cell)]
        if work is None or not cells[work].words or cells[work].words in ("合计", "总计"):
            yield None, targets
            continue
        targets += _read_goals(cells, headings, cells[work].words)
        for source in _split_cell(cells[work]):
            months = find_months(when) or _months_in_digits(when) or find_months([source])
            item = ItemProposal(cut_title(source.words), source, block, section, months)
            named = [target._replace(subject=target.subject or item.title) for target in targets]
            yield item, [*find_targets(source), *named]
            targets = []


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
    """Return the columns of the time (or -1) and the work, by their headings or their contents."""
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
        amount = number_in(number + "万" * unit.startswith("万"))
        if amount is not None:
            year = re.search("20[0-9]{2}", heading)
            sign = cell.words[0]
            yield TargetProposal(
                amount,
                unit.removeprefix("万"),
                cut_title(name),
                cell,
                bound="at_least" if sign in "≥>" else "at_most" if sign in "≤<" else "exact",
                by_year=int(year[0]) if year else None,
                quantity=cell.words + unit,
            )
