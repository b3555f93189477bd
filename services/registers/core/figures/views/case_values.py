"""The part of an indicator that is counted from confidential cases.

The caller's own cases are counted live. Those of other desks come only as frozen totals.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from services.registers.context import Context
from services.registers.core.figures.domain.amounts import combine_amounts
from services.registers.core.figures.domain.entries import RECORDED, Entry
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.privacy import RELEASED_LEVELS
from services.registers.core.figures.views.case_statistics import CaseStatistics
from services.registers.core.figures.views.confidential_types import counted_types
from services.registers.core.figures.views.year_tree import YearTree
from shared.cases import CaseRepository
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity

_DESKS_BELOW = "desks/"
"""An invented path below an area, which holds the frozen total of the area's lower desks."""


@dataclass
class CaseValues:
    """The counts of cases that one caller may have, for a period within the tree's year."""

    tree: YearTree
    period: Period
    by: Identity
    context: Context

    def entries(self, keys: Collection[str], organisation: OrganisationReplica) -> list[Entry]:
        """Return the counts of these indicators in an organisation, as RECORDED entries."""
        path = self.tree.path_then(organisation["path"])
        entries = []
        for statistics in self._statistics.get(organisation["_id"], ()):
            entries += self._live_entries(keys, statistics, path)
            entries += self._frozen_entries(keys, statistics)
        return entries

    def is_withheld(self, key: str, organisation: OrganisationReplica) -> bool:
        """Check whether the frozen total is withheld, and has cases of others in it."""
        return any(
            statistics.released_beside_live and key in statistics.withheld
            for statistics in self._statistics.get(organisation["_id"], ())
        )

    def _live_entries(
        self, keys: Collection[str], statistics: CaseStatistics, path: str
    ) -> list[Entry]:
        return [
            Entry(path, max(f"{fact.month}-01", self.period.first), Decimal(fact.value), RECORDED)
            for fact in statistics.live
            if fact.indicator in keys
        ]

    def _frozen_entries(self, keys: Collection[str], statistics: CaseStatistics) -> list[Entry]:
        sums: dict[tuple[str, bool, str], int] = defaultdict(int)
        for total in statistics.released_beside_live:
            if total.indicator in keys:
                sums[total.area_id, total.is_own, total.half] += total.value
        areas = self.context.store.replicas.organisations({area_id for area_id, _, _ in sums})
        entries = []
        for (area_id, is_own, half_start), value in sums.items():
            path = self.tree.path_then(areas[area_id]["path"]) + ("" if is_own else _DESKS_BELOW)
            half = period_of(self.tree.year, 1 if half_start.endswith("01-01") else 2)
            entries.append(Entry(path, half.last, Decimal(value), RECORDED))
        return entries

    def less_totals_below(self, cases: Entry, entries: Sequence[Entry]) -> Entry:
        """Take from a frozen total of the lower desks all that their own totals may include.

        Subtracting their exact cases would tell the county how many each town has.
        """
        if not cases.path.endswith(_DESKS_BELOW):
            return cases
        area = cases.path.removesuffix(_DESKS_BELOW)
        totals = [
            entry
            for entry in entries
            if entry.is_total and entry.path != area and entry.path.startswith(area)
        ]
        half = period_of(self.tree.year, 1 if cases.day.endswith("06-30") else 2)
        included = combine_amounts(totals, half).value or 0
        return cases._replace(value=max(cases.value - included, Decimal(0)))

    @cached_property
    def _statistics(self) -> dict[str, list[CaseStatistics]]:
        """Return the statistics of the organisations for which the caller can have any."""
        statistics: dict[str, list[CaseStatistics]] = defaultdict(list)
        for counted_type in counted_types().values():
            desks = CaseRepository(counted_type.case_type, self.context).handled_organisations(
                by=self.by
            )
            for row in self.tree.organisations:
                if row["_id"] in desks or row.get("level") in RELEASED_LEVELS:
                    statistics[row["_id"]].append(
                        CaseStatistics(counted_type, row, self.period, self.by, self.context)
                    )
        return statistics
