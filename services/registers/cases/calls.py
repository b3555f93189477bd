"""Calls for projects (项目征集): a federation offers grants and social organisations apply.

The shared case framework builds the forms, pages and API from the ``Kind`` declared here. A case is
one such record, a ``Step`` is a status transition, and ``then`` runs on every save. ``more``
supplies extra labelled rows (``Fact``) for the detail page.
"""

from typing import Any

from services.registers.cases.applications import APPLICATIONS, describe_own_share
from services.registers.cases.common import KIND_DEFAULTS, ORGANISATION_FIELD, reopen_step
from services.registers.cases.projects import PROJECT_FIELDS
from services.registers.context import Context
from services.registers.domain.calls import (
    DEFAULT_DEADLINE_DAYS,
    OWN_SHARE,
    accepts_applications,
    grant_of,
    resolve_deadlines,
)
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact, state_of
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
_COORDINATOR_STEP: dict[str, Any] = {"role": "coordinator", "never": {}}


def _fill_deadlines(case: Case) -> None:
    """Fill in the default deadlines. Raises CallTurned if the dates are out of order."""
    case.record |= resolve_deadlines(case.record)


def _detail_rows(record: Record, context: Context) -> list[Fact]:
    """Return detail rows for the granted total, each application and the link to add one."""
    key = record["_id"]
    rows = context.store.cases.applications_to(key)
    granted = f"{record.get('granted', 0):,} / {record['yuan']:,}"
    details = [Fact(t("已签约资助（元）", "Grants signed (yuan)"), granted)]
    for application in rows:
        parts = (
            application["partner"],
            t(f"申请{grant_of(application):,}元", f"{grant_of(application):,} yuan requested"),
            describe_own_share(application, record),
            state_of(APPLICATIONS, application),
        )
        text = " · ".join(filter(None, parts))
        details.append(Fact(application["title"], text, f"/desk/applications/{application['_id']}"))
    if accepts_applications(record, context.today.isoformat()):
        new_url = (
            f"/desk/applications/new?call_id={key}&organisation_id={record['organisation_id']}"
        )
        details.append(Fact(t("申报", "Applications"), t("新增申报", "Add application"), new_url))
    return details


CALLS = Kind(
    "call",
    ("项目征集", "Calls for projects"),
    "calls",
    noun=("项目征集", "call for projects"),
    fields=(
        Field(name="title", zh="征集名称", en="name", least=1, most=100),
        ORGANISATION_FIELD,
        Field(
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
            Field(
                name=name,
                zh=zh,
                en=en,
                kind="date",
                needed=False,
                blank=None,
                filled=True,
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
        Field(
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
        Field(name="purpose", zh="征集方向", en="funding priorities", needed=False, most=1000),
    ),
    states={
        "open": ("征集中", "Open"),
        "done": ("已结束", "Ended"),
        "void": ("已取消", "Cancelled"),
    },
    steps=(
        Step("finish", "结束征集", "End call", to="done", **_COORDINATOR_STEP),
        Step("drop", "取消", "Cancel call", to="void", **_COORDINATOR_STEP),
        reopen_step(**_COORDINATOR_STEP),
    ),
    then=_fill_deadlines,
    more=_detail_rows,
    **KIND_DEFAULTS | {"files": "coordinator"},
)
