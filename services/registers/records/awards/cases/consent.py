"""The nominee's consent to publication, and the confirmations that staff tick."""

from dataclasses import replace

from services.registers.records.awards import domain as awards_domain
from services.registers.records.awards.domain import ACTIVE, PENDING
from shared.cases import Access, CaseChange, CaseField, Transition
from shared.cases.schemas import REASON

EVIDENCE = (
    CaseField(
        name="evidence",
        zh="书面材料",
        en="supporting document",
        minimum=2,
        hint=(
            "请填写书面材料的名称、日期或文号。",
            "Enter the document's title, date or reference.",
        ),
    ),
    CaseField(name="file", zh="扫描件", en="scan", kind="file", required=False),
)


def require_confirmation(change: CaseChange) -> None:
    if not change.values["confirmed"]:
        raise awards_domain.ConfirmationMissing(field="confirmed")


def _give_consent(change: CaseChange) -> None:
    require_confirmation(change)
    change.record["has_consent"] = True


def _withdraw_consent(change: CaseChange) -> None:
    change.record["has_consent"] = False
    if change.record["status"] == "on_notice":
        change.record |= {"status": "vetted", "notice_from": None}


def confirmation_field(zh: str, en: str) -> CaseField:
    return CaseField(name="confirmed", zh=zh, en=en, kind="yes")


CONSENT = Transition(
    "consent",
    "同意公开",
    "Consent to publication",
    sources=PENDING,
    when=lambda record: not record["has_consent"],
    role="volunteer",
    access=Access.METADATA,
    inputs=(
        confirmation_field(
            "我同意在公开网页上公示我的姓名、单位、主要事迹和评选结果",
            "I agree that my name, workplace, achievements and result may appear on a public page",
        ),
    ),
    on_apply=_give_consent,
)
RECORD_CONSENT = replace(
    CONSENT,
    name="record_consent",
    zh="登记书面同意",
    en="Record written consent",
    role="organiser",
    inputs=(
        confirmation_field(
            "被推荐对象（未满14周岁的由监护人）已单独同意公开姓名、单位、主要事迹和评选结果",
            "the nominee (under 14, a guardian) has separately agreed to the publication of their "
            "name, workplace, achievements and result",
        ),
        *EVIDENCE,
    ),
)
VETTED = confirmation_field(
    "已核实材料，并征求公安、纪检监察等部门意见，未发现问题",
    "the details are verified, and the police and disciplinary checks raised no concerns",
)
WITHDRAW_CONSENT = Transition(
    "withdraw_consent",
    "撤回公开同意",
    "Withdraw consent",
    sources=(*ACTIVE, "revoked"),
    when=lambda record: record["has_consent"],
    role="volunteer",
    access=Access.METADATA,
    inputs=(replace(REASON, required=False, minimum=0),),
    on_apply=_withdraw_consent,
    description=(
        "被推荐对象不再同意公开姓名和事迹的，在此撤回。正在进行的公示随即撤下。",
        (
            "Use this if the nominee withdraws consent to publishing her name and deeds. "
            "A running notice is taken down at once."
        ),
    ),
)
