"""Resolve the hour rules that apply to an organisation on a date.

A value applies from its row's start date, and the organisation's latest row wins. Unset values are
inherited from the nearest ancestor that sets them, and finally from the deployment's defaults.

A *row* is one rule change. If a county sets ``day_limit`` to 600 from 1 May and one of its towns to
540 from 1 June, the town has 600 in May and 540 from June. A *bounded* row also has an end date; it
comes from applying a simulation to a past period.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, fields, replace
from datetime import date, datetime, timedelta
from typing import Any, NamedTuple, Protocol

from services.hours.core.rules.domain.values import Rules
from shared.hour_counting import CountingRules, RecordingRules

RULE_NAMES = tuple(rule_field.name for rule_field in fields(Rules) if rule_field.init)
STAR_RULE_KEYS = ("stars", "stars_on_application")
NO_END_DATE = "9999-12-31"
_MAX_CACHE_SIZE = 50_000


class Source(Protocol):
    """A provider of rules: a rule book, or a single set of rules."""

    def rules_for(self, path: str, day: date) -> Rules: ...

    def may_pass(self, present: int, claims: int) -> bool:
        """Return whether ``present`` minutes in ``claims`` stints could exceed any daily limit.

        This is a fast check that may give false positives.
        """


@dataclass(frozen=True, slots=True)
class Row:
    """One rule change by one organisation. Dates are local, "2026-05-04"."""

    row_id: str
    organisation_id: str
    first: str
    values: Mapping[str, Any]
    """Only the changed values. None restores inheritance or, in a bounded row, the earlier value.
    """
    at: datetime
    last: str = NO_END_DATE
    """The end date of a retroactive row. Bounded rows override open-ended ones, newest first."""

    @property
    def bounded(self) -> bool:
        return self.last != NO_END_DATE

    @property
    def _rank(self) -> tuple[bool, str, datetime, str]:
        return (self.bounded, "" if self.bounded else self.first, self.at, self.row_id)


class Origin(NamedTuple):
    """A value and the row that set it; ``row`` is None for a default."""

    value: Any
    row: Row | None


class RuleBook:
    """An in-memory index of all rule rows, queried for thousands of attendances a second."""

    def __init__(self, rows: Iterable[Row], defaults: Rules) -> None:
        self.defaults = defaults
        self.rows = tuple(rows)
        self._own: defaultdict[str, list[Row]] = defaultdict(list)
        for row in sorted(self.rows, key=lambda row: row._rank, reverse=True):
            self._own[row.organisation_id].append(row)
        # The worst case for ``may_pass``: the lowest daily limit anywhere, and the most that
        # rounding and travel time can add to one attendance.
        self._lowest = min(self._all_values("day_limit"))
        self._most_added = max(self._all_values("step")) + max(self._all_values("travel_minutes"))
        self._known: dict[tuple[str, date], Rules] = {}

    def rules_for(self, path: str, day: date) -> Rules:
        """Return the rules for the organisation at ``path`` on the local ``day``."""
        if not self._own:
            return self.defaults
        rules = self._known.get((path, day))
        if rules is None:
            rules = self._resolve(path, day)
            if len(self._known) >= _MAX_CACHE_SIZE:
                self._known.clear()
            self._known[path, day] = rules
        return rules

    def value(self, key: str, path: str, day: date) -> Any:
        """Return one value; ``key`` names a field of Rules."""
        return getattr(self.rules_for(path, day), key)

    def may_pass(self, present: int, claims: int) -> bool:
        """Return whether ``present`` minutes in ``claims`` attendances could exceed a limit."""
        return present + claims * self._most_added > self._lowest

    def origin(self, key: str, path: str, day: date) -> Origin:
        """Return one value and the row that set it."""
        for organisation_id in reversed(path.strip("/").split("/")):
            row = self._effective_row(organisation_id, key, day.isoformat())
            if row is not None:
                return Origin(row.values[key], row)
        return Origin(getattr(self.defaults, key), None)

    def own_values(self, key: str, day: date) -> dict[str, Any]:
        """Return the value of each organisation that sets ``key`` itself, by its id."""
        rows = (self._effective_row(owner, key, day.isoformat()) for owner in self._own)
        return {row.organisation_id: row.values[key] for row in rows if row}

    def counting_state(self) -> dict[str, Any]:
        """Return the ``defaults`` and ``periods`` of ``counting_rules_changed``."""
        names = [*CountingRules.__annotations__, *RecordingRules.__annotations__, *STAR_RULE_KEYS]
        periods = []
        for organisation_id, rows in sorted(self._own.items()):
            ends = (date.fromisoformat(row.last) + timedelta(1) for row in rows if row.bounded)
            for first in sorted({row.first for row in rows} | {day.isoformat() for day in ends}):
                origins = {
                    name: self._effective_row(organisation_id, name, first) for name in names
                }
                values = {name: _to_json(row.values[name]) for name, row in origins.items() if row}
                periods.append(
                    {"organisation_id": organisation_id, "first": first, "values": values}
                )
        return {
            "defaults": {name: _to_json(getattr(self.defaults, name)) for name in names},
            "periods": periods,
        }

    def is_superseded(self, row: Row) -> bool:
        """Return whether a later row with the same start date overrides one of its values."""
        rivals = (
            other
            for other in self._own.get(row.organisation_id, ())
            if not other.bounded and other.first == row.first and other._rank > row._rank
        )
        return any(
            other.values.get(key, value) != value
            for other in rivals
            for key, value in row.values.items()
        )

    def with_row(self, row: Row) -> "RuleBook":
        """Return a copy of this book with ``row`` added."""
        return RuleBook((*self.rows, row), self.defaults)

    def _all_values(self, key: str) -> list[int]:
        """Return every value that the rule has in any organisation at any time."""
        default: int = getattr(self.defaults, key)
        return [default, *(row.values.get(key) or default for row in self.rows)]

    def _effective_row(self, organisation_id: str, key: str, day: str) -> Row | None:
        """Return the organisation's own row that sets ``key``, or None if it is inherited."""
        # Rows come in order of precedence, the bounded ones first. None in a bounded row cancels
        # ("lifts") older bounded rows, so that the open-ended ones apply again.
        lifted = False
        for row in self._own.get(organisation_id, ()):
            if key not in row.values or not row.first <= day <= row.last:
                continue
            if row.values[key] is not None:
                if not (lifted and row.bounded):
                    return row
            elif row.bounded:
                lifted = True
            else:
                return None
        return None

    def _resolve(self, path: str, day: date) -> Rules:
        values: dict[str, Any] = {}
        for key in RULE_NAMES:
            value, row = self.origin(key, path, day)
            if row is not None:
                values[key] = value
        return replace(self.defaults, **values) if values else self.defaults


def _to_json(value: Any) -> Any:
    """Turn a tuple into a list, so that it equals the value that was published and stored."""
    return list(value) if isinstance(value, tuple) else value
