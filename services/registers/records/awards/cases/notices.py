"""A nomination's public notice and result, confidential objections, and the work that waits.

The public sees nothing else of a nomination.

A notice (公示) shows the nominee's name, workplace and deeds for some working days, in which anyone
may object. The objection goes to the round's host. The nomination counts its ``open_objections``
and cannot be awarded while any remain.
"""

from datetime import date
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.views.shared_texts import find_left_off_ids
from services.registers.records.awards.cases.nominations import (
    NOMINATIONS,
    disqualify_nominee,
    last_notice_day,
)
from services.registers.records.awards.cases.policies import ObjectionPolicy
from services.registers.records.awards.domain import (
    MAX_OPEN_OBJECTIONS,
    PENDING,
    AwardNoticeNotFound,
    TooManyAwardObjections,
)
from shared.cases import (
    ANONYMOUS,
    ATTACH,
    NOTE,
    SYSTEM,
    CaseChange,
    CaseField,
    CaseLink,
    CaseRepository,
    CaseType,
    CaseView,
    Layout,
    ListColumn,
    Record,
    Sensitivity,
    Transition,
)
from shared.parsing.identity_numbers import redact
from shared.security.auth import Identity

_FINDING = CaseField(name="finding", zh="核查结论", en="finding", minimum=2, maximum=2000)


class Notice(TypedDict):
    nomination_id: str
    award_id: str
    honour: str
    awarded_by: str
    name: str
    unit: str
    deeds: str
    first_day: date
    last_day: date


def list_notices(
    context: Context, where: Record | None = None, session: ClientSession | None = None
) -> list[Notice]:
    """List the running notices in the order of nomination."""
    cases = CaseRepository(NOMINATIONS, context, session)
    nominations = [*cases.export({**(where or {}), "status": "on_notice"}, by=SYSTEM)]
    award_ids = {nomination["award_id"] for nomination in nominations}
    rounds = {key: context.store.awards.get_round(key, session) for key in award_ids}
    units = context.store.replicas.organisations({row["organisation_id"] for row in nominations})
    left_off_ids = find_left_off_ids(nominations, context)

    def name_unit(row: Record) -> str:
        if row["volunteer_id"] in left_off_ids:
            return ""  # her workplace or her village would say where to find her
        return str(row["workplace"] or units[row["organisation_id"]]["name"])

    notices = (
        Notice(
            nomination_id=row["_id"],
            award_id=row["award_id"],
            honour=row["honour"],
            awarded_by=rounds[row["award_id"]]["awarded_by"],
            name=row["name"],
            unit=name_unit(row),
            deeds=redact(row["deeds"]),
            first_day=date.fromisoformat(row["notice_from"]),
            last_day=last_notice_day(row, rounds[row["award_id"]], context),
        )
        for row in sorted(nominations, key=lambda row: row["number"])
    )
    return [notice for notice in notices if context.today <= notice["last_day"]]


def get_notice(
    nomination_id: str, context: Context, session: ClientSession | None = None
) -> Notice:
    """Return a running notice. Raises AwardNoticeNotFound."""
    for notice in list_notices(context, {"_id": nomination_id}, session):
        return notice
    raise AwardNoticeNotFound


def list_winners(award_id: str, context: Context) -> list[str]:
    """Name a round's winners who still consent to publication, in the order of nomination."""
    where = {"award_id": award_id, "status": "awarded", "has_consent": True}
    winners = list(CaseRepository(NOMINATIONS, context).iterate(where, by=SYSTEM))
    return [winner["name"] for winner in reversed(winners)]


def submit_objection(nomination_id: str, values: Record, context: Context) -> CaseView:
    """File an objection and return the new case. A signed-in objector's account is not stored."""
    values = {**values, "nomination_id": nomination_id}
    return CaseRepository(OBJECTIONS, context).create(values, by=ANONYMOUS)


def _adjust_open_count(change: CaseChange, difference: int) -> CaseView:
    """Update the nomination's count of open objections. A concurrent award then has to retry."""

    def add(nomination: CaseChange) -> None:
        nomination.record["open_objections"] += difference

    nominations = CaseRepository.joining(change, NOMINATIONS)
    return nominations.update(change.record["nomination_id"], add, by=SYSTEM)


def _receive(change: CaseChange) -> None:
    get_notice(change.record["nomination_id"], change.context, change.session)
    nomination = _adjust_open_count(change, 1)
    if nomination["open_objections"] > MAX_OPEN_OBJECTIONS:
        raise TooManyAwardObjections(limit=MAX_OPEN_OBJECTIONS)
    change.move_to(nomination["host_id"])


def _decide(change: CaseChange) -> None:
    nomination = _adjust_open_count(change, -1)
    if change.transition == "uphold":
        disqualify_nominee(change, nomination)


OBJECTIONS = CaseType(
    "award_objection",
    ("评选异议", "Award objections"),
    "award_objections",
    noun=("评选异议", "award objection"),
    description=(
        (
            "公示期间收到的异议，只有主办单位及其上级的妇联干部能查看。被推荐人、"
            "推荐人和不兼任妇联干部的系统管理员都看不到。"
        ),
        (
            "Only coordinators of the round's organisation or above can see objections, and never "
            "the nominee or nominator. Administrators need the coordinator role as well."
        ),
    ),
    confidential=True,
    policy=ObjectionPolicy(),
    number_prefix="异",
    fields=(
        CaseField(name="nomination_id", zh="推荐", en="nomination", kind="case", computed=True),
        CaseField(name="text", zh="反映的情况", en="objection", minimum=2, maximum=3000),
        CaseField(
            name="name",
            zh="反映人姓名",
            en="objector's name",
            required=False,
            maximum=60,
            sensitivity=Sensitivity.MASKED,
        ),
        CaseField(name="phone", zh="联系电话", en="phone", kind="phone", required=False),
    ),
    links={"nomination_id": CaseLink(NOMINATIONS, "/desk/nominations")},
    states={
        "open": ("待核查", "Open"),
        "dismissed": ("不成立", "Dismissed"),
        "upheld": ("成立", "Upheld"),
    },
    layout=Layout(
        summary=(
            "公示期间收到的异议在此核查，并对被推荐人保密。",
            "Look into objections made during a public notice. Nominees never see them.",
        ),
        columns=(
            "number",
            ListColumn("nomination_id", ("推荐对象", "Nominee")),
            ListColumn("at", ("收到日期", "Received on")),
            "status",
        ),
        lead=("text",),
    ),
    transitions=(
        NOTE,
        ATTACH,
        Transition(
            "dismiss",
            "异议不成立",
            "Dismiss objection",
            target="dismissed",
            inputs=(_FINDING,),
            on_apply=_decide,
        ),
        Transition(
            "uphold",
            "异议成立，取消资格",
            "Uphold and reject nomination",
            target="upheld",
            inputs=(_FINDING,),
            on_apply=_decide,
        ),
    ),
    on_create=_receive,
)


def awaiting_coordinator(by: Identity, context: Context) -> Record:
    """Match other people's nominations that are now with the caller's organisations."""
    scope = {"$in": [row["_id"] for row in context.store.replicas.outline(by.paths("coordinator"))]}
    on_notice = [notice["nomination_id"] for notice in list_notices(context)]
    return {
        "status": {"$in": PENDING},
        # Outside "$expr", MongoDB would scan the index of "by" or "_id", which spans all counties.
        "$expr": {
            "$and": [{"$ne": ["$by", by.volunteer_id]}, {"$not": {"$in": ["$_id", on_notice]}}]
        },
        # The first pending level is the organisation whose turn it is to review.
        "$or": [{"pending_levels.0": scope}, {"host_id": scope}],
    }


def count_open_objections(nomination_id: str, by: Identity, context: Context) -> int:
    where = {"nomination_id": nomination_id, "status": "open"}
    return CaseRepository(OBJECTIONS, context).count(where, by=by)
