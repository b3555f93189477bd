"""Check that records have followed their organisation after moves and mergers (invariant I7)."""

from collections.abc import Iterator
from importlib import import_module

from deploy.verify.findings import check
from deploy.verify.readers import Databases
from services.hours.core.ledger.store.approvals import misassigned_approvals
from shared.contracts.catalogue import SERVICES
from shared.replicas.moves import outdated_paths
from shared.storage.inventory import Located

_MEMBERS = (
    Located("people", "custom"),
    Located("people", "custom", path="grants.organisation_path"),
    Located("teams", "custom"),
)


@check("I7")
def check_moves_followed(databases: Databases) -> Iterator[str]:
    """Report orphans: records under a former path, which are on nobody's list or the wrong one."""
    for service in SERVICES:
        entries = import_module(f"services.{service}.store.inventory").INVENTORY.rewritten
        entries += _MEMBERS if service == "volunteers" else ()
        for entry, stored, current in outdated_paths(databases.of(service), entries):
            yield f"{entry.collection} in {service} are orphaned under {stored}, now {current}"
    for day, path in misassigned_approvals(databases.hours):
        yield f"extra hours {day['_id']} wait for {day['path']}, but {path} decides them"


@check("I7")
def check_members_handed_over(databases: Databases) -> Iterator[str]:
    """Check that no volunteer or team still belongs to a merged organisation."""
    merged = databases.volunteers["organisations"].distinct("_id", {"merger": {"$ne": None}})
    if not merged:
        return
    for collection in ("people", "teams"):
        rows = databases.volunteers[collection]
        for key in rows.distinct("_id", {"organisation_id": {"$in": merged}}):
            yield f"{collection} {key} has not moved to its organisation's successor"
