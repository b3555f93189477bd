"""Read and write the cells with a past activity's results and summary.

Results are {"guests": people reached, "goods": {name: quantity}, "fen": money in 0.01 yuan}.
``is_exported`` means that Kindhours wrote the file, so its exact format for goods is tried first.
"""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any

from services.activities.core.closing.domain.archive import MAX_GOODS, MAX_QUANTITY
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from shared.exports.archive import Cells
from shared.imports.columns import CellUnreadable
from shared.imports.quoting import OPENING, QUOTED, quote, unquote
from shared.parsing.numbers import COUNT, YUAN, head_count_in, number_in
from shared.refusal import Invalid

# A name and a quantity: "N95口罩×50" (groups 1 and 2) or "大米20袋" (groups 3 and 4).
_ITEM = re.compile(r"(.{1,30}?)\s*[×*]\s*(\d[^×*]*)|([^\d×*]{1,30}?)[\s:：]*(\d\S*)")
# The comma of "1,000" separates no items.
_ITEM_SEPARATOR = re.compile(r"(?:[、;；\n]|[,，](?!\d{3}))\s*")
# One item of "大米×20、米,面×3". A name with × or an opening quotation mark (OPENING) is quoted.
_EXPORTED_ITEM = re.compile(rf"({QUOTED}|[^×]{{1,30}})×(\d{{1,9}})(?:、|\Z)")


class TotalRepeated(Invalid):
    """Raised when several rows have a figure, which could be either a total or a part."""

    zh = "这一列是整个活动的合计数，请只填在该活动的其中一行。"
    en = "This is a total for the whole activity. Enter it in only one of its rows."


def result_cells(activity: Activity) -> Cells:
    cells: dict[str, object] = {"summary": activity.get("summary")}
    if results := activity.get("results"):
        goods = (
            f"{quote(name) if '×' in name or OPENING in name else name}×{count}"
            for name, count in results["goods"].items()
        )
        cells |= {
            "guests": results["guests"],
            "goods": "、".join(goods),
            "money": Decimal(results["fen"]) / 100,
        }
    return cells


def read_results(rows: Sequence[Mapping[str, Any]], *, is_exported: bool) -> ActivityChanges:
    """Return the results and summary, where given. Raises CellUnreadable, TotalRepeated."""
    guests, goods, money = (_total(rows, name) for name in ("guests", "goods", "money"))
    changes: ActivityChanges = {}
    if guests or goods or money:
        changes["results"] = {
            "guests": _head_count(guests or "0"),
            "goods": (is_exported and _parse_exported_goods(goods)) or _parse_goods(goods),
            "fen": _amount(money or "0", "money", YUAN, 100),
        }
    if summaries := dict.fromkeys(row["summary"] for row in rows if row["summary"]):
        changes["summary"] = "\n".join(summaries)
    return changes


def _total(rows: Sequence[Mapping[str, Any]], name: str) -> str:
    """Return the column's only filled cell, or "". Nothing is added up. Raises TotalRepeated."""
    texts = [row[name] for row in rows if row[name]]
    if len(texts) > 1:
        raise TotalRepeated(field=name)
    return "".join(texts)


def _amount(text: str, field: str, unit: str = COUNT, scale: int = 1) -> int:
    """Parse a number that is whole once multiplied by ``scale``: 12.5 yuan are 1250 fen."""
    amount = number_in(text, unit)
    if amount is None or amount * scale % 1 or amount > MAX_QUANTITY:
        raise CellUnreadable(field=field, zh="确切的数目，如 80", en="an exact amount such as 80")
    return int(amount * scale)


def _head_count(text: str) -> int:
    """Parse the people reached as the form of an activity's results does: 80余人 is 80."""
    count = head_count_in(text)
    return _amount(text if count is None else f"{count:f}", "guests")


def _parse_exported_goods(text: str) -> dict[str, int]:
    """Parse the text of ``result_cells``, whose names may hold commas; nothing if it was edited."""
    goods = {unquote(name): int(count) for name, count in _EXPORTED_ITEM.findall(text)}
    is_valid = len(goods) <= MAX_GOODS and max(goods.values(), default=0) <= MAX_QUANTITY
    is_whole = not _EXPORTED_ITEM.sub("", text) and len(goods) == len(_EXPORTED_ITEM.findall(text))
    return goods if is_valid and is_whole else {}


def _parse_goods(text: str) -> dict[str, int]:
    """Parse "大米20袋、宣传册 300" or, for a name with digits, "N95口罩×50"."""
    goods: Counter[str] = Counter()
    for index, item in enumerate(filter(None, _ITEM_SEPARATOR.split(text))):
        match = _ITEM.fullmatch(item.strip())
        if match is None or index >= MAX_GOODS:
            raise CellUnreadable(
                field="goods",
                zh=f"最多{MAX_GOODS}种物品及数量，如 大米×20、宣传册×300",
                en=f"up to {MAX_GOODS} items with quantities, such as rice×20, leaflets×300",
            )
        goods[match[1] or match[3]] += _amount(match[2] or match[4], "goods")
    return dict(+goods)  # the plus drops the counts of zero
