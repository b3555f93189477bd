"""Combine an indicator's stocks over the organisation tree, counting nothing twice.

Only an organisation's latest stock counts. If a village reports 3 centres in June and 4 in
December, it has 4 at the year's end, and in later years until it reports again.
"""

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from services.registers.core.figures.domain.entries import RECORDED, Entry, paths_with_descendants
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.indicators import sum_of
from services.registers.core.figures.domain.rows import paths_from_root


def combine_stocks(
    entries: Iterable[Entry], period: Period, closures: Mapping[str, str]
) -> Decimal | None:
    """Add up the latest stock of each organisation in one subtree, on the period's last day.

    RECORDED entries are a register's changes. A total includes those up to its day.
    """
    known = [entry for entry in entries if entry.day <= period.last]
    reported = [entry for entry in known if entry.meaning != RECORDED]
    changes = [entry for entry in known if entry.meaning == RECORDED]
    stocks = counted_stocks(reported, period, closures)
    if totals := {entry.path: entry for entry in stocks if entry.is_total}:
        changes = [change for change in changes if not _is_in_total(change, totals)]
    value = sum_of(entry.value for entry in (*stocks, *changes))
    # None (no answer) stays None.
    return value and max(value, Decimal(0))


def _is_in_total(change: Entry, totals_by_path: Mapping[str, Entry]) -> bool:
    """Check whether a total at or above a register's change already includes it."""
    above = (
        totals_by_path[path] for path in paths_from_root(change.path) if path in totals_by_path
    )
    return any(total.covers(change.path) and change.day <= total.day for total in above)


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
    covering = paths_with_descendants(entry.path for entry in counted) | {
        entry.path for entry in added
    }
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
