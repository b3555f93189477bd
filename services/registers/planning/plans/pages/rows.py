"""View models of plan items and of the blocks of a plan's text."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.registers.core.documents.domain import format_exact
from services.registers.core.documents.pages import is_download
from services.registers.planning.plans.domain import Progress
from services.registers.planning.plans.domain.document import (
    STYLES,
    TableCell,
    TextBlock,
    full_text,
    style_of,
)
from services.registers.planning.plans.views.document import Plan, schedule_of
from shared.language.english import agree
from shared.pages import t
from shared.storage.mongo import Document
from shared.web.problems import language

_COUNTED_NOUNS = {
    "sessions": "session[s]",
    "people": "[person|people]",
    "courses": "course[s]",
    "learners": "learner[s]",
    "volunteers": "volunteer[s]",
}


class TargetMeter(NamedTuple):
    """One target of a plan item: its figures as text, and the badge of a shortfall."""

    progress: Progress
    name: str
    figures: str
    notes: Sequence[str] = ()
    behind: str = ""


class PlanRow(NamedTuple):
    """A plan item's view model for the page and the tables."""

    item: Document
    progress: list[Progress]
    unit: str  # the name of the responsible organisation
    months: str

    @property
    def meters(self) -> list[TargetMeter]:
        return [target_meter(progress, self.item["year"]) for progress in self.progress]

    @property
    def result(self) -> str:
        """Return the values reached or, without targets, whether the work is done."""
        if self.progress:
            return targets_cell(self.progress, "reached")
        is_done = self.item["status"] == "done"
        return t("已完成", "Completed") if is_done else t("尚未完成", "Not yet completed")


def plan_rows(plan: Plan) -> list[PlanRow]:
    return [
        PlanRow(item, progress, item["unit"] or plan.home["name"], schedule_of(item, language()))
        for item, progress in plan.rows
    ]


def target_name(progress: Progress) -> str:
    target = progress.target
    return t(target.zh, target.en[:1].upper() + target.en[1:])


def english_unit(progress: Progress) -> str:
    """Return an indicator's unit as it follows a number. Counted targets imply theirs."""
    return progress.indicator.suffixes[1] if progress.indicator else ""


def _quantity(progress: Progress, number: float) -> str:
    """Format a number with its Chinese unit, and large sums in 万元."""
    unit = progress.target.unit
    return format_exact(number, unit, "zh") if unit == "元" else f"{number}{unit}"


def target_figures(progress: Progress) -> str:
    """Word a target's result against its goal: 3 / 8场."""
    reached = progress.reached
    goal = _quantity(progress, progress.wanted)
    english_goal = f"{progress.wanted:,}{english_unit(progress)}"
    if not progress.has_value:
        return t(f"目标{goal}，暂无数据", f"target {english_goal}, no figure yet")
    so_far = _quantity(progress, reached) if progress.target.unit == "元" else reached
    return t(f"{so_far} / {goal}", f"{reached:,} of {english_goal}")


def unlinked_note() -> str:
    """Return what stands in place of a shortfall that unlinked activities may make up for."""
    return t("有活动待归类", "Some activities are not linked yet")


def target_meter(progress: Progress, year: int) -> TargetMeter:
    reached = progress.reached
    unit = progress.target.unit
    name = target_name(progress)
    figures = target_figures(progress)
    if not progress.has_value:
        return TargetMeter(progress, name, figures)
    notes = []
    if progress.may_have_unlinked:
        notes.append(unlinked_note())
    elif progress.may_have_incomplete:
        notes.append(
            t("有记录未填日期或级别，未计入", "records without a date or level are not counted")
        )
    elif progress.remaining:
        notes.append(t("尚差{}", "{} to go").format(t(*progress.gap)))
    if (ahead := progress.arranged - reached) > 0:
        notes.append(t(f"另已安排{ahead:g}{unit}", f"{ahead:g} scheduled"))
    if (earlier := progress.last_year) is not None:
        notes.append(t(f"上年{earlier}{unit}", f"{earlier:,} in {year - 1}"))
    behind = t(f"落后序时进度{progress.behind}{unit}", f"{progress.behind} behind schedule")
    # A percentage is not due in parts, so it can be behind only after the item's deadline.
    if progress.is_percentage:
        behind = t("到期未达标", "Not reached in time")
    return TargetMeter(progress, name, figures, notes, behind if progress.behind else "")


def join_targets(parts: Iterable[str]) -> str:
    """Give each target a line on the page. Programs read a download's cell as a single line."""
    return (t("，", ", ") if is_download() else "\n").join(parts)


def format_targets(targets: Sequence[Progress], attribute: str) -> str:
    """Format an item's goals or reached values, like 40场，10000人次."""
    return t("，", ", ").join(_target_texts(targets, attribute, is_brief=False))


def targets_cell(targets: Sequence[Progress], attribute: str) -> str:
    return join_targets(_target_texts(targets, attribute, is_brief=not is_download()))


def _target_texts(targets: Sequence[Progress], attribute: str, *, is_brief: bool) -> list[str]:
    """Word one value of each target.

    ``attribute`` names it: "wanted", "reached" or "remaining". ``is_brief`` gives "40 sessions"
    instead of "sessions held: 40".
    """
    parts = []
    for progress in targets:
        target = progress.target
        number = getattr(progress, attribute)
        name = target.zh if progress.indicator else ""
        if attribute != "wanted" and not progress.has_value:
            parts.append(t(f"{name}暂无数据", f"{target.en}: no figure yet"))
        elif attribute == "remaining" and progress.may_have_unlinked:
            parts.append(t(f"{target.zh}：", f"{target.en}: ") + unlinked_note())
        elif attribute == "remaining" and progress.is_percentage:
            parts.append(t(name, f"{target.en}: ") + t(*progress.gap))
        else:
            en = f"{target.en}: {number}{english_unit(progress)}"
            if is_brief and not progress.indicator:
                en = agree(f"{number:,} {_COUNTED_NOUNS[progress.name]}", number)
            parts.append(t(name + _quantity(progress, number), en))
    return parts


class Line(NamedTuple):
    """A block as a page shows it."""

    block: TextBlock
    style: str
    text: str

    @classmethod
    def of(cls, block: TextBlock) -> "Line":
        return cls(block, style_of(block), full_text(block))


class GridCell(NamedTuple):
    """A table cell that is shown, and its row and column in the full grid."""

    cell: TableCell
    row: int
    column: int


def grid_of(block: TextBlock) -> list[list[GridCell]]:
    """Return a table's rows without the empty cells that merged cells cover."""
    covered: set[tuple[int, int]] = set()
    grid: list[list[GridCell]] = []
    for top, row in enumerate(block["rows"]):
        grid.append([])
        for left, cell in enumerate(row):
            if cell["text"] or (top, left) not in covered:
                grid[-1].append(GridCell(cell, top, left))
                covered |= {
                    (top + down, left + across)
                    for down in range(cell["rows"])
                    for across in range(cell["columns"])
                }
    return grid


def style_options() -> list[tuple[str, str]]:
    return [(style, t(*label)) for style, label in STYLES.items()]
