"""Export the venues in use, in the columns that the import reads."""

from collections.abc import Iterator

from services.registers.context import Context
from services.registers.records.venues.cases.sheet_columns import (
    COLUMNS,
    CUSTOM_COLUMN,
    START_DATES,
)
from services.registers.records.venues.cases.venues import iter_venues
from shared.exports.archive import Cells, ExportTable, format_person
from shared.exports.exporter import ExportScope
from shared.imports.json_cells import format_json
from shared.imports.organisations import OrganisationNames


def export_venues(scope: ExportScope, context: Context) -> ExportTable:
    """Build the table of the venues in use."""
    replicas = context.store.replicas

    def rows() -> Iterator[Cells]:
        nodes = {node["_id"]: node for node in replicas.within([scope.path])}
        names = OrganisationNames(nodes.values(), scope.organisation_id)
        for venue in iter_venues(context, nodes):
            if venue["status"] != "open":
                continue
            keeper = replicas.person(venue.get("keeper_id") or "") or {}
            # Name only a keeper who still belongs to the exported organisations.
            is_listed = (
                keeper.get("organisation_path", "").startswith(scope.path)
                and keeper.get("status") != "left"
            )
            yield venue | {
                **{name: venue.get(f"{name}_period", venue.get(name)) for name in START_DATES},
                "organisation": names.label(nodes[venue["organisation_id"]]["path"]),
                "keeper_id": format_person(keeper) if is_listed else None,
                "keeper_since": venue.get("keeper_since") if is_listed else None,
                CUSTOM_COLUMN.name: format_json(venue.get(CUSTOM_COLUMN.name)),
                "map": venue["point"] and (venue.get("map") or "wgs84"),
            }

    return ExportTable("places", (*COLUMNS, CUSTOM_COLUMN), rows())
