"""Whose access tokens are over before their time, as a web application knows it."""

import time

from pymongo.errors import PyMongoError

from shared.auth import Identity
from shared.clock import Clock
from shared.storage import endings
from shared.storage.mongo import Db

LOOK_SECONDS = 2.0


class Endings:
    """Held in memory and read again every two seconds: no request costs a read of its own."""

    def __init__(self, database: Db, clock: Clock) -> None:
        self._database, self._clock = database, clock
        self._ended: dict[str, tuple[float, str]] = {}
        self._looked_at = float("-inf")

    def over(self, who: Identity, command: str = "") -> bool:
        """Whether she signed out, or lost a power, after her token was made; not for the repeat of
        the very ``command`` that did it."""
        if time.monotonic() - self._looked_at >= LOOK_SECONDS:
            self._look()
        found = (self._ended.get(one) for one in (who.volunteer_id, who.session_id))
        ends = [one for one in found if one and who.since < one[0]]
        return bool(ends) and not (command and all(command == one[1] for one in ends))

    def _look(self) -> None:
        """MongoDB's own trouble is told by whoever meets it; what was known holds meanwhile."""
        self._looked_at = time.monotonic()
        try:
            self._ended = endings.at_work(self._database, self._clock())
        except PyMongoError:
            return
