"""Check imported hours against the rows that were approved (invariants I1 to I3).

One volunteer's rows in one import are stored as a group, with the id "<import id>:<origin>". Each
row has a chain of journals. A merge of profiles withholds a credit by moving it with zero minutes.
A row's ``overlap`` is the part that other service has; imported_overlaps.py checks it.
"""

from collections.abc import Iterator
from itertools import groupby

from deploy.verify.findings import check
from deploy.verify.ledger import find_sequence_fault
from deploy.verify.readers import (
    IMPORTED,
    IMPORTED_KINDS,
    ORIGIN,
    Chains,
    Databases,
    Document,
    merge_join,
    minutes_of,
)

_COPIED_FIELDS = ("date", "title", "source", "honorary")


@check("I1")
def check_imports_posted(databases: Databases) -> Iterator[str]:
    """Check that every approved row is credited, and every reversed one reversed."""
    for key, group, chains in merge_join(_groups(databases), _chains(databases, "kind")):
        if group is None:
            continue
        expected = "import_reversal" if group["status"] == "reversed" else "import"
        for row in group["rows"]:
            chain = (chains or {}).get(row["key"])
            if not chain or chain[-1]["kind"] != expected:
                yield f"{group['status']} row {row['key']} of {key} has no {expected} journal"


@check("I2")
def check_imports_counted_once(databases: Databases) -> Iterator[str]:
    """Check that no volunteer holds the same row without times twice."""
    # The first line is the volunteer's: 1 for a credit, -1 for a reversal, and 0 if withheld.
    sign = {"$cmp": [{"$first": "$lines.minutes"}, 0]}
    pipeline: list[Document] = [
        {"$match": IMPORTED | databases.scope.imported_journals | {"windows": None}},
        {"$group": {"_id": {"holder": "$volunteer_id", "key": "$key"}, "count": {"$sum": sign}}},
        {"$match": {"count": {"$gt": 1}}},
    ]
    for row in aggregate_journals(databases, pipeline):
        yield f"{row['_id']['holder']} has imported row {row['_id']['key']} {row['count']} times"


def is_withheld(credit: Document) -> bool:
    return "merged_from" in credit and not (minutes_of(credit) or credit.get("overlap"))


@check("I3")
def check_imports_approved(databases: Databases) -> Iterator[str]:
    """Check that each journal matches a row that a second person approved, if there was one."""
    confirmed = _list_confirmed(databases)
    for group_id, group, chains in merge_join(_groups(databases), _chains(databases)):
        rows = {row["key"]: row for row in group["rows"]} if group else {}
        for key, chain in (chains or {}).items():
            chain_id = chain[0]["_id"].rpartition("-")[0]
            if fault := find_sequence_fault(chain_id, chain, IMPORTED_KINDS):
                yield fault
            for credit in chain[::2]:  # every second journal is a reversal
                if fault := _find_fault(credit, rows.get(key), group, group_id in confirmed):
                    yield f"journal {credit['_id']} {fault}"


def _list_confirmed(databases: Databases) -> set[str]:
    """Return the ids of the groups that a merge withheld as self-approved, and were confirmed."""
    # ";" follows ":" in ASCII. A base is "own_approval:<volunteer id>:<import id>".
    query = {"base": {"$gt": "own_approval:", "$lt": "own_approval;"}, "status": "dismissed"}
    findings = databases.hours["findings"].find(query, ["base"], session=databases.session)
    parts = (finding["base"].split(":") for finding in findings)
    return {f"{import_id}:{volunteer_id}" for _, volunteer_id, import_id in parts}


def _find_fault(
    credit: Document, row: Document | None, group: Document | None, is_confirmed: bool
) -> str | None:
    if row is None or group is None:
        return "belongs to no approved import"
    is_changed = any(credit[name] != row[name] for name in _COPIED_FIELDS)
    has_lost_times = "spans" in row and "windows" not in credit
    minutes = minutes_of(credit) + credit.get("overlap", 0)
    if is_changed or has_lost_times or not (is_withheld(credit) or minutes == row["minutes"]):
        return "differs from the approved row"
    # Neither the submitter nor the holder may approve, except in an office of one
    # (``decided_alone``). A withheld credit gives its new holder nothing, so she may be the
    # approver. So may she be once a colleague has confirmed the hours.
    interested = {
        credit["submitted_by"],
        group["volunteer_id"] if is_withheld(credit) or is_confirmed else credit["volunteer_id"],
    }
    is_involved = credit["approved_by"] in interested and not group.get("decided_alone")
    if credit["approved_by"] != group["approved_by"] or is_involved:
        return "was not approved by a second person"
    # After a merge, any of the profiles in ``merged_ids`` may hold the credit.
    if credit["volunteer_id"] not in credit.get("merged_ids", [group["volunteer_id"]]):
        return "is credited to another volunteer"
    return None


def _groups(databases: Databases) -> Iterator[tuple[str, Document]]:
    query = {"status": {"$ne": "pending"}, **databases.scope.of_volunteers()}
    groups = databases.volunteers["earlier_hours"].find(query, session=databases.session)
    return ((group["_id"], group) for group in groups.sort("_id"))


def _chains(databases: Databases, *fields: str) -> Iterator[tuple[str, Chains]]:
    """Yield each group's id and its chains by row key, with only ``fields`` if any are given."""
    pipeline: list[Document] = [
        {"$match": IMPORTED | databases.scope.imported_journals},
        {"$set": {"group": {"$concat": ["$import_id", ":", ORIGIN]}}},
        *([{"$project": dict.fromkeys(("group", "key", *fields), 1)}] if fields else []),
        {"$sort": {"group": 1, "_id": 1}},
    ]
    for key, group in groupby(aggregate_journals(databases, pipeline), lambda row: row["group"]):
        chains: Chains = {}
        for journal in group:
            chains.setdefault(journal["key"], []).append(journal)
        yield key, chains


def aggregate_journals(databases: Databases, pipeline: list[Document]) -> Iterator[Document]:
    return databases.hours["journals"].aggregate(
        pipeline, allowDiskUse=True, batchSize=2_000, session=databases.session
    )
