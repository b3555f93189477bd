"""Wallet freezes, which block spending but not earning during an investigation.

The coordinator who froze a wallet cannot unfreeze it.

A purse is a time-credit wallet. A case is one record in a submit-and-decide workflow (see
shared.cases).
"""

from typing import Any

from services.hours.domain.ledger.currency import volunteer_wallet
from services.hours.domain.notice.refusals import AlreadyFrozen, FrozeItHerself, NotFrozen, OwnPurse
from services.hours.domain.refusals import NoSuchVolunteer
from shared.auth import Identity
from shared.cases import Case, Field, Kind, Step, take
from shared.cases.kind import Record
from shared.cases.standing import rows_of
from shared.contracts.hours_people import PurseFrozen, PurseUnfrozen
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def _freeze(case: Case) -> Record | None:
    """Freeze a wallet and notify its owner of the reason.

    Raises NoSuchVolunteer, OutOfScope, OwnPurse, AlreadyFrozen.
    """
    store, volunteer_id, reason = (
        case.context.store,
        case.record["volunteer_id"],
        case.record["reason"],
    )
    person = _get_wallet_owner(volunteer_id, case.by, case.context)
    for last in case.rows.latest(
        {"volunteer_id": volunteer_id, "lifted": None}, None, 1, case.session
    ):
        if is_retry(last):
            return last
        raise AlreadyFrozen(reason=last["reason"])
    organisation = {name: person[name] for name in ("organisation_id", "organisation_path")}
    case.record |= organisation
    case.tell(PurseFrozen, volunteer_id=volunteer_id, reason=reason)
    by = case.by.volunteer_id
    store.wallets.freeze(
        volunteer_wallet(volunteer_id), by=by, at=case.at, reason=reason, session=case.session
    )
    return None


def _unfreeze(case: Case) -> None:
    volunteer_id, reason = case.record["volunteer_id"], case.record["lifted"]["reason"]
    case.tell(PurseUnfrozen, volunteer_id=volunteer_id, reason=reason)
    case.context.store.wallets.unfreeze(volunteer_wallet(volunteer_id), case.session)


def unfreeze_wallet(volunteer_id: str, reason: str, *, by: Identity, context: Any) -> Document:
    """Unfreeze a volunteer's wallet.

    Raises NoSuchVolunteer, OutOfScope, OwnPurse, FrozeItHerself (the caller froze the wallet),
    NotFrozen.
    """
    person = _get_wallet_owner(volunteer_id, by, context)
    [step] = FREEZES.steps
    rows = rows_of(FREEZES, context).latest({"volunteer_id": person["_id"]}, None, 1)
    if not any(freeze["lifted"] is None or is_retry(freeze) for freeze in rows):
        raise NotFrozen
    return take(step, volunteer_id, {"reason": reason}, kind=FREEZES, by=by, context=context)


def _get_wallet_owner(volunteer_id: str, by: Identity, context: Any) -> Document:
    """Return the wallet's owner, who must be in scope and not the caller.

    Raises NoSuchVolunteer, OutOfScope, OwnPurse.
    """
    person: Document | None = context.store.copies.person(volunteer_id)
    if person is None:
        raise NoSuchVolunteer(field="volunteer_id")
    by.must_reach("coordinator", person["organisation_path"])
    if by.volunteer_id == volunteer_id:
        raise OwnPurse(field="volunteer_id")
    return person


REASON = Field(
    name="reason",
    zh="理由",
    en="reason",
    least=2,
    most=500,
    hint=("本人会看到。", "The volunteer will see this."),
)
FREEZES = Kind(
    "freeze",
    ("时间币冻结", "Frozen wallets"),
    "freezes",
    noun=("时间币冻结", "wallet freeze"),
    fields=(
        Field(name="volunteer_id", zh="志愿者", en="volunteer", kind="person"),
        REASON,
        Field(name="by", zh="冻结人", en="frozen by", kind="person", asked=False),
    ),
    states={"frozen": ("已冻结", "Frozen"), "lifted": ("已解冻", "Unfrozen")},
    steps=(
        Step(
            "unfreeze",
            "解冻",
            "Unfreeze",
            to="lifted",
            asks=(REASON,),
            then=_unfreeze,
            never={"volunteer_id": OwnPurse, "by": FrozeItHerself},
        ),
    ),
    begin=_freeze,
    about=(
        "冻结期间时间币不能使用，服务时长照常计入。解冻须由另一位管理员操作。",
        "Frozen credits cannot be spent; hours still count. A second coordinator must unfreeze.",
    ),
    named_by="volunteer_id",
    waits=False,
    missing=NoSuchVolunteer,
    settled=NotFrozen,
)
