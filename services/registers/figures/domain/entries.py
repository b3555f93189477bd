"""Combine an indicator's entries over time and over the organisation tree, counting nothing twice.

An entry with a ``first`` day gives the whole figure for the span from that day: a running total, or
the answer for a period. It replaces the organisation's other stated entries in that span. A total
also replaces everything below the organisation, and what is counted from the records.

An entry without a meaning comes from an earlier release. It is added in the period of its day.

Amounts are first cut into pieces that can simply be added. Running totals of 30 in June and 80 in
December become 30 for January to June and 50 for July to December.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise
from typing import Any, NamedTuple

from services.registers.figures.domain.figures import Period
from services.registers.figures.domain.indicators import INDICATORS, KINDS, Indicator, sum_of
from services.registers.figures.domain.rows import Line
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
    is_total: bool = False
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


class Combined(NamedTuple):
    value: Decimal | None
    is_unknown: bool = False
    """An entry reaches back before the period, and its earlier part was never reported."""


def entry_row(key: str, indicator: Indicator, entry: Entry) -> Line:
    """Build an entry's fact row. ``people`` and ``fen`` serve the queries of earlier releases."""
    row: Line = {"_id": key, "what": "reported", "kind": indicator.key, "ids": []}
    row |= {"day": entry.day, "path": entry.path, "value": str(entry.value), "at": entry.at}
    first = f"{entry.day[:4]}-01-01" if entry.meaning == "running" else entry.first
    row |= {"meaning": entry.meaning, "first": first, "is_total": entry.is_total}
    if entry.includes_merged and entry.meaning == "running":
        row["includes_merged"] = True
    if indicator.unit == YUAN:
        return row | {"fen": int(entry.value * 100)}
    return row | ({} if indicator.decimal_places else {"people": int(entry.value)})


def reported_rows(record: Mapping[str, Any]) -> dict[str, Line | None]:
    """Build a reported figure's row, or delete it once voided."""
    key = record["_id"]
    path = record["organisation_path"]
    day = record["day"]
    if record["status"] == "void":
        return {key: None}
    indicator = INDICATORS.get(record["fact"]) or Indicator(record["fact"], "", "", record["unit"])
    entry = Entry(
        path,
        day,
        Decimal(record.get("value") or record["number"]),
        record.get("meaning") or "",
        record.get("first") or "",
        bool(record.get("is_total")),
        f"{record['at']:%Y-%m-%dT%H:%M:%S.%f}"[:-3] + "Z",
        includes_merged=bool(record.get("includes_merged")),
    )
    return {key: entry_row(key, indicator, entry)}


def entry_of(row: Line, path: str) -> Entry:
    """Read a fact row, placing it at ``path``."""
    if "value" not in row:
        value = Decimal(row["fen"]) / 100 if "fen" in row else Decimal(row["people"])
        return Entry(path, row["day"], value)
    details = (row["meaning"], row["first"], row["is_total"], row["at"])
    return Entry(
        path,
        row["day"],
        Decimal(row["value"]),
        *details,
        # Only the answer to a notice stores a URL.
        is_return=bool(row.get("url")),
        includes_merged=row["meaning"] == "stock" or bool(row.get("includes_merged")),
    )


@dataclass(slots=True)
class _Piece:
    """A share of the figure that arose from ``first`` to ``last``, and counts on the last day."""

    first: str
    last: str
    value: Decimal
    lacks_base: bool = False
    """No earlier entry says how much of it belongs to an earlier period."""
    is_stated: bool = True


def combine_amounts(entries: Iterable[Entry], period: Period) -> Combined:
    """Combine one subtree's amounts and running totals for a period within a year.

    ``entries`` must hold the whole year, because a later half-year is a difference:

    >>> june = Entry("/town/", "2026-06-30", Decimal(30), "running", first="2026-01-01")
    >>> december = june._replace(day="2026-12-31", value=Decimal(80))
    >>> second_half = Period("2026-07-01", "2026-12-31")
    >>> combine_amounts([june, december], second_half).value
    Decimal('50')
    >>> combine_amounts([december], second_half)
    Combined(value=None, is_unknown=True)
    """
    counted = [
        piece for piece in _cut_into_pieces(entries) if period.first <= piece.last <= period.last
    ]
    value = sum_of(piece.value for piece in counted)
    reaches_back = any(piece.lacks_base and piece.first < period.first for piece in counted)
    # A negative result means that a later total is below an earlier one, which is no answer.
    if reaches_back or (value or 0) < 0:
        return Combined(None, is_unknown=True)
    return Combined(value)


def _cut_into_pieces(entries: Iterable[Entry]) -> list[_Piece]:
    """Turn entries that may include each other into pieces that can simply be added."""
    by_path: dict[str, list[Entry]] = defaultdict(list)
    for entry in entries:
        by_path[entry.path].append(entry)
    pieces: dict[str, list[_Piece]] = {}
    parents = _parents(by_path)
    # Lower organisations come first, because a total adds only what their pieces do not explain.
    for path in sorted(by_path, key=len, reverse=True):
        pieces[path] = _own_pieces(by_path[path], pieces)
        for totals in _group_totals_by_area(by_path[path]):
            candidates = pieces if path in parents else (path,)
            below = [piece for key in candidates if totals[0].covers(key) for piece in pieces[key]]
            pieces[path] += _apply_spans(totals, [], below)
    return [piece for group in pieces.values() for piece in group]


def _group_totals_by_area(entries: Iterable[Entry]) -> list[list[Entry]]:
    """Separate an organisation's totals from before and after each merger, the earliest first."""
    groups: dict[tuple[str, ...], list[Entry]] = defaultdict(list)
    for entry in entries:
        if entry.is_total:
            groups[entry.excludes].append(entry)
    return sorted(groups.values(), key=lambda group: min(entry.at for entry in group))


def _parents(paths: Iterable[str]) -> set[str]:
    """Return the paths with another below them. Only their totals need a search."""
    ordered = sorted(set(paths))
    return {path for path, following in pairwise(ordered) if following.startswith(path)}


def _own_pieces(entries: Sequence[Entry], lower: Mapping[str, list[_Piece]]) -> list[_Piece]:
    """Cut one organisation's entries, except its totals, into pieces.

    A span (an entry with ``first``) includes the ``stated`` amounts within it. Records and entries
    without a meaning are ``added`` on top. ``lower`` has the pieces made so far, by path, among
    them those of merged units. Spans that include fewer merged units are applied first.
    """
    stated = list[_Piece]()
    added = list[_Piece]()
    spans = []
    for entry in entries:
        if entry.is_total:
            continue
        if entry.first:
            spans.append(entry)
        else:
            target = stated if entry.meaning == "amount" else added
            target.append(_Piece(entry.day, entry.day, entry.value, is_stated=entry.is_stated))
    for includes in sorted(
        {entry.includes for entry in spans}, key=lambda paths: (len(paths), paths)
    ):
        merged = [piece for path in includes for piece in lower.get(path, ()) if piece.is_stated]
        stated = _apply_spans([span for span in spans if span.includes == includes], stated, merged)
    return [*stated, *added]


def _apply_spans(spans: list[Entry], series: list[_Piece], below: list[_Piece]) -> list[_Piece]:
    """Add to ``series`` the pieces that make each span add up to its entry, and return it.

    Each new piece is the entry's value less the pieces of ``series`` and ``below`` inside its span.
    It may be negative: a town's total of 25 over villages with 30 adds -5. The pieces in ``below``
    are edited in place but not returned.
    """
    # Three stable sorts: by last day, then the shorter span first, then in the order of entry.
    spans = sorted(spans, key=lambda entry: (entry.at, entry.value))
    spans.sort(key=lambda entry: entry.first, reverse=True)
    for entry in sorted(spans, key=lambda entry: entry.day):
        earlier = [piece.last for piece in series if entry.first <= piece.last < entry.day]
        first = _shift(max(earlier), 1) if earlier else entry.first
        rest = entry.value
        for piece in below:
            piece.lacks_base &= not _lies_within(piece, entry)
        overlapping = []
        for piece in (*series, *below):
            if _lies_within(piece, entry):
                rest -= piece.value
            elif piece.first <= entry.day and entry.first <= piece.last:
                overlapping.append(piece)
        _cut_out(entry, overlapping, max(rest, _ZERO))
        series.append(_Piece(first, entry.day, rest, lacks_base=not earlier))
    return series


def _lies_within(piece: _Piece, entry: Entry) -> bool:
    return entry.first <= piece.first and piece.last <= entry.day


def _cut_out(entry: Entry, pieces: list[_Piece], unexplained: Decimal) -> None:
    """Shorten, in place, the pieces that partly overlap the entry's span.

    ``unexplained`` is the entry's value less the pieces wholly inside its span. Up to that much is
    deducted from the overlapping pieces, because the entry may already include it.
    """
    for piece in sorted(pieces, key=lambda piece: (piece.last, piece.first, piece.value)):
        shared = min(max(piece.value, _ZERO), unexplained)
        piece.value = piece.value - shared
        unexplained = unexplained - shared
        if piece.last <= entry.day:
            piece.last = _shift(entry.first, -1)
        elif piece.first >= entry.first:
            piece.first = _shift(entry.day, 1)


def _shift(day: str, days: int) -> str:
    return (date.fromisoformat(day) + timedelta(days=days)).isoformat()


def combine_stocks(
    entries: Iterable[Entry], period: Period, closures: Mapping[str, str]
) -> Decimal | None:
    """Add up the latest stock of each organisation in one subtree, on the period's last day.

    RECORDED entries are a register's changes. A total includes those up to its day.
    """
    known = [entry for entry in entries if entry.day <= period.last]
    stocks = counted_stocks((row for row in known if row.meaning != RECORDED), period, closures)
    totals = {entry.path: entry for entry in stocks if entry.is_total}

    def is_included(change: Entry) -> bool:
        paths = (change.path[: end + 1] for end, sign in enumerate(change.path) if sign == "/")
        above = (totals[path] for path in paths if path in totals)
        return any(total.covers(change.path) and change.day <= total.day for total in above)

    changes = (
        row for row in known if row.meaning == RECORDED and not (totals and is_included(row))
    )
    value = sum_of(entry.value for entry in (*stocks, *changes))
    # None (no answer) stays None.
    return value and max(value, _ZERO)


def counted_stocks(
    entries: Iterable[Entry], period: Period, closures: Mapping[str, str]
) -> list[Entry]:
    """Return the entries that make up a stock.

    A merged organisation's stock lapses when its successor's includes it. ``closures`` has the
    closing days of other closed organisations, by path. A total replaces the entries below it,
    until one of those is from a later year:

    >>> town = Entry("/town/", "2025-12-31", Decimal(12), "stock", is_total=True)
    >>> village = Entry("/town/village/", "2025-06-30", Decimal(3), "stock")
    >>> period = Period("2026-01-01", "2026-12-31")
    >>> counted_stocks([town, village], period, {}) == [town]
    True
    >>> newer = village._replace(day="2026-06-30")
    >>> counted_stocks([town, newer], period, {}) == [newer]
    True
    """
    known = [entry for entry in entries if entry.day <= period.last]
    latest = _latest_stocks(known)
    closed_paths = {path for path, day in closures.items() if day <= period.last}
    for path in closed_paths | _recounted([*latest.values()]):
        latest.pop(path, None)
    # Entries of another meaning, or of none, are added in their own period only.
    added = [entry for entry in known if entry.meaning != "stock" and entry.day >= period.first]
    counted = [*latest.values(), *added]
    # Only a total with another entry at or below its path has anything to replace.
    covering = _parents(entry.path for entry in counted) | {entry.path for entry in added}
    totals = [entry for entry in latest.values() if entry.is_total and entry.path in covering]
    for total in sorted(totals, key=lambda entry: len(entry.path)):  # the highest first
        counted = _apply_stock_total(total, counted)
    return counted


def _latest_stocks(entries: Iterable[Entry]) -> dict[str, Entry]:
    """Return each path's latest stock, unless it has another kind of entry in a later year."""
    latest: dict[str, Entry] = {}
    for entry in sorted(entries, key=lambda entry: (entry.day, entry.at, entry.value)):
        if entry.meaning == "stock":
            latest[entry.path] = entry
        elif entry.path in latest and latest[entry.path].day[:4] < entry.day[:4]:
            del latest[entry.path]
    return latest


def _apply_stock_total(total: Entry, counted: Sequence[Entry]) -> list[Entry]:
    """Keep either a total or the entries that it covers, and all entries outside it."""
    covered = [entry for entry in counted if total.covers(entry.path)]
    outside = [entry for entry in counted if not total.covers(entry.path)]
    is_outdated = any(entry.day[:4] > total.day[:4] for entry in covered)
    is_replaced_from_above = total not in covered
    if is_outdated or is_replaced_from_above:
        return outside + [entry for entry in covered if entry != total]
    return [*outside, total]


def _recounted(stocks: Sequence[Entry]) -> set[str]:
    """Return the paths in a successor's stock, unless a total without them replaces that stock."""
    partial = [entry for entry in stocks if entry.excludes]
    return {
        path
        for entry in stocks
        for path in entry.includes
        if not any(
            total.covers(entry.path) and not total.covers(path) and total.day[:4] >= entry.day[:4]
            for total in partial
        )
    }


def replacing_entry(entry: Entry, others: Iterable[Entry]) -> Entry | None:
    """Return the highest and latest entry whose figure includes all of an amount, if any."""
    replacing = [other for other in others if _replaces(other, entry)]
    return max(replacing, key=lambda other: (-len(other.path), _precedence(other)), default=None)


def _replaces(span: Entry, entry: Entry) -> bool:
    if not (span.first and span.first <= (entry.first or entry.day) and entry.day <= span.day):
        return False
    if entry.path in span.includes and entry.is_stated:
        return True
    if (span.path, span.is_total) != (entry.path, entry.is_total):
        return span.is_total and span.covers(entry.path)
    return _precedence(span) > _precedence(entry) if entry.first else entry.meaning == "amount"


def _precedence(span: Entry) -> tuple[str, int, str, Decimal]:
    """Order spans as ``_apply_spans`` applies them."""
    return span.day, -date.fromisoformat(span.first).toordinal(), span.at, span.value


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
