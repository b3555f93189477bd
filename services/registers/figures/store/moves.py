"""Keep stored paths current when an organisation moves in the tree, as the hours service does."""

from collections.abc import Iterable, Mapping

from pymongo.client_session import ClientSession

from services.registers.figures.domain.figures import Period
from services.registers.figures.domain.rows import Line, organisation_id_of
from shared.replicas.volunteers import Replicas, subtree_conditions
from shared.storage.mongo import Db, Document

FIELDS = {"lines": "path"}
"""The path field by collection; the default is organisation_path."""


class Moves:
    """Queries and updates for outdated organisation paths."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def subtree_filter(self, path: str, period: Period) -> Document:
        """Match the fact rows of the organisations that were under ``path`` in each row's year."""
        copies, first_year = Replicas(self._database), int(period.first[:4])
        [unchanged] = subtree_conditions("path", [path])
        if period.last < period.first or not (moved := copies.moves_since(first_year)):
            return unchanged
        current = {row["path"] for row in copies.within([path])}
        last_year = int(period.last[:4])
        changes = {entry["last_year"] for row in moved for entry in row["former_parents"]}
        spans: list[tuple[Document, Document]] = []
        for year in [*sorted(changes.intersection(range(first_year, last_year))), last_year]:
            paths = {row["path"] for row in copies.within_year([path], year)}
            days = {"day": {"$gte": str(first_year), "$lte": f"{year}-12-31"}}
            spans.append(
                (days, unchanged if paths == current else {"path": {"$in": sorted(paths)}})
            )
            first_year = year + 1
        if all(match == spans[0][1] for _, match in spans):
            return spans[0][1]
        return {"$or": [days | match for days, match in spans]}

    def current_paths(
        self, paths: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, str]:
        """Map each path to its organisation's current path, or to itself if that is unknown."""
        ids = {path: organisation_id_of(path) for path in paths}
        query = {"_id": {"$in": [*set(ids.values())]}}
        rows = self._database["organisations"].find(query, {"path": 1}, session=session)
        current = {row["_id"]: str(row["path"]) for row in rows if "path" in row}
        return {path: current.get(key, path) for path, key in ids.items()}

    def with_current_paths(
        self, lines: Mapping[str, Line | None], session: ClientSession
    ) -> dict[str, Line | None]:
        """Return the fact rows with current paths. An uncounted row may have no path."""
        current = self.current_paths(
            {row["path"] for row in lines.values() if row and "path" in row}, session
        )
        return {
            key: {**row, "path": current[row["path"]]} if row and "path" in row else row
            for key, row in lines.items()
        }

    def outdated_paths(self, collection: str) -> dict[str, str]:
        """Map each outdated path in a collection to the current one."""
        field = FIELDS.get(collection, "organisation_path")
        paths = [path for path in self._database[collection].distinct(field) if path]
        return {
            path: new_path
            for path, new_path in self.current_paths(paths).items()
            if new_path != path
        }

    def update_path(self, collection: str, path: str, new_path: str) -> int:
        """Update the records at a path and return their count."""
        change = {"$set": {"organisation_path": new_path}}
        result = self._database[collection].update_many({"organisation_path": path}, change)
        return result.modified_count
