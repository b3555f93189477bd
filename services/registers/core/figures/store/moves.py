"""The paths under which fact rows are stored and counted after organisations have moved.

A row is stored under its organisation's current path, but counts in the tree of its own year. If a
village was in town A in 2025 and is now in town B, its rows of 2025 still count for A.
"""

from collections.abc import Iterator, Mapping, Sequence

from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.rows import Line, organisation_id_of
from shared.replicas.moves import current_paths
from shared.replicas.organisation_history import former_path
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees


class Moves:
    """Look-ups in the organisation tree, for fact rows."""

    def __init__(self, database: Db, replicas: Replicas | None = None) -> None:
        self._database = database
        self._replicas = replicas or Replicas(database)

    def subtree_filter(self, path: str, period: Period) -> Document:
        """Match the fact rows of the organisations that were under ``path`` in each row's year."""
        replicas = self._replicas
        first_year = int(period.first[:4])
        unchanged = in_subtrees("path", [path])
        if period.last < period.first or not (moved := replicas.moves_since(first_year)):
            return unchanged
        current = {row["path"] for row in replicas.within([path])}
        last_year = int(period.last[:4])
        changes = {entry["last_year"] for row in moved for entry in row["former_parents"]}
        # Divide the period into runs of years with the same tree, each with its own path filter.
        spans: list[tuple[Document, Document]] = []
        for year in [*sorted(changes.intersection(range(first_year, last_year))), last_year]:
            paths = {row["path"] for row in replicas.within_year([path], year)}
            days = {"day": {"$gte": str(first_year), "$lte": f"{year}-12-31"}}
            spans.append(
                (days, unchanged if paths == current else {"path": {"$in": sorted(paths)}})
            )
            first_year = year + 1
        if all(match == spans[0][1] for _, match in spans):
            return spans[0][1]
        return {"$or": [days | match for days, match in spans]}

    def list_subtrees(self, roots: Sequence[str], year: int) -> Iterator[tuple[str, str, int]]:
        """Yield each root's id with the present subtrees to add (1) or subtract for that year."""
        moved = [row["path"] for row in self._replicas.moves_since(year)]
        parents = self._replicas.former_parent_paths(year) if moved else {}
        for root in roots:
            key = organisation_id_of(root)
            for path in {root, *moved}:
                pair = path, path.removesuffix(f"{organisation_id_of(path)}/")
                # Was this organisation under the root that year, and was its present parent? Add
                # its subtree if only the organisation was, and subtract it if only the parent was.
                own, parent = (f"/{key}/" in former_path(each, parents) for each in pair)
                if own != parent:
                    yield key, path, own - parent

    def with_current_paths(
        self, lines: Mapping[str, Line | None], session: ClientSession
    ) -> dict[str, Line | None]:
        """Return the fact rows with current paths. An uncounted row may have no path."""
        paths = {row["path"] for row in lines.values() if row and "path" in row}
        current = current_paths(self._database, paths, session)
        return {
            key: {**row, "path": current[row["path"]]} if row and "path" in row else row
            for key, row in lines.items()
        }
