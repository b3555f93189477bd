"""List the records behind one figure of the table of the work."""

from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import SCHEDULED_TYPES, Figure, Period
from services.registers.core.figures.store.row_filters import with_ids
from services.registers.core.figures.views.figure_rows import list_figure_rows
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.overview.domain import (
    TABLE_FIGURES,
    UNCOUNTED,
    UNDATED,
    WITHOUT_AMOUNT,
    WorkRow,
    WorkTable,
)
from shared.json_types import JsonDict
from shared.refusal import NotFound
from shared.security.auth import Identity, RoleMissing
from shared.storage.mongo import Document


class Records(NamedTuple):
    """A page of the records in one row of the table."""

    row: WorkRow
    scope: FigureScope
    items: list[JsonDict]
    next_cursor: str | None


def read_records(table: WorkTable, args: JsonDict, by: Identity, context: Context) -> Records:
    """Read a page for ``RecordsArgs``. Raises NotFound, OutOfScope, RoleMissing, CursorInvalid."""
    rows = {row.organisation_id: row for row in table.rows}
    row = rows.get(args["unit_id"]) if args["unit_id"] else table.total
    if row is None:
        raise NotFound(field="unit_id")
    # A village that has since moved to another town is no longer the caller's to open.
    unit = resolve_organisation(row.organisation_id, by, context=context, role="organiser")
    among: Document = {"path": unit["path"]} if row.is_own else {}
    period = table.period
    if args["figure"] == UNCOUNTED:
        figure = Figure(filters={"what": SCHEDULED_TYPES})
        among = with_ids(row.uncounted_ids)
    elif args["figure"] == WITHOUT_AMOUNT:
        figure = Figure(filters={"what": SCHEDULED_TYPES})
        among = with_ids(row.without_amount_ids)
    elif args["figure"] == UNDATED:
        figure = Figure(filters={"what": SCHEDULED_TYPES})
        among = with_ids(row.undated_ids)
        period = Period(f"{period.first[:4]}-01-01", f"{period.last[:4]}-12-31")
    elif args["figure"] in row.current:
        figure = TABLE_FIGURES[args["figure"]]
    else:
        raise RoleMissing(role="coordinator")
    if figure.filters["what"] in SCHEDULED_TYPES:
        period = period.until(context.today.isoformat())
    scope = FigureScope(unit, period, by, context)
    items, next_cursor = list_figure_rows(scope, figure, args["cursor"], args["limit"], among)
    return Records(row, scope, items, next_cursor)
