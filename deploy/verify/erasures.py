"""Check that account deletions have finished in every service (invariant I7)."""

from collections.abc import Iterator
from importlib import import_module

from deploy.verify.findings import check
from deploy.verify.readers import Databases
from shared.contracts.catalogue import SERVICES


@check("I7")
def check_erasures(databases: Databases) -> Iterator[str]:
    """Check that each erasure is complete and that no deleted document has come back."""
    erased: list[str] = []
    for request in databases.volunteers["data_requests"].find({"kind": "erasure"}):
        if waiting := [service for service in SERVICES if service not in request["replies"]]:
            yield f"the erasure of {request['record_ids'][0]} waits for {', '.join(waiting)}"
        else:
            erased += request["record_ids"]
    if not erased:
        return
    for service in SERVICES:
        for entry in import_module(f"services.{service}.store.inventory").INVENTORY.personal:
            rows = databases.of(service)[entry.collection]
            if entry.erasure == "delete" and (count := rows.count_documents(entry.query(erased))):
                yield f"{service}.{entry.collection} has {count} documents of deleted accounts"
