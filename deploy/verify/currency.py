"""Check the time-credit ledger: earnings, zero sums and wallet balances (invariants I3 to I5).

Time credits are stored as "currency", and wallets as "purses". An earning has the id
earn:<credit id>, and names that credit of hours in ``refers``. It moves minutes to the volunteer
from the organisation's "minted:" wallet, which may therefore be negative.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import groupby

from pymongo import ASCENDING

from deploy.verify.findings import check
from deploy.verify.readers import JOURNALS_ONLY, Databases, Document, merge_join
from deploy.verify.scope import among

_SUMS = ("minutes", "journals", "earned", "received", "spent")
_EARNED = ("earn", "earn_reversal")
# "give_back" refunds a cancelled reward. "carry" brings in a balance from another system.
_RETURNING = ("give_back", "carry_reversal")
# Like "earn_reversal", these may leave the wallet that they take from below zero.
_OVERDRAWING = ("merge", "carry", "carry_reversal")
_BATCH_SIZE = 2_000


@check("I3")
def check_earnings(databases: Databases) -> Iterator[str]:
    """Check that each earning comes from credited hours, once, and goes to the right volunteer."""
    for refers, credit, rows in merge_join(_credits(databases), _earnings_by_credit(databases)):
        for row in rows or ():
            if fault := _find_earning_fault({**row, "refers": refers}, credit):
                yield f"currency journal {row['_id']} {fault}"


def _credits(databases: Databases) -> Iterator[tuple[str, Document]]:
    """Yield (id, journal) for the hours that can earn, in id order.

    Those are ordinary credits, and imported hours whose ``earning_id`` is their own id.
    """
    projection = dict.fromkeys(("kind", "volunteer_id", "merged_from", "continues", "lines"), 1)
    new = among("_id", databases.scope.currency_ids)
    ids = databases.hours["currency_journals"].distinct("refers", new) if new else None
    rows = databases.hours["journals"].find(
        {"$or": [{"kind": "credit"}, {"$expr": {"$eq": ["$earning_id", "$_id"]}}]}
        | among("_id", ids),
        projection,
        batch_size=_BATCH_SIZE,
        session=databases.session,
    )
    for row in rows.sort("_id", ASCENDING):
        yield row["_id"], row


def _earnings_by_credit(databases: Databases) -> Iterator[tuple[str, list[Document]]]:
    """Yield earnings and their reversals, grouped by the hours credit they refer to."""
    rows = databases.hours["currency_journals"].find(
        {"kind": {"$in": list(_EARNED)}, **among("_id", databases.scope.currency_ids)},
        dict.fromkeys(("kind", "refers", "lines"), 1),
        batch_size=_BATCH_SIZE,
        allow_disk_use=True,
        session=databases.session,
    )
    ordered = rows.sort([("refers", ASCENDING), ("_id", ASCENDING)])
    for refers, group in groupby(ordered, lambda row: str(row["refers"])):
        yield refers, list(group)


def _find_earning_fault(row: Document, credit: Document | None) -> str | None:
    if credit is None:
        return f"refers to {row['refers']}, which is not a credit"
    if row["_id"] != f"{row['kind']}:{row['refers']}":
        return "has an ID that does not match its credit: it may have earned twice"
    if "continues" in credit:
        return f"earns again for {credit['continues']}, which a merge only moved"
    wallets = {line["purse"] for line in row["lines"]}
    minted = credit["lines"][1]["account"].replace("issued:", "minted:", 1)
    own_wallet = f"volunteer:{credit.get('merged_from', credit['volunteer_id'])}"
    others = wallets - {minted}
    if row["kind"] != "earn":  # a reversal reclaims from the pool any excess donated at the cap
        others = {wallet for wallet in others if not wallet.startswith("pool:")} or {own_wallet}
    if minted not in wallets or others != {own_wallet}:
        return f"moves minutes of {' and '.join(sorted(wallets))}, which do not match its credit"
    return None


@check("I4")
def check_zero_sums(databases: Databases) -> Iterator[str]:
    """Check that each journal, and all wallets together, sum to zero in whole minutes."""
    rows = databases.hours["currency_journals"]
    in_scope = JOURNALS_ONLY | among("_id", databases.scope.currency_ids)
    unbalanced = {**in_scope, "$expr": {"$ne": [{"$sum": "$lines.minutes"}, 0]}}
    for row in rows.find(unbalanced, {"lines": 1}, session=databases.session):
        total = sum(line["minutes"] for line in row["lines"])
        yield f"currency journal {row['_id']} sums to {total}"
    fractional = {"lines": {"$elemMatch": {"minutes": {"$not": {"$type": ["int", "long"]}}}}}
    empty = {"lines": {"$not": {"$elemMatch": {"minutes": {"$exists": True}}}}}
    query = {**in_scope, "$or": [fractional, empty]}
    for row in rows.find(query, {"_id": 1}, session=databases.session):
        yield f"currency journal {row['_id']} has missing or fractional minutes"
    pipeline = [{"$group": {"_id": None, "minutes": {"$sum": "$minutes"}}}]
    for total in databases.hours["purses"].aggregate(pipeline, session=databases.session):
        if total["minutes"] != 0:
            yield f"the wallets sum to {total['minutes']} minutes"


@check("I5")
def check_balances(databases: Databases) -> Iterator[str]:
    """Check that each wallet matches its journals and is not overdrawn without a reversal."""
    for name, stored, counted in merge_join(_wallets(databases), _journal_totals(databases)):
        totals = counted or Counter()
        for field in _SUMS:
            value = (stored or {}).get(field, 0)
            if value != totals[field]:
                yield f"wallet {name} has {value} {field}, its journals {totals[field]}"
        may_be_negative = name.startswith("minted:") or totals["may_be_overdrawn"]
        if totals["minutes"] < 0 and not may_be_negative:
            yield f"wallet {name} is overdrawn: {totals['minutes']} minutes"


def _wallets(databases: Databases) -> Iterator[tuple[str, Document]]:
    query = {"minutes": {"$exists": True}, **among("_id", databases.scope.wallets)}
    rows = databases.hours["purses"].find(query, batch_size=_BATCH_SIZE, session=databases.session)
    for row in rows.sort("_id", ASCENDING):
        yield row["_id"], row


def _journal_totals(databases: Databases) -> Iterator[tuple[str, Counter[str]]]:
    """Yield journal totals by wallet, aggregated in the database."""
    line = {"purse": "$lines.purse", "kind": "$kind", "into": {"$gt": ["$lines.minutes", 0]}}
    minutes = {"$sum": "$lines.minutes"}
    lines = {"$sum": 1}
    in_scope = among("lines.purse", databases.scope.wallets)
    steps: list[Document] = [
        {"$match": {**JOURNALS_ONLY, "lines": {"$exists": True}, **in_scope}},
        {"$unwind": "$lines"},
        {"$match": in_scope},
        {"$group": {"_id": line, "minutes": minutes, "lines": lines}},
        {"$sort": {"_id.purse": ASCENDING}},
    ]
    rows = databases.hours["currency_journals"].aggregate(
        steps, allowDiskUse=True, batchSize=_BATCH_SIZE, session=databases.session
    )
    for name, group in groupby(rows, lambda row: row["_id"]["purse"]):
        yield name, _sums(group)


def _sums(group: Iterator[Document]) -> Counter[str]:
    """Recount one wallet's _SUMS from its rows, of which there is one per kind and direction."""
    totals: Counter[str] = Counter()
    for row in group:
        kind = row["_id"]["kind"]
        into = row["_id"]["into"]
        minutes = row["minutes"]
        totals.update(minutes=minutes, journals=row["lines"])
        if kind == "earn_reversal" or (kind in _OVERDRAWING and not into):
            totals.update(may_be_overdrawn=1)
        # A return undoes a transfer: going out it lowers "received", and coming in "spent".
        counts_as_received = not into if kind in _RETURNING else into
        if kind in _EARNED:
            totals.update(earned=minutes)
        elif counts_as_received:
            totals.update(received=minutes)
        else:
            totals.update(spent=-minutes)
    return totals
