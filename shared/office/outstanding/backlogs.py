"""Sum a service's outstanding shifts or batches for each organisation directly below one."""

from collections.abc import Callable, Sequence
from datetime import date, datetime, time, timedelta, tzinfo
from typing import NamedTuple

from shared.replicas.volunteers import Replicas
from shared.security.auth import Identity

OFFICE_LEVELS = ("town", "county", "city")
"""The levels at which an organisation closes its own month and reports to the one above."""


class Pending(NamedTuple):
    """An unconfirmed shift or a waiting batch. It can add at most ``minutes`` to the figures."""

    record_id: str
    organisation_path: str
    """The host's. In a table of members, that of the volunteers whose minutes these are."""
    minutes: int
    href: str
    """The page on which it is settled, or "" if the caller may not open that."""
    can_settle: bool
    is_correction: bool = False


class Backlog(NamedTuple):
    """The pending records of an organisation. ``href`` leads to the first one to settle."""

    organisation_id: str
    name: str
    total: int
    minutes: int
    href: str
    can_settle: bool
    corrections: int = 0  # how many of the total


PendingSource = Callable[[Identity, str, datetime, datetime], Sequence[Pending]]
"""Lists, oldest first, what is pending in the subtree at a path between two instants."""


class BacklogReader(NamedTuple):
    """One service's share of what is outstanding.

    ``list_of_members`` lists what the subtree's volunteers have pending, whoever is the host. The
    hours service has none, because its table of members states their waiting minutes itself.
    """

    list_pending: PendingSource
    replicas: Replicas
    zone: tzinfo
    list_of_members: PendingSource | None = None

    def read(
        self, organisation_id: str, first: date, last: date, by: Identity, scope: str = "hosted"
    ) -> list[Backlog]:
        """Return the organisation's own backlog, and that of each child with all below it.

        Those with nothing pending are left out. Raises NotFound, OutOfScope.
        """
        path = self._find_path(organisation_id, by)
        by.must_reach("organiser", path)
        start = datetime.combine(first, time(), self.zone)
        end = datetime.combine(last + timedelta(days=1), time(), self.zone)
        groups: dict[str, list[Pending]] = {}
        source = self.list_of_members if scope == "members" else None
        for pending in (source or self.list_pending)(by, path, start, end):
            child_id = pending.organisation_path.removeprefix(path).partition("/")[0]
            groups.setdefault(child_id or organisation_id, []).append(pending)
        names = {key: row["name"] for key, row in self.replicas.organisations(groups).items()}
        backlogs = [_sum(key, names.get(key, ""), group) for key, group in groups.items()]
        return sorted(backlogs, key=lambda backlog: -backlog.minutes)

    def _find_path(self, organisation_id: str, by: Identity) -> str:
        """Return the organisation's path. That of the caller's own office needs no query."""
        for path in by.paths("organiser"):
            if path.endswith(f"/{organisation_id}/"):
                return path
        return self.replicas.known_organisation(organisation_id)["path"]


def _sum(organisation_id: str, name: str, group: Sequence[Pending]) -> Backlog:
    first = next((pending for pending in group if pending.can_settle), group[0])
    minutes = sum(pending.minutes for pending in group)
    corrections = sum(pending.is_correction for pending in group)
    total = len({pending.record_id for pending in group})
    return Backlog(organisation_id, name, total, minutes, first.href, first.can_settle, corrections)
