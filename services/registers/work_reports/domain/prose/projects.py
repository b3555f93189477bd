"""The paragraphs on work outside the plan: one for each project and each main category.

暖心银龄项目。全年开展活动6次，参与志愿者24人。该项目资金来源为省级公益创投资金。10月，……
文艺类活动。共开展活动6场，服务群众60人次。3月，……
"""

from services.registers.work_reports.domain.material import Citation, Project
from services.registers.work_reports.domain.pieces import Text
from services.registers.work_reports.domain.prose.activities import examples, sessions_wording
from services.registers.work_reports.domain.prose.writer import (
    DraftParagraph,
    Writer,
    bare,
    prefix,
    quote,
)


def project_paragraph(writer: Writer, project: Project, turn: int) -> DraftParagraph:
    key = project.id
    described, records = examples(writer, key, turn)
    actions = (
        writer.clause(f"{key}.sessions", *sessions_wording(writer, key, "开展活动{}次")),
        writer.clause(f"{key}.people", "参与志愿者{}人", "involved {} volunteer[s]"),
        writer.clause(f"{key}.given", "发放款物{}", "distributed {} in aid"),
    )
    text = writer.sentence(writer.series(actions, "，"))
    if text:
        title = bare(project.title)
        lead = writer.t(
            f"{title}。{writer.during_period}", f"Under {quote(title)}, the federation "
        )
        text = [lead, *text, *_about(writer, project), *described]
    own = Citation(kind="project", id=key, title=project.title)
    return DraftParagraph(key, "projects", text, [own, *records])


def _about(writer: Writer, project: Project) -> Text:
    purpose = " ".join(project.purpose.split()).rstrip("。.！!")
    details = (
        (writer.t("合作单位为{}", "is run with {}"), project.partner),
        (writer.t("资金来源为{}", "is funded by {}"), project.fund),
        (writer.t("目标是“{}”", "has set itself this goal: “{}”"), purpose),
    )
    clauses = writer.series(([form.format(value)] for form, value in details if value), "，")
    return writer.sentence(prefix(writer.t("该项目", "The project "), clauses))


def category_paragraph(writer: Writer, name: str, turn: int) -> DraftParagraph:
    """Write a category's totals and examples, or nothing if it has no activity to name."""
    material = writer.material
    category = material.categories[name]
    title = category if category.endswith("活动") else category.removesuffix("类") + "类活动"
    people = ("服务群众{}人次", "reached {} [person|people]")
    if material.has_meeting(name):
        people = ("参加{}人次", "had {} participant[s]")
    actions = (
        writer.clause(f"{name}.sessions", *sessions_wording(writer, name, "共开展活动{}场")),
        writer.clause(f"{name}.guests", *people),
    )
    totals = writer.series(actions, "，")
    if totals and name in material.planned_categories:
        totals.append(writer.t("（含前述同类活动）", " (including those above)"))
    subject = writer.t("", f"In the category {quote(category)}, the federation ")
    described, records = examples(writer, name, turn)
    text = [writer.t(f"{title}。", ""), *writer.sentence(prefix(subject, totals)), *described]
    return DraftParagraph(name, "activities", text if described else [], records)
