"""The next steps, quoted from next year's plan or from the rest of this year's.

壮大巾帼志愿队伍。在石桥村组建服务队，全年志愿服务不少于800小时。

Only an item that was entered without any text is worded from its targets:
助老行动。计划开展活动3场，3月底前完成。
"""

import re
from calendar import month_name
from collections.abc import Collection, Iterator

from services.registers.planning.plans.domain.stated_targets import (
    is_stated,
    shares_count,
    stated_targets,
)
from services.registers.reporting.work_reports.domain.headings import (
    is_list_of_tasks,
    theme_of,
    unnumbered,
)
from services.registers.reporting.work_reports.domain.indicators import wording_of
from services.registers.reporting.work_reports.domain.material import PlanItem
from services.registers.reporting.work_reports.domain.outline import BESIDES, OUTLOOK
from services.registers.reporting.work_reports.domain.pieces import Text
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    cite,
    name_from,
    prefix,
)

_ONGOING = f"{OUTLOOK}-ongoing"
_DECEMBER = 12
_GOALS = {
    "sessions": ("开展活动{}场", "{} [activity|activities]"),
    "people": ("服务群众{}人次", "{} [person|people] to be reached"),
    "courses": ("举办培训{}期", "{} course[s]"),
    "learners": ("培训{}人次", "{} learner[s]"),
    "volunteers": ("组织{}名志愿者参与", "{} volunteer[s]"),
}
_FIRST_HALF = re.compile(r"(?<![\d十])[1-6一二三四五六]月|上半年|[一二]季度|春节|三八|六一|寒假")
_SECOND_HALF = re.compile(
    r"(?:[7-9七八九十]|1[0-2]|十[一二])月|下半年|[三四]季度|全年|暑|重阳|中秋|[每年]"
)
_SPRING_EVENT = re.compile("春风行动|元宵|妇女节|清明|母亲节|儿童节|端午")
_PAST_FESTIVALS = re.compile(
    "(?:“?(?:三八|六一|春节|元宵|清明|母亲节|端午)”?(?:妇女|儿童)?节?、)+(?=“?(?:七夕|中秋|国庆|重阳))"
)
"""The start of a list of festivals that goes on into the second half: 春节、端午、 before 中秋."""


def outlook_paragraphs(writer: Writer, changed: Collection[str]) -> Iterator[DraftParagraph]:
    """Write a paragraph for each item, and then the items of a schedule as an addition."""
    groups: dict[str, list[PlanItem]] = {}
    for item in writer.material.next_plan:
        name = _paragraph_name(item, changed)
        # At mid-year, the items that are only a heading share one sentence.
        is_heading = not item.targets and bare(item.text) == bare(item.title)
        if writer.material.half == 1 and is_heading and name not in changed:
            name = _ONGOING
        groups.setdefault(name, []).append(item)
    additions = [name for name, items in groups.items() if _is_arrangement(items[0].chapter)]
    quoted: list[str] = []
    for name in sorted(groups, key=additions.__contains__):
        text: Text = []
        for item in groups[name]:
            # Several items may come from one passage of the plan, which is quoted once.
            if not (item.text and any(item.text in passage for passage in quoted)):
                text += _intention(writer, item)
                quoted.append(item.text)
        if name == _ONGOING:
            titles: list[Text] = [
                [bare(row.title)] for row in groups[name] if _intention(writer, row)
            ]
            text = writer.did(
                prefix(writer.t("继续", "will continue: "), writer.series(titles, "，"))
            )
        elif name in additions and len(additions) < len(groups):
            text = prefix(writer.t(BESIDES, ""), text)
        yield DraftParagraph(name, OUTLOOK, text, [*map(cite, groups[name])])


def _paragraph_name(item: PlanItem, changed: Collection[str]) -> str:
    """Name an item's paragraph, which may join the items of its chapter or subheading.

    Edits are stored under the paragraph's name, so a joined paragraph is kept if it was changed.
    """
    own = f"{OUTLOOK}-{item.id}"
    chapter = f"{OUTLOOK}-{name_from(unnumbered(item.chapter))}"
    subheading = f"{OUTLOOK}-{name_from(item.subheading)}"
    if chapter in changed or _is_arrangement(item.chapter):
        return chapter
    return subheading if item.subheading and subheading in changed and own not in changed else own


def _is_arrangement(chapter: str) -> bool:
    """Check whether a chapter is a schedule or a list of requirements."""
    return bool(chapter) and not theme_of(chapter) and not is_list_of_tasks(chapter)


def _intention(writer: Writer, item: PlanItem) -> Text:
    """Quote an item. At mid-year, leave out what is fulfilled or was planned for the first half."""
    is_mid_year = writer.material.half == 1
    if is_mid_year and item.targets and not any(target.remaining for target in item.targets):
        return []
    passages = re.split(r"\n|(?<=。)(?![”）])", item.text or item.title)
    if is_mid_year:
        passages = [_still_ahead(sentence, item) for sentence in passages]
    sentences = [writer.own_words(sentence) for sentence in passages if sentence.strip()]
    if not sentences:
        return []
    if item.text:
        return [*sentences, *_remainder(writer, item)]
    goals = []
    for target in item.targets:
        wording = wording_of(target.target)
        words = _GOALS.get(target.name) or (
            f"{wording.zh}达到{{}}{wording.zh_unit}",
            wording.en_object,
        )
        if not is_stated(target, item.title):
            goals.append(writer.figure(f"{item.id}.{target.name}.goal", *words))
    month = item.last_month
    lead = writer.t("全年计划" if month == _DECEMBER else "计划", "the target is ")
    deadline = writer.t(f"{month}月底前完成", f"due by the end of {month_name[month]}")
    details: list[Text] = [
        prefix(lead, writer.series(goals, "，")),
        [deadline] if month < _DECEMBER else [],
    ]
    return [*sentences, *writer.sentence(*details), *_remainder(writer, item)]


def _still_ahead(sentence: str, item: PlanItem) -> str:
    """Keep the clauses that hold for the second half, and mark their numbers as the year's.

    办好母亲节活动，开展宣传3场。 gives 全年开展宣传3场。
    """
    if _FIRST_HALF.search(sentence) and not _SECOND_HALF.search(sentence):
        return ""
    if not stated_targets(sentence):
        sentence = _PAST_FESTIVALS.sub("", sentence)
    clauses = [clause for clause in sentence.split("，") if not _is_over(clause, item)]
    counted = [index for index, clause in enumerate(clauses) if stated_targets(clause)]
    if counted and not sentence.isascii() and not sentence.startswith(item.title):
        first = counted[0]
        # In 开展宣传4场，坚持每周值班, the later 每周 says nothing about the four.
        later = "".join(clauses[first + 1 :]).replace("每", "")
        if not _SECOND_HALF.search(sentence.partition(clauses[first])[0] + clauses[first] + later):
            clauses[first] = f"全年{clauses[first]}"
    return "，".join(clauses)


def _is_over(clause: str, item: PlanItem) -> bool:
    """Check whether a clause is only about an event of the first half, or about met targets."""
    if _SPRING_EVENT.search(clause) and not _SECOND_HALF.search(clause):
        return "、" not in clause
    goals = [target for target in item.targets if is_stated(target, clause)]
    is_tracked = 0 < len(stated_targets(clause)) <= len(goals)
    return is_tracked and not any(target.remaining for target in goals)


def _remainder(writer: Writer, item: PlanItem) -> Text:
    """Say at mid-year what is left of partly reached targets, since they are for the year."""
    if writer.material.half != 1:
        return []
    amounts = []
    for target in item.targets:
        wording = wording_of(target.target)
        is_amount = not target.indicator or target.indicator.kind != "stock"
        is_unsure = target.may_have_unlinked or target.may_have_incomplete
        is_unsure |= shares_count(target, item.targets, item.text)
        if is_amount and target.reached and not (target.is_percentage or is_unsure):
            zh = f"{wording.zh}还需完成{{}}{wording.zh_unit}"
            if target.name in _GOALS or wording.is_action:
                zh = "还需" + _GOALS.get(target.name, wording.templates)[0]
            elif target.name == "hours":
                zh = "还需开展志愿服务{}小时"
            amounts.append(
                writer.clause(f"{item.id}.{target.name}.remaining", zh, wording.en_object)
            )
    return writer.sentence(
        prefix(writer.t("下半年", "still to do: "), writer.series(amounts, "，"))
    )
