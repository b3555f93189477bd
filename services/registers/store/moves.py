"""Keep stored paths current when an organisation moves in the tree, as the hours service does.

A path lists the organisation IDs from the root of the tree downwards, as "/id/id/". A fact row
(``Line``) is one countable record behind the statistics, such as a session held or an attendance.
"""

from collections.abc import Iterable, Mapping

from pymongo.client_session import ClientSession

from services.registers.domain.lines import Line, organisation_id_of
from shared.storage.mongo import Db

FIELDS = {"lines": "path"}
"""The path field by collection; the default is organisation_path."""


class Moves:
    """Queries and updates for outdated organisation paths."""

    def __init__(self, database: Db) -> None:
        self._database = database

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
