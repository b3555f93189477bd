"""Check the hours ledger: no double counting, zero sums and balances (invariants I2, I4, I5)."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from datetime import timedelta

from deploy.verify.findings import check
from deploy.verify.readers import (
    BACK_ENTRY,
    IMPORTED,
    JOURNALS_ONLY,
    Chains,
    Databases,
    Document,
    active_credit,
    journals,
    merge_join,
    minutes_of,
)
from deploy.verify.scope import among

_ACCOUNT_FIELDS = (
    "minutes",
    "back_minutes",
    "imported_minutes",
    "journals",
    "attendances",
    "timed_imports",
)
_HAS_FULL_DATE = {"$regexMatch": {"input": "$date", "regex": r"^\d{4}-\d\d-\d\d$"}}
# An imported row is no attendance if it has only a month or a year, or is ``supplementary``:
# honorary hours that add to another row's attendance.
_IMPORTED_ATTENDANCES = {
    "$cond": {
        "if": {"$and": [_HAS_FULL_DATE, {"$not": "$supplementary"}]},
        "then": {"$cmp": [{"$first": "$lines.minutes"}, 0]},
        "else": 0,
    }
}
"""An expression for the attendances that an import's journal adds: 1, -1 or 0."""


@check("I2")
def check_no_double_counting(databases: Databases) -> Iterator[str]:
    """Check that no minute is credited twice through duplicate events, intervals or overlaps."""
    # Merging duplicate profiles splits a chain between volunteers, and ``by_origin`` reunites it.
    # Overlaps are then checked under the volunteer who holds the hours now.
    for _, chains in journals(databases, by_origin=True):
        for attendance_id, chain in chains.items():
            if fault := find_sequence_fault(attendance_id, chain):
                yield fault
    for volunteer_id, chains in journals(databases):
        active_credits = [credit for chain in chains.values() if (credit := active_credit(chain))]
        yield from _same_interval_twice(volunteer_id, active_credits)
        yield from _find_overlaps(volunteer_id, active_credits)


def find_sequence_fault(
    attendance_id: str, chain: list[Document], kinds: tuple[str, str] = ("credit", "reversal")
) -> str | None:
    """Return a fault unless credits and reversals alternate and are numbered without gaps."""
    for position, journal in enumerate(chain):
        if journal["_id"] != f"{attendance_id}-{position:03d}":
            return f"journal {journal['_id']} is at position {position} of its attendance"
        if journal["kind"] != kinds[position % 2]:
            return f"journal {journal['_id']} is a second {journal['kind']} in a row"
        if position % 2 and _is_mismatched(journal, chain[position - 1]):
            return f"journal {journal['_id']} does not undo {chain[position - 1]['_id']}"
    return None


def _is_mismatched(reversal: Document, credit: Document) -> bool:
    undone = [(line["account"], -line["minutes"]) for line in reversal["lines"]]
    done = [(line["account"], line["minutes"]) for line in credit["lines"]]
    return reversal["reverses"] != credit["_id"] or undone != done


def _same_interval_twice(volunteer_id: str, active_credits: Iterable[Document]) -> Iterator[str]:
    times = Counter(
        (credit["shift_id"], credit["check_in_at"], credit["check_out_at"])
        for credit in active_credits
        if minutes_of(credit)
    )
    for (shift_id, check_in_at, _), count in times.items():
        if count > 1:
            yield f"{volunteer_id} has {count} credits for {shift_id} from {check_in_at}"


def _find_overlaps(volunteer_id: str, active_credits: Iterable[Document]) -> Iterator[str]:
    """Yield a fault where overlapping credits add up to more than the time they cover.

    Credits for 9:00 to 11:00 and 10:00 to 12:00 may have 180 minutes together. ``begin`` and
    ``end`` span the current run of overlapping credits.
    """
    begin = end = None
    counted = 0
    windows = (
        (credit["window"]["start"], credit["window"]["end"], _attended_minutes(credit))
        for credit in active_credits
    )
    for start, stop, minutes in sorted(windows):
        if begin is None or end is None or start >= end:
            begin = start
            end = stop
            counted = 0
        end = max(end, stop)
        counted += minutes
        if counted > (end - begin).total_seconds() / 60:
            yield f"{volunteer_id} has {counted} minutes from {begin} to {end}"


def _attended_minutes(credit: Document) -> int:
    """Return a credit's minutes without the travel time and rounding up that its rules allow."""
    # ``held`` minutes await approval, and ``overlap`` minutes are covered by other credits.
    # Rounding to the nearest ``step`` adds at most half a step.
    rules = credit["rules"]
    window = credit["window"]
    travel = min(credit.get("travel", 0), rules.get("travel", 0))
    minutes: int = minutes_of(credit) + credit.get("held", 0) - travel
    present: int = (window["end"] - window["start"]) // timedelta(minutes=1) - credit["overlap"]
    is_rounded_up = rules.get("nearest") and 0 < 2 * (minutes - present) <= rules["step"]
    return present if is_rounded_up else minutes


@check("I4")
def check_zero_sums(databases: Databases) -> Iterator[str]:
    """Check that each journal, and the whole ledger, sum to zero in whole minutes."""
    rows = databases.hours["journals"]
    in_scope = JOURNALS_ONLY | among("_id", databases.scope.journal_ids)
    unbalanced = {**in_scope, "$expr": {"$ne": [{"$sum": "$lines.minutes"}, 0]}}
    for row in rows.find(unbalanced, {"lines": 1}, session=databases.session):
        yield f"journal {row['_id']} sums to {sum(entry['minutes'] for entry in row['lines'])}"
    fractional = {"lines": {"$elemMatch": {"minutes": {"$not": {"$type": ["int", "long"]}}}}}
    pair = {"lines": {"$size": 2}}
    broken = {**in_scope, "$or": [fractional, {"$nor": [pair]}]}
    for row in rows.find(broken, {"_id": 1}, session=databases.session):
        yield f"journal {row['_id']} does not have two entries in whole minutes"
    pipeline = [{"$group": {"_id": None, "minutes": {"$sum": "$minutes"}}}]
    for total in databases.hours["accounts"].aggregate(pipeline, session=databases.session):
        if total["minutes"] != 0:
            yield f"the accounts sum to {total['minutes']} minutes"


@check("I5")
def check_balances(databases: Databases) -> Iterator[str]:
    """Check each account's minutes, journal count and attendance count against its journals."""
    issued: defaultdict[str, Counter[str]] = defaultdict(
        Counter, imported_totals(databases, "issued", databases.scope.issuer_journals)
    )
    is_full_check = databases.scope.issuers is None
    if not is_full_check:  # the issuers have also credited volunteers outside the scope
        for _, issuer_chains in journals(databases, match=databases.scope.issuer_journals):
            _recount_totals(issuer_chains, issued)
    own_imports = imported_totals(databases, "volunteer", databases.scope.imported_journals)
    postings = (
        (volunteer_id, (chains, imported))
        for volunteer_id, chains, imported in merge_join(journals(databases), own_imports)
    )
    for volunteer_id, account, posted in merge_join(_accounts(databases, "volunteer"), postings):
        chains, imported = posted or (None, None)
        # In a partial check, ``issued`` is already complete, so this side of the count is
        # discarded.
        own = _recount_totals(chains or {}, issued if is_full_check else defaultdict(Counter))
        own.update(imported or {})
        yield from _differences(f"volunteer:{volunteer_id}", account, own)
    stored = dict(_accounts(databases, "issued"))
    for name in sorted(issued.keys() | stored.keys()):
        yield from _differences(f"issued:{name}", stored.get(name), issued[name])


def imported_totals(
    databases: Databases, kind: str, in_scope: Document
) -> Iterator[tuple[str, Counter[str]]]:
    """Yield (ID without prefix, totals of imported hours) for one kind of account, in ID order."""
    minutes = {"$sum": "$lines.minutes"}
    sums: Document = {"minutes": minutes, "imported_minutes": minutes, "journals": {"$sum": 1}}
    sums["attendances"] = {"$sum": "$attendances"}
    if kind == "volunteer":
        sums["timed_imports"] = {"$sum": {"$cond": [{"$or": ["$windows", "$overlap"]}, 1, 0]}}
    pipeline: list[Document] = [
        {"$match": IMPORTED | in_scope},
        {"$set": {"attendances": _IMPORTED_ATTENDANCES}},
        {"$unwind": "$lines"},
        # ";" follows ":" in ASCII, so this range is every account that starts with "<kind>:".
        {"$match": {"lines.account": {"$gte": f"{kind}:", "$lt": f"{kind};"}}},
        {"$group": {"_id": "$lines.account", **sums}},
        {"$sort": {"_id": 1}},
    ]
    for row in databases.hours["journals"].aggregate(
        pipeline, allowDiskUse=True, session=databases.session
    ):
        yield row.pop("_id").removeprefix(f"{kind}:"), Counter(row)


def _accounts(databases: Databases, kind: str) -> Iterator[tuple[str, Document]]:
    """Yield (ID without prefix, account) for one kind of account, in ID order."""
    people = databases.scope.volunteer_ids
    ids = databases.scope.issuers
    if kind == "volunteer" and people is not None:
        ids = [f"volunteer:{key}" for key in people]
    query = among("_id", ids) or {"_id": {"$gte": f"{kind}:", "$lt": f"{kind};"}}
    rows = databases.hours["accounts"].find(query, batch_size=2_000, session=databases.session)
    for row in rows.sort("_id", 1):
        yield row["_id"].removeprefix(f"{kind}:"), row


def _recount_totals(chains: Chains, issued: defaultdict[str, Counter[str]]) -> Counter[str]:
    """Return a volunteer's totals, and add the organisations' side to ``issued``.

    Several check-ins to one shift on one day are one attendance. ``back_minutes`` is the part of
    the minutes that was entered afterwards, without a check-in.
    """
    own: Counter[str] = Counter()
    attended = set()
    for chain in chains.values():
        for journal in chain:
            entry, source = journal["lines"]
            own.update(minutes=entry["minutes"], journals=1)
            issued[_issuer_id(source)].update(minutes=source["minutes"], journals=1)
            if journal.get("checked_in_by") == BACK_ENTRY:
                own.update(back_minutes=entry["minutes"])
                issued[_issuer_id(source)].update(back_minutes=source["minutes"])
        credit = active_credit(chain)
        if credit and not credit["void"]:
            attended.add((_issuer_id(credit["lines"][1]), credit["shift_id"], credit["day"]))
    for name, _, _ in attended:
        own.update(attendances=1)
        issued[name].update(attendances=1)
    return own


def _issuer_id(line: Document) -> str:
    return str(line["account"]).removeprefix("issued:")


def _differences(name: str, account: Document | None, counted: Counter[str]) -> Iterator[str]:
    for field in _ACCOUNT_FIELDS:
        stored = (account or {}).get(field, 0)
        if stored != counted[field]:
            yield f"account {name} has {stored} {field}, its journals {counted[field]}"
