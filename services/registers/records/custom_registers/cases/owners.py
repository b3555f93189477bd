"""Keep a row under the village that its column, such as 所在村, names, as an import does."""

from services.registers.records.custom_registers.cases.reading.columns import OWNER_COLUMN
from services.registers.records.custom_registers.domain.definitions import (
    Register,
    RegisterColumn,
    shown_columns,
)
from shared.cases import CaseChange
from shared.imports.organisations import OrganisationNames
from shared.replicas.records import OrganisationReplica


def follow_place_column(register: Register, change: CaseChange) -> None:
    """Give an entered or edited row to the organisation that its place column newly names.

    If the row itself is moved, a column of organisations that named its owner moves with it.
    """
    row = change.record
    before = change.before
    replicas = change.context.store.replicas
    columns = shown_columns(register, "organisation", "text", "choice")
    for column in (column for column in columns if column["name"] in OWNER_COLUMN.also):
        key = column["key"]
        if before and row["organisation_id"] != before["organisation_id"]:
            if row.get(key) == before.get(key) == before["organisation_id"]:
                row[key] = row["organisation_id"]
        elif row.get(key) != before.get(key):
            named = _find_named(register, column, row.get(key), change)
            earlier = _find_named(register, column, before.get(key), change)
            owner = replicas.known_organisation(row["organisation_id"], "organisation_id")
            named_the_owner = earlier and earlier["_id"] == owner["_id"]
            if named and (named_the_owner or named["path"].startswith(owner["path"])):
                row["organisation_id"] = named["_id"]
                return


def _find_named(
    register: Register, column: RegisterColumn, value: str | None, change: CaseChange
) -> OrganisationReplica | None:
    """Return the organisation in a cell. A text must match exactly one that is active."""
    replicas = change.context.store.replicas
    if not value:
        return None
    if column["kind"] == "organisation":
        chosen: OrganisationReplica | None = replicas.organisation(value)
        return chosen
    tree: list[OrganisationReplica] = replicas.within([replicas.successor_path(register)])
    named = OrganisationNames(tree, register["organisation_id"]).matches(value)
    return named[0] if len(named) == 1 and named[0]["status"] == "active" else None
