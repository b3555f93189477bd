"""Find the activities that a report may name, without reading all the others.

The paragraph of a plan item, project or category names up to MAX_ACTIVITIES examples: the
activities that reached the most people.

An activity without an owner is an example for its category (``kind``). A fact row's ``ids`` holds
the activity's own id, and then its links: the ids of what it belongs to.

For example, if the 300 largest sessions all belong to one plan item, they fill only that item's
paragraph. ``candidate_ids`` then queries again for the paragraphs that still lack examples.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property

from services.registers.core.figures.domain.classes import LOGGED
from services.registers.core.figures.domain.figures import (
    DUTIES,
    SCHEDULED_TYPES,
    Figure,
    Sums,
    completed,
)
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.store import Among
from shared.storage.mongo import Document

MAX_ACTIVITIES = 8
MAX_CATEGORIES = 6
_ROWS_AT_ONCE = 300


@dataclass(frozen=True)
class Examples:
    """The search for one report's example activities.

    ``linked_ids`` maps each plan item and project to the ids whose activities count for it.
    """

    scope: FigureScope
    linked_ids: Mapping[str, set[str]]

    def owners(self, ids: Iterable[str]) -> list[str]:
        """List the plan items and projects that an activity with these links counts towards."""
        owners = {owner for key in ids for owner in self._owners_by_link.get(key, ())}
        return [key for _, key in sorted(owners)]

    @cached_property
    def _owners_by_link(self) -> dict[str, list[tuple[int, str]]]:
        """Map each linked id to the positions and ids of its plan items and projects."""
        owners = defaultdict(list)
        for position, (owner, ids) in enumerate(self.linked_ids.items()):
            for key in ids:
                owners[key].append((position, owner))
        return owners

    @cached_property
    def held(self) -> list[Sums]:
        """Return the totals of the sessions and courses that have ended."""
        return _without_classes(
            group for what in SCHEDULED_TYPES for group in self.scope.sums.held(what)
        )

    @cached_property
    def planned(self) -> list[Sums]:
        return [group for group in self._linked if self.owners(group["_id"]["links"])]

    @cached_property
    def _linked(self) -> list[Sums]:
        return _without_classes(
            completed(self.scope.sums.held_for({DUTIES, *self._owners_by_link}))
        )

    def count_unplanned(self, field: str) -> Counter[str]:
        """Count the "rows" or finished "activities" outside plan, projects and duties, by kind."""
        counts = Counter[str]()
        for sign, groups in ((1, self.held), (-1, self._linked)):
            for group in groups:
                counts[group["_id"]["kind"]] += sign * group[field]
        # Unary plus drops the counts that are zero or negative.
        return +counts

    @cached_property
    def _sessions(self) -> Document:
        return self.scope.sums.row_filter(Figure(filters={"what": "session"}))

    @cached_property
    def _largest(self) -> list[Document]:
        items = self.scope.context.store.items
        return items.largest_rows(self._sessions, _ROWS_AT_ONCE) if self.held else []

    @property
    def has_all(self) -> bool:
        """Check whether the activities are so few that all are candidates."""
        return len(self._largest) < _ROWS_AT_ONCE

    def candidate_ids(self) -> set[str]:
        """Return all activities if they are few, or else each paragraph's largest."""
        items = self.scope.context.store.items
        held = self._sessions
        rows = self._largest
        if self.has_all:
            return {row["ids"][0] for row in rows}
        seen = set[str]()
        chosen = set[str]()
        found = Counter[str]()
        while True:
            for row in rows:
                key = row["ids"][0]
                names = self.owners(row["ids"]) or [row["kind"]]
                vacant = [name for name in names if found[name] < MAX_ACTIVITIES]
                if vacant and key not in seen:
                    found[vacant[0]] += 1
                    chosen.add(key)
                seen.add(key)
            if len(rows) < _ROWS_AT_ONCE:
                return chosen
            lacking = self._list_lacking(found, sorted(seen))
            rows = [
                row for among in lacking for row in items.largest_rows(held, _ROWS_AT_ONCE, among)
            ]

    def _list_lacking(self, found: Counter[str], seen: list[str]) -> list[Among]:
        """Build the queries for the owners and main categories that have too few examples."""
        links = {
            link
            for group in self.planned
            for link in group["_id"]["links"]
            if any(found[owner] < MAX_ACTIVITIES for owner in self.owners([link]))
        }
        finished = self.count_unplanned("activities")
        main = sorted(self.count_unplanned("rows"), key=lambda kind: (-finished[kind], kind))
        kinds = [kind for kind in main[:MAX_CATEGORIES] if found[kind] < MAX_ACTIVITIES]
        return [
            *([Among(sorted(links), [], seen)] if links else []),
            *([Among([*self._owners_by_link], kinds, seen)] if kinds else []),
        ]


def _without_classes(groups: Iterable[Sums]) -> list[Sums]:
    """Drop the extra course rows of activities that also count as courses."""
    return [group for group in groups if group["_id"]["kind"] != LOGGED]
