"""Find the colours that set some records of a table apart.

Under 注：标黄的已退出 (note: yellow means has left), the yellow rows may not count. Bands, coloured
columns and coloured headings are decoration.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence

from shared.imports.layout import Layout
from shared.imports.reading.lines import BY_CHOICE
from shared.spreadsheets import Line
from shared.spreadsheets.sheets import ColouredCell

_HUE = "[红黄绿蓝灰紫橙粉]"
# Matches 标黄, 红字 and 灰色底纹; not 红色教育 (revolutionary education) or the name 黄秀英.
NAMES_COLOUR = re.compile(
    rf"[标涂][注记]?[为成]?(?:色|{_HUE})|颜色[的表标]|[带有]颜色|底色|底纹|高亮|{_HUE}[字底]"
    rf"|{_HUE}色(?:[的为是字底背标部行单表代:：=]|$)"
    r"|colou?red|highlight|shaded|\bin (?:red|yellow)\b",
    re.I,
)


def find_legends(layout: Layout) -> list[str]:
    """List the texts that name a colour, anywhere but in the records' own columns."""
    texts = [layout.sheet_name, *layout.titles, *layout.notes, *layout.floating_texts]
    texts += (
        text for line in layout.data if line.number in layout.possible_titles for text in line.cells
    )
    for heading in layout.headings:
        texts += heading.parts or layout.texts(heading)
    return [text for text in dict.fromkeys(texts) if NAMES_COLOUR.search(text)]


def list_coloured_rows(layout: Layout, *, is_colour_named: bool) -> dict[str, set[int]]:
    """Return the numbers of the records that have each colour, unless that is decoration.

    If a text names a colour, one is meant even if all of them look like decoration.
    """
    # A row that the uploader left out stays in the pattern, so that her answer changes no other.
    left_out = (line for line in layout.below if layout.skipped.get(line.number) == BY_CHOICE)
    records = sorted([*layout.data, *left_out], key=lambda line: line.number)
    indexes = {line.number: index for index, line in enumerate(records)}
    positions = {heading.position for heading in layout.headings}
    by_colour: dict[str, list[ColouredCell]] = defaultdict(list)
    for cell in layout.coloured:
        if cell.row in indexes and cell.column in positions:
            by_colour[cell.colour].append(cell)
    filled = _count_filled(records) if by_colour else Counter[int]()
    rows = {colour: {cell.row for cell in cells} for colour, cells in by_colour.items()}
    irregular = {
        colour: rows[colour]
        for colour, cells in by_colour.items()
        if not _is_banding({indexes[number] for number in rows[colour]}, len(records))
        and not _fills_columns(cells, filled)
    }
    return rows if is_colour_named and not irregular else irregular


def _count_filled(records: Sequence[Line]) -> Counter[int]:
    return Counter(at for line in records for at, text in enumerate(line.cells) if text)


def _is_banding(indexes: set[int], record_count: int) -> bool:
    """Check for every other record. Another colour may interrupt the bands here and there."""
    is_alternating = len({index % 2 for index in indexes}) == 1
    return is_alternating and len(indexes) > max(1, record_count / 3)


def _fills_columns(cells: Sequence[ColouredCell], filled: Counter[int]) -> bool:
    """Check that nearly all filled cells of its columns have a colour."""
    counts = Counter(cell.column for cell in cells)
    return all(count >= 0.9 * filled[position] for position, count in counts.items())
