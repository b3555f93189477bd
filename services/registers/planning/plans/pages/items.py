"""The pages that assign a plan item, and set its indicator targets and long-term item."""

from typing import NamedTuple

from flask import Response

from services.registers.context import Context
from services.registers.core.figures.cases.indicators import label_indicators
from services.registers.core.figures.domain.indicators import Indicator, parse_value
from services.registers.planning.plans.cases.assignment import (
    allocations_of,
    assign_item,
    assignable_children,
)
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.cases.targets import set_targets
from services.registers.planning.plans.domain.shares import Allocation
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.domain.targets import indicator_targets
from services.registers.planning.plans.pages.document import HREF
from services.registers.planning.plans.schemas import PlanItemTargets
from services.registers.planning.plans.views.measures import usable_measures
from shared.cases import CaseRepository, CaseView
from shared.language.english import agree
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_SPARE_ROWS = 2


class ShareField(NamedTuple):
    name: str
    label: str
    hint: str


def pages(context: Context) -> Pages:
    """Build the routes of a plan item's further pages."""
    routes = Pages("plan_items", __name__, url_prefix=f"{HREF}/items/<string:key>")

    @routes.route("/hand-down", methods=["GET", "POST"])
    @allow("coordinator")
    def assign_plan_item(key: str) -> Response:
        """Assign a plan item to lower organisations."""
        return _assign_page(context, key)

    @routes.route("/targets", methods=["GET", "POST"])
    @allow("organiser")
    def edit_targets(key: str) -> Response:
        return _targets_page(context, key)

    return routes


def _assign_page(context: Context, key: str) -> Response:
    by = current()
    form = Form()
    item = CaseRepository(TASKS, context).get(key, by=by)
    selected = form.list("organisation_ids")
    targets = allocations_of(item, context)
    shares = {row.key: text for row in targets if (text := form.value(f"shares.{row.key}").strip())}
    if form.sent and form.attempt(
        lambda: assign_item(key, selected, shares, by=by, context=context)
    ):
        count = len(form.result)
        return done(
            f"/desk/tasks/{key}",
            f"已下达给{count}个组织。",
            agree(f"Assigned to {count} organisation[s].", count),
        )
    return show(
        "plans/assign_item.html",
        title=t("下达工作", "Assign plan item"),
        form=form,
        status=form.status,
        shares=[*map(_share_field, targets)],
        is_used_up=any(not target.left for target in targets),
        below=assignable_children(item, context),
        back=(f"/desk/tasks/{key}", item["title"]),
    )


def _share_field(target: Allocation) -> ShareField:
    measure = target.measure
    unit = measure.suffixes[1].strip() if isinstance(measure, Indicator) else ""
    english = measure.en[:1].upper() + measure.en[1:] + (f" ({unit})" if unit else "")
    goal, assigned, left = (
        f"{amount.normalize():,f}" for amount in (target.goal, target.assigned, target.left)
    )
    hint = t(
        f"目标{goal}，已下达{assigned}，尚余{left}。",
        f"Target {goal}, assigned {assigned}, {left} left.",
    )
    if target.is_rate:
        hint = t(f"不填则各为{goal}。", f"Leave blank to give each {goal}.")
    return ShareField(f"shares.{target.key}", t(f"{measure.zh}（{measure.unit}）", english), hint)


def _targets_page(context: Context, key: str) -> Response:
    lock_for_edit(key)
    by = current()
    store = context.store
    item = CaseRepository(TASKS, context).get_for_edit(key, by=by)
    home = store.replicas.known_organisation(item["organisation_id"])
    goals = indicator_targets(item)
    rows = [{"indicator": name, "amount": amount} for name, amount in goals.items()]
    form = EditForm({"targets": rows, "part_of": item.get("part_of")}, record=item)

    usable = usable_measures(home, context, with_retired=True)

    def save() -> CaseView:
        schema = PlanItemTargets()
        typed = form.submitted.copy()
        for name, text in form.submitted.items():
            indicator = usable.get(typed.get(name.removesuffix("amount") + "indicator", ""))
            if indicator and text.strip():
                typed[name] = str(parse_value(indicator, text, name))
        body = form_to_json(schema, typed)
        body["targets"] = [*filter(None, body.get("targets", ()))]
        return set_targets(key, **schema.load(body), by=by, context=context)

    if form.sent and form.attempt(save):
        return done(f"/desk/tasks/{key}", "已修改。", "Changes saved.")
    long_term = (
        [] if item.get("end_year") else store.plans.long_term_items(home["_id"], item["year"])
    )
    return show(
        "plans/targets.html",
        title=t("指标目标与所属规划", "Indicator targets and long-term plan"),
        form=form,
        status=form.status,
        row_count=len(rows) + _SPARE_ROWS,
        indicators=label_indicators(
            [row for row in usable.values() if row.key in goals or not row.is_retired], context
        ),
        long_term=[(row["_id"], f"{Span.of(row).label} {row['title']}") for row in long_term],
        back=(f"/desk/tasks/{key}", item["title"]),
    )
