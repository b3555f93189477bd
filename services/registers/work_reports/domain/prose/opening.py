"""The two opening paragraphs: the sessions held, and the volunteers' service.

2026年，村妇联围绕“助老行动”等工作，共开展各类活动2场（同比增长100%），服务群众384人次。
共有1名志愿者参与志愿服务，累计出勤1人次，服务时长2小时。现将有关情况总结如下。

``writer.clause`` is empty if its figure is zero, whereas ``writer.figure`` always writes it. A
figure's name with the suffix ".before" gives last year's value.

Duty shifts (值班), and classes that were recorded as ordinary activities, count as sessions.
"""

from services.registers.work_reports.domain.outline import OPENING
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.activities import sessions_wording
from services.registers.work_reports.domain.prose.plan_items import is_all_training
from services.registers.work_reports.domain.prose.writer import DraftParagraph, Writer, bare, prefix
from services.registers.work_reports.domain.sentences import Words

_MAX_THEME_LENGTH = 16


def opening_paragraphs(writer: Writer, *, has_body: bool) -> list[DraftParagraph]:
    """Write the opening. It announces what follows only if the report ``has_body``."""
    held = _held(writer)
    served = _served(writer)
    if held:
        held = [_period(writer), *_subject(writer), *held, *_duties(writer)]
        served = prefix(writer.t("", "In all, "), served)
    else:
        served = prefix(_period(writer), served)
    # ``last`` is one of the two lists, so appending changes that paragraph.
    if has_body and (last := served or held):
        last.append(writer.t("现将有关情况总结如下。", ""))
    elif has_body:
        # The title has the period. A cut-off date here would change an archive from day to day.
        name = writer.material.organisation
        held = [
            writer.t(f"现将{name}工作情况总结如下。", f"This report sums up the work of {name}.")
        ]
    return [DraftParagraph("held", OPENING, held), DraftParagraph("volunteers", OPENING, served)]


def _held(writer: Writer) -> Text:
    zh, en = sessions_wording(writer, "held", "共开展各类活动{}场")
    return writer.sentence(
        _headline(writer, "held.sessions", zh, en),
        _headline(writer, "held.guests", "服务群众{}人次", "reaching {} [person|people]"),
        _classes(writer),
        writer.clause("held.given", "发放慰问款物{}", "with {} in aid distributed"),
    )


def _duties(writer: Writer) -> Text:
    """Count and name the standing duties once, since their days are not described one by one."""
    titles = writer.titles(writer.material.duty_titles)
    if writer.value("held.duties") == writer.value("held.sessions"):
        return writer.sentence(prefix(writer.t("值班包括", "The duties included "), titles))
    count = writer.clause(
        "held.duties", "上述场次含值班{}班次", "These sessions include {} duty shift[s]"
    )
    return count and writer.sentence(count, prefix(writer.t("包括", "such as those of "), titles))


def _served(writer: Writer) -> Text:
    served = writer.sentence(
        _headline(
            writer, "volunteers.people", "共有{}名志愿者参与志愿服务", "{} volunteer[s] served"
        ),
        writer.clause("volunteers.times", "累计出勤{}人次", "with {} attendance[s]"),
        _headline(writer, "volunteers.hours", "服务时长{}小时", "giving {} hour[s]"),
        writer.clause(
            "volunteers.imported",
            "其中导入{}小时（未注明具体日期的不计人次）",
            "of which {} [was|were] imported (those without a day add no attendances)",
        ),
    )
    last_year = writer.clause(
        "volunteers.imported.before",
        "去年的时长含导入{}小时",
        "Last year's total includes {} imported hour[s]",
    )
    return served and served + writer.sentence(last_year)


def _classes(writer: Writer) -> Text:
    """State the classes among the sessions, since the paragraph on training has them too."""
    # If the classes were all the training, give no numbers, which would only be repeated later.
    if writer.value("classes.courses") and is_all_training(writer, "classes"):
        return [writer.t("以上均含培训班", "including classes")]
    courses = writer.clause("classes.courses", "其中群众培训班{}期", "including {} [class|classes]")
    return courses + writer.clause("classes.learners", "、{}人次", " for {} learner[s]")


def _period_name(writer: Writer) -> Words:
    year = writer.material.year
    half = writer.material.half or 0
    zh = f"{year}年{('', '上半年', '下半年')[half]}"
    en = f"{('', 'the first half of ', 'the second half of ')[half]}{year}"
    if today := writer.material.as_of:
        zh += f"（截至{today.month}月{today.day}日）"
        en += f" (to {today.day} {today:%B})"
    return zh, en


def _period(writer: Writer) -> str:
    zh, en = _period_name(writer)
    return writer.t(f"{zh}，", f"In {en}, ")


def _subject(writer: Writer) -> Text:
    """Name the organisation and, in Chinese, the first plan items that had activities."""
    material = writer.material
    if writer.is_english:
        return [f"{material.organisation} "]
    titles = writer.titles(
        bare(item.title)
        for item in material.plan
        if material.highlights[item.id] and len(item.title) <= _MAX_THEME_LENGTH
    )
    return [material.organisation, *(["围绕", *titles, "等工作，"] if titles else [])]


def _headline(writer: Writer, name: str, zh: str, en: str) -> Text:
    """Compare a finished period by its rate of change, and a running one by the plain total."""
    material = writer.material
    if not (clause := writer.clause(name, zh, en)):
        return []
    if not material.as_of and writer.value(f"{name}.before"):
        return clause + writer.figure(f"{name}.change", "（同比{}）", " ({} year on year)")
    period = ("全年", "上半年", "下半年")[material.half or 0]
    part = ("all", "the first half", "the second half")[material.half or 0]
    return clause + writer.clause(
        f"{name}.before",
        f"（去年{period}{{}}{writer.numbers[name].unit}）",
        f" ({{}} in {part} of {material.year - 1})",
    )
