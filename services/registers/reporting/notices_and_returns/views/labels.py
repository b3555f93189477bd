"""The words and numbers that pages, downloads and tasks use for notices and returns."""

from decimal import Decimal
from typing import NamedTuple

from services.registers.core.figures.domain.indicators import Indicator
from services.registers.reporting.notices_and_returns.domain import status
from services.registers.reporting.notices_and_returns.domain.records import (
    Answer,
    Asks,
    ReportPeriod,
)
from services.registers.reporting.notices_and_returns.views.tally import Standing
from shared.pages import t
from shared.pages.words import full_date

# By state: the Chinese label, the English label and the badge's tone.
STATES = {
    "unread": ("未读", "Unread", "warning"),
    "read": ("已读", "Read", "success"),
    "waiting": ("待报送", "Not answered", "warning"),
    "sent_back": ("已退回", "Sent back", "danger"),
    "in_progress": ("进行中", "In progress", "info"),
    "answered": ("已报送", "Answered", "success"),
    "ended": ("组织已撤并", "Closed or merged", "secondary"),
    "withdrawn": ("已撤回", "Withdrawn", "secondary"),
}
# An answer about an assigned plan item shows the item's status instead.
ITEM_STATES = {
    "open": STATES["in_progress"],
    "done": ("已完成", "Completed", "success"),
    "void": ("下级已取消", "Cancelled by recipient", "danger"),
}


class Badge(NamedTuple):
    text: str
    tone: str


def badges_of(standing: Standing) -> list[Badge]:
    """Return the state, followed by badges for a late, corrected or recorded answer."""
    record = standing.record
    answer = standing.answer
    item_state = ITEM_STATES.get(answer["item_status"] or "") if answer else None
    zh, en, tone = item_state or STATES[standing.state]
    candidates = (
        (True, zh, en, tone),
        (status.is_late(record), "逾期报送", "Late", "warning"),
        (status.is_corrected(record), "已更正", "Corrected", "info"),
        (answer and answer["is_on_behalf"], "上级代录", "Recorded on its behalf", "secondary"),
        (status.is_outdated(record), "下级有变动", "Changed below", "warning"),
    )
    return [Badge(t(zh, en), tone) for applies, zh, en, tone in candidates if applies]


def format_value(value: Decimal | str | None) -> str:
    """Format an exact number with all its decimals, or a dash for no answer."""
    return "–" if value is None else f"{Decimal(value).normalize():,f}"


def indicator_heading(indicator: Indicator) -> str:
    """Name an indicator with its unit. A preset's English name implies a counting word."""
    zh, en = indicator.words
    unit = indicator.unit_words[1]
    has_unit = indicator.organisation_id or indicator.suffixes[1]
    return t(f"{zh}（{indicator.unit}）", f"{en} ({unit})" if has_unit else en)


def input_label(indicator: Indicator) -> str:
    """Name an indicator with its unit, even if the English name implies it."""
    return t(indicator_heading(indicator), f"{indicator.words[1]} ({indicator.unit_words[1]})")


def report_label(period: ReportPeriod) -> str:
    year = period["year"]
    zh, en = {
        None: ("", ""),
        1: ("上半年", "the first half of "),
        2: ("下半年", "the second half of "),
    }[period["half"]]
    return t(f"{year}年{zh}工作总结", f"Work report for {en}{year}")


def period_in_words(asks: Asks) -> str:
    first = asks["first"]
    last = asks["last"]
    return (
        t("{}至{}", "{} to {}").format(full_date(first), full_date(last)) if first and last else ""
    )


def period_label(asks: Asks) -> str:
    """Format the period for downloads."""
    first = asks["first"]
    last = asks["last"]
    return t(f"{first} 至 {last}", f"{first} to {last}") if first else ""


def asks_label(asks: Asks, *, is_assignment: bool) -> str:
    """Say briefly what a notice asks for."""
    parts = (
        (is_assignment, t("工作事项", "Plan item")),
        (asks["indicators"], t("统计数据", "Indicators")),
        (asks["columns"], t("表格", "Table")),
        (asks["needs_file"], t("文件", "File")),
        (asks["report"], report_label(asks["report"]) if asks["report"] else ""),
    )
    labels = [label for applies, label in parts if applies]
    return t("、", ", ").join(labels) or t("阅知即可", "Reading only")


def progress_label(answer: Answer) -> str:
    return t("，", ", ").join(
        f"{t(row['zh'], row['en'][:1].upper() + row['en'][1:])} "
        f"{format_value(str(row['reached']))} / {format_value(str(row['wanted']))}"
        for row in answer["progress"]
    )


def differs_from_records(answer: Answer, key: str) -> bool:
    """Check whether the entered value differs from what the system had counted at the time.

    Both are normalised decimal texts. A confidential indicator has no stored count.
    """
    return key in answer["counted"] and answer["counted"][key] != answer["own_figures"][key]
