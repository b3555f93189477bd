"""Show the unused columns that may change a row's hours, and offer to deduct or add them."""

import re
from collections.abc import Iterator
from dataclasses import replace

from services.volunteers.earlier_hours.operations import cells
from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.headings import DEDUCTED, NOT_SERVED
from services.volunteers.earlier_hours.operations.reading.grid import MONEY
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    Meanings,
    filled,
    holds_weekdays,
)
from shared.imports.choices import Choices
from shared.imports.layout import Layout
from shared.imports.questions import Tick
from shared.imports.reading.defaults import is_twin, list_free
from shared.imports.reading.meanings import units_in_heading
from shared.imports.reading.proposals import offer_column
from shared.imports.units import looks_like_duration
from shared.parsing.numbers import HOURS, MINUTES

_ADDED = re.compile("(?<!参)加|延[时长]|overtime", re.I)
_MAX_SMALL = 120
_MAX_LIKELY_HOURS = 4
_MAX_VALUES = 500


def offer_adjustments(layout: Layout, meanings: Meanings) -> Iterator[Tick]:
    """Offer each column of small numbers or durations. None applies until it is accepted."""
    asked = {n for q in layout.open_questions for o in q.options for n in o.choices.headings}
    for heading in (item for item in list_free(layout) if item.name not in asked):
        name = heading.name
        is_deducted = bool(DEDUCTED.search(name))
        is_added = bool(_ADDED.search(name))
        is_other = meanings[heading].is_other and not re.search("率|比例", name)
        is_other |= holds_weekdays(layout, heading) and not (is_deducted or is_added)
        if is_other or MONEY.search(name) or NOT_SERVED.search(name) or name.endswith("号"):
            continue
        texts = [*dict.fromkeys(filled(layout, heading))][:_MAX_VALUES]
        if not (sizes := {text: size for text in texts if (size := _size(text, is_deducted))}):
            continue
        largest = max(sizes.values())
        hours = layout.headings_of(*DURATION_FIELDS)
        if not (is_deducted or is_added) and (
            largest > _MAX_SMALL or any(is_twin(layout, used, heading) for used in hours)
        ):
            continue
        field = "additions" if is_added and not is_deducted else "deductions"
        column = next(column for column in COLUMNS if column.name == field)
        stated = units_in_heading(heading, column)
        units = {name: min(stated, default=MINUTES if largest > _MAX_LIKELY_HOURS else HOURS)}
        tick = offer_column(replace(layout, units=units), heading, column, next(iter(sizes)))
        zh = f"{tick.zh}；否则时长不变"
        en = f"{tick.en}; otherwise the hours stay as they are"
        on = tick.on | Choices(units={} if stated else units)
        yield Tick(zh, en, on, tick.off, is_on=False, is_open=is_deducted or is_added)


def _size(text: str, may_be_range: bool) -> float:
    """Return a cell's plain number without its sign, the hours of its duration, or else 0."""
    if may_be_range and cells.is_time_range(text):
        return 1
    return (cells.read_minutes(text.strip("+-−×%")) or 0) / 60 if looks_like_duration(text) else 0
