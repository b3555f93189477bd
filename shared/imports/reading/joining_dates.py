"""Find the column of a list of volunteers that says when each of them registered."""

from collections.abc import Sequence

from shared.imports.columns import Column, has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Layout
from shared.imports.reading.defaults import list_free
from shared.refusal import Invalid

_FIELD = "registered_on"
_USUAL_HEADINGS = ("登记日期", "加入时间")


def read_joining_dates(layout: Layout, columns: Sequence[Column]) -> None:
    """Use the only column with a usual heading, if all of its cells are dates."""
    column = find_unfilled_field(layout, columns)
    if not column:
        return
    headings = [h for h in list_free(layout) if normalise_heading(h.label) in _USUAL_HEADINGS]
    if len(headings) != 1:
        return
    [heading] = headings
    texts = set(filter(has_text, layout.texts(heading)))
    if texts and all(is_date(text, column) for text in texts):
        layout.assign(heading, column.name)
        layout.needs_no_proposal.add(heading.name)
        layout.assumptions[column.name] = (
            f"“{heading.label}”按{column.zh}导入",
            f"“{heading.label}” is imported as “{column.en}”",
        )


def find_unfilled_field(layout: Layout, columns: Sequence[Column]) -> Column | None:
    """Return the import's field for the registration date, unless a column already fills it."""
    if layout.headings_of(_FIELD):
        return None
    return next((column for column in columns if column.name == _FIELD), None)


def is_date(text: str, column: Column) -> bool:
    try:
        column.value(text, ())
    except Invalid:
        return False
    return True
