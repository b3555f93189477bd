"""Assemble a work report's sections and paragraphs. The ``prose`` package has their wording.

Each chapter of the work plan that names a theme, such as 家庭教育 but not 时间安排, becomes a
section. ``turn`` is a paragraph's index, which varies its phrasing.

The author's edits are stored under the names of paragraphs and sections, and views/report.py
applies them to this draft. Every name is therefore a stored key, and changing how it is made
detaches existing edits. The paragraph of a plan item or project is named by that record's id. A
section's name is OPENING, OUTLOOK, a key of SECTIONS such as "projects", or a chapter's hash from
``_chapter_name``. The titles in ``section_titles`` are not keys and can be reworded.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from services.registers.work_reports.domain.headings import theme_of, unnumbered
from services.registers.work_reports.domain.material import Material, PlanItem
from services.registers.work_reports.domain.outline import OPENING, OTHER, OUTLOOK, SECTIONS
from services.registers.work_reports.domain.pieces import Number, Text
from services.registers.work_reports.domain.prose.opening import opening_paragraphs
from services.registers.work_reports.domain.prose.outlook import outlook_paragraphs
from services.registers.work_reports.domain.prose.plan_items import note_stated, plan_item_paragraph
from services.registers.work_reports.domain.prose.projects import (
    category_paragraph,
    project_paragraph,
)
from services.registers.work_reports.domain.prose.shortcomings import shortcoming_paragraphs
from services.registers.work_reports.domain.prose.topics import topic_paragraphs
from services.registers.work_reports.domain.prose.writer import DraftParagraph, Writer, name_from
from services.registers.work_reports.domain.sentences import Sentence


class Edits(NamedTuple):
    """The author's changes, as far as the generated text depends on them.

    Changed paragraphs and sections are not regrouped, so that the changes still apply.
    """

    paragraphs: Collection[str]
    """The paragraphs that were edited, moved to another section or excluded."""
    sections: Collection[str]
    """The sections that were renamed, excluded or given a paragraph."""
    excluded_sections: Collection[str]
    has_own_text: bool
    """Whether the report includes a paragraph that its author added."""
    final_text: Callable[[DraftParagraph], Text]
    """Gives a paragraph's text after editing, or none if it is excluded."""
    boxes: Mapping[str, str]
    """The author's own words for the opening, the problems and the closing, or ""."""


class Draft:
    """The generated text in one language. ``numbers`` has the names given in ``material.py``.

    A figure that a plan item's paragraph states is left out of the later paragraphs.
    """

    def __init__(
        self,
        material: Material,
        sentences: Sequence[Sentence],
        numbers: Mapping[str, Number],
        language: str,
        edits: Edits,
    ) -> None:
        by_name = {sentence.name: sentence for sentence in sentences}
        self._writer = Writer(material, by_name, numbers, language)
        self._material = material
        self._edits = edits

    def section_titles(self) -> dict[str, str]:
        """Return every section's unnumbered title by name, in the default order."""
        t = self._writer.t
        year = self._material.year + 1
        outlook = t(f"{year}年工作打算", f"Plans for {year}")
        if self._material.half == 1:
            outlook = t("下半年工作打算", "Plans for the second half")
        chapters = {
            self._chapter_name(item): theme_of(item.chapter) or t("主要工作开展情况", "Main work")
            for item in (*self._material.plan, *self._material.former_plan)
        }
        fixed = {name: t(*title) for name, title in SECTIONS.items()}
        return {OPENING: "", **chapters, **fixed, OUTLOOK: outlook}

    def paragraphs(self) -> list[DraftParagraph]:
        """Return the paragraphs in order. One with nothing to report has no pieces."""
        # Writing records the figures already stated, so each call starts with an empty set.
        writer = replace(self._writer, stated=set())
        body = [*self._body(writer)]
        has_body = self._edits.has_own_text or any(map(self._edits.final_text, body))
        return [*opening_paragraphs(writer, has_body=has_body), *body]

    def _body(self, writer: Writer) -> Iterator[DraftParagraph]:
        material = self._material
        for turn, item in enumerate(material.plan):
            paragraph = plan_item_paragraph(writer, item, self._chapter_name(item), turn)
            note_stated(writer, item, self._edits.final_text(paragraph))
            yield paragraph
        for turn, project in enumerate(material.projects):
            yield project_paragraph(writer, project, turn)
        for turn, name in enumerate(material.categories):
            yield category_paragraph(writer, name, turn)
        # A former item or project was cancelled or moved away, but the author's text refers to
        # it. Its DraftParagraph(name, section, pieces) is an empty placeholder. If text is stored
        # under that name, the caller shows it in this section. Otherwise nothing is shown.
        for item in material.former_plan:
            yield DraftParagraph(item.id, self._chapter_name(item), [])
        for key in material.former_project_ids:
            yield DraftParagraph(key, "projects", [])
        # Folding (themes.py) moves a "care" or "building" section with under three figures into
        # one shared paragraph of OTHER (其他工作), unless it would be alone there. ``kept`` names
        # the sections that must not be folded: normally those that the author changed. If she has
        # excluded OTHER, it names them all, since folded figures would vanish with that section.
        kept = SECTIONS if OTHER in self._edits.excluded_sections else self._edits.sections
        yield from topic_paragraphs(writer, self._edits.paragraphs, kept)
        yield from shortcoming_paragraphs(writer)
        yield from outlook_paragraphs(writer, self._edits.paragraphs)

    def _chapter_name(self, item: PlanItem) -> str:
        """Return the stored name of an item's section: a hash of its unnumbered chapter heading.

        Chapters without a theme share the section "Main work", named by the hash of "". One that
        already has edits under its own name keeps that name, so that they still apply.
        """
        name = name_from(unnumbered(item.chapter))
        return name if theme_of(item.chapter) or name in self._edits.sections else name_from("")
