"""Transfers and mergers, which let one organisation certify hours recorded by another.

A volunteer requests a transfer, which is the consent the 2012 practice requires, and the receiving
organisation decides. After a merger or dissolution (a succession) the successor certifies
(民发〔2015〕149号). Journals are unchanged and still name the recording organisation.

A case is one record in a submit-and-decide workflow (see shared.cases). Custody is the right to
certify a volunteer's recorded hours.
"""

from typing import Any

from services.hours.domain.notice.custody import final_successor
from services.hours.domain.notice.refusals import (
    HasSuccessor,
    InACircle,
    NoSuchTransfer,
    OwnTransfer,
    ReceiverClosed,
    ToItself,
    TransferAsked,
    TransferDecided,
)
from shared.auth import Identity
from shared.cases import HERSELF, Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.contracts.hours_people import TransferDecided as TransferDecidedEvent
from shared.storage.repeats import is_retry


def _prepare_transfer(case: Case) -> Record | None:
    """Validate a new transfer request.

    Raises ToItself (source and receiver are the same), NoSuchOrganisation, ReceiverClosed,
    TransferAsked (one is already pending), NotActive.
    """
    copies, volunteer_id = case.context.store.copies, case.by.volunteer_id
    from_id, to_id = case.record["from_id"], case.record["to_id"]
    if from_id == to_id and case.context.store.cases.custodian(volunteer_id, from_id) == from_id:
        raise ToItself(field="to_organisation_id")
    copies.known_organisation(from_id, field="from_organisation_id")
    receiver = copies.known_organisation(to_id, field="to_organisation_id")
    if receiver["status"] != "active":
        raise ReceiverClosed
    query = {"volunteer_id": volunteer_id, "from_id": from_id, "status": "asked"}
    for existing in case.rows.latest(query, None, 1, case.session):
        if is_retry(existing):
            return existing
        raise TransferAsked
    copies.must_be_active(volunteer_id, case.session)
    case.record |= {"volunteer_id": volunteer_id, "to_path": receiver["path"]}
    return None


def _accept_transfer(case: Case) -> None:
    """Accept a transfer and notify the volunteer. Raises NotActive."""
    case.context.store.copies.must_be_active(case.record["volunteer_id"], case.session)
    _publish_decision(case)


def _publish_decision(case: Case) -> None:
    row = case.record
    receiver = case.context.store.copies.organisation(row["to_id"]) or {"name": row["to_id"]}
    case.tell(
        TransferDecidedEvent,
        volunteer_id=row["volunteer_id"],
        organisation=receiver["name"],
        verdict=row["status"],
        reason=row["decision"]["reason"],
    )


_REASON = Field(
    name="reason",
    zh="说明",
    en="reason",
    least=2,
    most=500,
    hint=("本人会看到。", "The volunteer will see this."),
)
_DECISION_OPTIONS: dict[str, Any] = {
    "at": "decide",
    "mark": "decision",
    "never": {"volunteer_id": OwnTransfer},
    "asks": (_REASON,),
}
_ORGANISATION_FIELDS = (
    Field(name="from_organisation_id", zh="原组织", en="from", kind="organisation", key="from_id"),
    Field(name="to_organisation_id", zh="转入组织", en="to", kind="organisation", key="to_id"),
)
TRANSFERS = Kind(
    "transfer",
    ("转入申请", "Transfers"),
    "custody",
    fields=(
        Field(name="volunteer_id", zh="志愿者", en="volunteer", kind="person", asked=False),
        *_ORGANISATION_FIELDS,
    ),
    states={
        "asked": ("待答复", "Pending"),
        "accepted": ("已转入", "Transferred"),
        "declined": ("不同意", "Declined"),
        "withdrawn": ("已撤回", "Withdrawn"),
    },
    steps=(
        Step(
            "accept",
            "同意转入",
            "Accept transfer",
            to="accepted",
            then=_accept_transfer,
            **_DECISION_OPTIONS,
        ),
        Step(
            "decline",
            "不同意",
            "Decline",
            to="declined",
            then=_publish_decision,
            **_DECISION_OPTIONS,
        ),
        Step("withdraw", "撤回", "Withdraw", to="withdrawn", role=HERSELF, mark="decision"),
    ),
    files="volunteer",
    begin=_prepare_transfer,
    alike={"kind": "transfer"},
    place="to",
    about=(
        "志愿者本人同意后申请把记录转入您的组织，由您的组织出具证明。",
        "These volunteers have asked your organisation to certify hours recorded by another.",
    ),
    missing=NoSuchTransfer,
    settled=TransferDecided,
)


def _prepare_succession(case: Case) -> None:
    """Record a successor. The caller must administer both organisations.

    Raises ToItself, NoSuchOrganisation, OutOfScope, ReceiverClosed, HasSuccessor, InACircle (a
    cycle of successors).
    """
    store, from_id, to_id = case.context.store, case.record["from_id"], case.record["to_id"]
    if from_id == to_id:
        raise ToItself(field="to_organisation_id")
    for field, key in (("from_organisation_id", from_id), ("to_organisation_id", to_id)):
        organisation = store.copies.known_organisation(key, field=field)
        case.by.must_reach("administrator", organisation["path"])
        if key == to_id and organisation["status"] != "active":
            raise ReceiverClosed
    successors = store.cases.successors(case.session)
    if from_id in successors:
        raise HasSuccessor
    if final_successor(to_id, successors) == from_id:
        raise InACircle
    case.record |= {"to_path": organisation["path"]}
    case.record["decision"] |= {"by": case.by.volunteer_id, "at": case.at}


def _must_reach_predecessor(record: Record, by: Identity, context: Any) -> None:
    predecessor = context.store.copies.known_organisation(record["from_id"])
    by.must_reach("administrator", predecessor["path"])


SUCCESSIONS = Kind(
    "succession",
    ("机构合并承接", "Mergers"),
    "custody",
    noun=("机构合并承接", "merger"),
    fields=(
        *_ORGANISATION_FIELDS,
        Field(name="reason", zh="理由", en="reason", least=2, most=500, key="decision.reason"),
    ),
    states={"accepted": ("已承接", "In effect"), "revoked": ("已撤销", "Revoked")},
    steps=(
        Step(
            "revoke",
            "撤销",
            "Revoke",
            to="revoked",
            role="administrator",
            never={},
            may=_must_reach_predecessor,
            asks=(
                Field(name="reason", zh="撤销原因", en="reason for revoking", least=2, most=500),
            ),
        ),
    ),
    files="administrator",
    begin=_prepare_succession,
    alike={"kind": "succession"},
    place="to",
    about=(
        "组织合并或撤销后，由承接的组织保存记录并出具证明（民发〔2015〕149号）。登记有误的可以撤销。",
        "After a merger the successor certifies the records. A wrong entry can be revoked.",
    ),
    waits=False,
)
