"""Sum the fact rows of one subtree and period, from precomputed sums wherever they exist.

No privacy rule applies here. ``FigureScope`` decides which values a caller may see.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain
from typing import NamedTuple, TypeVar

from services.registers.context import Context
from services.registers.core.figures.domain.figures import (
    DUTIES,
    NEW_VOLUNTEER,
    SCHEDULED_TYPES,
    SCHOOLS,
    TRAINING,
    Figure,
    Period,
    Sums,
    completed,
    is_plain_sum,
    rollup_for,
    total_goods,
    value_from_groups,
)
from services.registers.core.figures.domain.held import ALL, narrow_totals
from services.registers.core.figures.domain.series import count_for
from services.registers.core.figures.store.held import HeldQuery
from services.registers.core.figures.store.row_filters import build_filter, without_people
from services.registers.core.figures.store.row_sums import SumsQuery
from shared.contracts.envelope import format_instant
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.storage.rows import days_within

Name = TypeVar("Name")
LinkedIds = Mapping[str, list[str]]
"""For each id, all ids whose rows count towards it."""
_NON_NUMERIC_AGGREGATES = re.compile("sum:goods[.]|different:")
"""Aggregates that need more than numeric sums."""


class _Batch(NamedTuple):
    """The properties that plain sums must have in common to share a query."""

    row_type: str
    timing: str
    rollup: str | None
    only: str


@dataclass(frozen=True)
class SubtreeSums:
    """The sums of an organisation and all below it, for one period."""

    organisation: OrganisationReplica
    period: Period
    context: Context
    item_ids: frozenset[str]
    """Ids that are known to be plan items or projects, which spares looking them up."""
    _held_reads: list[tuple[HeldQuery, list[Sums]]] = field(default_factory=list, init=False)

    def row_filter(self, figure: Figure) -> Document:
        """Return the query for the rows that a figure counts, including confidential ones."""
        linked_ids: LinkedIds = {}
        if keys := figure.filter_values("ids"):
            linked_ids = self._expand_ids(figure, self.context.store.plan_links.assigned_ids(keys))
        subtree = self._subtree_on_last_day if figure.timing == "standing" else self._subtree
        all_ids = chain.from_iterable(linked_ids.values())
        match = build_filter(figure, self.period, subtree, linked_ids=all_ids, now=self._now)
        if figure.filters["what"] == NEW_VOLUNTEER:
            match |= without_people(self._idle_staff_ids)
        return match

    @cached_property
    def _idle_staff_ids(self) -> list[str]:
        """List the staff who have never served. Their accounts are no new volunteers."""
        store = self.context.store
        staff_ids = store.replicas.list_staff_ids()
        return sorted({*staff_ids} - {*store.histories.list_served_ids(staff_ids)})

    def has_recorded(self, figure: Figure) -> bool:
        """Check whether anyone had recorded a figure's row type by the end of the period."""
        return not self._recorded_types.isdisjoint(figure.filter_values("what"))

    def plain_values(self, figures: Mapping[Name, Figure]) -> dict[Name, int]:
        """Compute the plain sums among the figures, in one round trip."""
        batches: dict[_Batch, dict[Name, Figure]] = defaultdict(dict)
        for name, figure in figures.items():
            if is_plain_sum(figure) and not count_for(figure, self.period):
                rollup = rollup_for(figure, self.period)
                only = figure.filters.get("only", "")
                batches[_Batch(figure.filters["what"], figure.timing, rollup, only)][name] = figure
        groups: dict[_Batch, Sequence[Sums]] = dict.fromkeys(batches, ())
        queries: dict[_Batch, SumsQuery] = {}
        for batch, members in batches.items():
            if batch.row_type in SCHEDULED_TYPES and batch.timing == "in":
                groups[batch] = self.held(batch.row_type, only=batch.only)
            elif batch.row_type in self._recorded_types:
                match = self.row_filter(
                    Figure(filters={"what": batch.row_type}, timing=batch.timing)
                )
                queries[batch] = SumsQuery([*members.values()], match, batch.rollup)
        sums = self.context.store.lines.sums.grouped([*queries.values()])
        groups.update(zip(queries, sums, strict=True))
        return {
            name: value_from_groups(figure, groups[batch])
            for batch, members in batches.items()
            for name, figure in members.items()
        }

    def held(self, row_type: str, paths: Sequence[str] = (), *, only: str = "") -> list[Sums]:
        """Sum the sessions or courses that have ended, by month or else under each of ``paths``.

        A group's ``_id`` has the month or organisation and the category (``kind``). Its ``rows``
        counts the sessions or courses, and its ``people`` those reached. With ``only``, some groups
        are negative, so use nothing but their sum.
        """
        sums = completed(self._totals(row_type, paths))
        return narrow_totals([group for group in sums if group["_id"]["what"] == row_type], only)

    @property
    def has_duties(self) -> bool:
        """Check whether anybody attended a duty in the period."""
        return any(DUTIES in group["_id"]["links"] for group in self._totals("session"))

    def _has_imported_duties(self) -> bool:
        figure = Figure(filters={"what": "presence", "ids": DUTIES})
        match = build_filter(figure, self.period, self._subtree, linked_ids=[DUTIES])
        return self.context.store.lines.sums.exists(match)

    def _totals(self, row_type: str, paths: Sequence[str] = ()) -> list[Sums]:
        figure = Figure(filters={"what": row_type})
        days = build_filter(figure, self.period, organisations={})["day"]
        roots = paths or [self.organisation["path"]]
        return self._read_held(roots, {ALL, DUTIES, TRAINING}, days, by_month=not paths)

    def held_for(self, ids: set[str], paths: Sequence[str] = ()) -> list[Sums]:
        """Sum the sessions and courses of these plan items and projects, by their set of links.

        With ``paths``, sum them under each of those organisations.
        """
        days = days_within(*self.period)
        return self._read_held(paths or [self.organisation["path"]], ids, days) if ids else []

    def _read_held(
        self, paths: Sequence[str], links: set[str], days: Document, *, by_month: bool = False
    ) -> list[Sums]:
        """Read the held sums, or select them from an earlier read that included them."""
        query = HeldQuery(paths, links, days, self.context.today.isoformat(), self._now, by_month)
        for earlier, groups in self._held_reads:
            if earlier == query:
                return groups
            if earlier.includes(query):
                return query.select(groups)
        store = self.context.store
        groups = store.lines.held.read(query, store.moves)
        self._held_reads.append((query, groups))
        return groups

    def goods(self, keys: Sequence[str]) -> dict[str, tuple[str, ...]]:
        """Return the names of the goods distributed for each id, largest quantity first."""
        if not keys:
            return {}
        names = {}
        for key, sums in self._sums_by_id(SCHEDULED_TYPES, keys, also=["goods"]).items():
            totals = total_goods(completed(sums))
            ranked = sorted((-quantity, name) for name, quantity in totals.items())
            names[key] = tuple(name for _, name in ranked)
        return names

    def linked(self, figures: Sequence[Figure]) -> dict[str, list[Sums]]:
        """Fetch the grouped sums that these figures need, by linked id."""
        scheduled = [figure for figure in figures if figure.filters["what"] in SCHEDULED_TYPES]
        others = [figure for figure in figures if figure.filters["what"] not in SCHEDULED_TYPES]
        on_duty = [figure for figure in others if figure.filters["ids"] == DUTIES]
        others = [figure for figure in others if figure not in on_duty]
        other_types = tuple({figure.filters["what"] for figure in others})
        # Beyond numbers, sessions and courses may need their goods, and other rows their people.
        batches: list[tuple[list[Figure], tuple[str, ...], str]] = [
            (scheduled, SCHEDULED_TYPES, "goods"),
            (others, other_types, "who"),
        ]
        if on_duty and (self.has_duties or self._has_imported_duties()):
            batches.append((on_duty, ("presence",), "who"))
        sums_by_id: dict[str, list[Sums]] = defaultdict(list)
        for batch, row_types, extra_field in batches:
            if not batch:
                continue
            ids = {figure.filters["ids"] for figure in batch}
            needs_extra = any(_NON_NUMERIC_AGGREGATES.match(figure.aggregate) for figure in batch)
            also = [extra_field] if needs_extra else []
            for key, sums in self._sums_by_id(row_types, ids, also).items():
                sums_by_id[key] += sums
        return sums_by_id

    def _sums_by_id(
        self, row_types: tuple[str, ...], keys: Iterable[str], also: Iterable[str]
    ) -> Mapping[str, Sequence[Sums]]:
        """Sum each id's rows: from the held sums if it has any, and otherwise from the rows."""
        linked_ids = self._linked_ids(row_types, keys)
        held = self._held_by_id(linked_ids) if row_types == SCHEDULED_TYPES else {}
        filters = {
            key: build_filter(
                Figure(filters={"what": row_types, "ids": key}),
                self.period,
                self._subtree,
                linked_ids=ids,
            )
            for key, ids in linked_ids.items()
            if key not in held
        }
        return {**held, **self.context.store.lines.sums.by_key(filters, self._now, also=also)}

    def _held_by_id(self, linked_ids: LinkedIds) -> dict[str, list[Sums]]:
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

    def _linked_ids(self, row_types: tuple[str, ...], keys: Iterable[str]) -> LinkedIds:
        figure = Figure(filters={"what": row_types, "ids": tuple(sorted(keys))})
        if row_types != ("learner",):
            return self._expand_ids(figure, self._assigned_ids(figure))
        # Few activities have learners, so expand the ids to those instead of to all.
        learners = build_filter(Figure(filters={"what": "learner"}), self.period, self._subtree)
        with_learners = self.context.store.lines.linked_ids(learners)
        if not with_learners:
            return {}
        expanded = self._expand_ids(figure, self._assigned_ids(figure), among=with_learners)
        return {key: ids for key, ids in expanded.items() if with_learners.intersection(ids)}

    def _assigned_ids(self, figure: Figure) -> LinkedIds:
        keys = sorted(self.item_ids.union(figure.filters["ids"]))  # the same query for each batch
        return self.context.store.plan_links.assigned_ids(keys)

    def _expand_ids(
        self, figure: Figure, assigned: LinkedIds, among: set[str] | None = None
    ) -> LinkedIds:
        """Expand each of the figure's ids to its assigned plan items and their activities.

        Session and course rows carry their links themselves, so they need no activity ids.
        ``among`` limits the activities.
        """
        store = self.context.store
        expanded = {key: [key, *assigned.get(key, ())] for key in figure.filter_values("ids")}
        if SCHOOLS in expanded:
            expanded[SCHOOLS] += store.plan_links.school_ids()
        if {*figure.filter_values("what")} <= {*SCHEDULED_TYPES}:
            return expanded
        links = [link for link in chain.from_iterable(expanded.values()) if link != DUTIES]
        activities: dict[str, list[str]] = {}
        if links and among is None:  # without the named argument, the lookup is cached
            activities = store.activities.ids_linked_to(links)
        elif links:
            activities = store.activities.ids_linked_to(links, among=among)
        if DUTIES in expanded:
            # The replicas would give the days of every organisation and year.
            shifts = Figure(filters={"what": "session", "ids": DUTIES})
            match = build_filter(shifts, self.period, self._subtree, linked_ids=[DUTIES])
            activities[DUTIES] = store.lines.sums.activity_ids(match)
        return {
            key: [*ids, *(activity_id for link in ids for activity_id in activities.get(link, ()))]
            for key, ids in expanded.items()
        }

    @cached_property
    def _recorded_types(self) -> set[str]:
        return self.context.store.lines.types_until(self.period.last)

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
