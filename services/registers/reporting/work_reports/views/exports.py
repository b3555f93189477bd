"""Export a work report to Word or Excel, with its tables and charts.

Charts use tones that survive black-and-white printing.

Labels are (Chinese, English) pairs, indexed by a number or a bool. ``[cell] * compared`` adds last
year's cell only if that year has data. A breakdown's row is {name, now, before}, with this year's
and last year's totals by the keys of COLUMNS.
"""

import io
from calendar import month_abbr
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from itertools import chain
from typing import Any, NamedTuple

from services.registers.core.documents.views.downloads import MIME_TYPES
from services.registers.planning.monitoring.views import monitoring_tables
from services.registers.reporting.work_reports.domain.outline import ANNEXES
from services.registers.reporting.work_reports.views.annex import (
    figure_tables,
    imported_note,
    record_tables,
)
from services.registers.reporting.work_reports.views.document import (
    COLUMNS,
    COMBINED_MEASURES,
    annexes_of,
    by_month,
    by_organisation,
    measures_of,
    monitoring_of,
    paper_of,
    photo_of,
    photos_of,
    title_of,
)
from services.registers.reporting.work_reports.views.report import Report
from shared.documents.tables import SOURCES, Cell, Table, format_number
from shared.documents.word import OfficialDocument
from shared.language.numerals import chinese_numeral
from shared.pages.kept_apart import describe_kept_apart

TABLE = ("数字来源", "Where the figures come from")
HEADS = (
    ("句子", "Sentence"),
    ("数字", "Figure"),
    ("单位", "Unit"),
    ("来源", "Source"),
)
EARLIER = ("去年同期", "A year before")
WHOLE_EARLIER = ("去年整个时段", "All of it a year before")
"""The comparison heading while the current period is still running."""
MONTHS = ("按月", "By month")
UNITS = ("按组织", "By organisation")
MONTH = ("月份", "Month")
UNIT = ("组织", "Organisation")
BEFORE = ("去年", "before")
_EXPORTED_COLUMNS = COLUMNS | {
    "guests": ("服务群众人次", "Guests"),
    "activities": ("开展活动（不含值班、培训）", "Activities (no duties or training)"),
    "reached": ("活动服务群众人次", "People reached by activities"),
}
"""The breakdown headings in downloads, which programs rely on."""
_MAX_UPRIGHT_COLUMNS = 10

_WRAPPED = {"text_wrap": True, "valign": "vcenter"}
# Chart geometry in pixels. The tallest bar reaches from y = _AXIS up to y = _TOP.
_WIDTH = 1500
_HEIGHT = 700
_TOP = 110
_AXIS = 630
_MARGIN = 20
# The grey of each series, from 0 (black) to 255 (white).
_TONES = (70, 190)

_CHARTS = {
    "activities": ("各月活动场次（场）", "Activities by month"),
    "duty_days": ("各月值班天数（天）", "Duty days by month"),
    "sessions": ("各月活动场次（场）", "Sessions by month"),
    "hours": ("各月志愿服务时长（小时）", "Hours by month"),
}


def tables_of(report: Report, language: str) -> Iterator[Table]:
    """Yield the Excel sheets of figure sources, months and organisations, in a stable layout.

    Each includes the previous year's values if there are any.
    """
    language_index = 1 if language == "en" else 0
    compared = report.figures.has_comparison
    before = report.figures.previous_year
    rows: list[list[Cell]] = [
        [
            sentence["text"] if index == 0 else "",
            figure["value"],
            figure["unit"],
            SOURCES[figure["source"]][language_index],
            *([before[figure["name"]].value if figure["name"] in before else None] * compared),
        ]
        for sentence in report.included_sentences(language)
        for index, figure in enumerate(sentence["figures"])
    ]
    earlier = EARLIER if report.has_ended else WHOLE_EARLIER
    yield Table(
        TABLE[language_index],
        [labels[language_index] for labels in (*HEADS, *([earlier] * compared))],
        rows,
    )
    for title, head, breakdown in (
        (MONTHS, MONTH, by_month(report)),
        (UNITS, UNIT, by_organisation(report)),
    ):
        heads = [head[language_index]]
        measures = _exported_measures(breakdown)
        for measure in measures:
            labels = _EXPORTED_COLUMNS[measure]
            heads += [labels[language_index], *([BEFORE[language_index]] * compared)]
        cells = [_row_cells(row, measures, compared) for row in breakdown]
        yield Table(title[language_index], heads, cells, imported_note(report, language))
    yield from monitoring_tables(
        monitoring_of(report), report.year, language, has_numbers=True, missing=""
    )


def _exported_measures(rows: Sequence[dict[str, Any]]) -> list[str]:
    """List the released columns first. A report that was submitted earlier has no others."""
    stored = [name for name in COLUMNS if all(name in row["now"] for row in rows)]
    return [*dict.fromkeys((*COMBINED_MEASURES, *stored))]


def _row_cells(row: dict[str, Any], measures: Sequence[str], compared: bool) -> list[Cell]:
    """Return a row's cells; with ``compared``, each value is followed by the previous year's."""
    cells: list[Cell] = [row["name"]]
    for name in measures:
        cells += [row["now"][name], *([row["before"][name]] * compared)]
    return cells


def bar_chart(labels: Sequence[str], series: Mapping[str, Sequence[float]]) -> bytes:
    """Draw one or two named series as a PNG, with each value above its bar."""
    import pylopdf_fonts_zh_cn
    from PIL import Image, ImageDraw, ImageFont  # imported lazily to save memory

    font = ImageFont.truetype(str(pylopdf_fonts_zh_cn.sans_path()), 30)
    image = Image.new("L", (_WIDTH, _HEIGHT), "white")
    draw = ImageDraw.Draw(image)
    slot = (_WIDTH - 2 * _MARGIN) / len(labels)
    width = min(slot * 0.9, 110 * len(series)) / len(series)
    values = [value for row in series.values() for value in row]
    widest = max(font.getlength(format_number(value)) for value in values)
    # Shrink the values' font until the widest one fits above its bar.
    small = font.font_variant(size=min(26, 30 * width / widest))
    # Pillow's text anchors: "lm" is left and middle, "ms" is centred on the baseline.
    for order, ((name, row), tone) in enumerate(zip(series.items(), _TONES, strict=False)):
        key = _MARGIN + 180 * order
        draw.rectangle((key, 15, key + 30, 45), tone)
        draw.text((key + 42, 30), name, 0, font, "lm")
        for index, value in enumerate(row):
            if value > 0:
                left = _MARGIN + slot * (index + 0.5) + width * (order - len(series) / 2)
                top = _AXIS - (_AXIS - _TOP) * value / max(values)
                draw.rectangle((left + 3, top, left + width - 3, _AXIS), tone)
                draw.text((left + width / 2, top - 10), format_number(value), 0, small, "ms")
    draw.line((_MARGIN, _AXIS, _WIDTH - _MARGIN, _AXIS), 0, 2)
    for index, label in enumerate(labels):
        draw.text((_MARGIN + slot * (index + 0.5), _AXIS + 45), label, 0, font, "ms")
    out = io.BytesIO()
    image.save(out, "PNG")
    return out.getvalue()


def as_xlsx(report: Report, language: str) -> bytes:
    """Render the report as an .xlsx file."""
    from shared.spreadsheets import fill_sheet, workbook  # imported lazily to save memory

    out = io.BytesIO()
    name = "Report" if language == "en" else "总结"
    with workbook(out) as book:
        rows = [[sentence["text"]] for sentence in report.included_sentences(language)]
        if note := _describe_kept_apart(report):
            rows.append([note])
        fill_sheet(book, name, [title_of(report, language)], rows, _WRAPPED, 90)
        for table in tables_of(report, language):
            fill_sheet(book, table.title, table.heads, table.rows, _WRAPPED, 60)
    return out.getvalue()


def _describe_kept_apart(report: Report) -> str:
    replicas = report.context.store.replicas
    return describe_kept_apart(replicas, report.organisation["path"], report.year)


class Picture(NamedTuple):
    image: bytes
    caption: str


def as_docx(report: Report, language: str) -> bytes:
    """Render the work report as a .docx file."""
    paper = paper_of(report, language)
    english = language == "en"
    document = OfficialDocument(paper["title"])
    if note := _describe_kept_apart(report):
        document.footer(note)
    if addressee := paper["addressee"]:
        document.addressee(f"To: {addressee}" if english else f"{addressee}：")
    for section in paper["sections"]:
        if section["heading"]:
            document.heading(section["heading"])
        for paragraph in section["paragraphs"]:
            document.paragraph(paragraph["text"], paragraph["marker"])
    contents: dict[str, Iterator[Picture | Table]] = {
        "charts": _charts(report, language),
        "photos": _photos(report),
        "sources": chain(figure_tables(report, language), record_tables(paper, language)),
        "monitoring": iter(
            monitoring_tables(monitoring_of(report), report.year, language, missing="")
        ),
    }
    annexes = {
        ANNEXES[name][english]: parts for name in annexes_of(report) if (parts := [*contents[name]])
    }
    document.annex_list("Annex: " if english else "附件：", [*annexes])
    document.sign(paper["signature"], date.fromisoformat(paper["date"]), language)
    for number, (name, parts) in enumerate(annexes.items(), 1):
        document.annex(
            f"{'Annex ' if english else '附件'}{number if len(annexes) > 1 else ''}",
            name,
            landscape=_is_landscape(name, parts),
        )
        for index, part in enumerate(parts, 1):
            if isinstance(part, Picture):
                document.picture(*part)
            else:
                document.heading(
                    ("" if english else f"（{chinese_numeral(index)}）") + part.title, 2
                )
                document.table(part)
    return document.to_bytes()


def _is_landscape(title: str, parts: Sequence[Picture | Table]) -> bool:
    """Check whether an annex is too wide for an upright page. English headings always are."""
    if title in (*ANNEXES["monitoring"], ANNEXES["sources"][1]):
        return True
    return any(isinstance(part, Table) and len(part.heads) > _MAX_UPRIGHT_COLUMNS for part in parts)


def _charts(report: Report, language: str) -> Iterator[Picture]:
    """Yield each monthly chart that has a value this year, with last year's bars if it has any."""
    rows = {int(row["name"]): row for row in by_month(report)}
    english = language == "en"
    first, last = (int(day[5:7]) for day in report.scope.period)
    months = range(first, last + 1)
    labels = [month_abbr[month] if english else f"{month}月" for month in months]
    for column in measures_of([*rows.values()]):
        if not (caption := _CHARTS.get(column)):
            continue
        series = {}
        for year, when in ((report.year, "now"), (report.year - 1, "before")):
            values = [rows[month][when][column] if month in rows else 0 for month in months]
            if any(values):
                series[str(year)] = values
        if str(report.year) in series:
            note = imported_note(report, language) if column == "hours" else ""
            yield Picture(bar_chart(labels, series), f"{caption[english]}\n{note}".strip())


def _photos(report: Report) -> Iterator[Picture]:
    for photo in photos_of(report):
        yield Picture(photo_of(report, photo["photo_id"]), photo["caption"])


class FileFormat(NamedTuple):
    """A MIME type and the function that renders a report in a given language."""

    mime: str
    write: Callable[[Report, str], bytes]


FILE_FORMATS = {
    "docx": FileFormat(MIME_TYPES["docx"], as_docx),
    "xlsx": FileFormat(MIME_TYPES["xlsx"], as_xlsx),
}
