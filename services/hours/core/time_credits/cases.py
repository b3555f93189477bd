"""Wallet freezes, which block spending but not earning during an investigation.

The coordinator who froze a wallet cannot unfreeze it.
"""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.core.replicas.domain import NoSuchVolunteer
from services.hours.core.time_credits.domain.journals import volunteer_wallet
from services.hours.core.time_credits.domain.refusals import (
    AlreadyFrozen,
    NotFrozen,
    OwnWallet,
    UnfreezeNeedsSecondPerson,
)
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    ListColumn,
    Record,
    RolePolicy,
    Transition,
)
from shared.cases.principals import actor_id
from shared.contracts.hours_people import PurseFrozen, PurseUnfrozen
from shared.ids import id_from
from shared.refusal import NotYet
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def _freeze(change: CaseChange) -> Record | None:
    """Freeze a wallet and notify its owner of the reason.

    Raises NoSuchVolunteer, OutOfScope, OwnWallet, AlreadyFrozen.
    """
    store = change.context.store
    volunteer_id = change.record["volunteer_id"]
    reason = change.record["reason"]
    # A freeze that Move in brings has no caller.
    if isinstance(change.principal, Identity):
        person = _get_wallet_owner(volunteer_id, change.by, change.context)
    else:
        person = store.replicas.person(volunteer_id)
        if person is None:
            raise NotYet
    in_force = {"volunteer_id": volunteer_id, "lifted": None}
    if last := CaseRepository.joining(change, FREEZES).find_one(in_force, by=SYSTEM):
        if is_retry(last):
            return last
        raise AlreadyFrozen(reason=last["reason"])
    organisation = {name: person[name] for name in ("organisation_id", "organisation_path")}
    change.record |= organisation
    change.publish(PurseFrozen, volunteer_id=volunteer_id, reason=reason)
    by = actor_id(change.principal)
    store.wallets.freeze(
        volunteer_wallet(volunteer_id), by=by, at=change.at, reason=reason, session=change.session
    )
    return None


def _unfreeze(change: CaseChange) -> None:
    volunteer_id = change.record["volunteer_id"]
    reason = change.record["lifted"]["reason"]
    change.publish(PurseUnfrozen, volunteer_id=volunteer_id, reason=reason)
    change.context.store.wallets.unfreeze(volunteer_wallet(volunteer_id), change.session)


def freeze_moved_in(decisions: Iterable[Mapping[str, Any]], context: Any) -> None:
    """Freeze the wallets that were frozen at Move out, once for each import. Raises NotYet."""
    for decision in decisions:
        if "frozen_for" in (decision.get("bank") or {}) and decision["reason"] is None:
            context.store.transaction(partial(_freeze_moved_in, decision, context))


def _freeze_moved_in(decision: Mapping[str, Any], context: Any, session: ClientSession) -> None:
    volunteer_id = decision["volunteer_id"]
    if context.store.wallets.find(volunteer_wallet(volunteer_id), session).get("frozen"):
        return
    CaseRepository(FREEZES, context, session).create(
        {"volunteer_id": volunteer_id, "reason": decision["bank"]["frozen_for"]},
        by=SYSTEM,
        case_id=id_from("freeze", decision["import_id"], volunteer_id),
        check_people=False,
    )


def unfreeze_wallet(volunteer_id: str, reason: str, *, by: Identity, context: Any) -> Document:
    """Unfreeze a volunteer's wallet.

    Raises NoSuchVolunteer, OutOfScope, OwnWallet, UnfreezeNeedsSecondPerson (the caller froze the
    wallet), NotFrozen.
    """
    person = _get_wallet_owner(volunteer_id, by, context)
    freezes = CaseRepository(FREEZES, context)
    last = freezes.find_one({"volunteer_id": person["_id"]}, by=SYSTEM)
    if last is None or (last["lifted"] and not is_retry(last)):
        raise NotFrozen
    # A freeze is addressed by its volunteer's id (``url_field`` below), not by its own.
    return freezes.apply(volunteer_id, "unfreeze", {"reason": reason}, by=by)


def _get_wallet_owner(volunteer_id: str, by: Identity, context: Any) -> Document:
    """Return the wallet's owner, who must be in scope and not the caller.

    Raises NoSuchVolunteer, OutOfScope, OwnWallet.
    """
    person: Document | None = context.store.replicas.person(volunteer_id)
    if person is None:
        raise NoSuchVolunteer(field="volunteer_id")
    by.must_reach("coordinator", person["organisation_path"])
    if by.volunteer_id == volunteer_id:
        raise OwnWallet(field="volunteer_id")
    return person


REASON = CaseField(
    name="reason",
    zh="理由",
    en="reason",
    minimum=2,
    maximum=500,
    hint=("志愿者会看到您填写的内容。", "The volunteer will see this."),
)
FREEZES: CaseType = CaseType(
    "freeze",
    ("时间币冻结", "Frozen wallets"),
    "freezes",
    noun=("时间币冻结", "wallet freeze"),
    fields=(
        CaseField(name="volunteer_id", zh="志愿者", en="volunteer", kind="person"),
        REASON,
        CaseField(name="by", zh="冻结人", en="frozen by", kind="person", computed=True),
    ),
    states={"frozen": ("已冻结", "Frozen"), "lifted": ("已解冻", "Unfrozen")},
    layout=Layout(
        columns=(
            "volunteer_id",
            "reason",
            "by",
            ListColumn("at", ("冻结日期", "Frozen on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("reason",),
        add_label=("冻结时间币", "Freeze a wallet"),
    ),
    transitions=(
        Transition(
            "unfreeze",
            "解冻",
            "Unfreeze",
            target="lifted",
            inputs=(REASON,),
            on_apply=_unfreeze,
            barred={"volunteer_id": OwnWallet, "by": UnfreezeNeedsSecondPerson},
        ),
    ),
    policy=RolePolicy(owner_field="volunteer_id"),
    on_create=_freeze,
    description=(
        "冻结期间，志愿者不能使用时间币，服务时长照常计入。有同事的，须由同事解冻。",
        (
            "Frozen credits cannot be spent, but hours still count. "
            "Unfreezing needs a second coordinator, if there is one."
        ),
    ),
    url_field="volunteer_id",
    not_found_error=NoSuchVolunteer,
    wrong_state_error=NotFrozen,
)
