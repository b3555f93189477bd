"""Measure plan items against their targets, as of the end of a work report's period."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.views.figures import FigureScope, figure_api_url
from services.registers.planning.plans.domain import (
    TARGETS,
    Progress,
    chapter_sort_key,
    indicator_shortfall,
    last_day,
    pro_rata_goal,
)
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES, RECORDED_MEASURES
from services.registers.planning.plans.views.progress import indicator_progress
from services.registers.planning.plans.views.ties import doubtful_ties_in
from services.registers.planning.plans.views.unlinked import UnlinkedWork
from services.registers.reporting.work_reports.domain.material import (
    PlanItem,
    measured_by,
)
from shared.storage.mongo import Document

ProgressByTarget = Mapping[tuple[str, str], Progress]
"""Progress by an item's id and the name of one of its counted targets."""


@dataclass(frozen=True)
class PlanItemReader:
    """Turn stored plan items into those that a report describes."""

    scope: FigureScope
    year: int
    half: int | None

    def with_results(self, items: Sequence[Document], progress: ProgressByTarget) -> list[PlanItem]:
        """List items with their results. ``progress`` comes from ``measure``."""
        by_id = {item["_id"]: item for item in items}
        indicator_targets: dict[str, list[Progress]] = defaultdict(list)
        for key, row in self._public_indicator_targets(items):
            if row.has_value:
                shortfall = indicator_shortfall(by_id[key], row, self._cut_off)
                is_final = self._is_due(by_id[key]) and not row.may_have_incomplete
                behind = row.remaining if is_final else shortfall
                url = row.lines if row.name in RECORDED_MEASURES else f"/api/v1/tasks/{key}"
                indicator_targets[key].append(row._replace(behind=behind, lines=url))
        return self._describe(items, progress, indicator_targets)

    def without_doubtful_ties(self, items: list[PlanItem]) -> list[PlanItem]:
        """Set aside the targets that the plan's page lists as doubtful."""
        if not any(item.targets for item in items):
            return items
        home = self.scope.organisation
        context = self.scope.context
        blocks = context.store.plans.list_blocks(home["_id"], self.year)
        rows = [({"_id": item.id, "title": item.title}, item.targets) for item in items]
        ties = doubtful_ties_in(rows, blocks, home, context)
        return [_set_aside(item, [tie.progress for tie in ties.get(item.id, ())]) for item in items]

    def with_goals_only(self, items: Sequence[Document]) -> list[PlanItem]:
        """List items that have not begun, such as next year's."""
        indicator_targets: dict[str, list[Progress]] = defaultdict(list)
        for key, row in self._public_indicator_targets(items):
            goal = Progress(row.name, row.wanted, reached=0, arranged=0, indicator=row.indicator)
            indicator_targets[key].append(goal)
        return self._describe(items, {}, indicator_targets)

    def measure(self, items: Iterable[Document]) -> ProgressByTarget:
        """Measure the items' counted targets together."""
        period = self._since_january
        scope = self.scope if period == self.scope.period else replace(self.scope, period=period)
        by_id = {item["_id"]: item for item in items}
        figures = {
            (key, name): target.figure(key)
            for key, item in by_id.items()
            for name, target in TARGETS.items()
            if item.get(name)
        }
        unlinked = UnlinkedWork(scope)
        progress = {}
        for (key, name), value in scope.compute_many(figures).items():
            item = by_id[key]
            goal = item[name]
            reached = int(value or 0)
            due = goal if self._is_due(item) else pro_rata_goal(item, goal, self._cut_off)
            counted = Progress(
                name=name,
                wanted=goal,
                reached=reached,
                arranged=reached,  # a report ignores scheduled activities
                behind=max(due - reached, 0),
                lines=figure_api_url(figures[key, name], scope),
            )
            progress[key, name] = unlinked.flag(item, counted)
        return progress

    def _public_indicator_targets(self, items: Sequence[Document]) -> list[tuple[str, Progress]]:
        """Return the goals in indicators with their items' ids, except confidential ones."""
        targets = indicator_progress(items, self._since_january, self.scope.by, self.scope.context)
        return [
            (key, row)
            for key, row in targets
            if row.indicator is not None and not row.indicator.confidential
        ]

    def _describe(
        self,
        items: Sequence[Document],
        progress: ProgressByTarget,
        indicator_targets: Mapping[str, list[Progress]],
    ) -> list[PlanItem]:
        """List items in the order of the plan's text. A target without progress has reached 0."""
        described = []
        for item in sorted(items, key=_plan_order):
            key = item["_id"]
            counted_targets = [
                progress.get((key, name)) or Progress(name, item[name], reached=0, arranged=0)
                for name in TARGETS
                if item.get(name)
            ]
            described.append(
                PlanItem(
                    id=key,
                    title=item["title"],
                    chapter=item.get("chapter") or "",
                    last_month=item["last_month"],
                    measured={*map(_measured_by_key, item.get("indicator_targets", ()))},
                    is_done=item["status"] == "done",
                    is_due=self._is_due(item),
                    may_have_unlinked=any(row.may_have_unlinked for row in counted_targets),
                    targets=counted_targets + indicator_targets.get(key, []),
                )
            )
        return described

    @property
    def _since_january(self) -> Period:
        """Return the period over which targets are measured, because they are annual."""
        return Period(f"{self.year}-01-01", self.scope.period.last)

    @property
    def _cut_off(self) -> date:
        """Return the first day that the report does not fully cover."""
        after = date.fromisoformat(self.scope.period.last) + timedelta(days=1)
        return min(self.scope.context.today, after)

    def _is_due(self, item: Document) -> bool:
        """Check whether an item's result is final: its last day has passed, or it is done.

        A first-half report ignores "done", because the item may have been completed after June.
        """
        return last_day(item) < self._cut_off or (item["status"] == "done" and self.half != 1)


def _set_aside(item: PlanItem, doubtful: Sequence[Progress]) -> PlanItem:
    return replace(
        item,
        targets=[row for row in item.targets if row not in doubtful],
        measured={*item.measured} - {_measured_by_key(row.name) for row in doubtful},
        doubtful_targets=doubtful,
    )


def _measured_by_key(key: str) -> tuple[str, str]:
    """Say what a target counts. This includes confidential targets, since it gives no number."""
    return measured_by(MEASURE_FIGURES[key]) if key in MEASURE_FIGURES else ("reported", key)


def _plan_order(item: Document) -> tuple[float, str]:
    """Sort by ``line``, the position in the plan's text. Items without one follow by chapter."""
    return item.get("line", float("inf")), chapter_sort_key(item.get("chapter") or "")
