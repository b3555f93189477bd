"""Work out what the tables in a spreadsheet of earlier hours mean, before their rows are read.

Offices keep hours in many shapes. Both of these say that 王兰 served 2 hours in March 2019::

    姓名 (name) | 日期 (date) | 时长 (hours)        姓名 | 2019年3月 | 2019年4月
    王兰        | 2019-03     | 2                   王兰 | 2         |

``interpret`` receives each table as a ``Layout``, in which familiar headings already have a field.
It corrects those fields in place, stores a ``TableInterpretation`` in
``layout.findings``, and adds a question for the user wherever the file is ambiguous.
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.cells import parse_figure
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.headings import TIME_WORD
from services.volunteers.imports.earlier_hours.operations.reading import (
    balances,
    missing_dates,
    naming,
    summaries,
)
from services.volunteers.imports.earlier_hours.operations.reading.adjustments import (
    offer_adjustments,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.accounts import open_accounts
from services.volunteers.imports.earlier_hours.operations.reading.bank.finder import BankFinder
from services.volunteers.imports.earlier_hours.operations.reading.bank.holders import name_holders
from services.volunteers.imports.earlier_hours.operations.reading.bank.served_hours import (
    needs_hours,
    settle_service,
)
from services.volunteers.imports.earlier_hours.operations.reading.blank_dates import (
    ask_about_blanks,
)
from services.volunteers.imports.earlier_hours.operations.reading.caption_dates import (
    settle_captions,
)
from services.volunteers.imports.earlier_hours.operations.reading.date_columns import (
    assign_date_columns,
)
from services.volunteers.imports.earlier_hours.operations.reading.durations import settle_durations
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.grid.finder import GridFinder
from services.volunteers.imports.earlier_hours.operations.reading.newer_headings import (
    settle_newer_headings,
)
from services.volunteers.imports.earlier_hours.operations.reading.records_export import (
    settle_records_export,
)
from services.volunteers.imports.earlier_hours.operations.reading.rotas import settle_rota
from services.volunteers.imports.earlier_hours.operations.reading.shortened_dates import (
    offer_shortened_days,
)
from services.volunteers.imports.earlier_hours.operations.reading.side_by_side import (
    settle_side_by_side,
)
from services.volunteers.imports.earlier_hours.operations.reading.sources import settle_source
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    Meanings,
    holds,
    offer_title,
    tick_column,
    unchosen,
    usable_titles,
)
from services.volunteers.imports.earlier_hours.operations.reading.workbook import Workbook
from services.volunteers.imports.earlier_hours.operations.time_cells import is_time_range
from shared.ids import id_from
from shared.imports.layout import Layout, Statement
from shared.imports.reading.defaults import list_free
from shared.imports.reading.meanings import ColumnsMissing
from shared.imports.reading.own_exports import HOURS_BY_PERSON, find_own_export
from shared.imports.reading.proposals import propose_name
from shared.parsing.clock_times import DIGITAL_CLOCK, UNTIL
from shared.storage.names import normalise_name

# A sheet name that says nothing. Matches "Sheet1", "工作表2"; not "2019".
_DEFAULT_SHEET_NAME = re.compile(r"(?:sheet|工作表|表)? ?\d?", re.I)
# Two letters in a row. Matches "探访" (a visit); not "3月".
_WORDS = re.compile(r"[^\W\d]{2}")
# A heading that may name a batch or a term. Matches "批次" (batch); not "性别" (gender).
_BATCH = re.compile("批|期|阶段|周次|时间|活动|项目|batch|term|period", re.I)
# A heading over names of activities.
# Matches "工作内容" (work done), "做了什么" (did what); not "是否参加活动" (took part or not).
_ACTIVITY = re.compile(
    "^(?!.*(?:是否|备注)).*(?:项目|内容|活动|事[项由情]|任务|主题|[干做].?(?:啥|什么))(?:名称?)?$",
    re.S,
)
# A labelled activity above the table. Group 1 is its name.
# Matches "活动名称：河道清理" (activity: river clean-up); not "活动地点：河边" (place: riverside).
_NAMED = re.compile(
    r"(?:活动|项目|服务)(?:名称|主题|内容|项目)?"  # the label
    r"(?: ?[:：]|(?<=^..(?:名称|主题|内容|项目))\n(?!活动|服务)) *"  # a colon, or the cell's end
    r"([^:：；;\n]{2,100}?)\s*(?:$|[；;]|[\s，]\S+[:：])",  # the name, up to the next label
    re.M,
)
_TIMED_FIELDS = (*DURATION_FIELDS, "amounts", "service_counts", "end", "times")
# An activity in a title: in quotation marks (group 1), or before the word for sign-in (group 2).
# Matches "“河道清理”名单", "河道清理活动签到表"; not "志愿服务时长表" (table of hours).
_IN_TITLE = re.compile(
    r"[“「\"](.{2,30}?)[”」\"]|(?:.*(?:妇联|[\d年月日]))?(\w{2,30}?)活动(?:签到|考勤)"
)
# A word that only says that hours count. Matches "有效" (valid), "妇联认定" (approved); not "探访".
_COUNTED = re.compile("计入|有效|.{0,4}[认核审]定")
# Matches "2019-03-05 9:00-11:30"; not "2019-03-05 9:00".
_TIME_RANGE = re.compile(DIGITAL_CLOCK + UNTIL + DIGITAL_CLOCK)


def interpret(layouts: Sequence[Layout]) -> None:
    """Interpret each table of one file, and then apply the rules that compare rows and tables."""
    settle_records_export(layouts)
    # Set aside rotas with several columns of names.
    layouts = [layout for layout in layouts if not settle_rota(layout)]

    _find_people(layouts)
    # If that took a shift's column for the names, the other shifts hold names too.
    layouts = [layout for layout in layouts if not settle_rota(layout)]
    is_alone = len(layouts) == 1
    layouts = [layout for layout in layouts if not settle_side_by_side(layout, is_alone=is_alone)]
    tables = [layout for layout in layouts if naming.has_person(layout)]
    if not tables:
        for layout in layouts:
            _prepare_nameless(layout, is_alone=len(layouts) == 1)

    workbook = Workbook(tables)
    for layout in tables:
        findings = TableInterpretation(caption=_hash_captions(layout), workbook=workbook)
        findings.is_hours_by_person = find_own_export(layout) is HOURS_BY_PERSON
        layout.findings = findings
        if not layout.is_verbatim:  # an export of Kindhours is read as it stands
            _interpret_table(layout, findings, is_alone=len(tables) == 1)

    # Rows can be compared only when no question about their columns is open.
    if not any(layout.questions or layout.is_verbatim for layout in tables):
        _relate_rows(workbook)


def _find_people(layouts: Sequence[Layout]) -> None:
    """Find whose hours a table without 姓名 (name) holds. The first step that succeeds decides."""
    naming.name_by_columns(layouts)  # a column such as 值班人员 (person on duty)
    name_holders(layouts)  # a time bank's 户名 (account holder)
    naming.name_by_captions(layouts)  # a sheet or title that names one person
    propose_name(layouts, COLUMNS)  # a column whose cells look like names


def _prepare_nameless(layout: Layout, *, is_alone: bool) -> None:
    """Report that a table names nobody, and ask about its hours in the same round of questions."""
    if layout.choices.constants.keys() & {"name", "number"}:
        # The user has named one person for all rows, so no column is missing.
        assign_date_columns(layout, TableInterpretation())
        return
    _interpret_table(layout, TableInterpretation(), is_alone=is_alone)
    error = layout.problem or ColumnsMissing(field="file", zh="姓名", en="Name")
    layout.problem = error.asking(*error.questions, *layout.questions)
    layout.questions = []


def _interpret_table(layout: Layout, findings: TableInterpretation, *, is_alone: bool) -> None:
    """Fill in one table's findings. ``is_alone`` says that the file has no other to read."""
    meanings = _find_hours(layout, findings, is_alone=is_alone)
    if layout.problem and not is_alone:
        return  # this table is left out, and the others are still read
    findings.headings = {field: name for name, field in layout.fields.items()}

    # Decide who gets the hours. The last step skips the columns that the first two have offered.
    naming.offer_substitutes(layout)
    naming.offer_companions(layout)
    naming.choose_volunteer(layout)

    # The remaining steps need to know which columns hold hours, and which are still unused.
    _find_dates(layout, findings, is_alone=is_alone)
    _offer_activities(layout, findings)
    if has_durations(layout) or "service_length" in layout.stated:
        layout.offers += offer_adjustments(layout, meanings)
    summaries.check_total_rows(layout, findings)
    _offer_unreadable_hours(layout, meanings)


def _offer_unreadable_hours(layout: Layout, meanings: Meanings) -> None:
    """Offer a column that is headed as hours, but was left out for cells such as 100（待核）."""
    for heading in list_free(layout):
        says_hours = meanings[heading].is_balance or TIME_WORD.search(heading.label)
        if says_hours and not meanings[heading].is_other and holds(layout, heading, _is_garbled):
            layout.offers.append(tick_column(layout, heading, "amounts", is_on=False))


def _is_garbled(text: str) -> bool:
    """Check for a number with words that make it neither a duration nor a range of times."""
    has_number = any(map(str.isdecimal, text))
    return has_number and parse_figure(text).minutes is None and not is_time_range(text)


def _find_hours(layout: Layout, findings: TableInterpretation, *, is_alone: bool) -> Meanings:
    """Decide which columns give the hours. Return what each heading says about its numbers."""
    # 1. Where two columns serve one purpose, keep the one with the more usual heading.
    settle_newer_headings(layout, findings)

    # 2. Assign a time bank's figures and the dates, so that step 3 cannot take them for hours.
    BankFinder(layout, findings).run()
    assign_date_columns(layout, findings)

    # 3. Look for a column per month or activity, unless step 2 found a passbook's amounts.
    grid = GridFinder(layout, findings)
    if not layout.headings_of("change"):
        grid.run()

    # 4. Tell hours, minutes and running totals apart in the columns that step 3 has left.
    settle_durations(layout, findings, grid.meanings)

    # 5. Ask the user if the steps above found no source of hours, or more than one.
    if _has_times_in_dates(layout):
        layout.stated["times"] = [Statement("", "")]  # so that no column of hours is required
    elif layout.data and not layout.questions and needs_hours(layout, findings.bank):
        settle_source(layout, findings, grid.meanings)

    # 6. Only now is it known whether a time bank lists service or just balances.
    if findings.bank:
        settle_service(layout, findings, findings.bank, is_alone=is_alone)
    return grid.meanings


def _find_dates(layout: Layout, findings: TableInterpretation, *, is_alone: bool) -> None:
    """Decide which captions and columns date the hours, and ask for what is missing."""
    settle_captions(layout, findings, is_alone=is_alone)
    if not (layout.questions or layout.problem):
        missing_dates.settle_year(layout, findings)  # only if no caption's year was kept
        missing_dates.ask_about_new_year(layout)
    ask_about_blanks(layout)
    missing_dates.offer_dates(layout, findings)
    offer_shortened_days(layout)  # also checks the column that was just offered


def _offer_activities(layout: Layout, findings: TableInterpretation) -> None:
    """Offer the activity (the field "title"), and show the names that were read from headings."""
    if not layout.headings_of("title", "amount_titles") and "title" not in layout.choices.constants:
        _offer_title(layout)
    is_named = layout.headings_of("title") or "title" in layout.stated
    for name, slot in findings.slots.items():
        if is_named and len(findings.slots) == 1 and _COUNTED.fullmatch(slot.title):
            findings.slots[name] = slot._replace(title="")  # these say only that the hours count
        elif (title := slot.title) not in ("", name):
            # The proposal replaces {} with its usual description of the column.
            layout.column_wordings.setdefault(
                name, (f"{{}}，活动名称“{title}”", f"{{}}, named “{title}”")
            )


def _offer_title(layout: Layout) -> None:
    """Offer the activity's name from a label above the table, an unused column or the title."""
    # Put each cell on its own line, but join a label that ends in a colon to the cell after it.
    titles = re.sub("(?<=[:：])\n", "", "\n".join(usable_titles(layout)))
    if labelled := _NAMED.search(titles):
        offer_title(layout, labelled[1], "title", labelled[1])
        return
    for heading in unchosen(layout):
        if _ACTIVITY.search(heading.label) and holds(layout, heading, _WORDS.search):
            layout.offers.append(tick_column(layout, heading, "title"))
            return
    if not layout.headings_of("amounts") and (mentioned := _IN_TITLE.search(titles[:200])):
        activity = mentioned[1] or mentioned[2]
        offer_title(layout, activity, "title", activity)


def has_durations(layout: Layout) -> bool:
    return bool(layout.headings_of(*_TIMED_FIELDS)) or "times" in layout.stated


def lists_hours(layout: Layout) -> bool:
    """Check whether a list of people has hours. A yes under 是否党员 (party member?) is none."""
    headings = layout.headings_of(*_TIMED_FIELDS)
    return any("是否" not in heading.name for heading in headings) or "times" in layout.stated


def _has_times_in_dates(layout: Layout) -> bool:
    """Check whether the only source of hours is the times in 2019-03-05 9:00-11:30."""
    texts = (text for heading in layout.headings_of("date") for text in layout.texts(heading))
    return not has_durations(layout) and any(map(_TIME_RANGE.search, texts))


def _relate_rows(workbook: Workbook) -> None:
    """Count each hour once where rows or tables restate each other.

    Each rule reads the whole file, so it runs only if some table has the columns that it is about.

    Order matters: each rule sees the amounts as the earlier ones have corrected them.
    """
    layouts = workbook.layouts
    has_totals = any(map(_has_totals, layouts))
    if has_totals or any(map(_has_merged_durations, layouts)):
        for group in balances.group_by_total(workbook.services()):
            _record(balances.share_total(group))
    summaries.leave_out_summaries(workbook)
    if any(layout.questions for layout in layouts):
        return  # the rules below depend on which tables the user keeps
    if has_totals:
        _settle_running_totals(workbook)
    if any(map(_has_balances, layouts)):
        for services in workbook.by_person():
            _record(balances.net_balances(services))
    if any(layout.headings_of("running") for layout in layouts):
        for services in workbook.by_person():
            _record(balances.check_running_totals(services))
    if any(layout.findings.bank for layout in layouts):
        open_accounts(layouts)


def _settle_running_totals(workbook: Workbook) -> None:
    """Ask whether totals without their own parts are running totals, and apply the answer."""
    totals = map(balances.list_totals, workbook.by_person())
    people = [series for series in totals if len(series) > 1]
    if not people:
        return
    first_service, _ = people[0][0]
    layout = first_service.layout
    rule = layout.answers.get(balances.RUNNING, "")
    if rule in balances.RUNNING_RULES:
        for series in people:
            _record(balances.resolve_running_totals(series, rule))
    elif balances.may_be_running(people):
        layout.ask(balances.ask_about_series(people[0]))


def _record(row_findings: Sequence[balances.RowFinding]) -> None:
    """Add what a rule found about some rows to the findings of their tables."""
    for finding in row_findings:
        table = finding.service.findings
        number = finding.service.number
        if finding.amounts is not None:
            table.adjusted[number] = finding.amounts
        if finding.warning:
            table.row_notes[number] = finding.warning
        if finding.is_unassignable:
            table.unassignable.add(number)


def _has_totals(layout: Layout) -> bool:
    """Check whether a table's amounts are totals, which may include the hours of other rows."""
    findings: TableInterpretation = layout.findings
    return findings.is_cumulative or bool(layout.headings_of("total") and not findings.slots)


def _has_merged_durations(layout: Layout) -> bool:
    return any(layout.merges_in(heading) for heading in layout.headings_of(*DURATION_FIELDS))


def _has_balances(layout: Layout) -> bool:
    """Check for a time bank, or for a heading or cell such as 上年结转 (brought forward)."""
    columns = layout.headings_of("date", "year", "month", "title")
    texts = {text for heading in columns for text in layout.texts(heading)}
    labels = (slot.when.label for slot in layout.findings.slots.values())
    return bool(layout.findings.bank) or any(map(BALANCE.search, (*labels, *texts)))


def _hash_captions(layout: Layout) -> str:
    """Hash what a table says of all its rows: its title, its sheet's name and a batch column.

    A later import uses the hash to tell a second upload from equal rows in a different list.
    """
    name = "" if _DEFAULT_SHEET_NAME.fullmatch(layout.sheet_name) else layout.sheet_name
    # A text with a colon is a line of a form, such as 填表人：王兰 (filled in by), and no title.
    titles = [
        text for text in layout.titles_across or layout.titles if not re.search("[:：]", text)
    ]
    unused = layout.headings_of("")
    batch_columns = (layout.texts(heading) for heading in unused if _BATCH.search(heading.name))
    batches = [texts[0] for texts in batch_columns if len(set(texts)) == 1]
    text = normalise_name("".join([*titles[:1], name, *batches]))
    return id_from(text) if text else ""
