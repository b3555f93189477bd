"""Work plan items (工作事项): an organisation's tasks for a year, with months and targets."""

from services.registers.cases.common import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    cancel_transition,
    publish_change,
    reopen_transition,
)
from services.registers.context import Context
from services.registers.domain.plan import TARGETS, validate_months
from services.registers.views.figures import figure_page_url
from services.registers.views.plan import progress_below, progress_of
from shared.cases import CaseChange, CaseField, CaseType, DetailRow, Record, Transition
from shared.pages import t
from shared.web import current


def _on_save(change: CaseChange) -> None:
    """Validate the months, default the owner and publish the change. Raises EndMonthBeforeStart."""
    record = change.record
    validate_months(record["first_month"], record["last_month"])
    record["owner_id"] = record["owner_id"] or record["by"]
    publish_change(change, TASKS, year=record["year"])


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the item's progress and related links."""
    by, key = current(), record["_id"]
    results = progress_of(dict(record), by=by, context=context)
    details = [
        DetailRow(
            t(target.zh, target.en[:1].upper() + target.en[1:]),
            f"{progress.reached:,} / {progress.wanted:,}",
            figure_page_url(progress.lines)
            if by.reaches("coordinator", record["organisation_path"])
            else "",
        )
        for progress in results
        for target in [TARGETS[progress.name]]
    ]
    details += [
        DetailRow(
            t(f"{target.zh}完成率", f"Completion: {target.en}"),
            f"{progress.percent:g}%"
            + (
                t(f"，尚差{progress.remaining}{target.unit}", f", {progress.remaining:,} to go")
                if progress.remaining
                else ""
            ),
        )
        for progress in results
        for target in [TARGETS[progress.name]]
    ]
    plan = f"/desk/plan/{record['year']}?organisation_id={record['organisation_id']}"
    details.append(DetailRow(t("计划", "Plan"), str(record["year"]), plan))
    details += _assignee_rows(record, context)
    if by.reaches("coordinator", record["organisation_path"]) and record["status"] == "open":
        assign_url = f"/desk/plan/items/{key}/hand-down"
        details.append(
            DetailRow(
                t("下级组织", "Sub-organisations"), t("下达给下级", "Assign item"), assign_url
            )
        )
    return details


def _assignee_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return a progress row for each organisation the item was assigned to."""
    assigned = progress_below(dict(record), by=current(), context=context)
    organisations = context.store.copies.organisations(
        {item["organisation_id"] for item, _ in assigned}
    )
    return [
        DetailRow(
            organisations[item["organisation_id"]]["name"],
            t("，", ", ").join(
                t(
                    f"{TARGETS[target.name].zh} {target.reached:,} / {target.wanted:,}",
                    f"{TARGETS[target.name].en.capitalize()}: "
                    f"{target.reached:,} / {target.wanted:,}",
                )
                for target in progress
            ),
            f"/desk/tasks/{item['_id']}",
        )
        for item, progress in assigned
    ]


TASKS = CaseType(
    "task",
    ("工作事项", "Plan items"),
    "tasks",
    noun=("工作事项", "plan item"),
    fields=(
        CaseField(name="title", zh="工作任务", en="task", least=1, most=100),
        CaseField(name="chapter", zh="板块", en="section", needed=False, most=50),
        ORGANISATION_FIELD,
        CaseField(
            name="year", zh="年度", en="year", unit="年", kind="number", least=2000, most=2100
        ),
        CaseField(
            name="first_month",
            zh="开始月份",
            en="start month",
            kind="number",
            least=1,
            most=12,
            unit="月|月份",
        ),
        CaseField(
            name="last_month",
            zh="完成月份",
            en="end month",
            kind="number",
            least=1,
            most=12,
            unit="月|月份",
        ),
        *(
            CaseField(
                name=name,
                zh=f"目标：{target.zh}（{target.unit}）",
                en=f"target: {target.en}",
                amount=True,
                kind="number",
                least=1,
                most=10_000_000,
                needed=False,
                blank=None,
            )
            for name, target in TARGETS.items()
        ),
        CaseField(
            name="unit",
            zh="责任单位",
            en="responsible organisation",
            needed=False,
            most=100,
            hint=("默认为所属组织。", "Defaults to the item's organisation."),
        ),
        CaseField(
            name="owner_id",
            zh="负责人",
            en="person in charge",
            kind="person",
            needed=False,
            blank=None,
            has_default=True,
            hint=("默认为登记人。", "Defaults to the person who adds the item."),
        ),
        CaseField(
            name="weight",
            zh="考核分值",
            en="assessment points",
            kind="number",
            unit="分",
            least=0,
            most=100,
            needed=False,
            blank=None,
        ),
        CaseField(
            name="for_children",
            zh="属于儿童慰问与结对活动",
            en="support visits and pairings for children",
            kind="yes",
            needed=False,
            blank=False,
            hint=(
                "勾选后，其活动场次和发放款物计入工作总结的儿童关爱数据。",
                "Its sessions and aid then count in the work report's sentence on children.",
            ),
        ),
    ),
    states={
        "open": ("进行中", "In progress"),
        "done": ("已完成", "Completed"),
        "void": ("已取消", "Cancelled"),
    },
    transitions=(
        Transition("finish", "完成", "Mark as completed", target="done", role="organiser"),
        cancel_transition(),
        reopen_transition(),
    ),
    on_save=_on_save,
    detail_rows=_detail_rows,
    **OFFICE_RECORD,
)
