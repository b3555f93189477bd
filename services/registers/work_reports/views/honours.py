"""Load the honours and awards that a work report names, grouped by title and level."""

from collections import defaultdict
from collections.abc import Iterable

from services.registers.figures.domain.figures import Figure
from services.registers.figures.views.figures import FigureScope
from services.registers.work_reports.domain.material import LEVELS, Honour
from shared.storage.mongo import Document

_MAX_ROWS = 20_000
_RANKS = {level: rank for rank, level in enumerate(LEVELS)}


def load_honours(scope: FigureScope) -> list[Honour]:
    """Return the honours that volunteers received."""
    rows = _latest_rows(scope, "honour")
    records = scope.context.store.honours.get_many(row["_id"] for row in rows)
    return _by_title(
        Honour(row["_id"], record["title"], record["unit"], row.get("level") or "", 1)
        for row in rows
        if (record := records.get(row["_id"]))
    )


def load_awards(scope: FigureScope) -> dict[str, list[Honour]]:
    """Return the results of award rounds, by the topic that counts them."""
    # An award row's id begins with the id of its nomination.
    rows = {row["_id"].partition("-")[0]: row for row in _latest_rows(scope, "award")}
    awards: dict[str, list[Honour]] = defaultdict(list)
    for key, won in scope.context.store.items.awards_won(rows).items():
        kind = rows[key]["kind"]
        names = (won.winner,) if won.winner else ()
        award = Honour(key, won.title, "", rows[key]["level"], 1, kind, names)
        # "posts" is the topic of the model workplace awards (巾帼文明岗).
        awards["posts" if kind == "workplace" else "awards"].append(award)
    return {topic: _by_title(own) for topic, own in awards.items()}


def _latest_rows(scope: FigureScope, what: str) -> list[Document]:
    match = scope.sums.row_filter(Figure(filters={"what": what}))
    rows, _ = scope.context.store.lines.page(match, None, _MAX_ROWS)
    return rows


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
