"""The jobs that correct paths which were stored after their organisation had moved.

The handler of a move rewrites the stored paths (see replicas/moves.py), but a request that raced
with it, or a late event, can still store an old one. A sweep for those reads a key for each
organisation, so it runs only when there can be any: the tree has been edited, and something has
been written since the last sweep.
"""

import time
from collections.abc import Callable

from shared.background.jobs import Job
from shared.storage.mongo import Db

_SETTLING_SECONDS = 3_600.0
_DAY_SECONDS = 86_400.0


class MoveSweep:
    """A service's sweep. A new process assumes that an edited tree has only just changed."""

    def __init__(
        self, database: Db, follow: Callable[[], int], seconds: Callable[[], float] = time.monotonic
    ) -> None:
        self._organisations = database["organisations"]
        self._follow = follow
        self._seconds = seconds
        self._revisions = 0
        self._settled_at = float("-inf")

    def run_while_settling(self) -> None:
        """Sweep if the tree has changed, or a sweep has found something, within the last hour."""
        if self._is_settling():
            self._sweep()

    def run_when_settled(self) -> None:
        """Sweep for the events that an outage has delayed by more than that hour."""
        if not self._is_settling() and self._revisions:
            self._sweep()

    def _is_settling(self) -> bool:
        changed = self._organisations.find({"revision": {"$gt": 1}}, {"revision": 1, "_id": 0})
        # Any edit of an organisation raises this sum. Creating one (revision 1) does not.
        revisions = sum(row["revision"] for row in changed)
        if revisions != self._revisions:
            self._revisions = revisions
            self._settled_at = self._seconds() + _SETTLING_SECONDS
        return self._seconds() < self._settled_at

    def _sweep(self) -> None:
        if self._follow():  # late events are still arriving
            self._settled_at = self._seconds() + _SETTLING_SECONDS


def build_move_jobs(database: Db, follow: Callable[[], int]) -> tuple[Job, ...]:
    """Return a service's jobs. ``follow`` corrects its paths, and returns how many it changed."""
    sweep = MoveSweep(database, follow)
    return (
        Job("follow_moves", 30, sweep.run_while_settling, rest=600, on_any_clock=True),
        Job("follow_late_moves", 600, sweep.run_when_settled, rest=_DAY_SECONDS, on_any_clock=True),
    )
