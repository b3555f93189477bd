"""Count confidential cases without telling outsiders about any one of them (分类统计表).

The people who handle an organisation's cases count those live. Everyone else gets the frozen totals
of whole counties for finished half-years, so no two answers differ by a day, a town or a new case.
Which parts an answer has depends on the caller and the question, never on the cases.

A fact is one case's contribution to an indicator, such as calls received. A released, or
frozen, total is computed once after its half-year ends and never updated. domain/late_facts.py
counts what arrives afterwards.

In a frozen total, ``half`` is the half-year's first day.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property
from typing import NamedTuple, TypedDict

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.late_facts import carry_over, later_changes
from services.registers.core.figures.domain.privacy import (
    OTHER_CATEGORY,
    RELEASED_LEVELS,
    ReleasedTotal,
    StatisticsWithheld,
    half_year_start,
    merge_small_categories,
)
from services.registers.core.figures.domain.small_numbers import (
    BREAKDOWN,
    REQUESTS,
    Area,
    Halves,
    withheld_of_areas,
    withheld_of_period,
)
from services.registers.core.figures.views.confidential_types import ConfidentialType, counted_types
from services.registers.core.figures.views.year_tree import YearTree
from shared.cases import SYSTEM, CaseRepository
from shared.cases.facts import FactTotal
from shared.fields import Words
from shared.pages import t
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity

SCOPES: dict[str, Words] = {
    "desk": ("本单位经办（实时）", "Handled by this desk (live)"),
    "area": ("全县或全市（定期汇总）", "Whole county or city (frozen)"),
}
# The indicators that add up to the cases received. "visits" are requests not made by phone.
_RECEIVED = ("visits", "calls", REQUESTS, "incidents")
# The rows that a table of help requests shows even if they are 0.
_BESIDE_THE_RATE = ("handled", "late", "satisfied", "spam")
_LABELS: dict[str, Words] = {
    "total": ("合计", "Total"),
    "visits": ("来信来访（含网络、转来）", "Letters, visits, online, referrals"),
    "calls": ("来电", "By phone"),
    REQUESTS: ("年后补录、更正（不分渠道）", "Entered or corrected after the year's end"),
    "handled": ("已处理（占比即处理率）", "Handled"),
    "late": ("逾期办理", "Handled late"),
    "satisfied": ("回访满意", "Satisfied at follow-up"),
    "legal_aid": ("法律援助", "Legal aid"),
    "mediated": ("调解", "Mediated"),
    "spam": ("无效信息（不计入合计）", "Marked as spam (not in the total)"),
}


def released_totals(context: Context) -> list[ReleasedTotal]:
    """Return the frozen totals, first freezing any half-year that has just finished."""
    releases = context.store.releases
    until = half_year_start(context.today.isoformat())
    # ``first`` is the first day that has not been frozen yet.
    first, totals = releases.load()
    if first >= until:
        return totals
    new_year = first and f"{first[:4]}-01-01"
    period = Period(new_year, (date.fromisoformat(until) - timedelta(days=1)).isoformat())
    types = counted_types().values()
    current = [row for entry in types for row in _totals_by_area(entry, period, context)]
    late = carry_over(
        [row for row in current if row.half < first],
        [row for row in totals if row.half == new_year],
        half=first,
    )
    releases.add(first, until, [*(row for row in current if row.half >= first), *late])
    return releases.load()[1]


def _totals_by_area(
    entry: ConfidentialType, period: Period, context: Context
) -> list[ReleasedTotal]:
    """Sum each desk's facts by half-year, under the nearest county or city at or above it."""
    facts = CaseRepository(entry.case_type, context).sum_facts(*period, by=SYSTEM)
    if not facts:
        return []
    handlers = context.store.replicas.organisations({fact.organisation_id for fact in facts})
    tree = YearTree([], int(period.last[:4]), context)
    lineages = {
        key: tree.path_then(row["path"]).strip("/").split("/") for key, row in handlers.items()
    }
    ancestors = context.store.replicas.organisations(set().union(*lineages.values()))
    area_ids = {key for key, row in ancestors.items() if row.get("level") in RELEASED_LEVELS}
    sums: Counter[ReleasedTotal] = Counter()
    for fact in facts:
        if areas := [key for key in lineages.get(fact.organisation_id, ()) if key in area_ids]:
            is_own = areas[-1] == fact.organisation_id
            half = half_year_start(fact.month)
            key = (entry.case_type.name, areas[-1], is_own, half, fact.indicator, fact.category)
            sums[ReleasedTotal(*key, value=0, desk_id=fact.organisation_id)] += fact.value
    return [total._replace(value=value) for total, value in sums.items()]


def _group_by_desk(totals: Iterable[ReleasedTotal]) -> list[Area]:
    areas: dict[str, dict[tuple[bool, str], Halves]] = defaultdict(dict)
    for row in totals:
        halves = areas[row.area_id].setdefault((row.is_own, row.desk_id), (Counter(), Counter()))
        halves[row.half.endswith("07-01")][row.indicator] += row.value
    return [desks.values() for desks in areas.values()]


@dataclass(frozen=True)
class CaseStatistics:
    """The counts of one case type that a coordinator of ``organisation`` may know."""

    entry: ConfidentialType
    organisation: OrganisationReplica
    period: Period
    by: Identity
    context: Context

    @cached_property
    def is_handler(self) -> bool:
        """Check whether the caller handles this organisation's cases."""
        return self.organisation["_id"] in self._cases.handled_organisations(by=self.by)

    @property
    def is_released(self) -> bool:
        """Check whether frozen totals cover the whole period."""
        return self._has_releases and self.period.last < self.context.today.isoformat()

    @cached_property
    def totals(self) -> Counter[str]:
        """Return the sums by indicator: the caller's own cases, plus the rest as frozen."""
        totals: Counter[str] = Counter()
        for fact in self.live:
            totals[fact.indicator] += fact.value
        for row in self.released_beside_live:
            totals[row.indicator] += row.value
        return totals

    @property
    def released_beside_live(self) -> list[ReleasedTotal]:
        """Return the frozen totals, without the cases that the caller counts live."""
        return [row for row in self.released if not self._is_counted_live(row)]

    def _is_counted_live(self, row: ReleasedTotal) -> bool:
        return self.is_handler and row.is_own and row.area_id == self.organisation["_id"]

    @cached_property
    def live(self) -> list[FactTotal]:
        """Return the current totals of the cases that the caller handles here."""
        if not self.is_handler:
            return []
        return self._cases.sum_facts(*self.period, [self.organisation["_id"]], by=self.by)

    @cached_property
    def released(self) -> list[ReleasedTotal]:
        """Return the frozen totals and, for a year that has ended, its later changes."""
        year = int(self.period.first[:4])
        if not self.is_released or self.period != period_of(year):
            return self._frozen
        totals = _totals_by_area(self.entry, self.period, self.context)
        current = [row for row in totals if row.area_id in self._member_ids]
        return self._frozen + later_changes(current, self._frozen, period_of(year, 2).first)

    @cached_property
    def _frozen(self) -> list[ReleasedTotal]:
        """Return the frozen totals within the organisation and period."""
        if not self._has_releases:
            return []
        return [
            row
            for row in released_totals(self.context)
            if row.case_type == self.entry.case_type.name
            and self.period.first <= row.half <= self.period.last
            and row.area_id in self._member_ids
        ]

    @cached_property
    def withheld(self) -> set[str]:
        """Return the indicators whose frozen totals are too small, or would reveal such a one."""
        if not self._frozen:
            return set()
        # A total that lumps the lower desks together cannot be judged against their reports.
        if any(
            row.indicator in BREAKDOWN and not (row.is_own or row.desk_id) for row in self._frozen
        ):
            return {*BREAKDOWN}
        rows = self._whole_year._frozen
        threshold = self.context.settings.privacy_threshold
        withheld = withheld_of_areas(_group_by_desk(rows), self._half, threshold)
        if self.is_handler:  # she can subtract her own desk's cases, however few they are
            others = _group_by_desk(row for row in rows if not self._is_counted_live(row))
            withheld |= withheld_of_areas(others, self._half, threshold)
        return withheld

    @cached_property
    def withheld_of_desk(self) -> set[str]:
        """Return the indicators that the caller's own cases keep out of her report.

        Its reader can subtract the entered figures and the frozen totals, so the cases that remain
        are judged by themselves. The area's frozen totals rely on the same judgement.
        """
        if not self.is_handler:
            return set()
        threshold = self.context.settings.privacy_threshold
        if self._has_releases:
            unfrozen = Counter[str]()
            for fact in self.live:
                unfrozen[fact.indicator] += fact.value
            for row in filter(self._is_counted_live, self._frozen):
                unfrozen[row.indicator] -= row.value
            return withheld_of_period((+unfrozen, Counter()), 1, threshold)
        live: Halves = (Counter(), Counter())
        for fact in self._whole_year.live:
            live[fact.month[5:] >= "07"][fact.indicator] += fact.value
        own = (self.entry.case_type.name, self.organisation["_id"], self.period.first[:4])
        frozen = _group_by_desk(
            row
            for row in released_totals(self.context)
            if (row.case_type, row.desk_id, row.half[:4]) == own
        )
        return {
            key
            for halves in (live, *(desk for area in frozen for desk in area))
            for key in withheld_of_period(halves, self._half, threshold)
        }

    @property
    def _whole_year(self) -> "CaseStatistics":
        whole = period_of(int(self.period.first[:4]))
        return self if self.period == whole else replace(self, period=whole)

    @property
    def _half(self) -> int | None:
        year = int(self.period.first[:4])
        return next((half for half in (1, 2) if self.period == period_of(year, half)), None)

    @cached_property
    def year_before(self) -> "CaseStatistics":
        return replace(self, period=self.period.year_before)

    def received_by_month(self) -> Counter[str]:
        """Count by month ("2026-05") the cases that the caller handles here, and no others."""
        counts: Counter[str] = Counter()
        for fact in self.live:
            if fact.indicator in _RECEIVED:
                counts[fact.month] += fact.value
        return counts

    def released_categories(self) -> Counter[str] | None:
        """Add up the counties' tables, each merged by itself. None unless the period is a year.

        Merging moves each category below the privacy threshold into "other". Doing that per county
        keeps a city's table from revealing what a county's hides.
        """
        year = self.period.first[:4]
        if not self.is_released or self.period != (f"{year}-01-01", f"{year}-12-31"):
            return None
        tables: dict[str, Counter[str]] = defaultdict(Counter)
        for row in self.released:
            if row.category:
                tables[row.area_id][row.category] += row.value
        threshold = self.context.settings.privacy_threshold
        merged = (merge_small_categories(table, threshold) for table in tables.values())
        return sum(merged, Counter())

    @property
    def _has_releases(self) -> bool:
        is_area = self.organisation.get("level") in RELEASED_LEVELS
        return is_area and self.period.is_whole_half_years

    @cached_property
    def _member_ids(self) -> set[str]:
        replicas = self.context.store.replicas
        year = int(self.period.first[:4])
        return set(replicas.ids_in_year(self.organisation["path"], year))

    @property
    def _cases(self) -> CaseRepository:
        return CaseRepository(self.entry.case_type, self.context)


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
    before = _count(statistics.year_before, scope)
    total = now.totals["total"]
    categories = None
    if now.categories is not None and before.categories is not None:
        fields = statistics.entry.case_type.fields
        labels = next(({**field.choices} for field in fields if field.name == "category"), {})
        # Move "Other" to the end.
        labels[OTHER_CATEGORY] = labels.pop(OTHER_CATEGORY, ("其他", "Other"))
        for name in now.categories.keys() - labels.keys():
            labels[name] = (name, name)
        categories = _rows(labels, now.categories, before.categories, total)
        if scope == "area":
            # A missing category may have been merged into another, so it is not shown as zero.
            for row in categories:
                row["previous"] = row["previous"] or None
                if not row["count"]:
                    row.update({"count": None, "share": None, "change": None})
    totals = _rows(_LABELS, now.totals, before.totals, total)
    if scope == "area":
        _withhold(totals, statistics)
    return {"scope": scope, "totals": totals, "categories": categories}


def _withhold(totals: list[StatisticsRow], statistics: CaseStatistics) -> None:
    for row in totals:
        if row["name"] in statistics.withheld:
            row.update({"count": None, "share": None, "change": None})
        if row["name"] in statistics.year_before.withheld:
            row.update({"previous": None, "change": None})


def _count(statistics: CaseStatistics, scope: str) -> _Counts:
    totals: Counter[str] = Counter()
    categories: Counter[str] = Counter()
    rows = statistics.live if scope == "desk" else statistics.released
    for row in rows:
        totals[row.indicator] += row.value
        if row.category:
            categories[row.category] += row.value
    totals["total"] = sum(totals[name] for name in _RECEIVED)
    if totals["visits"] or totals["calls"] or totals[REQUESTS]:
        # Counter.update adds, so this only creates the missing keys, whose rows then show 0.
        totals.update(dict.fromkeys(_BESIDE_THE_RATE, 0))
    if scope == "area":  # a missing row would show that a withheld count is 0
        totals.update(dict.fromkeys(statistics.withheld, 0))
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
