"""The columns of the table that previews a register while it is being defined.

``held`` is the uploaded spreadsheet from which they were suggested, if any, and a column's
``source`` identifies its column in that file. ``form.first`` holds the form's initial values.
"""

from collections.abc import Sequence
from typing import NamedTuple

from services.registers.records.custom_registers.cases.from_file import HeldFile
from services.registers.records.custom_registers.domain.definitions import NUMBERS
from shared.pages import Form


class PreviewColumn(NamedTuple):
    slot: str
    """The column's name in the form's fields, such as c3 in ``columns.c3.name``."""
    heading: str
    samples: Sequence[str]
    is_shown: bool


def preview_columns(form: Form, slots: Sequence[str], held: HeldFile | None) -> list[PreviewColumn]:
    """Describe each slot, with the first values of the spreadsheet. Unused slots are hidden."""
    samples = {item.source: item.samples for item in held.suggestion.columns} if held else {}
    # An EditForm would treat each field that is read through it as one that the page shows.
    values = form.submitted if form.sent else form.first
    columns = []
    for slot in slots:
        prefix = f"columns.{slot}."
        name = values.get(prefix + "name", "").strip()
        unit = values.get(prefix + "unit", "").strip()
        has_unit = unit and values.get(prefix + "kind") in NUMBERS and unit not in name
        source = values.get(prefix + "source")
        columns.append(
            PreviewColumn(
                slot,
                f"{name} ({unit})" if has_unit else name,
                samples.get(source, ()) if source else (),
                is_shown=bool(name) and not values.get(prefix + "is_hidden"),
            )
        )
    return columns
