"""A volunteer asks another organisation to certify her hours, and that organisation decides.

Her request is the consent that the 2012 practice requires.
"""

from collections.abc import Iterator
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.merges import origin_field
from services.hours.oversight.organisation_transfers.domain import (
    NoSuchTransfer,
    OwnTransfer,
    ReceiverClosed,
    ToItself,
    TransferAsked,
    TransferDecided,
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
from shared.conditions import Unmet, status_conditions
from shared.contracts.hours_people import TransferDecided as TransferDecidedEvent
from shared.replicas.conditions import kept_profile, organisation_conditions
from shared.storage.repeats import is_retry


def _prepare_transfer(change: CaseChange) -> Record | None:
    """Validate a new transfer request.

    Raises ToItself (source and receiver are the same), NoSuchOrganisation, ReceiverClosed,
    TransferAsked (one is already pending), NotActive.
    """
    replicas = change.context.store.replicas
    volunteer_id = change.by.volunteer_id
    from_id = change.record["from_id"]
    to_id = change.record["to_id"]
    if (
        from_id == to_id
        # Equal ids are allowed if another organisation holds the records: that asks for them back.
        and change.context.store.custody.custodian(volunteer_id, from_id) == from_id
    ):
        raise ToItself(field="to_organisation_id")
    replicas.known_organisation(from_id, field="from_organisation_id")
    receiver = replicas.known_organisation(to_id, field="to_organisation_id")
    if receiver["status"] != "active":
        raise ReceiverClosed
    query = {"volunteer_id": volunteer_id, "from_id": from_id, "status": "asked"}
    if existing := CaseRepository.joining(change, TRANSFERS).find_one(query, by=SYSTEM):
        if is_retry(existing):
            return existing
        raise TransferAsked
    replicas.must_be_active([volunteer_id], change.session)
    change.record |= {"volunteer_id": volunteer_id, "to_path": receiver["path"]}
    return None


def _transfer_conditions(
    transfer: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require an active volunteer, and a receiver that can still certify."""
    replicas = context.store.replicas
    yield from status_conditions(kept_profile(replicas, transfer["volunteer_id"], session))
    yield from organisation_conditions(replicas, transfer["to_id"])


def _publish_decision(change: CaseChange) -> None:
    row = change.record
    receiver = change.context.store.replicas.organisation(row["to_id"]) or {"name": row["to_id"]}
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
