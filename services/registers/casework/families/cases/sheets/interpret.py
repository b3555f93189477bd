"""Decide what the columns of a file of families mean: people, situations and households."""

from collections.abc import Sequence
from datetime import date

from services.registers.casework.families.cases.sheets.adults import offer_adults
from services.registers.casework.families.cases.sheets.categories import (
    propose_inexact,
)
from services.registers.casework.families.cases.sheets.columns import COLUMNS
from services.registers.casework.families.cases.sheets.household_columns import (
    assign_household_columns,
)
from services.registers.casework.families.cases.sheets.person_columns import PersonColumns
from services.registers.casework.families.cases.sheets.situation_columns import (
    assign_situation_columns,
)
from shared.imports.layout import Layout
from shared.imports.reading.lines import sort_again


def interpret(layouts: Sequence[Layout], today: date) -> None:
    """Correct the proposed meanings of all tables. See ``Importer``."""
    for layout in layouts:
        if layout.headings_of("record"):  # our own export, whose columns need no guessing
            continue
        proposed = dict(layout.fields)
        # The rows carry this text, so that later checks can look for words such as 户主 in it.
        layout.findings = " ".join([*layout.titles, *(item.name for item in layout.headings)])
        PersonColumns(layout, today).assign()
        assign_situation_columns(layout)
        if layout.fields != proposed:  # a line with only a newly known column is a record
            sort_again(layout, COLUMNS)
        assign_household_columns(layout)
        layout.offers += offer_adults(layout)
        layout.offers += (*propose_inexact(layout, "types"), *propose_inexact(layout, "more_types"))
    if any("types" in layout.stated for layout in layouts):
        for layout in layouts:  # ask about the rows of a sheet whose name states no situation
            if not layout.headings_of("types"):
                layout.section_fields.add("types")
