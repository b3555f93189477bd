"""Ask about dates without a year that seem to run over New Year.

One year for a whole table would put 12月28日 and the next row's 1月5日 almost a year apart. The
same holds for the columns 12月 and 1月. An answer is the year before New Year, or KEEP if all the
dates are in the table's year.
"""

import re
from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from shared.imports.choices import KEEP, Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.parsing.partial_dates import When, split_when

_FIRST_MONTHS = range(1, 4)
_LAST_MONTHS = range(10, 13)
_HALF_YEAR = 6
# A title such as 2026年春节慰问 (Spring Festival visits) names the later of the two years.
_FESTIVAL = re.compile("春节|元旦|两节|新春")


class DateCell(NamedTuple):
    row: int
    text: str
    when: When


class Crossing(NamedTuple):
    """A column's dates on each side of New Year."""

    heading: Heading
    before: Sequence[DateCell]
    after: Sequence[DateCell]


def count_new_years(months: Sequence[int]) -> list[int]:
    """Count the New Years up to each month. A step back by six months or more is one.

    >>> count_new_years([11, 12, 1, 2]), count_new_years([3, 2, 1])
    ([0, 0, 1, 1], [0, 0, 0])
    """
    counts = [0]
    for first, second in pairwise(months):
        counts.append(counts[-1] + (first - second >= _HALF_YEAR))
    return counts


def find_only_year(layout: Layout) -> int:
    """Return the year that all dates without one would get, or 0."""
    if layout.headings_of("year") or "year" in layout.section_fields:
        return 0
    texts = [item.text for item in layout.stated.get("year", ())]
    texts.append(layout.choices.constants.get("year", ""))
    years = {int(text[:4]) for text in texts if text[:4].isdecimal()}
    return min(years) if len(years) == 1 else 0


def find_crossing(heading: Heading, texts: Mapping[int, str]) -> Crossing | None:
    """Divide a column's texts, given by row, if they are in order or all lie in winter.

    A year's list by person starts again with each person, and so is in neither case.
    """
    dates = {text: split_when(text)[0] for text in set(texts.values())}
    cells = [DateCell(row, text, dates[text]) for row, text in texts.items() if dates[text].month]
    months = [cell.when.month for cell in cells]
    falls = [index for index in range(1, len(months)) if months[index] < months[index - 1]]
    match falls:
        case [index] if months[index - 1] in _LAST_MONTHS and months[index] in _FIRST_MONTHS:
            return Crossing(heading, cells[:index], cells[index:])
    late = [cell for cell in cells if cell.when.month in _LAST_MONTHS]
    early = [cell for cell in cells if cell.when.month in _FIRST_MONTHS]
    is_winter = falls and late and early and len(late) + len(early) == len(cells)
    return Crossing(heading, late, early) if is_winter else None


def ask_about_rows(
    layout: Layout, crossing: Crossing, year: int, this_year: int | None = None
) -> Question | None:
    """Ask which dates are in the table's ``year``. An answer writes another year into the rest."""
    position = crossing.heading.position
    key = f"new year in {layout.address(layout.header[-1].number, position)}"
    if key in layout.answers:
        return None
    last = crossing.before[-1]
    first = crossing.after[0]
    pairs = [(year - 1, year)]
    if this_year is None or year < this_year:
        is_festival = _FESTIVAL.search(" ".join(layout.titles))
        pairs.insert(1 if is_festival else 0, (year, year + 1))
    options = []
    for earlier, later in (*pairs, (year, year)):
        if last.when.year not in (0, earlier) or first.when.year not in (0, later):
            continue
        edits = {
            layout.address(cell.row, position): f"{own}年{cell.text}"
            for cells, own in ((crossing.before, earlier), (crossing.after, later))
            for cell in cells
            if not cell.when.year and own != year
        }
        options.append(
            _offer(key, When(earlier, last.when.month), When(later, first.when.month), edits)
        )
    if not any(option.choices.cells for option in options):
        return None
    return _ask(key, last.text, options)


def settle_first_year(layout: Layout, heading: str, months: Sequence[int]) -> int:
    """Return the year of the first of some monthly columns, or ask for it and return 0."""
    key = f"first year of {layout.reference(layout.header[0].number)}"
    if YEAR_IN_TEXT.fullmatch(answered := layout.answers.get(key, "")):
        return int(answered)
    stated = YEAR_IN_TEXT.findall(" ".join([layout.sheet_name, *layout.titles]))
    years = dict.fromkeys(int(year) - back for year in stated for back in (0, 1))
    passed = count_new_years(months)[-1]
    options = [
        _offer(key, When(year, months[0]), When(year + passed, months[-1]), {}) for year in years
    ]
    layout.ask(_ask(key, heading, options)._replace(typed=("answers", key)))
    return 0


def _offer(key: str, earlier: When, later: When, edits: dict[str, str]) -> Option:
    zh = f"{earlier.year}年{earlier.month}月，{later.year}年{later.month}月"
    en = f"{earlier.period} and {later.period}"
    value = KEEP if earlier.year == later.year else str(earlier.year)
    return Option(zh, en, Choices(cells=edits, answers={key: value}))


def _ask(key: str, text: str, options: Sequence[Option]) -> Question:
    zh = f"日期可能跨年。“{text}”是哪一年？"
    en = f"The dates may run over New Year. Which year is “{text}” in?"
    return Question(key, zh, en, options)
