"""Edit a plan's text. Each command changes single blocks of the latest version.

Plan items are separate records, and a block's ``item_ids`` names those shown beside it. An item
without text has a placeholder block of the kind ITEM. The items of a long-term plan, which has an
``end_year``, need no months.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import count
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS, new_item_values
from services.registers.planning.plans.domain import document, editing, item_blocks
from services.registers.planning.plans.domain.document import ITEM, TextBlock, index_of
from services.registers.planning.plans.domain.editing import NoEarlierText, TableShapeWrong
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.domain.targets import ItemNotInPlan
from services.registers.planning.plans.store import StoredPlan
from services.registers.planning.plans.views.document import Plan
from shared.cases import CaseRepository
from shared.cases.refusals import FieldMissing
from shared.ids import command_id, id_from
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


class BlockChange(TypedDict, total=False):
    """New values of a block. ``cells`` has the texts of a table's full grid.

    ``add_row`` is the index of the row below which to add one, and ``remove_row`` that of the row
    to remove. Both count from 0.
    """

    marker: str
    text: str
    style: str
    cells: list[list[str]]
    add_row: int
    remove_row: int


class ItemChoice(TypedDict, total=False):
    """An item of the plan, or the title and months of a new one."""

    task_id: str
    title: str
    first_month: int
    last_month: int


@dataclass(frozen=True)
class PlanEditor:
    """The commands on one plan. Each is a transaction, and does nothing when it is retried."""

    home: OrganisationReplica
    span: Span
    by: Identity
    context: Context

    def add(self, text: str, style: str, after: str | None) -> str:
        """Add a block for each line, after a block or at the end of the body. Return the first id.

        Raises NoSuchBlock, PlanTooLong.
        """
        command = command_id()

        def change(plan: StoredPlan, _: ClientSession) -> None:
            blocks = plan["blocks"]
            lines = filter(None, map(str.strip, text.splitlines()))
            added = [
                document.new_block(key, "prose", line)
                for line, key in zip(lines, block_ids(command), strict=False)
            ]
            for block in added:
                document.restyle(block, style)
            # Without a place, a signature or date (CLOSING_KINDS) goes last, a title first, and
            # anything else before the signature.
            if after:
                end = document.end_of_paragraph(blocks, index_of(blocks, after))
            else:
                end = (
                    len(blocks) if style in document.CLOSING_KINDS else document.end_of_body(blocks)
                )
            end = 0 if style == "title" and not after else end
            blocks[end:end] = added

        self._write(change)
        return next(block_ids(command))

    def edit(self, key: str, values: BlockChange, direction: str | None = None) -> None:
        """Change a block, and then move it "up" or "down" if a direction is given.

        Raises NoSuchBlock, TableShapeWrong, NoSuchRow, RowNotEmpty, CannotMove, PlanTooLong.
        """

        def change(plan: StoredPlan, _: ClientSession) -> None:
            _apply(plan["blocks"][index_of(plan["blocks"], key)], values)
            if direction:
                editing.move(plan["blocks"], key, is_up=direction == "up")

        self._write(change)

    def remove(self, key: str) -> None:
        """Remove a block. Its items stay in the plan. Raises NoSuchBlock."""
        self._write(lambda plan, _: editing.remove(plan["blocks"], key))

    def restore(self, key: str) -> None:
        """Put a removed block back in its place. Raises NoSuchBlock."""

        def change(plan: StoredPlan, _: ClientSession) -> None:
            blocks = plan["blocks"]
            block = blocks[index_of(blocks, key, is_removed=True)]
            # An item that has since been attached to another text stays there.
            elsewhere = item_blocks.items_beside_text(blocks)
            block["item_ids"] = [item for item in block["item_ids"] if item not in elsewhere]
            block["is_removed"] = False

        self._write(change)

    def restore_earlier(self) -> None:
        """Exchange the text with the one that it replaced. Raises NoEarlierText."""

        def change(plan: StoredPlan, _: ClientSession) -> None:
            if not document.has_text(plan["earlier_blocks"]):
                raise NoEarlierText
            replaced_blocks = plan["blocks"]
            plan["blocks"] = plan["earlier_blocks"]
            plan["earlier_blocks"] = replaced_blocks

        self._write(change)

    def attach_item(self, key: str, choice: ItemChoice) -> str:
        """Put a new or existing item beside a block, and return the item's id.

        Raises NoSuchBlock, ItemNotInPlan, FieldMissing, EndMonthBeforeStart.
        """
        item_id = choice.get("task_id") or command_id()

        def change(plan: StoredPlan, session: ClientSession) -> None:
            blocks = plan["blocks"]
            index = index_of(blocks, key)
            if blocks[index]["kind"] == ITEM:
                raise FieldMissing(field="text")
            if not choice.get("task_id"):
                values = {
                    **self._new_item(choice),
                    "chapter": item_blocks.chapter_at(blocks, index),
                }
                CaseRepository(TASKS, self.context, session).create(
                    new_item_values(values, self.home, self.span), by=self.by, case_id=item_id
                )
            elif item_id not in {item["_id"] for item in self._items(session)}:
                raise ItemNotInPlan(field="task_id")
            # Detach the item from any other text. ``_write`` drops its placeholder.
            for block in blocks:
                if block["kind"] != ITEM:
                    block["item_ids"] = [other for other in block["item_ids"] if other != item_id]
            blocks[index]["item_ids"].append(item_id)

        self._write(change)
        return item_id

    def _new_item(self, choice: ItemChoice) -> Document:
        required = ("title",) if self.span.end_year else ("title", "first_month", "last_month")
        values = {name: choice.get(name) for name in required}
        for name, value in values.items():
            if not value:
                raise FieldMissing(field=name)
        return values

    def _items(self, session: ClientSession) -> list[Document]:
        return self.context.store.plans.items(self.home["_id"], self.span, session)

    def _write(self, change: Callable[[StoredPlan, ClientSession], None]) -> None:
        """Apply a change in a transaction. Renaming a chapter also updates its items.

        ``with_items`` adds and drops placeholders. It runs before the change, because the page
        shows placeholders that may not be stored yet, and again afterwards. ``labels`` maps old
        chapter names to new ones.
        """
        self.by.must_reach("organiser", self.home["path"])
        plans = self.context.store.plans

        def write(session: ClientSession) -> None:
            plan = plans.get(self.home, self.span, session)
            if not is_retry(plan):
                plan["blocks"] = item_blocks.with_items(plan["blocks"], self._items(session))
                chapters = item_blocks.chapters(plan["blocks"])
                change(plan, session)
                labels = {
                    chapters[key]: label
                    for key, label in item_blocks.chapters(plan["blocks"]).items()
                    if chapters.get(key, label) != label
                }
                plans.rename_chapters(self._items(session), labels, session)
                plan["blocks"] = item_blocks.with_items(plan["blocks"], self._items(session))
                editing.check_size(plan["blocks"])
                plans.save(plan, session)

        self.context.store.transaction(write)


def block_ids(command: str) -> Iterator[str]:
    """Yield the ids of the blocks that a command creates."""
    return (id_from("block", command, str(number)) for number in count())


def _apply(block: TextBlock, values: BlockChange) -> None:
    cells = values.get("cells")
    if cells is not None or (block["rows"] and values.get("text")):
        if not cells or [*map(len, cells)] != [*map(len, block["rows"])]:
            raise TableShapeWrong(field="cells")
        for row, texts in zip(block["rows"], cells, strict=True):
            for cell, text in zip(row, texts, strict=True):
                cell["text"] = text
    if "add_row" in values:
        editing.add_row(block, values["add_row"])
    if "remove_row" in values:
        editing.remove_row(block, values["remove_row"])
    if block["rows"] or (block["kind"] == ITEM and not values.get("text")):
        return
    if block["kind"] == ITEM:
        block["kind"] = "prose"
    block["marker"] = values.get("marker", block["marker"])
    block["text"] = values.get("text", block["text"])
    if not document.full_text(block):
        raise FieldMissing(field="text")
    document.restyle(block, values.get("style") or document.style_of(block))


def editor_of(plan: Plan) -> PlanEditor:
    return PlanEditor(plan.home, plan.span, plan.by, plan.context)
