"""Find the unit of each column of amounts, such as 分钟 (minutes) or 万元, or ask for it."""

from collections.abc import Sequence

from shared.imports.choices import BadMapping, Choices
from shared.imports.columns import Column, has_text
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question
from shared.imports.units import (
    TIMES,
    size_of,
    split_unit,
    stated_units,
    unit_captions,
    unit_options,
    with_unit,
)
from shared.parsing.durations import read_minutes
from shared.parsing.numbers import HOURS, MINUTES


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
            elif length := _find_typed_length(layout, column, sorted(units)):
                layout.units[heading.name] = TIMES + length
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


def _length_key(column: Column, stated: Sequence[str]) -> str:
    """Return the key of the answer to how long a 半天 (half-day) is, or "" for other amounts."""
    is_block_of_time = column.unit in (HOURS, MINUTES) and len(stated) == 1
    return f"length of {stated[0]}" if is_block_of_time else ""


def _find_typed_length(layout: Layout, column: Column, stated: Sequence[str]) -> str:
    length = layout.answers.get(_length_key(column, stated), "")
    return with_unit(length, HOURS) if read_minutes(length) else ""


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
    options.append(Option("不导入此列", "Leave this column out", Choices({heading.name: ""})))
    zh = f"“{heading.label}”列的单位写作“{'、'.join(stated)}”，无法确定或换算。其中的数字按什么计？"
    en = (
        f"The unit of “{heading.label}” is given as “{', '.join(stated)}”, which is unclear or "
        "cannot be converted. What do its numbers count?"
    )
    typed: tuple[str, ...] = ()
    if key := _length_key(column, stated):
        zh += "也可填写其中的 1 折合几小时。"
        en += " Or type how many hours 1 stands for."
        typed = ("answers", key)
    return Question(f"unit of {heading.name}", zh, en, options, typed)
