"""Read the sheet of services in Kindhours' own export of records, in either language.

It states each duration twice: as hours, and as minutes checked in plus minutes entered afterwards.
Adding those two columns to ``layout.needs_no_proposal`` keeps the import from proposing them as
more hours.
"""

from collections.abc import Sequence

from shared.imports.layout import Layout
from shared.imports.units import with_unit
from shared.parsing.numbers import MINUTES

_NUMBER = {"志愿者编号", "number"}
_CHINESE_MINUTES = {"签到时长（分钟）", "补录时长（分钟）"}
_ENGLISH_MINUTES = {"minutes checked in", "minutes entered afterwards"}
_PARTS = (
    {*_CHINESE_MINUTES, "服务时长（小时）"},
    {*_ENGLISH_MINUTES, "hours"},
)


def settle_records_export(layouts: Sequence[Layout]) -> None:
    """Give its English minutes their unit, and count no duration twice."""
    for layout in layouts:
        if _has_headings(layout, [_ENGLISH_MINUTES]):
            _add_unit(layout)
        if restates_minutes(layout):
            layout.needs_no_proposal |= {*_CHINESE_MINUTES, *_ENGLISH_MINUTES}


def restates_minutes(layout: Layout) -> bool:
    """Check for its sheet of services, whose hours are the sum of its two columns of minutes."""
    return _has_headings(layout, _PARTS)


def _add_unit(layout: Layout) -> None:
    """Add the unit to the cells, as these headings do not end in it."""
    for heading in (item for item in layout.headings if item.name in _ENGLISH_MINUTES):
        for line in layout.data:
            if text := heading.text_in(line):
                line.cells[heading.position] = with_unit(text, MINUTES)


def _has_headings(layout: Layout, alternatives: Sequence[set[str]]) -> bool:
    names = {heading.name for heading in layout.headings}
    return not names.isdisjoint(_NUMBER) and any(wanted <= names for wanted in alternatives)
