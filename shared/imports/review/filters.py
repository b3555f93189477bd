"""List the values by which the heading of an unused column offers to leave rows out."""

from collections import Counter
from collections.abc import Mapping, Sequence

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable
from shared.imports.headings import is_serial_heading
from shared.imports.masking import mask_ids
from shared.imports.reading.facets import choice_for, value_of
from shared.imports.review.model import FilterValue

MAX_VALUES = 100


def list_filters(
    table: ExtractedTable, columns: Sequence[Column], choices: Choices
) -> dict[str, list[FilterValue]]:
    """Count the values under each heading, in all tables, because a choice applies to all.

    Rows that are left out count too, so that they can be brought back.
    """
    records: list[Mapping[str, str]] = [row.cells for row in table.rows if not row.share.position]
    records += (row.cells for layout in table.layouts for row in layout.filtered_rows)
    remarks = [column.name for column in columns if column.is_remark]
    unused = (item.name for layout in table.layouts for item in layout.headings_of("", *remarks))
    filters = {}
    for name in dict.fromkeys((*unused, *choices.counted)):
        if mask_ids(name) != name or is_serial_heading(name):
            continue
        counts = _count_values(name, records)
        chosen = choices.counted.get(name, {})
        values = [
            FilterValue(value=value, count=count, is_kept=choice_for(chosen, value) != SKIP)
            for value, count in counts.most_common()
        ]
        if len(values) > 1 or not all(item["is_kept"] for item in values):
            filters[name] = values
    return filters


def _count_values(name: str, records: Sequence[Mapping[str, str]]) -> Counter[str]:
    """Count a column's values, unless they are too many to choose from."""
    counts = Counter[str]()
    for text, count in Counter(cells[name] for cells in records if name in cells).items():
        counts[value_of(text)] += count
        if len(counts) > MAX_VALUES:
            return Counter()
    return counts
