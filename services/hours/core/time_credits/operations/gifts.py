"""Donate time credits to a team or a pool, or transfer them to another volunteer."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.operations.events import build_event
from services.hours.core.time_credits.domain.journals import (
    DONATE,
    TRANSFER,
    TimeCreditJournal,
    build_time_credit_journal,
    pool_wallet,
    team_wallet,
    volunteer_wallet,
)
from services.hours.core.time_credits.domain.refusals import (
    NoSuchReceiver,
    NoSuchTeam,
    NotAMember,
    NotTheLeader,
    ToOneself,
    WalletFull,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.hours.store import Store
from shared.context import request_id as current_request
from shared.contracts.envelope import Event
from shared.contracts.hours_people import MinutesReceived
from shared.ids import command_id, new_id
from shared.refusal import NotYet
from shared.replicas.records import TeamReplica
from shared.security.auth import Identity


def donate_minutes(
    minutes: int,
    team_id: str | None = None,
    reason: str | None = None,
    *,
    by: Identity,
    context: Context,
) -> TimeCreditJournal:
    """Donate minutes (at least 1) to the caller's team, or else to their organisation's pool.

    Irreversible.

    Raises NotYet (the caller's data has not been replicated), NoSuchTeam, NotAMember,
    InsufficientBalance, WalletFrozen.
    """
    person = context.store.replicas.person(by.volunteer_id)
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
) -> TimeCreditJournal:
    """Donate a team's time credits to its organisation's pool; the caller must be a leader.

    Raises NoSuchTeam, NotTheLeader, InsufficientBalance, WalletFrozen.
    """
    team = _get_active_team(team_id, context.store)
    if not by.holds(*team["leader_ids"]):
        # ``holds`` also fails if the session is too weak, as without a password sign-in. In that
        # case, raise the error that tells the caller what to do.
        by.require_powers()
        raise NotTheLeader
    lines = {team_wallet(team_id): -minutes, pool_wallet(team["organisation_id"]): minutes}
    return move_minutes(DONATE, lines, reason, by=by, context=context)


def _get_active_team(team_id: str, store: Store) -> TeamReplica:
    team = store.replicas.team(team_id)
    if team is None or team["status"] != "active":
        raise NoSuchTeam(field="team_id")
    return team


def transfer_minutes(
    number: str, minutes: int, reason: str | None = None, *, by: Identity, context: Context
) -> TimeCreditJournal:
    """Transfer minutes (at least 1) to the volunteer with this number and notify them.

    Irreversible. Raises ToOneself, NoSuchReceiver, WalletFull, InsufficientBalance, WalletFrozen.
    """
    receiver = context.store.replicas.numbered(number)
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

    def build_events(journal: TimeCreditJournal) -> Sequence[Event]:
        data = {"number": by.number, "minutes": minutes, "reason": reason}
        return [minutes_received_event(journal, {"volunteer_id": receiver["_id"], **data})]

    lines = {volunteer_wallet(by.volunteer_id): -minutes, target_wallet: minutes}
    return move_minutes(
        TRANSFER, lines, reason, by=by, context=context, check=must_fit, build_events=build_events
    )


def move_minutes(
    kind: str,
    lines: Mapping[str, int],
    reason: str | None = None,
    *,
    by: Identity,
    context: Context,
    check: Callable[[ClientSession], None] = lambda _: None,
    build_events: Callable[[TimeCreditJournal], Sequence[Event]] = lambda _: (),
) -> TimeCreditJournal:
    """Write and return one journal; a retried command returns the existing one.

    ``check`` runs inside the transaction and may raise. ``build_events`` returns the events to
    publish. Raises NotActive, InsufficientBalance, WalletFrozen, TeamMayOnlyDonate, and
    ConfirmationNeeded if one member of staff handed the account over.
    """
    at = context.clock()
    key = f"{kind}:{command_id()}"
    journal = build_time_credit_journal(key, kind, lines, at=at, by=by.volunteer_id, reason=reason)
    events = build_events(journal)

    def write(session: ClientSession) -> TimeCreditJournal:
        if existing := context.store.time_credit_journals.find(key, session):
            return existing
        context.store.replicas.require_spender(by, session)
        check(session)
        post_time_credits([journal], store=context.store, session=session, at=at, events=events)
        return journal

    return context.store.transaction(write)


def minutes_received_event(journal: TimeCreditJournal, data: Mapping[str, Any]) -> Event:
    """Build ``minutes_received`` for a transfer from another volunteer."""
    request_id = current_request.get()
    key = journal["_id"]
    return build_event(MinutesReceived, new_id(), key, journal["at"], dict(data), request_id)
