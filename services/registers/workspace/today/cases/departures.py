"""Tasks that ask whether someone who has left a staff role goes on visiting or advising.

Queries by SYSTEM only check whether anything matches; the tasks are built from what the caller may
read.
"""

from collections.abc import Iterable, Iterator

from services.registers.casework.families.cases.families import PAIRINGS
from services.registers.casework.families.cases.suspensions import CONFIRM_VISITOR, list_suspended
from services.registers.casework.families.store import SUSPENDED
from services.registers.casework.rights_desk.cases.policy import (
    DeskPolicy,
    list_suspended_advisers,
)
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from shared.cases import SYSTEM, Caller, CaseRepository, CaseType
from shared.cases.context import Filter
from shared.cases.display import format_title
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity
from shared.storage.mongo import Document

PAIRING = TaskKind(
    "suspended_pairing",
    Bilingual("卸任后待确认的结对", "Pairings to confirm after a departure"),
    "/desk/pairings",
    "heart",
    is_decision=True,
)
ADVISER = TaskKind(
    "suspended_adviser",
    Bilingual("卸任后待确认的协办人", "Advisers to confirm after a departure"),
    "/desk/requests",
    "shield-lock",
    is_decision=True,
)
_HAS_SUSPENDED: Filter = {SUSPENDED: {"$type": "string"}}


def list_suspended_pairing_tasks(local: Filter, by: Identity, context: Context) -> list[Task]:
    """List the tasks of the caller's own organisations, whose pairings ``local`` matches."""
    return PAIRING.shorten(_pairing_tasks(local, by, context))


def list_suspended_adviser_tasks(by: Identity, context: Context) -> list[Task]:
    return ADVISER.shorten(
        task for kind in desk_types() for task in _adviser_tasks(kind, by, context)
    )


def _pairing_tasks(local: Filter, by: Identity, context: Context) -> Iterator[Task]:
    pairings = CaseRepository(PAIRINGS, context)
    where = {**_HAS_SUSPENDED, "status": "open", **local}
    if not pairings.exists(where, by=SYSTEM):
        return
    for pairing in pairings.iterate(where, by=by):
        href = f"{PAIRING.href}/{pairing['_id']}"
        for person in _list_active(list_suspended(pairing), context):
            name = person["name"]
            question = t(
                f"同意{name}继续走访，并查看结对家庭的档案和住址？如需换人或结束结对，请点本条待办的标题。",
                f"May {name} go on visiting, and see the paired family's record and address? "
                "To name somebody else or end the pairing, open the task.",
            )
            url = f"{href}/{CONFIRM_VISITOR.name}"
            values = {"volunteer_id": person["_id"]}
            yield PAIRING.task(
                pairing["_id"],
                t(
                    f"{name}已卸任，是否继续走访？",
                    f"{name} has left a role. Does she still visit?",
                ),
                format_title(PAIRINGS, pairing),
                href=f"{href}#suspended",
                actions=[Action(t("确认", "Confirm"), url, values, question)],
                urgency="soon",
            )


def _adviser_tasks(case_type: CaseType, by: Identity, context: Context) -> Iterator[Task]:
    cases = CaseRepository(case_type, context)
    unfinished = [state for state in case_type.states if not case_type.is_final(state)]
    where = {**_HAS_SUSPENDED, "status": {"$in": unfinished}}
    if not cases.exists(where, by=SYSTEM):
        return
    policy = DeskPolicy()
    caller = Caller(by, context, case_type.organisation)
    for case in cases.iterate(where, by=by):
        # Ask only the desk that handles the case, and not others who may read it.
        if not case.has_content or policy.tree(caller).handling(case) not in policy.desks(caller):
            continue
        href = f"{REGISTERED[case_type.name].url}/{case['_id']}"
        for person in _list_active(list_suspended_advisers(case, context), context):
            name = person["name"]
            question = t(
                f"同意{name}继续协办，并查看这条记录？如不再需要，请打开记录，选“结束协办”。",
                f"May {name} go on advising, and read this record? "
                "If not, open the record and choose Remove adviser.",
            )
            values = {"adviser_id": person["_id"]}
            yield ADVISER.task(
                case["_id"],
                t(
                    f"{name}已卸任，是否继续协办？",
                    f"{name} has left a role. Does she still advise?",
                ),
                format_title(case_type, case),
                href=href,
                actions=[Action(t("确认", "Confirm"), f"{href}/confirm_adviser", values, question)],
                urgency="soon",
            )


def _list_active(ids: Iterable[str], context: Context) -> list[Document]:
    people = context.store.replicas.people(ids).values()
    return [person for person in people if person["status"] == "active"]
