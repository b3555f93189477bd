"""Donate time credits from a volunteer to their organisation or team, or from a team.

Time credits (``currency`` in code) are spendable minutes earned by volunteering. A purse is a
time-credit wallet.
"""

from services.hours.context import Context
from services.hours.domain.ledger.currency import (
    DONATE,
    CurrencyJournal,
    pool_wallet,
    team_wallet,
    volunteer_wallet,
)
from services.hours.domain.ledger.refusals import NoSuchTeam, NotAMember, NotTheLeader
from services.hours.operations.ledger.move_minutes import move_minutes
from services.hours.store import Store
from shared.auth import Identity
from shared.refusal import NotYet
from shared.storage.mongo import Document


def donate_minutes(
    minutes: int,
    team_id: str | None = None,
    reason: str | None = None,
    *,
    by: Identity,
    context: Context,
) -> CurrencyJournal:
    """Donate minutes (at least 1) to the caller's team, or else to their organisation's pool.

    Irreversible.

    Raises NotYet (the caller's data has not been replicated), NoSuchTeam, NotAMember,
    InsufficientBalance, WalletFrozen.
    """
    person = context.store.copies.person(by.volunteer_id)
    if person is None:
        raise NotYet
    if team_id is None:
        target_wallet = pool_wallet(person["organisation_id"])
    else:
        target_wallet = team_wallet(_get_active_team(team_id, context.store)["_id"])
        if team_id not in person["team_ids"]:
            raise NotAMember(field="team_id")
    lines = {volunteer_wallet(by.volunteer_id): -minutes, target_wallet: minutes}
    return move_minutes(DONATE, lines, reason, by=by, context=context)


def donate_for_team(
    team_id: str, minutes: int, reason: str | None = None, *, by: Identity, context: Context
) -> CurrencyJournal:
    """Donate a team's time credits to its organisation's pool; the caller must be a leader.

    Raises NoSuchTeam, NotTheLeader, InsufficientBalance, WalletFrozen.
    """
    team = _get_active_team(team_id, context.store)
    if by.volunteer_id not in team["leader_ids"]:
        raise NotTheLeader
    lines = {team_wallet(team_id): -minutes, pool_wallet(team["organisation_id"]): minutes}
    return move_minutes(DONATE, lines, reason, by=by, context=context)


def _get_active_team(team_id: str, store: Store) -> Document:
    team = store.copies.team(team_id)
    if team is None or team["status"] != "active":
        raise NoSuchTeam(field="team_id")
    return team
