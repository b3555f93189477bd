"""Post one time-credit journal idempotently; shared by donations and transfers.

A journal is one double-entry ledger record. Time credits (``currency`` in code) are spendable
minutes earned by volunteering. A purse is a time-credit wallet.
"""

from collections.abc import Callable, Mapping, Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.ledger.currency import CurrencyJournal, build_currency_journal
from services.hours.operations.ledger.post_currency import post_currency
from shared.auth import Identity
from shared.contracts.envelope import Event
from shared.ids import command_id


def move_minutes(
    kind: str,
    lines: Mapping[str, int],
    reason: str | None = None,
    *,
    by: Identity,
    context: Context,
    check: Callable[[ClientSession], None] = lambda _: None,
    build_events: Callable[[CurrencyJournal], Sequence[Event]] = lambda _: (),
) -> CurrencyJournal:
    """Write and return one journal; a retried command returns the existing one.

    ``check`` runs inside the transaction and may raise. ``build_events`` returns the events to
    publish. Raises NotActive, InsufficientBalance, WalletFrozen, TeamMayOnlyDonate.
    """
    at = context.clock()
    key = f"{kind}:{command_id()}"
    journal = build_currency_journal(key, kind, lines, at=at, by=by.volunteer_id, reason=reason)
    events = build_events(journal)

    def write(session: ClientSession) -> CurrencyJournal:
        if existing := context.store.time_credit_journals.find(key, session):
            return existing
        context.store.copies.must_be_active(by.volunteer_id, session)
        check(session)
        post_currency([journal], store=context.store, session=session, at=at, events=events)
        return journal

    return context.store.transaction(write)
