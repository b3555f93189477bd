"""Transfers and mergers, which let one organisation certify hours recorded by another.

A volunteer requests a transfer, which is the consent the 2012 practice requires, and the receiving
organisation decides. After a merger or dissolution, the successor certifies
(民发〔2015〕149号). Journals are unchanged and still name the recording organisation.

Both are case types (shared/cases). They share the collection "custody".
"""

from collections.abc import Iterator
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.ledger.domain.merges import origin_field
from services.hours.organisation_transfers.domain import (
    CannotHandOver,
    HasSuccessor,
    InACircle,
    NoSuchTransfer,
    OwnTransfer,
    ReceiverClosed,
    ToItself,
    TransferAsked,
    TransferDecided,
    final_successor,
)
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    OrganisationFields,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.layout import Cell
from shared.conditions import Unmet, status_conditions
from shared.contracts.hours_mergers import SuccessorChanged
from shared.contracts.hours_people import TransferDecided as TransferDecidedEvent
from shared.contracts.volunteers import LEVELS
from shared.pages import t
from shared.replicas.conditions import kept_profile, organisation_conditions
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def _prepare_transfer(change: CaseChange) -> Record | None:
    """Validate a new transfer request.

    Raises ToItself (source and receiver are the same), NoSuchOrganisation, ReceiverClosed,
    TransferAsked (one is already pending), NotActive.
    """
    copies = change.context.store.copies
    volunteer_id = change.by.volunteer_id
    from_id = change.record["from_id"]
    to_id = change.record["to_id"]
    if (
        from_id == to_id
        # Equal ids are allowed if another organisation holds the records: that asks for them back.
        and change.context.store.custody.custodian(volunteer_id, from_id) == from_id
    ):
        raise ToItself(field="to_organisation_id")
    copies.known_organisation(from_id, field="from_organisation_id")
    receiver = copies.known_organisation(to_id, field="to_organisation_id")
    if receiver["status"] != "active":
        raise ReceiverClosed
    query = {"volunteer_id": volunteer_id, "from_id": from_id, "status": "asked"}
    if existing := CaseRepository.joining(change, TRANSFERS).find_one(query, by=SYSTEM):
        if is_retry(existing):
            return existing
        raise TransferAsked
    copies.must_be_active(volunteer_id, change.session)
    change.record |= {"volunteer_id": volunteer_id, "to_path": receiver["path"]}
    return None


def _transfer_conditions(
    transfer: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require an active volunteer, and a receiver that can still certify."""
    copies = context.store.copies
    yield from status_conditions(kept_profile(copies, transfer["volunteer_id"], session))
    yield from organisation_conditions(copies, transfer["to_id"])


def _publish_decision(change: CaseChange) -> None:
    row = change.record
    receiver = change.context.store.copies.organisation(row["to_id"]) or {"name": row["to_id"]}
    change.publish(
        TransferDecidedEvent,
        volunteer_id=row["volunteer_id"],
        organisation=receiver["name"],
        verdict=row["status"],
        reason=row["decision"]["reason"],
        **origin_field(row),
    )


_REASON = CaseField(
    name="reason",
    zh="说明",
    en="reason",
    minimum=2,
    maximum=500,
    hint=("志愿者会看到您填写的内容。", "The volunteer will see this."),
)
# Accepting and declining share the API route "decide", and store their actor, time and reason under
# ``decision``. ``barred`` raises the error if the caller is the person in that field.
_DECISION_OPTIONS: dict[str, Any] = {
    "route": "decide",
    "stored_as": "decision",
    "barred": {"volunteer_id": OwnTransfer},
    "inputs": (_REASON,),
}
_ORGANISATION_FIELDS = (
    CaseField(
        name="from_organisation_id",
        zh="原组织",
        en="from",
        kind="organisation",
        stored_as="from_id",
    ),
    CaseField(
        name="to_organisation_id", zh="转入组织", en="to", kind="organisation", stored_as="to_id"
    ),
)
TRANSFERS: CaseType = CaseType(
    "transfer",
    ("转入申请", "Transfers"),
    "custody",
    fields=(
        CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person", computed=True),
        *_ORGANISATION_FIELDS,
    ),
    states={
        "asked": ("待答复", "Pending"),
        "accepted": ("已转入", "Transferred"),
        "declined": ("不同意", "Declined"),
        "withdrawn": ("已撤回", "Withdrawn"),
    },
    layout=Layout(
        columns=(
            "volunteer_id",
            "from_organisation_id",
            "to_organisation_id",
            ListColumn("at", ("申请日期", "Requested on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("from_organisation_id", "to_organisation_id"),
    ),
    transitions=(
        Transition(
            "accept",
            "同意转入",
            "Accept transfer",
            target="accepted",
            conditions=_transfer_conditions,
            on_apply=_publish_decision,
            **_DECISION_OPTIONS,
        ),
        Transition(
            "decline",
            "不同意",
            "Decline",
            target="declined",
            on_apply=_publish_decision,
            **_DECISION_OPTIONS,
        ),
        Transition(
            "withdraw",
            "撤回",
            "Withdraw",
            target="withdrawn",
            role="volunteer",
            owner_only=True,
            stored_as="decision",
        ),
    ),
    policy=RolePolicy(create_role="volunteer", owner_field="volunteer_id"),
    review_queue=True,
    on_create=_prepare_transfer,
    discriminator={"kind": "transfer"},
    organisation=OrganisationFields("to_id", "to_path"),
    description=(
        "志愿者可申请把以往的服务记录转入您的组织。您同意后，由您的组织为其出具证明。",
        "Volunteers can ask your organisation to certify hours recorded by another.",
    ),
    not_found_error=NoSuchTransfer,
    wrong_state_error=TransferDecided,
)


def _prepare_merger(change: CaseChange) -> None:
    """Record a successor. The caller must administer both organisations.

    Raises ToItself, NoSuchOrganisation, OutOfScope, ReceiverClosed, HasSuccessor, InACircle (a
    cycle of successors), CannotHandOver.
    """
    store = change.context.store
    from_id = change.record["from_id"]
    to_id = change.record["to_id"]
    if from_id == to_id:
        raise ToItself(field="to_organisation_id")
    for field, key in (("from_organisation_id", from_id), ("to_organisation_id", to_id)):
        organisation = store.copies.known_organisation(key, field=field)
        change.by.must_reach("administrator", organisation["path"])
        if key == to_id and organisation["status"] != "active":
            raise ReceiverClosed
    successors = store.custody.successors(change.session)
    if from_id in successors:
        raise HasSuccessor
    if final_successor(to_id, successors) == from_id:
        raise InACircle
    # ``organisation`` is the successor from here on, because the loop above ends with it.
    change.record |= {"to_path": organisation["path"]}
    change.record["decision"] |= {"by": change.by.volunteer_id, "at": change.at}
    predecessor = store.copies.known_organisation(from_id)
    if change.record.get("hands_over") and not _can_merge_into(organisation, predecessor):
        raise CannotHandOver(field="hands_over")
    _publish_successor(change, to_id)


def _can_merge_into(successor: Record, predecessor: Record) -> bool:
    """Check that the successor can take the predecessor's place in the tree."""
    # LEVELS runs from the city downwards, so a greater index is a lower level.
    is_lower = LEVELS.index(successor["level"]) > LEVELS.index(predecessor["level"])
    return not is_lower and not successor["path"].startswith(predecessor["path"])


def _publish_successor(change: CaseChange, successor_id: str | None = None) -> None:
    """Tell the other services to move members, activities and figures to the successor.

    None moves them back. Without ``hands_over``, a merger affects only certificates, and nothing is
    published.
    """
    if change.record.get("hands_over"):
        key = change.record["from_id"]
        revision = change.context.store.custody.count_merger_changes(key, change.session) + 1
        change.publish(
            SuccessorChanged, organisation_id=key, successor_id=successor_id, revision=revision
        )


def _must_reach_predecessor(record: Record, by: Identity, context: Any) -> None:
    predecessor = context.store.copies.known_organisation(record["from_id"])
    by.must_reach("administrator", predecessor["path"])


def _describe_extent(merger: Record) -> Cell:
    if merger.get("hands_over"):
        return Cell(t("人员、活动和数据", "People, activities and figures"))
    return Cell(t("只代为出具证明", "Certificates only"))


MERGERS = CaseType(
    "succession",
    ("机构合并承接", "Organisation mergers"),
    "custody",
    noun=("机构合并承接", "merger"),
    fields=(
        CaseField(
            name="from_organisation_id",
            zh="原组织",
            en="old organisation",
            kind="organisation",
            stored_as="from_id",
            hint=("被合并或撤销的村、社区或单位。", "The one that merges or closes."),
        ),
        CaseField(
            name="to_organisation_id",
            zh="承接组织",
            en="successor",
            kind="organisation",
            stored_as="to_id",
            hint=(
                "今后由它为原组织的服务记录出具证明。",
                "It issues the certificates for the old organisation's hours.",
            ),
        ),
        CaseField(
            name="reason",
            zh="理由",
            en="reason",
            hint=(
                "例如：根据区政府批复，两村合并。",
                "For example: the county merged the villages.",
            ),
            minimum=2,
            maximum=500,
            stored_as="decision.reason",
        ),
        CaseField(
            name="hands_over",
            zh="停用原组织并移交志愿者、活动和数据",
            en="close the old organisation and hand over",
            kind="yes",
            required=False,
            blank=False,
            hint=(
                (
                    "志愿者、服务队、下级组织、未开始的活动和本年数据转入承接组织。"
                    "往年数据不变；干部的角色须重新授予。"
                ),
                (
                    "Its volunteers, teams, sub-organisations, upcoming activities and this year's "
                    "figures go to the successor. Earlier years stay. Assign staff roles again."
                ),
            ),
        ),
    ),
    states={"accepted": ("已承接", "In effect"), "revoked": ("已撤销", "Revoked")},
    layout=Layout(
        columns=(
            "from_organisation_id",
            ListColumn("to_organisation_id", note="reason"),
            ListColumn("extent", ("承接内容", "Takes over"), value=_describe_extent),
            "at",
            "status",
        ),
        summary=(
            "村（社区）合并后，由系统管理员在此把原组织的人员和记录交给承接组织。",
            "When villages merge, an administrator hands the old one's records to its successor.",
        ),
        heading=("from_organisation_id",),
        lead=("to_organisation_id", "reason"),
    ),
    transitions=(
        Transition(
            "revoke",
            "撤销",
            "Revoke",
            target="revoked",
            role="administrator",
            guard=_must_reach_predecessor,
            on_apply=_publish_successor,
            inputs=(
                CaseField(
                    name="reason", zh="撤销原因", en="reason for revoking", minimum=2, maximum=500
                ),
            ),
        ),
    ),
    policy=RolePolicy(create_role="administrator"),
    on_create=_prepare_merger,
    discriminator={"kind": "succession"},
    organisation=OrganisationFields("to_id", "to_path"),
    description=(
        "选择被合并的组织，以及接手它的组织。登记有误可以撤销。",
        "Choose the organisation that merges, and the one that takes over. You can revoke this.",
    ),
)
