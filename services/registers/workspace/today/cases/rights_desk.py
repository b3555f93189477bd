"""A desk member's tasks: new cases, hand-overs, deadlines, advisers and a dropped public number."""

from functools import partial
from typing import Literal

from services.registers.casework.rights_desk.cases.members import URL as MEMBERS_URL
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.casework.rights_desk.domain.desks import Desk
from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from services.registers.workspace.today.cases.departures import list_suspended_adviser_tasks
from services.registers.workspace.today.cases.listing import list_case_tasks
from shared.cases import SYSTEM, CaseRepository, CaseType, CaseView
from shared.cases.context import Filter
from shared.cases.display import format_state, format_title
from shared.office.tasks import MAX_PER_KIND, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

_MAX_CASES = 50
_PHONE = TaskKind("desk_phone", Bilingual("权益岗电话", "Desk phone"), MEMBERS_URL, "shield-lock")


def list_desk_tasks(by: Identity, *, context: Context) -> list[Task]:
    if not by.has("coordinator"):
        return []
    tree = context.store.desks.tree()
    desks = own_desks(by, context, tree)
    if not desks:
        return []
    own = [desk.id for desk in desks]
    # An inherited case stays at its empty desk until a background job moves it.
    handled = [desk.id for desk in tree.with_inherited(desks)]
    case_tasks = [
        task
        for case_type in desk_types()
        for task in _type_tasks(case_type, own, handled, by, context)
    ]
    phone_tasks = [_phone_task(desk) for desk in desks if desk.renew_phone_on]
    return [*case_tasks, *list_suspended_adviser_tasks(by, context), *phone_tasks]


def _phone_task(desk: Desk) -> Task:
    return _PHONE.task(
        desk.id,
        t("填写权益岗对外公布的电话", "Enter the rights desk's public number"),
        desk.name,
        t("原成员离岗后，原号码已不再公布", "The former member's number is no longer shown"),
        href=f"{MEMBERS_URL}/{desk.renew_phone_on}/set_contact",
    )


def _type_tasks(
    case_type: CaseType, own: list[str], handled: list[str], by: Identity, context: Context
) -> list[Task]:
    cases = CaseRepository(case_type, context)
    url = REGISTERED[case_type.name].url
    zh, en = case_type.title
    now = context.clock()
    kind = TaskKind(case_type.name, Bilingual(zh, en), f"{url}?state=by-deadline", "shield-lock")
    new_states = [case_type.initial_state, "triage"]

    def build(kind: TaskKind, case: CaseView) -> Task:
        due = case.get("next_due")
        is_own = case.get("organisation_id") in handled
        is_offered = case.get("offered_to") in own
        is_due = due and due.astimezone(context.zone).date() <= context.today
        is_urgent = is_offered or (is_own and (is_due or case["status"] in new_states))
        return kind.task(
            case["_id"],
            format_title(case_type, case),
            t("移交待接收", "Handed over to your desk") if is_offered else None,
            format_state(case_type, case),
            href=f"{url}/{case['_id']}",
            due=due,
            urgency="urgent" if is_urgent else None,
        )

    at_desk: Filter = {"organisation_id": {"$in": handled}}
    queries: list[tuple[Filter, Literal["newest", "due"]]] = [
        ({**at_desk, "status": {"$in": new_states}}, "newest"),
        ({"offered_to": {"$in": own}}, "newest"),
        ({**at_desk, "next_due": {"$type": "date"}}, "due"),
    ]
    overdue: Filter = {
        "organisation_id": {"$nin": handled},
        "offered_to": {"$nin": own},
        "next_due": {"$lte": now},
    }
    filters = [overdue, *(where for where, _ in queries)]
    # SYSTEM only finds the queries worth running. The cases are read with the member's access.
    has_overdue, *has_matches = cases.exist_each(filters, by=SYSTEM)
    pages = [
        cases.page(by=by, where=where, order=order, limit=_MAX_CASES)
        for (where, order), has_match in zip(queries, has_matches, strict=True)
        if has_match
    ]
    tasks = {
        case["_id"]: build(kind, case)
        for page in pages
        for case in page["items"]
        if not case.get("locked_at")
    }
    urgent = sum(task.urgency == "urgent" for task in tasks.values())
    is_capped = any(page["next_cursor"] for page in pages)
    # Raise the usual limit so that all urgent tasks fit.
    listed = kind.shorten(tasks.values(), max(urgent, MAX_PER_KIND), is_capped=is_capped)
    if has_overdue:
        label = Bilingual(f"其他单位逾期的{zh}", f"{en} overdue at other desks")
        elsewhere = TaskKind(f"{case_type.name}_elsewhere", label, kind.href, kind.symbol)
        build_elsewhere = partial(build, elsewhere)
        listed += list_case_tasks(elsewhere, cases, overdue, build_elsewhere, by=by, order="due")
    return listed
