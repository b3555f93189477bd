"""Check the balances that imports carried into wallets against those that were approved.

A volunteer's rows in an import may have a ``bank``: the minutes deposited and spent in another
system. The journals carry:<volunteer id>:<import id>-000, -001 and so on alternately put them into
her wallet and take them back. The last journal of a reversed import has ``is_final``.
"""

from collections.abc import Iterator
from itertools import groupby

from deploy.verify.findings import check
from deploy.verify.readers import Databases, Document, merge_join

_KINDS = ("carry", "carry_reversal")


@check("I1")
def check_balances_posted(databases: Databases) -> Iterator[str]:
    """Check that every approved balance was carried, and exactly the reversed ones taken back."""
    for key, group, chain in merge_join(_groups(databases), _chains(databases)):
        if group is None:
            continue
        if not chain:
            yield f"the {group['status']} balance of {key} has no journal"
        elif chain[-1]["carried"].get("is_final", False) != (group["status"] == "reversed"):
            yield f"the {group['status']} balance of {key} ends with {chain[-1]['_id']}"


@check("I3")
def check_balances_approved(databases: Databases) -> Iterator[str]:
    """Check that each carry moves what a second person approved, for the right volunteer."""
    for key, group, chain in merge_join(_groups(databases), _chains(databases)):
        for number, journal in enumerate(chain or ()):
            if journal["_id"] != f"carry:{key}-{number:03d}":
                yield f"currency journal {journal['_id']} is out of sequence"
            elif fault := _find_fault(journal, number, group):
                yield f"currency journal {journal['_id']} {fault}"


def _find_fault(journal: Document, number: int, group: Document | None) -> str | None:
    if group is None:
        return "belongs to no approved import"
    sign = -1 if number % 2 else 1
    wallet = f"volunteer:{group['volunteer_id']}"
    amounts = (group["bank"]["deposited_minutes"], -group["bank"]["spent_minutes"])
    approved = [{"purse": wallet, "minutes": sign * minutes} for minutes in amounts if minutes]
    moved = [line for line in journal["lines"] if not line["purse"].startswith("minted:")]
    if moved != approved or journal["kind"] != _KINDS[number % 2]:
        return "differs from the approved balance"
    approver = journal["carried"]["approved_by"]
    is_own = approver == group["volunteer_id"] and not group.get("decided_alone")
    if approver != group["approved_by"] or is_own:
        return "was not approved by a second person"
    return None


def _groups(databases: Databases) -> Iterator[tuple[str, Document]]:
    """Yield the decided rows that have a balance, by "<volunteer id>:<import id>"."""
    query = {"status": {"$ne": "pending"}, "bank": {"$exists": True}}
    groups = databases.volunteers["earlier_hours"].find(
        query | databases.scope.of_volunteers(),
        {"rows": 0, "bank.account": 0, "outbox": 0},
        allow_disk_use=True,
        session=databases.session,
    )
    for group in groups.sort(["volunteer_id", "import_id"]):
        yield f"{group['volunteer_id']}:{group['import_id']}", group


def _chains(databases: Databases) -> Iterator[tuple[str, list[Document]]]:
    # ";" follows ":" in ASCII, so this range is every id that starts with "carry:".
    query = {"_id": {"$gt": "carry:", "$lt": "carry;"}}
    journals = databases.hours["currency_journals"].find(
        query | databases.scope.of_volunteers("carried.volunteer_id"), session=databases.session
    )
    for key, chain in groupby(journals.sort("_id"), _chain_key):
        yield key, list(chain)


def _chain_key(journal: Document) -> str:
    return str(journal["_id"]).removeprefix("carry:").rpartition("-")[0]
