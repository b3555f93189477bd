"""The collection ``accesses``: who looked at whose data, and when."""

from collections.abc import Sequence
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.ids import new_id
from shared.storage.indexes import expiry
from shared.storage.mongo import Db, Document

COLLECTION = "accesses"


def indexes(days: int) -> list[IndexModel]:
    """Entries are found by whom they are about and go after ``days``."""
    return [
        IndexModel([("about", ASCENDING), ("_id", DESCENDING)], name="about"),
        IndexModel([("by", ASCENDING), ("_id", DESCENDING)], name="by"),
        IndexModel([("at", ASCENDING)], name="kept", expireAfterSeconds=expiry(days)),
    ]


class Accesses:
    """Looks at other people's data. Nobody's own looks at herself are noted."""

    def __init__(self, database: Db) -> None:
        self.collection = database[COLLECTION]

    def givers(self, person: Document) -> dict[str, str | None]:
        """Who gave the phone ("sms") and the e-mail ("email") she is reached by; None: she herself.
        An older record does not say it: whoever last changed anything in it counts."""
        if "reached_by" in person:
            return dict(person["reached_by"])
        changes = {"about": person["_id"], "what": "change"}
        found = self.collection.find_one(changes, sort=[("_id", DESCENDING)])
        by = found["by"] if found else person.get("created_by")
        return {"sms": by, "email": by}

    def note_once(self, key: str, by: str, about: Sequence[str], what: str, at: datetime) -> None:
        """Store an entry that another service reported, unless ``key`` is stored already."""
        entry = {"by": by, "about": list(about), "what": what, "at": at}
        self.collection.update_one({"_id": key}, {"$setOnInsert": entry}, upsert=True)

    def note(
        self,
        by: str,
        about: Sequence[str],
        what: str,
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """One look: at one person's details, or at a page of a list."""
        others = [one for one in about if one != by]
        if others:
            self.collection.insert_one(
                {"_id": new_id(), "by": by, "about": others, "what": what, "at": at},
                session=session,
            )
