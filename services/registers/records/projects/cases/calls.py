"""Calls for projects (项目征集): the funding on offer, and the deadlines of each stage."""

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    reopen_transition,
)
from services.registers.records.projects.cases.applications import APPLICATIONS
from services.registers.records.projects.cases.projects import PROJECT_FIELDS
from services.registers.records.projects.domain.budgets import require_whole_fen
from services.registers.records.projects.domain.rules import (
    DEFAULT_DEADLINE_DAYS,
    OWN_SHARE,
    accepts_applications,
    resolve_deadlines,
)
from services.registers.records.projects.store import undecided_proposals
from shared.cases import (
    SYSTEM,
    AboutChildren,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Children,
    FormGroup,
    Layout,
    PageAction,
    Record,
    RolePolicy,
    Transition,
)
from shared.pages import t

_DEADLINE_LABELS = {
    "apply_by": ("申报截止日期", "proposal deadline"),
    "judge_by": ("评审截止日期", "review deadline"),
    "sign_by": ("签约截止日期", "signing deadline"),
}
_COUNTED_FROM = {
    "apply_by": ("开始日期", "start date"),
    "judge_by": _DEADLINE_LABELS["apply_by"],
    "sign_by": _DEADLINE_LABELS["judge_by"],
}


class ProposalsStillWaiting(AboutChildren):
    zh = "还有申报尚未评审或签约：{zh_names}。请逐项办理，以便申报单位得知结果。"
    en = (
        "Proposals still waiting for review or signing: {en_names}. Decide each, so that its "
        "applicant learns the result."
    )


def _find_waiting(call: Record, context: Context, session: ClientSession | None) -> list[Record]:
    proposals = CaseRepository(APPLICATIONS, context, session)
    return [
        {"title": row["title"], "day": row["at"].astimezone(context.zone).date().isoformat()}
        for row in proposals.iterate(undecided_proposals(call["_id"]), by=SYSTEM)
    ]


def _fill_deadlines(change: CaseChange) -> None:
    """Fill in the default deadlines. Raises CallTurned if the dates are out of order."""
    require_whole_fen(change.record, "yuan")
    change.record |= resolve_deadlines(change.record)


def _call_actions(record: Record, context: Context) -> list[PageAction]:
    query = f"call_id={record['_id']}&organisation_id={record['organisation_id']}"
    label = t(*APPLICATIONS.label("新增", "Add"))
    add = PageAction(label, f"/desk/applications/new?{query}", "plus-lg", is_primary=True)
    return [add] if accepts_applications(record, context.today.isoformat()) else []


CALLS = CaseType(
    "call",
    ("项目征集", "Calls for projects"),
    "calls",
    noun=("项目征集", "call for projects"),
    fields=(
        CaseField(name="title", zh="征集名称", en="name", minimum=1, maximum=100),
        ORGANISATION_FIELD,
        CaseField(
            name="yuan",
            zh="资助总额（元）",
            en="total funding (yuan)",
            amount=True,
            kind="measure",
            minimum=1,
            maximum=1_000_000_000,
        ),
        PROJECT_FIELDS["starts"],
        *(
            CaseField(
                name=name,
                zh=zh,
                en=en,
                kind="date",
                required=False,
                blank=None,
                has_default=True,
                hint=(
                    f"默认为{_COUNTED_FROM[name][0]}后{DEFAULT_DEADLINE_DAYS[name]}天。",
                    (
                        f"Defaults to {DEFAULT_DEADLINE_DAYS[name]} days after "
                        f"the {_COUNTED_FROM[name][1]}."
                    ),
                ),
            )
            for name, (zh, en) in _DEADLINE_LABELS.items()
        ),
        CaseField(
            name="share",
            zh="自筹比例优先标准（%）",
            en="match funding threshold (%)",
            kind="number",
            maximum=100,
            required=False,
            blank=OWN_SHARE,
            hint=(
                f"自筹资金占预算达到该比例的申报优先考虑。默认为{OWN_SHARE}%。",
                (
                    "Applicants who fund at least this share of their budget get priority. "
                    f"Defaults to {OWN_SHARE}%."
                ),
            ),
        ),
        PROJECT_FIELDS["fund"],
        CaseField(
            name="purpose", zh="征集方向", en="funding priorities", required=False, maximum=1000
        ),
    ),
    states={
        "open": ("征集中", "Open"),
        "done": ("已结束", "Ended"),
        "void": ("已取消", "Cancelled"),
    },
    layout=Layout(
        columns=("title", "organisation_id", "yuan", "apply_by", "status"),
        subtitle=("organisation_id",),
        lead=("purpose",),
        omitted=("title", "yuan"),
        form_groups=(
            FormGroup(("各环节截止日期", "Deadlines"), (*_DEADLINE_LABELS,)),
            FormGroup(
                ("资金来源和自筹要求", "Funding source and match funding"), ("fund", "share")
            ),
        ),
    ),
    transitions=(
        Transition("finish", "结束征集", "End call", target="done"),
        Transition("drop", "取消", "Cancel call", target="void"),
        reopen_transition(role="coordinator"),
    ),
    children=(Children(_find_waiting, ProposalsStillWaiting, named_before=("finish", "drop")),),
    on_save=_fill_deadlines,
    detail_actions=_call_actions,
    **OFFICE_RECORD | {"policy": RolePolicy(read_role="organiser")},
    description=(
        "发布征集，邀请各组织申报项目。",
        "Invite organisations to propose projects for funding.",
    ),
)
