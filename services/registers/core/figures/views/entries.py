"""Format reported figures in their indicators' terms."""

from collections.abc import Sequence
from decimal import Decimal

from services.registers.context import Context
from services.registers.core.figures.domain.entries import MEANINGS
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.views.unclear_entries import unclear_years
from shared.cases import Cell, Record
from shared.pages import t
from shared.security.auth import Identity


def value_of(entry: Record) -> Decimal:
    return Decimal(entry.get("value") or entry["number"])


def format_value(value: Decimal, indicator: Indicator) -> str:
    """Format a value exactly, with its unit: 12,257人次, and 14 people in either language."""
    suffix = t(*indicator.suffixes)
    space = " " if suffix.isascii() and suffix[:1].isalpha() else ""
    return f"{value.normalize():,f}{space}{suffix}"


def indicator_cells(entries: Sequence[Record], _by: Identity, context: Context) -> dict[str, Cell]:
    indicators = context.store.indicators.get_many({entry["fact"] for entry in entries})
    return {entry["_id"]: Cell(t(*indicators[entry["fact"]].words)) for entry in entries}


def value_cells(entries: Sequence[Record], _by: Identity, context: Context) -> dict[str, Cell]:
    indicators = context.store.indicators.get_many({entry["fact"] for entry in entries})
    return {
        entry["_id"]: Cell(
            format_value(value_of(entry), indicators[entry["fact"]]), order=entry["number"]
        )
        for entry in entries
    }


def meaning_cells(entries: Sequence[Record], by: Identity, context: Context) -> dict[str, Cell]:
    """State how each entry counts, or warn that this is unclear."""
    years = unclear_years(by.paths("coordinator"), by, context)
    unclear = {key for year in years for key in year.entry_ids}
    warning = Cell(t("口径待确认", "Unclear"), "warning")
    return {row["_id"]: warning if row["_id"] in unclear else _meaning(row) for row in entries}


def _meaning(entry: Record) -> Cell:
    parts = (
        t(*MEANINGS[entry["meaning"]]) if entry.get("meaning") else "",
        t("含下级", "includes lower organisations") if entry.get("is_total") else "",
        t("含已并入的组织", "includes merged organisations")
        if entry.get("includes_merged")
        else "",
    )
    return Cell(" · ".join(filter(None, parts)))
