"""The opening paragraph, with the period's main counts.

2027年，镇妇联开展活动6场，服务群众742人次；举办培训1期，走访困难家庭6户；
16名志愿者累计服务698小时，比上年增加88小时。现将全年工作总结如下。

The volunteers' service gets a paragraph of its own, named "volunteers", only if an edit is stored
under that name, or if the edited opening lacks the hours.
"""

import re
from collections.abc import Callable, Collection

from services.registers.reporting.work_reports.domain.outline import BOX, OPENING
from services.registers.reporting.work_reports.domain.pieces import Text, figure_names
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    join,
)

_OFFICE = re.compile("(社区|街道|[市县区镇乡村])妇(?:联|女联合会)$")


def opening_paragraphs(
    writer: Writer,
    own_words: str,
    changed: Collection[str],
    final_text: Callable[[DraftParagraph], Text],
    *,
    has_body: bool,
) -> list[DraftParagraph]:
    """Write the opening around the author's ``own_words``. Announce a body only if it has one."""
    served = _served(writer)
    groups = [*_work(writer), [] if "volunteers" in changed else served]
    is_inside = any(groups) and "held" not in changed and not writer.is_english
    text = _totals(writer, groups, own_words if is_inside else "")
    if has_body and text:
        period = "有关" if writer.material.as_of else writer.period
        text.append(writer.t(f"现将{period}工作总结如下。", ""))
    elif has_body:
        # The title has the period. A cut-off date here would change an archive from day to day.
        name = writer.material.organisation
        text = [
            writer.t(f"现将{name}工作情况总结如下。", f"This report sums up the work of {name}.")
        ]
    held = DraftParagraph("held", OPENING, text)
    is_told = figure_names(served) & figure_names(final_text(held)) and "volunteers" not in changed
    box: Text = [writer.own_words(own_words)] if own_words and not is_inside else []
    return [
        DraftParagraph(f"{BOX}opening", OPENING, box),
        held,
        DraftParagraph("volunteers", OPENING, [] if is_told else writer.sentence(served)),
    ]


def _totals(writer: Writer, groups: list[Text], own_words: str) -> Text:
    if not any(groups):
        return []
    if writer.is_english:
        *work, served = groups
        actions = writer.series(work)
        if actions:
            opening = [_date(writer), f"{_subject(writer)} ", *actions]
            return writer.sentence(opening) + writer.sentence(served)
        return writer.sentence([_date(writer), *served])
    # Her words continue the sentence, unless she has closed them or has dated them herself.
    lead = own_words if own_words.endswith(("。", "！")) else own_words and f"{bare(own_words)}，"
    date = "" if re.match(r"\d{4}年|今年|一年来|[上下]半年", own_words) else _date(writer)
    return writer.sentence([date, lead, _subject(writer), *join(groups, "；")])


def _subject(writer: Writer) -> str:
    """Name the office, or its whole area if the totals include lower organisations' activities."""
    material = writer.material
    name = material.organisation
    paragraphs = (*material.highlights.values(), *material.further.values())
    has_other_hosts = any(row.host for rows in paragraphs for row in rows)
    if writer.is_english:
        return f"{name} and the organisations below it" if has_other_hosts else name
    if level := _OFFICE.search(name):
        return f"全{level[1]}各级妇联" if has_other_hosts else f"{level[1]}妇联"
    return f"{name}及下级妇联" if has_other_hosts else name


def _work(writer: Writer) -> list[Text]:
    """Return the groups of counts. One course or one duty gives its details in its own sentence."""
    clause = writer.clause
    reached = ("服务群众{}人次", "reached {} [person|people]")
    if any(map(writer.material.has_meeting, writer.material.highlights)):
        reached = ("{}人次参加", "had {} participant[s]")
    activities = [
        clause("held.activities", "开展活动{}场", "held {} [activity|activities]"),
        clause("held.reached", *reached),
    ]
    others = [clause("courses.courses", "举办培训{}期", "ran {} course[s]")]
    if writer.value("courses.courses") > 1:
        others.append(clause("courses.learners", "参训{}人次", "trained {} learner[s]"))
    days = [writer.value(f"{duty.id}.days") for duty in writer.material.duties]
    if days != [writer.value("held.duty_days")]:
        others.append(clause("held.duty_days", "安排值班{}天", "staffed {} duty day[s]"))
    others.append(
        clause("home_visits.households", "走访困难家庭{}户", "visited {} [family|families] in need")
    )
    if writer.is_english:
        return activities + others
    return [join(activities, "，"), join(others, "，")]


def _served(writer: Writer) -> Text:
    """State the hours. More than twice last year's suggests incomplete records, not a rise."""
    hours = writer.value("volunteers.hours")
    before = writer.value("volunteers.hours.before")
    if not hours:
        return []
    text = writer.clause("volunteers.people", "{}名志愿者", "{} volunteer[s] ")
    text += writer.figure("volunteers.hours", "累计服务{}小时", "gave {} hour[s]")
    if hours <= 2 * before and not writer.material.as_of:
        earlier = "上年同期" if writer.material.half else "上年"
        text += writer.clause(
            "volunteers.hours.difference", f"，比{earlier}{{}}小时", ", {} hours year on year"
        )
    return text


def _date(writer: Writer) -> str:
    year = writer.material.year
    half = writer.material.half or 0
    zh = f"{year}年{('', '上半年', '下半年')[half]}"
    en = f"{('', 'the first half of ', 'the second half of ')[half]}{year}"
    if today := writer.material.as_of:
        zh += f"（截至{today.month}月{today.day}日）"
        en += f" (to {today.day} {today:%B})"
    return writer.t(f"{zh}，", f"In {en}, ")
