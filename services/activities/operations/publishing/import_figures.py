"""Read the figures of an archived activity from its spreadsheet rows."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from services.activities.domain.records import ActivityChanges
from services.activities.domain.results import MAX_GOODS, MAX_QUANTITY
from shared.imports.columns import CellUnreadable
from shared.numbers import COUNT, YUAN, number_in
from shared.refusal import Invalid

_ITEM = re.compile(r"(.{1,30}?)\s*[×*]\s*(\d[^×*]*)|([^\d×*]{1,30}?)[\s:：]*(\d\S*)")
_ITEM_SEPARATOR = re.compile(r"(?:[、;；\n]|[,，](?!\d{3}))\s*")


class TotalRepeated(Invalid):
    """Raised when several rows have a figure, which could be either a total or a part."""

    zh = "这是整个活动的合计数，请只填在该活动的其中一行。"
    en = "This is a total for the whole activity. Enter it in only one of its rows."


def read_results(rows: Sequence[Mapping[str, Any]]) -> ActivityChanges:
    """Return the results and summary, where given. Raises CellUnreadable, TotalRepeated."""
    guests, goods, money = (_total(rows, name) for name in ("guests", "goods", "money"))
    changes: ActivityChanges = {}
    if guests or goods or money:
        changes["results"] = {
            "guests": _amount(guests or "0", "guests"),
            "goods": _parse_goods(goods),
            "fen": _amount(money or "0", "money", YUAN, 100),
        }
    if summaries := dict.fromkeys(row["summary"] for row in rows if row["summary"]):
        changes["summary"] = "\n".join(summaries)
    return changes


def _total(rows: Sequence[Mapping[str, Any]], name: str) -> str:
    texts = [row[name] for row in rows if row[name]]
    if len(texts) > 1:
        raise TotalRepeated(field=name)
    return "".join(texts)


def _amount(text: str, field: str, unit: str = COUNT, scale: int = 1) -> int:
    amount = number_in(text, unit)
    if amount is None or amount * scale % 1 or amount > MAX_QUANTITY:
        raise CellUnreadable(field=field, zh="确切的数目，如 80", en="an exact amount such as 80")
    return int(amount * scale)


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
    return dict(+goods)
