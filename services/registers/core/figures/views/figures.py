"""Compute figures for a caller, applying the privacy rules.

    scope = FigureScope(organisation, period, by, context)
    scope.compute(Figure(filters={"what": "session"}))  # the number of sessions held

A scope caches what it has read. Use ``compute_many`` for several figures, so they share queries.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property, lru_cache
from typing import TypeVar
from urllib.parse import urlencode

from services.registers.context import Context
from services.registers.core.figures.domain.figures import (
    DENOMINATORS,
    VILLAGES,
    Figure,
    Period,
    completed,
    is_linked_figure,
    rollup_for,
    value_from_sums,
)
from services.registers.core.figures.domain.indicators import (
    RATIO,
    VALUE,
    Indicator,
    plain_number,
    sum_of,
)
from services.registers.core.figures.domain.privacy import (
    could_identify_people,
    is_confidential,
)
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.domain.rows import paths_from_root
from services.registers.core.figures.domain.series import count_for, slots_of
from services.registers.core.figures.store.row_filters import only_readable
from services.registers.core.figures.views.case_statistics import CaseStatistics
from services.registers.core.figures.views.confidential_types import counted_types
from services.registers.core.figures.views.indicators import (
    read_indicators,
    usable_indicators,
)
from services.registers.core.figures.views.sums import SubtreeSums
from shared.office.overview.series import (
    Series,
)
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

Name = TypeVar("Name")


@dataclass(frozen=True)
class FigureScope:
    """The organisation, period and caller for which figures are computed."""

    organisation: OrganisationReplica
    period: Period
    by: Identity
    context: Context
    item_ids: frozenset[str] = frozenset()
    """Ids that are known to be plan items or projects, which spares looking them up."""

    def compute(self, figure: Figure) -> float | None:
        """Compute a figure in display units, or None if it is suppressed for this caller."""
        return self._display_value(figure, self._count(figure))

    def compute_many(self, figures: Mapping[Name, Figure]) -> dict[Name, float | None]:
        """Compute several figures by name. Those of linked ids or one row type share queries."""
        linked = {name: figure for name, figure in figures.items() if is_linked_figure(figure)}
        sums = self.sums.linked([*linked.values()])
        known = self.sums.plain_values(figures) | {
            name: value_from_sums(figure, completed(sums[figure.filters["ids"]]))
            for name, figure in linked.items()
        }
        # Read all indicators together now, so that ``_count`` finds each one in the cache.
        self.readings(
            part.key for figure in figures.values() for part in self.indicators_of(figure)
        )
        return {
            name: self._display_value(figure, known[name] if name in known else self._count(figure))
            for name, figure in figures.items()
        }

    @cached_property
    def sums(self) -> SubtreeSums:
        return SubtreeSums(self.organisation, self.period, self.context, self.item_ids)

    @cached_property
    def indicators(self) -> dict[str, Indicator]:
        """Return the organisation's indicators by key, also retired ones."""
        return usable_indicators(self.organisation, self.context, with_retired=True)

    def readings(self, keys: Iterable[str]) -> dict[str, Reading]:
        """Read indicators by key. Those that were not read before are read together."""
        wanted = list(keys)
        known = self._readings
        if unread := [key for key in wanted if key not in known]:
            indicators = self.definitions(unread).values()
            read = read_indicators(
                indicators, [self.organisation], self.period, self.by, self.context
            )
            known |= read[self.organisation["_id"]]
        return {key: known[key] for key in wanted}

    @cached_property
    def _readings(self) -> dict[str, Reading]:
        return {}

    def definitions(self, keys: Sequence[str]) -> dict[str, Indicator]:
        """Return indicators by key, also those that other organisations defined."""
        own = {key: self.indicators[key] for key in keys if key in self.indicators}
        return own | self.context.store.indicators.get_many({*keys} - own.keys())

    def indicators_of(self, figure: Figure) -> list[Indicator]:
        """Return the indicators whose values a figure adds up, or none if it just counts rows."""
        is_plain = {*figure.filters} == {"what", "kind"} and figure.timing == "in"
        if not is_plain or figure.filters["what"] != "reported":
            return []
        parts = self.definitions(figure.filter_values("kind")).values()
        return [part for part in parts if part.figure.aggregate == figure.aggregate]

    def readings_of(self, figure: Figure) -> list[Reading]:
        readings = self.readings(part.key for part in self.indicators_of(figure)).values()
        if figure == DENOMINATORS["help"]:
            return [reading.in_all_requests or reading for reading in readings]
        return [*readings]

    def _display_value(self, figure: Figure, value: float | None) -> float | None:
        if value is None or (figure.aggregate != RATIO and self.is_suppressed(figure, value)):
            return None
        if figure.denominator:
            whole = DENOMINATORS[figure.denominator]
            denominator = self._count(whole)
            if value and (denominator is None or self.is_suppressed(whole, denominator)):
                return None
            # Without a denominator this gives 0. ``has_answer`` tells that from a real 0%.
            value = 100 * value / denominator if denominator else 0
        return figure.to_display_units(value)

    def is_suppressed(self, figure: Figure, value: float) -> bool:
        """Check whether the value must be suppressed because it could identify people.

        A ratio alone does not show how small its parts are, so it is treated as one person.
        """
        level = self.organisation["level"]
        threshold = self.context.settings.privacy_threshold
        people = 1 if figure.aggregate == RATIO else value
        return could_identify_people(people, level, threshold) and not self.can_list(figure)

    def can_list(self, figure: Figure) -> bool:
        """Check whether the caller may open the figure's rows."""
        return self._is_own_organisation() or not self.is_confidential(figure)

    def is_confidential(self, figure: Figure) -> bool:
        if figure.filters["what"] != "reported":
            return is_confidential(figure)
        keys = [key for key in figure.filter_values("kind") if key]
        confidential_keys = {key for key, row in self.definitions(keys).items() if row.confidential}
        return is_confidential(figure, confidential_keys)

    def unmanaged_team_ids(self, team_ids: set[str]) -> set[str]:
        """Return the teams among these whose page the caller may not open."""
        teams = self.context.store.replicas.teams(team_ids) if team_ids else {}
        managed = {
            key
            for key, team in teams.items()
            if self.by.reaches("coordinator", team["organisation_path"])
        }
        return team_ids - managed

    def _is_own_organisation(self) -> bool:
        return self.organisation["path"] in self.by.paths("coordinator")

    def from_cases(self, figure: Figure) -> int:
        """Return the part of an indicator that is counted from confidential cases."""
        return sum(reading.from_cases for reading in self.readings_of(figure))

    def has_answer(self, figure: Figure) -> bool:
        """Distinguish zero from an indicator that nobody reported, or from a share of one."""
        if figure.denominator and not self.has_answer(DENOMINATORS[figure.denominator]):
            return False
        readings = self.readings_of(figure)
        return not readings or any(row.value is not None or row.is_suppressed for row in readings)

    def is_recorded(self, figure: Figure) -> bool:
        """Check whether an indicator's value comes from the records alone."""
        readings = self.readings_of(figure)
        return any(reading.recorded and not reading.has_entries for reading in readings)

    def has_returns(self, figure: Figure) -> bool:
        """Check whether answers to notices count in a figure."""
        return any(reading.has_returns for reading in self.readings_of(figure))

    def may_count_twice(self, figure: Figure) -> bool:
        """Check whether a figure adds manually reported numbers to those counted from records."""
        return any(reading.may_count_twice for reading in self.readings_of(figure))

    @property
    def handles_cases(self) -> bool:
        """Check whether the caller sits on the organisation's desk."""
        return any(statistics.is_handler for statistics in self._case_statistics)

    @property
    def withheld_of_desk(self) -> set[str]:
        """Return the indicators that would give away the caller's few cases if handed on."""
        keys = {key for statistics in self._case_statistics for key in statistics.withheld_of_desk}
        return {key for key, reading in self.readings(keys).items() if not reading.is_typed_total}

    @cached_property
    def _case_statistics(self) -> list[CaseStatistics]:
        return [
            CaseStatistics(entry, self.organisation, self.period, self.by, self.context)
            for entry in counted_types().values()
        ]

    def _count(self, figure: Figure) -> float | None:
        """Return a figure's value with money in fen, or None if an indicator is suppressed."""
        if not (readings := self.readings_of(figure)):
            return 0 if figure.aggregate in (VALUE, RATIO) else self._count_rows(figure)
        if any(reading.is_suppressed for reading in readings):
            return None
        total = sum_of(reading.value for reading in readings) or Decimal(0)
        return plain_number(total * (100 if figure.aggregate == "sum:fen" else 1))

    @cached_property
    def series(self) -> Series:
        """Return the organisation's series for the period's first year."""
        year = int(self.period.first[:4])
        return self.context.store.series.of_subtree(year, self.organisation["_id"])

    @cached_property
    def villages(self) -> list[OrganisationReplica]:
        """Return the organisation's villages that had not closed by the period's end, in order."""
        villages = [row for row in self.members if row["level"] == "village"]
        closed_ids = [row["_id"] for row in villages if row["status"] != "active"]
        days = self.context.store.indicators.closing_days(closed_ids) if closed_ids else {}
        return [
            row
            for row in villages
            if row["status"] == "active" or days.get(row["_id"], "") > self.period.last
        ]

    def villages_without(self, figure: Figure) -> list[OrganisationReplica]:
        """Return the villages that have none of a figure's rows, also not in a unit below them."""
        paths = self.context.store.lines.paths(self.readable_filter(figure))
        covered = {above for path in paths for above in paths_from_root(path)}
        return [village for village in self.villages if village["path"] not in covered]

    def _count_rows(self, figure: Figure) -> int:
        # The series answer without a look at the rows.
        if not count_for(figure, self.period) and not self.sums.has_recorded(figure):
            return 0
        if figure.aggregate == VILLAGES:
            return len(self.villages) - len(self.villages_without(figure))
        if name := count_for(figure, self.period):
            return self.series.total(name, slots_of(self.period))
        # Rows that the caller may not read count only through an indicator, which can be withheld.
        match = self.readable_filter(figure)
        return self.context.store.lines.sums.compute(figure, match, rollup_for(figure, self.period))

    def readable_filter(self, figure: Figure) -> Document:
        """Return the query for those of a figure's rows that the caller may read."""
        match = self.sums.row_filter(figure)
        if not self.is_confidential(figure):
            return match
        confidential = self.context.store.indicators.confidential_keys()
        return only_readable(match, confidential, self.by.paths("coordinator"))

    @cached_property
    def members(self) -> list[OrganisationReplica]:
        """Return the organisation and its descendants in the tree of the period's first year."""
        year = int(self.period.first[:4])
        return self.context.store.replicas.within_year([self.organisation["path"]], year)


def figure_api_url(figure: Figure, scope: FigureScope) -> str:
    """Return the API URL that lists a figure's rows."""
    params = {"take": figure.aggregate, **figure.filters, "when": figure.timing}
    if figure == DENOMINATORS["help"]:  # it adds up two kinds, which its key stands for
        params["kind"] = "help"
    params |= {"share": figure.denominator} if figure.denominator else {}
    # An empty period ends before it starts; max keeps the URL's days in order.
    period = {"first": scope.period.first, "last": max(scope.period)}
    query = {**params, **period, "organisation_id": scope.organisation["_id"]}
    return "/api/v1/figures?" + "&".join([_encode(*pair) for pair in query.items()])


@lru_cache(maxsize=1_024)
def _encode(name: str, value: object) -> str:
    """Encode a parameter. A report has hundreds of URLs, which share most of theirs."""
    return urlencode({name: value})


def figure_page_url(url: str) -> str:
    """Convert a figure's API URL to its page URL."""
    return url.replace("/api/v1/", "/desk/", 1)
