"""Add up the time between a row's starts and ends, and ask where that is not clear.

8:30-11:30 and 14:00-16:30 make 330 minutes. For 9:00-2:00, the user is asked whether it ends that
afternoon or the next day.
"""

from collections.abc import Sequence
from datetime import date

from services.volunteers.imports.earlier_hours.operations.time_cells import (
    Moment,
    find_certain_span,
)
from shared.imports.importer import ParsedRow
from shared.imports.questions import Question, answer
from shared.parsing.clock_times import DAY_MINUTES, Times, list_ranges
from shared.parsing.dates import DayUnreadable
from shared.parsing.times_of_day import TimesUnclear
from shared.refusal import Invalid

Span = tuple[Moment | None, Moment | None]
_NEXT_DAY = "next day"
_MORNING = "morning"
_AFTERNOON = "afternoon"
_LABELS = {_AFTERNOON: ("当天下午或晚上", "Later that day"), _NEXT_DAY: ("次日", "The next day")}
_ONCE = "once"
_ADD = "add"


class HalfSpan(Invalid):
    zh = "{time} 缺少对应的开始或结束时间。请补填，或清空这一段。"
    en = "{time} lacks its start or its end. Fill that in, or clear this time."


class EndBeforeStart(Invalid):
    zh = "结束时间早于开始时间。请用 24 小时制；跨夜的请写上日期或“次日”。"
    en = "The end is before the start. Use the 24-hour clock, with dates for an overnight shift."


class SpansOverlap(Invalid):
    zh = "这一行的几个时段互相重叠，请核对起止时间。"
    en = "The times in this row overlap. Check their starts and ends."


def sum_spans(spans: Sequence[Span], row: ParsedRow, field: str) -> int:
    """Return the minutes of one day's spans. Raises the errors above."""
    # ``added`` is the plain sum, ``covered`` counts overlaps once, ``reached`` is the latest end.
    added = covered = reached = 0
    for start, end in sorted(locate_span(span, row, field) for span in spans):
        added += end - start
        covered += max(end - max(start, reached), 0)
        reached = max(reached, end)
    key = "overlapping times" + f" in {row.sheet}" * bool(row.sheet)
    if added == covered:
        return added
    labels = {
        _ONCE: ("重叠的时间只计一次", "Count the shared time once"),
        _ADD: ("是不同的日子或早晚，全部相加", "Different days or am and pm: add them"),
    }
    wording = "这些行的时段有重叠，如何计算？", "The times in these rows overlap. What counts?"
    return added if row.choose(SpansOverlap(field=field), key, wording, labels) == _ADD else covered


def locate_span(span: Span, row: ParsedRow, field: str) -> tuple[int, int]:
    """Return a span's start and end in minutes, on one scale for all days."""
    start, end = span
    if start is None or end is None:
        raise HalfSpan(field="end" if start else "start", time=str(start or end))
    if not (start.when.day and end.when.day):
        return find_certain_span(start.clock, end.clock) or _choose_span(start, end, row, field)
    # Only the difference matters. 2000 is a leap year, so 29 February is valid in it.
    year = start.when.year or end.when.year or 2000
    try:
        first, last = (
            date(when.year or year, when.month, when.day).toordinal() * DAY_MINUTES + minute
            for when, minute in ((start.when, start.minute), (end.when, end.minute))
        )
    except ValueError:
        raise DayUnreadable(field=field) from None
    if last < first:
        raise EndBeforeStart(field=field)
    return first, last


def _choose_span(start: Moment, end: Moment, row: ParsedRow, field: str) -> tuple[int, int]:
    """Return the meaning that the user chose for two times, or ask."""
    key = f"end of {start}-{end}"
    spans = sorted(list_ranges(start.clock, end.clock))
    is_start_unclear = spans[0][0] != spans[-1][0]
    options = []
    for first, last in spans:
        if is_start_unclear:
            value = _MORNING if first < DAY_MINUTES // 2 else _AFTERNOON
            zh = en = str(Times(first, last))
        elif last < DAY_MINUTES or (last == DAY_MINUTES and end.minute):
            value = _AFTERNOON
            zh, en = _LABELS[value]
        else:
            value = _NEXT_DAY
            zh, en = _LABELS[value]
        if row.answers.get(key) == value:
            return first, last
        hours = round((last - first) / 60, 2)
        options.append(answer(key, value, f"{zh} → {hours:g} 小时", f"{en} → {hours:g} h"))
    if is_start_unclear:
        zh = f"{start}–{end} 是什么时候开始的？"
        en = f"When does {start}–{end} start?"
        raise TimesUnclear(field=field).asking(Question(key, zh, en, options))
    zh = f"{start}–{end} 是什么时候结束的？"
    en = f"When does {start}–{end} end?"
    # A ``group`` lets the page answer all such questions at once with their first option.
    is_night = len(options) == 1 and end.minute < DAY_MINUTES // 2
    group = ("都是跨夜的，次日结束", "All of these end the next day") if is_night else None
    raise EndBeforeStart(field=field).asking(Question(key, zh, en, options, group=group))
