"""Word a table's guesses as the lines of one confirmation, each with an example under it.

When a spreadsheet is imported into a register, the review page shows each guess as a checkbox, such
as "放款额 → 贷款金额 · such as 5万元".

``assume`` applies choices at once, unless the user has made others.
"""

from collections.abc import Sequence
from itertools import islice

from services.registers.records.custom_registers.cases.reading.findings import (
    assume,
    filled_cells,
    sample_texts,
)
from services.registers.records.custom_registers.cases.reading.options import (
    find_option,
    guess_option,
)
from services.registers.records.custom_registers.domain.definitions import RegisterColumn
from shared.imports.choices import Choices
from shared.imports.columns import Column
from shared.imports.headings import is_declared
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids
from shared.imports.questions import Tick, Words
from shared.imports.reading.column_units import units_in_heading
from shared.imports.units import size_of, stated_units, with_unit
from shared.parsing.amounts import amount_in

ASK = "ask"
"""The answer of a declined line, whose subject then becomes a question of its own."""
_MAX_QUOTED = 16
_MAX_GUESSED_OPTIONS = 8


def word_match(heading: Heading, name: str, example: str) -> Words:
    """Word a match. The review shows the part after the dot on a line of its own."""
    text = " ".join(mask_ids(example).split())
    text = text[:_MAX_QUOTED] + "…" * (len(text) > _MAX_QUOTED)
    match = f"{' '.join(heading.label.split())} → {name}"
    return f"{match} · 如 {text}", f"{match} · such as {text}"


def propose_match(
    layout: Layout, heading: Heading, own: RegisterColumn, column: Column, captions: Sequence[str]
) -> None:
    """Propose in one line a column under another heading, and the unit in which it is read."""
    name = heading.name
    # No checkbox is needed if the user chose or confirmed the match, or the heading is the column's
    # own name. Nor is one offered while a question or a second heading contests it.
    is_named = layout.is_chosen(heading) or is_declared(heading, column)
    is_named |= layout.choices.confirmed.get(heading.label) == column.name
    is_contested = name in layout.headings_in_question or len(layout.headings_of(column.name)) > 1
    example = next((text for _, text in filled_cells(layout, heading)), "")
    if is_named or is_contested or not example:
        return
    confirmed = {heading.label: column.name}
    if unit := _find_unit(layout, heading, column, captions):
        example = with_unit(example, unit)
        if size_of(unit, column.unit) != 1 and (amount := amount_in(example, column.unit)):
            example += f" = {amount:,.4f}".rstrip("0").rstrip(".") + column.unit
        confirmed[f"{heading.label} ({unit})"] = column.name
    zh, en = word_match(heading, own["name"], example)
    layout.offers.append(Tick(zh, en, Choices(confirmed=confirmed), Choices({name: ""})))
    assume(layout, Choices(confirmed=confirmed))  # so that no second line proposes the same


def _find_unit(layout: Layout, heading: Heading, column: Column, captions: Sequence[str]) -> str:
    """Return the user's unit, or else the heading's, the captions' or the column's own.

    Return "" if the column has no unit or the table states several.
    """
    if not column.unit:
        return ""
    if chosen := layout.choices.units.get(heading.name):
        return chosen
    units = units_in_heading(heading, column)
    units = units or stated_units(captions, column.unit, f"{heading.name} {column.zh}")
    return "" if len(units) > 1 else min(units, default=column.unit)


def propose_options(layout: Layout, heading: Heading, own: RegisterColumn) -> None:
    """Read 单亲 as the option 单亲母亲, and have that confirmed."""
    settled = layout.choices.values.get(own["key"], {})
    texts = (text for text in dict.fromkeys(sample_texts(layout, heading)) if text not in settled)
    guesses = ((text, guess_option(text, own)) for text in texts if not find_option(text, own))
    for text, option in islice((pair for pair in guesses if pair[1]), _MAX_GUESSED_OPTIONS):
        key = f"option of {own['key']}: {text}"
        # Do not offer a guess that was declined, or quote a text that contains an ID number.
        if key not in layout.answers and mask_ids(text) == text:
            on = Choices(values={own["key"]: {text: option}})
            zh = f"“{text}” → {option} · {own['name']}的选项"
            en = f"“{text}” → {option} · an option of {own['name']}"
            layout.offers.append(Tick(zh, en, on, Choices(answers={key: ASK})))
            assume(layout, on)
