"""The organisations that a schedule page covers, and the row in which each shift stands."""

from collections.abc import Iterable
from dataclasses import dataclass

from services.activities.store import Store
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class Scope:
    """The user's organisations by path, and the ``roots`` among them that the page shows."""

    organisations: dict[str, OrganisationReplica]
    tops: list[str]  # paths of the user's highest organisations
    roots: list[str]

    def row_path(self, path: str) -> str:
        """Return the root's child that contains ``path``, or else the path itself."""
        root = next(filter(path.startswith, self.roots), path)
        return path if root == path else path[: path.index("/", len(root)) + 1]

    def children(self) -> list[OrganisationReplica]:
        """Return the roots' active children."""
        return [row for row in self._active() if parent_path(row["path"]) in self.roots]

    def options(self) -> list[tuple[str, str]]:
        """Return the top organisations and their children, unfolded down to the roots' children."""
        depth = min((path.count("/") for path in self.tops), default=0)
        return [
            (row["_id"], "\u3000" * (row["path"].count("/") - depth) + row["name"])
            for row in self._active()
            if row["path"] in (*self.tops, *self.roots)
            or any(root.startswith(parent_path(row["path"])) for root in self.roots)
        ]

    def _active(self) -> Iterable[OrganisationReplica]:
        return (row for row in self.organisations.values() if row["status"] == "active")


def parent_path(path: str) -> str:
    return path[: path.rindex("/", 0, -1) + 1]


def load_scope(caller: Identity, organisation_id: str | None, store: Store) -> Scope:
    by_path = {row["path"]: row for row in store.replicas.within(caller.paths("organiser"))}
    tops: list[str] = []
    for path in by_path:
        if not path.startswith(tuple(tops)):
            tops.append(path)
    chosen = [path for path, row in by_path.items() if row["_id"] == organisation_id]
    return Scope(by_path, tops, chosen or tops)
