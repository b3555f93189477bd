"""Withhold a plan item's shortfall while unlinked activities could belong to the item.

For example, two courses are planned and two were logged without a plan item. The item has reached
0 of 2, but it is not behind until staff have linked both or said that they are outside the plan.

An activity could belong to the nearest plan at or above its host, and to the items from which that
plan's items were assigned.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.figures.domain.figures import SCHEDULED_TYPES, Figure
from services.registers.figures.views.figures import FigureScope
from services.registers.plans.domain import Progress
from shared.storage.mongo import Document

_TARGETS_BY_SORT = {
    "session": {"sessions", "people", "volunteers"},
    "course": {"courses", "learners", "volunteers"},
    "duty": {"volunteers"},
}
"""The targets that each sort of unlinked work would add to."""


@dataclass(frozen=True)
class UnlinkedWork:
    """The unlinked activities in the scope of some annual items. They are read when needed."""

    scope: FigureScope
    items: Sequence[Document]

    def flag(self, item: Document, progress: Progress) -> Progress:
        """Return the progress towards a counted target, without a shortfall that is in doubt."""
        if item.get("end_year") or not progress.remaining:
            return progress
        if progress.name not in self._targets_by_item.get(item["_id"], ()):
            return progress
        return progress._replace(behind=0, may_have_unlinked=True)

    @cached_property
    def _targets_by_item(self) -> dict[str, set[str]]:
        context = self.scope.context
        period = self.scope.period.until(context.today.isoformat())
        rows = replace(self.scope, period=period).sums.row_filter(
            Figure(filters={"what": SCHEDULED_TYPES})
        )
        with_duties = any(item.get("volunteers") for item in self.items)
        unlinked, years_items = context.store.plan_links.find_unlinked(
            rows, int(period.first[:4]), with_duties=with_duties
        )
        item_ids_by_planner: dict[str, set[str]] = defaultdict(set)
        for item in years_items:
            item_ids_by_planner[item["organisation_id"]] |= {item["_id"], *item.get("above", ())}
        targets: dict[str, set[str]] = defaultdict(set)
        for path, sort in unlinked:
            nearest_first = reversed(path.split("/"))
            planner = next((key for key in nearest_first if key in item_ids_by_planner), "")
            for item_id in item_ids_by_planner.get(planner, ()):
                targets[item_id] |= _TARGETS_BY_SORT[sort]
        return targets
