"""The ``accesses`` collection: an audit log of access to volunteers' data.

Each entry records who acted (``by``), the volunteers concerned (``about``), the action (``what``)
and the time (``at``), and the name of the ``api_key`` if a program acted.
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Literal

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.volunteers.core.records.domain.types import Volunteer
from shared.storage.audit import AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

COLLECTION = "accesses"
_LATEST_ENTRIES = 20


def indexes(days: int) -> list[IndexModel]:
    """Return the indexes by subject and by actor, and an expiry index of ``days``."""
    return [
        IndexModel([("about", ASCENDING), ("_id", DESCENDING)], name="about"),
        IndexModel([("by", ASCENDING), ("_id", DESCENDING)], name="by"),
        ExpiryIndex("at", days * 24 * 3600, name="kept"),
    ]


class AccessLog(AuditLog):
    """The access log. Volunteers' access to their own data is not recorded."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION)

    def contact_editors(self, person: Volunteer) -> dict[str, str | None]:
        """Return the ids of those who entered the volunteer's phone ("sms") and "email".

        None means the volunteer herself. A record without ``reached_by`` does not store this, so
        its last logged editor, or else its creator, is assumed.
        """
        if "reached_by" in person:
            return dict(person["reached_by"])
        query = {"about": person["_id"], "what": "change"}
        last_edit = self.collection.find_one(query, sort=[("_id", DESCENDING)])
        by = last_edit["by"] if last_edit else person.get("created_by")
        return {"sms": by, "email": by}

    def list_page(
        self, field: Literal["about", "by"], volunteer_id: str, cursor: str | None, limit: int
    ) -> tuple[list[Document], str | None]:
        """Return a page of entries about or by a volunteer, newest first, and the next cursor."""
        return self.newest({field: volunteer_id}, cursor, limit)

    def list_code_events(self, volunteer_id: str, after: datetime, limit: int) -> list[Document]:
        """Return the latest entries for sign-in codes that were issued, used or confirmed."""
        query = {
            "about": volunteer_id,
            "what": {"$in": ["sign_in_code", "sign_in_code_used", "vouched"]},
            "at": {"$gte": after},
        }
        return list(self.collection.find(query, {"about": 0}).sort("_id", DESCENDING).limit(limit))

    def find_actions(
        self,
        volunteer_id: str,
        actions: Sequence[str],
        *,
        since: datetime | None = None,
        session: ClientSession | None = None,
    ) -> set[str]:
        """Return those of the actions that the volunteer's log has."""
        query: Document = {"about": volunteer_id, "what": {"$in": list(actions)}}
        if since:
            query["at"] = {"$gte": since}
        return {row["what"] for row in self.collection.find(query, ["what"], session=session)}

    def find_messaged(self, by: str, volunteer_ids: Collection[str]) -> set[str]:
        """Return those of the volunteers who have received a group message from ``by``."""
        query = {"about": {"$in": list(volunteer_ids)}, "by": by, "what": "message"}
        return set(self.collection.distinct("about", query)).intersection(volunteer_ids)

    def has_viewed(self, by: str, volunteer_id: str, since: datetime) -> bool:
        """Return whether the volunteer's latest entries include a recent profile view by ``by``."""
        entries = self.collection.find({"about": volunteer_id}, {"about": 0})
        return any(
            entry["by"] == by and entry["what"] == "details" and entry["at"] >= since
            for entry in entries.sort("_id", DESCENDING).limit(_LATEST_ENTRIES)
        )

    def record_once(
        self,
        key: str,
        by: str,
        about: Sequence[str],
        what: str,
        at: datetime,
        api_key: str | None = None,
    ) -> None:
        """Store an entry that another service reported, unless ``key`` is stored already.

        ``by`` is left out of ``about``, unless a program acted with that person's ``api_key``.
        """
        if others := [volunteer_id for volunteer_id in about if api_key or volunteer_id != by]:
            named_key = {"api_key": api_key} if api_key else {}
            self.append_once(key, by, at, {"about": others, "what": what, **named_key})

    def record(
        self,
        by: str,
        about: Sequence[str],
        what: str,
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Record one access to a profile or to a page of a list."""
        others = [volunteer_id for volunteer_id in about if volunteer_id != by]
        if others:
            self.append(by, at, {"about": others, "what": what}, session)
