"""Load the history of the organisations that mergers have moved."""

from collections.abc import Callable

from services.registers.context import Context
from services.registers.core.figures.domain.mergers import Mergers, Placement, Unit
from shared.contracts.envelope import format_instant
from shared.storage.mongo import Document


def load_mergers(year: int, path_then: Callable[[str], str], context: Context) -> Mergers:
    """Return the mergers up to a year's end. ``path_then`` gives a current path in that year."""
    units = {}
    for key, row in context.store.replicas.moved_by_mergers().items():
        history = [state for state in _history(row, context) if state.day <= f"{year}-12-31"]
        if history:
            units[key] = Unit(path_then(row["path"]), history)
    return Mergers(units)


def _history(organisation: Document, context: Context) -> list[Placement]:
    """List the placements. Without an earlier one, a merger affects only its successor."""
    stored = organisation.get("states", {})
    key = organisation["_id"]
    history = [
        _placement(state, format_instant(state["at"]), f"{state['at'].astimezone(context.zone):%F}")
        for state in (stored[revision] for revision in sorted(stored, key=int))
    ]
    if not history:
        day = context.store.indicators.closing_days([key]).get(key, "")
        history = [_placement(organisation, "", day)]
    if history[0].is_merged:
        history.insert(0, Placement("", "", history[0].ancestors[:-1], is_merged=False))
    return history


def _placement(state: Document, at: str, day: str) -> Placement:
    return Placement(at, day, state["path"].split("/")[1:-2], bool(state.get("successor_id")))
