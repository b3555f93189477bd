"""The paragraphs on targets that were missed, and on those that are behind but not yet due.

部分目标任务未能完成。“助老行动”的活动场次目标为3场，尚差1场。
Some targets were missed. Under “助老行动”, the figure for sessions held was 1 short of the target
of 3.
"""

from collections.abc import Iterator

from services.registers.plans.domain import POINTS, Progress
from services.registers.work_reports.domain.material import PlanItem
from services.registers.work_reports.domain.outline import SHORTCOMINGS
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.plan_items import target_wording
from services.registers.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    cite,
    prefix,
    quote,
)

_LEADS = {
    "missed": ("部分目标任务未能完成。", "Some targets were missed. "),
    "behind": ("部分工作落后于序时进度。", "Some work is behind schedule. "),
}


def shortcoming_paragraphs(writer: Writer) -> Iterator[DraftParagraph]:
    for name, lead in _LEADS.items():
        text: Text = []
        records = []
        for item in writer.material.plan:
            gaps = [_gap(writer, item, target) for target in item.targets if target.behind]
            if gaps and item.is_due is (name == "missed"):
                subject = writer.t(f"{quote(item.title)}的", f"Under {quote(item.title)}, ")
                text += writer.sentence([subject, *writer.series(gaps, "；")])
                records.append(cite(item))
        yield DraftParagraph(name, SHORTCOMINGS, prefix(writer.t(*lead), text), records)


def _gap(writer: Writer, item: PlanItem, progress: Progress) -> Text:
    """State a target's goal and remainder, and its completion rate if no paragraph has yet."""
    target = target_wording(writer, item, progress)
    name = f"{item.id}.{progress.name}"
    zh_unit, en_unit = POINTS if progress.is_percentage else (target.zh_unit, target.en_unit)
    goal = writer.figure(
        f"{name}.goal",
        f"{target.zh}目标为{{}}{target.zh_unit}",
        f" short of the target of {{}}{target.en_unit}",
    )
    remaining = writer.figure(
        f"{name}.remaining",
        f"，尚差{{}}{zh_unit}",
        f"the figure for {target.en} {'was' if item.is_due else 'is'} {{}}{en_unit}",
    )
    rate: Text = []
    if not (progress.is_percentage or f"{name}.rate" in writer.stated):
        rate = writer.figure(f"{name}.rate", "，完成率{}%", " ({}% complete)")
    return remaining + goal + rate if writer.is_english else goal + rate + remaining
