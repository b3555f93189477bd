"""Applications (申报) to a call for projects. Signing an approved one starts a project.

``yuan`` is an application's whole budget and ``own_yuan`` its match funding, so 10,000 and 2,000
request a grant of 8,000. The stored state "judged" means approved.

An organisation may apply if its path starts with that of the call's issuer. ``successor_path`` also
follows mergers.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import OFFICE_RECORD, reopen_transition
from services.registers.records.projects.cases.projects import PROJECT_FIELDS, PROJECTS
from services.registers.records.projects.domain.budgets import NoBudget, budget_total
from services.registers.records.projects.domain.rules import (
    CallCancelled,
    Judged,
    MoreThanGiven,
    NotAsked,
    granted_with,
    must_accept_applications,
    own_share,
    validate_project_dates,
)
from shared.cases import (
    NOT_THE_CREATOR,
    AccessRules,
    Caller,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    DetailRow,
    FormGroup,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.policy import id_filters
from shared.conditions import Unmet
from shared.ids import id_from
from shared.pages import t
from shared.pages.words import on_day
from shared.replicas.conditions import organisation_conditions
from shared.security.auth import Identity
from shared.web import current

_PROJECT_FIELD_NAMES = (
    "title",
    "organisation_id",
    "partner",
    "yuan",
    "own_yuan",
    "budget",
    "starts",
    "check_on",
    "ends",
    "purpose",
)
_REJECTION_REASON = CaseField(
    name="reason",
    zh="未入选原因",
    en="reason for rejection",
    maximum=500,
    hint=("申报未入选的，请写明原因。", "Required if you reject the proposal."),
)


def _validate(change: CaseChange) -> None:
    """Validate a new or edited application and the caller's right to edit it; skip transitions.

    Raises date and budget errors, NoSuchCase for an unknown call, CallOver or OutsideCall if the
    call is not open, NotAsked for an ineligible organisation, and Judged if the applicant edits
    after the review.
    """
    record = change.record
    if change.transition:
        return
    validate_project_dates(record)
    record["yuan"] = budget_total(record)
    if not record["yuan"]:
        raise NoBudget(field="yuan")
    call = change.context.store.projects.get_call(record["call_id"], change.session)
    replicas = change.context.store.replicas
    if record["status"] == APPLICATIONS.initial_state:
        must_accept_applications(call, change.today.isoformat())
        if not replicas.path_of(record).startswith(replicas.successor_path(call)):
            raise NotAsked(field="organisation_id")
    elif not change.by.reaches("coordinator", replicas.path_of(call)):
        raise Judged


def _require_call_coordinator(record: Record, by: Identity, context: Context) -> None:
    """Require a coordinator of the organisation that issued the call. Raises OutOfScope."""
    call = context.store.projects.get_call(record["call_id"])
    by.must_reach("coordinator", context.store.replicas.path_of(call))


class ApplicationPolicy(RolePolicy):
    """The call's coordinators keep an application whose applicant has moved out of their area."""

    def rules(self, caller: Caller) -> AccessRules:
        store = caller.context.store
        hosts = store.replicas.outline(caller.paths("coordinator"))
        call_ids = store.projects.call_ids(row["_id"] for row in hosts)
        return AccessRules(
            content=[*super().rules(caller).content, *id_filters("call_id", call_ids)]
        )

    def check_read(self, caller: Caller, record: Record) -> None:
        if not _coordinates_call(caller, record):
            super().check_read(caller, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if not _coordinates_call(caller, record):
            super().check_transition(caller, record, name, role)


def _coordinates_call(caller: Caller, application: Record) -> bool:
    store = caller.context.store
    path: str = store.replicas.path_of(store.projects.get_call(application["call_id"]))
    return path.startswith(tuple(caller.paths("coordinator")))


def _grant_conditions(
    application: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require a valid call, an eligible applicant and, for signing, enough funding."""
    replicas = context.store.replicas
    call = context.store.projects.get_call(application["call_id"], session)
    if call["status"] == "void":
        yield Unmet(CallCancelled())
    yield from organisation_conditions(replicas, application["organisation_id"])
    if not replicas.successor_path(application).startswith(replicas.successor_path(call)):
        yield Unmet(NotAsked())
    try:
        granted_with(call, application)
    except MoreThanGiven as refusal:
        # Too little funding is only a warning at approval, but blocks signing.
        yield Unmet(refusal, blocks=application["status"] == "judged")


def _start_project(change: CaseChange) -> None:
    """Create the project from the signed application, owned by the applicant.

    Updating the call's granted total serialises concurrent signings. Raises MoreThanGiven.
    """
    record = change.record
    projects = change.context.store.projects
    call = projects.get_call(record["call_id"], change.session)
    projects.set_granted(record["call_id"], granted_with(call, record), change.session)
    values = {
        field.stored_name: record.get(field.stored_name, field.blank)
        for field in PROJECTS.input_fields
    }
    values |= {"fund": call["fund"] or call["title"], "application_id": record["_id"]}
    # The id derives from the application's, so an application can start only one project.
    key = record["project_id"] = id_from("signed", record["_id"])
    values["by"] = record["by"]
    CaseRepository.joining(change, PROJECTS).create(values, by=change.by, case_id=key)


def _open_calls(by: Identity, context: Context) -> list[tuple[str, str]]:
    """List the calls open today in the caller's organisations and their lineage."""
    paths = by.paths("organiser")
    today = context.today.isoformat()
    organisation_ids = {
        organisation["_id"] for organisation in context.store.replicas.outline(paths)
    }
    organisation_ids |= {*context.store.replicas.lineage(paths)}
    options = []
    for call in context.store.projects.calls_accepting_applications(organisation_ids, today):
        last = on_day(call["apply_by"])
        label = t(f"{call['title']}（{last}截止）", f"{call['title']} (closes {last})")
        options.append((call["_id"], label))
    return options


def describe_own_share(record: Record, call: Mapping[str, Any]) -> str:
    """Describe the applicant's own funding share and whether it earns priority."""
    share = own_share(record)
    preferred = t("，符合优先条件", ", qualifies for priority") if share >= call["share"] else ""
    return t(f"自筹{share}%{preferred}", f"{share}% match funding{preferred}")


def _application_details(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the call and the resulting project."""
    call = context.store.projects.get_call(record["call_id"])
    by = current()
    can_view = by.reaches("organiser", context.store.replicas.path_of(call))
    href = f"/desk/calls/{call['_id']}" if can_view else ""
    details = [DetailRow(t("项目征集", "Call"), call["title"], href)]
    if key := record.get("project_id"):
        details.append(DetailRow(t("项目", "Project"), record["title"], f"/desk/projects/{key}"))
    return details


# Approving and rejecting share one API route, whose ``verdict`` selects between them. The
# application's creator is barred from both.
_REVIEW_OPTIONS: dict[str, Any] = {
    "guard": _require_call_coordinator,
    "barred": NOT_THE_CREATOR,
    "route": "judge",
}
APPLICATIONS = CaseType(
    "application",
    ("项目申报", "Project proposals"),
    "applications",
    fields=(
        CaseField(name="call_id", zh="项目征集", en="call", kind="id", options=_open_calls),
        *(
            replace(PROJECT_FIELDS[name], has_default=name == "yuan")
            for name in _PROJECT_FIELD_NAMES
        ),
        CaseField(name="project_id", zh="项目", en="project", kind="id", computed=True, blank=None),
    ),
    states={
        "applied": ("已申报", "Submitted"),
        "judged": ("评审通过", "Approved"),
        "refused": ("未入选", "Rejected"),
        "signed": ("已签约", "Signed"),
        "void": ("已撤回", "Withdrawn"),
    },
    layout=Layout(
        columns=(
            "title",
            "organisation_id",
            "partner",
            "yuan",
            ListColumn("at", ("申报日期", "Submitted on")),
            "status",
        ),
        subtitle=("organisation_id",),
        lead=("purpose",),
        omitted=("title", "yuan", "own_yuan", "budget"),
        form_groups=(
            FormGroup(("经费明细", "Budget details"), ("own_yuan", "budget")),
            FormGroup(("合作单位和中期检查", "Partner and review"), ("partner", "check_on")),
        ),
    ),
    transitions=(
        Transition(
            "choose",
            "评审通过",
            "Approve",
            target="judged",
            conditions=_grant_conditions,
            **_REVIEW_OPTIONS,
        ),
        Transition(
            "refuse",
            "未入选",
            "Reject",
            target="refused",
            **_REVIEW_OPTIONS,
            inputs=(_REJECTION_REASON,),
        ),
        Transition(
            "sign",
            "签约立项",
            "Sign and start project",
            target="signed",
            sources=("judged",),
            guard=_require_call_coordinator,
            conditions=_grant_conditions,
            on_apply=_start_project,
            inputs=(
                CaseField(
                    name="number", zh="协议编号", en="agreement number", required=False, maximum=50
                ),
            ),
        ),
        Transition(
            "withdraw",
            "撤回",
            "Withdraw",
            target="void",
            sources=("applied", "judged"),
            role="organiser",
        ),
        reopen_transition(sources=("void",), target="applied"),
    ),
    on_save=_validate,
    noun=("项目申报", "project proposal"),
    detail_rows=_application_details,
    **OFFICE_RECORD | {"policy": ApplicationPolicy(create_role="organiser", read_role="organiser")},
    description=(
        "向项目征集提交申报，并在这里查看结果。",
        "Submit a proposal to a call for projects, and see the decision here.",
    ),
)
