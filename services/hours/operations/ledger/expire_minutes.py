"""Expire unused time credits where an organisation's rules set an expiry period.

Time credits (``currency`` in code) are spendable minutes earned by volunteering.
"""

from collections.abc import Sequence
from datetime import date, datetime, time
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.ledger.currency import CurrencyJournal, volunteer_wallet
from services.hours.domain.ledger.earning import build_expiry, minutes_to_expire
from services.hours.operations.ledger.post_currency import post_currency
from shared.storage.mongo import Document

_BATCH_SIZE = 200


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
    now, expired_count = context.clock(), 0
    after = volunteer_wallet("")
    while batch := context.store.wallets.list_funded_ids(after, _BATCH_SIZE):
        expired_count += context.store.transaction(partial(_expire, batch, context, now))
        after = batch[-1]
    return expired_count


def _expire(names: Sequence[str], context: Context, now: datetime, session: ClientSession) -> int:
    book, today = context.store.rules.book(), now.astimezone(context.zone).date()
    wallets = context.store.wallets.get_many(names, session)
    people = context.store.copies.people([name.partition(":")[2] for name in names], session)
    journals: list[CurrencyJournal] = []
    by_months: dict[int, list[Document]] = {}
    for person in people.values():
        months = book.value("expire_months", person["organisation_path"], today)
        by_months.setdefault(months, []).append(person)
    for months, owners in by_months.items():
        if months:
            journals += _expiry_journals(owners, months, wallets, context, now, session)
    return len(post_currency(journals, store=context.store, session=session, at=now))


def _expiry_journals(
    owners: Sequence[Document],
    months: int,
    wallets: dict[str, Document],
    context: Context,
    now: datetime,
    session: ClientSession,
) -> list[CurrencyJournal]:
    first = month_start_before(now.astimezone(context.zone).date(), months)
    names = [volunteer_wallet(owner["_id"]) for owner in owners]
    cutoff = datetime.combine(first, time(), context.zone)
    income = context.store.time_credit_journals.income_before(names, cutoff, session)
    journals = []
    for owner, name in zip(owners, names, strict=True):
        wallet = wallets.get(name, {})
        if wallet.get("frozen"):
            continue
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
