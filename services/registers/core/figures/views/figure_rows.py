"""List the fact rows behind a figure, as far as the caller may read them.

For example, "12 sessions" in the work report leads to those twelve sessions. An indicator lists its
entries, and the records that the system counted for it.
"""

from collections.abc import Mapping, Sequence

from services.registers.context import Context
from services.registers.core.figures.domain.figures import (
    Figure,
)
from services.registers.core.figures.domain.indicators import (
    Indicator,
    recorded_figures,
)
from services.registers.core.figures.domain.office_rows import CARE_ROW_TYPES
from services.registers.core.figures.domain.privacy import (
    OnlyTheDesk,
)
from services.registers.core.figures.domain.registers import rows_url
from services.registers.core.figures.domain.rows import Line, organisation_id_of
from services.registers.core.figures.store.row_filters import all_of, any_of
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.indicators import (
    replaced_rows,
)
from shared.json_types import JsonDict
from shared.storage.mongo import Document

_ROW_FIELDS = (
    "what",
    "kind",
    "day",
    "until",
    "people",
    "minutes",
    "fen",
    "goods",
    "level",
    "value",
    "meaning",
    "first",
    "is_total",
    "url",
)


def read_figure_rows(
    scope: FigureScope, figure: Figure, cursor: str | None, limit: int
) -> JsonDict:
    """Return the value and a page of the rows that the caller may read, newest first.

    Raises OnlyTheDesk for another organisation's confidential rows, and CursorInvalid.
    """
    items, next_cursor = list_figure_rows(scope, figure, cursor, limit)
    page: JsonDict = {
        "value": scope.compute(figure),
        "has_value": all(reading.value is not None for reading in scope.readings_of(figure)),
        "items": items,
        "next_cursor": next_cursor,
        "withheld": _withheld(scope, figure),
        "from_cases": scope.from_cases(figure),
    }
    register_ids = [row.register_id for row in scope.indicators_of(figure) if row.register_id]
    if register_ids:
        page["register_url"] = rows_url(register_ids[0], scope.organisation["_id"], scope.period)
    return page


def list_figure_rows(
    scope: FigureScope,
    figure: Figure,
    cursor: str | None,
    limit: int,
    among: Document | None = None,
) -> tuple[list[JsonDict], str | None]:
    """Return only the page of rows and the next cursor. ``among`` is a query that narrows them."""
    if not scope.can_list(figure):
        raise OnlyTheDesk
    match = _listed_filter(scope, figure)
    if among:
        match = all_of(match, among)
    rows, next_cursor = scope.context.store.lines.page(match, cursor, limit)
    return _serialise_rows(rows, _find_replaced(scope, figure, rows), scope.context), next_cursor


def _parts_of(scope: FigureScope, figure: Figure) -> dict[str, Indicator]:
    """Return a figure's indicators by key, with each ratio replaced by its two parts."""
    keys = [key for indicator in scope.indicators_of(figure) for key in indicator.parts]
    return scope.definitions(keys)


def _listed_filter(scope: FigureScope, figure: Figure) -> Document:
    """Match a figure's readable rows. An indicator has its entries, even of 0, and records."""
    filters = []
    for key, part in _parts_of(scope, figure).items():
        timing = "standing" if part.kind == "stock" else "in"
        filters.append(scope.readable_filter(Figure("rows", part.figure.filters, timing)))
        item_ids = tuple(scope.context.store.plan_links.childrens_item_ids())
        filters += map(scope.sums.row_filter, recorded_figures(key, item_ids))
    return any_of(*filters) if filters else scope.readable_filter(figure)


def _find_replaced(
    scope: FigureScope, figure: Figure, rows: Sequence[Line]
) -> dict[str, str | None]:
    """Map each row that adds nothing to the figure to the organisation that includes it."""
    replaced: dict[str, str | None] = {}
    for key, part in _parts_of(scope, figure).items():
        # Only the row types are needed, so "" stands in for the ids of plan items.
        types = {record.filters["what"] for record in recorded_figures(key, ("",))}
        own = [
            row
            for row in rows
            if row["what"] in types or (row["what"], row.get("kind")) == ("reported", key)
        ]
        replaced |= replaced_rows(
            own, part, scope.organisation, scope.period, scope.by, scope.context
        )
    return replaced


def _withheld(scope: FigureScope, figure: Figure) -> str:
    """Name the restriction that applies. It never depends on whether hidden rows exist.

    With "rows", lower organisations' confidential rows are counted but not listed. With
    "rows_and_value", they are not counted either.
    """
    if not scope.is_confidential(figure):
        return "nothing"
    is_counted = scope.period.is_whole_half_years and scope.indicators_of(figure)
    return "rows" if is_counted else "rows_and_value"


def _serialise_rows(
    rows: list[Line], replaced: Mapping[str, str | None], context: Context
) -> list[JsonDict]:
    """Serialise fact rows, adding the organisation's name and any activity title."""
    store = context.store
    organisations = store.replicas.organisations({organisation_id_of(row["path"]) for row in rows})
    activities = store.activities.get_many({row["ids"][0] for row in rows if row["ids"]})
    items = []
    for row in rows:
        organisation_id = organisation_id_of(row["path"])
        item: JsonDict = {
            "id": row["_id"],
            **{name: row[name] for name in _ROW_FIELDS if row.get(name) not in (None, "", {})},
            # ``stated`` is a founding date as given: perhaps only a year, or "" if unknown.
            "day": row.get("stated", row["day"]),
            "organisation": organisations.get(organisation_id, {}).get("name", ""),
            "organisation_id": organisation_id,
            # In a care record's row, ``who`` stands for a recipient or a household.
            "volunteer_id": None if row["what"] in CARE_ROW_TYPES else row.get("who"),
        }
        if row["ids"] and (activity := activities.get(row["ids"][0])):
            item |= {"activity_id": activity["_id"], "title": activity["title"]}
        if row["_id"] in replaced:
            item |= {"is_replaced": True, "included_in": replaced[row["_id"]]}
        items.append(item)
    return items
