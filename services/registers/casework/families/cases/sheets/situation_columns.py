"""Find the columns that say why a family needs care, such as ticks under 是否低保."""

import re
from contextlib import suppress

from services.registers.casework.families.cases.sheets.adults import is_about_children
from services.registers.casework.families.cases.sheets.categories import (
    propose_from_needs,
    type_named,
)
from services.registers.casework.families.domain import FAMILY_TYPES
from shared.imports.columns import has_text, parse_yes_no
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.refusal import Invalid

# The question that begins a tick column's heading: 是否享受低保, but not 低保.
_TICK = re.compile("^是否(?:为|是|属于|享受|纳入|患有?)?")


def ticked_type(heading: Heading) -> str | None:
    """Return the situation in a heading such as 是否低保."""
    return type_named(_TICK.sub("", normalise_heading("".join(heading.parts[-1:]))))


def _is_yes_or_no(text: str) -> bool:
    with suppress(Invalid):
        return parse_yes_no(text) in (True, False)
    return False


def assign_situation_columns(layout: Layout) -> None:
    """Find tick columns. One with other texts too counts only if nothing else gives situations."""
    has_types = "types" in {*layout.fields.values(), *layout.stated, *layout.choices.constants}
    for heading in filter(ticked_type, layout.headings_of("")):
        ticks = [*map(_is_yes_or_no, filter(has_text, set(layout.texts(heading))))]
        if any(ticks) and (all(ticks) or not has_types):
            layout.assign(heading, "type_tick")
            layout.column_wordings[heading.name] = FAMILY_TYPES[ticked_type(heading) or "other"]
    # ``label`` is set if the file has several sheets, or tables side by side.
    is_stated = has_types or layout.label or "types" in layout.section_fields
    if is_stated:
        return
    for heading in layout.headings_of("") + layout.headings_of("needs"):
        rows_naming_type = sum(bool(type_named(text)) for text in layout.texts(heading))
        is_likely = 2 * rows_naming_type > len(layout.data)
        if is_likely and not layout.headings_of("types", "type_tick", "household"):
            layout.assign(heading, "types")
    if not layout.headings_of("types", "type_tick"):
        propose_from_needs(layout, of_children=is_about_children(layout))
