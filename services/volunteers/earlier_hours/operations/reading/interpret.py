"""Interpret the tables of a file of earlier hours, one by one and then together."""

import re
from collections.abc import Sequence

from services.volunteers.earlier_hours.operations.cells import BALANCE
from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.reading import balances, dating, naming, summaries
from services.volunteers.earlier_hours.operations.reading.adjustments import offer_adjustments
from services.volunteers.earlier_hours.operations.reading.bank.accounts import open_accounts
from services.volunteers.earlier_hours.operations.reading.bank.finder import (
    BankFinder,
    name_holders,
    needs_hours,
    settle_service,
)
from services.volunteers.earlier_hours.operations.reading.durations import settle_durations
from services.volunteers.earlier_hours.operations.reading.grid import GridFinder
from services.volunteers.earlier_hours.operations.reading.newer_headings import (
    settle_newer_headings,
)
from services.volunteers.earlier_hours.operations.reading.plan import TableInterpretation
from services.volunteers.earlier_hours.operations.reading.records_export import (
    settle_records_export,
)
from services.volunteers.earlier_hours.operations.reading.rotas import settle_rota
from services.volunteers.earlier_hours.operations.reading.sources import SourceFinder
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    holds,
    offer_title,
    tick_column,
    unchosen,
    usable_titles,
)
from services.volunteers.earlier_hours.operations.reading.workbook import Workbook
from shared.ids import id_from
from shared.imports.layout import Layout, Statement
from shared.imports.reading.meanings import ColumnsMissing
from shared.imports.reading.proposals import propose_name
from shared.storage.names import normalise_name

_DEFAULT_SHEET_NAME = re.compile(r"(?:sheet|工作表|表)? ?\d?", re.I)
_WORDS = re.compile(r"[^\W\d]{2}")
_BATCH = re.compile("批|期|阶段|周次|时间|活动|项目|batch|term|period", re.I)
_ACTIVITY = re.compile(
    "^(?!.*(?:是否|备注)).*(?:项目|内容|活动|事[项由情]|任务|主题|[干做].?(?:啥|什么))(?:名称?)?$",
    re.S,
)
_NAMED = re.compile(
    r"(?:活动|项目|服务)(?:名称|主题|内容|项目)?"
    r"(?: ?[:：]|(?<=^..(?:名称|主题|内容|项目))\n(?!活动|服务)) *"
    r"([^:：；;\n]{2,100}?)\s*(?:$|[；;]|[\s，]\S+[:：])",
    re.M,
)
_IN_TITLE = re.compile(
    r"[“「\"](.{2,30}?)[”」\"]|(?:.*(?:妇联|[\d年月日]))?(\w{2,30}?)活动(?:签到|考勤)"
)
_COUNTED = re.compile("计入|有效|.{0,4}[认核审]定")
_TIME_RANGE = re.compile(r"\d[:：]\d\d ?[-–—~～至] ?\d\d?[:：]\d")


def interpret(layouts: Sequence[Layout]) -> None:
    layouts = settle_records_export(layouts)
    layouts = [layout for layout in layouts if not settle_rota(layout)]
    naming.name_by_columns(layouts)
    name_holders(layouts)
    naming.name_by_captions(layouts)
    propose_name(layouts, COLUMNS)
    tables = [layout for layout in layouts if naming.has_person(layout)]
    for layout in () if tables else layouts:
        _prepare_nameless(layout, is_alone=len(layouts) == 1)
    workbook = Workbook(tables)
    for layout in tables:
        layout.findings = plan = TableInterpretation(
            caption=_hash_captions(layout), workbook=workbook
        )
        if not layout.is_verbatim:
            _interpret_table(layout, plan, is_alone=len(tables) == 1)
    if not any(layout.questions or layout.is_verbatim for layout in tables):
        _relate_rows(workbook)


def _prepare_nameless(layout: Layout, *, is_alone: bool) -> None:
    """Find the hours too, so that their questions come with the one for the missing name."""
    if layout.choices.constants.keys() & {"name", "number"}:
        dating.assign_date_columns(layout, TableInterpretation())
        return
    _interpret_table(layout, TableInterpretation(), is_alone=is_alone)
    error = layout.problem or ColumnsMissing(field="file", zh="姓名", en="Name")
    layout.problem = error.asking(*error.questions, *layout.questions)
    layout.questions = []


def _interpret_table(layout: Layout, plan: TableInterpretation, *, is_alone: bool) -> None:
    settle_newer_headings(layout, plan)
    BankFinder(layout, plan, is_alone=is_alone).run()
    dating.assign_date_columns(layout, plan)
    grid = GridFinder(layout, plan)
    if not layout.headings_of("change"):
        grid.run()
    settle_durations(layout, plan, grid.meanings)
    if _has_times_in_dates(layout):
        layout.stated["times"] = [Statement("", "")]  # so that no column of hours is required
    elif layout.data and not layout.questions and needs_hours(layout, plan.bank):
        SourceFinder(layout, plan, grid.meanings).run()
    if plan.bank:
        settle_service(layout, plan, plan.bank, is_alone=is_alone)
    if layout.problem and not is_alone:
        return
    plan.headings = {field: name for name, field in layout.fields.items()}
    naming.offer_substitutes(layout)
    naming.offer_companions(layout)
    naming.choose_volunteer(layout)
    dating.settle_captions(layout, plan, is_alone=is_alone)
    if not (layout.questions or layout.problem):
        dating.settle_year(layout, plan)
    dating.ask_about_blanks(layout)
    dating.offer_dates(layout, plan)
    dating.offer_shortened_days(layout)
    _offer_activities(layout, plan)
    if has_durations(layout) or "service_length" in layout.stated:
        layout.offers += offer_adjustments(layout, grid.meanings)
    summaries.check_total_rows(layout, plan)


def _offer_activities(layout: Layout, plan: TableInterpretation) -> None:
    """Show the names that are cut from headings, and offer those in a column or a title."""
    if not layout.headings_of("title", "amount_titles") and "title" not in layout.choices.constants:
        _offer_title(layout)
    is_named = layout.headings_of("title") or "title" in layout.stated
    for name, slot in plan.slots.items():
        if is_named and len(plan.slots) == 1 and _COUNTED.fullmatch(slot.title):
            plan.slots[name] = slot._replace(title="")  # these say only that the hours count
        elif (title := slot.title) not in ("", name):
            layout.readings.setdefault(name, (f"{{}}，活动名称“{title}”", f"{{}}, named “{title}”"))


def _offer_title(layout: Layout) -> None:
    titles = re.sub("(?<=[:：])\n", "", "\n".join(usable_titles(layout)))
    if named := _NAMED.search(titles):
        offer_title(layout, named[1], "title", named[1])
        return
    likely = (item for item in unchosen(layout) if _ACTIVITY.search(item.label))
    for item in [item for item in likely if holds(layout, item, _WORDS.search)][:1]:
        layout.offers.append(tick_column(layout, item, "title"))
        return
    if not layout.headings_of("amounts") and (named := _IN_TITLE.search(titles[:200])):
        offer_title(layout, named[1] or named[2], "title", named[1] or named[2])


def has_durations(layout: Layout) -> bool:
    fields = (*DURATION_FIELDS, "amounts", "service_counts", "end", "times")
    return bool(layout.headings_of(*fields)) or "times" in layout.stated


def _has_times_in_dates(layout: Layout) -> bool:
    """Check whether the only source of hours is the times in 2019-03-05 9:00-11:30."""
    texts = (text for heading in layout.headings_of("date") for text in layout.texts(heading))
    return not has_durations(layout) and any(map(_TIME_RANGE.search, texts))


def _relate_rows(workbook: Workbook) -> None:
    """Apply the rules that the columns call for. Each reads the whole file."""
    layouts = workbook.layouts
    has_totals = any(
        layout.findings.is_cumulative or (layout.headings_of("total") and not layout.findings.slots)
        for layout in layouts
    )
    if has_totals or any(
        layout.merges_in(heading)
        for layout in layouts
        for heading in layout.headings_of(*DURATION_FIELDS)
    ):
        balances.share_totals(workbook)
    summaries.leave_out_summaries(workbook)
    if any(layout.questions for layout in layouts):
        return
    if has_totals:
        balances.resolve_running_totals(workbook)
    if any(map(_has_balances, layouts)):
        balances.net_balances(workbook)
    if any(layout.headings_of("running") for layout in layouts):
        balances.check_running_totals(workbook)
    if any(layout.findings.bank for layout in layouts):
        open_accounts(layouts)


def _has_balances(layout: Layout) -> bool:
    columns = layout.headings_of("date", "year", "month", "title")
    texts = {text for heading in columns for text in layout.texts(heading)}
    labels = (slot.when.label for slot in layout.findings.slots.values())
    return bool(layout.findings.bank) or any(map(BALANCE.search, (*labels, *texts)))


def _hash_captions(layout: Layout) -> str:
    """Hash what a table says of all its rows: its title, its sheet's name, a 批次 column."""
    name = "" if _DEFAULT_SHEET_NAME.fullmatch(layout.sheet_name) else layout.sheet_name
    titles = [text for text in layout.titles if not re.search("[:：]", text)]
    batches = (layout.texts(item) for item in layout.headings_of("") if _BATCH.search(item.name))
    marks = [texts[0] for texts in batches if len(set(texts)) == 1]
    text = normalise_name("".join([*titles[:1], name, *marks]))
    return id_from(text) if text else ""
