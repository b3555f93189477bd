"""A plan's text with its items, and the same as an official Word document.

An item's ``unit`` is the responsible organisation, whereas a target's is its unit of measure.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby

from services.registers.context import Context
from services.registers.core.documents.domain import format_quantity
from services.registers.planning.plans.domain import Progress, document, item_blocks
from services.registers.planning.plans.domain.document import CLOSING_KINDS, ITEM, TextBlock
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.store import StoredPlan, plan_id
from services.registers.planning.plans.views.progress import long_term_plan_of, plan_of
from shared.documents.tables import Table
from shared.documents.word import OfficialDocument
from shared.pages import t
from shared.people.text_cleaner import TextCleaner
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MONTHS = "January February March April May June July August September October November December"
MONTH_NAMES = _MONTHS.split()


@dataclass(frozen=True)
class Plan:
    """An organisation's plan as one caller sees it. Its parts are loaded on first use.

    ``home`` is the organisation, ``span`` the plan's year or years, and ``by`` the caller.
    """

    home: OrganisationReplica
    span: Span
    by: Identity
    context: Context

    @property
    def stored_id(self) -> str:
        return plan_id(self.home["_id"], self.span)

    @cached_property
    def stored(self) -> StoredPlan:
        return self.context.store.plans.get(self.home, self.span)

    @cached_property
    def rows(self) -> list[tuple[Document, list[Progress]]]:
        """The items with their progress."""
        if self.span.end_year:
            return long_term_plan_of(self.home, self.span, by=self.by, context=self.context)
        return plan_of(self.home, self.span.year, by=self.by, context=self.context)

    @cached_property
    def items(self) -> dict[str, Document]:
        items = self.context.store.plans.items(self.home["_id"], self.span)
        return {item["_id"]: item for item in items}

    @cached_property
    def blocks(self) -> list[TextBlock]:
        """The text, in which every item has a place."""
        return item_blocks.with_items(self.stored["blocks"], [*self.items.values()])

    @property
    def has_text(self) -> bool:
        return document.has_text(self.stored["blocks"])

    def block(self, key: str) -> TextBlock:
        """Return a block. Raises NoSuchBlock."""
        return self.blocks[document.index_of(self.blocks, key)]

    def default_title(self, language: str) -> str:
        name = self.home["name"]
        years = self.span.label
        if language == "en":
            return f"{name}: work plan {years}"
        return f"{name}{years}年{'工作规划' if self.span.end_year else '工作计划'}"

    @property
    def title_blocks(self) -> list[TextBlock]:
        """The first run of title lines."""
        runs = groupby(document.visible(self.blocks), lambda block: block["kind"] == "title")
        return next(([*blocks] for is_title, blocks in runs if is_title), [])

    def title(self, language: str) -> str:
        return "\n".join(map(document.full_text, self.title_blocks)) or self.default_title(language)

    def block_texts(self, language: str) -> dict[str, str]:
        """Return each block's text, with a sentence for an item that has none of its own."""
        sentences = {
            row["_id"]: item_sentence(row, targets, language) for row, targets in self.rows
        }
        return {
            block["id"]: sentences.get(block["item_ids"][0], "")
            if block["kind"] == ITEM
            else document.full_text(block)
            for block in self.blocks
        }


def plan_url(organisation_id: str, span: Span, page: str = "") -> str:
    end = f"&end_year={span.end_year}" if span.end_year else ""
    return f"/desk/plan/{span.year}{page}?organisation_id={organisation_id}{end}"


def schedule_of(item: Document, language: str) -> str:
    """Format an item's months, or its years if it has several."""
    first = item["first_month"]
    last = item["last_month"]
    if item.get("end_year"):
        return Span.of(item).label + ("" if language == "en" else "年")
    if language != "en":
        return f"{first}月" if first == last else f"{first}月至{last}月"
    return " to ".join(MONTH_NAMES[month - 1] for month in dict.fromkeys((first, last)))


def item_sentence(item: Document, targets: Sequence[Progress], language: str) -> str:
    """State an item's title, time, targets and responsible organisation."""
    title = item["title"].rstrip("。.；;")
    details = [schedule_of(item, language)]
    if language == "en":
        details += [f"{row.target.en}: {row.wanted}" for row in targets]
        details += [f"responsible: {item['unit']}"] if item["unit"] else []
        return f"{title} ({'; '.join(details)})."
    if targets:
        goals = (row.target.zh + format_quantity(row.wanted, row.target.unit) for row in targets)
        details.append("目标：" + "、".join(goals))
    details += [f"责任单位：{item['unit']}"] if item["unit"] else []
    return f"{title}（{'；'.join(details)}）。"


def plan_as_docx(plan: Plan, language: str, cleaner: TextCleaner | None = None) -> bytes:
    """Render the plan as an official paper. Without a cleaner it is as typed, for Move out."""
    cleaner = cleaner or TextCleaner(lambda _: str)
    title, texts = cleaner.clean((plan.title(language), plan.block_texts(language)))
    paper = OfficialDocument(title)
    # The paper already has the whole title. Its first block stays in the body only to mark where it
    # goes, since other text may precede it.
    in_title = [block["id"] for block in plan.title_blocks]
    shown = cleaner.clean(plan.blocks, ["text"])
    body = document.paragraphs(block for block in shown if block["id"] not in in_title[1:])
    for is_closing, run in groupby(body, lambda blocks: blocks[0]["kind"] in CLOSING_KINDS):
        if is_closing:
            paper.closing([line for [block] in run for line in texts[block["id"]].splitlines()])
            continue
        for blocks in run:
            if blocks[0]["id"] in in_title:
                paper.move_title_down()
            else:
                _add_paragraph(paper, blocks, texts)
    return paper.to_bytes()


def _add_paragraph(
    paper: OfficialDocument, blocks: Sequence[TextBlock], texts: Mapping[str, str]
) -> None:
    first = blocks[0]
    if first["rows"]:
        heads, *rows = ([cell["text"] for cell in row] for row in first["rows"])
        paper.table(Table("", heads, [[*row] for row in rows]))
        for top, row in enumerate(first["rows"]):
            for left, cell in enumerate(row):
                if cell["rows"] * cell["columns"] > 1:
                    paper.merge_cells(top, left, cell["rows"], cell["columns"])
    elif first["kind"] == "addressee":
        paper.addressee(texts[first["id"]])
    elif first["kind"] == "title":
        paper.title(texts[first["id"]])
    elif first["kind"] in ("heading", "schedule") and not blocks[1:]:
        paper.heading(texts[first["id"]], _heading_level(first))
    else:
        paper.mixed_paragraph([*_runs(blocks, texts)])


def _heading_level(block: TextBlock) -> int:
    return block["level"] or (2 if block["kind"] == "schedule" else 1)


def _runs(blocks: Sequence[TextBlock], texts: Mapping[str, str]) -> Iterator[tuple[str, int]]:
    """Yield a paragraph's pieces, each with its heading level or 0 for body text."""
    for block, following in zip(blocks, [*blocks[1:], None], strict=True):
        text = document.spaced(texts[block["id"]], texts[following["id"]] if following else "")
        if block["kind"] in ("heading", "schedule"):
            yield text, _heading_level(block)
        elif block["marker"].endswith("是"):
            # Emphasise 一是 and 二是 in the font of a third-level heading.
            yield block["marker"], 3
            yield text.removeprefix(block["marker"]), 0
        else:
            yield text, 0


def month_options() -> list[tuple[str, str]]:
    return [(str(number), t(f"{number}月", name)) for number, name in enumerate(MONTH_NAMES, 1)]
