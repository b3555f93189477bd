"""Assemble an organisation's work report from its generated draft and the coordinator's edits.

A paragraph expands the sentence of the same name, or joins the sentences that its name lists.
Edited text replaces both the paragraph and those sentences.

``Report.record`` holds the coordinator's changes: ``texts`` (edited wording), ``own`` (added
paragraphs), ``left`` (paragraphs left out), ``placed`` (paragraphs moved to another section) and
``sent`` (the submitted snapshot).

A report leaves the office, so whatever it shows passes ``cleaner`` when it is read. Only its editor
has the texts as they were typed.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.shared_texts import build_public_cleaner
from services.registers.reporting.work_reports.domain.draft import Draft, Edits
from services.registers.reporting.work_reports.domain.help_requests import (
    reword_withheld,
    stated_part,
)
from services.registers.reporting.work_reports.domain.material import (
    unit_of,
)
from services.registers.reporting.work_reports.domain.outline import (
    BOXES,
    OPENING,
    OTHER,
    TOPIC_LABELS,
    Section,
    add_numbering,
    arrange,
    included,
    spare_section,
)
from services.registers.reporting.work_reports.domain.pieces import (
    Piece,
    figure_names,
    format_template,
    render_pieces,
    render_text,
    revive_figures,
)
from services.registers.reporting.work_reports.domain.prose.writer import DraftParagraph, Writer
from services.registers.reporting.work_reports.domain.sentences import (
    compose_sentence,
)
from services.registers.reporting.work_reports.domain.themes import (
    THEME_OF,
    follow_order,
    topics_in,
)
from services.registers.reporting.work_reports.views import basis
from services.registers.reporting.work_reports.views.material import MaterialLoader
from services.registers.reporting.work_reports.views.report_figures import ReportFigures
from services.registers.reporting.work_reports.views.snapshots import (
    read_snapshot,
    withheld_in_snapshot,
)
from shared.json_types import JsonDict
from shared.people.text_cleaner import TextCleaner
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

SHARED_TEXTS = ("text", "heading", "title", "template")
"""The keys of sections, paragraphs and cited records that have typed words."""


@dataclass(frozen=True)
class Report:
    """An organisation's annual or half-year work report, as seen by one caller."""

    organisation: OrganisationReplica
    year: int
    half: int | None
    by: Identity
    context: Context
    unsaved: Document | None = None
    """A record that stands in for the stored one."""

    @cached_property
    def scope(self) -> FigureScope:
        period = period_of(self.year, self.half)
        item_ids = frozenset(row["_id"] for row in (*self._plan, *self._projects))
        return FigureScope(self.organisation, period, self.by, self.context, item_ids)

    @cached_property
    def _plan(self) -> Sequence[Document]:
        return self.context.store.plan_items.plan(self.organisation["_id"], self.year)

    @cached_property
    def _projects(self) -> Sequence[Document]:
        period = period_of(self.year, self.half)
        return [*self.context.store.items.projects(self.organisation["_id"], period)]

    @cached_property
    def cleaner(self) -> TextCleaner:
        return build_public_cleaner({self.organisation["_id"]}, self.context)

    @cached_property
    def record(self) -> Document:
        """Return the stored edits. Parent organisations see them only after submission."""
        if self.unsaved:
            return self.unsaved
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
        successor = self.context.store.replicas.final_successor(self.organisation["_id"]) or {}
        return successor.get("path") in self.by.paths("coordinator")

    @property
    def key(self) -> str:
        return f"{self.organisation['_id']}/{self.year}/{self.half}"

    @property
    def is_own(self) -> bool:
        """Check whether the caller is a coordinator of this very organisation."""
        return self.organisation["path"] in self.by.paths("coordinator")

    @cached_property
    def _quoted_figures(self) -> set[str]:
        return {
            figure
            for name, texts in self.record["texts"].items()
            for language in texts
            for figure in figure_names(self.edited(name, language))
        }

    @cached_property
    def _records(self) -> MaterialLoader:
        """Build the loader, telling it the ids that the edited text refers to."""
        figures = self._quoted_figures
        # A figure's name starts with its record's id. Goals are kept apart, because they may belong
        # to next year's plan, whose items must not be loaded as former ones.
        goals = {name for name in figures if name.endswith(".goal")}
        goal_ids = {name.partition(".")[0] for name in goals}
        quoted_ids = {name.partition(".")[0] for name in figures - goals}
        typed = self.record["texts"].keys() - {*TOPIC_LABELS, *self.record["own"]}
        quoted_ids |= {name for name in typed if not topics_in(name)}
        return MaterialLoader(
            self.scope, self.year, self.half, self._plan, self._projects, quoted_ids, goal_ids
        )

    @cached_property
    def figures(self) -> ReportFigures:
        return ReportFigures(self.scope, self._records)

    @cached_property
    def labels(self) -> dict[str, dict[str, str]]:
        """Return the placeholder labels that edited text may use, by language and figure name."""
        labels = {language: {**names} for language, names in self.figures.labels.items()}
        for number, name in enumerate(sorted(self._quoted_figures - self.figures.values.keys()), 1):
            labels["zh"][name] = f"已不存在的数据{number}"
            labels["en"][name] = f"missing figure {number}"
        return labels

    def basis_after(self, record: Document, name: str, language: str) -> dict[str, str]:
        """Return an edited paragraph's basis, as it will be read once ``record`` is stored."""
        report = replace(self, unsaved=record)
        quoted = figure_names(report.edited(name, language))
        return basis.basis_of(report._drafts_of_edited(language)[name], quoted, report.figures)

    def outdated(self, language: str) -> dict[str, str]:
        """Map the edited paragraphs whose records have changed to the text generated today."""
        if self.record["sent"] or not self.record["texts"]:
            return {}
        texts = {
            name: self.text_of(generated.pieces, language)
            for name, generated in self._drafts_of_edited(language).items()
            if basis.is_outdated(
                self.record["bases"].get(name, {}).get(language, {}),
                generated,
                figure_names(self.edited(name, language)),
                self.figures,
            )
        }
        return self.cleaner.clean(texts)

    def paragraphs_to_check(self, language: str) -> list[JsonDict]:
        """Return the outdated paragraphs that a file would contain."""
        outdated = self.outdated(language)
        sections = included(self.live_sections(language)) if outdated else []
        return [row for part in sections for row in part["paragraphs"] if row["name"] in outdated]

    def shortfalls(self, language: str) -> list[JsonDict]:
        """Return the missed targets that the author of a draft can put into its text."""
        if self.record["sent"] or not self.is_own:
            return []
        rows = [
            {
                "name": row.name,
                "task_id": row.item.id,
                "title": row.item.title,
                "text": self.text_of(row.pieces, language),
                "lines": row.lines,
                "is_ticked": row.is_ticked,
            }
            for row in self.draft(language).shortfalls()
        ]
        return self.cleaner.clean(rows, SHARED_TEXTS)

    def _drafts_of_edited(self, language: str) -> dict[str, DraftParagraph]:
        """Return the generated paragraph that each edited one replaces, or else an empty one."""
        generated = {row.name: row for row in self.draft(language).paragraphs()}
        return {
            name: generated.get(name) or DraftParagraph(name, OTHER, [])
            for name, texts in self.record["texts"].items()
            if language in texts
        }

    def is_orphan(self, name: str) -> bool:
        """Check whether a paragraph was typed for an item or project that has left the report."""
        material = self._records.material
        return name in (*material.former_project_ids, *(item.id for item in material.former_plan))

    def generated_sentences(self, language: str) -> dict[str, list[Piece]]:
        """Compose the short sentences, which the Excel file and a submitted report contain."""
        numbers = self.figures.numbers
        return {
            sentence.name: compose_sentence(stated_part(sentence, numbers), numbers, language)
            for sentence in self.figures.worded_sentences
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
            boxes=self._boxes_to_place(language),
            shortfalls=record["shortfalls"],
        )
        figures = self.figures
        entered = {name for name, fact in figures.facts.items() if fact.source == "reported"}
        writer = Writer(self._records.material, figures.clauses, figures.values, language, entered)
        return Draft(writer, edits)

    def boxes(self, language: str) -> dict[str, str]:
        """Return the author's own words. Parent organisations read them only in the text."""
        is_readable = self.is_own or self.is_inherited
        typed = self.record["boxes"].get(language, {}) if is_readable else {}
        return {name: typed.get(name, "") for name in BOXES}

    def _boxes_to_place(self, language: str) -> dict[str, str]:
        """Leave out the opening words if the author kept them when editing the first paragraph."""
        boxes = self.boxes(language)
        first = "".join(piece for piece in self.edited("held", language) if isinstance(piece, str))
        if boxes["opening"].rstrip("，,。.") in first:
            boxes["opening"] = ""
        return boxes

    def _is_excluded(self, name: str, default_section: str) -> bool:
        section = self.record["placed"].get(name, default_section)
        return name in self.record["left"] or section in self.record["left_sections"]

    def edited(self, name: str, language: str) -> list[Piece]:
        """Return a paragraph's stored text, or [] if it is generated."""
        return revive_figures(self.record["texts"].get(name, {}).get(language, ()))

    def text_of(self, pieces: Sequence[Piece], language: str) -> str:
        return render_text(pieces, self.figures.values, language).strip()

    def live_sections(self, language: str) -> list[Section]:
        """Render all sections from live data, including empty and excluded ones."""
        if language not in self._sections:
            self._sections[language] = self._clean_sections(self._render_sections(language))
        return self._sections[language]

    def _clean_sections(self, typed: list[Section]) -> list[Section]:
        """Hide protected names, except in the editor's fields. ``has_hidden_parts`` marks where."""
        sections = self.cleaner.clean(typed, SHARED_TEXTS)
        if not self.is_own:
            return sections
        for section, original in zip(sections, typed, strict=True):
            section["title"] = original["title"]
            for row, typed_row in zip(section["paragraphs"], original["paragraphs"], strict=True):
                row["template"] = typed_row["template"]
                row["has_hidden_parts"] = row["text"] != typed_row["text"]
        return sections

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
        spare = spare_section([*sections.values()])
        for paragraph in self._ordered_paragraphs(draft, sections.keys(), spare):
            pieces = self.edited(paragraph.name, language) or paragraph.pieces
            if not pieces:
                continue
            section_name = record["placed"].get(paragraph.name, paragraph.section)
            if section_name not in sections:
                section_name = spare if paragraph.section == OTHER else paragraph.section
            rendered = self._render(paragraph.name, pieces, language) | {
                "marker": "",
                "records": [*paragraph.records],
                "template": format_template(pieces, self.labels[language]),
            }
            sections[section_name]["paragraphs"].append(rendered)
        add_numbering([*sections.values()], language)
        return [*sections.values()]

    def _ordered_paragraphs(
        self, draft: Draft, sections: Collection[str], spare: str
    ) -> list[DraftParagraph]:
        """Return the generated and the typed paragraphs, in the coordinator's order."""
        paragraphs = {paragraph.name: paragraph for paragraph in draft.paragraphs()}
        paragraphs |= {name: DraftParagraph(name, OTHER, []) for name in self.record["own"]}
        # An edit outlives its source. Its name is "<id>" or "<section>-<id>".
        for name in self.record["texts"]:
            prefix = name.partition("-")[0]
            section = prefix if prefix in sections else spare
            paragraphs.setdefault(name, DraftParagraph(name, section, []))
        order = arrange(paragraphs, follow_order(paragraphs, self.record["order"]))
        return [paragraphs[name] for name in order]

    def included_sentences(self, language: str) -> list[JsonDict]:
        """Return the sentences included in the report.

        For a submitted report these are the snapshot, with each figure's current value in ``now``.
        """
        return self.cleaner.clean(self._list_sentences(language), SHARED_TEXTS)

    def _list_sentences(self, language: str) -> list[JsonDict]:
        if self.record["sent"]:
            return self.read_submitted(self.record["sent"]["sentences"][language], language)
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
        if not self._is_excluded("volunteers", OPENING):  # the opening tells their service too
            shown.add("volunteers")
        generated = self.generated_sentences(language)
        for name in (*filter(topics_in, self.record["texts"]), *self.record["own"]):
            generated.setdefault(name, [])
        return [
            self._render(name, pieces, language)
            for name, default in generated.items()
            if name in shown and (pieces := self.edited(name, language) or default)
        ]

    def read_submitted(self, rows: Sequence[JsonDict], language: str) -> list[JsonDict]:
        """Return sentences or paragraphs of the snapshot, as this caller may read them."""
        return read_snapshot(rows, self._withheld_in_snapshot, self.figures, language)

    @cached_property
    def _withheld_in_snapshot(self) -> set[str]:
        return withheld_in_snapshot(self.record["sent"], self.figures)

    @property
    def has_ended(self) -> bool:
        """Check whether the period has ended, so that the comparison is like for like."""
        return self.scope.period.last <= self.context.today.isoformat()

    def _render(self, name: str, pieces: Sequence[Piece], language: str) -> JsonDict:
        """Render a sentence or paragraph with its figures; ``left`` is true if excluded."""
        is_edited = bool(self.edited(name, language))
        row = {
            "name": name,
            "text": self.text_of(pieces, language),
            "pieces": render_pieces(pieces, self.figures.values, language),
            "reworded": is_edited,
            "left": name in self.record["left"],
            "figures": [
                {
                    "name": piece["figure"],
                    "value": fact.number.value,
                    "unit": unit_of(fact.number.unit, language),
                    "source": fact.source,
                    "lines": fact.lines,
                    "from_cases": self.figures.counts_cases(piece["figure"]),
                    # A stored edit may have numbers that were linked to figures by their value.
                    # Only a placeholder that the author typed is "explicit".
                    "linked_automatically": is_edited and "explicit" not in piece,
                }
                for piece in pieces
                if not isinstance(piece, str) and (fact := self.figures.facts.get(piece["figure"]))
            ],
        }
        return reword_withheld(row, language)


def _sentence_names(paragraph: JsonDict) -> list[str]:
    """Name the sentences that stand for a paragraph: its topics, unless its author reworded it."""
    topics = topics_in(paragraph["name"])
    return topics if topics and not paragraph["reworded"] else [paragraph["name"]]
