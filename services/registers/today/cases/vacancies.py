"""A coordinator's task to appoint a member to a rights desk that needs one."""

from services.registers.context import Context
from services.registers.rights_desk.cases.members import URL
from services.registers.rights_desk.cases.vacancies import Vacancy, list_vacancies
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

VACANCY = TaskKind(
    "desk_vacancy", Bilingual("需要补人的权益岗", "Desks that need a member"), URL, "shield-lock"
)


def list_vacancy_tasks(by: Identity, *, context: Context) -> list[Task]:
    return VACANCY.shorten(
        _vacancy_task(vacancy, context) for vacancy in list_vacancies(by, context)
    )


def _vacancy_task(vacancy: Vacancy, context: Context) -> Task:
    name = vacancy.desk.name
    if vacancy.cases:
        title = t(f"{name}权益岗有求助无人办理", f"Requests wait at the desk of {name}")
        detail = t("目前无人能查看", "Nobody can read them")
    else:
        title = t(f"{name}权益岗无人在岗", f"The desk of {name} has no member")
        detail = t("不能接收求助", "It cannot take requests")
    return VACANCY.task(
        vacancy.desk.id,
        title,
        detail,
        href=URL,
        actions=[Action(t("提名成员", "Appoint a member"), URL)],
        due=min(vacancy.due_days(context.zone), default=None),
        # Any waiting case is urgent, so that the urgency does not show which involve danger.
        urgency="urgent" if vacancy.cases else None,
    )
