"""Titles, headings and number formatting for work report exports, in both languages."""

from datetime import date

from services.registers.views.report import Report

SOURCES = {
    "checked_in": ("签到", "checked in"),
    "counted": ("清点", "counted"),
    "reported": ("填报", "reported"),
    "recorded": ("系统记录", "recorded"),
}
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
MONTHS, UNITS = ("按月", "By month"), ("按组织", "By organisation")
MONTH, UNIT = ("月份", "Month"), ("组织", "Organisation")
BEFORE = ("去年", "before")


def format_number(value: float | None) -> str:
    """Format a number for a table, or a dash for None."""
    return "–" if value is None else f"{value:,.2f}".rstrip("0").rstrip(".")


def format_full_date(day: date, language: str) -> str:
    """Format a date in words, including the year."""
    return f"{day.day} {day:%B %Y}" if language == "en" else f"{day.year}年{day.month}月{day.day}日"


def imported_note(report: Report, language: str) -> str:
    """Return the note for tables and charts whose hours include imported ones, or ""."""
    if not any(
        year["volunteers.imported"].value for year in (report.numbers, report.previous_year)
    ):
        return ""
    if language == "en":
        return "Hours include imported hours. Those dated only by a year are in no month."
    return "注：服务时长含导入时长，其中只有年份的不计入各月。"
