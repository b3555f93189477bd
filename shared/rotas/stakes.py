"""Tell the unused text that may change a turn's days from prose, which is only shown.

上半月值班表 (rota for the first half of the month) is at stake for a turn on Mondays.
防溺水值班表 (drowning prevention rota) is at stake for nobody.
"""

import re
from datetime import date

from shared.parsing.marks import read_attendance
from shared.rotas import tokens as kinds
from shared.rotas import vocabulary
from shared.rotas.cells import Cell
from shared.rotas.records import Slot, UnusedText
from shared.rotas.tokens import select

_DAYS = kinds.DATE + kinds.WEEKDAY


def title_governs(title: Cell, text: UnusedText, slot: Slot) -> bool:
    """Check for a title that withdraws its rota, or speaks of days that may be this slot's.

    A period such as 寒假 (winter holidays) says nothing new about a turn that has its own date.
    """
    if text.is_pressing or (title.has(_DAYS) and vocabulary.CANCELS.search(text.words)):
        return True
    if any(not token.slot.last for token in select(title.tokens, _DAYS)):
        return _find_weekday(slot) not in _list_weekdays_in_name(title)
    names_period = title.has(_DAYS) or vocabulary.PERIODS.search(text.words)
    return bool(names_period) and not slot.is_one_date


def _list_weekdays_in_name(title: Cell) -> tuple[int, ...]:
    """Return the weekdays of 周末值班表 (weekend rota), but not of 值班表（周六装修） (works)."""
    days = select(title.tokens, _DAYS)
    if len(days) != 1 or title.has(kinds.REMARK_KINDS) or kinds.NEGATION.search(title.text):
        return ()
    following = title.tokens[title.tokens.index(days[0]) + 1 :]
    words = (token.text for token in following if token.kind not in kinds.VENUE + kinds.FILLER)
    # Joined, so that a lone 无 (no) is not taken for the ordinary word of an empty cell.
    is_name = following and not vocabulary.ORDINARY.sub("", "".join(words) + "表")
    return days[0].slot.weekdays if is_name else ()


def _find_weekday(slot: Slot) -> int | None:
    """Return the weekday of a slot's one date, if the sheet gives its year and month."""
    if not slot.first or slot.last:
        return None
    month = slot.first.month or (slot.months[0] if len(slot.months) == 1 else 0)
    try:
        return date(slot.first.year or slot.year, month, slot.first.day).weekday()
    except ValueError:
        return None


def may_change_turn(cell: Cell, text: UnusedText) -> bool:
    """Check whether words about a person or a task speak of time or absence, unlike 表现积极."""
    return (
        text.is_pressing
        or cell.has(kinds.AXIS_KINDS + kinds.REMARK_KINDS)
        or any(pattern.search(text.words) for pattern in (vocabulary.CANCELS, vocabulary.PERIODS))
    )


def is_figure_or_mark(cell: Cell) -> bool:
    """Check for a number, a yes or no, or a mark such as △. A phone number is none."""
    is_short = re.fullmatch(r"\d{1,4}(?:\.\d+)?|[^\w\s/—-]|[a-z是否]", cell.text)
    return bool(is_short) or read_attendance(cell.text).certain is not None
