"""Prefer the usual heading where two columns serve one purpose.

The less usual headings name a list of people, an activity or the hours per person. Such a column is
left out (assigned "") if another has the same purpose. The exception is a table with several names
in a row: 每人 or 人均 (per person) wins over the other hours, the group's total.
"""

from services.volunteers.imports.earlier_hours.operations.columns import (
    ACTIVITY_HEADINGS,
    PER_PERSON_HEADINGS,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.naming import has_person
from services.volunteers.imports.earlier_hours.operations.reading.table import DURATION_FIELDS
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.people import LIST_HEADINGS
from shared.imports.reading.name_cells import split_names

_MAX_TITLE_LENGTH = 200


def settle_newer_headings(layout: Layout, findings: TableInterpretation) -> None:
    """Use such a column only if the table has no other for its purpose."""
    _prefer_older(layout, LIST_HEADINGS, "name", "number")
    for heading in _prefer_older(layout, ACTIVITY_HEADINGS, "title"):
        findings.has_new_titles = True
        if any(len(text) > _MAX_TITLE_LENGTH for text in layout.texts(heading)):
            layout.assign(heading, "")  # an account of the activity, not its name
    durations = layout.headings_of(*DURATION_FIELDS)
    each = [item for item in durations if "每人" in item.name or "人均" in item.name]
    # The names may still be in a column that is unused so far.
    names = (
        text
        for item in layout.headings_of("name" if has_person(layout) else "")
        for text in layout.texts(item)
    )
    if each and any(len(split_names(text)) > 1 for text in names):
        for heading in (item for item in durations if item not in each):
            layout.assign(heading, "")  # the total of the group
        findings.is_per_person = layout.headings_of(*DURATION_FIELDS) == each
    else:
        _prefer_older(layout, PER_PERSON_HEADINGS, *DURATION_FIELDS)


def _prefer_older(layout: Layout, words: tuple[str, ...], *fields: str) -> list[Heading]:
    """Return the columns with one of the newer headings that stay in use."""
    headings = layout.headings_of(*fields)
    newer = [item for item in headings if normalise_heading(item.name).startswith(words)]
    if len(newer) == len(headings):
        return newer
    for heading in newer:
        layout.assign(heading, "")
    return []
