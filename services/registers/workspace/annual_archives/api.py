"""A year's plans, work reports and registers as archive items.

This module is in the API layer because the registers that it reads are defined there.

An entry's ``key`` must never change, because its file number depends on it. A ``day`` such as
"20260000" stands for the whole year. The archive itself is always in Chinese.
"""

from collections.abc import Iterator
from functools import partial

from services.registers.context import Context
from services.registers.planning.monitoring.views import monitoring_tables
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain.document import full_text, has_text, paragraphs
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.views.document import Plan
from services.registers.records.custom_registers.cases.exporting import archive_entries
from services.registers.reporting.logbooks.cases.catalogue import REGISTERS, register_rows
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, NUMBER
from services.registers.reporting.logbooks.cases.duty_months import merge_duties
from services.registers.reporting.work_reports.views.annex import figure_tables
from services.registers.reporting.work_reports.views.document import (
    monitoring_of,
    paper_of,
    photo_of,
    photos_of,
    title_of,
)
from services.registers.reporting.work_reports.views.report import Report
from services.registers.workspace.annual_archives.cases import table_section
from shared.annual_archives.items import Content, Enclosure, Entry, Scope, Section
from shared.cases.display import format_state, format_value
from shared.cases.names import Names
from shared.documents.tables import Table
from shared.replicas.records import OrganisationReplica
from shared.storage.archives import Notice

_PLAN_FIELDS = ("chapter", "title", "first_month", "last_month", "unit", "owner_id")


def list_papers(scope: Scope, context: Context) -> Iterator[Entry | Notice]:
    """List the organisation's registers, and the plans and reports of it and those below it."""
    store = context.store
    year = scope.year
    home = store.replicas.known_organisation(scope.organisation_id)
    registers = [*_registers(home, scope, context), *archive_entries(scope, context)]
    yield from registers
    for organisation in store.replicas.within_year([home["path"]], year):
        # A plan of several years is archived in its first year only.
        spans = [Span(year), *store.plans.long_spans(organisation["_id"])]
        plans = [Plan(organisation, span, scope.by, context) for span in spans if span.year == year]
        has_plan = False
        for plan in (plan for plan in plans if plan.items or plan.has_text):
            has_plan = True
            yield Entry(
                key=f"plan/{organisation['_id']}/{plan.span.label}",
                series="reports",
                title=f"{plan.default_title('zh')}及完成情况",
                author=organisation["name"],
                day=f"{year}0000",
                load=partial(_plan, plan),
            )
        # Submitted (``sent``) reports are always archived. The selected organisation also gets its
        # annual draft, if it has a plan or registers. A ``half`` of None is the whole year.
        needs_report = organisation["_id"] == home["_id"] and (has_plan or registers)
        for half in (None, 1, 2):
            report = Report(organisation, year, half, scope.by, context)
            if not (report.record["sent"] or (needs_report and half is None)):
                continue
            if report.paragraphs_to_check("zh"):
                yield Notice(
                    zh="工作总结中有修改过的段落，相关记录已有变化，因此未归档。请核对后重新归档。",
                    en="The work report is left out, because the records of an edited paragraph "
                    "have changed. Check it, and build the archive again.",
                )
            else:
                yield Entry(
                    key=f"report/{report.key}",
                    series="reports",
                    title=(report.record["layout"].get("title") or title_of(report, "zh"))
                    + ("" if report.record["sent"] else "（未报送稿）"),
                    author=organisation["name"],
                    day=f"{year}0000",
                    load=partial(_report, organisation, half, scope, context),
                )


def _registers(
    home: OrganisationReplica, scope: Scope, context: Context
) -> Iterator[Entry | Notice]:
    for name, standard in REGISTERS.items():
        if standard.unmasked_rows:  # confidential
            continue
        register = standard.with_custom_columns(home["path"], context)
        rows = register_rows(register, home, scope.year, None, context, by=scope.by)
        if not rows:
            continue
        if scope.duties_by_month:
            register, rows = merge_duties(register, rows, context)
        zh, en = register.title
        if register.is_truncated(rows):
            yield Notice(
                zh=f"{zh}记录太多，只归档了最近{MAX_ROWS}条。请按下级组织分别归档。",
                en=f"{en}: only the latest {MAX_ROWS:,} rows fit. Archive each organisation below.",
            )
        columns = (NUMBER, *register.columns)
        rows.reverse()  # they come newest first, also within a day
        rows.sort(key=lambda row: row.get("day", ""))
        table = Table(
            "",
            # A heading is a (Chinese, English) pair.
            [column.heading(export=True)[0] for column in columns],
            [
                [index, *(row.get(column.name) for column in register.columns)]
                for index, row in enumerate(rows, 1)
            ],
        )
        summed = [index for index, column in enumerate(columns) if column.name in register.summed]
        yield Entry(
            key=f"register/{name}/{scope.year}",
            series="registers",
            title=f"{home['name']}{scope.year}年{zh}",
            author=home["name"],
            day=f"{scope.year}0000",
            load=partial(Content, [table_section(table.with_total(summed, "zh"))]),
        )


def _plan(plan: Plan) -> Content:
    """Build a plan's text, followed by the table of its items.

    ``plan.rows`` pairs each item with the progress of its targets. There, ``target`` is the
    indicator, ``wanted`` the planned amount and ``reached`` the actual one.
    """
    names = Names(TASKS, [item for item, _ in plan.rows], plan.context)
    fields = [field for field in TASKS.fields if field.name in _PLAN_FIELDS]
    rows = [
        (
            index,
            *(format_value(field, item.get(field.stored_name), names) for field in fields),
            "\n".join(
                f"{target.target.zh}：计划{target.wanted}{target.target.unit}，"
                + (f"完成{target.reached}{target.target.unit}" if target.has_value else "暂无数据")
                for target in progress
            ),
            format_state(TASKS, item),
        )
        for index, (item, progress) in enumerate(plan.rows, 1)
    ]
    columns = ("序号", *(field.zh for field in fields), "目标及完成情况", "状态")
    stored = plan.stored["blocks"]
    lines = ("".join(map(full_text, blocks)) for blocks in paragraphs(stored))
    text = [Section("", "\n".join(filter(None, lines)))] if has_text(stored) else []
    return Content([*text, Section("", columns=columns, rows=rows)])


def _report(
    organisation: OrganisationReplica, half: int | None, scope: Scope, context: Context
) -> Content:
    report = Report(organisation, scope.year, half, scope.by, context)
    paper = paper_of(report, "zh")
    body = [
        Section(
            part["heading"], "\n".join(row["marker"] + row["text"] for row in part["paragraphs"])
        )
        for part in paper["sections"]
    ]
    # A draft is dated today, which would change its bytes from day to day.
    day = paper["date"] if report.record["sent"] else ""
    return Content(
        [
            Section("", paper["addressee"] and f"{paper['addressee']}："),
            *body,
            Section("", f"{paper['signature']}\n{day}"),
            *map(table_section, figure_tables(report, "zh")),
            *map(table_section, monitoring_tables(monitoring_of(report), report.year, "zh")),
        ],
        photos=[
            Enclosure(photo["caption"], partial(photo_of, report, photo["photo_id"]))
            for photo in photos_of(report)
        ],
    )
