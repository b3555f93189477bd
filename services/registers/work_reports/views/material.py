"""Load the records for a work report's draft, in a fixed number of queries.

Edited text may refer to records that have left the report. For example, a coordinator rewords an
item's paragraph and then cancels the item. The item is still loaded, so that the figures in that
paragraph keep their values.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

from services.registers.figures.domain.classes import LOGGED, is_meeting
from services.registers.figures.domain.figures import Figure, Period
from services.registers.figures.domain.rows import organisation_id_of
from services.registers.figures.views.figures import FigureScope, figure_api_url
from services.registers.plans.domain import (
    TARGETS,
    Progress,
    chapter_sort_key,
    indicator_shortfall,
    last_day,
    pro_rata_goal,
)
from services.registers.plans.domain.document import Span
from services.registers.plans.views.progress import indicator_progress
from services.registers.store import Store
from services.registers.work_reports.domain.headings import is_list_of_tasks, subheadings
from services.registers.work_reports.domain.material import (
    LABELS,
    PARTICIPANTS_LABEL,
    Citation,
    Fact,
    Highlight,
    Material,
    PlanItem,
    Project,
    source_of,
    target_facts,
)
from services.registers.work_reports.domain.pieces import Number
from services.registers.work_reports.domain.sentences import Words
from services.registers.work_reports.store import ActivityTotals
from services.registers.work_reports.views.examples import MAX_ACTIVITIES, MAX_CATEGORIES, Examples
from services.registers.work_reports.views.honours import load_awards, load_honours
from shared.contracts.activity_fields import is_withheld
from shared.ids import id_from
from shared.storage.mongo import Document

_DUTY_SHIFTS_READ = 300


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
        progress = self._progress()
        plan = self._plan_items(self.plan, progress)
        # A first-half report looks ahead to the rest of this year, and any other to next year.
        if self.half == 1:
            next_plan = [item for item in plan if not item.is_due]
        else:
            next_plan = self._plan_items(
                self._store.plan_items.plan(home["_id"], self.year + 1), None
            )
        return Material(
            organisation=home["name"],
            year=self.year,
            half=self.half,
            as_of=today if today.isoformat() < self.scope.period.last else None,
            plan=plan,
            next_plan=self._with_subheadings(next_plan),
            projects=[
                Project(row["_id"], *(row.get(name) or "" for name in Project._fields[1:]))
                for row in self.projects
            ],
            former_plan=self._plan_items(self.former[0], progress),
            former_project_ids=[row["_id"] for row in self.former[1]],
            honours=load_honours(self.scope),
            awards=load_awards(self.scope),
            categories={
                name: rows[0]["kind"]
                for name, rows in self._groups.items()
                if name not in self._linked_ids
            },
            planned_categories={
                *map(_category_name, {group["_id"]["kind"] for group in self._examples.planned})
            },
            class_sessions=Counter(
                key
                for row in self._planned_classes()
                # Repeating the list counts each owner once per session.
                for key in self._examples.owners(row["ids"]) * row["sessions"]
            ),
            duty_shifts=self._duty_shifts(),
            duty_titles=self._duty_titles(),
            highlights=self._highlights(),
        )

    def _duty_shifts(self) -> Counter[str]:
        """Count the duty shifts in the opening and in each plan item, project and category."""
        shifts = Counter[str]()
        for group in self._examples.duties:
            owners = self._examples.owners(group["_id"]["links"])
            for name in ("held", _category_name(group["_id"]["kind"]), *owners):
                shifts[name] += group["rows"]
        return shifts

    def _duty_titles(self) -> list[str]:
        """List the titles of the duties with the most shifts in a sample, except at shelters."""
        if not self._examples.duties:
            return []
        ids = self._store.items.duty_days(self._filter("session"), _DUTY_SHIFTS_READ)
        days = self._store.activities.get_many(ids).values()
        titles = Counter(day["title"] for day in days if not is_withheld(day))
        return sorted(titles, key=lambda title: (-titles[title], title))

    def _with_subheadings(self, items: list[PlanItem]) -> list[PlanItem]:
        """Add the themes that the plan's text has below a chapter such as 重点工作."""
        if not any(is_list_of_tasks(item.chapter) for item in items):
            return items
        span = Span(self.year if self.half == 1 else self.year + 1)
        themes = subheadings(self._store.plans.get(self.scope.organisation, span)["blocks"])
        return [replace(item, subheading=themes.get(item.id, "")) for item in items]

    @cached_property
    def former(self) -> tuple[list[Document], list[Document]]:
        """Return the quoted plan items and projects that were cancelled or moved away."""
        current = {row["_id"] for row in (*self.plan, *self.projects)}
        goal_ids = {*self.goal_ids}
        if goal_ids - current:
            next_plan = self._store.plan_items.plan(self.scope.organisation["_id"], self.year + 1)
            goal_ids -= {item["_id"] for item in next_plan}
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
        for row in (row for row in self._totals if row["_id"] in self._activities):
            title = self._activities[row["_id"]]["title"]
            subject = f"“{title}”"
            labels = LABELS
            if is_meeting(title, row["kind"]):
                labels = LABELS | {"guests": PARTICIPANTS_LABEL}
            for name, target, value in (
                ("sessions", TARGETS["sessions"], row["sessions"]),
                ("guests", TARGETS["people"], row["guests"]),
            ):
                figure = target.figure(row["_id"])
                facts[f"{row['_id']}.{name}"] = Fact(
                    Number(value, target.unit),
                    (subject, subject),
                    labels[name],
                    source_of(figure),
                    figure_api_url(figure, self.scope),
                )
        return facts | self._category_facts() | self._class_facts()

    def _category_facts(self) -> dict[str, Fact]:
        facts = {}
        for kind in sorted({group["_id"]["kind"] for group in self._examples.held}):
            if (category := _category_name(kind)) in (*self._groups, *self.quoted_ids):
                rows = [
                    row for row in self.scope.sums.held("session") if row["_id"]["kind"] == kind
                ]
                for name, target, value in (
                    ("sessions", "sessions", sum(row["rows"] for row in rows)),
                    ("guests", "people", sum(row["people"] for row in rows)),
                ):
                    subject = (f"{kind}类", f"{kind} category")
                    facts[f"{category}.{name}"] = self._fact(subject, name, target, kind, value)
        return facts

    def _class_facts(self) -> dict[str, Fact]:
        subject = ("活动中的培训", "Classes")
        learners = 0
        if self.class_count:
            figure = Figure("sum:people", {"what": "learner", "kind": LOGGED})
            learners = int(self.scope.compute(figure) or 0)
        return {
            f"classes.{name}": self._fact(subject, name, name, LOGGED, value)
            for name, value in (("courses", self.class_count), ("learners", learners))
        }

    def _fact(self, subject: Words, label: str, target: str, kind: str, value: int) -> Fact:
        """Build the figure that measures ``target`` over the rows of one kind."""
        measure = TARGETS[target]
        figure = Figure(measure.aggregate, {"what": measure.what, "kind": kind})
        url = figure_api_url(figure, self.scope)
        return Fact(Number(value, measure.unit), subject, LABELS[label], source_of(figure), url)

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

    @property
    def _cut_off(self) -> date:
        """Return the first day that the report does not fully cover."""
        after = date.fromisoformat(self.scope.period.last) + timedelta(days=1)
        return min(self.scope.context.today, after)

    def _is_due(self, item: Document) -> bool:
        """Check whether an item's result is final: its last day has passed, or it is done.

        A first-half report ignores "done", because the item may have been completed after June.
        """
        return last_day(item) < self._cut_off or (item["status"] == "done" and self.half != 1)

    def _progress(self) -> dict[tuple[str, str], Progress]:
        """Measure each target from January, because targets are annual."""
        period = Period(f"{self.year}-01-01", self.scope.period.last)
        scope = self.scope if period == self.scope.period else replace(self.scope, period=period)
        items = {item["_id"]: item for item in (*self.plan, *self.former[0])}
        figures = {
            (key, name): target.figure(key)
            for key, item in items.items()
            for name, target in TARGETS.items()
            if item.get(name)
        }
        progress = {}
        for (key, name), value in scope.compute_many(figures).items():
            goal = items[key][name]
            reached = int(value or 0)
            item = items[key]
            due = goal if self._is_due(item) else pro_rata_goal(item, goal, self._cut_off)
            behind = max(due - reached, 0)
            url = figure_api_url(figures[key, name], scope)
            # The second ``reached`` is the value with scheduled activities, which a report ignores.
            progress[key, name] = Progress(name, goal, reached, reached, behind, url)
        return progress

    def _indicator_targets(
        self, items: Sequence[Document], *, is_measured: bool
    ) -> dict[str, list[Progress]]:
        """Return each item's goals in indicators, except confidential ones and unknown results."""
        period = Period(f"{self.year}-01-01", self.scope.period.last)
        by_id = {item["_id"]: item for item in items}
        targets: dict[str, list[Progress]] = defaultdict(list)
        for key, row in indicator_progress(items, period, self.scope.by, self.scope.context):
            if row.indicator is None or row.indicator.confidential:
                continue
            if not is_measured:
                targets[key].append(Progress(row.name, row.wanted, 0, 0, indicator=row.indicator))
            elif row.has_value:
                shortfall = indicator_shortfall(by_id[key], row, self._cut_off)
                behind = row.remaining if self._is_due(by_id[key]) else shortfall
                targets[key].append(row._replace(behind=behind, lines=f"/api/v1/tasks/{key}"))
        return targets

    def _plan_items(
        self, items: Sequence[Document], progress: Mapping[tuple[str, str], Progress] | None
    ) -> list[PlanItem]:
        """List items in the order of the plan's text. Without ``progress`` they have only goals."""
        by_indicator = self._indicator_targets(items, is_measured=progress is not None)
        return [
            PlanItem(
                id=item["_id"],
                title=item["title"],
                chapter=item.get("chapter") or "",
                last_month=item["last_month"],
                responsible=item.get("unit") or "",
                is_done=item["status"] == "done",
                is_due=self._is_due(item),
                targets=[
                    (progress or {}).get((item["_id"], name)) or Progress(name, item[name], 0, 0)
                    for name in TARGETS
                    if item.get(name)
                ]
                + by_indicator.get(item["_id"], []),
            )
            for item in sorted(items, key=_plan_order)
        ]

    @cached_property
    def _totals(self) -> list[ActivityTotals]:
        """Return the totals of the activities that the text may name."""
        ids = self._examples.candidate_ids() | ({*self.quoted_ids} - self._linked_ids.keys())
        return self._store.items.largest_first(self._filter("session"), ids) if ids else []

    @cached_property
    def _linked_ids(self) -> dict[str, set[str]]:
        """Map each plan item and project to the ids whose activities count towards it."""
        keys = [row["_id"] for row in (*self.plan, *self.projects)]
        assigned = self._store.plan_links.assigned_ids(keys)
        return {key: {key, *assigned.get(key, ())} for key in keys}

    @cached_property
    def _groups(self) -> dict[str, list[ActivityTotals]]:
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
    def _activities(self) -> dict[str, Document]:
        chosen = {row["_id"] for rows in self._groups.values() for row in rows}
        return self._store.activities.get_many({*chosen, *self.quoted_ids})

    def _highlights(self) -> dict[str, list[Highlight]]:
        """Describe the chosen activities, except those at a shelter.

        Their title, host, co-hosts or summary could each tell where the shelter is.
        """
        store = self._store
        activities = self._activities
        host_ids = {
            organisation_id_of(row["path"]) for rows in self._groups.values() for row in rows
        }
        hosts = {key: row["name"] for key, row in store.copies.organisations(host_ids).items()}
        # ``belongings`` are all the ids that an activity is linked to. Only venues will match.
        venues = store.items.venues(
            {key for row in activities.values() for key in row["belongings"]}
        )
        team_ids = store.items.team_ids(activities, self._filter("presence"))
        teams = store.copies.teams({key for keys in team_ids.values() for key in keys})

        def highlight(row: ActivityTotals) -> Highlight:
            activity = activities[row["_id"]]
            venue = next((venues[key]["title"] for key in row["ids"] if key in venues), "")
            return Highlight(
                id=row["_id"],
                title=activity["title"],
                host=hosts.get(organisation_id_of(row["path"]), ""),
                co_hosts=activity.get("co_hosts", ()),
                location=venue or activity.get("address", ""),
                first_month=int(row["first"][5:7] or 0),
                last_month=int(row["last"][5:7] or 0),
                is_course=not row["sessions"],
                is_meeting=is_meeting(activity["title"], row["kind"]),
                excerpt=activity.get("summary_excerpt", ""),
                teams=[
                    Citation(kind="team", id=key, title=teams[key]["name"])
                    for key in team_ids.get(row["_id"], ())
                    if key in teams
                ],
            )

        def can_name(row: ActivityTotals) -> bool:
            places = (activities.get(row["_id"]), *map(venues.get, row["ids"]))
            return row["_id"] in activities and not any(map(is_withheld, places))

        highlights = {}
        for name, rows in self._groups.items():
            # Of activities with the same title, only the largest is named.
            by_title: dict[str, Highlight] = {}
            for activity in map(highlight, filter(can_name, rows)):
                by_title.setdefault(activity.title, activity)
            highlights[name] = [*by_title.values()]
        return highlights

    def _filter(self, what: str) -> Document:
        return self.scope.sums.row_filter(Figure(filters={"what": what}))


def _plan_order(item: Document) -> tuple[float, str]:
    """Sort by ``line``, the place in the plan's text. Items without one follow by chapter."""
    return item.get("line", float("inf")), chapter_sort_key(item.get("chapter") or "")


def _category_name(kind: str) -> str:
    """Return the name of the paragraph about one category of activities."""
    return "activities-" + id_from(kind)
