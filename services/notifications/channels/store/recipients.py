"""Recipients: the ``people``, ``preferences`` and ``phones`` collections.

people       _id = volunteer_id, language, email | None, wants_email, status, closed, revision:
             replicated from the volunteers service; the highest revision wins
preferences  _id = volunteer_id, language | None, email{kind: bool}, sms, wechat, revision, outbox;
             without one, the ``moved_preferences`` in ``people`` apply
phones       _id = volunteer_id, phone (E.164) | None, revision: replicated like ``people``, but
             separate because a different handler fills it
"""

from collections.abc import Iterable
from dataclasses import asdict

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.notifications.channels.domain.channels import Person, Preferences
from shared.contracts.notifications import PreferencesChanged
from shared.contracts.volunteer_fields import MERGE_FIELDS
from shared.replicas.replica import Replica
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, outbox_entry
from shared.time.clock import system_clock

_PERSON_FIELDS = (
    "language",
    "email",
    "wants_email",
    "status",
    "closed",
    "moved_preferences",
    *MERGE_FIELDS,
)

PREFERENCES = "preferences"
COLLECTION = "phones"
INDEXES = [IndexModel("phone", name="phone")]


class People(Replica):
    """The replica of recipients, with their preferences."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, "people", "volunteer_id", _PERSON_FIELDS)
        self._preferences = database[PREFERENCES]

    def look_up(self, ids: Iterable[str]) -> dict[str, tuple[Person | None, Preferences]]:
        """Return (person, preferences) by id; the person is None if not yet replicated."""
        unique_ids = list(set(ids))
        # Every batch of messages asks this, so both collections are read in one round trip.
        match: Document = {"$match": {"_id": {"$in": unique_ids}}}
        tagged = [match, {"$set": {"is_preferences": True}}]
        union: Document = {"$unionWith": {"coll": self._preferences.name, "pipeline": tagged}}
        rows = list(aggregate_in_memory(self.rows, [match, union]))
        people = {row["_id"]: row for row in rows if "is_preferences" not in row}
        preferences = {key: row.get("moved_preferences") for key, row in people.items()}
        preferences |= {row["_id"]: row for row in rows if "is_preferences" in row}
        return {
            key: (_person(people.get(key)), _preferences(preferences.get(key)))
            for key in unique_ids
        }

    def save_preferences(self, volunteer_id: str, preferences: Preferences) -> None:
        """Replace the volunteer's preferences, and publish them for Move out."""

        def save(session: ClientSession) -> None:
            key = {"_id": volunteer_id}
            last = self._preferences.find_one(key, session=session) or {}
            if last and _preferences(last) == preferences:
                return
            update = _build_update(volunteer_id, preferences, last.get("revision", 0) + 1)
            self._preferences.update_one(key, update, upsert=True, session=session)

        transaction(self._preferences.database, save)


def publish_preferences(database: Db, progress: Progress) -> None:
    """Publish the preferences that have no revision yet."""

    def publish(row: Document) -> Document:
        return _build_update(row["_id"], _preferences(row), 1)

    rewrite(database[PREFERENCES], {"revision": None}, publish, progress)


def _build_update(volunteer_id: str, preferences: Preferences, revision: int) -> Document:
    chosen = asdict(preferences)
    data = {"volunteer_id": volunteer_id, "preferences": chosen, "revision": revision}
    event = outbox_entry(PreferencesChanged, volunteer_id, data, at=system_clock())
    return {"$set": {**chosen, "revision": revision}, "$push": {FIELD: event}}


def _person(row: Document | None) -> Person | None:
    if row is None:
        return None
    details = row["language"], row["email"], row["wants_email"], row["status"]
    return Person(*details, row.get("closed"), row["revision"])


def _preferences(row: Document | None) -> Preferences:
    if not row:
        return Preferences()
    return Preferences(row["language"], row["email"], row.get("sms"), row.get("wechat"))


class Phones(Replica):
    """The replica of volunteers' phone numbers."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", ("phone",))

    def is_replicated(self, volunteer_id: str) -> bool:
        """Check whether the volunteer has been replicated, with or without a number."""
        return self.get(volunteer_id) is not None

    def sharing_number(self, volunteer_id: str) -> list[str]:
        """Return the volunteer and everyone else with the same number."""
        number = self.get_number(volunteer_id)
        return self.rows.distinct("_id", {"phone": number}) if number else [volunteer_id]

    def get_number(self, volunteer_id: str) -> str | None:
        """Return the volunteer's phone number, if known."""
        row = self.get(volunteer_id)
        return row["phone"] if row else None
