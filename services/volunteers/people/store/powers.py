"""Who holds which powers: this service's own kinds, and the replica of the other services'."""

from collections.abc import Collection, Iterable, Sequence

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.storage.mongo import Db
from shared.storage.powers import HeldPower, Power, find_held

COLLECTION = "held_powers"
INDEXES = [IndexModel([("volunteer_id", ASCENDING)])]


class Powers:
    """The powers of every service, by the id of the profile that holds them."""

    def __init__(self, database: Db, declared: Sequence[Power]) -> None:
        self._database, self._declared = database, declared
        self._replica = database[COLLECTION]

    def by_holder(
        self, volunteer_ids: Collection[str], session: ClientSession | None = None
    ) -> dict[str, list[HeldPower]]:
        """Return the powers of those among these people who hold any."""
        held = find_held(self._database, self._declared, volunteer_ids, session)
        query = {"volunteer_id": {"$in": list(volunteer_ids)}, "powers.0": {"$exists": True}}
        for row in self._replica.find(query, session=session).sort("_id"):
            held.setdefault(row["volunteer_id"], []).extend(row["powers"])
        return held

    def filter_holders(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> set[str]:
        """Return the ids of those who hold a power, in a fixed number of queries."""
        return set(self.by_holder(set(volunteer_ids), session))
