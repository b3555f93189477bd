"""Compute the figures that a work report may state, and the same for the previous year."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.core.figures.domain.figures import SCHEDULED_TYPES, Figure
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.views.figures import FigureScope, figure_api_url
from services.registers.planning.plans.store import copy_id
from services.registers.records.venues.views import own_types
from services.registers.reporting.work_reports.domain import yearly
from services.registers.reporting.work_reports.domain.indicators import Answer, indicator_sentence
from services.registers.reporting.work_reports.domain.material import (
    HEADLINES,
    Fact,
    clause_label,
    comparison_facts,
    placeholder_labels,
    source_of,
)
from services.registers.reporting.work_reports.domain.outline import (
    TOPIC_LABELS,
)
from services.registers.reporting.work_reports.domain.pieces import (
    Number,
)
from services.registers.reporting.work_reports.domain.sentences import (
    Clause,
    Sentence,
    clauses_by_name,
)
from services.registers.reporting.work_reports.views.material import MaterialLoader
from services.registers.reporting.work_reports.views.withheld_figures import withheld_names
from shared.storage.mongo import Document

LANGUAGES = ("zh", "en")
_DUTIES = ("值班", "Duties")
"""The subject of the duties' totals, which share their sentence with the activities."""


@dataclass(frozen=True)
class ReportFigures:
    """The figures of one report, by names such as ``held.activities``."""

    scope: FigureScope
    records: MaterialLoader

    @cached_property
    def sentences(self) -> list[Sentence]:
        """Return the sentence templates, including one per plan item and project."""
        goods = self.scope.sums.goods([item["_id"] for item in self._plan_items])
        sentences = [
            *yearly.BEFORE_THE_PLAN,
            *(
                yearly.plan_item_sentence(item["_id"], item["title"], goods[item["_id"]])
                for item in self._plan_items
            ),
            *(yearly.project_sentence(row["_id"], row["title"]) for row in self._projects),
            *yearly.AFTER_THE_PLAN,
        ]
        venue_types = own_types(self.scope.organisation["path"], self.scope.context)
        sentences[sentences.index(yearly.HOMES)] = yearly.homes_sentence(venue_types)
        readings = self.scope.readings(self.scope.indicators)
        # The wording differs if a value comes from the returns of lower organisations.
        if any(readings[clause.name].has_returns for clause in yearly.OTHERS.clauses):
            sentences[sentences.index(yearly.OTHERS)] = yearly.OTHERS_FROM_RETURNS
        answers = {
            key: Answer(
                has_value=reading.value is not None,
                is_zero=reading.value == 0,
                is_suppressed=reading.is_suppressed,
                has_entries=reading.has_entries,
            )
            for key, reading in readings.items()
        }
        return [*sentences, indicator_sentence(self.scope.indicators.values(), answers, sentences)]

    @cached_property
    def worded_sentences(self) -> list[Sentence]:
        """Return the templates in the words that suit their activities."""
        material = self.records.material
        return [
            yearly.with_participants(sentence) if material.has_meeting(sentence.name) else sentence
            for sentence in self.sentences
        ]

    @property
    def _plan_items(self) -> list[Document]:
        return [*self.records.plan, *self.records.former.plan_items]

    @property
    def _projects(self) -> list[Document]:
        return [*self.records.projects, *self.records.former.projects]

    @cached_property
    def clauses(self) -> dict[str, Clause]:
        """Return each statistic's definition and wording."""
        return clauses_by_name(self.sentences)

    @cached_property
    def numbers(self) -> dict[str, Number]:
        """Return each statistic's value, or None if a report must not state it."""
        withheld = self._withheld(self.readable, self.scope)
        return {
            name: number._replace(value=None) if name in withheld else number
            for name, number in self.readable.items()
        }

    @cached_property
    def readable(self) -> dict[str, Number]:
        """Return each statistic's value as the caller may read it on the office's own pages."""
        return self._compute(self.scope, self.clauses)

    @cached_property
    def withheld_readings(self) -> dict[str, Reading]:
        """Return by indicator the caller's readings that the report leaves out, except zeros."""
        readings = self.scope.readings(
            indicator.key
            for name, clause in self.clauses.items()
            if self.numbers[name].value is None and not clause.figure.denominator
            for indicator in self.scope.indicators_of(clause.figure)
            if indicator.confidential
        )
        return {key: row for key, row in readings.items() if row.value or row.is_suppressed}

    def _withheld(self, numbers: Mapping[str, Number], scope: FigureScope) -> set[str]:
        values = {name: number.value for name, number in numbers.items()}
        return withheld_names(values, self.clauses, scope)

    @cached_property
    def _confidential_names(self) -> set[str]:
        clauses = self.clauses.items()
        return {name for name, clause in clauses if self.scope.is_confidential(clause.figure)}

    @cached_property
    def facts(self) -> dict[str, Fact]:
        """Return every live figure that the text may contain."""
        titles = {
            row["_id"]: (row["title"], row["title"]) for row in (*self._plan_items, *self._projects)
        }
        facts = {}
        for sentence in self.worded_sentences:
            subject = titles.get(sentence.name) or TOPIC_LABELS[sentence.name]
            for name, clause in sentence.by_figure_name.items():
                facts[name] = Fact(
                    number=self.numbers[name],
                    subject=_DUTIES if name.startswith("held.duty_") else subject,
                    label=clause_label(name, clause),
                    source=self._source(name),
                    lines=self._figure_url(clause.figure),
                )
        for name, before in self._previous_headlines.items():
            url = figure_api_url(self.clauses[name].figure, self.previous_scope)
            facts |= comparison_facts(name, facts[name], before, url)
        return facts | self.records.facts()

    @cached_property
    def labels(self) -> dict[str, dict[str, str]]:
        """Return the figures' placeholder labels, by language and name."""
        return {language: placeholder_labels(self.facts, language) for language in LANGUAGES}

    @cached_property
    def values(self) -> dict[str, Number]:
        """Return the value of every live figure, also of goals and named activities."""
        return {name: fact.number for name, fact in self.facts.items()}

    def is_retired(self, name: str) -> bool:
        """Check whether a figure, or its comparison, is kept only for text that quotes it."""
        clause = self.clauses.get(name.removesuffix(".before").removesuffix(".change"))
        return clause is not None and clause.is_shown is False

    def counts_cases(self, name: str) -> bool:
        """Check whether a figure's value includes counts of confidential cases."""
        return name in self.clauses and bool(self.scope.from_cases(self.clauses[name].figure))

    @cached_property
    def previous_scope(self) -> FigureScope:
        return replace(self.scope, period=self.scope.period.year_before)

    @cached_property
    def _previous_headlines(self) -> dict[str, Number]:
        return self._compute(self.previous_scope, {name: self.clauses[name] for name in HEADLINES})

    @cached_property
    def previous_year(self) -> dict[str, Number]:
        return self.previous_of(self.clauses)

    def previous_of(self, names: Collection[str]) -> dict[str, Number]:
        """Return the headlines and these figures for the same period of the previous year.

        A plan item has those of the item that it was copied from, if any. An indicator without an
        answer is left out, and so is a figure that is withheld.
        """
        scope = self.previous_scope
        if self._confidential_names.intersection(names):  # they are judged together
            names = {*names, *self._confidential_names}
        earlier_plan = scope.context.store.plan_items.plan(
            scope.organisation["_id"], self.records.year - 1
        )
        originals = {copy_id(item["_id"]): item["_id"] for item in earlier_plan}
        item_ids = {item["_id"] for item in self._plan_items}
        clauses = {}
        for name, clause in self.clauses.items():
            if name not in names:
                continue
            linked_id = clause.figure.filters.get("ids", "")
            if linked_id in originals:
                filters = {**clause.figure.filters, "ids": originals[linked_id]}
                clauses[name] = replace(clause, figure=replace(clause.figure, filters=filters))
            elif linked_id not in item_ids and name not in HEADLINES:
                clauses[name] = clause
        numbers = self._compute(scope, clauses)
        withheld = self._withheld(numbers, scope)
        return self._previous_headlines | {
            name: number
            for name, number in numbers.items()
            if name not in withheld and scope.has_answer(clauses[name].figure)
        }

    @cached_property
    def has_comparison(self) -> bool:
        """Check whether the previous year has any data to compare with."""
        if any(number.value for number in self._previous_headlines.values()):
            return True
        shown = {name for name, clause in self.clauses.items() if clause.is_shown is not False}
        return any(number.value for number in self.previous_of(shown).values())

    def _compute(self, scope: FigureScope, clauses: Mapping[str, Clause]) -> dict[str, Number]:
        # Sessions and courses have rows before they take place, so they count only up to today.
        scheduled = {}
        others = {}
        for name, clause in clauses.items():
            if clause.figure.filters["what"] in SCHEDULED_TYPES:
                scheduled[name] = clause.figure
            else:
                others[name] = clause.figure
        values = scope.compute_many(others) | self._until_today(scope).compute_many(scheduled)
        return {name: Number(values[name], clause.unit) for name, clause in clauses.items()}

    def _until_today(self, scope: FigureScope) -> FigureScope:
        """Cut the scope off at today, to exclude scheduled activities."""
        period = scope.period.until(scope.context.today.isoformat())
        return scope if period is scope.period else replace(scope, period=period)

    def _source(self, name: str) -> str:
        """Return a figure's source. An indicator is "reported" if any part of it was typed in."""
        figure = self.clauses[name].figure
        if figure.filters["what"] == "reported" and self.numbers[name].value:
            return "recorded" if self.scope.is_recorded(figure) else "reported"
        if figure.filters["what"] == "learner" and self._has_classes(figure.filters.get("ids")):
            return "counted"
        return source_of(figure)

    def _has_classes(self, item_id: str | None) -> bool:
        """Check whether the learners of a plan item, or all, include some who were only counted."""
        records = self.records
        return item_id in records.class_sessions if item_id else bool(records.class_count)

    def _figure_url(self, figure: Figure) -> str:
        scheduled = figure.filters["what"] in SCHEDULED_TYPES
        return figure_api_url(figure, self._until_today(self.scope) if scheduled else self.scope)
