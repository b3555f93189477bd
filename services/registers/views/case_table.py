"""The table of a confidential case type's totals and categories (分类统计表).

A desk is the group of staff who handle an organisation's confidential cases.
"""

from collections import Counter
from dataclasses import replace
from typing import NamedTuple, TypedDict

from services.registers.domain.privacy import OTHER_CATEGORY
from services.registers.domain.refusals import StatisticsWithheld
from services.registers.views.case_statistics import CaseStatistics
from shared.fields import Words
from shared.pages import t

SCOPES: dict[str, Words] = {
    "desk": ("本单位经办（实时）", "Handled by this desk (live)"),
    "area": ("全县或全市（定期汇总）", "Whole county or city (frozen)"),
}
_RECEIVED = ("visits", "calls", "incidents")
_BESIDE_THE_RATE = ("handled", "late", "satisfied", "spam")
_LABELS: dict[str, Words] = {
    "total": ("合计", "Total"),
    "visits": ("来信来访（含网络、转来）", "By letter, online, referred or in person"),
    "calls": ("来电", "By phone"),
    "handled": ("已处理（占比即处理率）", "Handled"),
    "late": ("逾期办理", "Handled late"),
    "satisfied": ("回访满意", "Satisfied at follow-up"),
    "legal_aid": ("法律援助", "Legal aid"),
    "spam": ("无效信息（不计入合计）", "Marked as spam (not in the total)"),
}


class StatisticsRow(TypedDict):
    name: str
    label: str
    count: int | None
    share: float | None
    previous: int | None
    change: float | None


class CaseTable(TypedDict):
    scope: str
    totals: list[StatisticsRow]
    categories: list[StatisticsRow] | None


class _Counts(NamedTuple):
    totals: Counter[str]
    categories: Counter[str] | None


def build_table(statistics: CaseStatistics, scope: str | None) -> CaseTable:
    """Build the table, by default of the caller's own desk. Raises StatisticsWithheld."""
    scope = scope or ("desk" if statistics.is_handler else "area")
    if not (statistics.is_handler if scope == "desk" else statistics.is_released):
        raise StatisticsWithheld
    now = _count(statistics, scope)
    before = _count(replace(statistics, period=statistics.period.year_before), scope)
    total, categories = now.totals["total"], None
    if now.categories is not None and before.categories is not None:
        fields = statistics.entry.case_type.fields
        labels = next(({**field.choices} for field in fields if field.name == "category"), {})
        labels[OTHER_CATEGORY] = labels.pop(OTHER_CATEGORY, ("其他", "Other"))
        for name in now.categories.keys() - labels.keys():
            labels[name] = (name, name)
        categories = _rows(labels, now.categories, before.categories, total)
        for row in categories if scope == "area" else ():  # a missing category may have been merged
            row["previous"] = row["previous"] or None
            if not row["count"]:
                row.update({"count": None, "share": None, "change": None})
    totals = _rows(_LABELS, now.totals, before.totals, total)
    return {"scope": scope, "totals": totals, "categories": categories}


def _count(statistics: CaseStatistics, scope: str) -> _Counts:
    totals: Counter[str] = Counter()
    categories: Counter[str] = Counter()
    for row in statistics.live if scope == "desk" else statistics.released:
        totals[row.indicator] += row.value
        if row.category:
            categories[row.category] += row.value
    totals["total"] = sum(totals[name] for name in _RECEIVED)
    if totals["visits"] or totals["calls"]:
        totals.update(dict.fromkeys(_BESIDE_THE_RATE, 0))
    return _Counts(totals, categories if scope == "desk" else statistics.released_categories())


def _rows(
    labels: dict[str, Words], now: Counter[str], before: Counter[str], total: int
) -> list[StatisticsRow]:
    return [
        {
            "name": name,
            "label": t(*label),
            "count": now[name],
            "share": None if name == "spam" else _percent(now[name], total),
            "previous": before[name],
            "change": _percent(now[name] - before[name], before[name]),
        }
        for name, label in labels.items()
        if name in now or name in before
    ]


def _percent(part: int, whole: int) -> float | None:
    return round(100 * part / whole, 2) if whole else None
