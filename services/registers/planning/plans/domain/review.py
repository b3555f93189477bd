"""A plan under review: the proposals read from its text, and a coordinator's decisions on them.

Importing a text creates a ``Draft``. From 举办讲座30场 it proposes an item with a target of 30
sessions. The user may repair the reading, and then confirms proposals in ``Decisions``. Proposals
are keyed by numbers written as strings.
"""

import re
from collections.abc import Iterable
from datetime import datetime
from typing import Any, NotRequired, TypedDict, cast

from services.registers.planning.plans.domain.document import (
    TableCell,
    TextBlock,
    compact,
    full_text,
    new_block,
)
from services.registers.planning.plans.domain.outline import (
    MAX_TITLE_LENGTH,
    Block,
    BlockKind,
    Cell,
    Months,
)
from services.registers.planning.plans.domain.parts import Part
from services.registers.planning.plans.domain.spans import Span
from shared.refusal import Conflict, Invalid, NotFound

MAX_PROPOSALS = 500
"""The most items, and the most targets, of one review. Its form must fit into one request."""
_CLAUSE_END = re.compile(r"[，。；：！？\n]|[,.;:] ")


class NoSuchDraft(NotFound):
    zh = "找不到这份待核对的计划，可能已过期。请重新粘贴或上传。"
    en = (
        "The plan that you were checking was not found, and may have expired. Paste or upload it "
        "again."
    )


class DraftSaved(Conflict):
    zh = "这份计划已经保存，请在计划页面上修改。"
    en = "This plan has already been saved. Edit it on its page."


class DraftChanged(Conflict):
    zh = "这份计划刚被同事或在另一个窗口调整过，请核对后再操作一次。"
    en = "This review was just changed by a colleague or in another window. Check it and try again."


class PartNotChosen(Invalid):
    zh = "文中有几份计划，请先选定一份，或选“全文”。"
    en = "The text holds several plans. Choose one, or the whole text."


class PlanHasText(Conflict):
    zh = "{years}年已有计划正文。请确认是否替换，或另选年度。"
    en = "The {years} plan already has a text. Confirm that you want to replace it, or pick a year."


class MonthsMissing(Invalid):
    zh = "有{count}项工作的起止月份不全，如“{title}”。请选择月份，或确认按年初至年底安排。"
    en = (
        "Items without a start or end month: {count}, such as “{title}”. "
        "Choose their months, or confirm January and December."
    )


class NoSuchProposal(Invalid):
    zh = "找不到这项工作或目标，请刷新页面后再试。"
    en = "This item or target was not found. Reload the page and try again."


class ItemNotConfirmed(Invalid):
    zh = "您勾选了“{title}”的目标，但没有勾选这项工作。请一并勾选，或取消勾选它的目标。"
    en = (
        "You ticked a target of “{title}” but not the item itself. Tick the item, or untick the "
        "target."
    )


class JoinedProposal(TypedDict):
    """A proposed item that became a part of another."""

    position: int
    title: str


class ProposedItem(TypedDict):
    """A proposed item beside the block with the id ``block``. Months are None unless stated."""

    block: str
    title: str
    first_month: int | None
    last_month: int | None
    position: int  # where its words begin; see draft_text.py
    is_added: bool  # by a repair
    joined: NotRequired[list[JoinedProposal]]


class ProposedTarget(TypedDict):
    """A proposed target of the item with the key ``item``.

    ``measure`` is a key of TARGETS or of an indicator, or empty if none clearly fits.
    ``new_kind`` is then the kind of an indicator named ``subject``, if one could be defined.
    ``yearly_amount`` is the stated amount if ``amount`` multiplies it by the plan's years.
    """

    item: str
    words: str
    subject: str
    unit: str
    amount: float
    measure: str
    new_kind: str
    yearly_amount: float | None
    position: int  # of its quantity, which has ``length`` characters
    length: int


class EntryChange(TypedDict):
    """A field of the page that a repair filled in. None stands for its proposed value."""

    name: str
    before: str | None
    after: str | None


class UndoStep(TypedDict):
    """The block of a repair, and the values that it replaced: None for a proposal that it added.

    ``earlier`` has the groups "items" and "targets" (by key), "looks" (styles, by block id) and
    "settings" (by the draft's field name).
    """

    block_id: str
    earlier: dict[str, dict[str, Any]]
    entries: list[EntryChange]


class RepairState(TypedDict):
    """The progress of a review. Proposals outside the blocks ``first`` to ``last`` lie dormant."""

    parts: list[Part]
    first: int
    last: int
    is_part_chosen: bool  # False while the text holds several plans and nobody has picked one
    read: list[int]  # the blocks that were read as a plan, and are not read again
    # The next proposal's key. Undo does not lower it, so no key is ever reused.
    next_key: int
    revision: int
    undo: list[UndoStep]
    similar: dict[str, str]  # the style on offer for the blocks like the one just changed
    entries: list[list[str]]  # names and values that were typed into the page before a repair


class Draft(RepairState):
    """A plan that was read and awaits its review.

    ``notes`` holds [Chinese, English] pairs about the file, such as pictures that were not read.
    ``commands`` holds the latest command ids, by which a retry is recognised. ``end_year`` is None
    for an annual plan.
    """

    _id: str
    organisation_id: str
    year: int
    end_year: int | None
    is_year_stated: bool
    blocks: list[TextBlock]
    items: dict[str, ProposedItem]
    targets: dict[str, ProposedTarget]
    notes: list[list[str]]
    is_saved: bool
    at: datetime
    commands: list[str]


class ConfirmedItem(TypedDict):
    title: str
    first_month: int | None
    last_month: int | None


class NewIndicator(TypedDict):
    name: str
    unit: str
    kind: str


class ConfirmedTarget(TypedDict):
    """A target in one of the existing measures, or in an indicator that saving defines."""

    amount: float
    measure: NotRequired[str]
    new_indicator: NotRequired[NewIndicator]


class Decisions(TypedDict):
    """The result of a review. Proposals that it does not name remain plain text.

    ``replace`` agrees to replace the year's existing text. ``whole_year`` accepts January and
    December for missing months. ``only_part`` saves only the chosen range of the text. ``styles``
    maps block ids to new styles.
    """

    year: int
    end_year: int | None
    replace: bool
    whole_year: bool
    only_part: bool
    revision: int | None
    styles: dict[str, str]
    items: dict[str, ConfirmedItem]
    targets: dict[str, ConfirmedTarget]


def stored_block(key: str, block: Block) -> TextBlock:
    stored = new_block(key, block.kind, block.text)
    stored["marker"] = block.marker
    stored["level"] = block.level
    stored["is_run_in"] = block.is_run_in
    stored["rows"] = [
        [TableCell(text=cell.text, columns=cell.columns, rows=cell.rows) for cell in row]
        for row in block.rows
    ]
    return stored


def outline_block(block: TextBlock) -> Block:
    rows = tuple(tuple(Cell(**cell) for cell in row) for row in block["rows"])
    kind = cast(BlockKind, block["kind"])
    return Block(kind, block["text"], block["marker"], block["level"], block["is_run_in"], rows)


def short_title(text: str) -> str:
    """Return the first clause of a text, as the starting point for an item's title."""
    return _CLAUSE_END.split(text.strip(), maxsplit=1)[0][:MAX_TITLE_LENGTH] or text[:1]


def stated_months(months: Months | None, span: Span | None) -> tuple[int | None, int | None]:
    """Return the first and last month, as far as they lie in the plan's first year."""
    if not months or months.year not in (None, span and span.year):
        return None, None
    return months.first, None if months.ends_next_year else months.last


def unrepaired(block_count: int) -> RepairState:
    """Return the initial state of a review, with the whole text chosen."""
    return RepairState(
        parts=[],
        first=0,
        last=block_count - 1,
        is_part_chosen=True,
        read=[],
        next_key=0,
        revision=0,
        undo=[],
        similar={},
        entries=[],
    )


def check_open(draft: Draft, revision: int | None) -> None:
    """Require an unsaved draft, at the given revision if any. Raises DraftSaved, DraftChanged."""
    if draft["is_saved"]:
        raise DraftSaved
    if revision not in (None, draft["revision"]):
        raise DraftChanged


def chosen_blocks(draft: Draft) -> list[TextBlock]:
    return draft["blocks"][draft["first"] : draft["last"] + 1]


def chosen(draft: Draft) -> Draft:
    """Return the draft with only the proposals of its chosen range, in the order of the text."""
    lengths = [len(compact(full_text(block))) for block in draft["blocks"]]
    inside = range(sum(lengths[: draft["first"]]), sum(lengths[: draft["last"] + 1]))
    items = sorted(draft["items"].items(), key=lambda row: (row[1]["position"], int(row[0])))
    targets = sorted(draft["targets"].items(), key=lambda row: (row[1]["position"], int(row[0])))
    view = draft.copy()
    view["items"] = {key: item for key, item in items if item["position"] in inside}
    view["targets"] = {
        key: target
        for key, target in targets
        if target["position"] in inside and target["item"] in view["items"]
    }
    return view


def months_of(item: ConfirmedItem) -> tuple[int, int]:
    """Return an item's months, with January and December for those that it leaves open."""
    return item["first_month"] or 1, item["last_month"] or 12


def check_months(items: Iterable[ConfirmedItem]) -> None:
    """Require every item to state both months. Raises MonthsMissing."""
    if titles := [row["title"] for row in items if not (row["first_month"] and row["last_month"])]:
        raise MonthsMissing(field="whole_year", count=len(titles), title=titles[0])
