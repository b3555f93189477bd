"""The problems: the targets that were missed or are behind schedule, and the author's own words.

培训计划举办2期，实际举办1期。
石桥村尚未建立服务队。

Records may be incomplete, so each such target is only proposed until the author ticks it.
"""

import re
from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import NamedTuple

from services.registers.planning.plans.domain import Progress
from services.registers.reporting.work_reports.domain.indicators import wording_of
from services.registers.reporting.work_reports.domain.material import PlanItem
from services.registers.reporting.work_reports.domain.outline import BOX, SHORTCOMINGS
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.plan_items import heading_of
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    cite,
    quote,
)

_MAX_VILLAGES = 5
_MARKER = re.compile(r"^\s*(?:[一二三四五六七八九十]+[是、]|\d+(?:、|[.．](?!\d)))")
_COUNTED = {
    "sessions": ("开展", "活动"),
    "people": ("服务", "群众"),
    "courses": ("举办", "培训"),
    "learners": ("培训", ""),
    "volunteers": ("组织", "志愿者"),
    "honours": ("表彰", "志愿者"),
}
"""The Chinese verb and object of each counted target."""
IsReworded = Callable[[str], bool]
"""Tells whether the report has the author's own text under a paragraph's name."""


class Shortfall(NamedTuple):
    """A missed target with its sentence. ``lines`` is the API URL of its records."""

    name: str
    item: PlanItem
    pieces: Text
    lines: str
    is_ticked: bool


def propose_shortfalls(
    writer: Writer, ticked: Collection[str], is_reworded: IsReworded
) -> Iterator[Shortfall]:
    for item in writer.material.plan:
        admitted = keep_ticked(item, ticked, is_reworded).targets
        for target in item.targets:
            if target.behind:
                pieces = _shortfalls(writer, replace(item, targets=[target]))
                name = f"{item.id}.{target.name}"
                yield Shortfall(name, item, pieces, target.lines, target in admitted)


def keep_ticked(item: PlanItem, ticked: Collection[str], is_reworded: IsReworded) -> PlanItem:
    """Return the item with only its ticked targets as behind.

    A paragraph that the author has reworded without ticking any stands for all of them.
    """
    names = {row.name for row in item.targets if f"{item.id}.{row.name}" in ticked}
    if not names and is_reworded(_paragraph_name(item, is_reworded)):
        return item
    targets = [row if row.name in names else row._replace(behind=0) for row in item.targets]
    return replace(item, targets=targets)


def _paragraph_name(item: PlanItem, is_reworded: IsReworded) -> str:
    """Name an item's paragraph. A reworded "missed" or "behind" holds all such items."""
    joined = "missed" if item.is_due else "behind"
    return joined if is_reworded(joined) else f"missed-{item.id}"


def shortcoming_paragraphs(
    writer: Writer, is_reworded: IsReworded, own_words: str
) -> Iterator[DraftParagraph]:
    """Write the items' shortfalls, and then a paragraph for each line of the author's own words."""
    material = writer.material
    groups: dict[str, list[PlanItem]] = {"missed": [], "behind": []}
    groups |= {f"missed-{item.id}": [] for item in (*material.plan, *material.former_plan)}
    for item in material.plan:
        if any(target.behind for target in item.targets):
            groups[_paragraph_name(item, is_reworded)].append(item)
    for name, items in groups.items():
        text = [piece for item in items for piece in _shortfalls(writer, item)]
        yield DraftParagraph(name, SHORTCOMINGS, text, [*map(cite, items)])
    lines = (_MARKER.sub("", line) for line in re.split(r"\n|(?<=[。；])(?=.是)", own_words))
    for number, line in enumerate(filter(str.strip, lines), 1):
        yield DraftParagraph(f"{BOX}problems-{number}", SHORTCOMINGS, [writer.own_words(line)])


def _shortfalls(writer: Writer, item: PlanItem) -> Text:
    targets = sorted(
        (target for target in item.targets if target.behind), key=lambda row: bool(row.indicator)
    )
    gaps = writer.series((_gap(writer, item, target) for target in targets), "；")
    subject = writer.t(f"{heading_of(item)}方面，", f"under {quote(heading_of(item))}, ")
    # An indicator names itself, and so does training if all of it belongs to this item.
    if targets[0].indicator and not writer.is_english:
        subject = ""
    elif not writer.is_english and _is_all_training(writer, item, targets[0]):
        subject = "培训"
        gaps = [
            piece.replace("举办培训", "举办") if isinstance(piece, str) else piece for piece in gaps
        ]
    delay = "" if item.is_due else writer.t("落后于序时进度", "which is behind schedule")
    return writer.sentence([subject, *gaps], [delay] if delay else [])


def _is_all_training(writer: Writer, item: PlanItem, target: Progress) -> bool:
    planned = [
        row.id for row in writer.material.plan for goal in row.targets if goal.name == "courses"
    ]
    is_all = writer.value(f"{item.id}.courses") == writer.value("courses.courses")
    return target.name == "courses" and planned == [item.id] and is_all


def _gap(writer: Writer, item: PlanItem, target: Progress) -> Text:
    """State a target's goal, and how far the work got."""
    villages = writer.material.villages_without_team
    if target.name == "team_villages" and 0 < len(villages) <= _MAX_VILLAGES:
        return [*writer.names(villages), writer.t("尚未建立服务队", " had no team yet")]
    name = f"{item.id}.{target.name}"
    wording = wording_of(target.target)
    unit = wording.zh_unit
    if writer.is_english:
        result = writer.figure(f"{name}.reached", "", f"the figure for {wording.en} was {{}}")
        goal = writer.figure(f"{name}.goal", "", f" against a target of {{}}{wording.en_unit}")
        return [*result, "%" if target.is_percentage else "", *goal]
    verb, noun = _COUNTED.get(target.name, ("", ""))
    year = "" if item.is_due or item.last_month < 12 else "全年"
    goal_words = f"{year}计划{verb}{noun}" if verb else f"{wording.zh}{year}目标为"
    if wording.is_action:
        goal_words = f"{year}计划{wording.zh}"
    text = writer.figure(f"{name}.goal", f"{goal_words}{{}}{unit}", "")
    if verb and not target.reached:
        return [*text, f"，尚未{verb}"]
    if target.name == "sessions" and item.is_due:  # the item's paragraph tells what was held
        return text + writer.figure(f"{name}.remaining", f"，尚差{{}}{unit}", "")
    result_words = f"实际{verb}" if item.is_due else f"已{verb or '完成'}"
    return text + writer.figure(f"{name}.reached", f"，{result_words}{{}}{unit}", "")
