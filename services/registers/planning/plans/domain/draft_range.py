"""Read the chosen range of a draft's blocks into proposals.

The blocks ``first`` to ``last`` count as the plan. When the user widens that range, only blocks
that were not read before add proposals, so her repairs survive.

An ``Outline`` numbers the blocks that were read from 0, whereas a proposal's ``position`` is an
offset in the whole text.
"""

from collections.abc import Sequence

from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.draft_items import find_or_add_item, span_of
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.measures import Measure
from services.registers.planning.plans.domain.outline import Outline
from services.registers.planning.plans.domain.outline_asides import find_reviews
from services.registers.planning.plans.domain.outline_reader import read_blocks
from services.registers.planning.plans.domain.parts import divide_range, standing_alone
from services.registers.planning.plans.domain.proposals import proposals, stated_span
from services.registers.planning.plans.domain.review import MAX_PROPOSALS, Draft


def fill_draft(draft: Draft, whole: Outline, measures: Sequence[Measure]) -> bool:
    """Fill a new draft from the parts that are plans. Return whether all proposals fitted."""
    text = DraftText(draft["blocks"])
    if plans := [part for part in draft["parts"] if part["kind"] == "plan"]:
        draft["first"] = plans[0]["first"]
        draft["last"] = plans[-1]["last"]
        is_complete = _read_range(draft, text, measures)
    else:
        is_complete = _take(draft, text, whole, 0, measures)
    # Reading the whole text drops months that are doubtful because line breaks were lost.
    # Reading a range does not, so drop them here too.
    undated = {text.position_of(item.source) for item in whole.items if not item.months}
    for item in draft["items"].values():
        if item["position"] in undated:
            item["first_month"] = item["last_month"] = None
    # With several plans in one text, the user has yet to choose.
    draft["is_part_chosen"] = len(plans) < 2
    return is_complete


def choose_range(
    draft: Draft, text: DraftText, first: int, last: int, measures: Sequence[Measure]
) -> None:
    """Make these blocks the plan, and give each of its targets an item within it."""
    draft["first"] = first
    draft["last"] = last
    draft["is_part_chosen"] = True
    _read_range(draft, text, measures)
    start = text.starts[first]
    end = text.starts[last + 1]
    for target in draft["targets"].values():
        has_item = start <= draft["items"][target["item"]]["position"] < end
        if start <= target["position"] < end and not has_item:
            target["item"] = find_or_add_item(draft, text, target)


def _read_range(draft: Draft, text: DraftText, measures: Sequence[Measure]) -> bool:
    """Read each part within the chosen range as a plan of its own."""
    outlines = {
        start: read_blocks(standing_alone([*map(review.outline_block, draft["blocks"][start:end])]))
        for start, end in divide_range(draft["parts"], draft["first"], draft["last"])
    }
    # Do not take the year from a part such as last year's review.
    not_plans = {part["first"] for part in draft["parts"] if part["kind"] != "plan"}
    spans = (stated_span(outlines[start]) for start in outlines if start not in not_plans)
    if span := next(filter(None, spans), None):
        draft["year"], draft["end_year"] = span
        draft["is_year_stated"] = True
    # Build a list first: ``all`` would stop reading at the first part that does not fit.
    fitted = [_take(draft, text, outline, start, measures) for start, outline in outlines.items()]
    return all(fitted)


def _take(
    draft: Draft, text: DraftText, outline: Outline, first_block: int, measures: Sequence[Measure]
) -> bool:
    """Add the proposals of the blocks not yet read as a plan, so that repairs are kept.

    Returns whether all of them fitted within MAX_PROPOSALS.
    """
    items, targets = proposals(
        outline,
        text,
        lambda source: text.position_of(source, first_block),
        stated_span(outline) or span_of(draft),
        measures,
    )
    is_complete = len(items) >= len(outline.items) and len(targets) >= len(outline.targets)
    known = _read_blocks(draft, text)
    shown = review.chosen(draft)
    # Each reading numbers its proposals from 0, so shift the keys past those in use.
    base = draft["next_key"]
    draft["next_key"] += max(map(int, [*items, *targets]), default=-1) + 1
    new_items = [key for key in items if text.index_at(items[key]["position"]) not in known]
    new_targets = [key for key in targets if text.index_at(targets[key]["position"]) not in known]
    item_room = max(MAX_PROPOSALS - len(shown["items"]), 0)
    target_room = max(MAX_PROPOSALS - len(shown["targets"]), 0)
    draft["items"] |= {str(base + int(key)): items[key] for key in new_items[:item_room]}
    for key in new_targets[:target_room]:
        target = targets[key]
        # Drop a target whose item found no room.
        if target["item"] not in new_items[item_room:]:
            owner = str(base + int(target["item"]))
            target["item"] = (
                owner if owner in draft["items"] else find_or_add_item(draft, text, target)
            )
            draft["targets"][str(base + int(key))] = target
    # Sections that look back stay unread, and so does everything if the reading found no items
    # or was cut short. Another range can then still propose from them.
    covered = {*range(len(outline.blocks))} - find_reviews(outline.blocks, draft["year"])
    is_complete = is_complete and len(new_items) <= item_room and len(new_targets) <= target_room
    read = {first_block + index for index in covered if items and is_complete}
    draft["read"] = sorted(_read_blocks(draft, text) | read)
    return is_complete


def _read_blocks(draft: Draft, text: DraftText) -> set[int]:
    """Return the indexes of the blocks that were read before or hold a proposal."""
    positions = [item["position"] for item in draft["items"].values()]
    positions += [target["position"] for target in draft["targets"].values()]
    return {*draft["read"], *map(text.index_at, positions)}
