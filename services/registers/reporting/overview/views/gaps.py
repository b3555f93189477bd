"""Find each unit's activities that lack a head count, an amount or a day."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.domain.indicators import AT_SUPPORT_VISITS
from services.registers.core.figures.domain.work import WORK_FIGURES
from services.registers.core.figures.store.row_filters import left_out_as_undated
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.overview.views.units import UnitFinder
from shared.contracts.activity_fields import SERVICE_WORK, SUPPORT_VISIT
from shared.storage.mongo import Document

Lacking = dict[str, dict[str, set[str]]]
"""By unit and fact row, the names of the figures that lack the row's head count or amount."""


class Gaps(NamedTuple):
    """The numbers and days that one period's records lack."""

    uncounted: Lacking
    """The activities and classes for which nobody was counted."""
    without_amount: Lacking
    """The support visits whose results do not say what was given."""
    undated: dict[str, list[str]]
    """By unit, the rows of imported activities whose month or year reaches beyond the period."""


def read_gaps(scopes: Sequence[FigureScope], context: Context, *, with_care: bool) -> list[Gaps]:
    """Return the gaps of each scope. Support visits' amounts are checked only ``with_care``."""
    list_placed = context.store.lines.sums.list_placed
    rows = [
        {name: list_placed(match) for name, match in filters.items()}
        for filters in (_build_filters(scope, with_care=with_care) for scope in scopes)
    ]
    activity_ids = {row["activity_id"] for each in rows for row in each["without_people"]}
    natures = context.store.activities.natures(activity_ids) if activity_ids else {}
    return [_collect_gaps(scope, each, natures) for scope, each in zip(scopes, rows, strict=True)]


def _build_filters(scope: FigureScope, *, with_care: bool) -> dict[str, Document]:
    row_filter = scope.sums.row_filter
    sessions = row_filter(Figure(filters={"what": "session"}))
    filters = {
        "without_people": row_filter(WORK_FIGURES["activities"]) | {"people": 0},
        "courses": row_filter(WORK_FIGURES["courses"]),
        "undated": left_out_as_undated(sessions, scope.period),
    }
    if with_care:
        # An amount that was not entered is stored as 0. A visit that lists goods needs none.
        visits = row_filter(AT_SUPPORT_VISITS["consolation_money"])
        filters["without_amount"] = visits | {"fen": 0, "goods": {}}
    return filters


def _collect_gaps(
    scope: FigureScope, rows: Mapping[str, list[Document]], natures: Mapping[str, str | None]
) -> Gaps:
    units = UnitFinder(scope.organisation, scope.context)

    def unit_of(row: Document) -> str:
        return units.find(row["path"], row["day"])

    gaps = Gaps(defaultdict(dict), defaultdict(dict), defaultdict(list))
    for row in rows["without_people"]:
        nature = natures.get(row["activity_id"])
        if nature != SERVICE_WORK:  # service such as cleaning a river need not reach anybody
            names = {"reached", "consoled"} if nature == SUPPORT_VISIT else {"reached"}
            gaps.uncounted[unit_of(row)][row["_id"]] = names
    for row in _without_learners(scope, rows["courses"]):
        gaps.uncounted[unit_of(row)][row["_id"]] = {"learners"}
    for row in rows.get("without_amount", ()):
        gaps.without_amount[unit_of(row)][row["_id"]] = {"consolation_money"}
    for row in rows["undated"]:
        gaps.undated[unit_of(row)].append(row["_id"])
    return gaps


def _without_learners(scope: FigureScope, courses: Sequence[Document]) -> Iterable[Document]:
    if not courses:
        return []
    learners = scope.sums.row_filter(WORK_FIGURES["learners"])
    counted_ids = {*scope.context.store.lines.sums.activity_ids(learners)}
    return [row for row in courses if row["activity_id"] not in counted_ids]
