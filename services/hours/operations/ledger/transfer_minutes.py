"""Transfer time credits from one volunteer to another.

Time credits (``currency`` in code) are spendable minutes earned by volunteering. A purse is a
time-credit wallet.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.ledger.currency import TRANSFER, CurrencyJournal, volunteer_wallet
from services.hours.domain.ledger.refusals import NoSuchReceiver, ToOneself, WalletFull
from services.hours.operations.ledger.move_minutes import move_minutes
from services.hours.operations.tell import minutes_received_event
from shared.auth import Identity
from shared.contracts.envelope import Event


def transfer_minutes(
    number: str, minutes: int, reason: str | None = None, *, by: Identity, context: Context
) -> CurrencyJournal:
    """Transfer minutes (at least 1) to the volunteer with this number and notify them.

    Irreversible. Raises ToOneself, NoSuchReceiver, WalletFull, InsufficientBalance, WalletFrozen.
    """
    receiver = context.store.copies.numbered(number)
    if receiver is None or receiver["status"] != "active":
        raise NoSuchReceiver(field="number")
    if receiver["_id"] == by.volunteer_id:
        raise ToOneself(field="number")
    target_wallet = volunteer_wallet(receiver["_id"])
    today = context.today
    cap = context.store.rules.book().value("cap_minutes", receiver["organisation_path"], today)

    def must_fit(session: ClientSession) -> None:
        room = cap - context.store.wallets.find(target_wallet, session)["minutes"]
        if cap and minutes > room:
            raise WalletFull(minutes=max(0, room))

    def build_events(journal: CurrencyJournal) -> Sequence[Event]:
        data = {"number": by.number, "minutes": minutes, "reason": reason}
        return [minutes_received_event(journal, {"volunteer_id": receiver["_id"], **data})]

    lines = {volunteer_wallet(by.volunteer_id): -minutes, target_wallet: minutes}
    return move_minutes(
        TRANSFER, lines, reason, by=by, context=context, check=must_fit, build_events=build_events
    )
