"""Project budget rules: budget lines (科目), the total and the partner's own funds."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from services.registers.domain.budget_text import read_budget
from shared.cells import strip_list_marker
from shared.refusal import Invalid


class NoBudget(Invalid):
    """Raised when a grant application has no amount."""

    zh = "请填写预算，或在预算科目中写明金额。"
    en = "Enter the total budget or the budget lines."


class LinesAboveBudget(Invalid):
    """Raised when the budget lines exceed the total."""

    zh = "各科目合计{lines}元，超过预算{whole}元。"
    en = "The budget lines add up to {lines} yuan, which is more than the budget of {whole} yuan."


class OwnAboveBudget(Invalid):
    """Raised when the partner's own funds exceed the total."""

    zh = "自筹资金是预算的一部分，不能超过预算。"
    en = "Own funds cannot be more than the total budget."


class NoSuchLine(Invalid):
    """Raised when an expense names an unknown budget line."""

    zh = "这个项目的预算里没有科目“{line}”，请改选或留空。"
    en = "This project's budget has no line “{line}”. Choose another or leave it blank."


class NoMoney(Invalid):
    """Raised when an amount is below 0.01 yuan or has more than two decimal places."""

    zh = "金额最少0.01元，最多两位小数，例如 128.50。"
    en = "Enter at least 0.01 yuan, with up to two decimal places, like 128.50."


MAX_YUAN = 1_000_000_000
_LEGACY_SEPARATOR = re.compile(r"[\r\n，；;]|,(?!\d{3})")
_LEGACY_ITEM = re.compile(
    r"(.+?)(?:[\s:：=-]+|(?<=[^\W\d_)）]))(\d[\d,]{0,11}(?:\.\d{1,4})?)\s*(万)?元?"
)


def yuan_to_fen(yuan: float) -> int:
    """Convert yuan to fen (0.01 yuan). Raises NoMoney."""
    fen = round(yuan * 100)
    if fen < 1 or round(yuan, 6) != fen / 100:
        raise NoMoney(field="yuan")
    return fen


def budget_lines(project: Mapping[str, Any]) -> dict[str, int]:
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


def line_labels(names: Iterable[str]) -> dict[str, str]:
    """Map stored line names to labels, keeping a list number only to distinguish two lines."""
    labels = {name: strip_list_marker(name) or name for name in names}
    uses = Counter(labels.values())
    return {name: label if uses[label] == 1 else name for name, label in labels.items()}


def budget_error(project: Mapping[str, Any]) -> Invalid | None:
    """Return the reason why a stored budget would be refused today, if there is one."""
    try:
        budget_total(project)
    except Invalid as error:
        return error
    return None


def budget_total(project: Mapping[str, Any]) -> int | None:
    """Return the total budget, defaulting to the sum of its lines.

    Raises NoAmount, LinesAboveBudget, TotalDiffers, OwnAboveBudget.
    """
    total: int | None = project.get("yuan")
    if lines := sum(read_budget(project.get("budget") or "").values()):
        total = total or min(lines, MAX_YUAN)
        if lines > total:
            raise LinesAboveBudget(field="budget", lines=lines, whole=total)
    if (project.get("own_yuan") or 0) > (total or 0):
        raise OwnAboveBudget(field="own_yuan")
    return total


def must_have_line(project: Mapping[str, Any], line: str) -> None:
    """Require the named budget line, if any, to exist. Raises NoSuchLine."""
    if line and line not in budget_lines(project):
        raise NoSuchLine(field="budget_line", line=line)
