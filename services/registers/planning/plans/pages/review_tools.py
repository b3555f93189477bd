"""The repairs that the review offers for a paragraph, an item or a target.

Each is a button whose value is a query string, such as "action=join_items&item=4&to_item=3".
domain/repairs.py applies it.

Callers pass the result of ``review.chosen``, whose items are in the order of the text.
"""

import re
from typing import NamedTuple
from urllib.parse import urlencode

from services.registers.planning.plans.domain.document import STYLES, compact, full_text, style_of
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.review import Draft
from shared.pages import t

CONFIRMATIONS = {
    "add_item": ("已设为工作事项。", "Item added."),
    "add_target": (
        "已把所选文字设为目标，请核对数量和指标。",
        "Target added. Check its amount and indicator.",
    ),
    "split_item": ("已拆分为两项。", "Item split."),
    "join_items": (
        "两项工作已合并，请核对名称和月份。",
        "Items joined. Check the title and months.",
    ),
    "move_target": ("目标已移到这一项。", "Target moved here."),
    "detach_target": (
        "已为这个目标单独建立一项工作。",
        "The target has been given its own plan item.",
    ),
    "restyle": ("样式已更改。", "Style changed."),
    "restyle_similar": ("同类段落已一并更改。", "Similar paragraphs changed too."),
    "start_here": ("计划从这里开始。", "The plan starts here."),
    "end_here": ("计划到这里结束。", "The plan ends here."),
    "choose_part": ("已选定这一部分。", "Part chosen."),
    "choose_all": ("已选定全文。", "Whole text chosen."),
    "undo": ("已撤销。", "Change undone."),
}
_NEARBY_ITEMS = 2
_MAX_SPLITS = 8
_SPLIT_WORDS = 20
_BREAKS = (re.compile(r"(?:[。；！？;\n]|\. )[\s”）]*"), re.compile(r"，|, "))


class RepairButton(NamedTuple):
    """A button. ``repair`` is the request that it sends, as a query string."""

    label: str
    repair: str
    is_current: bool = False


class Tools(NamedTuple):
    """The open panel of ``subject``, such as "item-3": its groups of buttons, by label.

    A paragraph also has its ``words`` to choose from, and a target all ``other_items``.
    ``with_input`` are the buttons that use those.
    """

    subject: str
    groups: dict[str, list[RepairButton]]
    with_input: tuple[RepairButton, ...] = ()
    words: str = ""
    other_items: tuple[tuple[str, str], ...] = ()


def request_for(action: str, **arguments: object) -> str:
    return urlencode({"action": action, **arguments})


def selection_choices(**arguments: str) -> tuple[RepairButton, ...]:
    return (
        RepairButton(t("设为工作事项", "Make an item"), request_for("add_item", **arguments)),
        RepairButton(t("设为目标", "Make a target"), request_for("add_target", **arguments)),
        RepairButton(t("从这里拆分", "Split here"), request_for("split_item", **arguments)),
    )


def range_choices(**arguments: str) -> list[RepairButton]:
    return [
        RepairButton(
            t("计划从这里开始", "The plan starts here"), request_for("start_here", **arguments)
        ),
        RepairButton(
            t("计划到这里结束", "The plan ends here"), request_for("end_here", **arguments)
        ),
    ]


def part_choices(draft: Draft) -> list[RepairButton]:
    """List the parts of the text and the whole of it, unless it is one plan from start to end."""
    whole = (0, len(draft["blocks"]) - 1)
    current = (draft["first"], draft["last"]) if draft["is_part_chosen"] else None
    kinds = {"review": t("（回顾）", " (review)"), "notice": t("（通知）", " (notice)"), "plan": ""}
    choices = [
        RepairButton(
            f"{index + 1}. {part['title']}{kinds[part['kind']]}",
            request_for("choose_part", part=index),
            current == (part["first"], part["last"]),
        )
        for index, part in enumerate(draft["parts"])
    ]
    everything = RepairButton(
        t("全文", "The whole text"), request_for("choose_all"), current == whole
    )
    return [*choices, everything] if choices or current != whole else []


def tools_for(subject: str, draft: Draft, titles: dict[str, str]) -> Tools | None:
    """Build a panel, if the draft still has its subject. ``titles`` names the items by key."""
    kind, _, key = subject.partition("-")
    if kind == "item" and key in draft["items"]:
        return _item_tools(key, draft, titles)
    if kind == "target" and key in draft["targets"]:
        return _target_tools(key, draft, titles)
    ids = [block["id"] for block in draft["blocks"]]
    return _block_tools(ids.index(key), draft) if kind == "block" and key in ids else None


def _block_tools(index: int, draft: Draft) -> Tools:
    block = draft["blocks"][index]
    key = block["id"]
    is_inside = draft["first"] <= index <= draft["last"]
    styles = [
        RepairButton(
            t(*label), request_for("restyle", block_id=key, style=name), name == style_of(block)
        )
        for name, label in STYLES.items()
        if not block["rows"]
    ]
    groups = {t("样式", "Style"): styles, t("范围", "Range"): range_choices(block_id=key)}
    if not is_inside:
        return Tools(f"block-{key}", groups)
    return Tools(f"block-{key}", groups, selection_choices(block_id=key), full_text(block))


def _item_tools(key: str, draft: Draft, titles: dict[str, str]) -> Tools:
    keys = [*draft["items"]]
    text = DraftText(draft["blocks"])
    index = keys.index(key)
    earlier = keys[max(index - 1, 0) : index]
    later = keys[index + 1 : index + 2]
    end = draft["items"][later[0]]["position"] if later else text.starts[draft["last"] + 1]
    groups = {
        t("与上一项合并", "Join with the item before"): [
            RepairButton(titles[other], request_for("join_items", item=key, to_item=other))
            for other in earlier
        ],
        t("与下一项合并", "Join with the next item"): [
            RepairButton(titles[other], request_for("join_items", item=other, to_item=key))
            for other in later
        ],
        t("拆分，后一项从这里开始", "Split, starting the second item at"): _splits(
            text, draft["items"][key]["position"], end
        ),
    }
    return Tools(f"item-{key}", groups)


def _splits(text: DraftText, start: int, end: int) -> list[RepairButton]:
    """Offer an item's later sentences or, if it has only one, its later clauses.

    ``start`` and ``end`` are offsets in the text without its white space, and ``text.starts`` has
    each block's offset.
    """
    # Stop before a block that is not prose, or of which only the number precedes the next item.
    for index in range(text.index_at(start) + 1, text.index_at(end - 1) + 1):
        if text.blocks[index]["kind"] != "prose" or text.after_marker(text.starts[index]) >= end:
            end = text.starts[index]
            break
    words = text.words(start, end)
    choices = list[RepairButton]()
    for pattern in _BREAKS:
        if choices:
            break
        for match in [*pattern.finditer(words)][:_MAX_SPLITS]:
            if rest := words[match.end() :][:_SPLIT_WORDS].partition("\n")[0]:
                position = start + len(compact(words[: match.end()]))
                repair = request_for(
                    "split_item",
                    block_id=text.blocks[text.index_at(position)]["id"],
                    words=rest,
                    occurrence=text.occurrence_at(position, rest),
                )
                choices.append(RepairButton(rest + "…" * (len(rest) == _SPLIT_WORDS), repair))
    return choices


def _target_tools(key: str, draft: Draft, titles: dict[str, str]) -> Tools:
    keys = [*draft["items"]]
    index = keys.index(draft["targets"][key]["item"])
    del keys[index]
    nearby = keys[max(index - _NEARBY_ITEMS, 0) : index + _NEARBY_ITEMS]
    choices = [
        RepairButton(titles[other], request_for("move_target", target=key, to_item=other))
        for other in nearby
    ]
    own = RepairButton(
        t("单列为一项", "An item of its own"), request_for("detach_target", target=key)
    )
    tools = Tools(f"target-{key}", {t("把目标移到", "Move the target to"): [*choices, own]})
    # The menu of all items is needed only if some have no button.
    if nearby == keys:
        return tools
    move = RepairButton(t("移到所选事项", "Move there"), request_for("move_target", target=key))
    others = tuple((other, titles[other]) for other in keys)
    return tools._replace(with_input=(move,), other_items=others)
