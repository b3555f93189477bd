"""Combine an indicator's amounts and running totals, counting nothing twice.

An entry with a ``first`` day gives the whole figure for the span from that day: a running total,
or the answer for a period. It replaces the organisation's other stated entries in that span. A
total also replaces everything below the organisation, and what is counted from the records.

The entries are first cut into pieces that can simply be added. Running totals of 30 in June and 80
in December become 30 for January to June and 50 for July to December.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from services.registers.core.figures.domain.entries import Entry, paths_with_descendants
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.indicators import sum_of


class Combined(NamedTuple):
    value: Decimal | None
    is_unknown: bool = False
    """An entry reaches back before the period, and its earlier part was never reported."""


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
    parents = paths_with_descendants(by_path)
    # Lower organisations come first, because a total adds only what their pieces do not explain.
    for path in sorted(by_path, key=len, reverse=True):
        pieces[path] = _own_pieces(by_path[path], pieces)
        for totals in _group_totals_by_area(by_path[path]):
            # Only an organisation with others below it needs a search through all pieces.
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
    # By last day, then the shorter span first, then in the order of entry. The sorts are stable.
    spans = sorted(spans, key=lambda entry: (entry.at, entry.value))
    spans.sort(key=lambda entry: entry.first, reverse=True)
    for entry in sorted(spans, key=lambda entry: entry.day):
        earlier = [piece.last for piece in series if entry.first <= piece.last < entry.day]
        first = _shift(max(earlier), 1) if earlier else entry.first
        rest = entry.value
        for piece in below:
            if _lies_within(piece, entry):
                piece.lacks_base = False
        overlapping = []
        for piece in (*series, *below):
            if _lies_within(piece, entry):
                rest -= piece.value
            elif piece.first <= entry.day and entry.first <= piece.last:
                overlapping.append(piece)
        _cut_out(entry, overlapping, max(rest, Decimal(0)))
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
        shared = min(max(piece.value, Decimal(0)), unexplained)
        piece.value = piece.value - shared
        unexplained = unexplained - shared
        if piece.last <= entry.day:
            piece.last = _shift(entry.first, -1)
        elif piece.first >= entry.first:
            piece.first = _shift(entry.day, 1)


def _shift(day: str, days: int) -> str:
    return (date.fromisoformat(day) + timedelta(days=days)).isoformat()


def replacing_entry(entry: Entry, others: Iterable[Entry]) -> Entry | None:
    """Return the highest and latest entry whose figure includes all of an amount, if any."""
    replacing = [other for other in others if _replaces(other, entry)]
    return max(replacing, key=lambda other: (-len(other.path), _precedence(other)), default=None)


def _replaces(span: Entry, entry: Entry) -> bool:
    if not span.first:
        return False
    is_within_span = span.first <= (entry.first or entry.day) and entry.day <= span.day
    if not is_within_span:
        return False
    if entry.path in span.includes and entry.is_stated:
        return True
    is_same_series = span.path == entry.path and span.is_total == entry.is_total
    if not is_same_series:
        return span.is_total and span.covers(entry.path)
    if entry.first:
        return _precedence(span) > _precedence(entry)
    return entry.meaning == "amount"


def _precedence(span: Entry) -> tuple[str, int, str, Decimal]:
    """Order spans as ``_apply_spans`` applies them."""
    return span.day, -date.fromisoformat(span.first).toordinal(), span.at, span.value
