"""Ask about dates without a year that seem to run over New Year.

One year for the whole table would put 12月28日 and the next row's 1月5日 almost a year apart.
"""

from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from shared.imports.choices import Choices
from shared.imports.layout import Layout
from shared.imports.questions import Option, Question
from shared.parsing.partial_dates import When, split_when

_FIRST_MONTHS = range(1, 4)
_LAST_MONTHS = range(10, 13)


class _DateCell(NamedTuple):
    address: str
    text: str
    when: When


def ask_about_new_year(layout: Layout) -> None:
    """Ask on the review page which dates are in the table's year. An answer edits the others."""
    key = f"new year in {layout.key}"
    year = _find_only_year(layout)
    if not (layout.is_on_page and year) or key in layout.answers:
        return
    before, after = _split_at_new_year(_list_dates(layout))
    if not (before and after):
        return
    last = before[-1]
    first = after[0]
    options = []
    for earlier, later in ((year, year + 1), (year - 1, year), (year, year)):
        if last.when.year not in (0, earlier) or first.when.year not in (0, later):
            continue
        edits = {
            cell.address: f"{own}年{cell.text}"
            for cells, own in ((before, earlier), (after, later))
            for cell in cells
            if not cell.when.year and own != year
        }
        zh = f"{earlier}年{last.when.month}月，{later}年{first.when.month}月"
        en = f"{earlier}-{last.when.month:02} and {later}-{first.when.month:02}"
        options.append(Option(zh, en, Choices(cells=edits, answers={key: en})))
    if any(option.choices.cells for option in options):
        zh = f"日期可能跨年：“{last.text}”和“{first.text}”各是哪一年？"
        en = (
            f"The dates may run over New Year. In which years are “{last.text}” and “{first.text}”?"
        )
        layout.ask(Question(key, zh, en, options))


def _find_only_year(layout: Layout) -> int:
    """Return the year that all dates without one would get, or 0."""
    if layout.headings_of("year") or "year" in layout.section_fields:
        return 0
    texts = [item.text for item in layout.stated.get("year", ())]
    texts.append(layout.choices.constants.get("year", ""))
    years = {int(text[:4]) for text in texts if text[:4].isdecimal()}
    return min(years) if len(years) == 1 else 0


def _list_dates(layout: Layout) -> list[_DateCell]:
    cells = []
    for heading in layout.headings_of("date")[:1]:
        dates = {text: split_when(text)[0] for text in set(layout.texts(heading))}
        for line in layout.data:
            text = heading.text_in(line)
            if dates[text].month:
                address = layout.address(line.number, heading.position)
                cells.append(_DateCell(address, text, dates[text]))
    return cells


def _split_at_new_year(cells: Sequence[_DateCell]) -> tuple[list[_DateCell], list[_DateCell]]:
    """Return the dates before and after New Year, if they are in order or all lie in winter.

    A year's list by person starts again with each person, and so is in neither case.
    """
    months = [cell.when.month for cell in cells]
    falls = [at for at, (one, next_) in enumerate(pairwise(months), 1) if next_ < one]
    match falls:
        case [at] if months[at - 1] in _LAST_MONTHS and months[at] in _FIRST_MONTHS:
            return [*cells[:at]], [*cells[at:]]
    late = [cell for cell in cells if cell.when.month in _LAST_MONTHS]
    early = [cell for cell in cells if cell.when.month in _FIRST_MONTHS]
    is_winter = bool(falls) and len(late) + len(early) == len(cells)
    return (late, early) if is_winter else ([], [])
