"""Export a work report to Word, with its annexes."""

from calendar import month_abbr
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from services.registers.domain.report.outline import ANNEXES, Paper, chinese_numeral
from services.registers.views.breakdowns import by_month
from services.registers.views.papers.charts import bar_chart
from services.registers.views.papers.labels import imported_note
from services.registers.views.papers.tables import Cell, Table, tables_of
from services.registers.views.papers.word import OfficialDocument
from services.registers.views.report import Report
from services.registers.views.report_paper import annexes_of, paper_of, photo_of, photos_of

_CHARTS = {
    "sessions": ("各月活动场次（场）", "Sessions by month"),
    "hours": ("各月志愿服务时长（小时）", "Hours by month"),
}
_RECORD_KINDS = {
    "task": ("工作计划", "Work plan"),
    "project": ("项目台账", "Projects"),
    "activity": ("活动档案", "Activities"),
    "team": ("队员签到记录", "Team members' check-ins"),
    "honour": ("荣誉台账", "Honours"),
}
_RECORD_TABLE = (
    ("引用的记录", "章节", "出处", "记录名称"),
    ("Records cited", "Section", "Source", "Records"),
)


class Picture(NamedTuple):
    image: bytes
    caption: str


def as_docx(report: Report, language: str) -> bytes:
    """Render the work report as a .docx file."""
    paper, english = paper_of(report, language), language == "en"
    title, issuer = paper["title"], report.organisation["name"]
    if title.startswith(f"{issuer}{report.year}"):  # a title breaks between its parts
        title = title.replace(issuer, f"{issuer}\n", 1) if title[20:] else title
    document = OfficialDocument(title)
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
        "sources": _sources(report, paper, language),
    }
    annexes = {
        ANNEXES[name][english]: parts for name in annexes_of(report) if (parts := [*contents[name]])
    }
    document.annex_list("Annex: " if english else "附件：", [*annexes])
    document.sign(paper["signature"], date.fromisoformat(paper["date"]), language)
    for number, (name, parts) in enumerate(annexes.items(), 1):
        document.annex(
            f"{'Annex ' if english else '附件'}{number if len(annexes) > 1 else ''}", name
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


def _charts(report: Report, language: str) -> Iterator[Picture]:
    rows, english = {int(row["name"]): row for row in by_month(report)}, language == "en"
    first, last = (int(day[5:7]) for day in report.scope.period)
    months = range(first, last + 1)
    labels = [month_abbr[month] if english else f"{month}月" for month in months]
    for column, caption in _CHARTS.items():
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


def _sources(report: Report, paper: Paper, language: str) -> Iterator[Table]:
    """Yield the tables of figures, and one of the records behind each section."""
    yield from tables_of(report, language)
    english = language == "en"
    rows: list[list[Cell]] = []
    for section in paper["sections"]:
        records = [record for row in section["paragraphs"] for record in row["records"]]
        for kind, label in _RECORD_KINDS.items():
            if titles := dict.fromkeys(row["title"] for row in records if row["kind"] == kind):
                rows.append(
                    [section["heading"], label[english], (", " if english else "、").join(titles)]
                )
    if rows:
        title, *heads = _RECORD_TABLE[english]
        yield Table(title, heads, rows)
