"""Assemble a work report's sections and paragraphs. The ``prose`` package has their wording.

Each chapter of the work plan that names a theme, such as 家庭教育 but not 时间安排, becomes a
section. Duties and the registers' sentences go under the item that they belong to. Only what has
no item gets one of the fixed headings.

The author's edits are stored under the names of paragraphs and sections, and views/report.py
applies them to this draft. Every name is therefore a stored key, and changing how it is made
detaches existing edits. The paragraph of a plan item or project is named by that record's id. A
section's name is OPENING, OUTLOOK, a key of SECTIONS such as "projects", or a chapter's hash from
``_chapter_name``. The titles in ``section_titles`` are not keys and can be reworded.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from services.registers.reporting.work_reports.domain.headings import theme_of, unnumbered
from services.registers.reporting.work_reports.domain.material import PlanItem
from services.registers.reporting.work_reports.domain.outline import (
    BOX,
    OPENING,
    OTHER,
    OUTLOOK,
    SECTIONS,
    SHORTCOMINGS,
)
from services.registers.reporting.work_reports.domain.pieces import Text, figure_names
from services.registers.reporting.work_reports.domain.prose import duties, topics
from services.registers.reporting.work_reports.domain.prose.opening import opening_paragraphs
from services.registers.reporting.work_reports.domain.prose.outlook import outlook_paragraphs
from services.registers.reporting.work_reports.domain.prose.plan_items import plan_item_paragraph
from services.registers.reporting.work_reports.domain.prose.projects import (
    ACTIVITIES,
    project_paragraph,
    unplanned_paragraphs,
)
from services.registers.reporting.work_reports.domain.prose.shortcomings import (
    Shortfall,
    keep_ticked,
    propose_shortfalls,
    shortcoming_paragraphs,
)
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    name_from,
)
from services.registers.reporting.work_reports.domain.themes import THEME_OF, topics_in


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
    shortfalls: Collection[str]
    """The missed targets that the author has ticked, as "<item id>.<target>"."""


class Draft:
    """The generated text in the writer's language.

    A figure that one paragraph states, after editing, is left out of the later paragraphs.
    """

    def __init__(self, writer: Writer, edits: Edits) -> None:
        self._writer = writer
        self._material = writer.material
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
        if not self._material.plan:
            fixed[ACTIVITIES] = t("活动开展情况", "Activities")
        return {OPENING: "", **chapters, **fixed, OUTLOOK: outlook}

    def paragraphs(self) -> list[DraftParagraph]:
        """Return the paragraphs in order. One with nothing to report has no pieces."""
        edits = self._edits
        plan = [
            keep_ticked(item, edits.shortfalls, self._is_reworded) for item in self._material.plan
        ]
        # Writing records the figures already stated, so each call starts with an empty set.
        writer = replace(self._writer, material=replace(self._material, plan=plan), stated=set())

        def opening(*, has_body: bool) -> list[DraftParagraph]:
            words = edits.boxes.get("opening", "").strip()
            return opening_paragraphs(
                writer, words, edits.paragraphs, edits.final_text, has_body=has_body
            )

        for paragraph in opening(has_body=False):
            writer.stated.update(figure_names(edits.final_text(paragraph)))
        if "courses.courses" in writer.stated:  # the learners are told with their courses
            writer.stated.add("courses.learners")
        body: list[DraftParagraph] = []
        for paragraph in self._work(writer):
            writer.stated.update(figure_names(edits.final_text(paragraph)))
            # One line of honours needs no heading, and closes the section before it.
            if paragraph.name == "honours" and "honours" not in edits.sections:
                body.append(paragraph._replace(section=self._last_section(body, "honours")))
            else:
                body.append(paragraph)
        body += shortcoming_paragraphs(writer, self._is_reworded, edits.boxes.get("problems", ""))
        body += outlook_paragraphs(writer, edits.paragraphs)
        if closing := writer.own_words(edits.boxes.get("closing", "")):
            section = self._last_section(body, OPENING)
            body.append(DraftParagraph(f"{BOX}closing", section, [closing]))
        has_body = edits.has_own_text or any(map(edits.final_text, body))
        return [*opening(has_body=has_body), *body]

    def shortfalls(self) -> list[Shortfall]:
        """Return the targets that were missed or are behind schedule, ticked or not."""
        return [*propose_shortfalls(self._writer, self._edits.shortfalls, self._is_reworded)]

    def _is_reworded(self, name: str) -> bool:
        return bool(self._edits.final_text(DraftParagraph(name, SHORTCOMINGS, [])))

    def _last_section(self, paragraphs: Sequence[DraftParagraph], default: str) -> str:
        """Name the last section in which one of these paragraphs has text."""
        used = {row.section for row in paragraphs if self._edits.final_text(row)}
        return next((name for name in reversed(self.section_titles()) if name in used), default)

    def _work(self, writer: Writer) -> Iterator[DraftParagraph]:
        """Write the plan's items, and then whatever they have not told."""
        material = writer.material
        edits = self._edits
        owned_duties = defaultdict(list)
        for duty in material.duties:
            owned_duties[duties.owner_of(writer, duty)].append(duty)
        registers = topics.by_owner(writer)
        # A topic stays where the author has changed it. Excluded help requests must not return.
        free = THEME_OF.keys() - {topic for name in edits.paragraphs for topic in topics_in(name)}
        if THEME_OF["help"].section in edits.excluded_sections:
            free.discard("help")
        for item in material.plan:
            has_honours = ("honour", "") in item.measured and topics.HONOURS not in writer.stated
            paragraph = plan_item_paragraph(
                writer,
                item,
                self._chapter_name(item),
                owned_duties[item.id],
                registers[item.id],
                free if has_honours else free - {"honours"},
            )
            if has_honours and "honours" in free and edits.final_text(paragraph):
                writer.stated.add(topics.HONOURS)
            yield paragraph
        for project in material.projects:
            yield project_paragraph(writer, project, owned_duties[project.id])
        yield from unplanned_paragraphs(writer, edits.paragraphs)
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
        yield from topics.topic_paragraphs(writer, edits.paragraphs, kept)

    def _chapter_name(self, item: PlanItem) -> str:
        """Return the stored name of an item's section: a hash of its unnumbered chapter heading.

        Chapters without a theme share the section "Main work", named by the hash of "". One that
        already has edits under its own name keeps that name, so that they still apply.
        """
        name = name_from(unnumbered(item.chapter))
        return name if theme_of(item.chapter) or name in self._edits.sections else name_from("")
