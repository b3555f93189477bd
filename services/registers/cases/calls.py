"""Calls for projects (项目征集): a federation offers grants and social organisations apply."""

from services.registers.cases.applications import APPLICATIONS, describe_own_share
from services.registers.cases.common import OFFICE_RECORD, ORGANISATION_FIELD, reopen_transition
from services.registers.cases.projects import PROJECT_FIELDS
from services.registers.context import Context
from services.registers.domain.calls import (
    DEFAULT_DEADLINE_DAYS,
    OWN_SHARE,
    accepts_applications,
    grant_of,
    resolve_deadlines,
)
from services.registers.store.cases import MAX_LISTED, awaiting_review, valid_calls
from shared.auth import Identity
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    DetailRow,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.display import format_state
from shared.pages import t

_DEADLINE_LABELS = {
    "apply_by": ("申报截止日期", "application deadline"),
    "judge_by": ("评审截止日期", "review deadline"),
    "sign_by": ("签约截止日期", "signing deadline"),
}
_COUNTED_FROM = {
    "apply_by": ("开始日期", "start date"),
    "judge_by": _DEADLINE_LABELS["apply_by"],
    "sign_by": _DEADLINE_LABELS["judge_by"],
}


def _fill_deadlines(change: CaseChange) -> None:
    """Fill in the default deadlines. Raises CallTurned if the dates are out of order."""
    change.record |= resolve_deadlines(change.record)


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the granted total, each application and the link to add one."""
    key = record["_id"]
    rows = CaseRepository(APPLICATIONS, context).find({"call_id": key}, by=SYSTEM, limit=MAX_LISTED)
    granted = f"{record.get('granted', 0):,} / {record['yuan']:,}"
    details = [DetailRow(t("已签约资助（元）", "Grants signed (yuan)"), granted)]
    for application in rows:
        parts = (
            application["partner"],
            t(f"申请{grant_of(application):,}元", f"{grant_of(application):,} yuan requested"),
            describe_own_share(application, record),
            format_state(APPLICATIONS, application),
        )
        text = " · ".join(filter(None, parts))
        details.append(
            DetailRow(application["title"], text, f"/desk/applications/{application['_id']}")
        )
    if accepts_applications(record, context.today.isoformat()):
        new_url = (
            f"/desk/applications/new?call_id={key}&organisation_id={record['organisation_id']}"
        )
        details.append(
            DetailRow(t("申报", "Applications"), t("新增申报", "Add application"), new_url)
        )
    return details


CALLS = CaseType(
    "call",
    ("项目征集", "Calls for projects"),
    "calls",
    noun=("项目征集", "call for projects"),
    fields=(
        CaseField(name="title", zh="征集名称", en="name", least=1, most=100),
        ORGANISATION_FIELD,
        CaseField(
            name="yuan",
            zh="资助总额（元）",
            en="total funding (yuan)",
            amount=True,
            kind="number",
            least=1,
            most=1_000_000_000,
        ),
        PROJECT_FIELDS["starts"],
        *(
            CaseField(
                name=name,
                zh=zh,
                en=en,
                kind="date",
                needed=False,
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
            most=100,
            needed=False,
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
        CaseField(name="purpose", zh="征集方向", en="funding priorities", needed=False, most=1000),
    ),
    states={
        "open": ("征集中", "Open"),
        "done": ("已结束", "Ended"),
        "void": ("已取消", "Cancelled"),
    },
    transitions=(
        Transition("finish", "结束征集", "End call", target="done"),
        Transition("drop", "取消", "Cancel call", target="void"),
        reopen_transition(role="coordinator"),
    ),
    on_save=_fill_deadlines,
    detail_rows=_detail_rows,
    **OFFICE_RECORD | {"policy": RolePolicy(read_role="organiser")},
)


def count_awaiting_review(by: Identity, context: Context) -> int:
    """Count the other people's applications to the calls that the caller coordinates."""
    organisation_ids = (row["_id"] for row in context.store.copies.within(by.paths("coordinator")))
    calls = CaseRepository(CALLS, context).iterate(valid_calls(organisation_ids), by=SYSTEM)
    waiting = awaiting_review((call["_id"] for call in calls), by.volunteer_id)
    return CaseRepository(APPLICATIONS, context).count(waiting, by=by)
