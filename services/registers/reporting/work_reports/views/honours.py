"""Load the honours and awards that a work report names, grouped by title and level."""

from collections import defaultdict
from collections.abc import Iterable

from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.work_reports.domain.material import LEVELS, Honour
from shared.storage.mongo import Document
from shared.storage.paging import iterate_pages

_PAGE_SIZE = 5_000
_RANKS = {level: rank for rank, level in enumerate(LEVELS)}


def load_honours(scope: FigureScope) -> tuple[list[Honour], list[Honour]]:
    """Return the results of award rounds, and the other honours that volunteers received.

    A winner's honour has the id of the nomination, with which the award row's id also begins.
    """
    store = scope.context.store
    won = {row["_id"].partition("-")[0]: row for row in _list_rows(scope, "award")}
    awards = []
    for key, award in store.items.awards_won(won).items():
        names = (award.winner,) if award.winner else ()
        awards.append(Honour(key, award.title, "", won[key]["level"], 1, won[key]["kind"], names))
    rows = [row for row in _list_rows(scope, "honour") if row["_id"] not in won]
    records = store.honours.get_many(row["_id"] for row in rows)
    honours = (
        Honour(row["_id"], record["title"], record["unit"], row.get("level") or "", 1)
        for row in rows
        if (record := records.get(row["_id"]))
    )
    return _by_title(awards), _by_title(honours)


def _list_rows(scope: FigureScope, what: str) -> list[Document]:
    figure = Figure(filters={"what": what})
    if not scope.sums.has_recorded(figure):
        return []
    lines = scope.context.store.lines
    match = scope.sums.row_filter(figure)
    return list(iterate_pages(lambda cursor: lines.page(match, cursor, _PAGE_SIZE)))


def _by_title(honours: Iterable[Honour]) -> list[Honour]:
    """Count equal honours together: highest level first, then most winners."""
    groups: dict[Honour, list[Honour]] = defaultdict(list)
    for honour in honours:
        groups[honour._replace(id="", names=())].append(honour)
    totals = [
        group[0]._replace(
            winners=len(group), names=tuple(sorted(name for row in group for name in row.names))
        )
        for group in groups.values()
    ]
    return sorted(
        totals, key=lambda row: (_RANKS.get(row.level, len(_RANKS)), -row.winners, row.title)
    )
