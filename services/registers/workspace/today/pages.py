"""The registers service's tasks for the Today page."""

from collections.abc import Iterator

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.pages.reported import list_figure_tasks
from services.registers.core.figures.pages.rows import ROW_TYPE_LABELS
from services.registers.core.replicas.domain import NoOrganisation
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.work_reports.domain.outline import due_on
from services.registers.reporting.work_reports.pages.report import report_url
from services.registers.workspace.today.cases.committee import list_committee_tasks
from services.registers.workspace.today.cases.families import list_care_tasks
from services.registers.workspace.today.cases.regrants import list_regrant_tasks
from services.registers.workspace.today.cases.returns import list_return_tasks
from services.registers.workspace.today.cases.reviews import list_review_tasks
from services.registers.workspace.today.cases.rights_desk import list_desk_tasks
from services.registers.workspace.today.cases.unread_families import list_unread_family_tasks
from services.registers.workspace.today.cases.vacancies import list_vacancy_tasks
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

REPORT = TaskKind("work_report", Bilingual("工作总结", "Work report"), "/desk/report", "file-text")
_WORK_TYPES = ROW_TYPE_LABELS.keys() - {"organisation"}  # setting up is nothing to report


def list_tasks(by: Identity, *, context: Context) -> list[Task]:
    """List a coordinator's tasks. An organiser has none here."""
    if not by.has("coordinator"):
        return []
    sources = (
        list_desk_tasks,
        list_vacancy_tasks,
        list_care_tasks,
        list_unread_family_tasks,
        list_regrant_tasks,
        list_return_tasks,
        list_review_tasks,
        list_committee_tasks,
        list_figure_tasks,
        _list_report_tasks,
    )
    return [task for source in sources for task in source(by, context=context)]


def _list_report_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    if not (due := due_on(context.today, context.settings.report_days)):
        return
    try:
        home = resolve_organisation(None, by, context=context)
    except NoOrganisation:  # not replicated yet, which must not hide the other tasks
        return
    if not context.store.lines.has_any(_WORK_TYPES, home["path"], period_of(due.year, due.half)):
        return
    if not context.store.reports.get(home, due.year, due.half)["sent"]:
        zh, en = ("上半年", "the first half of ") if due.half else ("", "")
        yield REPORT.task(
            "",
            t(f"{due.year}年{zh}工作总结待报送", f"Submit the work report for {en}{due.year}"),
            t("草稿已生成，请核对后报送", "The draft is ready for you to check"),
            href=report_url(home["_id"], due.year, due.half),
            due=due.day,
        )
