"""Look up the powers that people hold in all services.

This service's kinds, such as staff roles, are declared in store/inventory.py and read from its own
records. The other services publish theirs, and ``held_powers`` replicates them in one document per
service and person.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.contracts.envelope import Event
from shared.replicas.replica import Replica
from shared.storage.mongo import Db
from shared.storage.powers import HeldPower, Power, find_held

COLLECTION = "held_powers"
INDEXES = [IndexModel([("volunteer_id", ASCENDING)])]


def _key_of(event: Event) -> str:
    service = event["type"].partition(".")[0]
    return f"{service}:{event['data']['volunteer_id']}"


def _kinds_of(powers: Iterable[HeldPower]) -> set[str]:
    return {power["kind"] for power in powers}


class DeskSeat(NamedTuple):
    """An active person's membership of an organisation's rights desk."""

    organisation_id: str
    volunteer_id: str
    name: str
    has_second_factor: bool


def list_desk_seats(database: Db) -> list[DeskSeat]:
    """Return the seats of all rights desks, in two queries."""
    rows = database[COLLECTION].find({"powers.kind": "desk_seat"})
    held = {row["volunteer_id"]: row["powers"] for row in rows}
    query = {"_id": {"$in": list(held)}, "status": "active"}
    return [
        DeskSeat(power["organisation_id"], row["_id"], row["name"], bool(row.get("second_factor")))
        for row in database["people"].find(query, ["name", "second_factor"])
        for power in held[row["_id"]]
        if power["kind"] == "desk_seat"
    ]


class Powers:
    """The powers of every service, by the id of the profile that holds them."""

    def __init__(self, database: Db, declared: Sequence[Power]) -> None:
        self._database = database
        self._declared = declared
        self._replica = Replica(database, COLLECTION, "key", ("volunteer_id", "powers"))

    def keep(self, events: Iterable[Event]) -> None:
        """Store the newest list of each person from each service."""
        self._replica.keep({**event["data"], "key": _key_of(event)} for event in events)

    def find_gainers(self, events: Sequence[Event]) -> set[str]:
        """Return the people to whom these events give a kind of power that is not stored yet."""
        stored = self._replica.get_many(map(_key_of, events))
        gainer_ids = set()
        for event in events:
            data = event["data"]
            before = stored.get(_key_of(event), {"revision": 0, "powers": []})
            is_newer = data["revision"] > before["revision"]
            if is_newer and _kinds_of(data["powers"]) - _kinds_of(before["powers"]):
                gainer_ids.add(data["volunteer_id"])
        return gainer_ids

    def by_holder(
        self, volunteer_ids: Collection[str], session: ClientSession | None = None
    ) -> dict[str, list[HeldPower]]:
        """Return the powers of those among these people who hold any."""
        held = find_held(self._database, self._declared, holder_ids=volunteer_ids, session=session)
        query = {"volunteer_id": {"$in": list(volunteer_ids)}, "powers.0": {"$exists": True}}
        for row in self._replica.rows.find(query, session=session).sort("_id"):
            held.setdefault(row["volunteer_id"], []).extend(row["powers"])
        return held

    def holds_elsewhere(self, volunteer_id: str, kinds: Sequence[str]) -> bool:
        """Return whether the person holds one of these powers of another service."""
        query = {"volunteer_id": volunteer_id, "powers.kind": {"$in": list(kinds)}}
        return self._replica.rows.find_one(query, ["_id"]) is not None

    def filter_holders(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> set[str]:
        """Return the ids of those who hold a power, in a fixed number of queries."""
        return set(self.by_holder(set(volunteer_ids), session))
