"""Show the unused columns that may change a row's hours, and offer to deduct or add them.

The offers start declined (``is_on=False``). If the heading itself says to add or deduct, no
answer is preselected (``is_open``), so the user must decide.

In ``meanings``, ``is_other`` marks a heading of counts, points or the like.
"""

import re
from collections.abc import Iterator
from dataclasses import replace

from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.headings import DEDUCTED, NOT_SERVED
from services.volunteers.imports.earlier_hours.operations.reading.grid.evidence import MONEY
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    Meanings,
    filled,
    holds_weekdays,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import is_time_range
from shared.imports.choices import Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Tick
from shared.imports.reading.column_units import units_in_heading
from shared.imports.reading.defaults import is_twin, list_free
from shared.imports.reading.proposals import offer_column
from shared.imports.units import looks_like_duration
from shared.parsing.durations import read_minutes
from shared.parsing.numbers import HOURS, MINUTES

# Matches "加班" (overtime), "延时" (extension); not "参加" (took part).
_ADDED = re.compile("(?<!参)加|延[时长]|overtime", re.I)
# A column with a larger number is offered only if its heading says to add or deduct.
_MAX_SMALL = 120
# Without a stated unit, a column with a larger number is taken for minutes.
_MAX_LIKELY_HOURS = 4
_MAX_VALUES = 500


def offer_adjustments(layout: Layout, meanings: Meanings) -> Iterator[Tick]:
    """Offer each column of small numbers or durations. None applies until it is accepted.

    For example, 30 under 午休 (lunch break) is offered as a deduction of 30 minutes.
    """
    already_asked = {
        name
        for question in layout.open_questions
        for option in question.options
        for name in option.choices.headings
    }
    for heading in list_free(layout):
        if heading.name in already_asked or _is_unrelated(heading, meanings):
            continue
        if offer := _offer_adjustment(layout, heading):
            yield offer


def _is_unrelated(heading: Heading, meanings: Meanings) -> bool:
    """Check for a heading of counts, money, balances or identifiers. A rate is still offered."""
    name = heading.name
    is_rate = re.search("率|比例", name)
    if meanings[heading].is_other and not is_rate:
        return True
    return bool(MONEY.search(name) or NOT_SERVED.search(name) or name.endswith("号"))


def _offer_adjustment(layout: Layout, heading: Heading) -> Tick | None:
    """Build the offer for one column, or return None if its cells are no adjustments."""
    is_deducted = bool(DEDUCTED.search(heading.name))
    is_added = bool(_ADDED.search(heading.name))
    is_named = is_deducted or is_added
    if not is_named and holds_weekdays(layout, heading):
        return None
    texts = [*dict.fromkeys(filled(layout, heading))][:_MAX_VALUES]
    sizes = {text: size for text in texts if (size := _size(text, is_deducted))}
    if not sizes:
        return None
    largest = max(sizes.values())
    if not is_named and (largest > _MAX_SMALL or _repeats_hours(layout, heading)):
        return None

    # Offer a deduction unless the heading only says to add.
    field = "additions" if is_added and not is_deducted else "deductions"
    column = next(column for column in COLUMNS if column.name == field)
    stated_units = units_in_heading(heading, column)
    likely_unit = MINUTES if largest > _MAX_LIKELY_HOURS else HOURS
    # If several units are stated, ``min`` only makes the choice repeatable.
    units = {heading.name: min(stated_units, default=likely_unit)}
    example = next(iter(sizes))
    tick = offer_column(replace(layout, units=units), heading, column, example)
    zh = f"{tick.zh}；否则时长不变"
    en = f"{tick.en}; otherwise the hours stay as they are"
    on = tick.on | Choices(units={} if stated_units else units)  # accepting confirms a guessed unit
    return Tick(zh, en, on, tick.off, is_on=False, is_open=is_named)


def _repeats_hours(layout: Layout, heading: Heading) -> bool:
    """Check whether a column mostly has the same cells as a column of hours that is in use."""
    return any(is_twin(layout, hours, heading) for hours in layout.headings_of(*DURATION_FIELDS))


def _size(text: str, may_be_range: bool) -> float:
    """Return a cell's plain number without its sign, the hours of its duration, or else 0."""
    if may_be_range and is_time_range(text):
        # A range such as 12:00-13:00 only needs to count as a small, non-zero size.
        return 1
    return (read_minutes(text.strip("+-−×%")) or 0) / 60 if looks_like_duration(text) else 0
