"""Confidential objections to a nomination on public notice."""

from services.registers.cases.awards.nominations import NOMINATIONS, disqualify_nominee
from services.registers.cases.awards.notices import get_notice
from services.registers.cases.awards.policies import ObjectionPolicy
from services.registers.context import Context
from services.registers.domain.awards import MAX_OPEN_OBJECTIONS, TooManyAwardObjections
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
    Record,
    Sensitivity,
    Transition,
)


def submit_objection(nomination_id: str, values: Record, context: Context) -> CaseView:
    """File an objection and return its number. A signed-in objector's account is not stored."""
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


_FINDING = CaseField(name="finding", zh="核查结论", en="finding", least=2, most=2000)
OBJECTIONS = CaseType(
    "award_objection",
    ("评选异议", "Award objections"),
    "award_objections",
    noun=("评选异议", "award objection"),
    description=(
        "仅主办单位及其上级的管理员可查看，被推荐人和推荐人除外。系统管理员须另有管理员权限。",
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
        CaseField(name="text", zh="反映的情况", en="objection", least=2, most=3000),
        CaseField(
            name="name",
            zh="反映人姓名",
            en="objector's name",
            needed=False,
            most=60,
            sensitivity=Sensitivity.MASKED,
        ),
        CaseField(name="phone", zh="联系电话", en="phone", kind="phone", needed=False),
    ),
    links={"nomination_id": CaseLink(NOMINATIONS, "/desk/nominations")},
    states={
        "open": ("待核查", "Open"),
        "dismissed": ("不成立", "Dismissed"),
        "upheld": ("成立", "Upheld"),
    },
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
