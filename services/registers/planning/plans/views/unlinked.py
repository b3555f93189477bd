"""Withhold a plan item's shortfall while unlinked activities could belong to the item.

For example, two courses are planned and two were logged without a plan item. The item has reached
0 of 2, but it is not behind until staff have linked both or said that they are outside the plan.

An activity could belong to the nearest plan at or above its host, and to the items from which that
plan's items were assigned.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

from services.registers.core.figures.domain.figures import DUTIES, OUTSIDE_PLAN, Sums, completed
from services.registers.core.figures.domain.held import ALL
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.year_tree import YearTree
from services.registers.planning.plans.domain import Progress
from shared.storage.mongo import Document

_TARGETS_BY_SORT = {
    "session": {"sessions", "people", "volunteers"},
    "course": {"courses", "learners", "volunteers"},
    "duty": {"volunteers"},
}
"""The targets that each sort of unlinked work would add to."""


@dataclass(frozen=True)
class UnlinkedWork:
    """The unlinked activities in the scope of some annual items. They are counted when needed."""

    scope: FigureScope

    def count_now(self) -> None:
        """Count before the items' own sums are read, as this read includes those."""
        _ = self._targets_by_item

    def flag(self, item: Document, progress: Progress) -> Progress:
        """Return the progress towards a counted target, without a shortfall that is in doubt."""
        if item.get("end_year") or not progress.remaining:
            return progress
        if progress.name not in self._targets_by_item.get(item["_id"], ()):
            return progress
        return progress._replace(behind=0, may_have_unlinked=True)

    @cached_property
    def _targets_by_item(self) -> dict[str, set[str]]:
        years_items = self.scope.context.store.plan_links.list_years_items(self._year)
        item_ids_by_planner: dict[str, set[str]] = defaultdict(set)
        for item in years_items:
            if not item.get("end_year"):
                item_ids = {item["_id"], *item.get("above", ())}
                item_ids_by_planner[item["organisation_id"]] |= item_ids
        waiting = self._count_by_planner(
            {*item_ids_by_planner}, {row["_id"] for row in years_items}
        )
        targets: dict[str, set[str]] = defaultdict(set)
        for planner_id, sort in waiting:
            for item_id in item_ids_by_planner.get(planner_id, ()):
                targets[item_id] |= _TARGETS_BY_SORT[sort]
        return targets

    @property
    def _year(self) -> int:
        return int(self.scope.period.first[:4])

    def _count_by_planner(
        self, planner_ids: set[str], item_ids: set[str]
    ) -> Counter[tuple[str, str]]:
        """Count the unlinked rows by their nearest planner and sort, from the running sums.

        A subtree's sums include those below it. If a town has 5 unlinked sessions, and 2 of them
        are in a village with its own plan, then the town's plan is the nearest for 3.
        """
        top = self.scope.organisation
        context = self.scope.context
        tree = YearTree([top], self._year, context)
        planners = context.store.replicas.organisations(planner_ids).values()
        paths = {
            row["_id"]: row["path"]
            for row in (top, *planners)
            if tree.requested_above(tree.path_then(row["path"]))
        }
        groups = self.scope.sums.held_for({ALL, DUTIES, OUTSIDE_PLAN, *item_ids}, [*paths.values()])
        counts = Counter[tuple[str, str]]()
        for (key, sort), count in _count_unlinked(completed(groups), item_ids).items():
            nearest_first = reversed(tree.path_then(paths[key]).split("/"))
            nearest, above, *_ = [*filter(planner_ids.__contains__, nearest_first), "", ""]
            counts[nearest, sort] += count
            if key != top["_id"]:
                counts[above, sort] -= count
        # Unary plus drops the counts that are zero.
        return +counts


def _count_unlinked(groups: Iterable[Sums], item_ids: set[str]) -> Counter[tuple[str, str]]:
    """Count by subtree and sort: all rows, less those that are linked or outside the plan."""
    decided = {OUTSIDE_PLAN, *item_ids}
    counts = Counter[tuple[str, str]]()
    for group in groups:
        key, what, links = (group["_id"][name] for name in ("organisation_id", "what", "links"))
        if ALL in links:
            counts[key, what] += group["rows"]
            continue
        counts[key, what] -= group["rows"]
        if decided.isdisjoint(links):  # then only DUTIES can have selected the group
            counts[key, "duty"] += group["rows"]
    return counts
