"""Find the unit of each column of amounts, such as 分钟 (minutes) or 万元, or ask for it."""

from collections.abc import Sequence

from shared.imports.choices import BadMapping, Choices
from shared.imports.columns import Column, has_text
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.imports.units import size_of, split_unit, stated_units, unit_captions, unit_options


def settle_units(layout: Layout, columns: Sequence[Column]) -> None:
    """Take each amount's unit from the user, its heading, or the captions and notes, in that order.

    Raises BadMapping.
    """
    captions = unit_captions([layout.sheet_name, *layout.titles, *layout.notes])
    for column in (column for column in columns if column.unit):
        for heading in layout.headings_of(column.name):
            if chosen := layout.choices.units.get(heading.name):
                layout.units[heading.name] = _check_chosen_unit(chosen, heading, column)
                continue
            if not (units := units_in_heading(heading, column)) and not layout.is_verbatim:
                units = stated_units(captions, column.unit, f"{heading.name} {column.zh}")
            if len(units) == 1 and size_of(unit := min(units), column.unit):
                layout.units[heading.name] = unit
            elif units and any(map(has_text, layout.texts(heading))):
                layout.ask(_ask_for_unit(heading, column, sorted(units)))


def units_in_heading(heading: Heading, column: Column) -> set[str]:
    """Return the unit in the lowest header line that has one."""
    for part in reversed(heading.parts):
        if units := stated_units([part], column.unit, part):
            return units
        subject, unit = split_unit(part)
        if unit and (subject or size_of(unit, column.unit)):
            return {unit}
    return set()


def _check_chosen_unit(unit: str, heading: Heading, column: Column) -> str:
    words = {en: zh for zh, en in unit_options(column.unit)}
    if size_of(word := words.get(unit, unit), column.unit):
        return word
    raise BadMapping(
        field="mapping",
        zh=f"“{heading.label}”列的单位只能是{'、'.join(words.values())}",
        en=f"the unit of “{heading.label}” must be one of: {', '.join(words)}",
    )


def _ask_for_unit(heading: Heading, column: Column, stated: Sequence[str]) -> Question:
    options = [
        Option(zh, en, Choices(units={heading.name: zh})) for zh, en in unit_options(column.unit)
    ]
    return Question(
        f"unit of {heading.name}",
        f"“{heading.label}”列的单位写作“{'、'.join(stated)}”，无法确定或换算。其中的数字按什么计？",
        f"The unit of “{heading.label}” is given as “{', '.join(stated)}”, which is unclear or "
        "cannot be converted. What do its numbers count?",
        [*options, Option("不导入此列", "Leave this column out", Choices({heading.name: ""}))],
    )
