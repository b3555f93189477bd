"""A coordinator's decisions on project proposals, award nominations and objections."""

from collections.abc import Iterator
from functools import partial

from services.registers.context import Context
from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.notices import OBJECTIONS, awaiting_coordinator
from services.registers.records.projects.cases.applications import APPLICATIONS
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.store import awaiting_review, valid_calls
from services.registers.workspace.today.cases.listing import list_case_tasks
from shared.cases import SYSTEM, CaseRepository, CaseView
from shared.cases.context import Filter
from shared.cases.display import format_state, format_title
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.pages.words import day
from shared.security.auth import Identity

PROPOSAL = TaskKind(
    "project_proposal",
    Bilingual("项目申报", "Project proposals"),
    "/desk/applications",
    "bullseye",
    is_decision=True,
)
NOMINATION = TaskKind(
    "nomination",
    Bilingual("评选推荐", "Nominations"),
    "/desk/nominations",
    "award",
    is_decision=True,
)
OBJECTION = TaskKind(
    "award_objection",
    Bilingual("评选异议", "Award objections"),
    "/desk/award-objections?state=open",
    "award",
    is_decision=True,
)


def list_review_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    for kind, case_type, where, build in (
        (PROPOSAL, APPLICATIONS, _awaiting_reviewer(by, context), _proposal_task),
        (
            NOMINATION,
            NOMINATIONS,
            awaiting_coordinator(by, context),
            partial(_nomination_task, context),
        ),
        (OBJECTION, OBJECTIONS, {"status": "open"}, _objection_task),
    ):
        yield from list_case_tasks(kind, CaseRepository(case_type, context), where, build, by=by)


def _awaiting_reviewer(by: Identity, context: Context) -> Filter:
    """Match other people's proposals to the calls that the caller coordinates."""
    organisation_ids = (
        row["_id"] for row in context.store.replicas.outline(by.paths("coordinator"))
    )
    calls = CaseRepository(CALLS, context).iterate(valid_calls(organisation_ids), by=SYSTEM)
    return awaiting_review((call["_id"] for call in calls), by.volunteer_id)


def _proposal_task(proposal: CaseView) -> Task:
    return PROPOSAL.task(
        proposal["_id"],
        t("项目申报：", "Project proposal: ") + proposal["title"],
        _submitted(proposal),
        href=f"{PROPOSAL.href}/{proposal['_id']}",
    )


def _nomination_task(context: Context, nomination: CaseView) -> Task:
    name = nomination["name"]
    honour = nomination["honour"]
    return NOMINATION.task(
        nomination["_id"],
        t(f"{name} 被推荐为“{honour}”", f"{name} is nominated for {honour}"),
        nomination["number"],
        format_state(NOMINATIONS, nomination, context),
        href=f"{NOMINATION.href}/{nomination['_id']}",
    )


def _objection_task(objection: CaseView) -> Task:
    return OBJECTION.task(
        objection["_id"],
        format_title(OBJECTIONS, objection),
        _submitted(objection),
        href=f"/desk/award-objections/{objection['_id']}",
    )


def _submitted(case: CaseView) -> str:
    return t(f"{day(case['at'])} 提交", f"Submitted {day(case['at'])}")
