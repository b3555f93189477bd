"""Grant applications (申报) to a call for projects. Signing an approved one starts a project."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from services.registers.cases.common import OFFICE_RECORD, reopen_transition
from services.registers.cases.projects import PROJECT_FIELDS, PROJECTS
from services.registers.context import Context
from services.registers.domain.budget import NoBudget, budget_total
from services.registers.domain.calls import (
    Judged,
    NotAsked,
    granted_with,
    must_accept_applications,
    own_share,
)
from services.registers.domain.projects import validate_project_dates
from shared.auth import Identity
from shared.cases import (
    NOT_THE_CREATOR,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    DetailRow,
    Record,
    Transition,
)
from shared.ids import id_from
from shared.pages import t
from shared.pages.words import on_day
from shared.web import current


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
    call = change.context.store.cases.get_call(record["call_id"], change.session)
    copies = change.context.store.copies
    path = copies.path_of(call)
    if record["status"] == APPLICATIONS.initial_state:
        must_accept_applications(call, change.today.isoformat())
        if not copies.path_of(record).startswith(path):
            raise NotAsked(field="organisation_id")
    elif not change.by.reaches("coordinator", path):
        raise Judged


def _require_call_coordinator(record: Record, by: Identity, context: Context) -> None:
    """Require a coordinator of the organisation that issued the call. Raises OutOfScope."""
    call = context.store.cases.get_call(record["call_id"])
    by.must_reach("coordinator", context.store.copies.path_of(call))


def _start_project(change: CaseChange) -> None:
    """Create the project from the signed application, owned by the applicant.

    Updating the call's granted total serialises concurrent signings. Raises MoreThanGiven.
    """
    record, cases = change.record, change.context.store.cases
    call = cases.get_call(record["call_id"], change.session)
    cases.set_granted(record["call_id"], granted_with(call, record), change.session)
    values = {
        field.stored_name: record.get(field.stored_name, field.blank)
        for field in PROJECTS.input_fields
    }
    values |= {"fund": call["fund"] or call["title"], "application_id": record["_id"]}
    key = record["project_id"] = id_from("signed", record["_id"])
    values["by"] = record["by"]
    CaseRepository.joining(change, PROJECTS).create(values, by=change.by, case_id=key)


def _open_calls(by: Identity, context: Context) -> list[tuple[str, str]]:
    """List the calls open today in the caller's organisations and their ancestors."""
    paths, today = by.paths("organiser"), context.today.isoformat()
    organisation_ids = {organisation["_id"] for organisation in context.store.copies.within(paths)}
    organisation_ids |= {key for path in paths for key in path.strip("/").split("/")}
    return [
        (call["_id"], t(f"{call['title']}（{last}截止）", f"{call['title']} (closes {last})"))
        for call in context.store.cases.calls_accepting_applications(organisation_ids, today)
        for last in [on_day(call["apply_by"])]
    ]


def describe_own_share(record: Record, call: Mapping[str, Any]) -> str:
    """Describe the applicant's own funding share and whether it earns priority."""
    share = own_share(record)
    preferred = t("，符合优先条件", ", qualifies for priority") if share >= call["share"] else ""
    return t(f"自筹{share}%{preferred}", f"{share}% match funding{preferred}")


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the call, the own funding share and the resulting project."""
    call, by = context.store.cases.get_call(record["call_id"]), current()
    can_view = by.reaches("organiser", context.store.copies.path_of(call))
    href = f"/desk/calls/{call['_id']}" if can_view else ""
    details = [
        DetailRow(t("项目征集", "Call"), call["title"], href),
        DetailRow(t("自筹比例", "Match funding share"), describe_own_share(record, call)),
    ]
    if key := record.get("project_id"):
        details.append(DetailRow(t("项目", "Project"), record["title"], f"/desk/projects/{key}"))
    return details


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
_REVIEW_OPTIONS: dict[str, Any] = {
    "guard": _require_call_coordinator,
    "barred": NOT_THE_CREATOR,
    "route": "judge",
}
_REJECTION_REASON = CaseField(
    name="reason",
    zh="未入选原因",
    en="reason for rejection",
    most=500,
    hint=("未入选时必填。", "Required if you reject the application."),
)
APPLICATIONS = CaseType(
    "application",
    ("项目申报", "Applications"),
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
    transitions=(
        Transition("choose", "评审通过", "Approve", target="judged", **_REVIEW_OPTIONS),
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
            on_apply=_start_project,
            inputs=(
                CaseField(
                    name="number", zh="协议编号", en="agreement number", needed=False, most=50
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
    detail_rows=_detail_rows,
    **OFFICE_RECORD,
)
