"""Rule out the columns that cannot belong to a grid, such as ages, numbers and clock times."""

import re

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.columns import CONSENT_HEADINGS
from services.volunteers.imports.earlier_hours.operations.headings import (
    DEDUCTED,
    NOT_SERVED,
    OTHER_MEASURE,
    TIME_WORD,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.evidence import (
    GridEvidence,
    is_time_of_day,
)
from services.volunteers.imports.earlier_hours.operations.reading.records_export import (
    restates_minutes,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    holds,
    holds_amounts,
)
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading
from shared.parsing.partial_dates import When

_ORDINAL = re.compile("[一二三四五六七八九十]")  # a weekday, a grade or a group


class CandidateTest:
    """A test of each column's heading and cells."""

    def __init__(self, evidence: GridEvidence) -> None:
        self._evidence = evidence
        self._layout = evidence.layout
        self._meanings = evidence.meanings

    def is_candidate(self, heading: Heading) -> bool:
        """Check whether a column may belong to the grid, as hours or as a subtotal."""
        layout = self._layout
        meaning = self._meanings[heading]
        field = self._evidence.field_of(heading)
        if layout.is_chosen(heading):
            return field in ("amounts", "service_counts", "subtotals")
        if restates_minutes(layout):
            return False
        if field:
            return field in DURATION_FIELDS and self._is_under_group(heading, field)
        if self._names_something_else(heading) or self._holds_identifiers(heading):
            return False
        other_sources = layout.headings_of("end", "times", "service_counts", "service_length")
        if any(map(layout.is_chosen, other_sources)) and not meaning.is_balance:
            return False  # the user has chosen to compute the hours from times or counts
        return self._has_grid_cells(heading)

    def _is_under_group(self, heading: Heading, field: str) -> bool:
        """Check for a heading such as 时长 (hours) under a month, a balance or an activity."""
        if len(heading.parts) < 2:
            return False
        meaning = self._meanings[heading]
        if meaning.is_dated or meaning.is_balance:
            return True
        is_repeated = len(self._layout.headings_of(field)) > 1
        return is_repeated and bool(meaning.title or meaning.number)

    def _names_something_else(self, heading: Heading) -> bool:
        """Check for a heading that is empty, or that rules out hours served."""
        return bool(
            not heading.parts
            or DEDUCTED.search(heading.name)
            or heading.name in CONSENT_HEADINGS
            or self._meanings[heading].is_other
            or is_serial_heading(heading.name)
            or NOT_SERVED.search(heading.name)
            or OTHER_MEASURE.search(heading.parts[-1])
        )

    def _holds_identifiers(self, heading: Heading) -> bool:
        """Check for distinct whole numbers under a heading that ends in 号 (No.). 5号 is a day."""
        if not heading.name.endswith("号") or self._meanings[heading].is_dated:
            return False
        texts = filled(self._layout, heading)
        numbers = {text for text in texts if text.isdecimal()}
        return len(texts) > 1 and len(numbers) == len(texts)

    def _has_grid_cells(self, heading: Heading) -> bool:
        """Check that a column's cells can be hours or ticks, and are not times of day or grades."""
        layout = self._layout
        meaning = self._meanings[heading]
        says_hours = TIME_WORD.search(heading.label) or (meaning.is_dated and not meaning.when.day)
        if not says_hours and holds(layout, heading, is_time_of_day):
            return False
        if not (says_hours or meaning.is_dated) and holds(layout, heading, _ORDINAL.fullmatch):
            return False
        is_year = meaning.when.year and meaning.when == When(meaning.when.year)
        is_day_with_hours = meaning.when.day and any(map(cells.is_amount, filled(layout, heading)))
        if (is_year or is_day_with_hours) and not meaning.title:
            return True  # even if most of its cells are unreadable
        return heading in self._evidence.marked or holds_amounts(layout, heading)
