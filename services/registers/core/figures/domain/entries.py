"""An indicator's entries, and the fact rows in which they are stored.

amounts.py and stocks.py combine them over time and over the organisation tree. An entry without a
meaning is added in the period of its day.
"""

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import Any, NamedTuple

from services.registers.core.figures.domain.indicators import INDICATORS, KINDS, Indicator
from services.registers.core.figures.domain.rows import Line
from shared.parsing.numbers import YUAN

MEANINGS = {kind: label for kind, label in KINDS.items() if kind != "ratio"}
RECORDED = "recorded"
"""The meaning of what is counted from the records."""
_ZERO = Decimal(0)


class Entry(NamedTuple):
    """One value of an indicator, for the organisation at ``path``."""

    path: str
    day: str
    value: Decimal
    meaning: str = ""
    """amount, running, stock, RECORDED, or empty if it was never stated."""
    first: str = ""
    """The first day, if the value is the whole figure for the span from then until ``day``."""
    is_total: bool = False
    """The value includes the organisations below."""
    at: str = ""
    """When it was entered. Of two entries for the same span, the later one counts."""
    excludes: tuple[str, ...] = ()
    """The paths of the organisations that a merger put below this one after it entered a total."""
    is_return: bool = False
    """It answers a notice, and was not typed in as a reported figure."""
    includes_merged: bool = False
    """It is also for the organisations merged into this one, whose paths are ``includes``."""
    includes: tuple[str, ...] = ()
    deducted: Decimal = _ZERO
    """The part taken from the entered value for organisations that have left (see mergers.py)."""

    @property
    def is_stated(self) -> bool:
        return self.meaning in MEANINGS

    @property
    def as_entered(self) -> "Entry":
        value = self.value + self.deducted
        return self._replace(value=value, excludes=(), includes=(), deducted=_ZERO)

    def covers(self, path: str) -> bool:
        return path.startswith(self.path) and not path.startswith(self.excludes)


def entry_row(key: str, indicator: Indicator, entry: Entry) -> Line:
    """Build an entry's fact row. Queries that add up rows read ``people`` or ``fen``."""
    row: Line = {
        "_id": key,
        "what": "reported",
        "kind": indicator.key,
        "ids": [],
        "day": entry.day,
        "path": entry.path,
        "value": str(entry.value),
        "at": entry.at,
        "meaning": entry.meaning,
        "first": f"{entry.day[:4]}-01-01" if entry.meaning == "running" else entry.first,
        "is_total": entry.is_total,
    }
    if entry.includes_merged and entry.meaning == "running":
        row["includes_merged"] = True
    if indicator.unit == YUAN:
        return row | {"fen": int(entry.value * 100)}
    return row | ({} if indicator.decimal_places else {"people": int(entry.value)})


def reported_rows(record: Mapping[str, Any]) -> dict[str, Line | None]:
    """Build a reported figure's row, or delete it once voided."""
    key = record["_id"]
    if record["status"] == "void":
        return {key: None}
    indicator = INDICATORS.get(record["fact"]) or Indicator(record["fact"], "", "", record["unit"])
    entry = Entry(
        path=record["organisation_path"],
        day=record["day"],
        value=Decimal(record["value"]),
        meaning=record.get("meaning") or "",
        first=record.get("first") or "",
        is_total=bool(record.get("is_total")),
        at=f"{record['at']:%Y-%m-%dT%H:%M:%S.%f}"[:-3] + "Z",
        includes_merged=bool(record.get("includes_merged")),
    )
    return {key: entry_row(key, indicator, entry)}


def entry_of(row: Line, path: str) -> Entry:
    """Read a fact row as an entry of the organisation at ``path``."""
    return Entry(
        path=path,
        day=row["day"],
        value=Decimal(row["value"]),
        meaning=row["meaning"],
        first=row["first"],
        is_total=row["is_total"],
        at=row["at"],
        # Only the answer to a notice stores a URL.
        is_return=bool(row.get("url")),
        includes_merged=row["meaning"] == "stock" or bool(row.get("includes_merged")),
    )


def paths_with_descendants(paths: Iterable[str]) -> set[str]:
    """Return the paths with another below them."""
    ordered = sorted(set(paths))
    return {path for path, following in pairwise(ordered) if following.startswith(path)}


def has_added_entry(entries: Sequence[Entry]) -> bool:
    """Check whether an entry is added to the records, because no total covers it."""
    totals = [entry for entry in entries if entry.is_total]
    return any(
        not any(
            total.covers(entry.path) and total.first <= entry.day <= total.day for total in totals
        )
        for entry in entries
        if entry.value and not entry.is_total
    )


def contradicted_total(entry: Entry, others: Iterable[Entry]) -> Entry | None:
    """Return a running total of the same series that a running total would make fall, if any."""
    series = (
        other
        for other in others
        if other.meaning == "running"
        and other.is_total == entry.is_total
        and other.day[:4] == entry.day[:4]
    )
    for other in series:
        earlier, later = sorted((entry, other), key=lambda each: each.day)
        if earlier.day < later.day and earlier.value > later.value:
            return other
    return None
