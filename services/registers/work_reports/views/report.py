"""Assemble an organisation's work report, with a comparison to the previous year.

A paragraph expands the sentence of the same name, or joins the sentences that its name lists.
Edited text replaces both the paragraph and those sentences.

``Report.record`` holds the coordinator's changes: ``texts`` (edited wording), ``own`` (added
paragraphs), ``left`` (paragraphs left out), ``placed`` (paragraphs moved to another section) and
``sent`` (the submitted snapshot).
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.context import Context
from services.registers.figures.domain.figures import SCHEDULED_TYPES, Figure, period_of
from services.registers.figures.domain.indicators import RATIO
from services.registers.figures.views.figures import FigureScope, figure_api_url
from services.registers.plans.store import copy_id
from services.registers.venues.views import own_types
from services.registers.work_reports.domain import yearly
from services.registers.work_reports.domain.draft import Draft, Edits
from services.registers.work_reports.domain.indicators import Answer, indicator_sentence
from services.registers.work_reports.domain.material import (
    HEADLINES,
    Fact,
    clause_label,
    comparison_facts,
    placeholder_labels,
    source_of,
    unit_of,
)
from services.registers.work_reports.domain.outline import (
    OTHER,
    TOPIC_LABELS,
    Section,
    add_numbering,
    arrange,
    included,
    spare_section,
)
from services.registers.work_reports.domain.pieces import (
    Number,
    Piece,
    figure_names,
    format_template,
    render_piece,
    render_text,
    suppress_figures,
)
from services.registers.work_reports.domain.prose.writer import DraftParagraph
from services.registers.work_reports.domain.sentences import (
    Sentence,
    clauses_by_name,
    compose_sentence,
)
from services.registers.work_reports.domain.themes import THEME_OF, follow_order, topics_in
from services.registers.work_reports.views.material import MaterialLoader
from shared.json_types import JsonDict
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

LANGUAGES = ("zh", "en")


@dataclass(frozen=True)
class Report:
    """An organisation's annual or half-year work report, as seen by one caller."""

    organisation: OrganisationReplica
    year: int
    half: int | None
    by: Identity
    context: Context

    @cached_property
    def scope(self) -> FigureScope:
        period = period_of(self.year, self.half)
        return FigureScope(self.organisation, period, self.by, self.context)

    @cached_property
    def record(self) -> Document:
        """Return the stored edits. Parent organisations see them only after submission."""
        reports = self.context.store.reports
        key = (self.organisation, self.year, self.half)
        record = reports.get(*key)
        is_readable = self.is_own or record["sent"] or self.is_inherited
        return record if is_readable else reports.blank(*key)

    @cached_property
    def is_inherited(self) -> bool:
        """Check whether the organisation was merged into one of the caller's own."""
        if not self.organisation.get("successor_id"):
            return False
        successor = self.context.store.copies.final_successor(self.organisation["_id"]) or {}
        return successor.get("path") in self.by.paths("coordinator")

    @property
    def key(self) -> str:
        return f"{self.organisation['_id']}/{self.year}/{self.half}"

    @property
    def is_own(self) -> bool:
        """Check whether the caller is a coordinator of this very organisation."""
        return self.organisation["path"] in self.by.paths("coordinator")

    @cached_property
    def _records(self) -> MaterialLoader:
        """Build the loader, telling it the ids that the edited text refers to."""
        store = self.context.store
        home = self.organisation["_id"]
        figures = {
            name
            for texts in self.record["texts"].values()
            for pieces in texts.values()
            for name in figure_names(pieces)
        }
        # A figure's name starts with its record's id. Goals are kept apart, because they may belong
        # to next year's plan, whose items must not be loaded as former ones.
        goals = {name for name in figures if name.endswith(".goal")}
        quoted_ids, goal_ids = (
            {name.partition(".")[0] for name in names} for names in (figures - goals, goals)
        )
        typed = self.record["texts"].keys() - {*TOPIC_LABELS, *self.record["own"]}
        quoted_ids |= {name for name in typed if not topics_in(name)}
        plan = store.plan_items.plan(home, self.year)
        projects = [*store.items.projects(home, self.scope.period)]
        return MaterialLoader(
            self.scope, self.year, self.half, plan, projects, quoted_ids, goal_ids
        )

    @cached_property
    def sentences(self) -> list[Sentence]:
        """Return the sentence templates, including one per plan item and project."""
        plan = self._plan
        goods = self.scope.sums.goods([item["_id"] for item in plan])
        planned = [
            yearly.plan_item_sentence(item["_id"], item["title"], goods[item["_id"]])
            for item in plan
        ]
        projects = [yearly.project_sentence(row["_id"], row["title"]) for row in self._projects]
        written = [*yearly.BEFORE_THE_PLAN, *planned, *projects, *yearly.AFTER_THE_PLAN]
        venue_types = own_types(self.organisation["path"], self.context)
        written[written.index(yearly.HOMES)] = yearly.homes_sentence(venue_types)
        readings = self.scope.readings(self.scope.indicators)
        # The wording differs if a value comes from returns, which lower organisations submit.
        if any(readings[clause.name].has_returns for clause in yearly.OTHERS.clauses):
            written[written.index(yearly.OTHERS)] = yearly.OTHERS_FROM_RETURNS
        answers = {
            key: Answer(row.value is not None, row.value == 0, row.is_suppressed, row.has_entries)
            for key, row in readings.items()
        }
        return [*written, indicator_sentence(self.scope.indicators.values(), answers, written)]

    @cached_property
    def _worded_sentences(self) -> list[Sentence]:
        """Return the templates in the words that suit their activities."""
        material = self._records.material
        return [
            yearly.with_participants(sentence) if material.has_meeting(sentence.name) else sentence
            for sentence in self.sentences
        ]

    @property
    def _plan(self) -> list[Document]:
        return [*self._records.plan, *self._records.former[0]]

    @property
    def _projects(self) -> list[Document]:
        return [*self._records.projects, *self._records.former[1]]

    @cached_property
    def figures(self) -> dict[str, tuple[Figure, str]]:
        """Return each statistic's definition and unit, by name."""
        clauses = clauses_by_name(self.sentences)
        return {name: (clause.figure, clause.unit) for name, clause in clauses.items()}

    @cached_property
    def numbers(self) -> dict[str, Number]:
        """Return each statistic's computed value, by name."""
        return self._numbers(self.scope, self.figures)

    @cached_property
    def facts(self) -> dict[str, Fact]:
        """Return every live figure that the text may contain, by name."""
        titles = {
            row["_id"]: (row["title"], row["title"]) for row in (*self._plan, *self._projects)
        }
        facts = {}
        for sentence in self._worded_sentences:
            subject = titles.get(sentence.name) or TOPIC_LABELS[sentence.name]
            for name, clause in sentence.by_figure_name.items():
                facts[name] = Fact(
                    self.numbers[name],
                    subject,
                    clause_label(name, clause),
                    self._source(name),
                    self._figure_url(clause.figure),
                )
        for name, before in self._previous_headlines.items():
            url = figure_api_url(self.figures[name][0], self.previous_scope)
            facts |= comparison_facts(name, facts[name], before, url)
        return facts | self._records.facts()

    @cached_property
    def labels(self) -> dict[str, dict[str, str]]:
        """Return the figures' placeholder labels, by language and name."""
        return {language: placeholder_labels(self.facts, language) for language in LANGUAGES}

    @cached_property
    def _values(self) -> dict[str, Number]:
        return {name: fact.number for name, fact in self.facts.items()}

    def is_orphan(self, name: str) -> bool:
        """Check whether a paragraph was typed for an item or project that has left the report."""
        material = self._records.material
        return name in (*material.former_project_ids, *(item.id for item in material.former_plan))

    def generated_sentences(self, language: str) -> dict[str, list[Piece]]:
        return {
            sentence.name: compose_sentence(sentence, self.numbers, language)
            for sentence in self._worded_sentences
        }

    def draft(self, language: str) -> Draft:
        record = self.record

        def final_text(paragraph: DraftParagraph) -> list[Piece]:
            if self._is_excluded(paragraph.name, paragraph.section):
                return []
            return self.edited(paragraph.name, language) or paragraph.pieces

        edits = Edits(
            paragraphs={*record["texts"], *record["left"], *record["placed"]},
            sections={
                *record["section_titles"],
                *record["left_sections"],
                *record["placed"].values(),
            },
            excluded_sections=record["left_sections"],
            has_own_text=any(final_text(DraftParagraph(name, OTHER, [])) for name in record["own"]),
            final_text=final_text,
        )
        return Draft(self._records.material, self._worded_sentences, self._values, language, edits)

    def _is_excluded(self, name: str, default_section: str) -> bool:
        section = self.record["placed"].get(name, default_section)
        return name in self.record["left"] or section in self.record["left_sections"]

    def edited(self, name: str, language: str) -> list[Piece]:
        """Return a paragraph's stored text, or [] if it is generated."""
        return [*self.record["texts"].get(name, {}).get(language, ())]

    def text_of(self, pieces: Sequence[Piece], language: str) -> str:
        threshold = self.context.settings.privacy_threshold
        return render_text(pieces, self._values, language, threshold).strip()

    def live_sections(self, language: str) -> list[Section]:
        """Render all sections from live data, including empty and excluded ones."""
        if language not in self._sections:
            self._sections[language] = self._render_sections(language)
        return self._sections[language]

    @cached_property
    def _sections(self) -> dict[str, list[Section]]:
        """Return the cache that ``live_sections`` fills, by language."""
        return {}

    def _render_sections(self, language: str) -> list[Section]:
        draft = self.draft(language)
        record = self.record
        titles = draft.section_titles() | record["section_titles"]
        sections = {
            name: Section(
                name=name,
                title=titles[name],
                heading=titles[name],
                left=name in record["left_sections"],
                paragraphs=[],
            )
            for name in arrange(titles, record["section_order"])
        }
        drafts = {paragraph.name: paragraph for paragraph in draft.paragraphs()}
        drafts |= {name: DraftParagraph(name, OTHER, []) for name in record["own"]}
        spare = spare_section([*sections.values()])
        for name in record["texts"]:  # an edit outlives its source: "<id>" or "<section>-<id>"
            prefix = name.partition("-")[0]
            drafts.setdefault(
                name, DraftParagraph(name, prefix if prefix in sections else spare, [])
            )
        for name in arrange(drafts, follow_order(drafts, record["order"])):
            _, default, generated, records = drafts[name]
            if pieces := self.edited(name, language) or generated:
                placed = record["placed"].get(name, default)
                section = sections.get(placed) or sections[spare if default == OTHER else default]
                template = format_template(pieces, self.labels[language])
                extra = {"marker": "", "records": [*records], "template": template}
                section["paragraphs"].append(self._render(name, pieces, language) | extra)
        add_numbering([*sections.values()], language)
        return [*sections.values()]

    def included_sentences(self, language: str) -> list[JsonDict]:
        """Return the sentences included in the report.

        For a submitted report these are the snapshot, with each figure's current value in ``now``.
        """
        if self.record["sent"]:
            return self.from_snapshot(self.record["sent"]["sentences"][language], language)
        sections = self.live_sections(language)
        shown = {
            name
            for section in included(sections)
            for row in section["paragraphs"]
            for name in _sentence_names(row)
        }
        # A topic has no paragraph if plan items state all its figures.
        rows = (row for section in sections for row in section["paragraphs"])
        absent = THEME_OF.keys() - {topic for row in rows for topic in topics_in(row["name"])}
        shown |= {name for name in absent if not self._is_excluded(name, THEME_OF[name].section)}
        generated = self.generated_sentences(language)
        for name in (*filter(topics_in, self.record["texts"]), *self.record["own"]):
            generated.setdefault(name, [])
        return [
            self._render(name, pieces, language)
            for name, default in generated.items()
            if name in shown and (pieces := self.edited(name, language) or default)
        ]

    def from_snapshot(self, snapshot: Sequence[JsonDict], language: str) -> list[JsonDict]:
        """Return submitted sentences or paragraphs as this caller may see them."""
        return [
            {
                **sentence,
                "figures": [self._with_current_value(figure) for figure in sentence["figures"]],
            }
            for sentence in (self._redact(sentence, language) for sentence in snapshot)
        ]

    def _redact(self, sentence: JsonDict, language: str) -> JsonDict:
        """Suppress the numbers in a submitted sentence that this caller may not see."""
        values = {figure["name"]: figure["value"] or 0 for figure in sentence["figures"]}
        hidden = {
            name: Number(None, "")
            for name, value in values.items()
            if name in self.figures and self.scope.is_suppressed(self.figures[name][0], value)
        }
        if not hidden:
            return sentence
        # A rate would give the hidden numbers away: 66.67 % is two of three.
        rates = (
            name
            for name, (figure, _) in self.figures.items()
            if name in values and (figure.denominator or figure.aggregate == RATIO)
        )
        hidden |= {name: Number(None, "%") for name in rates}
        threshold = self.context.settings.privacy_threshold
        pieces = suppress_figures(sentence["pieces"], hidden, language, threshold)
        figures = [
            {**figure, "value": None} if figure["name"] in hidden else figure
            for figure in sentence["figures"]
        ]
        text = "".join(piece["text"] for piece in pieces)
        return {**sentence, "text": text, "pieces": pieces, "figures": figures}

    @cached_property
    def previous_scope(self) -> FigureScope:
        return replace(self.scope, period=self.scope.period.year_before)

    @cached_property
    def _previous_headlines(self) -> dict[str, Number]:
        return self._numbers(self.previous_scope, {name: self.figures[name] for name in HEADLINES})

    @cached_property
    def previous_year(self) -> dict[str, Number]:
        return self.previous_of(self.figures)

    def previous_of(self, names: Collection[str]) -> dict[str, Number]:
        """Return the headlines and these figures for the same period of the previous year.

        A plan item has those of the item that it was copied from, if any. An indicator without an
        answer is left out.
        """
        earlier_plan = self.context.store.plan_items.plan(self.organisation["_id"], self.year - 1)
        originals = {copy_id(item["_id"]): item["_id"] for item in earlier_plan}
        item_ids = {item["_id"] for item in self._plan}
        definitions = {}
        for name, (figure, unit) in self.figures.items():
            if name not in names:
                continue
            if (key := figure.filters.get("ids", "")) in originals:
                filters = {**figure.filters, "ids": originals[key]}
                definitions[name] = (replace(figure, filters=filters), unit)
            elif key not in item_ids and name not in HEADLINES:
                definitions[name] = (figure, unit)
        scope = self.previous_scope
        return self._previous_headlines | {
            name: number
            for name, number in self._numbers(scope, definitions).items()
            if scope.has_answer(definitions[name][0])
        }

    @property
    def has_ended(self) -> bool:
        """Check whether the period has ended, so that the comparison is like for like."""
        return self.scope.period.last <= self.context.today.isoformat()

    @property
    def has_comparison(self) -> bool:
        """Check whether the previous year has any data to compare with."""
        if any(number.value for number in self._previous_headlines.values()):
            return True
        return any(number.value for number in self.previous_year.values())

    def _until_today(self, scope: FigureScope) -> FigureScope:
        """Cut the scope off at today, to exclude scheduled activities."""
        period = scope.period.until(self.context.today.isoformat())
        return scope if period is scope.period else replace(scope, period=period)

    def _numbers(
        self, scope: FigureScope, definitions: Mapping[str, tuple[Figure, str]]
    ) -> dict[str, Number]:
        figures = {name: figure for name, (figure, _) in definitions.items()}
        # Sessions and courses have rows before they take place, so they are counted only up to
        # today.
        scheduled = {
            name: figure
            for name, figure in figures.items()
            if figure.filters["what"] in SCHEDULED_TYPES
        }
        rest = {name: figure for name, figure in figures.items() if name not in scheduled}
        values = {**scope.compute_many(rest), **self._until_today(scope).compute_many(scheduled)}
        return {name: Number(values[name], unit) for name, (_, unit) in definitions.items()}

    def _render(self, name: str, pieces: Sequence[Piece], language: str) -> JsonDict:
        """Render a sentence or paragraph with its figures; ``left`` marks an excluded one."""
        threshold = self.context.settings.privacy_threshold
        is_edited = bool(self.edited(name, language))
        return {
            "name": name,
            "text": self.text_of(pieces, language),
            "pieces": [
                render_piece(piece, self._values, language, threshold) for piece in pieces if piece
            ],
            "reworded": is_edited,
            "left": name in self.record["left"],
            "figures": [
                {
                    "name": piece["figure"],
                    "value": fact.number.value,
                    "unit": unit_of(fact.number.unit, language),
                    "source": fact.source,
                    "lines": fact.lines,
                    # Whether the value includes counts of confidential cases.
                    "from_cases": self._counts_cases(piece["figure"]),
                    # Earlier releases linked typed numbers to figures by their value. Only a
                    # placeholder that the author typed is "explicit".
                    "linked_automatically": is_edited and "explicit" not in piece,
                }
                for piece in pieces
                if not isinstance(piece, str) and (fact := self.facts.get(piece["figure"]))
            ],
        }

    def _counts_cases(self, name: str) -> bool:
        return name in self.figures and bool(self.scope.from_cases(self.figures[name][0]))

    def _source(self, name: str) -> str:
        """Return a figure's source. An indicator is "reported" if any part of it was typed in."""
        figure = self.figures[name][0]
        if figure.filters["what"] == "reported" and self.numbers[name].value:
            return "recorded" if self.scope.is_recorded(figure) else "reported"
        if figure.filters["what"] == "learner" and self._has_classes(figure.filters.get("ids")):
            return "counted"
        return source_of(figure)

    def _has_classes(self, item_id: str | None) -> bool:
        """Check whether the learners of a plan item, or all, include some who were only counted."""
        records = self._records
        return item_id in records.material.class_sessions if item_id else bool(records.class_count)

    def _figure_url(self, figure: Figure) -> str:
        scheduled = figure.filters["what"] in SCHEDULED_TYPES
        return figure_api_url(figure, self._until_today(self.scope) if scheduled else self.scope)

    def _with_current_value(self, figure: JsonDict) -> JsonDict:
        if figure.get("from_cases") and not self.scope.handles_cases:
            return {**figure, "now": figure["value"]}  # only the rights desk sees it change
        now = self._values.get(figure["name"])
        return {**figure, "now": now.value if now else None}


def _sentence_names(paragraph: JsonDict) -> list[str]:
    """Name the sentences that stand for a paragraph: its topics, unless its author reworded it."""
    topics = topics_in(paragraph["name"])
    return topics if topics and not paragraph["reworded"] else [paragraph["name"]]
