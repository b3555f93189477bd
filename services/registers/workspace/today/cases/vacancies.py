"""A coordinator's task to appoint a member to a rights desk that needs one."""

from services.registers.casework.rights_desk.cases.members import URL
from services.registers.casework.rights_desk.cases.vacancies import Vacancy, list_vacancies
from services.registers.context import Context
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.pages.words import on_day
from shared.security.auth import Identity

VACANCY = TaskKind(
    "desk_vacancy", Bilingual("需要补人的权益岗", "Desks that need a member"), URL, "shield-lock"
)


def list_vacancy_tasks(by: Identity, *, context: Context) -> list[Task]:
    return VACANCY.shorten(
        _vacancy_task(vacancy, by, context) for vacancy in list_vacancies(by, context)
    )


def _vacancy_task(vacancy: Vacancy, by: Identity, context: Context) -> Task:
    name = vacancy.desk.name
    if vacancy.cases:
        title = t(f"{name}权益岗有求助无人办理", f"Requests wait at the desk of {name}")
        detail = t("目前无人能查看", "Nobody can read them")
    else:
        title = t(f"{name}权益岗无人在岗", f"The desk of {name} has no member")
        detail = t("不能接收求助", "It cannot take requests")
    due = min(vacancy.due_days(context.zone), default=None)
    deadline = None
    if due:
        deadline = t(f"最早一件{on_day(due)}到期", f"First due on {on_day(due)}")
    progress, action = _next_step(vacancy, by, context)
    return VACANCY.task(
        vacancy.desk.id,
        title,
        detail,
        deadline,
        progress,
        href=action.href,
        actions=[action],
        due=due,
        # Any waiting case is urgent, so that the urgency does not show which involve danger.
        urgency="urgent" if vacancy.cases else None,
    )


def _next_step(vacancy: Vacancy, by: Identity, context: Context) -> tuple[str | None, Action]:
    """Return what the vacancy waits for, if anything has begun, and the caller's way on."""
    if not vacancy.can_be_filled_by(by):
        action = Action(t("查看交接", "See hand-over"), "/office/organisations/holds")
        return t("交接待确认", "The hand-over awaits confirmation"), action
    desks = context.store.desks
    paths = {
        row["_id"]: row["path"]
        for row in vacancy.open_organisations
        if by.reaches("coordinator", row["path"])
    }
    for seat in desks.proposals([*paths]):
        if desks.person(seat["volunteer_id"]).can_serve(paths[seat["organisation_id"]]):
            action = Action(t("查看提名", "See proposal"), f"{URL}/{seat['_id']}")
            return t("提名待确认", "A proposed member awaits confirmation"), action
    return None, Action(t("提名成员", "Appoint a member"), URL)
