"""A plan item's paragraph: its heading, and the duties, registers and activities that belong to it.

壮大巾帼志愿队伍。新成立服务队1支，现有3支。志愿服务时长超过全年600小时的目标。7月，……

A target that was met gets one clause here. For one that was missed, see ``shortcomings.py``.
"""

import re
from collections.abc import Collection, Sequence

from services.registers.planning.plans.domain import Progress
from services.registers.planning.plans.domain.recorded import MEASURE_FIGURES
from services.registers.planning.plans.domain.stated_targets import shares_count, stated_targets
from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.indicators import wording_of
from services.registers.reporting.work_reports.domain.material import PlanItem
from services.registers.reporting.work_reports.domain.pieces import Text, figure_names
from services.registers.reporting.work_reports.domain.prose.activities import (
    cite_activities,
    describe_work,
)
from services.registers.reporting.work_reports.domain.prose.duties import duty_sentence, duty_totals
from services.registers.reporting.work_reports.domain.prose.honours import honours_received
from services.registers.reporting.work_reports.domain.prose.statements import Statement
from services.registers.reporting.work_reports.domain.prose.topics import HONOURS, state
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    cite,
    quote,
)

_QUANTITY = re.compile(
    r"(?:不少于|不低于|至少|达到?)?[\d.一二两三四五六七八九十]+[万余]?"
    r"(?:场次|人次|小时|[场期次个支户名人所对天份元%％])(?:以上)?"
)
_COUNTED_KIND = re.compile(
    r"(讲座|宣讲|[讲课]堂|会|赛|演出|阅读|义诊)(?:活动)?(?:不少于|至少)?[\d一二两三四五六七八九十]+[场次]"
)
_SHORTEST_HEADING = 4


def plan_item_paragraph(
    writer: Writer,
    item: PlanItem,
    section: str,
    duties: Sequence[ReportDuty],
    registers: Sequence[Statement],
    topics: Collection[str],
) -> DraftParagraph:
    """Write an item's paragraph, whose text is empty if there is nothing to report.

    ``duties`` and ``registers`` belong to the item. Of the registers, only ``topics`` are told.
    """
    highlights = writer.material.highlights[item.id]
    records = [cite(item), *cite_activities(highlights)]
    before = [piece for duty in duties for piece in duty_sentence(writer, duty, item)]
    before += duty_totals(writer, item.id)
    after: Text = []
    for statement in registers:
        (after if statement.follows_activities else before).extend(state(writer, statement, topics))
    if "honours" in topics:
        received, honours = honours_received(writer)
        after += writer.sentence(received)
        records += honours
    for target in item.targets:
        if target.indicator and not target.behind:
            _add_result(writer, item, target, before, after)
    work = describe_work(
        writer,
        item.id,
        highlights,
        verdict=_verdict(writer, item),
        stresses_volunteers="志愿" in item.title,
    )
    text = before + work + after
    if not text and _is_completed_without_figures(writer, item):
        text = [writer.t("该项工作已完成。", "This was completed.")]
    if text:
        title = heading_of(item)
        lead = writer.t(f"{title}。", f"{title}. ")
        if stated_targets(title):  # on their own, its numbers would read as results
            lead = writer.t(f"年度计划提出{quote(title)}。", f"The plan was {quote(title)}. ")
        text = [lead, *text]
    return DraftParagraph(item.id, section, text, records)


def heading_of(item: PlanItem) -> str:
    """Return an item's title without its targets: 举办家庭教育讲座4场 gives 举办家庭教育讲座."""
    title = bare(item.title)
    if not stated_targets(title):
        return title
    heading = _QUANTITY.sub("", re.split("[，,；;]", title)[0]).removeprefix("全年")
    return heading if len(heading) >= _SHORTEST_HEADING and not stated_targets(heading) else title


def _verdict(writer: Writer, item: PlanItem) -> str:
    """Say in one clause that the targets in the item's own activities were met."""
    own = [row for row in item.targets if not row.indicator and not row.remaining]
    met = [row for row in own if not shares_count(row, item.targets, item.text)]
    if not met or any(_counts_other_events(writer, item, row) for row in met):
        return ""
    has_untracked = len(stated_targets(item.text)) > len(item.targets)
    if has_untracked or item.doubtful_targets or any(row.remaining for row in item.targets):
        zh = "、".join(row.target.zh for row in met)
        en = " and ".join(row.target.en for row in met)
        return writer.t(f"{zh}达到全年目标", f"met the year's target for {en}")
    if all(row.reached > row.wanted for row in met):
        return writer.t("超额完成全年计划", "exceeded the year's plan")
    return writer.t("完成全年计划", "fulfilled the year's plan")


def _counts_other_events(writer: Writer, item: PlanItem, target: Progress) -> bool:
    """Check whether a target is met only with events of another kind than the plan names.

    One talk and one round of door-to-door visits do not fulfil 举办健康讲座2场.
    """
    kinds = _COUNTED_KIND.findall(item.text or item.title)
    if target.name != "sessions" or not kinds:
        return False
    others = sum(
        writer.value(f"{row.id}.sessions")
        for row in writer.material.highlights[item.id]
        if not any(kind in row.title for kind in kinds)
    )
    return target.reached - others < target.wanted


def _add_result(
    writer: Writer, item: PlanItem, target: Progress, before: Text, after: Text
) -> None:
    """Add a target's value unless it is told elsewhere, and say so if the target was met."""
    name = f"{item.id}.{target.name}"
    wording = wording_of(target.target)
    figure = MEASURE_FIGURES.get(target.name, target.indicator and target.indicator.figure)
    # Targets are measured from January, so a second half's own figures are other numbers.
    is_same_period = writer.material.half != 2
    same = {key for key, row in writer.clauses.items() if row.figure == figure and is_same_period}
    if target.name == "honours":  # the target counts only the honours of the office's own level
        is_all = writer.value(HONOURS) == target.reached
        same = {HONOURS} & figure_names(after) if is_all else set()
    text = after if same & figure_names(after) or target.name == "honours" else before
    verdict: Text = []
    if not target.remaining:
        verb = ("超过", "exceeded") if target.reached > target.wanted else ("达到", "met")
        verdict = writer.figure(
            f"{name}.goal",
            f"{verb[0]}全年{{}}{wording.zh_unit}的目标",
            f"{verb[1]} the year's target of {{}}{wording.en_unit}",
        )
    if not same & (writer.stated | figure_names(text)):
        if target.reached:
            zh = ("" if is_same_period else "全年") + wording.templates[0]
            en = f"the figure for {wording.en} was {{}}{wording.en_unit}"
            value = writer.figure(min(same, default=f"{name}.reached"), zh, en)
            text += writer.sentence(writer.series([value, verdict], "，"))
    elif verdict and (end := _end_of_clause(text, same)):
        text[end:end] = ["，", *verdict]
    elif verdict and wording.is_action and not writer.is_english:
        extent = "超额" if target.reached > target.wanted else ""
        words = f"{extent}完成全年{wording.templates[0]}的目标"
        text[:] = writer.continued(text, writer.figure(f"{name}.goal", words, ""))
    elif verdict:
        text += writer.sentence([writer.t(wording.zh, f"the figure for {wording.en} "), *verdict])


def _end_of_clause(text: Text, names: set[str]) -> int:
    """Find the Chinese clause whose last figure is one of these. Return 0 if there is none."""
    is_named = False
    for index, piece in enumerate(text):
        if not isinstance(piece, str):
            is_named = piece["figure"] in names
        elif is_named and piece in ("，", "；", "。"):
            return index
    return 0


def _is_completed_without_figures(writer: Writer, item: PlanItem) -> bool:
    # 1 for January to June, 2 for July to December.
    half_of_deadline = (item.last_month + 5) // 6
    return item.is_done and not item.targets and writer.material.half in (None, half_of_deadline)
