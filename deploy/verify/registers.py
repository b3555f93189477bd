"""Check the figures behind registers, plans and reports against the hours ledger.

The registers service stores fact rows in ``lines``, and their monthly totals in ``months``. An
attendance's row looks like this; one of imported hours also has a ``journal``, and may have only a
month or a year as its ``day``:

    {"what": "presence", "who": "<volunteer>", "path": "/<county>/<town>/", "day": "2026-03-05",
     "people": 1, "minutes": 120}

A row with ``for`` but no ``what`` is stored but not counted.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import groupby
from typing import NamedTuple

from deploy.verify import readers
from deploy.verify.findings import check
from deploy.verify.ledger import imported_totals
from deploy.verify.readers import Chains, Databases, Document
from deploy.verify.scope import Scope
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from shared.ids import id_from

_SUMS = ("people", "minutes", "fen")
_WITHOUT_ROLLUP = [None, "session", "course", "learner"]


class Totals(NamedTuple):
    attendances: int
    minutes: int


ByAccount = dict[str, Totals]
"""One volunteer's totals for one shift, by ledger account (organisation and month)."""


@check("I6")
def check_attendance_rows(databases: Databases) -> Iterator[str]:
    """Check each volunteer's attendances and minutes, by shift, organisation and month."""
    pairs = readers.merge_join(readers.journals(databases), _rows_by_volunteer(databases))
    for volunteer_id, chains, rows in pairs:
        credited = _credited(chains or {})
        counted: dict[str, ByAccount] = {}
        for row in (row for row in rows or () if "what" in row):
            totals = Totals(row["people"], row["minutes"])
            counted.setdefault(row["_id"].partition("-")[0], {})[_account(row)] = totals
        minutes_only = {row["_id"] for row in rows or () if _has_undated_back_entry(row)}
        for key in sorted(credited.keys() | counted.keys()):
            ledger = credited.get(key, {})
            registers = counted.get(key, {})
            if key in minutes_only and _minutes(ledger) == _minutes(registers):
                continue
            if ledger != registers:
                yield f"volunteer {volunteer_id}: registers count {registers}, the ledger {ledger}"


def _rows_by_volunteer(databases: Databases) -> Iterator[tuple[str, list[Document]]]:
    query = {"$or": [{"what": "presence", "journal": None}, {"for": "presence"}]}
    query |= databases.scope.of_volunteers("who")
    rows = databases.registers["lines"].find(query, allow_disk_use=True, session=databases.session)
    for volunteer_id, group in groupby(rows.sort("who"), lambda row: row["who"]):
        yield volunteer_id, list(group)


def _credited(chains: Chains) -> dict[str, ByAccount]:
    """Sum the active credits by the id of the fact row that should hold them."""
    groups: dict[tuple[str, str], list[Document]] = {}
    for credit in map(readers.active_credit, chains.values()):
        if credit and not credit["void"]:
            key = id_from(credit["shift_id"], credit["volunteer_id"])
            groups.setdefault((key, credit["lines"][1]["account"]), []).append(credit)
    totals: dict[str, ByAccount] = {}
    for (key, account), journals in groups.items():
        totals.setdefault(key, {})[account] = Totals(
            len({journal["day"] for journal in journals}), sum(map(readers.minutes_of, journals))
        )
    return totals


def _has_undated_back_entry(row: Document) -> bool:
    """Detect a back-entry whose events gave only minutes and times."""
    return any(not part.keys() & {"ledger_day", "day"} for part in row.get("parts", {}).values())


def _minutes(totals: ByAccount) -> int:
    return sum(total.minutes for total in totals.values())


@check("I6")
def check_imported_hours(databases: Databases) -> Iterator[str]:
    """Check the dated imported minutes and attendances of each organisation and month or year."""
    if not databases.scope.has_imports:
        return
    query = {"what": "presence", "journal": {"$exists": True}}
    counted: Counter[str] = Counter()
    attended: Counter[str] = Counter()
    for row in databases.registers["lines"].find(query, ["path", "day", "minutes", "people"]):
        counted[_account(row)] += row["minutes"]
        attended[_account(row)] += row["people"]
    dated = {"month": {"$regex": r"^\d"}, "imported_minutes": {"$exists": True}}
    accounts = databases.hours["accounts"].find(dated)
    issued = Counter({account["_id"]: -account["imported_minutes"] for account in accounts})
    totals = imported_totals(databases, "issued", {"volume": IMPORTED_VOLUME})
    posted = Counter({f"issued:{key}": sums["attendances"] for key, sums in totals})
    for key in sorted(counted.keys() | issued.keys()):
        if counted[key] != issued[key]:
            yield f"{key}: registers count {counted[key]} imported minutes, not {issued[key]}"
        elif attended[key] != posted[key]:
            yield f"{key}: registers count {attended[key]} imported attendances, not {posted[key]}"


def _account(row: Document) -> str:
    return f"issued:{row['path'].split('/')[-2]}:{row['day'][:7]}"


@check("I6")
def check_rollups(databases: Databases) -> Iterator[str]:
    """Check that the monthly totals equal a recount of the fact rows."""
    # "2026-03-05" and "2026-03" are totalled under "2026-03-01", and "2026" under "2026".
    year, month = ({"$substrBytes": ["$day", *span]} for span in ((0, 5), (5, 2)))
    first_day = {"$cond": [{"$eq": [month, ""]}, year, {"$concat": [year, month, "-01"]}]}
    key_parts = ["$what", "|", "$kind", "|", "$path", "|", first_day]
    sums = {"rows": {"$sum": 1}, **{field: {"$sum": f"${field}"} for field in _SUMS}}
    in_scope = _rollup_filter(databases.scope)
    pipeline: list[Document] = [
        {"$match": in_scope},
        {"$match": {"what": {"$nin": _WITHOUT_ROLLUP}}},
        {"$group": {"_id": {"$concat": key_parts}, **sums}},
        {"$match": {"_id": {"$ne": None}}},
        {"$sort": {"_id": 1}},
    ]
    recounted = databases.registers["lines"].aggregate(pipeline, allowDiskUse=True)
    stored = databases.registers["months"].find(in_scope, [*sums], allow_disk_use=True).sort("_id")
    for key, expected, actual in readers.merge_join(_by_id(recounted), _by_id(stored)):
        if expected != actual:
            yield f"registers total {key} is {actual}, but its rows give {expected}"


def _rollup_filter(scope: Scope) -> Document:
    """Return the filter for both the rows and the rollup. Only attendance is narrowed."""
    if scope.months is None:
        return {}
    # The two ranges mean "not presence". "~" sorts after "-", so a span covers its whole month.
    others = [{"what": {"$exists": True, side: "presence"}} for side in ("$lt", "$gt")]
    days = ({"$gte": month, "$lt": f"{month}~"} for month in scope.months)
    return {"$or": [*others, *({"what": "presence", "day": span} for span in days)]}


def _by_id(rows: Iterator[Document]) -> Iterator[tuple[str, Document]]:
    return ((row.pop("_id"), row) for row in rows)
