"""Grant applications (申报) to a call for projects. Signing an approved one starts a project.

The shared case framework builds the forms, pages and API from the ``Kind`` declared here. A case is
one such record, a ``Step`` is a status transition, and ``then`` runs on every save. ``more``
supplies extra labelled rows (``Fact``) for the detail page.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from services.registers.cases.common import KIND_DEFAULTS, ORGANISER_STEP, reopen_step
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
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact
from shared.cases.taking import file_in
from shared.ids import id_from
from shared.pages import t
from shared.pages.words import on_day
from shared.web import current


def _validate(case: Case) -> None:
    """Validate a new or edited application and the caller's right to edit it; skip transitions.

    Raises date and budget errors, NoSuchCase for an unknown call, CallOver or OutsideCall if the
    call is not open, NotAsked for an ineligible organisation, and Judged if the applicant edits
    after the review.
    """
    record = case.record
    if "title" not in case.typed:
        return
    validate_project_dates(record)
    record["yuan"] = budget_total(record)
    if not record["yuan"]:
        raise NoBudget(field="yuan")
    call = case.context.store.cases.get_call(record["call_id"], case.session)
    copies = case.context.store.copies
    path = copies.path_of(call)
    if record["status"] == APPLICATIONS.first:
        must_accept_applications(call, case.today.isoformat())
        if not copies.path_of(record).startswith(path):
            raise NotAsked(field="organisation_id")
    elif not case.by.reaches("coordinator", path):
        raise Judged


def _require_call_coordinator(record: Record, by: Identity, context: Context) -> None:
    """Require a coordinator of the organisation that issued the call. Raises OutOfScope."""
    call = context.store.cases.get_call(record["call_id"])
    by.must_reach("coordinator", context.store.copies.path_of(call))


def _start_project(case: Case) -> None:
    """Create the project from the signed application, owned by the applicant.

    Updating the call's granted total serialises concurrent signings. Raises MoreThanGiven.
    """
    record, cases = case.record, case.context.store.cases
    call = cases.get_call(record["call_id"], case.session)
    cases.set_granted(record["call_id"], granted_with(call, record), case.session)
    values = {field.kept: record.get(field.kept, field.blank) for field in PROJECTS.asked}
    values |= {"fund": call["fund"] or call["title"], "application_id": record["_id"]}
    key = record["project_id"] = id_from("signed", record["_id"])
    values["by"] = record["by"]
    file_in(case.session, key, PROJECTS, values, by=case.by, context=case.context)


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


def _detail_rows(record: Record, context: Context) -> list[Fact]:
    """Return detail rows for the call, the own funding share and the resulting project."""
    call, by = context.store.cases.get_call(record["call_id"]), current()
    can_view = by.reaches("organiser", context.store.copies.path_of(call))
    href = f"/desk/calls/{call['_id']}" if can_view else ""
    details = [
        Fact(t("项目征集", "Call"), call["title"], href),
        Fact(t("自筹比例", "Match funding share"), describe_own_share(record, call)),
    ]
    if key := record.get("project_id"):
        details.append(Fact(t("项目", "Project"), record["title"], f"/desk/projects/{key}"))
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
_REVIEW_STEP: dict[str, Any] = {"may": _require_call_coordinator, "at": "judge"}
_REJECTION_REASON = Field(
    name="reason",
    zh="未入选原因",
    en="reason for rejection",
    most=500,
    hint=("未入选时必填。", "Required if you reject the application."),
)
APPLICATIONS = Kind(
    "application",
    ("项目申报", "Applications"),
    "applications",
    fields=(
        Field(name="call_id", zh="项目征集", en="call", kind="id", choose=_open_calls),
        *(replace(PROJECT_FIELDS[name], filled=name == "yuan") for name in _PROJECT_FIELD_NAMES),
        Field(name="project_id", zh="项目", en="project", kind="id", asked=False, blank=None),
    ),
    states={
        "applied": ("已申报", "Submitted"),
        "judged": ("评审通过", "Approved"),
        "refused": ("未入选", "Rejected"),
        "signed": ("已签约", "Signed"),
        "void": ("已撤回", "Withdrawn"),
    },
    steps=(
        Step("choose", "评审通过", "Approve", to="judged", **_REVIEW_STEP),
        Step(
            "refuse",
            "未入选",
            "Reject",
            to="refused",
            **_REVIEW_STEP,
            asks=(_REJECTION_REASON,),
        ),
        Step(
            "sign",
            "签约立项",
            "Sign and start project",
            to="signed",
            since=("judged",),
            never={},
            may=_require_call_coordinator,
            then=_start_project,
            asks=(
                Field(name="number", zh="协议编号", en="agreement number", needed=False, most=50),
            ),
        ),
        Step(
            "withdraw", "撤回", "Withdraw", to="void", since=("applied", "judged"), **ORGANISER_STEP
        ),
        reopen_step(since=("void",), to="applied"),
    ),
    then=_validate,
    more=_detail_rows,
    **KIND_DEFAULTS,
)
