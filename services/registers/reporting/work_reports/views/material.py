"""Load the records for a work report's draft, in a fixed number of queries.

Edited text may refer to records that have left the report. For example, a coordinator rewords an
item's paragraph and then cancels the item. The item is still loaded, so that the figures in that
paragraph keep their values.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.core.figures.domain.classes import LOGGED
from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.store.row_filters import any_of
from services.registers.core.figures.views.figures import FigureScope, figure_api_url
from services.registers.planning.plans.domain import (
    TARGETS,
)
from services.registers.planning.plans.domain.document import TextBlock
from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES
from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.headings import subheadings
from services.registers.reporting.work_reports.domain.material import (
    LABELS,
    PARTICIPANTS_LABEL,
    Fact,
    Material,
    PlanItem,
    Project,
    source_of,
    target_facts,
)
from services.registers.reporting.work_reports.domain.pieces import Number
from services.registers.reporting.work_reports.domain.sentences import Words
from services.registers.reporting.work_reports.domain.yearly import COMMITTEE, OTHERS
from services.registers.reporting.work_reports.store import ActivityTotals, FormerRecords
from services.registers.reporting.work_reports.views.duties import duty_facts, load_duties
from services.registers.reporting.work_reports.views.examples import (
    MAX_ACTIVITIES,
    MAX_CATEGORIES,
    Examples,
)
from services.registers.reporting.work_reports.views.highlights import load_highlights
from services.registers.reporting.work_reports.views.honours import load_honours
from services.registers.reporting.work_reports.views.plan_items import PlanItemReader
from services.registers.store import Store
from shared.contracts.activity_fields import MEETING
from shared.ids import id_from
from shared.storage.mongo import Document

_FURTHER = "further-"


@dataclass(frozen=True)
class MaterialLoader:
    """The records of one report. ``quoted_ids`` are those that edited text replaces or quotes.

    ``goal_ids`` are the plan items whose goals it quotes, which may be in next year's plan.
    """

    scope: FigureScope
    year: int
    half: int | None
    plan: Sequence[Document]
    projects: Sequence[Document]
    quoted_ids: Collection[str]
    goal_ids: Collection[str]

    @cached_property
    def material(self) -> Material:
        today = self.scope.context.today
        home = self.scope.organisation
        reader = PlanItemReader(self.scope, self.year, self.half)
        progress = reader.measure([*self.plan, *self.former.plan_items])
        items = reader.without_doubtful_ties(reader.with_results(self.plan, progress))
        plan = self._with_texts(items, self.year)
        # A first-half report looks ahead to the rest of this year, and any other to next year.
        if self.half == 1:
            next_plan = [item for item in plan if not item.is_due]
        else:
            next_items = reader.with_goals_only(self._load_next_years_items())
            next_plan = self._with_texts(next_items, self.year + 1)
        awards, honours = load_honours(self.scope)
        duties = self._duties
        readings = self.scope.readings(self.scope.indicators)
        highlights = load_highlights(self._chosen | self._further, self._records, self.scope)
        further = {key.removeprefix(_FURTHER): highlights.pop(key) for key in self._further}
        return Material(
            organisation=home["name"],
            year=self.year,
            half=self.half,
            as_of=today if today.isoformat() < self.scope.period.last else None,
            plan=plan,
            next_plan=next_plan,
            projects=[*map(_describe_project, self.projects)],
            former_plan=reader.with_results(self.former.plan_items, progress),
            former_project_ids=[row["_id"] for row in self.former.projects],
            honours=honours,
            awards=awards,
            categories={
                name: rows[0]["kind"]
                for name, rows in self._chosen.items()
                if name not in self._linked_ids
            },
            duties=duties,
            owners={link: self._examples.owners([link]) for duty in duties for link in duty.links},
            villages_without_team=self._villages_without_team(plan),
            has_returns=any(readings[clause.name].has_returns for clause in OTHERS.clauses),
            highlights=highlights,
            further=further,
            has_all_activities=self._examples.has_all,
            has_lower_committees=self._has_lower_committees(),
            village_count=len(self.scope.villages),
        )

    def _has_lower_committees(self) -> bool:
        rows = any_of(*(self.scope.sums.row_filter(clause.figure) for clause in COMMITTEE.clauses))
        own = f"/{self.scope.organisation['_id']}/"
        return any(not path.endswith(own) for path in self._store.lines.paths(rows))

    def _load_next_years_items(self) -> Sequence[Document]:
        return self._store.plan_items.plan(self.scope.organisation["_id"], self.year + 1)

    @cached_property
    def class_sessions(self) -> Counter[str]:
        """Count the sessions that were classes, by plan item and project."""
        sessions = Counter[str]()
        for row in self._planned_classes():
            for owner in self._examples.owners(row["ids"]):
                sessions[owner] += row["sessions"]
        return +sessions  # without counts of zero

    @cached_property
    def _duties(self) -> list[ReportDuty]:
        return load_duties(self.scope, self.quoted_ids)

    def _villages_without_team(self, plan: Sequence[PlanItem]) -> list[str]:
        if not any(
            row.name == "team_villages" and row.behind for item in plan for row in item.targets
        ):
            return []
        villages = self.scope.villages_without(MEASURE_FIGURES["team_villages"])
        return [village["name"].removesuffix("妇联") or village["name"] for village in villages]

    def _with_texts(self, items: list[PlanItem], year: int) -> list[PlanItem]:
        """Add each item's passage in the plan, without its numbering, and the heading above it."""
        if not items:
            return []
        blocks = self._store.plans.list_blocks(self.scope.organisation["_id"], year)
        themes = subheadings(blocks)
        # A table's rows are no sentences, so its items are worded from their targets.
        prose: list[TextBlock] = [{**block, "marker": ""} for block in blocks if not block["rows"]]
        return [
            replace(
                item,
                subheading=themes.get(item.id, ""),
                text=text_of_item(prose, {"_id": item.id, "title": item.title}),
            )
            for item in items
        ]

    @cached_property
    def former(self) -> FormerRecords:
        """Return the quoted plan items and projects that were cancelled or moved away."""
        current = {row["_id"] for row in (*self.plan, *self.projects)}
        goal_ids = {*self.goal_ids}
        if goal_ids - current:
            goal_ids -= {item["_id"] for item in self._load_next_years_items()}
        return self._store.items.former({*self.quoted_ids, *goal_ids} - current)

    def facts(self) -> dict[str, Fact]:
        """Return the live figures of the plans' targets and of the named activities."""
        facts: dict[str, Fact] = {}
        for item in self.material.former_plan:
            facts |= target_facts(item, (item.title, item.title))
        for item in self.material.next_plan:
            facts |= target_facts(item, (f"明年{item.title}", f"{item.title} next year"))
        # This must come last. In a first-half report, ``next_plan`` holds this year's items, whose
        # "next year" labels are overwritten here.
        for item in self.material.plan:
            facts |= target_facts(item, (item.title, item.title))
        facts |= duty_facts(self._duties, self.scope) | self._participant_facts()
        return facts | self._activity_facts() | self._category_facts() | self._class_facts()

    def _activity_facts(self) -> dict[str, Fact]:
        facts = {}
        for row in self._totals:
            key = row["_id"]
            if key not in self._activities:
                continue
            title = self._activities[key]["title"]
            subject = (f"“{title}”", f"“{title}”")
            is_meeting = self._activities[key]["nature"] == MEETING
            guests_label = PARTICIPANTS_LABEL if is_meeting else LABELS["guests"]
            facts[f"{key}.sessions"] = self._fact(
                "sessions", row["sessions"], subject, LABELS["sessions"], ids=key
            )
            facts[f"{key}.guests"] = self._fact(
                "people", row["guests"], subject, guests_label, ids=key
            )
        return facts

    def _participant_facts(self) -> dict[str, Fact]:
        """Return the volunteers and learners of each named or quoted activity."""
        match = any_of(self._filter("presence"), self._filter("learner"))
        rows = self._store.items.participants(self._activities, match)
        counts = {(row.activity_id, row.role): row.number for row in rows}
        facts = {}
        for key, activity in self._activities.items():
            title = activity["title"]
            subject = (f"“{title}”", f"“{title}”")
            for role in ("volunteers", "learners"):
                if (key, role) in counts or key in self.quoted_ids:
                    number = counts.get((key, role), 0)
                    facts[f"{key}.{role}"] = self._fact(
                        role, number, subject, LABELS[role], ids=key
                    )
        return facts

    def _category_facts(self) -> dict[str, Fact]:
        facts = {}
        for kind in sorted({group["_id"]["kind"] for group in self._examples.held}):
            name = _category_name(kind)
            if name not in self._chosen and name not in self.quoted_ids:
                continue
            groups = [row for row in self.scope.sums.held("session") if row["_id"]["kind"] == kind]
            sessions = sum(group["rows"] for group in groups)
            guests = sum(group["people"] for group in groups)
            subject = (f"{kind}类", f"{kind} category")
            facts[f"{name}.sessions"] = self._fact(
                "sessions", sessions, subject, LABELS["sessions"], kind=kind
            )
            facts[f"{name}.guests"] = self._fact(
                "people", guests, subject, LABELS["guests"], kind=kind
            )
        return facts

    def _class_facts(self) -> dict[str, Fact]:
        subject = ("活动中的培训", "Classes")
        learners = 0
        if self.class_count:
            figure = Figure("sum:people", {"what": "learner", "kind": LOGGED})
            learners = int(self.scope.compute(figure) or 0)
        return {
            f"classes.{name}": self._fact(name, value, subject, LABELS[name], kind=LOGGED)
            for name, value in (("courses", self.class_count), ("learners", learners))
        }

    def _fact(self, target: str, value: int, subject: Words, label: Words, **filters: str) -> Fact:
        """Build the fact for one of TARGETS, measured over the rows that match the filters."""
        measure = TARGETS[target]
        figure = Figure(measure.aggregate, {"what": measure.what, **filters})
        url = figure_api_url(figure, self.scope)
        return Fact(Number(value, measure.unit), subject, label, source_of(figure), url)

    @cached_property
    def class_count(self) -> int:
        """Count the activities that also count as courses."""
        return sum(
            row["rows"] for row in self.scope.sums.held("course") if row["_id"]["kind"] == LOGGED
        )

    def _planned_classes(self) -> list[ActivityTotals]:
        """Return the totals of those classes that belong to a plan item or a project."""
        links = sorted({key for ids in self._linked_ids.values() for key in ids})
        if not (links and self.class_count):
            return []
        ids = self._store.items.activity_ids(self._filter("course") | {"kind": LOGGED}, links)
        return self._store.items.largest_first(self._filter("session"), ids) if ids else []

    @cached_property
    def _examples(self) -> Examples:
        return Examples(self.scope, self._linked_ids)

    @property
    def _store(self) -> Store:
        return self.scope.context.store

    @cached_property
    def _totals(self) -> list[ActivityTotals]:
        """Return the totals of the activities that the text may name."""
        others = {*self._linked_ids, *(duty.id for duty in self._duties)}
        ids = self._examples.candidate_ids() | ({*self.quoted_ids} - others)
        return self._store.items.largest_first(self._filter("session"), ids) if ids else []

    @cached_property
    def _linked_ids(self) -> dict[str, set[str]]:
        """Map each plan item and project to the ids whose activities count towards it."""
        keys = [row["_id"] for row in (*self.plan, *self.projects)]
        assigned = self._store.plan_links.assigned_ids(sorted(keys))
        return {key: {key, *assigned.get(key, ())} for key in keys}

    @cached_property
    def _chosen(self) -> dict[str, list[ActivityTotals]]:
        """Choose each paragraph's largest activities. None is described in two paragraphs."""
        groups: dict[str, list[ActivityTotals]] = {key: [] for key in self._linked_ids}
        unplanned: dict[str, list[ActivityTotals]] = defaultdict(list)
        for row in self._totals:
            if not (owners := self._examples.owners(row["ids"])):
                unplanned[row["kind"]].append(row)
            elif vacant := [key for key in owners if len(groups[key]) < MAX_ACTIVITIES]:
                groups[vacant[0]].append(row)
        finished = self._examples.count_unplanned("activities")
        # Categories with the most activities come first. ``unplanned`` may hold only a sample, and
        # ``finished`` lacks the activities that are still running, so take the larger count.
        kinds = sorted(unplanned, key=lambda kind: -max(finished[kind], len(unplanned[kind])))
        for kind in kinds[:MAX_CATEGORIES]:
            groups[_category_name(kind)] = unplanned[kind][:MAX_ACTIVITIES]
        return groups

    @cached_property
    def _further(self) -> dict[str, list[ActivityTotals]]:
        """Group the activities outside the plan that were not chosen, by category."""
        groups = defaultdict(list)
        for row in self._totals:
            if row["_id"] not in self._chosen_ids and not self._examples.owners(row["ids"]):
                groups[_FURTHER + _category_name(row["kind"])].append(row)
        return groups

    @cached_property
    def _chosen_ids(self) -> set[str]:
        return {row["_id"] for rows in self._chosen.values() for row in rows}

    @cached_property
    def _records(self) -> dict[str, Document]:
        further = (row["_id"] for rows in self._further.values() for row in rows)
        return self._store.activities.get_many({*self._chosen_ids, *self.quoted_ids, *further})

    @cached_property
    def _activities(self) -> dict[str, Document]:
        """Return the records of the activities that have live figures."""
        ids = {*self._chosen_ids, *self.quoted_ids}
        return {key: record for key, record in self._records.items() if key in ids}

    def _filter(self, what: str) -> Document:
        return self.scope.sums.row_filter(Figure(filters={"what": what}))


def _describe_project(record: Document) -> Project:
    return Project(
        id=record["_id"],
        title=record.get("title") or "",
        partner=record.get("partner") or "",
        fund=record.get("fund") or "",
    )


def _category_name(kind: str) -> str:
    """Return the name of the paragraph about one category of activities."""
    return "activities-" + id_from(kind)
