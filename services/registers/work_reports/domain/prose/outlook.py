"""The next steps: a paragraph per theme of next year's plan, or of the rest of this year's.

关爱服务。“助老行动”计划开展活动3场，3月底前完成；“暖冬行动”全年计划开展活动5场。
Under “关爱服务”, the plan includes “助老行动” (a target of 3 sessions, by the end of March)
and “暖冬行动” (a target of 5 sessions).

An item's heading in the plan is a theme (关爱服务), a general list of tasks (重点工作) or an
arrangement (时间安排).
"""

from calendar import month_name
from collections.abc import Collection, Iterator, Sequence

from services.registers.plans.domain.stated_targets import is_stated, stated_targets
from services.registers.work_reports.domain.headings import is_list_of_tasks, theme_of, unnumbered
from services.registers.work_reports.domain.indicators import wording_of
from services.registers.work_reports.domain.material import PlanItem
from services.registers.work_reports.domain.outline import BESIDES, OUTLOOK
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    cite,
    join,
    name_from,
    prefix,
    quote,
)

_DECEMBER = 12
_GOALS = {
    "sessions": ("开展活动{}场", "{} session[s]"),
    "people": ("服务群众{}人次", "{} [person|people] to be reached"),
    "courses": ("举办培训{}期", "{} course[s]"),
    "learners": ("培训{}人次", "{} learner[s]"),
    "volunteers": ("组织{}名志愿者参与", "{} volunteer[s]"),
}


def outlook_paragraphs(writer: Writer, customised: Collection[str]) -> Iterator[DraftParagraph]:
    """Write the themes first, and then the items of a schedule as an addition.

    ``customised`` names the paragraphs that the author has changed. Their items are not regrouped.
    """
    groups: dict[str, list[PlanItem]] = {}
    titles = {}
    for item in writer.material.next_plan:
        name, title = _theme(item, customised)
        groups.setdefault(name, []).append(item)
        titles[name] = title
    additions = [name for name, items in groups.items() if _is_arrangement(items[0].chapter)]
    for name in sorted(groups, key=additions.__contains__):
        lead = writer.t("", "The plan includes ")
        if name in additions and len(additions) < len(groups):
            lead = writer.t(BESIDES, "The plan also includes ")
        elif title := bare(titles[name]):
            lead = writer.t(f"{title}。", f"Under {quote(title)}, the plan includes ")
        intentions = writer.series((_intention(writer, item) for item in groups[name]), "；")
        text = writer.sentence([lead, *intentions])
        yield DraftParagraph(f"{OUTLOOK}-{name}", OUTLOOK, text, [*map(cite, groups[name])])


def _theme(item: PlanItem, customised: Collection[str]) -> tuple[str, str]:
    """Return the name and the title of an item's paragraph.

    Items share their chapter's paragraph. A list of tasks is instead divided by subheading, or else
    into single items. Edits are stored under the paragraph's name, so a name that has one is kept.
    """
    name = name_from(unnumbered(item.chapter))
    if not is_list_of_tasks(item.chapter) or f"{OUTLOOK}-{name}" in customised:
        return name, theme_of(item.chapter)
    if item.subheading and f"{OUTLOOK}-{item.id}" not in customised:
        return name_from(item.subheading), item.subheading
    return item.id, ""


def _is_arrangement(chapter: str) -> bool:
    """Check whether a chapter is a schedule or a list of requirements."""
    return bool(chapter) and not theme_of(chapter) and not is_list_of_tasks(chapter)


def _intention(writer: Writer, item: PlanItem) -> Text:
    """State an item with its person in charge, the goals that its title lacks, and its deadline."""
    title = bare(item.title)
    month = item.last_month
    goals = _goals(writer, item)
    details: list[Text] = [goals]
    if item.responsible:
        details.insert(0, [writer.t(f"由{item.responsible}负责", f"led by {item.responsible}")])
    if month < _DECEMBER:
        details.append([writer.t(f"{month}月底前完成", f"by the end of {month_name[month]}")])
    if writer.is_english:
        return [quote(title), *_in_brackets(details)]
    # A title without numbers is quoted as the subject: “助老行动”计划开展活动3场. One such as
    # 举办讲座3场 is a clause already.
    if goals and not stated_targets(item.title):
        return [quote(title), *join(details, "，")]
    return join([[title], *details], "，")


def _in_brackets(details: Sequence[Text]) -> Text:
    text = join(details, ", ")
    return text and [" (", *text, ")"]


def _goals(writer: Writer, item: PlanItem) -> Text:
    targets = [target for target in item.targets if not is_stated(target, item.title)]
    goals = []
    for target in targets:
        wording = wording_of(target.target)
        words = _GOALS.get(target.name) or (wording.templates[0], wording.en_object)
        goals.append(writer.figure(f"{item.id}.{target.name}.goal", *words))
    # An indicator's name may be a noun, which cannot follow 计划.
    verb = "目标为" if any(target.indicator for target in targets) else "计划"
    if item.last_month == _DECEMBER:
        verb = f"全年{verb}"
    return prefix(writer.t(verb, "a target of "), writer.series(goals))
