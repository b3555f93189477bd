"""Post time credits: earnings, imported balances, their reversals, expiry and gifts.

All writes to the time-credit ledger go through ``post_time_credits``.

A journal's id is derived from its cause, as in "earn:<hours journal id>", so posting it again does
nothing. A wallet's id is "<kind>:<owner id>", and its ``minutes`` are its balance.
"""

from collections.abc import Callable, Mapping, Sequence
from datetime import date, datetime, time
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.held_hours.operations import find_own_approvals
from services.hours.ledger.domain.imported import ImportedJournal
from services.hours.ledger.domain.journal_types import Journal
from services.hours.ledger.operations.events import build_event
from services.hours.store import Store
from services.hours.time_credits.domain.balances import forwarding_journals, validated_deltas
from services.hours.time_credits.domain.carried import (
    carry_approvers,
    chain_id,
    journals_for_decision,
    journals_for_merges,
    last_carries,
)
from services.hours.time_credits.domain.journals import (
    DONATE,
    TRANSFER,
    TimeCreditJournal,
    build_cap_donation,
    build_earning,
    build_earning_reversal,
    build_expiry,
    build_time_credit_journal,
    minutes_over_cap,
    minutes_to_expire,
    pool_wallet,
    team_wallet,
    volunteer_wallet,
)
from services.hours.time_credits.domain.refusals import (
    NoSuchReceiver,
    NoSuchTeam,
    NotAMember,
    NotTheLeader,
    ToOneself,
    WalletFull,
)
from shared.context import request_id as current_request
from shared.contracts.envelope import Event
from shared.contracts.hours_people import MinutesReceived
from shared.ids import command_id, new_id
from shared.people.profiles import merged_profile_ids
from shared.refusal import NotYet
from shared.replicas.records import TeamReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_BATCH_SIZE = 5_000

_BATCH_SIZE = 200


def post_time_credits(
    journals: Sequence[TimeCreditJournal],
    *,
    store: Store,
    session: ClientSession,
    at: datetime,
    events: Sequence[Event] = (),
) -> list[TimeCreditJournal]:
    """Write and return the journals not yet stored, in the caller's transaction.

    Takes four round trips. Duplicates are skipped by ``_id``; ``events`` are published only if
    something is written. Debits are checked within the transaction, so concurrent debits of a
    wallet conflict and the later one is retried. Raises InsufficientBalance, WalletFrozen,
    TeamMayOnlyDonate, or ValueError if the batch is too large.
    """
    if len(journals) > MAX_BATCH_SIZE:
        raise ValueError(f"{len(journals)} journals in one batch")
    batch: dict[str, TimeCreditJournal] = {}
    for journal in journals:
        batch.setdefault(journal["_id"], journal)
    existing_ids = store.time_credit_journals.existing_ids(list(batch), session) if batch else set()
    fresh = [journal for key, journal in batch.items() if key not in existing_ids]
    if not fresh:
        return []
    names = {line["purse"] for journal in fresh for line in journal["lines"]}
    wallets = store.wallets.get_many(sorted(names), session)
    # A merged duplicate's wallet passes every change on to the remaining profile's.
    fresh += forwarding_journals(fresh, wallets)
    deltas = validated_deltas(fresh, wallets)
    # A block links this batch into the ledger's hash chain, and holds its events.
    block = store.time_credit_journals.append(fresh, wallets, events, at, session)
    store.wallets.add(deltas, block, session)
    return fresh


def earning_journals(
    amounts: Sequence[tuple[Journal | ImportedJournal, int]],
    context: Context,
    now: datetime,
    session: ClientSession,
) -> list[TimeCreditJournal]:
    """Award time credits for (hours entry, minutes) pairs; donate any above a wallet's cap."""
    store = context.store
    book = store.rules.book()
    today = now.astimezone(context.zone).date()
    people = store.copies.people({credit["volunteer_id"] for credit, _ in amounts}, session)
    wallets = store.wallets.get_many([volunteer_wallet(key) for key in people], session)
    earned_ids = store.time_credit_journals.existing_ids(
        [f"earn:{credit['_id']}" for credit, _ in amounts], session
    )
    balances = {name: wallet.get("minutes", 0) for name, wallet in wallets.items()}
    journals = []
    for credit, minutes in amounts:
        if not minutes or f"earn:{credit['_id']}" in earned_ids:
            continue
        name = volunteer_wallet(credit["volunteer_id"])
        # The volunteer's own organisation sets the cap and receives the excess. If she has not been
        # replicated, the hours entry's organisation does.
        home = people.get(credit["volunteer_id"]) or credit
        cap = book.rules_for(home["organisation_path"], today).cap_minutes
        over = minutes_over_cap(balances.get(name, 0), minutes, cap)
        journals.append(earn := build_earning(credit, minutes, now))
        if over:
            journals.append(build_cap_donation(earn, over, home["organisation_id"], now))
        balances[name] = balances.get(name, 0) + minutes - over
    return journals


def reversal_journals(
    reasons: Mapping[str, str | None], context: Context, now: datetime, session: ClientSession
) -> list[TimeCreditJournal]:
    """Reclaim the time credits of reversed hours. ``reasons`` is keyed by hours entry id."""
    keys = [f"{kind}:{key}" for key in reasons for kind in ("earn", "cap")]
    stored = context.store.time_credit_journals.get_many(keys, session)
    return [
        build_earning_reversal(earn, reason, now, stored.get(f"cap:{key}"))
        for key, reason in reasons.items()
        if (earn := stored.get(f"earn:{key}"))
    ]


def post_balances(
    events: Sequence[Event], context: Context, session: ClientSession, at: datetime
) -> None:
    """Carry the balances of approved imports, and take back those of reversed ones."""
    # ``bank`` has the minutes deposited and spent in the earlier time bank, if there was one.
    decisions = [event["data"] for event in events if event["data"].get("bank")]
    if not decisions:
        return
    store = context.store
    people = {decision["volunteer_id"] for decision in decisions}
    # A chain is one volunteer's carry in one import, with its later reversals. ``lasts`` has the
    # latest journal of each.
    lasts = last_carries(store.time_credit_journals.carried_for(people, session))
    journals: list[TimeCreditJournal] = []
    for decision in decisions:
        chain = chain_id(decision["volunteer_id"], decision["import_id"])
        added = journals_for_decision(decision, lasts.get(chain), at)
        lasts |= last_carries(added)
        journals += added
    post_time_credits(journals, store=store, session=session, at=at)


def follow_merged_balances(
    volunteer_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Withhold or restore these profiles' imported balances after a merge or its undo.

    A balance that was imported for two merged profiles counts once. Safe to rerun.
    """
    store = context.store
    profile_ids = set(volunteer_ids)
    for person in store.copies.people(volunteer_ids, session).values():
        profile_ids |= merged_profile_ids(person)
    lasts = last_carries(store.time_credit_journals.carried_for(profile_ids, session)).values()
    if not lasts:
        return
    people = store.copies.people(profile_ids, session)
    # The last id in ``merge_chain`` is the profile that remains after all merges.
    holders = {
        key: person["merge_chain"][-1]
        for key, person in people.items()
        if person.get("merge_chain")
    }
    at = context.clock()
    own_approvals = find_own_approvals(carry_approvers(lasts), store, session)
    journals = list(journals_for_merges(lasts, holders, own_approvals, at))
    post_time_credits(journals, store=store, session=session, at=at)


def expire_minutes(*, context: Context) -> int:
    """Scan all wallets and return the number in which minutes expired.

    The oldest minutes are spent first. Unspent minutes received before the month ``expire_months``
    ago expire, at most once per volunteer and month. Frozen wallets are skipped, and none are read
    if no rule sets an expiry.
    """
    book = context.store.rules.book()
    expiry_periods = [row.values.get("expire_months") for row in book.rows]
    if not book.defaults.expire_months and not any(expiry_periods):
        return 0
    now = context.clock()
    expired_count = 0
    # This cursor sorts before all volunteers' wallets, and limits the scan to that kind.
    after = volunteer_wallet("")
    while batch := context.store.wallets.list_funded_ids(after, _BATCH_SIZE):
        expired_count += context.store.transaction(partial(_expire, batch, context, now))
        after = batch[-1]
    return expired_count


def _expire(names: Sequence[str], context: Context, now: datetime, session: ClientSession) -> int:
    book = context.store.rules.book()
    today = now.astimezone(context.zone).date()
    wallets = context.store.wallets.get_many(names, session)
    people = context.store.copies.people([name.partition(":")[2] for name in names], session)
    journals: list[TimeCreditJournal] = []
    by_months: dict[int, list[Document]] = {}
    for person in people.values():
        months = book.value("expire_months", person["organisation_path"], today)
        by_months.setdefault(months, []).append(person)
    for months, owners in by_months.items():
        if months:
            journals += _expiry_journals(owners, months, wallets, context, now, session)
    return len(post_time_credits(journals, store=context.store, session=session, at=now))


def _expiry_journals(
    owners: Sequence[Document],
    months: int,
    wallets: dict[str, Document],
    context: Context,
    now: datetime,
    session: ClientSession,
) -> list[TimeCreditJournal]:
    first = month_start_before(now.astimezone(context.zone).date(), months)
    names = [volunteer_wallet(owner["_id"]) for owner in owners]
    cutoff = datetime.combine(first, time(), context.zone)
    income = context.store.time_credit_journals.income_before(names, cutoff, session)
    journals = []
    for owner, name in zip(owners, names, strict=True):
        wallet = wallets.get(name, {})
        if wallet.get("frozen"):
            continue
        # Spending and reversals of any date use up the income from before the cutoff. Of 100 old
        # minutes, 30 spent and 10 reversed leave 60 to expire.
        before, reversed_minutes = income.get(name, (0, 0))
        minutes = minutes_to_expire(before, wallet.get("spent", 0) + reversed_minutes)
        minutes = min(minutes, wallet.get("minutes", 0))
        if minutes > 0:
            month = f"{first:%Y-%m}"
            journals.append(
                build_expiry(owner["_id"], minutes, owner["organisation_id"], month, now)
            )
    return journals


def month_start_before(today: date, months: int) -> date:
    """Return the first day of the month that is ``months`` before ``today``."""
    number = today.year * 12 + today.month - 1 - months
    return date(number // 12, number % 12 + 1, 1)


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
    team = store.copies.team(team_id)
    if team is None or team["status"] != "active":
        raise NoSuchTeam(field="team_id")
    return team


def transfer_minutes(
    number: str, minutes: int, reason: str | None = None, *, by: Identity, context: Context
) -> TimeCreditJournal:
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
        context.store.copies.require_spender(by, session)
        check(session)
        post_time_credits([journal], store=context.store, session=session, at=at, events=events)
        return journal

    return context.store.transaction(write)


def minutes_received_event(journal: TimeCreditJournal, data: Mapping[str, Any]) -> Event:
    """Build ``minutes_received`` for a transfer from another volunteer."""
    request_id = current_request.get()
    key = journal["_id"]
    return build_event(MinutesReceived, new_id(), key, journal["at"], dict(data), request_id)
