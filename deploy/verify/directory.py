"""Check the directory's totals against the ledger."""

from collections.abc import Iterator

from deploy.verify.findings import check
from deploy.verify.readers import Databases


@check("I6")
def check_directory_totals(databases: Databases) -> Iterator[str]:
    """Check that each volunteer's hours in the directory equal their account's balance."""
    accounts = databases.hours["accounts"].find({"_id": {"$regex": "^volunteer:"}}, ["minutes"])
    balances = {row["_id"].removeprefix("volunteer:"): row["minutes"] for row in accounts}
    for person in databases.volunteers["people"].find({}, ["service.minutes"]):
        listed = person.get("service", {}).get("minutes", 0)
        balance = balances.get(person["_id"], 0)
        if listed != balance:
            yield f"volunteer {person['_id']} has {listed} minutes in the directory, not {balance}"
