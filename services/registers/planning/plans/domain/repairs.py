"""Apply a repair to a draft, and undo it.

For example, {"action": "join_items", "item": "4", "to_item": "3"} gives item 3 the targets and
months of item 4. ``DraftEditor`` makes the change. The values that it replaced are found by
comparing the draft before and after, and are kept as a step to undo.
"""

from collections.abc import Callable, Mapping, Sequence
from copy import deepcopy
from typing import Any

from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.draft_editor import (
    DraftEditor,
    Outcome,
    Repair,
    RepairImpossible,
)
from services.registers.planning.plans.domain.measures import Measure
from services.registers.planning.plans.domain.review import (
    MAX_PROPOSALS,
    Draft,
    UndoStep,
)
from shared.refusal import Conflict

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
# The keys of the draft and of each block that undo restores, besides the proposals. ``read`` lists
# the blocks whose proposals have already been read.
_SETTINGS = ("first", "last", "is_part_chosen", "year", "end_year", "is_year_stated", "read")
_LOOK = ("kind", "level", "is_run_in")


class NothingToUndo(Conflict):
    zh = "没有可撤销的调整。"
    en = "There is no change to undo."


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
        # The review page fills ``entries`` afterwards, with the form values that the repair
        # changed.
        step = UndoStep(block_id=outcome.block_id, earlier=earlier, entries=[])
        draft["undo"] = [*draft["undo"], step][-MAX_UNDO_STEPS:]
    # The offer to restyle similar blocks lasts only until the next repair.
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
    """Return the old value of each changed key. None marks an added key, which undo removes."""
    return {key: before.get(key) for key in (*before, *after) if before.get(key) != after.get(key)}


def _undo(draft: Draft) -> Outcome:
    if not draft["undo"]:
        raise NothingToUndo
    step = draft["undo"].pop()
    earlier: dict[str, Any] = step["earlier"]
    items = draft["items"] | earlier["items"]
    targets = draft["targets"] | earlier["targets"]
    draft["items"] = {key: item for key, item in items.items() if item}
    draft["targets"] = {key: target for key, target in targets.items() if target}
    for block in draft["blocks"]:
        if look := earlier["looks"].get(block["id"]):
            block["kind"], block["level"], block["is_run_in"] = look
    draft.update(earlier["settings"])
    return Outcome(step["block_id"])
