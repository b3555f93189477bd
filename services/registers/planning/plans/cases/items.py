"""The case type of plan items (工作事项).

An item with an ``end_year`` belongs to a long-term plan, and an annual item names such an item in
``part_of``. ``position`` is the order in which items were entered, and ``line`` an item's order in
the plan's text.

Goals in indicators are stored under ``indicator_targets``, and an office's custom fields under
``own``. The field ``unit`` is the responsible organisation as free text. ``imported_text`` is the
start of the item's text as it was imported. It serves only to propose the item for an activity.
``has_all_villages`` marks a goal in villages that was all of them when set, and follows them.
"""

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    cancel_transition,
    publish_change,
    reopen_transition,
)
from services.registers.core.figures.views.linked_activities import (
    ActivitiesStillLinked,
    ActivitiesStillPlanned,
    find_linked,
    find_planned,
)
from services.registers.planning.plans.domain import (
    TARGETS,
    validate_months,
)
from services.registers.planning.plans.domain.recorded import TEAM_VILLAGES
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.domain.targets import indicator_targets
from services.registers.planning.plans.store import new_position
from services.registers.planning.plans.views.document import month_options, plan_url, schedule_of
from services.registers.planning.plans.views.measures import count_villages
from services.registers.planning.plans.views.progress import item_events
from shared.cases import (
    AboutChildren,
    CaseChange,
    CaseField,
    CaseType,
    Cell,
    Children,
    DetailRow,
    FormGroup,
    Layout,
    ListColumn,
    PageAction,
    Record,
    Transition,
)
from shared.cases.changes import Hook
from shared.pages import t
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.web import current
from shared.web.problems import language

ITEM_LISTENERS: list[Hook] = []
"""Higher features' steps in the transaction that saves a plan item.

Importing or copying a plan only rehearses them (shared/cases/batches.py), so they may write only
when an item's status changes.
"""


class ActivitiesOutsideYear(AboutChildren):
    zh = (
        "改到其他年度后，这些活动将不再计入本项工作：{zh_names}。"
        "请在新的年度另建一项工作，或先把这些活动改为关联其他工作。"
    )
    en = (
        "In another year, this item would no longer count {en_names}. Add a new item for that "
        "year, or first link these activities to another item."
    )


def _is_within_years(item: Record, activity: Record) -> bool:
    return int(activity["day"][:4]) in Span.of(item).years


def _on_save(change: CaseChange) -> None:
    """Validate the months, default the owner and publish the change. Raises EndMonthBeforeStart."""
    record = change.record
    validate_months(record["first_month"], record["last_month"])
    record["owner_id"] = record["owner_id"] or record["by"]
    _place(change)
    _mark_all_villages(change)
    # An indicator's unit and kind cannot change once a target relies on them.
    change.context.store.indicators.set_used(indicator_targets(record), change.session)
    text = {"imported_text": record["imported_text"]} if record.get("imported_text") else {}
    publish_change(change, TASKS, year=record["year"], **text)
    for listener in ITEM_LISTENERS:
        listener(change)


def _mark_all_villages(change: CaseChange) -> None:
    """Judge a new or changed goal in villages. A copy keeps the mark of its original."""
    record = change.record
    goal = indicator_targets(record).get(TEAM_VILLAGES)
    is_marked_copy = not change.before and record.get("has_all_villages")
    if goal != indicator_targets(change.before).get(TEAM_VILLAGES) and not is_marked_copy:
        path = change.context.store.replicas.path_of(record)
        record["has_all_villages"] = goal == count_villages(path, change.context)


def _place(change: CaseChange) -> None:
    """Put a new item after the others. One that changes plans loses its place and its parent."""
    record = change.record
    before = change.before
    Span.of(record).validated("year")
    # A copied, assigned or imported item arrives with its position.
    if not before and "position" not in record:
        plans = change.context.store.plans
        number = plans.count_items(record["organisation_id"], record["year"], change.session)
        record["position"] = new_position(change.at, number)
    elif before and before["year"] != record["year"]:
        record.pop("line", None)
        record.pop("part_of", None)


def _detail_actions(record: Record, context: Context) -> list[PageAction]:
    may_assign = current().reaches("coordinator", record["organisation_path"])
    assign = PageAction(
        t("下达给下级", "Assign item"), f"/desk/plan/items/{record['_id']}/hand-down"
    )
    targets = PageAction(
        t("指标目标与所属规划", "Indicator targets and long-term plan"),
        f"/desk/plan/items/{record['_id']}/targets",
    )
    actions = [assign, targets] if may_assign else [targets]
    return actions if record["status"] == "open" else []


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return the item's months and the links to its plans."""
    span = Span.of(record)
    return [
        DetailRow(t("时间安排", "Schedule"), schedule_of(dict(record), language())),
        DetailRow(t("所属计划", "Plan"), span.label, plan_url(record["organisation_id"], span)),
        *_long_term_rows(record, context),
    ]


def _schedule_cell(item: Record) -> Cell:
    text = schedule_of(dict(item), language())
    if not item.get("end_year"):
        text = t(f"{item['year']}年{text}", f"{text} {item['year']}")
    return Cell(text, order=item["year"] * 12 + item["first_month"])


def _long_term_rows(record: Record, context: Context) -> list[DetailRow]:
    """Link a long-term item to its annual parts, or an annual item to its long-term one."""
    plans = context.store.plans
    key = record.get("part_of")
    if record.get("end_year"):
        return [
            DetailRow(
                t(f"{year}年工作", f"Item of {year}"), row["title"], f"/desk/tasks/{row['_id']}"
            )
            for row in plans.annual_parts(record["_id"])
            for year in [row["year"]]
        ]
    if not key:
        return []
    return [
        DetailRow(t("所属规划任务", "Part of a long-term item"), row["title"], f"/desk/tasks/{key}")
        for row in plans.long_term_items(record["organisation_id"], record["year"])
        if row["_id"] == key
    ]


TASKS = CaseType(
    "task",
    ("工作事项", "Plan items"),
    "tasks",
    noun=("工作事项", "plan item"),
    fields=(
        CaseField(name="title", zh="工作任务", en="task", minimum=1, maximum=100),
        CaseField(name="chapter", zh="板块", en="section", required=False, maximum=50),
        ORGANISATION_FIELD,
        CaseField(
            name="year", zh="年度", en="year", unit="年", kind="number", minimum=2000, maximum=2100
        ),
        CaseField(
            name="first_month",
            zh="开始月份",
            en="start month",
            kind="number",
            minimum=1,
            maximum=12,
            unit="月|月份",
            options=lambda by, context: month_options(),
        ),
        CaseField(
            name="last_month",
            zh="完成月份",
            en="end month",
            kind="number",
            minimum=1,
            maximum=12,
            unit="月|月份",
            options=lambda by, context: month_options(),
        ),
        *(
            CaseField(
                name=name,
                zh=f"目标：{target.zh}（{target.unit}）",
                en=f"target: {target.en}",
                amount=True,
                kind="number",
                minimum=1,
                maximum=10_000_000,
                required=False,
                blank=None,
            )
            for name, target in TARGETS.items()
        ),
        CaseField(
            name="unit",
            zh="责任单位",
            en="responsible organisation",
            required=False,
            maximum=100,
            hint=(
                "不填则由这项工作所属的组织负责。",
                "If left empty, the item's own organisation is responsible.",
            ),
        ),
        CaseField(
            name="owner_id",
            zh="负责人",
            en="person in charge",
            kind="person",
            required=False,
            blank=None,
            has_default=True,
            hint=(
                "不选则由登记这项工作的人负责。",
                "If left empty, the person who adds the item is responsible.",
            ),
        ),
        CaseField(
            name="weight",
            zh="考核分值",
            en="assessment points",
            kind="number",
            unit="分",
            minimum=0,
            maximum=100,
            required=False,
            blank=None,
        ),
        CaseField(
            name="for_children",
            zh="属于儿童慰问与结对活动",
            en="support visits and pairings for children",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                "勾选后，这项工作的活动场次和发放款物，会计入工作总结中关爱儿童的数字。",
                (
                    "If ticked, this item's sessions and aid count towards the work report's "
                    "figures "
                    "on children."
                ),
            ),
        ),
    ),
    states={
        "open": ("进行中", "In progress"),
        "done": ("已完成", "Completed"),
        "void": ("已取消", "Cancelled"),
    },
    layout=Layout(
        columns=(
            ListColumn("title", note="chapter"),
            "organisation_id",
            "owner_id",
            ListColumn("schedule", ("时间安排", "Schedule"), value=_schedule_cell),
            "status",
        ),
        subtitle=("organisation_id", "chapter"),
        omitted=("title", "year", "first_month", "last_month", *TARGETS),
        timeline=item_events,
        form_groups=(
            FormGroup(("量化目标", "Targets"), (*TARGETS,)),
            FormGroup(
                ("分工和考核", "Responsibility and assessment"),
                ("chapter", "unit", "owner_id", "weight", "for_children"),
            ),
        ),
    ),
    transitions=(
        Transition("finish", "完成", "Mark as completed", target="done", role="organiser"),
        cancel_transition(),
        reopen_transition(),
    ),
    children=(
        Children(find_linked, ActivitiesOutsideYear, fits=_is_within_years, depends_on=("year",)),
        Children(find_planned, ActivitiesStillPlanned, named_before=("finish",)),
        Children(find_linked, ActivitiesStillLinked, named_before=("drop",)),
    ),
    on_save=_on_save,
    first_day=lambda item: f"{item['year']}-{item['first_month']:02}-01",
    detail_rows=_detail_rows,
    detail_actions=_detail_actions,
    **OFFICE_RECORD,
    description=(
        "把全年要做的工作逐项列入计划，定下目标和时间，即可跟踪进度。",
        "Add each task of the year's plan, with its target and dates, to follow its progress.",
    ),
)


def new_item_values(values: Document, home: OrganisationReplica, span: Span) -> Document:
    """Complete a new item's values. A long-term item lasts for the whole of the plan's years."""
    blanks = {field.stored_name: field.blank for field in TASKS.input_fields}
    values = blanks | values | {"organisation_id": home["_id"], "year": span.year}
    if span.end_year:
        values |= {"end_year": span.end_year, "first_month": 1, "last_month": 12}
    return values


def field_values(item: Record, context: Context) -> Document:
    """Return the item's field values, keeping only custom values that are still valid."""
    settings = TASKS.form_settings(TASKS.organisation.current_path(item, context), context)
    own = settings.valid_values(item.get("own", {}))
    return {
        **{
            field.stored_name: item.get(field.stored_name, field.blank)
            for field in TASKS.input_fields
        },
        **{
            name: item[name]
            for name in ("end_year", "indicator_targets", "imported_text", "has_all_villages")
            if item.get(name)
        },
        "own": own,
    }
