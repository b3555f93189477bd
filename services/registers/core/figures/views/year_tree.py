"""The organisation tree as it was in one year.

Rows are stored under their organisation's current path. If a village was in town A in 2025 and is
now in town B, its values of 2025 must still count for A.
"""

from collections.abc import Sequence
from functools import cached_property

from services.registers.context import Context
from services.registers.core.figures.domain.rows import paths_from_root
from services.registers.core.figures.store.indicators import at_paths, spanning
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document


class YearTree:
    """The subtrees of the requested organisations in one year."""

    def __init__(
        self, organisations: Sequence[OrganisationReplica], year: int, context: Context
    ) -> None:
        self.organisations = organisations
        self.year = year
        self._context = context
        self._requested_above: dict[str, list[str]] = {}

    def path_then(self, path: str) -> str:
        """Return the path that the organisation now at ``path`` had in this year."""
        return self._moved_paths.get(path, path)

    def requested_above(self, path: str) -> list[str]:
        """Return the paths of the requested organisations that included this one in that year."""
        if path not in self._requested_above:
            self._requested_above[path] = [
                above for above in paths_from_root(path) if above in self._requested_paths
            ]
        return self._requested_above[path]

    @cached_property
    def row_filter(self) -> Document:
        """Match at least the rows of the subtrees. ``requested_above`` is empty for the others."""
        if self._moved_paths:
            paths = self._moved_paths.items()
            return at_paths(now for now, then in paths if self.requested_above(then))
        roots = [path for path in self._requested_paths if self.requested_above(path) == [path]]
        return spanning(roots)

    @cached_property
    def _requested_paths(self) -> set[str]:
        return {self.path_then(organisation["path"]) for organisation in self.organisations}

    @cached_property
    def _moved_paths(self) -> dict[str, str]:
        """Map each current path to the path in that year, if anything has moved since."""
        replicas = self._context.store.replicas
        if not replicas.moves_since(self.year):
            return {}
        return {row["path"]: row["year_path"] for row in replicas.within_year(["/"], self.year)}
