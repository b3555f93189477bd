"""Hand a case over to another desk, which must accept it.

``offered_to`` is the desk to which a hand-over is pending. That desk cannot read the case yet, so
accepting and declining need only ``Access.METADATA``.
"""

from services.registers.casework.rights_desk.cases.fields import BASIS, REASON, desk_options
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.cases.routing import route_case
from services.registers.casework.rights_desk.domain import errors
from services.registers.context import Context
from shared.cases import Access, CaseChange, CaseField, Record, Transition
from shared.cases.fields import Options
from shared.security.auth import Identity


def _receiver_options(user: Identity, context: Context) -> Options:
    """Leave out the user's desk. A member of several may hand over between them."""
    own = [desk.id for desk in own_desks(user, context)]
    return [(key, name) for key, name in desk_options(user, context) if own != [key]]


def _offer(change: CaseChange) -> None:
    """Offer the case to another desk, which must accept before it moves."""
    sender = route_case(change)
    receiver = change.context.store.desks.tree().by_id.get(change.values["to_id"])
    if receiver is None or receiver.id == sender.id or not receiver.eligible_ids(change.record):
        raise errors.DeskCannotReceive(field="to_id")
    # Without the person's consent, a case may go only to a desk above.
    if change.values["basis"] != "consent" and not sender.path.startswith(receiver.path):
        raise errors.ConsentNeeded(field="basis")
    change.record["offered_to"] = receiver.id


def _end_offer(change: CaseChange) -> None:
    change.record["offered_to"] = None


def _take_over(change: CaseChange) -> None:
    change.move_to(change.record["offered_to"])
    _end_offer(change)


def _is_offered(record: Record) -> bool:
    return bool(record.get("offered_to"))


HAND_OVER = (
    Transition(
        "hand_over",
        "移交",
        "Hand over",
        when=lambda record: not _is_offered(record),
        inputs=(
            CaseField(
                name="to_id",
                zh="接收单位",
                en="receiving desk",
                kind="organisation",
                options=_receiver_options,
                hint=(
                    "对方接收之前，此事仍由您办理。移交后，原定的办理期限不变。",
                    "The case stays yours until they accept. Deadlines keep running.",
                ),
            ),
            BASIS,
            REASON,
        ),
        on_apply=_offer,
        description=(
            "此事应由其他单位办理的，请选择接收单位并写明理由。",
            "If another desk should handle this, choose it and say why.",
        ),
    ),
    Transition(
        "take_over",
        "接收移交",
        "Accept hand-over",
        access=Access.METADATA,
        when=_is_offered,
        on_apply=_take_over,
    ),
    Transition(
        "decline_hand_over",
        "退回移交",
        "Decline hand-over",
        access=Access.METADATA,
        when=_is_offered,
        inputs=(REASON,),
        on_apply=_end_offer,
        description=("请写明本单位不能接收的理由。", "Say why your desk cannot take this on."),
    ),
    Transition(
        "withdraw_hand_over",
        "撤回移交",
        "Withdraw hand-over",
        when=_is_offered,
        on_apply=_end_offer,
    ),
)
