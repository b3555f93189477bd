"""Set a plan item's targets in indicators, and the long-term item that it belongs to."""

from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain.targets import (
    ItemNotInPlan,
    TargetRepeated,
    UnknownMeasure,
    indicator_target,
)
from services.registers.planning.plans.views.measures import usable_measures
from shared.cases import CaseRepository, CaseView
from shared.security.auth import Identity


class IndicatorTarget(TypedDict):
    indicator: str
    amount: float


def set_targets(
    key: str, targets: list[IndicatorTarget], part_of: str | None, *, by: Identity, context: Context
) -> CaseView:
    """Replace an open item's indicator targets and its long-term item.

    Raises UnknownMeasure, TargetRepeated, TargetInvalid, ItemNotInPlan, and the errors of an edit.
    """

    def write(session: ClientSession) -> CaseView:
        tasks = CaseRepository(TASKS, context, session)
        item = tasks.get_for_edit(key, by=by)
        home = context.store.replicas.known_organisation(item["organisation_id"])
        indicators = usable_measures(home, context, with_retired=True, session=session)
        goals: dict[str, str] = {}
        for index, target in enumerate(targets):
            indicator = indicators.get(target["indicator"])
            field = f"targets.{index}"
            if indicator is None:
                raise UnknownMeasure(field=f"{field}.indicator")
            if indicator.key in goals:
                raise TargetRepeated(field=f"{field}.indicator")
            goals[indicator.key] = indicator_target(indicator, target["amount"], f"{field}.amount")
        if part_of and part_of != item.get("part_of"):
            long_term = context.store.plans.long_term_items(home["_id"], item["year"], session)
            if item.get("end_year") or part_of not in {row["_id"] for row in long_term}:
                raise ItemNotInPlan(field="part_of")
        return tasks.edit(key, {"indicator_targets": goals, "part_of": part_of}, by=by)

    saved: CaseView = context.store.transaction(write)
    return saved
