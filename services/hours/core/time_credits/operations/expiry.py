"""Let unspent time credits expire. An ``expire_months`` of 0 means that they never do."""

from collections.abc import Sequence
from datetime import date, datetime
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    build_expiry,
    minutes_to_expire,
    volunteer_wallet,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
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
    people = context.store.replicas.people([name.partition(":")[2] for name in names], session)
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
    month = f"{first:%Y-%m}"
    incomes = context.store.time_credit_journals.load_income(names, context.zone, session)
    journals = []
    for owner, name in zip(owners, names, strict=True):
        wallet = wallets.get(name, {})
        if wallet.get("frozen"):
            continue
        # Spending and reversals of any date use up the income from before the cutoff. Of 100 old
        # minutes, 30 spent and 10 reversed leave 60 to expire.
        used = wallet.get("spent", 0) + incomes[name].reversed_minutes
        minutes = minutes_to_expire(incomes[name].sum_before(month), used)
        minutes = min(minutes, wallet.get("minutes", 0))
        if minutes > 0:
            journals.append(
                build_expiry(owner["_id"], minutes, owner["organisation_id"], month, now)
            )
    return journals


def month_start_before(today: date, months: int) -> date:
    """Return the first day of the month that is ``months`` before ``today``."""
    number = today.year * 12 + today.month - 1 - months
    return date(number // 12, number % 12 + 1, 1)
