"""Read a row of a "stock" register as on an earlier day, by the rules of shared/cases/dating.py.

A row keeps the values that its edits replaced in ``edits``, oldest first, because its running sums
must follow from the row alone. A row without ``edits`` has always had its present values.
"""

from collections.abc import Iterator, Mapping
from typing import Any, TypedDict

from shared.time.edit_dates import EditDates, resolve_dates

Row = Mapping[str, Any]


class Edit(TypedDict):
    previous: dict[str, str | None] | None
    """The replaced values by column key, or None if the edit only dates earlier ones."""
    since: str | None
    """The day from which the edit was said to hold."""
    made_on: str
    entered_on: str
    """The day on which the row was entered."""
    history: int
    """The length of the row's history before the edit."""


def row_as_on(row: Row, day: str) -> dict[str, Any]:
    """Return the row as at the end of a day, with the corrections that were made since."""
    past = dict(row)
    settled = set[str]()
    for edit in _list_changes(row):
        previous = edit["previous"] or {}
        made_on = edit["made_on"]
        if (edit["since"] or made_on) <= day:
            settled.update(previous)
        is_correction = made_on == edit["entered_on"] or made_on > (row.get("until") or made_on)
        for key in previous.keys() - settled:
            # Filling a blank in the year of the entry only completes the entry.
            is_completion = made_on[:4] == edit["entered_on"][:4] and not previous[key]
            if edit["since"] or not (is_correction or is_completion):
                past[key] = previous[key]
    return past


def list_turning_days(row: Row) -> set[str]:
    """Return the days on which ``row_as_on`` may differ from the day before."""
    return {edit["since"] or edit["made_on"] for edit in _list_changes(row)}


def _list_changes(row: Row) -> Iterator[Edit]:
    """Yield the edits of values, newest first, each with the date that was last given to it."""
    edits = row.get("edits", [])[::-1]
    if not edits:
        return
    dates = (EditDates(edit["since"], edit["made_on"], edit["previous"] is None) for edit in edits)
    for edit, since in zip(edits, resolve_dates(dates, edits[0]["entered_on"]), strict=True):
        if edit["previous"] is not None:
            yield edit | {"since": since}
