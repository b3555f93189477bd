"""The budget of a project: its lines 科目, and the partner's own share of the money."""

import re
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from services.registers.domain.budget_text import read_budget
from shared.refusal import Invalid


class NoBudget(Invalid):
    """Raised when somebody applies for money and does not say how much."""

    zh = "请填写预算，或在预算科目中写明金额。"
    en = "Say how much the project costs, or write its budget lines."


class LinesAboveBudget(Invalid):
    """Raised when the lines come to more than the whole."""

    zh = "各科目合计{lines}元，超过预算{whole}元。"
    en = "The lines come to {lines} yuan, more than the budget of {whole}."


class OwnAboveBudget(Invalid):
    """Raised when the partner would pay more than the whole."""

    zh = "自筹资金是预算的一部分，不能超过预算。"
    en = "The own funds are a part of the budget and cannot be more than it."


class NoSuchLine(Invalid):
    """Raised when money is spent on a line that the budget does not have."""

    zh = "这个项目的预算里没有科目“{line}”，请改选或留空。"
    en = "This project's budget has no line “{line}”. Choose another or none."


class NoMoney(Invalid):
    """Raised when an amount is nothing, or smaller than a 分."""

    zh = "金额最少0.01元，最多两位小数，例如 128.50。"
    en = "An amount is 0.01 yuan or more, with two decimals at most, such as 128.50."


MAX_YUAN = 1_000_000_000
_LEGACY_SEPARATOR = re.compile(r"[\r\n，；;]|,(?!\d{3})")
_LEGACY_ITEM = re.compile(
    r"(.+?)(?:[\s:：=-]+|(?<=[^\W\d_)）]))(\d[\d,]{0,11}(?:\.\d{1,4})?)\s*(万)?元?"
)


def fen_of(yuan: float) -> int:
    """Raises NoMoney."""
    fen = round(yuan * 100)
    if fen < 1 or round(yuan, 6) != fen / 100:
        raise NoMoney(field="yuan")
    return fen


def lines_of(project: Mapping[str, Any]) -> dict[str, int]:
    """Return the stored budget's yuan by item name.

    Earlier releases took the last number of each line. A budget that would now be refused keeps
    that reading until it is edited, because its stored total and its expenses rest on it.
    """
    text = project.get("budget") or ""
    if not budget_error(project):
        return read_budget(text)
    lines: dict[str, int] = {}
    for line in _LEGACY_SEPARATOR.split(text):
        if item := _LEGACY_ITEM.fullmatch(line.strip()):
            yuan = Decimal(item[2].replace(",", "")) * (10_000 if item[3] else 1)
            lines[item[1]] = lines.get(item[1], 0) + int(yuan)
    return lines


def budget_error(project: Mapping[str, Any]) -> Invalid | None:
    """Return the reason why a stored budget would be refused today, if there is one."""
    try:
        whole_of(project)
    except Invalid as error:
        return error
    return None


def whole_of(project: Mapping[str, Any]) -> int | None:
    """The budget; where only lines were given, their sum. Raises NoAmount, LinesAboveBudget,
    TotalDiffers, OwnAboveBudget."""
    whole: int | None = project.get("yuan")
    if lines := sum(read_budget(project.get("budget") or "").values()):
        whole = whole or min(lines, MAX_YUAN)
        if lines > whole:
            raise LinesAboveBudget(field="budget", lines=lines, whole=whole)
    if (project.get("own_yuan") or 0) > (whole or 0):
        raise OwnAboveBudget(field="own_yuan")
    return whole


def must_have_line(project: Mapping[str, Any], line: str) -> None:
    """Raises NoSuchLine."""
    if line and line not in lines_of(project):
        raise NoSuchLine(field="budget_line", line=line)
