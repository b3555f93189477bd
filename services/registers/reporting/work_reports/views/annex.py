"""The tables annexed to a work report on paper, under the headings that offices use.

Labels are (Chinese, English) pairs, so ``label[english]`` picks one with a bool. Likewise, ``[cell]
* compared`` adds last year's column only if that year has data.

A rendered sentence has its ``text``, its ``pieces`` ({text, figure name or None}) and its
``figures`` ({name, value, unit, source}). A figure is named like "held.sessions". A breakdown's row
is {name, now, before}, with this year's and last year's totals by the keys of _MEASURES.
"""

from calendar import month_name
from collections.abc import Iterable, Iterator, Sequence

from services.registers.core.documents.domain import format_exact
from services.registers.reporting.work_reports.domain.material import unit_of
from services.registers.reporting.work_reports.domain.outline import Paper
from services.registers.reporting.work_reports.domain.pieces import CHANGE, WITHHELD
from services.registers.reporting.work_reports.domain.precision import (
    HOURS,
    format_cell,
    table_unit,
)
from services.registers.reporting.work_reports.domain.sentences import Words
from services.registers.reporting.work_reports.views.document import (
    by_month,
    by_organisation,
    by_target,
    measures_of,
    paper_of,
)
from services.registers.reporting.work_reports.views.report import Report
from shared.documents.tables import Cell, Table
from shared.json_types import JsonDict
from shared.parsing.numbers import PERCENT, YUAN

_SERIAL = ("序号", "No.")
_WORK_RECORDS = ("工作台账", "Work records")
_SOURCES = {
    "checked_in": ("志愿服务记录", "Service records"),
    "counted": _WORK_RECORDS,
    "reported": ("单位填报", "Reported"),
    "recorded": _WORK_RECORDS,
}
"""The records that hold a figure. None says how it was taken, since any may be entered later."""
_SOURCES_BY_MEASURE = {
    **dict.fromkeys(
        ("activities", "reached", "sessions", "guests"), ("活动记录", "Activity records")
    ),
    "duty_days": ("值班记录", "Duty records"),
    **dict.fromkeys(("courses", "learners"), ("培训记录", "Training records")),
}
_MEASURES = {
    "activities": ("开展活动（场）", "Activities"),
    "reached": ("服务群众（人次）", "People reached"),
    "courses": ("举办培训（期）", "Courses"),
    "duty_days": ("值班（天）", "Duty days"),
    "sessions": ("开展活动（场）", "Sessions"),
    "guests": ("服务群众（人次）", "People reached"),
    "presences": ("志愿服务（人次）", "Attendances"),
    "hours": ("服务时长（小时）", "Hours"),
}
_WIDTHS = {"zh": (7, 18, 18, 8, 11, 12, 17), "en": (5, 22, 26, 11, 9, 10, 17)}
"""The relative widths of the main table's columns, which keep words and units on one line."""
_RECORD_KINDS = {
    "task": ("工作计划", "Work plan"),
    "project": ("项目台账", "Projects"),
    "activity": ("活动档案", "Activities"),
    "team": ("团队服务记录", "Teams' service records"),
    "honour": ("荣誉台账", "Honours"),
}


def imported_note(report: Report, language: str) -> str:
    """Return the note for tables and charts whose hours include imported ones, or ""."""
    if not any(
        year["volunteers.imported"].value
        for year in (report.figures.numbers, report.figures.previous_of(["volunteers.imported"]))
    ):
        return ""
    if language == "en":
        return (
            "Hours include imported hours. Those without a day add no attendances, "
            "and those dated only by a year are in no month."
        )
    return "注：服务时长含导入时长，其中未注明具体日期的不计人次，只有年份的不计入各月。"


def figure_tables(report: Report, language: str) -> Iterator[Table]:
    """Yield the main figures, the targets, the months and the organisations, unless empty."""
    english = language == "en"
    months = [
        {**row, "name": month_name[int(row["name"])] if english else f"{row['name']}月"}
        for row in by_month(report)
    ]
    tables = (
        # These two quote the titles of plan items, projects and indicators.
        *report.cleaner.clean([_main_figures(report, english), _targets(report, english)]),
        _breakdown(report, ("分月统计表", "By month"), ("月份", "Month"), months, english),
        _breakdown(
            report,
            ("分单位统计表", "By organisation"),
            ("单位名称", "Organisation"),
            by_organisation(report),
            english,
        ),
    )
    return (table for table in tables if table.rows)


def record_tables(paper: Paper, language: str) -> Iterator[Table]:
    """Yield the table of the records behind each section, if there are any."""
    english = language == "en"
    rows: list[list[Cell]] = []
    for section in paper["sections"]:
        records = [record for row in section["paragraphs"] for record in row["records"]]
        for kind, label in _RECORD_KINDS.items():
            if titles := dict.fromkeys(row["title"] for row in records if row["kind"] == kind):
                heading = section["heading"] or ("前言", "Introduction")[english]
                rows.append([heading, label[english], (", " if english else "、").join(titles)])
    if rows:
        heads = (("所在部分", "Section"), ("资料类别", "Kind"), ("资料名称", "Records"))
        table = _numbered(("资料来源一览表", "Records cited"), heads, rows, english)
        yield table._replace(widths=(2, 6, 5, 11))


def breakdown_cell(totals: JsonDict, measure: str, language: str) -> str:
    """Format one of a month's or an organisation's totals."""
    return format_cell(totals[measure], HOURS if measure == "hours" else "", language)


def _main_figures(report: Report, english: bool) -> Table:
    language = "en" if english else "zh"
    compared = report.figures.has_comparison
    rows: dict[str, list[Cell]] = {}
    for sentence in report.included_sentences(language):
        for figure in sentence["figures"]:
            fact = report.figures.facts.get(
                figure["name"]
            )  # a submitted report outlives a deleted item
            unit, now, before = _amounts(report, figure, sentence, language)
            rows[figure["name"]] = [
                fact.subject[english] if fact else "",
                fact.label[english] if fact else sentence["text"],
                unit,
                now,
                *([before] * compared),
                _source(figure)[english],
            ]
    heads = [("类别", "Area"), ("项目", "Item"), ("单位", "Unit"), ("数量", "Amount")]
    heads += [*([_earlier(report)] * compared), ("数据来源", "Source")]
    ordered = [rows[name] for name in _names_to_list(rows, paper_of(report, language))]
    table = _numbered(("主要数据统计表", "Main figures"), heads, ordered, english)
    # The sixth width is that of last year's column, which may be absent.
    return table._replace(widths=(*_WIDTHS[language][: 5 + compared], _WIDTHS[language][-1]))


def _targets(report: Report, english: bool) -> Table:
    """Tabulate each target of the plan. The text itself states no completion rates."""
    language = "en" if english else "zh"
    rows: list[list[Cell]] = [
        [
            row["title"],
            row["measure"][english],
            unit_of(row["unit"], language),
            format_cell(row["wanted"], row["unit"], language),
            format_cell(row["reached"], row["unit"], language),
            _completion(row, language),
        ]
        for row in by_target(report)
    ]
    heads = (
        ("工作事项", "Item"),
        ("指标", "Measure"),
        ("单位", "Unit"),
        ("全年目标", "Annual target"),
        ("累计完成", "Since January"),
        ("完成率（%）", "Reached (%)"),
    )
    table = _numbered(("计划完成情况表", "Targets of the plan"), heads, rows, english)
    return table._replace(widths=(7, 26, 18, 9, 12, 12, 12))


def _completion(target: JsonDict, language: str) -> str:
    """Format a target's completion rate, unless work that is not linked yet could raise it."""
    if target["may_have_unlinked"]:
        return "activities to link" if language == "en" else "有活动待归类"
    if target.get("may_have_incomplete"):  # reports that were submitted earlier lack the key
        return "records to complete" if language == "en" else "有记录待补全"
    return "" if target["percent"] is None else format_cell(target["percent"], PERCENT, language)


def _source(figure: JsonDict) -> Words:
    measure = figure["name"].partition(".")[2]
    if figure["source"] != "reported" and measure in _SOURCES_BY_MEASURE:
        return _SOURCES_BY_MEASURE[measure]
    return _SOURCES[figure["source"]]


def _amounts(
    report: Report, figure: JsonDict, sentence: JsonDict, language: str
) -> tuple[str, str, str]:
    """Return a figure's unit, value and last year's value, in the precision of the text."""
    name = figure["name"]
    value = figure["value"]
    # CHANGE is the unit of a rate of change. An English figure has a translated unit, which is
    # mapped back because the formatting rules go by the Chinese one.
    unit = PERCENT if figure["unit"] == CHANGE else figure["unit"]
    base_unit = {"yuan": YUAN, "hours": HOURS}.get(unit, unit)
    texts = [piece["text"] for piece in sentence["pieces"] if piece["figure"] == name]
    if unit == PERCENT and value and format_exact(value, "", language) in texts:
        base_unit = ""  # a submitted report may have it with two decimal places
    shown_unit = table_unit(value, unit, language)
    before = (
        report.figures.previous_year[name].value if name in report.figures.previous_year else None
    )
    return (
        shown_unit,
        format_cell(value, base_unit, language, shown_unit) or WITHHELD[language],
        format_cell(before, PERCENT if unit == PERCENT else base_unit, language, shown_unit),
    )


def _names_to_list(names: Iterable[str], paper: Paper) -> list[str]:
    """Order figure names by their first mention in the text. Unmentioned ones come last.

    What the text withholds about help requests, such as a single mediation, is withheld here too.
    """
    paragraphs = (row for section in paper["sections"] for row in section["paragraphs"])
    stated = (figure["name"] for row in paragraphs for figure in row["figures"])
    wanted = [*names]
    public = (name for name in wanted if not name.startswith("help."))
    return [name for name in dict.fromkeys((*stated, *public)) if name in wanted]


def _breakdown(
    report: Report, title: Words, first: Words, rows: Sequence[JsonDict], english: bool
) -> Table:
    periods = ("now", "before") if report.figures.has_comparison else ("now",)
    heads = [first]
    measures = measures_of(rows)
    for measure in measures:
        heads += [_MEASURES[measure], _earlier(report)][: len(periods)]
    language = "en" if english else "zh"
    columns = [(period, measure) for measure in measures for period in periods]
    cells: list[list[Cell]] = [
        [row["name"], *(breakdown_cell(row[period], name, language) for period, name in columns)]
        for row in rows
    ]
    note = imported_note(report, language)
    # English headings are single long words, and their figures alone would make narrow columns.
    widths = (3, 8, *(7, 4)[: len(periods)] * len(measures)) if english else ()
    return _numbered(title, heads, cells, english)._replace(note=note, widths=widths)


def _earlier(report: Report) -> Words:
    """Return the heading for last year's values, which always cover the whole period."""
    if report.has_ended:
        return ("上年同期", "Last year")
    return {
        None: ("上年全年", "All last year"),
        1: ("上年上半年", "Last year's first half"),
        2: ("上年下半年", "Last year's second half"),
    }[report.half]


def _numbered(
    title: Words, heads: Sequence[Words], rows: Sequence[Sequence[Cell]], english: bool
) -> Table:
    return Table(
        title[english],
        [head[english] for head in (_SERIAL, *heads)],
        [[number, *row] for number, row in enumerate(rows, 1)],
    )
