"""Keep apart the hours of two people who stand in one row.

In 日期 | 姓名 | 到岗 | 离岗 | 姓名 | 到岗 | 离岗 (date, then name, arrival and departure twice),
each name has its own block of columns. Blocks with equal headings are already separate tables.
These share a column or differ in one, so they are refused unless the user chooses a name column.
"""

from collections import defaultdict
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.cells import is_amount
from services.volunteers.imports.earlier_hours.operations.headings import OTHER_MEASURE
from services.volunteers.imports.earlier_hours.operations.reading.table import choose, holds
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    is_clock_time,
    is_time_range,
)
from shared.imports.choices import SKIP, Choices
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.refusal import Invalid


class PeopleSideBySide(Invalid):
    zh = (
        "一行中并排写了几个人（{columns} 列），各有各的时间。"
        "请把右边各组移到第一组下面，每人一行并写上日期，再导入。"
    )
    en = (
        "A row has several people side by side (columns {columns}), each with her own times. "
        "Move the blocks on the right under the first, so that each person has a row with its date."
    )


def list_others_hours(layout: Layout) -> list[Heading]:
    """List the columns of times or hours that belong to another name than the one imported."""
    own = _find_own_name(layout)
    return [item for name, block in _find_blocks(layout).items() if name != own for item in block]


def settle_side_by_side(layout: Layout, *, is_alone: bool) -> bool:
    """Return whether the table is refused. If it is not, leave out the other people's hours."""
    names = [*_find_blocks(layout)]
    if not names or layout.is_verbatim:
        return False
    if any(map(layout.is_chosen, names)):
        others = list_others_hours(layout)
        for heading in others:
            layout.assign(heading, "")
        layout.choices = choose(others, "") | layout.choices  # so that no later step offers them
        return False
    for name in names[1:]:  # so that no question about the names hides the refusal
        layout.assign(name, "")
    error = PeopleSideBySide(field="file", columns=", ".join(name.letter for name in names))
    layout.problem = error
    if not is_alone:  # so that it is not lost among tables that are read
        skip = Option("跳过此表", "Skip this table", Choices(sheets={layout.key: SKIP}))
        zh, en = (f"{layout.title}: {error.text(language)}" for language in ("zh", "en"))
        layout.ask(Question(f"side by side in {layout.key}", zh, en, [skip]))
    return True


def _find_own_name(layout: Layout) -> Heading | None:
    names = layout.headings_of("name")
    return next(filter(layout.is_chosen, names), next(iter(names), None))


def _find_blocks(layout: Layout) -> dict[Heading, list[Heading]]:
    """Return each column of names with its times or hours, if both repeat from left to right."""
    if not (own := _find_own_name(layout)):
        return {}
    by_title: dict[tuple[str, ...], list[Heading]] = defaultdict(list)
    for heading in layout.headings:
        by_title[heading.parts[-1:]].append(heading)
    names = by_title[own.parts[-1:]]
    if len(names) < 2 or not _names_several(layout, names):
        return {}
    repeated = [
        group
        for group in by_title.values()
        if _alternate(names, group) and any(_holds_time(layout, item) for item in group)
    ]
    return {name: [group[at] for group in repeated] for at, name in enumerate(names) if repeated}


def _names_several(layout: Layout, names: Sequence[Heading]) -> bool:
    """Check for a row with different names. A wide table may only repeat its row's name."""
    return any(len({name.text_in(line) for name in names} - {""}) > 1 for line in layout.data)


def _alternate(names: Sequence[Heading], group: Sequence[Heading]) -> bool:
    """Check that one column of the group follows each name, or that one precedes each."""
    ordered = sorted([*names, *group], key=lambda heading: heading.position)
    return group != names and len(group) == len(names) and names in (ordered[::2], ordered[1::2])


def _holds_time(layout: Layout, heading: Heading) -> bool:
    return not OTHER_MEASURE.search(heading.label) and holds(
        layout, heading, lambda text: is_clock_time(text) or is_time_range(text) or is_amount(text)
    )
