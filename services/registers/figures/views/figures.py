"""Compute figures and list their fact rows, applying the privacy rules.

    scope = FigureScope(organisation, period, by, context)
    scope.compute(Figure(filters={"what": "session"}))  # the number of sessions held

A scope caches what it has read. Use ``compute_many`` for several figures, so they share queries.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property, lru_cache
from typing import Any, TypeVar
from urllib.parse import urlencode

from services.registers.context import Context
from services.registers.figures.domain.figures import (
    DENOMINATORS,
    DUTIES,
    SCHEDULED_TYPES,
    SCHOOLS,
    Figure,
    Period,
    Sums,
    completed,
    is_linked_figure,
    is_plain_sum,
    rollup_for,
    total_goods,
    value_from_groups,
    value_from_sums,
)
from services.registers.figures.domain.held import ALL
from services.registers.figures.domain.indicators import (
    RATIO,
    VALUE,
    Indicator,
    plain_number,
    recorded_figures,
    sum_of,
)
from services.registers.figures.domain.office_rows import CARE_ROW_TYPES
from services.registers.figures.domain.privacy import (
    OnlyTheDesk,
    could_identify_people,
    is_confidential,
)
from services.registers.figures.domain.readings import Reading
from services.registers.figures.domain.registers import rows_url
from services.registers.figures.domain.rows import organisation_id_of
from services.registers.figures.domain.series import count_for, slots_of
from services.registers.figures.store.held import HeldQuery
from services.registers.figures.store.row_filters import any_of, build_filter, only_readable
from services.registers.figures.store.rows import SumsQuery
from services.registers.figures.views.case_statistics import CaseStatistics
from services.registers.figures.views.confidential_types import counted_types
from services.registers.figures.views.indicators import (
    read_indicators,
    replaced_rows,
    usable_indicators,
)
from shared.contracts.envelope import format_instant
from shared.json_types import JsonDict
from shared.office.overview.series import (
    Series,
)
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.rows import days_within

Name = TypeVar("Name")
LinkedIds = Mapping[str, list[str]]
"""For each id, all ids whose rows count towards it."""
_SumsKey = tuple[str, str, str | None]
"""A row type, a timing and a rollup collection, whose plain sums share a query."""
_NON_NUMERIC_AGGREGATES = re.compile("sum:goods[.]|different:")
"""Aggregates that need more than numeric sums."""
_ROW_FIELDS = (
    "what",
    "kind",
    "day",
    "until",
    "people",
    "minutes",
    "fen",
    "goods",
    "level",
    "value",
    "meaning",
    "first",
    "is_total",
    "url",
)


@dataclass(frozen=True)
class FigureScope:
    """The organisation, period and caller for which figures are computed."""

    organisation: OrganisationReplica
    period: Period
    by: Identity
    context: Context
    item_ids: frozenset[str] = frozenset()
    """Ids that are known to be plan items, which spares looking them up."""

    def compute(self, figure: Figure) -> float | None:
        """Compute a figure in display units, or None if it is suppressed for this caller."""
        return self._display_value(figure, self._count(figure))

    def compute_many(self, figures: Mapping[Name, Figure]) -> dict[Name, float | None]:
        """Compute several figures by name. Those of linked ids or one row type share queries."""
        linked = {name: figure for name, figure in figures.items() if is_linked_figure(figure)}
        sums = self.linked_sums([*linked.values()])
        known = self._plain_sums(figures) | {
            name: value_from_sums(figure, completed(sums[figure.filters["ids"]]))
            for name, figure in linked.items()
        }
        # Read all indicators together now, so that ``_count`` finds each one in the cache.
        self.readings(part.key for figure in figures.values() for part in self._parts(figure))
        return {
            name: self._display_value(figure, known[name] if name in known else self._count(figure))
            for name, figure in figures.items()
        }

    def _plain_sums(self, figures: Mapping[Name, Figure]) -> dict[Name, int]:
        """Compute the plain sums among the figures, in one round trip."""
        batches: dict[_SumsKey, dict[Name, Figure]] = defaultdict(dict)
        for name, figure in figures.items():
            if is_plain_sum(figure) and not count_for(figure, self.period):
                rollup = rollup_for(figure, self.period)
                batches[figure.filters["what"], figure.timing, rollup][name] = figure
        groups: dict[_SumsKey, Sequence[Sums]] = dict.fromkeys(batches, ())
        queries: dict[_SumsKey, SumsQuery] = {}
        for key, batch in batches.items():
            what, timing, rollup = key
            if what in SCHEDULED_TYPES and timing == "in":
                groups[key] = self.held(what)
            elif what in self._recorded_types:
                match = self.row_filter(Figure(filters={"what": what}, timing=timing))
                queries[key] = SumsQuery([*batch.values()], match, rollup)
        sums = self.context.store.lines.grouped_sums([*queries.values()])
        groups.update(zip(queries, sums, strict=True))
        return {
            name: value_from_groups(figure, groups[key])
            for key, batch in batches.items()
            for name, figure in batch.items()
        }

    @cached_property
    def _recorded_types(self) -> set[str]:
        return self.context.store.lines.types_until(self.period.last)

    def held(self, what: str, paths: Sequence[str] = ()) -> list[Sums]:
        """Sum the sessions or courses that have ended, by month or else under each of ``paths``."""
        days = build_filter(Figure(filters={"what": what}), self.period, {}, {}, None)["day"]
        sums = self._read_held(
            paths or [self.organisation["path"]], {ALL}, days, by_month=not paths
        )
        return [group for group in completed(sums) if group["_id"]["what"] == what]

    def held_for(self, ids: set[str]) -> list[Sums]:
        """Sum the sessions and courses of these plan items and projects, by their set of links."""
        days = days_within(*self.period)
        return self._read_held([self.organisation["path"]], ids, days) if ids else []

    def _read_held(
        self, paths: Sequence[str], links: set[str], days: Document, *, by_month: bool = False
    ) -> list[Sums]:
        if (key := (*paths, frozenset(links), repr(days), by_month)) not in self._held:
            today = self.context.today.isoformat()
            query = HeldQuery(paths, links, days, today, self._now, by_month)
            self._held[key] = self.context.store.lines.held.read(query, self.context.store.moves)
        return self._held[key]

    @cached_property
    def _held(self) -> dict[object, list[Sums]]:
        return {}

    def goods(self, keys: Sequence[str]) -> dict[str, tuple[str, ...]]:
        """Return the names of the goods distributed for each id, largest quantity first."""
        if not keys:
            return {}
        names = {}
        for key, sums in self._sums(SCHEDULED_TYPES, keys, ["goods"]).items():
            totals = total_goods(completed(sums))
            ranked = sorted((-quantity, name) for name, quantity in totals.items())
            names[key] = tuple(name for _, name in ranked)
        return names

    @cached_property
    def indicators(self) -> dict[str, Indicator]:
        """Return the organisation's indicators by key, also retired ones."""
        return usable_indicators(self.organisation, self.context, with_retired=True)

    def readings(self, keys: Iterable[str]) -> dict[str, Reading]:
        """Read indicators by key. Those that were not read before are read together."""
        wanted = list(keys)
        known = self._readings
        if unread := [key for key in wanted if key not in known]:
            indicators = self._definitions(unread).values()
            where = ([self.organisation], self.period, self.by, self.context)
            known |= read_indicators(indicators, *where)[self.organisation["_id"]]
        return {key: known[key] for key in wanted}

    @cached_property
    def _readings(self) -> dict[str, Reading]:
        return {}

    def _definitions(self, keys: Sequence[str]) -> dict[str, Indicator]:
        own = {key: self.indicators[key] for key in keys if key in self.indicators}
        return own | self.context.store.indicators.get_many({*keys} - own.keys())

    def _parts(self, figure: Figure) -> list[Indicator]:
        """Return the indicators whose values a figure adds up, or none if it just counts rows."""
        is_plain = {*figure.filters} == {"what", "kind"} and figure.timing == "in"
        if not is_plain or figure.filters["what"] != "reported":
            return []
        parts = self._definitions(_as_tuple(figure.filters["kind"])).values()
        return [part for part in parts if part.figure.aggregate == figure.aggregate]

    def _readings_of(self, figure: Figure) -> list[Reading]:
        return [*self.readings(part.key for part in self._parts(figure)).values()]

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
        return self._is_own_organisation() or not self._is_confidential(figure)

    def _is_confidential(self, figure: Figure) -> bool:
        if figure.filters["what"] != "reported":
            return is_confidential(figure)
        keys = [key for key in _as_tuple(figure.filters.get("kind")) if key]
        confidential_keys = {
            key for key, row in self._definitions(keys).items() if row.confidential
        }
        return is_confidential(figure, confidential_keys)

    def linked_sums(self, figures: Sequence[Figure]) -> dict[str, list[Sums]]:
        """Fetch the grouped sums that these figures need, by linked id."""
        scheduled = [figure for figure in figures if figure.filters["what"] in SCHEDULED_TYPES]
        others = [figure for figure in figures if figure.filters["what"] not in SCHEDULED_TYPES]
        other_types = tuple({figure.filters["what"] for figure in others})
        # Beyond numbers, sessions and courses may need their goods, and other rows their people.
        batches: list[tuple[list[Figure], tuple[str, ...], str]] = [
            (scheduled, SCHEDULED_TYPES, "goods"),
            (others, other_types, "who"),
        ]
        sums_by_id: dict[str, list[Sums]] = defaultdict(list)
        for batch, row_types, extra_field in batches:
            if not batch:
                continue
            ids = {figure.filters["ids"] for figure in batch}
            also = {
                extra_field for figure in batch if _NON_NUMERIC_AGGREGATES.match(figure.aggregate)
            }
            for key, sums in self._sums(row_types, ids, also).items():
                sums_by_id[key] += sums
        return sums_by_id

    def _sums(
        self, row_types: tuple[str, ...], keys: Iterable[str], also: Iterable[str]
    ) -> Mapping[str, Sequence[Sums]]:
        figure = Figure(filters={"what": row_types, "ids": tuple(sorted(keys))})
        if row_types == ("learner",):
            linked_ids = self._linked_to_learners(figure)
        else:
            linked_ids = self._expand(figure)
        summed = self._running_sums(linked_ids) if row_types == SCHEDULED_TYPES else {}
        filters = {
            key: build_filter(
                Figure(filters={"what": row_types, "ids": key}),
                self.period,
                self._subtree,
                {key: ids},
                None,
            )
            for key, ids in linked_ids.items()
            if key not in summed
        }
        return {**summed, **self.context.store.lines.sums_by_key(filters, self._now, also=also)}

    def _expand(self, figure: Figure, among: set[str] | None = None) -> LinkedIds:
        keys = sorted(self.item_ids.union(figure.filters["ids"]))  # the same query for each batch
        return _expand_ids(
            figure, self.context.store.plan_links.assigned_ids(keys), among, self.context
        )

    def _linked_to_learners(self, figure: Figure) -> LinkedIds:
        """Expand the ids to the few activities that have learners, instead of to all."""
        match = build_filter(
            Figure(filters={"what": "learner"}), self.period, self._subtree, {}, None
        )
        present = self.context.store.lines.linked_ids(match)
        expanded = self._expand(figure, present) if present else {}
        return {key: ids for key, ids in expanded.items() if present.intersection(ids)}

    def _running_sums(self, linked_ids: LinkedIds) -> dict[str, list[Sums]]:
        """Return the sums of those ids that are plan items, projects or DUTIES."""
        known = {*linked_ids} & {DUTIES, *self.item_ids}
        unknown = sorted({*linked_ids} - {SCHOOLS, *known})
        keys = self.context.store.lines.held.summed_links(unknown) | known
        sums: dict[str, list[Sums]] = {key: [] for key in keys}
        # Map each link to the requested ids that it counts for. An activity linked to both a plan
        # item and its assigned copy must count once, hence the set below.
        owners = defaultdict(list)
        for key in keys:
            for link in linked_ids[key]:
                owners[link].append(key)
        for group in self.held_for({*owners}):
            for key in {key for link in group["_id"]["links"] for key in owners.get(link, ())}:
                sums[key].append(group)
        return sums

    def page(self, figure: Figure, cursor: str | None, limit: int) -> JsonDict:
        """Return the value and a page of the rows that the caller may read, newest first.

        Raises OnlyTheDesk for another organisation's confidential rows, and CursorInvalid.
        """
        if not self.can_list(figure):
            raise OnlyTheDesk
        items, next_cursor = self.context.store.lines.page(self._listed(figure), cursor, limit)
        return {
            "value": self.compute(figure),
            "has_value": all(reading.value is not None for reading in self._readings_of(figure)),
            "items": self._serialise_rows(items, self._replaced(figure, items)),
            "next_cursor": next_cursor,
            "withheld": self._withheld(figure),
            "from_cases": self.from_cases(figure),
            **self._register_link(figure),
        }

    def unmanaged_team_ids(self, team_ids: set[str]) -> set[str]:
        """Return the teams among these whose page the caller may not open."""
        teams = self.context.store.copies.teams(team_ids) if team_ids else {}
        managed = {
            key
            for key, team in teams.items()
            if self.by.reaches("coordinator", team["organisation_path"])
        }
        return team_ids - managed

    def _register_link(self, figure: Figure) -> dict[str, str]:
        for key in filter(None, (part.register_id for part in self._parts(figure))):
            return {"register_url": rows_url(key, self.organisation["_id"], self.period)}
        return {}

    def _listed(self, figure: Figure) -> Document:
        """Match a figure's readable rows. An indicator has its entries, even of 0, and records."""
        keys = [key for part in self._parts(figure) for key in part.parts]
        matches = []
        for key, part in self._definitions(keys).items():
            timing = "standing" if part.kind == "stock" else "in"
            matches.append(self._readable(Figure("rows", part.figure.filters, timing)))
            records = recorded_figures(
                key, tuple(self.context.store.plan_links.childrens_item_ids())
            )
            matches += map(self.row_filter, records)
        return any_of(*matches) if matches else self._readable(figure)

    def _replaced(self, figure: Figure, rows: Sequence[Document]) -> dict[str, str | None]:
        """Map each row that adds nothing to the figure to the organisation that includes it."""
        parts = self._definitions([key for part in self._parts(figure) for key in part.parts])
        replaced: dict[str, str | None] = {}
        for key, part in parts.items():
            # Only the row types are needed, so "" stands in for the ids of plan items.
            types = {record.filters["what"] for record in recorded_figures(key, ("",))}
            own = [
                row
                for row in rows
                if row["what"] in types or (row["what"], row.get("kind")) == ("reported", key)
            ]
            where = (self.organisation, self.period, self.by, self.context)
            replaced |= replaced_rows(own, part, *where)
        return replaced

    def _withheld(self, figure: Figure) -> str:
        """Name the restriction that applies. It never depends on whether hidden rows exist.

        With "rows", lower organisations' confidential rows are counted but not listed. With
        "rows_and_value", they are not counted either.
        """
        if not self._is_confidential(figure):
            return "nothing"
        return "rows" if self.period.is_whole_half_years else "rows_and_value"

    def _is_own_organisation(self) -> bool:
        return self.organisation["path"] in self.by.paths("coordinator")

    def from_cases(self, figure: Figure) -> int:
        """Return the part of an indicator that is counted from confidential cases."""
        return sum(reading.from_cases for reading in self._readings_of(figure))

    def has_answer(self, figure: Figure) -> bool:
        """Distinguish zero from an indicator that nobody reported, or from a share of one."""
        if figure.denominator and not self.has_answer(DENOMINATORS[figure.denominator]):
            return False
        readings = self._readings_of(figure)
        return not readings or any(row.value is not None or row.is_suppressed for row in readings)

    def is_recorded(self, figure: Figure) -> bool:
        """Check whether an indicator's value comes from the records alone."""
        readings = self._readings_of(figure)
        return any(reading.recorded and not reading.has_entries for reading in readings)

    def has_returns(self, figure: Figure) -> bool:
        """Check whether answers to notices count in a figure."""
        return any(reading.has_returns for reading in self._readings_of(figure))

    def may_count_twice(self, figure: Figure) -> bool:
        """Check whether a figure adds manually reported numbers to those counted from records."""
        return any(reading.may_count_twice for reading in self._readings_of(figure))

    @property
    def handles_cases(self) -> bool:
        """Check whether the caller sits on the organisation's desk."""
        return any(statistics.is_handler for statistics in self._case_statistics)

    @cached_property
    def _case_statistics(self) -> list[CaseStatistics]:
        return [
            CaseStatistics(entry, self.organisation, self.period, self.by, self.context)
            for entry in counted_types().values()
        ]

    def _count(self, figure: Figure) -> float | None:
        """Return a figure's value with money in fen, or None if an indicator is suppressed."""
        if not (readings := self._readings_of(figure)):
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

    def _count_rows(self, figure: Figure) -> int:
        if name := count_for(figure, self.period):
            return self.series.total(name, slots_of(self.period))
        # Rows that the caller may not read count only in whole half-years. Otherwise the caller
        # could find a confidential row's day by narrowing the period.
        match = (
            self.row_filter(figure) if self.period.is_whole_half_years else self._readable(figure)
        )
        return self.context.store.lines.figure(figure, match, rollup_for(figure, self.period))

    def _readable(self, figure: Figure) -> Document:
        match = self.row_filter(figure)
        if not self._is_confidential(figure):
            return match
        confidential = self.context.store.indicators.confidential_keys()
        return only_readable(match, confidential, self.by.paths("coordinator"))

    def row_filter(self, figure: Figure) -> Document:
        """Return the query for the rows that a figure counts, including confidential ones."""
        linked_ids = expand_linked_ids(figure, self.context)
        subtree = self._subtree_on_last_day if figure.timing == "standing" else self._subtree
        return build_filter(figure, self.period, subtree, linked_ids, self._now)

    @cached_property
    def members(self) -> list[OrganisationReplica]:
        """Return the organisation and its descendants in the tree of the period's first year."""
        year = int(self.period.first[:4])
        return self.context.store.copies.within_year([self.organisation["path"]], year)

    @cached_property
    def _subtree(self) -> Document:
        return self.context.store.moves.subtree_filter(self.organisation["path"], self.period)

    @cached_property
    def _subtree_on_last_day(self) -> Document:
        last_day = Period(self.period.last, self.period.last)
        return self.context.store.moves.subtree_filter(self.organisation["path"], last_day)

    @property
    def _now(self) -> str:
        return format_instant(self.context.clock())

    def _serialise_rows(
        self, lines: list[Document], replaced: Mapping[str, str | None]
    ) -> list[JsonDict]:
        """Serialise fact rows, adding the organisation's name and any activity title."""
        units = self.context.store.copies.organisations(
            {organisation_id_of(line["path"]) for line in lines}
        )
        activities = self.context.store.activities.get_many(
            {line["ids"][0] for line in lines if line["ids"]}
        )
        return [
            {
                "id": line["_id"],
                **{
                    name: line[name] for name in _ROW_FIELDS if line.get(name) not in (None, "", {})
                },
                # ``stated`` is a founding date as given: perhaps only a year, or "" if unknown.
                "day": line.get("stated", line["day"]),
                "organisation": units.get(organisation_id_of(line["path"]), {}).get("name", ""),
                "organisation_id": organisation_id_of(line["path"]),
                # In a gift's row, ``who`` stands for the recipient and is no volunteer.
                "volunteer_id": None if line["what"] in CARE_ROW_TYPES else line.get("who"),
                **_activity(line, activities),
                **(
                    {"is_replaced": True, "included_in": replaced[line["_id"]]}
                    if line["_id"] in replaced
                    else {}
                ),
            }
            for line in lines
        ]


def expand_linked_ids(figure: Figure, context: Context) -> LinkedIds:
    keys = _as_tuple(figure.filters.get("ids", ()))
    if not keys:
        return {}
    return _expand_ids(figure, context.store.plan_links.assigned_ids(keys), None, context)


def _expand_ids(
    figure: Figure, assigned: LinkedIds, among: set[str] | None, context: Context
) -> LinkedIds:
    """Expand each of the figure's ids to its assigned plan items and their activities.

    Session and course rows carry their links themselves, so they need no activity ids.
    ``among`` limits the activities.
    """
    keys, row_types = (_as_tuple(figure.filters.get(name, ())) for name in ("ids", "what"))
    expanded = {key: [key, *assigned.get(key, ())] for key in keys}
    if SCHOOLS in expanded:
        expanded[SCHOOLS] += context.store.items.school_ids()
    if {*row_types} <= {*SCHEDULED_TYPES}:
        return expanded
    activities = context.store.activities.ids_linked_to(
        [key for ids in expanded.values() for key in ids], among
    )
    return {
        key: [
            *item_ids,
            *(activity_id for item_id in item_ids for activity_id in activities.get(item_id, ())),
        ]
        for key, item_ids in expanded.items()
    }


def _as_tuple(value: Any) -> tuple[str, ...]:
    return value if isinstance(value, tuple) else (value,)


def figure_api_url(figure: Figure, scope: FigureScope) -> str:
    """Return the API URL that lists a figure's rows."""
    params = {"take": figure.aggregate, **figure.filters, "when": figure.timing}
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


def _activity(line: Mapping[str, Any], activities: Mapping[str, Document]) -> JsonDict:
    activity = activities.get(line["ids"][0]) if line["ids"] else None
    return {"activity_id": activity["_id"], "title": activity["title"]} if activity else {}
