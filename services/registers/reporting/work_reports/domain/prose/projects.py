"""The paragraphs on work outside the plan: projects, duties and the main categories of activities.

暖心银龄项目。合作单位为县社工站，资金来源为省级公益创投资金。开展入户陪伴6场，……
开展文艺活动。3月举办“三八”文艺演出，服务群众60人次；……
"""

from collections.abc import Collection, Iterator, Sequence
from itertools import chain

from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.material import Citation, Highlight, Project
from services.registers.reporting.work_reports.domain.prose.activities import (
    cite_activities,
    describe_unplanned,
    describe_work,
)
from services.registers.reporting.work_reports.domain.prose.duties import duty_sentence, duty_totals
from services.registers.reporting.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    prefix,
)

ACTIVITIES = "activities"
"""The name of the section, and of its paragraph for the activities that have no theme."""
_NO_THEMES = ("志愿服务", "Volunteer service", "其他", "Other", "会议", "")
"""The categories that forms and imports offer by default, and those that name no field of work."""


def project_paragraph(
    writer: Writer, project: Project, duties: Sequence[ReportDuty]
) -> DraftParagraph:
    highlights = writer.material.highlights[project.id]
    text = [piece for duty in duties for piece in duty_sentence(writer, duty)]
    text += describe_work(writer, project.id, highlights)
    spent = writer.clause(f"{project.id}.spent", f"{writer.period}支出{{}}", "spent {}")
    if text or spent:
        details = (
            (writer.t("合作单位为{}", "is run with {}"), project.partner),
            (writer.t("资金来源为{}", "is funded by {}"), project.fund),
        )
        about = writer.series(([form.format(value)] for form, value in details if value), "，")
        people = writer.clause(f"{project.id}.people", "{}名志愿者参与", "involved {} volunteer[s]")
        parts = writer.series([about, spent, people], "，")
        closing = prefix(writer.t("该项目", "the project "), parts)
        if about or spent or writer.is_english:
            text += writer.sentence(closing)
        else:
            text = writer.continued(text, prefix("共有", people))
        text = [bare(project.title) + writer.t("。", ". "), *text]
    own = Citation(kind="project", id=project.id, title=project.title)
    return DraftParagraph(project.id, "projects", text, [own, *cite_activities(highlights)])


def unplanned_paragraphs(writer: Writer, changed: Collection[str]) -> Iterator[DraftParagraph]:
    """Write the duties that are not told yet, each category that is a theme, and then the rest.

    A category whose paragraph the author has ``changed`` keeps it, so that the change applies.
    """
    material = writer.material
    duties = [duty for duty in material.duties if f"{duty.id}.days" not in writer.stated]
    text = [piece for duty in duties for piece in duty_sentence(writer, duty)]
    text += duty_totals(writer, "")
    lead = writer.t("坚持志愿值班。", "")
    yield DraftParagraph(f"{ACTIVITIES}-duties", ACTIVITIES, prefix(lead, text))
    has_neighbours = bool(text)
    others: list[Highlight] = []
    further = dict(material.further)
    for name, category in material.categories.items():
        highlights = material.highlights[name]
        is_theme = category not in _NO_THEMES and len(highlights) > 1
        if not (is_theme or name in changed):
            others += highlights
            highlights = []
        noun = "" if category.endswith(("活动", "培训", "服务", "宣传")) else "活动"
        lead = writer.t(f"开展{category}{noun}。", f"{category}. ") if is_theme else ""
        has_neighbours |= bool(highlights)
        yield _paragraph(
            writer, name, lead, highlights, further.pop(name, ()) if highlights else ()
        )
    others.sort(key=lambda row: -writer.value(f"{row.id}.guests"))
    lead = writer.t("开展各类活动。", "") if has_neighbours else ""
    yield _paragraph(writer, ACTIVITIES, lead, others, [*chain.from_iterable(further.values())])


def _paragraph(
    writer: Writer, name: str, lead: str, rows: Sequence[Highlight], further: Sequence[Highlight]
) -> DraftParagraph:
    text = prefix(lead, describe_unplanned(writer, rows, further))
    return DraftParagraph(name, ACTIVITIES, text, cite_activities(rows))
