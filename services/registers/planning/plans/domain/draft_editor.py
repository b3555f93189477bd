"""The repairs of a draft, one method each. They change proposals and styles, but never the text.

Most start from words that the user selected. For example, selecting 举办讲座30场 for ``add_target``
gives the item above those words a target of 30. repairs.py records how to undo each change.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple, TypedDict

from services.registers.planning.plans.domain import document, review
from services.registers.planning.plans.domain.document import TextBlock, compact, index_of, style_of
from services.registers.planning.plans.domain.draft_items import (
    add_item_at,
    add_item_for,
    allocate_key,
    clause_before,
    find_or_add_item,
    item_before,
    months_in,
    span_of,
    title_of,
)
from services.registers.planning.plans.domain.draft_range import choose_range
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.measures import Measure
from services.registers.planning.plans.domain.outline import Block, Outline
from services.registers.planning.plans.domain.outline_markers import leading_marker
from services.registers.planning.plans.domain.outline_text import fold, width_of
from services.registers.planning.plans.domain.proposals import proposals
from services.registers.planning.plans.domain.review import (
    Draft,
    JoinedProposal,
    NoSuchProposal,
    ProposedItem,
    ProposedTarget,
)
from services.registers.planning.plans.domain.selected_targets import PUNCTUATION, read_selection
from shared.refusal import Invalid

_MAX_TITLE = 100
_MAX_HEADING_WIDTH = 90
_NUMBER = re.compile("[0-9]+(?:[,.][0-9]+)*[千万亿]*|[零一二两三四五六七八九十百千万]+")


class RepairImpossible(Invalid):
    """Raised when a repair does not fit the words that it names. The facts say why."""

    zh = "{zh}。"
    en = "{en}."


class Repair(TypedDict, total=False):
    """An action with its arguments. ``revision`` is that of the draft that the user saw.

    ``words`` is text selected in the block, and ``occurrence`` says which match is meant if it
    appears several times. ``item``, ``to_item`` and ``target`` are keys of proposals, and ``part``
    is an index in the draft's ``parts``.
    """

    action: str
    revision: int
    block_id: str
    words: str
    occurrence: int
    item: str
    to_item: str
    target: str
    style: str
    part: int


class Outcome(NamedTuple):
    """The block at which a repair took place, and the item and targets that it concerns."""

    block_id: str = ""
    item: str = ""
    targets: tuple[str, ...] = ()
    split_from: str = ""  # the item whose months ``item`` took over


class DraftEditor:
    """The repairs of one draft, which it changes in place. Each public method is an action."""

    def __init__(self, draft: Draft, measures: Sequence[Measure]) -> None:
        self._draft = draft
        self._measures = measures
        self._text = DraftText(draft["blocks"])
        self._blocks = draft["blocks"]
        self._items = draft["items"]
        self._targets = draft["targets"]

    def add_item(self, repair: Repair) -> Outcome:
        """Make words an item, with the targets in them and after them in their paragraph."""
        selection = self._selection(repair)
        words = self._text.words(selection.start, selection.stop)
        key = item_before(self._draft, self._text, selection.start)
        title = " ".join(words.split()).strip(PUNCTUATION)
        title = title if len(title) <= _MAX_TITLE and "。" not in title else title_of(words)
        if key and self._items[key]["position"] == selection.start:
            self._items[key]["title"] = title
        else:
            key = add_item_at(self._draft, self._text, selection.start, words, title)
        index = self._text.index_at(selection.stop - 1)
        end = selection.stop if self._blocks[index]["rows"] else self._text.starts[index + 1]
        end = max(selection.stop, min(end, self._next_item_position(selection.start)))
        return self._give(key, self._targets_in(selection.start, end))

    def split_item(self, repair: Repair) -> Outcome:
        """End the item that holds the words before them. The rest keeps the item's months."""
        start = self._selection(repair).start
        old_key = item_before(self._draft, self._text, start)
        if not old_key or self._items[old_key]["position"] == start:
            raise RepairImpossible(
                field="words",
                zh="请在一项工作的中间，选取后一项开头的文字",
                en="Select words inside an item, where its second part begins",
            )
        old = self._items[old_key]
        end = self._next_item_position(start)
        block_end = self._text.starts[self._text.index_at(start) + 1]
        words = self._text.words(start, min(end, block_end))
        key = add_item_at(self._draft, self._text, start, words)
        new = self._items[key]
        head = self._text.words(old["position"], start)
        # ``joined`` lists the items that ``join_items`` absorbed. Each goes to the half that holds
        # its text.
        if parts := old.get("joined"):
            old["joined"] = [part for part in parts if part["position"] < start]
            new["joined"] = [part for part in parts if part["position"] >= start]
        is_undated = not any(months_in(self._draft, self._text, start, words))
        if is_undated:
            new["first_month"] = old["first_month"]
            new["last_month"] = old["last_month"]
        if compact(old["title"]) not in compact(head):
            old["title"] = title_of(head)
        later = self._targets_in(start, end)
        outcome = self._give(key, [own for own in later if self._targets[own]["item"] == old_key])
        return outcome._replace(split_from=old_key if is_undated else "")

    def join_items(self, repair: Repair) -> Outcome:
        """Let ``to_item`` take the targets and months of ``item``, which goes."""
        gone = self._item(repair["item"], "item")
        kept = self._item(repair["to_item"], "to_item")
        if gone is kept:
            raise NoSuchProposal(field="to_item")
        # 0 stands for an unstated month. If either item lacks one, so does the joined item.
        firsts = kept["first_month"] or 0, gone["first_month"] or 0
        lasts = kept["last_month"] or 0, gone["last_month"] or 0
        kept["first_month"] = min(firsts) or None
        kept["last_month"] = max(lasts) if all(lasts) else None
        part = JoinedProposal(position=gone["position"], title=gone["title"])
        kept["joined"] = [*kept.get("joined", ()), part, *gone.get("joined", ())]
        del self._items[repair["item"]]
        own = [key for key, target in self._targets.items() if target["item"] == repair["item"]]
        return self._give(repair["to_item"], own)

    def add_target(self, repair: Repair) -> Outcome:
        """Make the quantities in some words targets of the item above them."""
        selection = self._selection(repair)
        if self._cuts_number(selection.start) or self._cuts_number(selection.stop):
            raise RepairImpossible(
                field="words", zh="数字只选中了一部分，请选全", en="Select the whole of the number"
            )
        words = " ".join(self._text.words(selection.start, selection.stop).split())
        before = clause_before(self._text, selection.start)
        schedule = self._text.schedule_at(selection.start)
        first, last = months_in(self._draft, self._text, selection.start, schedule)
        if not (read := read_selection(words, before, (last or 12) - (first or 1) + 1)):
            raise RepairImpossible(
                field="words",
                zh="请选取含有一个数量的短语，如“举办讲座30场”",
                en="Select a short phrase with one quantity, such as “hold 30 talks”",
            )
        outline = Outline((Block("prose", words),), targets=read)
        _, targets = proposals(
            outline,
            self._text,
            lambda source: selection.start + len(compact(words[: source.start])),
            span_of(self._draft),
            self._measures,
        )
        # Selecting an existing target again returns that target instead of adding a second.
        known = {
            self._targets[key]["amount"]: key
            for key in self._targets_in(selection.start, selection.stop)
        }
        keys = [known.get(row["amount"]) or self._adopt(row) for row in targets.values()]
        return Outcome(repair["block_id"], self._targets[keys[0]]["item"], tuple(keys))

    def move_target(self, repair: Repair) -> Outcome:
        """Give a target to another item, after checking that both lie in the chosen range."""
        self._target(repair)
        self._item(repair["to_item"], "to_item")
        return self._give(repair["to_item"], [repair["target"]])

    def detach_target(self, repair: Repair) -> Outcome:
        """Move a target to a new item, named by the target's words."""
        target = self._target(repair)
        return self._give(add_item_for(self._draft, self._text, target), [repair["target"]])

    def restyle(self, repair: Repair) -> Outcome:
        """Change a block's style, and note similar blocks for ``restyle_similar`` to change."""
        block = self._blocks[index_of(self._blocks, repair["block_id"])]
        style = repair["style"]
        is_level = style.startswith("heading") or (style == "prose" and block["kind"] == "heading")
        candidates = review.chosen_blocks(self._draft) if is_level else []
        self._draft["similar"] = {
            other["id"]: style
            for other in candidates
            if other is not block and style_of(other) != style and _are_alike(block, other)
        }
        document.restyle(block, style)
        return Outcome(block["id"])

    def restyle_similar(self, _: Repair) -> Outcome:
        if not (styles := self._draft["similar"]):
            raise RepairImpossible(
                zh="没有待调整的同类标题，请先调整一个标题",
                en="No similar headings are on offer. Change a heading first",
            )
        for block in self._blocks:
            document.restyle(block, styles.get(block["id"], style_of(block)))
        return Outcome(self._draft["undo"][-1]["block_id"] if self._draft["undo"] else "")

    def start_here(self, repair: Repair) -> Outcome:
        first = index_of(self._blocks, repair["block_id"])
        last = self._draft["last"]
        self._choose(first, last if first <= last else len(self._blocks) - 1)
        return Outcome(repair["block_id"])

    def end_here(self, repair: Repair) -> Outcome:
        first = self._draft["first"]
        last = index_of(self._blocks, repair["block_id"])
        self._choose(first if first <= last else 0, last)
        return Outcome(repair["block_id"])

    def choose_part(self, repair: Repair) -> Outcome:
        if repair["part"] >= len(self._draft["parts"]):
            raise NoSuchProposal(field="part")
        part = self._draft["parts"][repair["part"]]
        self._choose(part["first"], part["last"])
        return Outcome()

    def choose_all(self, _: Repair) -> Outcome:
        self._choose(0, len(self._blocks) - 1)
        return Outcome()

    def _choose(self, first: int, last: int) -> None:
        choose_range(self._draft, self._text, first, last, self._measures)

    def _selection(self, repair: Repair) -> range:
        """Return the selected words' positions, without leading numbering and punctuation."""
        text = self._text
        selection = text.find(repair["block_id"], repair["words"], repair.get("occurrence"))
        first = text.index_at(selection.start)
        last = text.index_at(selection.stop - 1)
        if first < self._draft["first"] or last > self._draft["last"]:
            raise RepairImpossible(
                field="words",
                zh="这些文字在所选计划之外，请先调整计划的起止位置",
                en="These words lie outside the plan. Change where it starts or ends first",
            )
        start = text.after_marker(selection.start)
        if not (word := re.search(r"[\w“《]", compact(text.words(start, selection.stop)))):
            raise RepairImpossible(
                field="words",
                zh="所选内容只有序号或标点，请选取文字",
                en="The selection has only numbering or punctuation. Select some words",
            )
        return range(text.after_marker(start + word.start()), selection.stop) or selection

    def _cuts_number(self, position: int) -> bool:
        """Return whether a position lies inside a number, such as 1|20 or 1.2|万."""
        text = self._text
        start = min(text.after_marker(text.starts[text.index_at(position)]), position)
        start = max(start, position - 2)
        around = fold(text.words(start, position + 2))
        return any(
            len(compact(around[: number.start()]))
            < position - start
            < len(compact(around[: number.end()]))
            for number in _NUMBER.finditer(around)
        )

    def _item(self, key: str, field: str) -> ProposedItem:
        if key not in review.chosen(self._draft)["items"]:
            raise NoSuchProposal(field=field)
        return self._items[key]

    def _target(self, repair: Repair) -> ProposedTarget:
        if repair["target"] not in review.chosen(self._draft)["targets"]:
            raise NoSuchProposal(field="target")
        return self._targets[repair["target"]]

    def _next_item_position(self, position: int) -> int:
        later = (item["position"] for item in self._items.values() if item["position"] > position)
        return min([*later, self._text.starts[self._draft["last"] + 1]])

    def _targets_in(self, start: int, end: int) -> list[str]:
        """Return the keys of the targets whose quantity overlaps these positions."""
        return [
            key
            for key, target in self._targets.items()
            if start - target["length"] < target["position"] < end
        ]

    def _adopt(self, target: ProposedTarget) -> str:
        """Add a target to the draft, with a new item if it needs one, and return its key."""
        target["item"] = find_or_add_item(self._draft, self._text, target)
        key = allocate_key(self._draft)
        self._targets[key] = target
        return key

    def _give(self, item_key: str, target_keys: Sequence[str]) -> Outcome:
        """Move the targets to the item, and return that as the repair's outcome."""
        for key in target_keys:
            self._targets[key]["item"] = item_key
        return Outcome(self._items[item_key]["block"], item_key, tuple(target_keys))


def _numbering(block: TextBlock) -> str:
    marker = leading_marker(f"{block['marker']} {block['text']}") if block["marker"] else None
    return marker.style if marker else ""


def _are_alike(block: TextBlock, other: TextBlock) -> bool:
    """Return whether two blocks are numbered in the same way, and both could be headings."""
    if block["rows"] or other["rows"] or _numbering(block) != _numbering(other):
        return False
    if other["kind"] == "heading":
        return bool(block["marker"]) or style_of(block) == style_of(other)
    is_open = not other["text"].endswith((*"。；.;",))
    if style_of(other) != "prose" or width_of(other["text"]) > _MAX_HEADING_WIDTH:
        return False
    if block["marker"]:
        return is_open or block["kind"] != "heading"
    return is_open and style_of(block) == "prose" and not other["is_run_in"]
