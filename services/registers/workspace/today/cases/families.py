"""A coordinator's care tasks: due visits, visitors to confirm, repeated grants and visit hours.

Care records are read by the coordinators of their own organisation, and not by those above it.
"""

from collections.abc import Iterator
from datetime import timedelta

from services.registers.casework.families.cases.confirmation import count_overdue
from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.casework.families.cases.gifts import GIFTS
from services.registers.casework.families.cases.policy import local_organisations
from services.registers.casework.families.cases.team_members import CONFIRM_MEMBER, list_members
from services.registers.casework.families.store import WHOLE_TEAM
from services.registers.context import Context
from services.registers.workspace.today.cases.departures import list_suspended_pairing_tasks
from services.registers.workspace.today.cases.listing import list_case_tasks
from shared.cases import SYSTEM, CaseRepository, CaseView
from shared.cases.context import Filter
from shared.cases.dates import format_day
from shared.cases.display import format_title
from shared.language.english import agree
from shared.office.tasks import SOON, Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

VISIT = TaskKind(
    "visit", Bilingual("待走访的家庭", "Families to visit"), "/desk/visits/due", "heart"
)
PAIRING = TaskKind(
    "pairing_visit",
    Bilingual("走访逾期的结对", "Pairings with an overdue visit"),
    "/desk/pairings?state=by-deadline",
    "heart",
)
MEMBER = TaskKind(
    "pairing_member",
    Bilingual("待确认的结对队员", "Team members to confirm for a pairing"),
    "/desk/pairings",
    "person-check",
    is_decision=True,
)
REPEATED_GRANT = TaskKind(
    "repeated_grant",
    Bilingual("重复登记的一次性救助", "Grants recorded again"),
    "/desk/gifts",
    "gift",
    is_decision=True,
)
VISIT_HOURS = TaskKind(
    "visit_hours",
    Bilingual("确认走访时长", "Confirm visit hours"),
    "/desk/visits/pending",
    "clock-history",
    is_decision=True,
)


def list_care_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    now = context.clock()
    if own := local_organisations(by, context):
        local: Filter = {"organisation_id": {"$in": own}}
        families = CaseRepository(FAMILIES, context)
        pairings = CaseRepository(PAIRINGS, context)
        due = {**local, "next_due": {"$lte": now + SOON}}
        overdue_ids: list[str] = []

        def visit_task(family: CaseView) -> Task:
            if family["next_due"] <= now:
                overdue_ids.append(family["_id"])
            return _visit_task(family)

        # Must come first: it fills ``overdue_ids``, so that a family is not listed twice.
        yield from list_case_tasks(VISIT, families, due, visit_task, by=by, order="due")
        # A pairing is its helper's task, and the coordinator's only once it is overdue.
        overdue = {**local, "next_due": {"$lte": now}, "family_id": {"$nin": overdue_ids}}
        yield from list_case_tasks(PAIRING, pairings, overdue, _pairing_task, by=by, order="due")
        # WHOLE_TEAM matches the open pairings with a team that name no individual visitors.
        yield from MEMBER.shorten(_member_tasks({**local, **WHOLE_TEAM}, by, context))
        yield from list_suspended_pairing_tasks(local, by, context)
        gifts = CaseRepository(GIFTS, context)
        # These gifts repeat a grant that is meant to be given once, and await a decision.
        repeated = {**local, "repeat": "pending"}
        yield from list_case_tasks(REPEATED_GRANT, gifts, repeated, _grant_task, by=by)
    if count := count_overdue(by, context):
        yield VISIT_HOURS.task(
            "",
            str(VISIT_HOURS.label),
            t(
                f"本月之前的 {count} 次走访尚未确认时长",
                agree(f"Hours of {count} visit[s] of earlier months", count),
            ),
            href=VISIT_HOURS.href,
            due=context.today.replace(day=1) - timedelta(days=1),
        )


def _visit_task(family: CaseView) -> Task:
    key = family["_id"]
    number = family["number"]
    return VISIT.task(
        key,
        t(f"入户走访 {number}", f"Visit family {number}"),
        _last_seen(family),
        href=f"/desk/families/{key}",
        actions=[Action(t("登记走访", "Record visit"), f"/desk/visits/new?family_id={key}")],
        due=family["next_due"],
    )


def _pairing_task(pairing: CaseView) -> Task:
    return PAIRING.task(
        pairing["_id"],
        t("结对志愿者的走访已逾期", "The helper's visit is overdue"),
        format_title(PAIRINGS, pairing),
        _last_seen(pairing),
        href=f"/desk/pairings/{pairing['_id']}",
        due=pairing["next_due"],
    )


def _member_tasks(where: Filter, by: Identity, context: Context) -> Iterator[Task]:
    cases = CaseRepository(PAIRINGS, context)
    # SYSTEM only checks whether anything matches. The rows are read with the caller's access.
    pairings = [*cases.iterate(where, by=by)] if cases.exists(where, by=SYSTEM) else []
    members = list_members(pairings, context)
    teams = context.store.replicas.teams(
        row["team_id"] for row in pairings if row["_id"] in members
    )
    for pairing in pairings:
        href = f"{MEMBER.href}/{pairing['_id']}"
        for member in members.get(pairing["_id"], ()):
            if member["status"] != "waiting":
                continue
            name = member["name"]
            values = {"volunteer_id": member["volunteer_id"]}
            question = t(
                f"已核实{name}是本人，并同意其查看结对家庭的档案和住址？"
                "如需查看是哪个家庭，或不让其参加走访，请点本条待办的标题。",
                f"Do you know {name}, and may they see the paired family's record and address? "
                "To see which family, or to decline, open the task.",
            )
            url = f"{href}/{CONFIRM_MEMBER.name}"
            yield MEMBER.task(
                pairing["_id"],
                t(f"确认队员{name}", f"Confirm team member {name}"),
                member["number"],
                teams[pairing["team_id"]]["name"],
                format_title(PAIRINGS, pairing),
                href=f"{href}#members",
                actions=[Action(t("确认", "Confirm"), url, values, question)],
            )


def _grant_task(gift: CaseView) -> Task:
    return REPEATED_GRANT.task(
        gift["_id"],
        t("一次性救助重复登记 ", "Grant recorded again: ") + gift["number"],
        href=f"/desk/gifts/{gift['_id']}",
        urgency="soon",
    )


def _last_seen(case: CaseView) -> str | None:
    day = case.get("last_seen") and format_day(case["last_seen"])
    return t(f"最近见面：{day}", f"Last seen {day}") if day else None
