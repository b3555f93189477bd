"""Find the column that says which village or town each row of a register belongs to.

A register may have a column of its own for that, such as 所在村 (village). It then gets the sheet's
villages, which also decide each row's organisation. Otherwise they fill OWNER_COLUMN.
"""

import re
from collections.abc import Sequence

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.columns import (
    OWNER_COLUMN,
)
from services.registers.records.custom_registers.cases.reading.findings import findings_of
from services.registers.records.custom_registers.domain.definitions import (
    Register,
    RegisterColumn,
    shown_columns,
)
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.place_names import name_key


def list_places(register: Register) -> list[RegisterColumn]:
    """List the register's own columns of villages, such as 所在村."""
    columns = shown_columns(register, "text", "choice")
    return [column for column in columns if words.VILLAGE.fullmatch(name_key(column["name"]))]


def assign_villages(layout: Layout, missing_places: Sequence[RegisterColumn]) -> None:
    """Give the sheet's columns of villages to the register's own, whatever both are called."""
    headings = layout.headings_of(OWNER_COLUMN.name, "")
    villages = (heading for heading in headings if _is_headed(words.VILLAGE, heading))
    for column, heading in zip(missing_places, villages, strict=False):
        layout.assign(heading, column["key"])


def assign_owner(layout: Layout, columns: Sequence[RegisterColumn]) -> None:
    """Take each row's organisation from an unused column of villages, or else of towns."""
    own_names = {normalise_heading(column["name"]) for column in columns}
    unused = layout.headings_of("")
    candidates = []
    if not any(map(words.VILLAGE.fullmatch, own_names)):
        candidates += [heading for heading in unused if _is_headed(words.VILLAGE, heading)]
    for heading in unused:
        is_own_column = any(name in normalise_heading(heading.name) for name in own_names)
        if _is_headed(words.TOWN, heading) and not is_own_column:
            candidates.append(heading)
    for heading in candidates:
        if not layout.headings_of(OWNER_COLUMN.name):
            layout.assign(heading, OWNER_COLUMN.name)


def derive_owner(layout: Layout, register: Register) -> None:
    """Let the register's own village decide the organisation, unless a column states that."""
    owners = layout.headings_of(OWNER_COLUMN.name)
    is_stated = any(not _is_headed(words.TOWN, heading) for heading in owners)
    if is_stated or OWNER_COLUMN.name in layout.choices.constants:
        return
    places = (column for column in list_places(register) if layout.headings_of(column["key"]))
    if column := next(places, None):
        findings_of(layout).village_key = column["key"]
        layout.needs_no_proposal.add(OWNER_COLUMN.name)
        layout.assumptions["place"] = (
            f"所属组织 → 按“{column['name']}”；没有对应组织的，归上级或所选组织",
            f"Belongs to → by “{column['name']}”, or else the town or the selected one",
        )


def _is_headed(pattern: re.Pattern[str], heading: Heading) -> bool:
    return bool(pattern.fullmatch(name_key(heading.name)))
