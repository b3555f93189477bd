"""Read and compare whole columns of a table, before its rows are built."""

import re
from collections.abc import Callable, Sequence
from itertools import islice

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.headings import (
    TIME_WORD,
    WEEKDAY,
    Meaning,
)
from shared.imports.captions import TITLE
from shared.imports.choices import SKIP, Choices
from shared.imports.columns import has_text
from shared.imports.layout import Heading, Layout, Statement
from shared.imports.questions import Tick
from shared.imports.rows import mask_long_numbers
from shared.imports.units import split_unit
from shared.parsing.durations import DURATION_IN_TEXT, read_minutes
from shared.parsing.numbers import HOURS, MINUTES
from shared.spreadsheets.number_formats import Money

# The fields that state a row's duration. "recognised" is approved hours, and "credit" and
# "honorary" are 信用时长 and 荣誉时长. Some callers use the first that a table has.
DURATION_FIELDS = ("recognised", "hours", "minutes", "total", "credit", "honorary")
# Times of day, where "times" is a range such as 9:00-11:30. Callers unpack them in this order.
SPAN_FIELDS = ("start", "end", "times")
SAMPLE_SIZE = 200
# Matches "每次2小时" (2 hours each); not "每次不超过2小时" (at most 2 hours each).
_NOTED_LENGTH = re.compile(
    rf"[每一](个?半天|[次场班天])[^\d，。；不最超]{{0,6}}?({DURATION_IN_TEXT})"
)
_OFFERED = {
    "name": ("时长记给此人", "gets the hours"),
    "date": ("服务日期", "Date"),
    "title": ("活动名称", "Activity"),
    "amounts": ("计入时长", "counts as hours"),
}

Meanings = dict[Heading, Meaning]


def filled(layout: Layout, heading: Heading) -> list[str]:
    return [text for text in layout.texts(heading) if has_text(text)]


def people_in_rows(layout: Layout) -> list[str]:
    """Return the name in each row, or in the row above where it is blank."""
    headings = layout.headings_of("name") or layout.headings_of("number")
    if not headings:
        return [""] * len(layout.data)
    people = [""]
    for text in layout.texts(headings[0]):
        people.append(people[-1] if text in ("", "同上", "〃") else text)
    return people[1:]


def label(headings: Sequence[Heading]) -> str:
    """Name some columns in a question or warning."""
    names = [mask_long_numbers(" ".join(item.parts) or item.name)[:30] for item in headings[:4]]
    return ", ".join(names) + " …" * (len(headings) > 4)


def choose(headings: Sequence[Heading], field: str) -> Choices:
    return Choices({heading.name: field for heading in headings})


def unchosen(layout: Layout) -> list[Heading]:
    """List the unused columns, except those that the user left out."""
    return [item for item in layout.headings_of("") if not layout.is_chosen(item)]


def tick_column(layout: Layout, heading: Heading, field: str, *, is_on: bool = True) -> Tick:
    """Build a checkbox that gives a column a meaning, as in "Visited on 6 May → Date".

    ``is_on`` is the guessed answer. The column is also added to ``layout.needs_no_proposal``, so
    that later steps propose nothing else for it. The caller must put the checkbox in the offers or
    a question.
    """
    text = f"{heading.label} {''.join(filled(layout, heading)[:1])[:20]}"
    (zh, en) = _OFFERED[field]
    on = choose([heading], field)
    off = choose([heading], "")
    layout.needs_no_proposal.add(heading.name)
    return Tick(f"{text} → {zh}", f"{text} → {en}", on, off, is_on)


def usable_titles(layout: Layout) -> list[str]:
    """List the titles unless the user left them out. They may give a date and an activity."""
    return [] if layout.choices.headings.get(TITLE) == "" else layout.titles


def offer_title(layout: Layout, text: str, field: str, value: str, *, is_on: bool = True) -> None:
    """Offer a value in a title for all rows, or apply it once it is accepted."""
    key = f"{field} of {layout.key}"
    (zh, en) = _OFFERED[field]
    if layout.answers.get(key) == value:
        layout.stated[field] = [Statement(TITLE, value)]
    elif key not in layout.answers:
        on = Choices(answers={key: value})
        off = Choices(answers={key: SKIP})
        layout.offers.append(Tick(f"“{text}” → {zh}", f"“{text}” → {en}", on, off, is_on))


def noted_lengths(layout: Layout) -> list[str]:
    """List the lengths of one service that titles and notes state, as texts such as "2小时"."""
    lengths = _NOTED_LENGTH.findall("；".join([*layout.titles, *layout.notes]))
    # The length of a day is not that of a half-day (半天), nor the reverse.
    has_half_days = any("半天" in heading.label for heading in layout.headings)
    other_spans = ("天",) if has_half_days else ("半天", "个半天")
    texts = [text for span, text in lengths if span not in other_spans]
    return [text for text in dict.fromkeys(texts) if read_minutes(text)]


def is_in_minutes(heading: Heading) -> bool:
    units = (split_unit(part)[1] for part in heading.parts)
    return any(unit.startswith(("分", "min")) for unit in units)


def column_minutes(layout: Layout, heading: Heading) -> list[int | None]:
    """Read a column for comparison with others, ignoring a unit that captions give to all."""
    unit = MINUTES if is_in_minutes(heading) else HOURS
    return [read_minutes(text, unit) if text else None for text in layout.texts(heading)]


def holds(layout: Layout, heading: Heading, is_kind: Callable[[str], object]) -> bool:
    """Check that a column has texts, and ``is_kind`` accepts at least half of a sample of them."""
    texts = filter(has_text, map(heading.text_in, layout.data))
    sample = [text for text in islice(texts, SAMPLE_SIZE) if text not in ("同上", "〃")]
    return 2 * sum(map(bool, map(is_kind, sample))) >= len(sample) > 0


def holds_weekdays(layout: Layout, heading: Heading) -> bool:
    return heading.label in ("星期", "星期几", "周几", "礼拜") or (
        not TIME_WORD.search(heading.label) and holds(layout, heading, WEEKDAY.fullmatch)
    )


def holds_amounts(layout: Layout, heading: Heading) -> bool:
    """Check for durations or ticks, or an empty column."""

    def is_entry(text: str) -> bool:
        # ``Money`` is the text of a cell formatted as currency. Six digits or more are an
        # identifier.
        is_other = isinstance(text, Money) or re.fullmatch(r"\d{6,}", text)
        return not is_other and cells.can_read(cells.parse_grid_cell, text)

    return holds(layout, heading, is_entry) or not filled(layout, heading)


def add_up(
    layout: Layout,
    columns: Sequence[Heading],
    balances: Sequence[Heading],
    totals: Sequence[Heading],
) -> bool:
    """Check whether a total is the sum of these columns in at least half of the rows.

    The sum may include ``balances`` (hours brought forward), and be off by a minute per column.

    Only rows with both a total and some hours in ``columns`` are compared.
    """
    if not (columns and totals):
        return False
    own = _row_sums(layout, columns)
    sums = list(zip(own, _row_sums(layout, [*columns, *balances]), strict=True))
    for total in totals:
        pairs = zip(column_minutes(layout, total), sums, strict=True)
        agree = [
            any(abs(stated - item) <= len(columns) for item in either)
            for stated, either in pairs
            if stated is not None and either[0]
        ]
        if agree and 2 * sum(agree) >= len(agree):
            return True
    return False


def _row_sums(layout: Layout, columns: Sequence[Heading]) -> list[int]:
    values = (column_minutes(layout, item) for item in columns)
    return [sum(filter(None, row)) for row in zip(*values, strict=True)]


def lies_in(meanings: Meanings, heading: Heading, outer: Heading) -> bool:
    """Check whether a column is a part of another's period.

    3月 lies in 一季度. Within the same period, 3月 lies in 3月合计, and 3月探访 lies in 3月. A
    date's ``span`` is its months, and its unknown parts are 0. ``is_dated`` says that a heading
    names any period, and ``is_undated`` that this period crosses years.
    """
    inner = meanings[heading]
    around = meanings[outer]
    own = inner.when
    other = around.when
    if heading == outer or not (around.is_dated and inner.is_dated) or inner.is_balance:
        return False
    if (own.year and other.year not in (0, own.year)) or own.is_undated or other.is_undated:
        return False
    if not own.year and other.year and _has_several_years(meanings):
        return False
    if not set(own.span) <= set(other.span) or other.day not in (0, own.day):
        return False
    is_same = own.span == other.span and own.day == other.day
    return not is_same or (not inner.is_total and (around.is_total or bool(inner.title)))


def _has_several_years(meanings: Meanings) -> bool:
    return len({meaning.when.year for meaning in meanings.values()} - {0}) > 1
