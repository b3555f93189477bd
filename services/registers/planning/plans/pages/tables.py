"""The printable table of a plan's items, and its assessment.

Each row is one item, with the progress of its targets. A target is either counted from activities,
and named by a key of TARGETS such as "sessions", or a goal in an indicator, and named by its key.

Programs read the downloads, so these keep their English wording (``exported``) when a page's
wording changes.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.core.documents.cases import cell_of
from services.registers.core.documents.pages import (
    BackLink,
    is_download,
    table_label,
    table_response,
)
from services.registers.core.figures.views.shared_texts import build_letter_cleaner
from services.registers.core.replicas.pages import selected_organisation
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain import TARGETS, Progress, suggested_points
from services.registers.planning.plans.domain.document import visible
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.pages.document import HREF
from services.registers.planning.plans.pages.rows import (
    PlanRow,
    join_targets,
    plan_rows,
    target_figures,
    target_name,
    targets_cell,
    unlinked_note,
)
from services.registers.planning.plans.views.document import Plan, plan_url
from shared.cases.names import Names
from shared.documents.tables import Table
from shared.pages import Pages, t
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current
from shared.web.problems import language


def pages(context: Context) -> Pages:
    """Build the routes of the plan's tables."""
    routes = Pages("plan_tables", __name__, url_prefix=HREF)

    @routes.get("/<int(min=2000, max=2100):year>/table")
    @allow("organiser")
    def table(year: int) -> Response:
        """Show or download the plan as a table."""
        home = selected_organisation(context)
        lines = _table_rows(context, year)
        plan_table = _with_custom_columns(_table(lines, year, home["name"]), lines, home, context)
        plan_table = _with_completion(plan_table, lines).with_signatures(home["name"], language())
        if not is_download():
            plan_table = _with_column_per_target(plan_table, lines)
        cleaner = build_letter_cleaner({home["_id"]}, context)
        return table_response(
            cleaner.clean(plan_table) if is_download() else plan_table,
            f"plan-{year}",
            _back(year),
            "plans/table.html",
            sheet_class="targets",
            empty_title=t(f"{year}年还没有工作事项", f"No plan items for {year}"),
        )

    @routes.get("/<int(min=2000, max=2100):year>/assessment")
    @allow("organiser")
    def show_assessment(year: int) -> Response:
        """Show or download the table that scores each item against its targets."""
        lines = _table_rows(context, year)
        home = selected_organisation(context)
        scores = _assessment(lines, year, home["name"])
        cleaner = build_letter_cleaner({home["_id"]}, context)
        weight, proposed = _total_points(lines)
        return table_response(
            cleaner.clean(scores) if is_download() else scores,
            f"assessment-{year}",
            _back(year),
            "plans/assessment.html",
            sheet_class="targets assessment",
            weight=weight,
            proposed=proposed,
        )

    return routes


def _back(year: int) -> BackLink:
    organisation_id = request.args.get("organisation_id", "")
    return BackLink(
        plan_url(organisation_id, Span(year)), t(f"{year}年工作计划", f"Work plan {year}")
    )


def _table_rows(context: Context, year: int) -> list[PlanRow]:
    """Return the plan's rows in the order of its page."""
    plan = Plan(selected_organisation(context), Span(year), current(), context)
    rows = {row.item["_id"]: row for row in plan_rows(plan)}
    keys = (key for block in visible(plan.blocks) for key in block["item_ids"])
    return [rows[key] for key in keys if key in rows]


def _table(lines: list[PlanRow], year: int, name: str) -> Table:
    heads = [
        t("序号", "No."),
        table_label("工作任务", "Task", exported="What is to be done"),
        t("目标", "Target"),
        table_label("责任单位", "Responsible organisation", exported="Who does it"),
        table_label("完成时限", "Deadline", exported="Until"),
        t("进展", "Progress"),
    ]
    rows: list[list[Any]] = [
        [
            number,
            line.item["title"],
            targets_cell(line.progress, "wanted"),
            line.unit,
            t(f"{line.item['last_month']}月底", f"{date(year, line.item['last_month'], 1):%B}"),
            line.result,
        ]
        for number, line in enumerate(lines, 1)
    ]
    title = table_label(
        f"{name}{year}年工作计划表", f"{name}: work plan {year}", exported=f"{name}: plan of {year}"
    )
    return Table(title, heads, rows)


def _with_custom_columns(
    table: Table, lines: list[PlanRow], home: OrganisationReplica, context: Context
) -> Table:
    """Append the organisation's custom fields as columns."""
    custom = TASKS.form_settings(home["path"], context).custom
    names = Names(TASKS, (), context)
    cells = (
        [cell_of(field, line.item.get("own", {}).get(field.name), names) for field in custom]
        for line in lines
    )
    rows = [[*row, *extra] for row, extra in zip(table.rows, cells, strict=True)]
    return table._replace(heads=[*table.heads, *(field.name for field in custom)], rows=rows)


def _with_completion(table: Table, lines: list[PlanRow]) -> Table:
    """Append the completion columns, after those that programs rely on, and the total row."""
    totals = _total_progress(lines)
    total = ["", t("合计", "Total"), targets_cell(totals, "wanted"), "", ""]
    total.append(targets_cell(totals, "reached"))
    total += [""] * (len(table.heads) - len(total))
    rates, _ = _completion_cells(totals)
    # One item's surplus does not make up for another's shortfall.
    _, remaining = _completion_cells(_total_progress(lines, only_unmet=True))
    return table._replace(
        heads=[*table.heads, t("完成率", "Completion"), t("尚差", "Remaining")],
        rows=[
            [*row, *_completion_cells(line.progress)]
            for row, line in zip(table.rows, lines, strict=True)
        ],
        total=[*total, rates, remaining] if lines else (),
    )


def _with_column_per_target(table: Table, lines: list[PlanRow]) -> Table:
    """Give each kind of target its own column, so that no cell of the page mixes units.

    A download's columns are number, task, target, organisation, deadline, progress, any custom
    ones, completion and remainder. The page shows targets as "3 / 8场" after the deadline.
    """
    kinds = {target.name: target_name(target) for line in lines for target in line.progress}

    def rearrange(row: Sequence[Any], cells: Sequence[str]) -> list[Any]:
        return [*row[:2], *row[3:5], *cells, *row[6:-2]]

    def describe(targets: Sequence[Progress], shortfalls: Sequence[Progress]) -> list[str]:
        texts = {target.name: _describe_target(target, shortfalls) for target in targets}
        return [texts.get(name, "") for name in kinds]

    def state(line: PlanRow) -> str:
        is_met = line.progress and not any(target.remaining for target in line.progress)
        if is_met or line.item["status"] == "done":
            return t("已完成", "Completed")
        if any(target.may_have_unlinked for target in line.progress):
            return t("待归类", "To be linked")
        return t("尚未完成", "Not yet completed")

    totals = describe(_total_progress(lines), _total_progress(lines, only_unmet=True))
    return table._replace(
        heads=rearrange(table.heads, [*kinds.values(), t("进展", "Progress")]),
        rows=[
            rearrange(row, [*describe(line.progress, line.progress), state(line)])
            for row, line in zip(table.rows, lines, strict=True)
        ],
        total=rearrange(table.total, [*totals, ""]) if lines else (),
    )


def _describe_target(target: Progress, shortfalls: Sequence[Progress]) -> str:
    """Return a target's figures and rate, and what ``shortfalls`` still lack of its kind.

    A total can be reached while an item is short: a surplus does not make up for a shortfall.
    """
    figures = target_figures(target)
    rate = t("（{:g}%）", " ({:g}%)").format(target.percent)
    if not target.has_value:
        return figures
    if target.may_have_unlinked:
        return figures + t("，", ", ") + unlinked_note()
    unmet = [row for row in shortfalls if row.name == target.name and row.remaining]
    if not unmet:
        return figures + rate
    remainder = targets_cell(unmet, "remaining")
    return figures + rate + t(f"，尚差{remainder}", f", {remainder} to go")


def _total_progress(lines: list[PlanRow], *, only_unmet: bool = False) -> list[Progress]:
    """Add up each built-in target, except volunteers, who may serve on several items.

    Goals in indicators get no total.
    """
    totals = []
    for name in TARGETS:
        same = [target for line in lines for target in line.progress if target.name == name]
        if only_unmet:
            same = [target for target in same if target.remaining]
        if same and name != "volunteers":
            reached = sum(target.reached for target in same)
            # The fourth field, ``arranged``, is the result plus scheduled activities. It is
            # required but these tables never show it, so ``reached`` stands in for it.
            total = Progress(name, sum(target.wanted for target in same), reached, reached)
            is_in_doubt = any(target.may_have_unlinked for target in same)
            totals.append(total._replace(may_have_unlinked=is_in_doubt))
    return totals


def _completion_cells(targets: Sequence[Progress]) -> list[str]:
    """Return the rates, each with its target's name if there are several, and what remains."""
    # On an English page, a built-in target's key serves as a short label: "sessions 50%". A
    # download keeps the full label: "sessions held: 50%". So does an indicator, whose key is not
    # meant for readers. ``has_value`` is False if an indicator's figure is missing or suppressed.
    rates = (
        (
            t(
                row.target.zh,
                f"{row.target.en}: " if row.indicator or is_download() else f"{row.name} ",
            )
            if targets[1:]
            else ""
        )
        + (f"{row.percent:g}%" if row.has_value and not row.may_have_unlinked else "–")
        for row in targets
    )
    return [
        join_targets(rates),
        targets_cell([target for target in targets if target.remaining], "remaining"),
    ]


def _total_points(lines: list[PlanRow]) -> tuple[float, float]:
    """Return the points available and those proposed."""
    proposed = sum(suggested_points(line.item, line.progress) or 0 for line in lines)
    return sum(line.item["weight"] or 0 for line in lines), round(proposed, 1)


def _assessed_targets(targets: Sequence[Progress]) -> str:
    """Return the targets. On the page, each of several starts its line with its name."""
    if is_download() or len(targets) < 2:
        return targets_cell(targets, "wanted")
    # An indicator's text, and every English one, already says what is counted.
    return join_targets(
        t("" if row.indicator else row.target.zh, "") + targets_cell([row], "wanted")
        for row in targets
    )


def _assessed_completion(targets: Sequence[Progress]) -> list[str]:
    """Return the rates and what remains. On the page, each is on the line of its target."""
    if is_download() or len(targets) < 2:
        return _completion_cells(targets)
    rates, remainders = zip(*(_completion_cells([row]) for row in targets), strict=True)
    return [join_targets(rates), join_targets(text or "–" for text in remainders)]


def _assessment(lines: list[PlanRow], year: int, name: str) -> Table:
    heads = [
        t("序号", "No."),
        table_label("工作任务", "Task", exported="What is to be done"),
        table_label("分值", "Points available", exported="Weight"),
        t("目标", "Target"),
        table_label("完成", "Achieved", exported="Reached"),
        t("建议得分", "Proposed points"),
        t("备注", "Remarks"),
        t("完成率", "Completion"),
        t("尚差", "Remaining"),
        t("自评得分", "Self-assessed points"),
        t("考核得分", "Assessed points"),
    ]
    rows: list[list[Any]] = [
        [
            number,
            line.item["title"],
            line.item["weight"],
            _assessed_targets(line.progress),
            line.result,
            suggested_points(line.item, line.progress),
            "",
            *_assessed_completion(line.progress),
            "",
            "",
        ]
        for number, line in enumerate(lines, 1)
    ]
    weight, proposed = _total_points(lines)
    label = table_label("合计", "Total", exported="Together")
    total: list[str | float | None] = ["", label, weight, "", "", proposed]
    total += [""] * (len(heads) - len(total))
    title = table_label(
        f"{name}{year}年目标管理考核表",
        f"{name}: assessment {year}",
        exported=f"{name}: assessment of {year}",
    )
    if not is_download():  # programs rely on the order of a download's columns
        # On the page, completion and remainder precede the three scores, and remarks come last.
        reading_order = (0, 1, 2, 3, 4, 7, 8, 5, 9, 10, 6)
        heads = [heads[column] for column in reading_order]
        total, *rows = ([row[column] for column in reading_order] for row in (total, *rows))
    table = Table(title, heads, rows, total=total if rows else ())
    return table.with_signatures(name, language())
