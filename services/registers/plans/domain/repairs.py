"""Repair what was read from a plan. A repair changes proposals and styles, but never the text."""

import re
from collections.abc import Callable, Mapping, Sequence
from copy import deepcopy
from typing import Any, NamedTuple, TypedDict

from services.registers.plans.domain import document, review
from services.registers.plans.domain.document import Span, TextBlock, compact, index_of, style_of
from services.registers.plans.domain.draft_text import DraftText
from services.registers.plans.domain.measures import Measure
from services.registers.plans.domain.outline import Block, Outline, Source
from services.registers.plans.domain.outline_items import find_months, find_reviews
from services.registers.plans.domain.outline_markers import leading_marker
from services.registers.plans.domain.outline_reader import read_blocks
from services.registers.plans.domain.outline_text import fold, width_of
from services.registers.plans.domain.outline_titles import cut_title
from services.registers.plans.domain.parts import divide_range, standing_alone
from services.registers.plans.domain.proposals import proposals, stated_span
from services.registers.plans.domain.review import (
    MAX_PROPOSALS,
    Draft,
    JoinedProposal,
    NoSuchProposal,
    ProposedItem,
    ProposedTarget,
    UndoStep,
)
from services.registers.plans.domain.selected_targets import PUNCTUATION, read_selection
from shared.refusal import Conflict, Invalid

ARGUMENTS = {
    "add_item": ("block_id", "words"),
    "add_target": ("block_id", "words"),
    "split_item": ("block_id", "words"),
    "join_items": ("item", "to_item"),
    "move_target": ("target", "to_item"),
    "detach_target": ("target",),
    "restyle": ("block_id", "style"),
    "restyle_similar": (),
    "start_here": ("block_id",),
    "end_here": ("block_id",),
    "choose_part": ("part",),
    "choose_all": (),
    "undo": (),
}
"""The repairs, and the arguments that each requires."""
MAX_UNDO_STEPS = 50
_MAX_TITLE = 100
_MAX_HEADING_WIDTH = 90
_SETTINGS = ("first", "last", "is_part_chosen", "year", "end_year", "is_year_stated", "read")
_LOOK = ("kind", "level", "is_run_in")
_NUMBER = re.compile("[0-9]+(?:[,.][0-9]+)*[千万亿]*|[零一二两三四五六七八九十百千万]+")


class RepairImpossible(Invalid):
    """Raised when a repair does not fit the place that it names. The facts say why."""

    zh = "{zh}。"
    en = "{en}."


class NothingToUndo(Conflict):
    """Raised when a review has no repair left to undo."""

    zh = "没有可撤销的调整。"
    en = "There is no change to undo."


class Repair(TypedDict, total=False):
    """One of ARGUMENTS, with its arguments. ``revision`` is that of the draft that the user saw."""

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


def apply_repair(draft: Draft, repair: Repair, measures: Sequence[Measure]) -> Outcome:
    """Change the draft and record how to undo that. After an error, the draft must be discarded.

    Raises NoSuchBlock, NoSuchProposal, WordsNotFound, WordsRepeated, RepairImpossible,
    NothingToUndo.
    """
    if repair["action"] == "undo":
        outcome = _undo(draft)
    else:
        before = _state(draft)
        action: Callable[[Repair], Outcome] = getattr(
            DraftEditor(draft, measures), repair["action"]
        )
        outcome = action(repair)
        chosen = review.chosen(draft)
        if max(len(chosen["items"]), len(chosen["targets"])) > MAX_PROPOSALS:
            raise RepairImpossible(
                zh=f"一次最多核对{MAX_PROPOSALS}项工作、{MAX_PROPOSALS}个目标，其余请在保存后添加",
                en=f"A review holds up to {MAX_PROPOSALS} items and targets. Add more after saving",
            )
        after = _state(draft)
        earlier = {name: _differences(before[name], after[name]) for name in before}
        step = UndoStep(block_id=outcome.block_id, earlier=earlier, entries=[])
        draft["undo"] = [*draft["undo"], step][-MAX_UNDO_STEPS:]
    if repair["action"] != "restyle":
        draft["similar"] = {}
    draft["revision"] += 1
    return outcome


def _state(draft: Draft) -> dict[str, dict[str, Any]]:
    return {
        "items": deepcopy(draft["items"]),
        "targets": deepcopy(draft["targets"]),
        "looks": {row["id"]: [*map(row.get, _LOOK)] for row in draft["blocks"]},
        "settings": {name: draft.get(name) for name in _SETTINGS},
    }


def _differences(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    return {key: before.get(key) for key in (*before, *after) if before.get(key) != after.get(key)}


def _undo(draft: Draft) -> Outcome:
    if not draft["undo"]:
        raise NothingToUndo
    step = draft["undo"].pop()
    earlier: dict[str, Any] = step["earlier"]
    items, targets = draft["items"] | earlier["items"], draft["targets"] | earlier["targets"]
    draft["items"] = {key: item for key, item in items.items() if item}
    draft["targets"] = {key: target for key, target in targets.items() if target}
    for block in draft["blocks"]:
        if look := earlier["looks"].get(block["id"]):
            block["kind"], block["level"], block["is_run_in"] = look
    draft.update(earlier["settings"])
    return Outcome(step["block_id"])


class DraftEditor:
    """The repairs of one draft. Each of ARGUMENTS, except "undo", is a method."""

    def __init__(self, draft: Draft, measures: Sequence[Measure]) -> None:
        self._draft, self._measures, self._text = draft, measures, DraftText(draft["blocks"])
        self._blocks, self._items, self._targets = draft["blocks"], draft["items"], draft["targets"]

    def add_item(self, repair: Repair) -> Outcome:
        """Make words an item, with the targets in them and after them in their paragraph."""
        place = self._selection(repair)
        words, key = self._text.words(place.start, place.stop), self._item_before(place.start)
        title = " ".join(words.split()).strip(PUNCTUATION)
        title = title if len(title) <= _MAX_TITLE and "。" not in title else _title_of(words)
        if key and self._items[key]["position"] == place.start:
            self._items[key]["title"] = title
        else:
            key = self._new_item(place.start, words, title)
        index = self._text.index_at(place.stop - 1)
        end = place.stop if self._blocks[index]["rows"] else self._text.starts[index + 1]
        end = max(place.stop, min(end, self._next_item_position(place.start)))
        return self._give(key, self._targets_in(place.start, end))

    def split_item(self, repair: Repair) -> Outcome:
        """End the item that holds the words before them. The rest keeps the item's months."""
        start = self._selection(repair).start
        old_key = self._item_before(start)
        if not old_key or self._items[old_key]["position"] == start:
            raise RepairImpossible(
                field="words",
                zh="请在一项工作的中间，选取后一项开头的文字",
                en="Select words inside an item, where its second part begins",
            )
        old, end = self._items[old_key], self._next_item_position(start)
        block_end = self._text.starts[self._text.index_at(start) + 1]
        words = self._text.words(start, min(end, block_end))
        key = self._new_item(start, words)
        new, head = self._items[key], self._text.words(old["position"], start)
        if parts := old.get("joined"):
            old["joined"] = [part for part in parts if part["position"] < start]
            new["joined"] = [part for part in parts if part["position"] >= start]
        is_undated = not any(self._months_in(start, words))
        if is_undated:
            new["first_month"], new["last_month"] = old["first_month"], old["last_month"]
        if compact(old["title"]) not in compact(head):
            old["title"] = _title_of(head)
        later = self._targets_in(start, end)
        outcome = self._give(key, [own for own in later if self._targets[own]["item"] == old_key])
        return outcome._replace(split_from=old_key if is_undated else "")

    def join_items(self, repair: Repair) -> Outcome:
        """Let ``to_item`` take the targets and months of ``item``, which goes."""
        gone, kept = self._item(repair["item"], "item"), self._item(repair["to_item"], "to_item")
        if gone is kept:
            raise NoSuchProposal(field="to_item")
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
        place = self._selection(repair)
        if self._cuts_number(place.start) or self._cuts_number(place.stop):
            raise RepairImpossible(
                field="words", zh="数字只选中了一部分，请选全", en="Select the whole of the number"
            )
        words = " ".join(self._text.words(place.start, place.stop).split())
        before = self._clause_before(place.start)
        first, last = self._months_in(place.start, self._text.schedule_at(place.start))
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
            lambda source: place.start + len(compact(words[: source.start])),
            self._span,
            self._measures,
        )
        known = {
            self._targets[key]["amount"]: key for key in self._targets_in(place.start, place.stop)
        }
        keys = [known.get(row["amount"]) or self._adopt(row) for row in targets.values()]
        return Outcome(repair["block_id"], self._targets[keys[0]]["item"], tuple(keys))

    def move_target(self, repair: Repair) -> Outcome:
        self._target(repair)
        self._item(repair["to_item"], "to_item")
        return self._give(repair["to_item"], [repair["target"]])

    def detach_target(self, repair: Repair) -> Outcome:
        """Move a target to a new item, named by the target's words."""
        target = self._target(repair)
        return self._give(self._item_for(target), [repair["target"]])

    def restyle(self, repair: Repair) -> Outcome:
        """Change a block's style, and note the blocks that could follow it."""
        block, style = self._blocks[index_of(self._blocks, repair["block_id"])], repair["style"]
        is_level = style.startswith("heading") or (style == "prose" and block["kind"] == "heading")
        self._draft["similar"] = {
            other["id"]: style
            for other in (review.chosen_blocks(self._draft) if is_level else ())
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
        first, last = index_of(self._blocks, repair["block_id"]), self._draft["last"]
        self._choose(first, last if first <= last else len(self._blocks) - 1)
        return Outcome(repair["block_id"])

    def end_here(self, repair: Repair) -> Outcome:
        first, last = self._draft["first"], index_of(self._blocks, repair["block_id"])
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

    def propose(self, whole: Outline) -> bool:
        """Fill a new draft from the parts that are plans. Return whether all proposals fitted."""
        draft = self._draft
        if plans := [part for part in draft["parts"] if part["kind"] == "plan"]:
            draft["first"], draft["last"] = plans[0]["first"], plans[-1]["last"]
        is_complete = self._read_range() if plans else self._take(whole, 0)
        # Only the reading of the whole knows which months lost line breaks make doubtful.
        undated = {self._text.position_of(item.source) for item in whole.items if not item.months}
        for item in self._items.values():
            if item["position"] in undated:
                item["first_month"] = item["last_month"] = None
        draft["is_part_chosen"] = len(plans) < 2
        return is_complete

    @property
    def _span(self) -> Span | None:
        return Span.of(self._draft) if self._draft["is_year_stated"] else None

    def _choose(self, first: int, last: int) -> None:
        draft = self._draft
        draft["first"], draft["last"], draft["is_part_chosen"] = first, last, True
        self._read_range()
        start, end = self._text.starts[first], self._text.starts[last + 1]
        for target in self._targets.values():
            has_item = start <= self._items[target["item"]]["position"] < end
            if start <= target["position"] < end and not has_item:
                target["item"] = self._owner_of(target)

    def _read_range(self) -> bool:
        """Read each part within the chosen range as a plan of its own."""
        draft = self._draft
        outlines = {
            start: read_blocks(
                standing_alone([*map(review.outline_block, self._blocks[start:end])])
            )
            for start, end in divide_range(draft["parts"], draft["first"], draft["last"])
        }
        not_plans = {part["first"] for part in draft["parts"] if part["kind"] != "plan"}
        spans = (stated_span(outlines[start]) for start in outlines if start not in not_plans)
        if span := next(filter(None, spans), None):
            draft["year"], draft["end_year"], draft["is_year_stated"] = *span, True
        fitted = [self._take(outline, start) for start, outline in outlines.items()]
        return all(fitted)

    def _take(self, outline: Outline, first_block: int) -> bool:
        """Add the proposals of the blocks not yet read as a plan, so that repairs are kept."""
        draft, text = self._draft, self._text
        items, targets = proposals(
            outline,
            text,
            lambda source: text.position_of(source, first_block),
            stated_span(outline) or self._span,
            self._measures,
        )
        is_complete = len(items) >= len(outline.items) and len(targets) >= len(outline.targets)
        known, shown, base = self._read_blocks(), review.chosen(draft), draft["next_key"]
        draft["next_key"] += max(map(int, [*items, *targets]), default=-1) + 1
        new_items = [key for key in items if text.index_at(items[key]["position"]) not in known]
        new_targets = [
            key for key in targets if text.index_at(targets[key]["position"]) not in known
        ]
        item_room = max(MAX_PROPOSALS - len(shown["items"]), 0)
        target_room = max(MAX_PROPOSALS - len(shown["targets"]), 0)
        self._items |= {str(base + int(key)): items[key] for key in new_items[:item_room]}
        for key in new_targets[:target_room]:
            target = targets[key]
            if target["item"] not in new_items[item_room:]:
                owner = str(base + int(target["item"]))
                target["item"] = owner if owner in self._items else self._owner_of(target)
                self._targets[str(base + int(key))] = target
        covered = {*range(len(outline.blocks))} - find_reviews(outline.blocks, draft["year"])
        is_complete = (
            is_complete and len(new_items) <= item_room and len(new_targets) <= target_room
        )
        read = {first_block + index for index in covered if items and is_complete}
        draft["read"] = sorted(self._read_blocks() | read)
        return is_complete

    def _read_blocks(self) -> set[int]:
        positions = [item["position"] for item in self._items.values()]
        positions += [target["position"] for target in self._targets.values()]
        return {*self._draft["read"], *map(self._text.index_at, positions)}

    def _selection(self, repair: Repair) -> range:
        text = self._text
        place = text.find(repair["block_id"], repair["words"], repair.get("occurrence"))
        first, last = text.index_at(place.start), text.index_at(place.stop - 1)
        if first < self._draft["first"] or last > self._draft["last"]:
            raise RepairImpossible(
                field="words",
                zh="这些文字在所选计划之外，请先调整计划的起止位置",
                en="These words lie outside the plan. Change where it starts or ends first",
            )
        start = text.after_marker(place.start)
        if not (word := re.search(r"[\w“《]", compact(text.words(start, place.stop)))):
            raise RepairImpossible(
                field="words",
                zh="所选内容只有序号或标点，请选取文字",
                en="The selection has only numbering or punctuation. Select some words",
            )
        return range(text.after_marker(start + word.start()), place.stop) or place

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

    def _item_before(self, position: int) -> str:
        start = self._text.starts[self._draft["first"]]
        keys = [key for key, item in self._items.items() if start <= item["position"] <= position]
        return max(keys, key=lambda key: self._items[key]["position"], default="")

    def _next_item_position(self, position: int) -> int:
        later = (item["position"] for item in self._items.values() if item["position"] > position)
        return min([*later, self._text.starts[self._draft["last"] + 1]])

    def _targets_in(self, start: int, end: int) -> list[str]:
        return [
            key
            for key, target in self._targets.items()
            if start - target["length"] < target["position"] < end
        ]

    def _owner_of(self, target: ProposedTarget) -> str:
        """Return the item above a target, or a new one if another section lies between them."""
        if key := self._item_before(target["position"]):
            first, last = map(
                self._text.index_at, (self._items[key]["position"], target["position"])
            )
            level = self._blocks[first]["level"] or float("inf")
            if not any(0 < block["level"] <= level for block in self._blocks[first + 1 : last + 1]):
                return key
        return self._item_for(target)

    def _item_for(self, target: ProposedTarget) -> str:
        """Add an item at the start of a target's clause."""
        lead = compact(self._clause_before(target["position"]))
        return self._new_item(target["position"] - len(lead), target["words"])

    def _clause_before(self, position: int) -> str:
        start = self._text.after_marker(self._text.starts[self._text.index_at(position)])
        words = self._text.words(max(start, position - 40), position + 1)[:-1]
        return re.split(r"[，。；：、,;:\t\n]|\. ", words)[-1].strip()

    def _adopt(self, target: ProposedTarget) -> str:
        target["item"], key = self._owner_of(target), self._new_key()
        self._targets[key] = target
        return key

    def _new_key(self) -> str:
        """Take a key for good, so that values typed for an undone proposal reach no other."""
        self._draft["next_key"] += 1
        return str(self._draft["next_key"] - 1)

    def _months_in(self, position: int, words: str) -> tuple[int | None, int | None]:
        is_table = self._blocks[self._text.index_at(position)]["rows"]
        own = words.partition("\n")[0] if is_table else words
        return review.stated_months(find_months([Source(0, 0, own)]), self._span)

    def _new_item(self, position: int, words: str, title: str = "") -> str:
        key, block = self._new_key(), self._blocks[self._text.index_at(position)]
        months = self._months_in(position, words)
        first, last = (
            months if any(months) else self._months_in(position, self._text.schedule_at(position))
        )
        self._items[key] = ProposedItem(
            block=block["id"],
            title=title or _title_of(words),
            first_month=first,
            last_month=last,
            position=position,
            is_added=True,
        )
        return key

    def _give(self, item_key: str, target_keys: Sequence[str]) -> Outcome:
        for key in target_keys:
            self._targets[key]["item"] = item_key
        return Outcome(self._items[item_key]["block"], item_key, tuple(target_keys))


def _title_of(words: str) -> str:
    return " ".join(cut_title(words.replace("\t", "\n")).split()) or words[:1]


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
