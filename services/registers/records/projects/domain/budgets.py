"""Project budgets: their lines (科目), total and own funds, as entered or pasted.

Every number in a pasted budget must be an amount, or clearly part of a name.

For example, "场地 3000；讲师 500x4；合计 5000" gives {"场地": 3000, "讲师": 2000}. The total is
only checked. "场地约3000" is refused, because the amount is not exact.

A project stores that text as ``budget``, its total as ``yuan``, and the part that it funds itself
as ``own_yuan``. The text is parsed again on every read, and expenses refer to its lines by name,
following a line that is renamed. A change to how names are read therefore affects stored projects.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from decimal import Decimal
from math import prod
from typing import Any

from services.registers.core.figures.domain.office_rows import NoMoney
from shared.parsing.cells import read_pasted, strip_list_marker
from shared.parsing.numbers import COUNTERS, YUAN, number_in
from shared.refusal import Invalid

MAX_YUAN = 1_000_000_000
_NUMERALS = "零一二两三四五六七八九十百千万壹贰叁肆伍陆柒捌玖拾佰仟萬"
_QUANTITY_UNITS = "|".join((*COUNTERS, "天", "个月", "小时", "课时"))
# Punctuation between items, but not the comma in 3,000 or anything inside brackets.
_BETWEEN_ITEMS = re.compile(
    r"(?:[；;。]|(?<!\d)[,，]|[,，](?!\d{3})|(?<=[\d元万千百块])、)(?![^(（]*[)）])"
)
_HEADER = re.compile(
    r"(序号 |no\.? )?((预算|支出)?(科目|项目)(名称)?|名称|item) "
    r"(预算|(预算)?金额|amount) ?([(（](元|yuan)[)）])?",
    re.I,
)
# The name of a total, such as 合计. The group "partial" is a subtotal: 小计, 场地合计.
_TOTAL = re.compile(
    r"(以上|预算|经费|费用|金额|项目)?(合计|总计|共计|总共|一共|共|总额度?|总金额|总预算|总费用|总经费)"
    r"(金额|费用|经费)?|(grand)?total(cost|budget|amount)?|sum|(?P<partial>.*(小计|合计|subtotal))",
    re.I,
)
_NOTE = re.compile(r"[(（][^()（）]*[)）]")
_NUMBER_IN_NAME = re.compile(
    r"^\d++(?:[.·]\d++)?(?![ 元块万千])|^\d\d? (?![元块万千])"  # 3.8活动, a row number
    r"|(?<=[A-Z第])\d+(?:\.\d)?|(?<!\d)(?:20\d\d年|1?\d月(?:\d\d?日)?|\d[号期届])"  # A4纸, 3月
    rf"|(?<![\d.])\d+ ?(?:{_QUANTITY_UNITS})$"  # 宣传册100份
    r"|(?i:phase|day|week|room|part) \d\d?\b"
)
# A name that puts its amount in doubt: it has another number, or words such as 约, 每人 or 美元.
_UNCLEAR_NAME = re.compile(
    rf"\d|[{_NUMERALS}](?:[元块]|[十百千万佰仟](?:\W|$))|[{_NUMERALS}][到至或]$"
    r"|[负减]$|^其中|^of which"
    r"|(?:(?<![签预合节])约|近|各|每\w\w?|人均|单价|美元|港币|[$€£×*+~～−－/.]|\b(?:about|usd|eur|x))$",
    re.I,
)
# 1.500 may be thousands, and a bare 1.5 is more likely 万元 than yuan.
_DOUBTFUL_DECIMAL = re.compile(r"\.\d{3}(?!\d*万)|^\d\d?\.\d$")
_MAX_AMOUNT_LENGTH = 60


class NoBudget(Invalid):
    zh = "请填写预算，或在预算科目中写明金额。"
    en = "Enter the total budget or the budget lines."


class LinesAboveBudget(Invalid):
    zh = "各科目合计{lines:amount}元，超过预算{whole:amount}元。"
    en = (
        "The budget lines add up to {lines:amount} yuan, which is more than the budget of "
        "{whole:amount} yuan."
    )


class OwnAboveBudget(Invalid):
    zh = "自筹资金是预算的一部分，不能超过预算。"
    en = "Own funds cannot be more than the total budget."


class NoSuchLine(Invalid):
    zh = "这个项目的预算里没有科目“{line}”，请改选或留空。"
    en = "This project's budget has no line “{line}”. Choose another or leave it blank."


def budget_lines(project: Mapping[str, Any]) -> dict[str, float]:
    """Return the stored budget's yuan by item name.

    A stored budget that would be refused today has ``unclear_budget_lines``. They count until it is
    corrected, because its total and its expenses rest on them.
    """
    if not budget_error(project):
        return read_budget(project.get("budget") or "")
    return {line["name"]: line["yuan"] for line in project.get("unclear_budget_lines", ())}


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


def add_up(amounts: Iterable[float]) -> float:
    """Add yuan exactly, as an integer if the sum is whole."""
    fen = sum(round(yuan * 100) for yuan in amounts)
    return fen / 100 if fen % 100 else fen // 100


def require_whole_fen(record: Mapping[str, Any], *fields: str) -> None:
    """Raise NoMoney for an amount with more than two decimal places."""
    for field in fields:
        if (yuan := record.get(field)) and add_up([yuan]) != round(yuan, 6):
            raise NoMoney(field=field)


def find_renamed(before: Mapping[str, float], after: Mapping[str, float]) -> dict[str, str]:
    """Map the lines that were only renumbered or reworded to their new names.

    >>> find_renamed({"1.场地": 300, "交通": 50}, {"2.场地": 400, "车费": 50, "1.餐费": 80})
    {'1.场地': '2.场地', '交通': '车费'}
    """
    removed = sorted(before.keys() - after.keys())
    added = sorted(after.keys() - before.keys())
    renumbered = _pair_alike(
        {name: strip_list_marker(name) for name in removed},
        {name: strip_list_marker(name) for name in added},
    )
    return renumbered | _pair_alike(
        {name: before[name] for name in removed if name not in renumbered},
        {name: after[name] for name in added if name not in renumbered.values()},
    )


def _pair_alike(removed: Mapping[str, object], added: Mapping[str, object]) -> dict[str, str]:
    """Pair the names that share a value with each other, and with no other."""
    pairs = {}
    for name, value in removed.items():
        candidates = [other for other in added if added[other] == value]
        if len(candidates) == 1 and [*removed.values()].count(value) == 1:
            pairs[name] = candidates[0]
    return pairs


def budget_total(project: Mapping[str, Any]) -> float | None:
    """Return the total budget, defaulting to the sum of its lines.

    Raises NoMoney, NoAmount, LinesAboveBudget, TotalDiffers, OwnAboveBudget.
    """
    require_whole_fen(project, "yuan", "own_yuan")
    total: float | None = project.get("yuan")
    if lines := add_up(read_budget(project.get("budget") or "").values()):
        # Capping the default makes lines above MAX_YUAN fail the next check.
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


class NoAmount(Invalid):
    zh = "第{number}行“{line}”应写明科目和金额（确切的数额），每行一项，例如：场地 3000。"
    en = "Line {number}: “{line}” should be one name and one exact amount, as in: Hall 3000."


class TotalDiffers(Invalid):
    zh = "第{number}行“{line}”与各科目之和{total:amount}元不符。"
    en = "Line {number}: “{line}” does not match the items, which come to {total:amount} yuan."


def read_budget(text: str) -> dict[str, float]:
    """Return yuan by item name. Totals are checked, not added. Raises NoAmount, TotalDiffers."""
    items = [
        (row.number, item)
        for row in read_pasted(text)
        if not _HEADER.fullmatch(row.text)
        for item in _split_items(row.text)
    ]
    budget: dict[str, float] = {}
    totals = []
    subtotal: float = 0
    for number, item in items:
        name, yuan = _read_item(item, number)
        total = _TOTAL.fullmatch(re.sub(r"[\W\d]", "", _NOTE.sub("", strip_list_marker(name))))
        # A lone total, or a subtotal with no items before it, counts as an item.
        if not total or len(items) == 1 or (total["partial"] and not subtotal):
            budget[name] = add_up([budget.get(name, 0), yuan])
            subtotal = subtotal if total else add_up([subtotal, yuan])
        elif not total["partial"]:
            totals.append((number, item, yuan))
        elif yuan == subtotal:
            subtotal = 0
        else:
            raise TotalDiffers(field="budget", number=number, line=item, total=subtotal)
    for number, item, yuan in totals:
        if yuan != (whole := add_up(budget.values())):
            raise TotalDiffers(field="budget", number=number, line=item, total=whole)
    return budget


def _split_items(line: str) -> list[str]:
    """Split a line into items. List numbers stay in the names, by which expenses refer to them."""
    body = strip_list_marker(line)
    first, *others = _BETWEEN_ITEMS.split(body)
    return [item.strip() for item in (line.removesuffix(body) + first, *others) if item.strip()]


def _read_item(item: str, number: int) -> tuple[str, float]:
    """Take the longest ending that is an amount; the rest must be a name. Raises NoAmount."""
    for start in range(max(1, len(item) - _MAX_AMOUNT_LENGTH), len(item)):
        head = item[:start]
        tail = item[start:]
        if _can_split(head, tail) and (yuan := _read_amount(tail)) is not None:
            name = re.sub(r"[\s:：=—…-]+$", "", head)
            is_in_fen = not yuan * 100 % 1
            is_doubtful = yuan % 1 and _DOUBTFUL_DECIMAL.search(tail)
            if _is_name(name) and is_in_fen and not is_doubtful:
                return name, add_up([float(yuan)])
            # Do not try a shorter ending, which could read only a part of the amount.
            break
    raise NoAmount(field="budget", number=number, line=item)


def _can_split(head: str, tail: str) -> bool:
    if tail[0].isspace() or re.search(r"(?:[\dA-Z.,]|[\s:：]-)$", head):
        return False  # inside a number or a code such as A4, or after a minus sign
    if tail[0] in _NUMERALS and head[-1].isalpha():  # 庆六一 has no amount
        return head[-1] not in f"{_NUMERALS}几数上点" and bool(re.search("[元块百千万]", tail))
    return True


def _is_name(name: str) -> bool:
    words = _NUMBER_IN_NAME.sub("", _NOTE.sub("", strip_list_marker(name)).strip()).strip()
    unclear_note = re.search(r"[(（:：](?:[万千]元?|美元)[)）]|\w[(（][\d,.]{2,}元?[)）].", name)
    return any(map(str.isalpha, words)) and not _UNCLEAR_NAME.search(words) and not unclear_note


def _read_amount(text: str) -> Decimal | None:
    """Read 2000, 500x4, 500元/人×4人=2000元, or the cells 4, 500 and 2000."""
    if cells := re.fullmatch(r"(\d\S*) (\d\S*) (\d\S*)", text):
        text = "{}×{}={}".format(*cells.groups())
    if re.search(r"[\d元万千百]\s+\d", text):
        return None  # two numbers, not groups of thousands
    formula, *results = re.split("[=＝]", text)
    factors = re.split("[xX×*＊]", formula)
    if len(factors) == 1:
        return number_in(text, YUAN)
    amounts = [
        number_in(re.sub(rf"(?:/月|/?(?:{_QUANTITY_UNITS}))\s*$", "", factor), YUAN)
        for factor in factors
    ]
    # An unreadable factor makes the product 0, which is refused.
    product = Decimal(prod(amount or 0 for amount in amounts))
    agrees = all(number_in(result, YUAN) == product for result in results)
    return product if agrees and 0 < product < 10**16 else None
