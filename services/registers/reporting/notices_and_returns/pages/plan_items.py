"""The pages of plan items, which lead with progress: overall, then by assigned organisation."""

from typing import Any

from services.registers.context import Context
from services.registers.core.case_forms.pages import TITLE
from services.registers.core.figures.views.figures import figure_page_url
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.pages.rows import target_meter
from services.registers.planning.plans.views.progress import progress_of, reached_of_wanted
from services.registers.reporting.notices_and_returns.views.assignments import (
    list_assignments,
    reached_directly,
)
from services.registers.reporting.notices_and_returns.views.labels import ITEM_STATES, STATES
from shared.cases import CaseView
from shared.cases.pages import CasePages
from shared.fields import Words
from shared.pages import t
from shared.pages.tables import Column
from shared.web import current

_URL = "/desk/tasks"
_LABELS = STATES | {"completed": ITEM_STATES["done"], "cancelled": ITEM_STATES["void"]}


class PlanItemPages(CasePages):
    detail_template = "notices_and_returns/plan_item.html"

    def __init__(self, context: Context) -> None:
        super().__init__(TASKS, context, _URL, related={f"{_URL}/asked": (TITLE.zh, TITLE.en)})
        self._context = context

    def state_options(self) -> dict[str, Words]:
        """Label the open state "Not completed", as it also covers items that have not started."""
        return super().state_options() | {"open": ("未完成", "Not completed")}

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        assignments = list_assignments(case, current(), self._context)
        targets = {each.name: each.target for row in assignments for each in row.progress}
        progress = progress_of(dict(case), by=current(), context=self._context)
        can_list = current().reaches("coordinator", case["organisation_path"])
        direct = {each.name: reached_directly(each, assignments) for each in progress}
        return {
            "timeline_title": t("经过", "History"),
            "meters": [
                (
                    target_meter(each, case["year"]),
                    figure_page_url(each.lines) if can_list and each.lines else "",
                )
                for each in progress
            ],
            "direct": {name: f"{direct[name]:,}" for name in targets if direct.get(name)},
            "overall": {each.name: reached_of_wanted(each) for each in progress},
            "assignments": [
                (row, {each.name: reached_of_wanted(each) for each in row.progress})
                for row in assignments
            ],
            "assignment_states": _LABELS,
            "target_columns": {
                name: Column(t(target.zh, target.en[:1].upper() + target.en[1:]), is_number=True)
                for name, target in targets.items()
            },
        }
